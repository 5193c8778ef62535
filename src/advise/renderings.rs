//! Lists the configurations that the conditions of a template or a script can produce.
//!
//! There are too many combinations of branches to try them all. So the list has the renderings in which all conditions
//! take their first branch, their second and so on, and then those in which a single condition departs from the first
//! or the last of these.

use super::extract::File;
use super::parse::branches::{Condition, render};

/// The limit on the total size of the renderings, in bytes. It keeps a large template from stalling the page.
const MAX_RENDERED_BYTES: usize = 2_000_000;
/// The number of renderings that are made however large they are.
const MIN_RENDERINGS: usize = 4;
const MAX_RENDERINGS: usize = 500;
const FIRST: usize = 0;
const LAST: usize = usize::MAX;

/// Which branch each condition takes.
#[derive(Clone, Copy)]
struct Choice {
    usual: usize,
    exception: Option<Exception>,
}

/// The one condition that takes another branch than the rest, by the index of each.
#[derive(Clone, Copy)]
struct Exception {
    file: usize,
    condition: usize,
    branch: usize,
}

impl Choice {
    fn branch(self, file: usize, conditions: &[Condition], index: usize) -> usize {
        match self.exception.filter(|exception| exception.file == file) {
            Some(exception) if exception.condition == index => exception.branch,
            // The conditions around the exception must lead to it.
            Some(exception) => conditions[index].branch_around(&conditions[exception.condition]).unwrap_or(self.usual),
            None => self.usual,
        }
    }
}

/// Returns renderings of `files`, or none if `conditions` finds none in their texts.
pub fn renderings(files: &[File], conditions: &dyn Fn(&str) -> Vec<Condition>) -> impl Iterator<Item = Vec<File>> {
    let found: Vec<_> = files.iter().map(|file| conditions(file.text())).collect();
    let bytes: usize = files.iter().map(|file| file.text().len()).sum();
    let limit = (MAX_RENDERED_BYTES / bytes.max(1)).clamp(MIN_RENDERINGS, MAX_RENDERINGS);
    choices(&found).into_iter().take(limit).map(move |choice| {
        let rendered = |(index, (file, conditions)): (usize, (&File, &Vec<Condition>))| {
            file.with_text(render(file.text(), conditions, &|condition| choice.branch(index, conditions, condition)))
        };
        files.iter().zip(&found).enumerate().map(rendered).collect()
    })
}

fn choices(found: &[Vec<Condition>]) -> Vec<Choice> {
    let Some(widest) = found.iter().flatten().map(Condition::branch_count).max() else { return Vec::new() };
    let uniform = [FIRST, LAST].into_iter().chain(1..widest - 1);
    let mut choices: Vec<_> = uniform.map(|usual| Choice { usual, exception: None }).collect();
    for (file, conditions) in found.iter().enumerate() {
        for (condition, count) in conditions.iter().map(Condition::branch_count).enumerate() {
            for branch in 0..count {
                let exception = Some(Exception { file, condition, branch });
                choices.extend([FIRST, LAST].map(|usual| Choice { usual, exception }));
            }
        }
    }
    choices
}
