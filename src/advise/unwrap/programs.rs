//! Recognizes a program by its image, its Helm chart or its command line.

use crate::advise::parse::Tree;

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
    /// One of the program's images or commands.
    pub by: &'static str,
    pub is_image: bool,
    /// The major and minor version in the image's tag.
    pub version: Option<(u32, Option<u32>)>,
}

fn base_name(path: &str) -> &str {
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
    let mut numbers = parts.next().unwrap_or_default().trim_start_matches('v').split(['.', '-']).map(str::parse);
    let version = numbers.next().and_then(Result::ok).map(|major| (major, numbers.next().and_then(Result::ok)));
    programs.iter().find_map(|program| {
        let by = program.images.iter().find(|image| base_name(image) == name && reference.contains(**image))?;
        Some(Launch { program: program.name, by, is_image: true, version })
    })
}

/// Recognizes a container, a Compose service, Helm values or a Helm release by its image or chart.
pub fn from_container(programs: &[Program], map: &Tree) -> Option<Launch> {
    let source = ["image", "Image", "chart"].iter().find_map(|key| map.get(key))?;
    let field = |name| source.get(name).and_then(Tree::text);
    let flux_chart = || source.get("spec")?.get("chart")?.text();
    let name = source.text().or(field("repository")).or(field("repo")).or(field("name")).or_else(flux_chart)?;
    from_image(programs, &format!("{name}:{}", field("tag").unwrap_or_default()))
}

/// Recognizes the image that a command starts, or else the executable.
pub fn from_command(programs: &[Program], words: &[String]) -> Option<Launch> {
    let has = |names: &[&str]| words.iter().any(|word| names.contains(&base_name(word)));
    let takes_image = has(&["FROM", "helm"]) || has(&["docker", "podman"]) && has(&["run", "create"]);
    let takes_value = |word: &str| {
        word.starts_with('-') && !word.contains('=') && !["-d", "--detach", "--rm", "-it", "-itd"].contains(&word)
    };
    let mut operands = words.windows(2).filter(|pair| takes_image && !takes_value(&pair[0]));
    let image = operands.find_map(|pair| from_image(programs, &pair[1]));
    image.or_else(|| (0..words.len()).find_map(|index| from_executable(programs, words, index)))
}

fn from_executable(programs: &[Program], words: &[String], index: usize) -> Option<Launch> {
    let name = base_name(&words[index]).trim_end_matches(".exe");
    let next = words.get(index + 1).map_or("", String::as_str);
    // Elsewhere in a command, the name is more likely a user, a package or a directory.
    let is_run = match index.checked_sub(1) {
        None => !next.is_empty() || words[0].contains(['/', '-']),
        Some(previous) => ["exec", "sudo", "nohup", "CMD", "ENTRYPOINT", "$"].contains(&words[previous].as_str()),
    };
    let fits = |command: &&&str| match command.split_once(' ') {
        Some(parts) => parts == (name, next),
        None => is_run && **command == name && (next.is_empty() || next.contains(['-', '.', '$', '_'])),
    };
    programs.iter().find_map(|program| {
        Some(Launch { program: program.name, by: program.commands.iter().find(fits)?, is_image: false, version: None })
    })
}
