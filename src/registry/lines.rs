//! Finds the line of a scenario that causes each problem.
//!
//! A [`Setup`] has no line numbers, so this checks variants of the setup to see which statement a problem depends on.

use super::subsets::Subsets;
use super::{Problems, Registry, SetupError};
use crate::engine::branches::branch_time;
use crate::knob::Problem;
use crate::settings::Setup;
use crate::sim::command::Timed;
use crate::sim::scenario;

/// The maximum number of errors to list. Locating each invalid command takes several validation passes.
const MAX_COMMAND_PROBLEMS: usize = 20;

/// A statement of the scenario, split after its keyword.
struct Statement<'a> {
    line: usize,
    keyword: &'a str,
    rest: &'a str,
}

impl Registry {
    /// Like [`check`](Self::check), but also checks the branches and that a program is given exactly if it will run.
    /// Starts each message with its line in `text`.
    ///
    /// `setup` is what [`scenario::read`] returned for `text`. It may have been changed since; a problem with a changed
    /// value gets no line.
    pub fn check_scenario(&self, text: &str, setup: &Setup) -> Result<(), SetupError> {
        self.check_program(text, setup).map_err(|problem| vec![problem])?;
        if setup.branches.is_empty() && self.check(setup).is_ok() {
            return Ok(());
        }
        let statements: Vec<_> = scenario::statements(text.trim_start_matches('\u{feff}')).map(split).collect();
        let bare = Setup { commands: Vec::new(), branches: Vec::new(), ..setup.clone() };
        let search = Search { registry: self, known: problems(self, &bare), bare };
        let mut found: Vec<_> = search.known.iter().map(|problem| search.locate(problem, text, &statements)).collect();
        found.extend(statements.iter().filter(|_| !setup.branches.is_empty()).filter_map(invalid_branch));
        found.extend(search.in_commands(setup, &command_lines(setup, &statements)));
        found.sort_by_key(|(line, _)| *line);
        let with_line = |(line, problem): (Option<usize>, Problem)| match line {
            Some(line) => Problem { message: format!("Line {line}: {problem}"), ..problem },
            None => problem,
        };
        if found.is_empty() { Ok(()) } else { Err(found.into_iter().map(with_line).collect::<Problems>().into()) }
    }

    fn check_program(&self, text: &str, setup: &Setup) -> Result<(), Problem> {
        let protocol = &setup.protocol;
        // An unknown protocol gets its own error.
        if self.find(protocol).is_err() {
            return Ok(());
        }
        if setup.has_unused_program() {
            let place = scenario::program_lines(text).next().map(|line| format!("Line {line}: ")).unwrap_or_default();
            let message =
                format!("{place}“{protocol}” does not run programs. To run this one, use “protocol program”.");
            return Err(Problem::new("program", message));
        }
        // A run of the starter can be saved without its text.
        let is_saved_starter =
            || scenario::is_saved(text) && scenario::read(text).is_ok_and(|saved| saved.protocol == "program");
        if protocol == "program" && setup.program.trim().is_empty() && !is_saved_starter() {
            let message = "No program was given. In a scenario, each of its lines starts with “|”.";
            return Err(Problem::new("program", message));
        }
        Ok(())
    }
}

fn split((line, statement): (usize, &str)) -> Statement<'_> {
    let (keyword, rest) = statement.split_once(char::is_whitespace).unwrap_or((statement, ""));
    Statement { line, keyword, rest: rest.trim() }
}

fn problems(registry: &Registry, setup: &Setup) -> Problems {
    registry.check(setup).err().map(Problems::from).unwrap_or_default()
}

/// Returns the scenario line of each command, or `None` for one that was added later. Assumes that the scenario's
/// commands are still in their original order.
fn command_lines(setup: &Setup, statements: &[Statement<'_>]) -> Vec<Option<usize>> {
    let mut written = statements.iter().filter(|statement| statement.keyword == "at").peekable();
    let all = setup.commands.iter().chain(setup.branches.iter().flat_map(|branch| &branch.commands));
    all.map(|command| written.next_if(|at| at.rest == command).map(|at| at.line)).collect()
}

fn invalid_branch(statement: &Statement<'_>) -> Option<(Option<usize>, Problem)> {
    let (forked_at, seen) = statement.rest.split_once(" seen ").filter(|_| statement.keyword == "branch")?;
    let problem = [forked_at, seen].into_iter().find_map(|time| branch_time(time.trim()).err())?;
    Some((Some(statement.line), problem))
}

struct Search<'a> {
    registry: &'a Registry,
    /// The setup without commands.
    bare: Setup,
    /// The validation errors that the setup has even without its commands.
    known: Problems,
}

impl Search<'_> {
    /// Returns the errors in the commands of the run and of each branch. Branches are checked separately, because each
    /// may have added different nodes.
    fn in_commands(&self, setup: &Setup, lines: &[Option<usize>]) -> Vec<(Option<usize>, Problem)> {
        let (mut found, mut next) = (Vec::new(), setup.commands.len());
        self.bisect(&Subsets::new(self.registry, &self.bare, &setup.commands), 0, &lines[..next], &mut found);
        for branch in &setup.branches {
            let forked_at = branch_time(&branch.forked_at).map_or(u64::MAX, |time| time.micros());
            let is_shared = |text: &&String| Timed::parse(text).is_ok_and(|timed| timed.at.micros() < forked_at);
            let commands = Vec::from_iter(setup.commands.iter().filter(is_shared).chain(&branch.commands).cloned());
            let own = &lines[next..next + branch.commands.len()];
            self.bisect(
                &Subsets::new(self.registry, &self.bare, &commands),
                commands.len() - own.len(),
                own,
                &mut found,
            );
            next += own.len();
        }
        found
    }

    /// Finds by bisection the errors that the commands on `lines` cause. `first` is the index of the first such
    /// command.
    fn bisect(
        &self,
        subsets: &Subsets<'_>,
        first: usize,
        lines: &[Option<usize>],
        found: &mut Vec<(Option<usize>, Problem)>,
    ) {
        if lines.is_empty() || found.len() >= MAX_COMMAND_PROBLEMS {
            return;
        }
        let mut added = subsets.problems(first..first + lines.len());
        added.retain(|problem| !self.known.contains(problem));
        match lines {
            _ if added.is_empty() => {}
            [line] => found.extend(added.into_iter().map(|problem| (*line, problem))),
            _ => {
                let (left, right) = lines.split_at(lines.len().div_ceil(2));
                self.bisect(subsets, first, left, found);
                self.bisect(subsets, first + left.len(), right, found);
            }
        }
    }

    /// Returns `problem` with the number of the scenario line that causes it. That is the statement that sets the
    /// invalid field, or else the last statement whose removal makes the error go away.
    fn locate(&self, problem: &Problem, text: &str, statements: &[Statement<'_>]) -> (Option<usize>, Problem) {
        if problem.field == "program" {
            return locate_in_program(problem, text, &self.bare.program);
        }
        let in_effect = || statements.iter().rev().filter_map(|statement| Some((statement, self.field(statement)?)));
        let causes = |field: &str| !problems(self.registry, &self.without(field)).contains(problem);
        let own = in_effect().find(|(_, field)| *field == problem.field);
        let is_from_elsewhere = || self.bare.knobs.contains_key(&problem.field) || problem.field == "protocol";
        let cause = || in_effect().find(|(_, field)| !is_from_elsewhere() && *field != "protocol" && causes(field));
        (own.or_else(cause).map(|(statement, _)| statement.line), problem.clone())
    }

    /// Returns the name of the setup field that a statement sets. Returns `None` if it sets none, or if the value has
    /// since been overridden.
    fn field<'a>(&self, &Statement { keyword, rest, .. }: &Statement<'a>) -> Option<&'a str> {
        let (field, value, actual) = match keyword {
            "protocol" => (keyword, rest, &self.bare.protocol),
            "nodes" => (keyword, rest, &self.bare.nodes),
            "seed" => (keyword, rest, &self.bare.seed),
            "topology" => (keyword, rest, &self.bare.topology),
            "set" => {
                let (name, value) = rest.split_once(char::is_whitespace)?;
                (name, value.trim(), self.bare.knobs.get(name)?)
            }
            _ => return None,
        };
        (value == actual).then_some(field)
    }

    fn without(&self, field: &str) -> Setup {
        let mut setup = self.bare.clone();
        match field {
            "nodes" => {
                setup.nodes = self.registry.find(&setup.protocol).map_or(4, |entry| entry.default_nodes).to_string();
            }
            "topology" => setup.topology.clear(),
            _ => _ = setup.knobs.remove(field),
        }
        setup
    }
}

/// Returns a Python program's error with its line number in the scenario `text`. There is no line number if `program`
/// did not come from that text.
fn locate_in_program(problem: &Problem, text: &str, program: &str) -> (Option<usize>, Problem) {
    if !scenario::read(text).is_ok_and(|setup| setup.program == program) {
        return (None, problem.clone());
    }
    let numbered = problem.message.strip_prefix("line ").and_then(|rest| rest.split_once(": "));
    let numbered = numbered.and_then(|(number, message)| Some((number.parse::<usize>().ok()?, message)));
    // A recording's errors quote the offending line instead of giving its number.
    let is_quoted = |line: &str| problem.message.contains(&format!("“{}”", line.trim()));
    let quoted = || 1 + program.lines().position(is_quoted).unwrap_or(0);
    let (number, message) = numbered.unwrap_or_else(|| (quoted(), &problem.message));
    (scenario::program_lines(text).take(number).last(), Problem::new("program", message))
}
