//! Finds the scripts that a command starts.

use super::commands::is_flag;
use super::programs::base_name;

const EXTENSIONS: [&str; 3] = [".sh", ".bash", ".py"];
/// Words after which the next word is executed.
const LAUNCHERS: [&str; 9] = ["entrypoint", "--entrypoint", "cmd", "sh", "bash", "-c", "exec", "source", "."];
/// Commands that may name a script without starting the container with it.
const OTHER_USES: [&str; 4] = ["copy", "add", "chmod", "chown"];
/// Dockerfile instructions whose commands build the image or check the container.
const SIDE_INSTRUCTIONS: [&str; 2] = ["run", "healthcheck"];
/// Parts of key names that mark auxiliary commands, such as health checks, rather than the container's main one.
const SIDE_KEYS: [&str; 3] = ["probe", "healthcheck", "lifecycle"];

/// Whether `words` are a Dockerfile instruction in which no command starts the container.
pub fn is_side_instruction(words: &[String]) -> bool {
    let instruction = words.iter().find(|word| !word.eq_ignore_ascii_case("onbuild"));
    instruction.is_some_and(|word| SIDE_INSTRUCTIONS.iter().any(|name| name.eq_ignore_ascii_case(word)))
}

/// Returns the paths of the scripts among a command's `words`. `keys` is the command's key path.
pub fn started<'a>(words: &'a [String], keys: &[&str]) -> Vec<&'a str> {
    // A Dockerfile writes a command as a JSON array.
    let trim = |word: &'a String| word.trim_matches(['[', ']', ',', ';', '"', '\'']);
    let words: Vec<_> = words.iter().map(trim).map(|word| word.trim_start_matches("--entrypoint=")).collect();
    let is_among = |word: &str, names: &[&str]| names.iter().any(|name| name.eq_ignore_ascii_case(base_name(word)));
    let is_side_key = |key: &&str| SIDE_KEYS.iter().any(|part| key.to_ascii_lowercase().contains(part));
    if keys.iter().any(is_side_key) || words.first().is_some_and(|word| is_among(word, &OTHER_USES)) {
        return Vec::new();
    }
    let is_script = |(index, word): &(usize, &&str)| {
        let is_run = index.checked_sub(1).is_none_or(|before| is_among(words[before], &LAUNCHERS));
        let is_path = !is_flag(word) && !word.contains([':', '=', ' ', '\n']);
        let is_executable = is_run && word.contains('/') && !base_name(word).contains('.');
        is_path && (is_executable || EXTENSIONS.iter().any(|extension| word.ends_with(extension)))
    };
    words.iter().enumerate().filter(is_script).map(|(_, word)| *word).collect()
}
