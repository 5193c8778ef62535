//! Chooses the files to read from a directory, by the same rules as `www/tools/cluster/files.js`.

use std::collections::BTreeSet;

/// The file extensions that are read from a Terraform module.
const TERRAFORM_EXTENSIONS: &str = "tf tfvars hcl json yaml yml conf sh";
/// The file extensions that are read from a directory with HCL in it. Consul and Nomad ignore other formats.
const AGENT_EXTENSIONS: &str = "hcl json env";
/// The file extensions that are read from any other directory.
const EXTENSIONS: &str = "hcl json env yaml yml conf options service sh dockerfile containerfile";

/// Returns the names to read, out of the names of all files in a directory.
pub fn select<'a>(names: &BTreeSet<&'a str>) -> BTreeSet<&'a str> {
    let has = |wanted| names.iter().any(|name| extension(name) == wanted);
    let extensions = match (has("tf"), has("hcl")) {
        (true, _) => TERRAFORM_EXTENSIONS,
        (_, true) => AGENT_EXTENSIONS,
        _ => EXTENSIONS,
    };
    let is_read = |name: &&str| {
        let rendered = crate::advise::File::rendered_name(name);
        let is_template = rendered != *name;
        let is_known = extensions.split(' ').any(|known| known == extension(rendered));
        // macOS keeps a file's attributes in a binary `._` file beside it.
        let is_excluded = name.starts_with("._") || is_template && names.contains(rendered);
        !is_excluded && (is_known || is_template && !rendered.contains('.'))
    };
    names.iter().copied().filter(is_read).collect()
}

/// Returns a file's extension in lowercase, or its whole name if it has none, as for `Dockerfile`.
fn extension(name: &str) -> String {
    name.rsplit('.').next().unwrap_or(name).to_ascii_lowercase()
}
