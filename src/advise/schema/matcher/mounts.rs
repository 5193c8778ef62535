//! Finds configuration and scripts that are mounted or copied into the product's container, but are not in the input.

use super::Matcher;
use crate::advise::extract::{Entry, File, Origin};

/// The keys, flags and instructions whose values are mounts, in lowercase.
const MOUNT_KEYS: &str =
    "-v --volume --mount volume volumes binds configs mountpath mount_path containerpath container_path copy add";
const DOCKERFILE_KEYS: [&str; 2] = ["copy", "add"];
/// The keys that give a mount's path inside one of [`MOUNT_BLOCKS`].
const PATH_KEYS: [&str; 3] = ["source", "target", "destination"];
const MOUNT_BLOCKS: [&str; 5] = ["volumes", "mounts", "mount", "volume_mount", "configs"];
const EXTENSIONS: [&str; 7] = [".yaml", ".yml", ".hcl", ".json", ".options", ".cfg", "-env.sh"];
/// A file or directory with one of these words in its name holds no gossip settings.
const UNRELATED: &str =
    "ca cert certs crt key pem secret secrets ssl tls acl data log logs logback rackdc resolv sysctl rules nodes";

impl Matcher<'_> {
    /// Whether the product's container gets a configuration file or directory that the input does not include.
    pub fn lacks_mount(&self) -> bool {
        let signature = self.schema.signature;
        let names: Vec<_> = [signature.program.name].into_iter().chain(signature.fork_of).collect();
        self.entries.values().filter(|entry| is_mount(entry)).any(|entry| {
            let is_own = entry.origin.program == Some(signature.program.name);
            entry.value.split(", ").any(|mount| {
                let paths = paths_of(mount);
                // If the container's image is unknown, only the directory can show which product the file configures.
                let is_config = |path: &&str| {
                    is_own && is_config_name(base_name(path))
                        || (is_own || entry.origin.program.is_none()) && is_product_directory(path, &names)
                };
                paths.iter().any(is_config) && !paths.iter().any(|path| is_unrelated(path) || self.is_included(path))
            })
        })
    }

    /// Returns a script that starts the product's container, comes from a mount, and is not part of the input.
    pub(super) fn missing_script(&self) -> Option<&str> {
        let name = Some(self.schema.signature.program.name);
        let is_own = |entry: &&Entry| match entry.origin.program {
            None => entry.origin.named_after == name || DOCKERFILE_KEYS.contains(&&*entry.name().to_ascii_lowercase()),
            program => program == name,
        };
        self.entries.values().filter(|entry| is_mount(entry)).filter(is_own).find_map(|entry| {
            let paths = paths_of(&entry.value);
            let is_here = |(_, origin): &&(String, Origin)| origin.program == entry.origin.program;
            let started = self.input.scripts.iter().filter(is_here).map(|(script, _)| script.as_str());
            let replaced = paths.iter().copied().filter(|path| path.starts_with('/') && is_image_entrypoint(path));
            started.chain(replaced).find(|script| {
                let holders: Vec<_> = paths.iter().filter(|path| may_hold(path, script)).collect();
                // A mounted file can have another name on the host.
                let is_source_included = |mount: &str| {
                    let paths = paths_of(mount);
                    paths.contains(script) && paths.iter().any(|path| self.is_included(path))
                };
                !holders.is_empty()
                    && !holders.into_iter().chain([script]).any(|path| self.is_included(path))
                    && !entry.value.split(", ").any(is_source_included)
            })
        })
    }

    /// Whether `path` is one of the input's files, or the mount point of one of its ConfigMaps.
    fn is_included(&self, path: &str) -> bool {
        let input = self.input;
        let config_map = input.mounted_volumes.get(path).and_then(|volume| input.config_maps.get(volume));
        let is_named =
            |name: &str| !name.is_empty() && File::rendered_name(name) == File::rendered_name(base_name(path));
        config_map.is_some_and(|name| input.resources.contains(name))
            || input.sources.iter().any(|source| is_named(&source.name))
    }
}

fn is_mount(entry: &Entry) -> bool {
    let parent = entry.path.iter().rev().nth(1).map_or("", String::as_str);
    MOUNT_KEYS.split(' ').any(|key| key.eq_ignore_ascii_case(entry.name()))
        || PATH_KEYS.contains(&entry.name()) && MOUNT_BLOCKS.contains(&parent)
}

/// Splits a mount into its paths and options.
fn paths_of(mount: &str) -> Vec<&str> {
    mount.split([':', ',', '=', ' ']).map(|path| path.trim_end_matches('/')).collect()
}

/// Whether `script` may come from a mount's `path`. A relative one depends on the working directory, which is unknown.
fn may_hold(path: &str, script: &str) -> bool {
    let is_inside = path.starts_with('/') && script.strip_prefix(path).is_some_and(|rest| rest.starts_with('/'));
    let is_relative = !script.starts_with('/') && script.contains('.') && !is_image_entrypoint(script);
    is_inside
        || base_name(path) == base_name(script) && path.contains(['/', '.'])
        || is_relative && path.starts_with('/')
}

/// Returns whether `path` is `docker-entrypoint.sh`, the script that the official images start with.
fn is_image_entrypoint(path: &str) -> bool {
    base_name(path) == "docker-entrypoint.sh"
}

fn base_name(path: &str) -> &str {
    path.rsplit(['/', '\\']).next().unwrap_or(path)
}

fn is_config_name(name: &str) -> bool {
    name.contains("conf") || name == "etc" || name.ends_with("-etc") || EXTENSIONS.iter().any(|end| name.ends_with(end))
}

/// Recognizes paths such as `/etc/cassandra`, `/etc/nomad.d/a` and `/opt/bitnami/redis/mounted-etc`.
fn is_product_directory(path: &str, products: &[&str]) -> bool {
    let is_product = |name: &str| name.split(['.', '-', '_']).next().is_some_and(|word| products.contains(&word));
    let names: Vec<_> = path.split('/').collect();
    let is_config =
        |pair: &[&str]| pair[0] == "etc" && is_product(pair[1]) || is_product(pair[0]) && is_config_name(pair[1]);
    path.starts_with('/') && names.windows(2).any(is_config)
}

/// Returns whether a mount's name suggests unrelated files, such as certificates. Checks only absolute paths, as in the
/// container, because the file on the host can have any name.
fn is_unrelated(path: &str) -> bool {
    let mut words = base_name(path).split(['.', '-', '_']);
    path.starts_with('/') && words.any(|word| UNRELATED.split(' ').any(|unrelated| unrelated == word))
}
