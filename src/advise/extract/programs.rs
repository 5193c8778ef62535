//! Recognizes a program by its image, its Helm chart or its command line.

use crate::advise::parse::Tree;
use std::fmt;

/// Words after which a shell or a Dockerfile runs the next one.
const LAUNCHERS: [&str; 9] = ["exec", "sudo", "nohup", "then", "else", "do", "CMD", "ENTRYPOINT", "$"];

/// The names that a program goes by.
#[derive(Clone, Copy, Debug)]
pub struct Program {
    pub name: &'static str,
    /// Images and Helm charts, without registry and tag. A generic name includes its namespace.
    pub images: &'static [&'static str],
    /// Executables, each with its subcommand if it needs one.
    pub commands: &'static [&'static str],
}

/// A place where the input runs a program.
#[derive(Clone, Copy, Debug)]
pub struct Launch {
    pub program: &'static str,
    /// The image or command that matched.
    pub by: &'static str,
    pub is_image: bool,
    /// Whether the image is a Helm chart.
    pub is_chart: bool,
    /// The version of the image or chart.
    pub version: Option<Version>,
    /// The index of its container or command, among the input's sites.
    pub site: Option<usize>,
}

/// A version number. The minor version and the patch are `None` if the input does not pin them.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Version {
    pub major: u32,
    pub minor: Option<u32>,
    pub patch: Option<u32>,
}

impl Version {
    /// A version later than every release.
    pub const NEVER: Self = Self::new(u32::MAX, 0);

    pub const fn new(major: u32, minor: u32) -> Self {
        Self { major, minor: Some(minor), patch: None }
    }

    pub const fn exact(major: u32, minor: u32, patch: u32) -> Self {
        Self { major, minor: Some(minor), patch: Some(patch) }
    }

    /// Parses a tag such as `v8.1-alpine`, or a range such as `~5.1.0`, `^5.1` or `5.x`.
    pub fn parse(text: &str) -> Option<Self> {
        // What follows a hyphen or a plus sign is a variant or a build.
        let release = text.trim_start_matches(['=', '~', '^', ' ', 'v']).split(['-', '+']).next()?;
        let mut numbers = release.split('.').map(str::parse);
        // A larger number is a date, a build or a digest.
        let major = numbers.next()?.ok().filter(|major| *major < 1_000)?;
        let minor = numbers.next().and_then(Result::ok).filter(|_| major == 0 || !text.starts_with('^'));
        let patch = numbers.next().and_then(Result::ok).filter(|_| minor.is_some() && !text.starts_with(['~', '^']));
        Some(Self { major, minor, patch })
    }

    /// Whether every release that this version stands for is older than `other`.
    pub fn is_before(self, other: Self) -> bool {
        (self.major, self.minor.unwrap_or(u32::MAX), self.patch.unwrap_or(u32::MAX))
            < (other.major, other.minor.unwrap_or(0), other.patch.unwrap_or(0))
    }
}

impl fmt::Display for Version {
    fn fmt(&self, formatter: &mut fmt::Formatter) -> fmt::Result {
        write!(formatter, "{}.{}", self.major, self.minor.map_or("x".to_string(), |minor| minor.to_string()))?;
        self.patch.map_or(Ok(()), |patch| write!(formatter, ".{patch}"))
    }
}

pub(super) fn base_name(path: &str) -> &str {
    path.rsplit('/').next().unwrap_or(path)
}

/// Returns the program that `name` mentions as a word, unless it mentions several.
pub fn mentioned(programs: &[Program], name: &str) -> Option<&'static str> {
    let words: Vec<&str> = name.split(|c: char| !c.is_ascii_alphabetic()).collect();
    let mut found = programs.iter().filter(|program| words.iter().any(|word| word.eq_ignore_ascii_case(program.name)));
    found.next().filter(|_| found.next().is_none()).map(|program| program.name)
}

/// Recognizes an image reference such as `docker.io/valkey/valkey:8.1-alpine`.
pub fn from_image(programs: &[Program], reference: &str) -> Option<Launch> {
    let mut parts = base_name(reference).split([':', '@']);
    let name = parts.next()?;
    let version = parts.next().and_then(Version::parse);
    programs.iter().find_map(|program| {
        let by = program.images.iter().find(|image| base_name(image) == name && reference.contains(**image))?;
        Some(Launch { program: program.name, by, is_image: true, is_chart: false, version, site: None })
    })
}

/// Recognizes a container, a Compose service, Helm values or a Helm release by its image or chart.
///
/// `key` is the name of the map, or of the list that it is in.
pub fn from_container(programs: &[Program], key: &str, map: &Tree) -> Option<Launch> {
    from_release(programs, key, map).or_else(|| {
        let source = map.get("image").or(map.get("Image"))?;
        let name = source.text().or(field(source, &["repository", "repo", "name"]))?;
        let tag = field(source, &["tag"]).or(field(map, &["tag"]));
        from_image(programs, &format!("{name}:{}", tag.unwrap_or_default()))
    })
}

/// Recognizes a chart as Terraform, Argo CD, Flux, Helmfile, Kustomize, Ansible and `Chart.yaml` name it.
fn from_release(programs: &[Program], key: &str, map: &Tree) -> Option<Launch> {
    let release = map.get("chart").and_then(|chart| chart.get("spec")).unwrap_or(map);
    let is_listed = ["dependencies", "helmCharts", "chart"].contains(&key);
    let name = field(release, &["chart", "chart_ref"])
        .or(field(map, &["url", "repoURL"]).filter(|url| url.starts_with("oci://")))
        .or(field(map, &["name"]).filter(|_| is_listed))?;
    let tag = map.get("ref").and_then(|reference| field(reference, &["tag", "semver"]));
    Some(as_chart(from_image(programs, name)?, field(release, &["version", "targetRevision", "chart_version"]).or(tag)))
}

fn as_chart(image: Launch, version: Option<&str>) -> Launch {
    Launch { is_chart: true, version: version.and_then(Version::parse).or(image.version), ..image }
}

fn field<'a>(map: &'a Tree, names: &[&str]) -> Option<&'a str> {
    names.iter().find_map(|name| map.get(name)?.text())
}

/// Recognizes the address of a release's manifests, such as `github.com/metallb/metallb/config/native?ref=v0.14.9`.
pub fn from_manifest_url(programs: &[Program], url: &str) -> Option<Launch> {
    let (_, path) = url.split_once("github.com/").or(url.split_once("githubusercontent.com/"))?;
    let mut parts = path.split(['/', '=']).skip(1);
    let launch =
        from_image(programs, parts.next()?).filter(|_| path.contains("manifests/") || path.contains("ref="))?;
    Some(Launch { version: parts.filter(|part| part.starts_with('v')).find_map(Version::parse), ..launch })
}

pub fn is_helm(words: &[String]) -> bool {
    words.iter().any(|word| base_name(word) == "helm")
}

/// Returns the value of each `--flag value` or `--flag=value`.
pub fn flag_values<'a>(words: &'a [String], flag: &'a str) -> impl Iterator<Item = &'a str> {
    words.iter().enumerate().filter_map(move |(index, word)| match word.strip_prefix(flag)? {
        "" => words.get(index + 1).map(String::as_str),
        rest => rest.strip_prefix('='),
    })
}

/// Recognizes the image that a command starts, or else the executable.
pub fn from_command(programs: &[Program], words: &[String]) -> Option<Launch> {
    let has = |names: &[&str]| words.iter().any(|word| names.contains(&base_name(word)));
    let takes_image = has(&["FROM", "helm"]) || has(&["docker", "podman"]) && has(&["run", "create"]);
    let takes_value = |word: &str| {
        word.starts_with('-')
            && !word.contains('=')
            && !["-d", "--detach", "--rm", "-it", "-itd", "--install", "-i", "--create-namespace", "--wait", "--atomic"]
                .contains(&word)
    };
    let mut operands = words.windows(2).filter(|pair| takes_image && !takes_value(&pair[0]));
    let recognize = |pair: &[String]| from_image(programs, &pair[1]);
    // For Helm, search from the end: the release name precedes the chart, and is often the product's name too.
    let image = if is_helm(words) { operands.rev().find_map(recognize) } else { operands.find_map(recognize) };
    let image =
        image.map(|image| if is_helm(words) { as_chart(image, flag_values(words, "--version").next()) } else { image });
    image.or_else(|| (0..words.len()).find_map(|index| from_executable(programs, words, index)))
}

fn from_executable(programs: &[Program], words: &[String], index: usize) -> Option<Launch> {
    let name = base_name(&words[index]).trim_end_matches(".exe");
    let next = words.get(index + 1).map_or("", String::as_str);
    // Elsewhere in a command, the name is more likely a user, a package or a directory.
    let is_run = match index.checked_sub(1) {
        None => !next.is_empty() || words[0].contains(['/', '-']),
        Some(previous) => LAUNCHERS.contains(&words[previous].as_str()) || words[previous].ends_with([';', ')']),
    };
    let fits = |command: &&&str| match command.split_once(' ') {
        Some(parts) => parts == (name, next),
        None => is_run && **command == name && (next.is_empty() || next.contains(['-', '.', '$', '_'])),
    };
    programs.iter().find_map(|program| {
        let by = program.commands.iter().find(fits)?;
        Some(Launch { program: program.name, by, is_image: false, is_chart: false, version: None, site: None })
    })
}
