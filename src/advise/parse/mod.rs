//! Stage 1 of the reader: detects a text's format and parses it into a [`Tree`].

pub mod branches;
mod hcl;
mod hcl1;
mod languages;
pub mod redis_conf;
mod redis_reply;
mod repair;
mod shell;
mod template;
mod tree;
mod yaml;

pub use languages::unread_language;
pub use template::{FILE_TEXT, UNRESOLVED, Variables, expand};
pub use tree::{Budget, Fault, MAX_DEPTH, MAX_EXPANDED_BYTES, Tree};

#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum Format {
    Yaml,
    Json,
    Hcl,
    /// One command per line: scripts, environment files, systemd units, Dockerfiles and redis.conf.
    #[default]
    Lines,
}

/// The result of parsing a text, which may be partial after a syntax error.
pub struct Parsed {
    pub format: Format,
    pub documents: Vec<Tree>,
    /// The first syntax error.
    pub fault: Option<Fault>,
    /// The lines of a redis.conf. Empty for any other text.
    pub directives: Vec<redis_conf::Directive>,
}

/// Parses a text. Fails only if it exceeds a limit.
pub fn parse(text: &str, budget: &mut Budget) -> Result<Parsed, Fault> {
    budget.spend(text.len())?;
    let text = &without_transcript(text);
    let single = |format, (tree, fault)| Parsed { format, documents: vec![tree], fault, directives: Vec::new() };
    if let Some(tree) = redis_reply::parse(text) {
        return Ok(single(Format::Lines, (tree, None)));
    }
    if let Some(blocks) = repair::toml_as_blocks(text) {
        return Ok(single(Format::Hcl, (hcl::parse(&blocks)?.0, Some(Fault::Toml))));
    }
    let format = detect(text);
    let (documents, fault) = match format {
        Format::Hcl => return Ok(single(format, hcl::parse(text)?)),
        Format::Lines => {
            let (tree, directives) = shell::parse(text);
            return Ok(Parsed { directives, ..single(format, (tree, None)) });
        }
        Format::Json => yaml::parse_json(text, budget)?,
        Format::Yaml => yaml::parse(text, budget)?,
    };
    Ok(Parsed { format, documents, fault, directives: Vec::new() })
}

/// Blanks the lines that get copied along with a file: Markdown fences and the command that printed it.
fn without_transcript(text: &str) -> String {
    const STARTS: [&str; 6] = ["```", "$ cat ", "$ curl ", "$ kubectl ", "$ helm get ", "USER-SUPPLIED VALUES:"];
    let is_noise = |line: &str| STARTS.iter().any(|start| line.starts_with(start)) && !line.contains("<<");
    text.lines().flat_map(|line| [if is_noise(line) { "" } else { line }, "\n"]).collect()
}

/// Detects the format from the first statement. Trying each parser would not work, as nearly any text is valid YAML.
fn detect(text: &str) -> Format {
    let start = hcl1::skip_comments(text);
    let line = start.lines().next().unwrap_or_default().trim_end();
    let opens_array = start
        .strip_prefix('[')
        .is_some_and(|rest| rest.starts_with(['"', '[', '\n']) || rest.trim_start().starts_with('{'));
    if line.starts_with('{') || opens_array {
        return Format::Json;
    }
    let after_name = line.trim_start_matches(|c: char| c.is_alphanumeric() || "_-./\"'".contains(c));
    let rest = after_name.trim_start();
    let is_mapping = rest == ":" || rest.starts_with(": ") || rest.starts_with(":\t");
    if line.starts_with('"') && rest.starts_with(':') && (line.ends_with(',') || line.contains('{')) {
        return Format::Json;
    }
    // A colon without a key is the shell's null command.
    if is_mapping && !line.starts_with(':')
        || line == "-"
        || ["---", "- ", "%YAML"].iter().any(|mark| line.starts_with(mark))
    {
        return Format::Yaml;
    }
    // `name=value` is valid in both HCL and a shell.
    let is_hcl_assignment = || {
        let opens = |line: &str| opens_block(line.trim()) || line.contains(" = ");
        rest.len() < after_name.len()
            || rest.starts_with("= ")
            || line.starts_with(char::is_lowercase) && (hcl::is_valid(text) || text.lines().any(opens))
    };
    let is_hcl = opens_block(start) || rest.starts_with('=') && is_hcl_assignment();
    if is_hcl && !text.starts_with("#!") { Format::Hcl } else { Format::Lines }
}

/// Whether `text` begins like `name "label" {`.
fn opens_block(text: &str) -> bool {
    text.split_once('{').is_some_and(|(head, _)| {
        let head = head.trim_end();
        let is_label = |word: &str| {
            let bare = word.strip_prefix('"').and_then(|word| word.strip_suffix('"'));
            bare.is_some() || !word.starts_with('-') && word.chars().all(|c| c.is_alphanumeric() || "_-".contains(c))
        };
        !head.is_empty() && !head.contains('\n') && head.split_whitespace().all(is_label)
    })
}
