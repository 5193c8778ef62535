//! Reads a teacher's challenge file. `docs/challenge-files.md` describes the format.

mod event;
mod invisible;
mod requirement;
mod yaml;

use super::assignment::Planner;
use super::plan::{Plan, Requirement};
use super::{Assignment, Test, challenges};
use crate::knob::{Knob, Problem};
use crate::protocols::program::budget::BUDGETS;
use crate::protocols::program::{self, STARTER, one_line};
use crate::sim::migration;
use crate::time::{Duration, Instant, parse_duration};
use crate::{registry, text};
use event::Event;
use yaml::Yaml;

/// The key that marks a challenge file.
const VERSION_KEY: &str = "gossip-challenge";
/// The newest format version that this release reads.
const VERSION: u32 = 1;

const MAX_BYTES: usize = 200_000;
const MAX_NODES: u32 = 500;
const MAX_TIME: Duration = Duration::from_secs(3_600);
/// The limit on a scenario's node count times its duration in seconds. With the budgets, this bounds a run's cost.
const MAX_NODE_SECONDS: f64 = 30_000.0;

/// A scenario from a challenge file, from which the plan of each run is generated.
#[derive(Clone, Default)]
pub(super) struct Schedule {
    topology: String,
    settings: Vec<(String, String)>,
    budgets: Vec<(String, String)>,
    events: Vec<Event>,
    requirements: Vec<Requirement>,
}

impl Schedule {
    pub fn fill(&self, plan: &mut Plan) {
        plan.topology(&self.topology);
        self.settings.iter().for_each(|(name, value)| plan.set(name, value));
        plan.budgets.clone_from(&self.budgets);
        plan.requirements.clone_from(&self.requirements);
        event::draw(&self.events, plan);
    }

    /// Validates the schedule for both cluster `sizes`. Reports an error at the line of `source`.
    fn check(&self, sizes: [u32; 2], source: &Yaml) -> Result<(), Problem> {
        sizes.into_iter().try_for_each(|nodes| {
            let mut plan = Plan::new(nodes, 0, STARTER);
            self.fill(&mut plan);
            registry::BUILTIN.check(&plan.setup).map_err(|error| source.problem(&error.problems[0].message))
        })
    }
}

impl Assignment {
    /// Parses and validates a challenge file. An error names its line.
    pub fn parse(file: &str) -> Result<Self, Problem> {
        if file.len() > MAX_BYTES {
            return Err(Problem::new("challenge", format!("A challenge file may have at most {MAX_BYTES} bytes.")));
        }
        let file = text::normalize(file);
        Self::parse_text(&file).map_err(|problem| {
            invisible::culprit(&file, |text| Self::parse_text(text).err().as_ref() == Some(&problem)).unwrap_or(problem)
        })
    }

    fn parse_text(file: &str) -> Result<Self, Problem> {
        let root = Yaml::parse(file)?;
        check_version(&root)?;
        root.entries(&[VERSION_KEY, "name", "title", "task", "starter", "seed", "budgets", "scenarios"])?;
        let name = identifier(root.required("name")?)?;
        if challenges::ALL.iter().any(|challenge| challenge.name == name) {
            return Err(root.required("name")?.problem("A built-in challenge has this name. Choose another."));
        }
        let mut tests = Vec::<Test>::new();
        for scenario in root.required("scenarios")?.list()? {
            let test = parse_test(scenario, &root)?;
            if tests.iter().any(|earlier| earlier.name == test.name) {
                return Err(scenario.problem(&format!("Two scenarios are named “{}”.", test.name)));
            }
            tests.push(test);
        }
        Ok(Self {
            label: title(&root, &name)?,
            name,
            task: root.required("task")?.text()?.trim().into(),
            starter: root.get("starter").map_or(Ok(STARTER), starter)?.into(),
            tests,
        })
    }
}

fn check_version(root: &Yaml) -> Result<(), Problem> {
    let missing = || root.problem(&format!("This is not a challenge file: “{VERSION_KEY}: {VERSION}” is missing."));
    let field = root.get(VERSION_KEY).ok_or_else(missing)?;
    match field.number(1..=u32::MAX)? {
        ..=VERSION => Ok(()),
        newer => Err(field.problem(&format!(
            "This file has format version {newer}, but this release reads up to {VERSION}. Update Gossip Workshop."
        ))),
    }
}

fn identifier(field: &Yaml) -> Result<String, Problem> {
    let name = field.text()?;
    if (1..=64).contains(&name.len()) && name.chars().all(|c| c.is_alphanumeric() || matches!(c, '-' | '_')) {
        return Ok(name.into());
    }
    Err(field.problem("A name has 1 to 64 letters, digits, hyphens or underscores. Use “title” for other text."))
}

fn title(parent: &Yaml, name: &str) -> Result<String, Problem> {
    Ok(one_line(parent.get("title").map_or(Ok(name), Yaml::text)?.trim()))
}

fn starter(field: &Yaml) -> Result<&str, Problem> {
    let text = field.text()?;
    program::read(text).map_err(|problem| field.problem(&format!("The starter cannot run: {}", problem.message)))?;
    Ok(text)
}

fn parse_test(scenario: &Yaml, root: &Yaml) -> Result<Test, Problem> {
    let keys =
        ["name", "title", "points", "nodes", "min-nodes", "topology", "settings", "budgets", "events", "require"];
    scenario.entries(&keys)?;
    let name = identifier(scenario.required("name")?)?;
    let nodes = scenario.required("nodes")?.number(2..=MAX_NODES)?;
    let smallest = scenario.get("min-nodes").map_or(Ok(nodes), |field| field.number(2..=nodes))?;
    let mut schedule = parse_schedule(scenario, nodes, smallest)?;
    for budgets in [root.get("budgets"), scenario.get("budgets")] {
        schedule.budgets.extend(knob_values(budgets, &BUDGETS)?);
    }
    Ok(Test {
        label: title(scenario, &name)?,
        name,
        points: scenario.get("points").map_or(Ok(1), |field| field.number(0..=10_000))?,
        nodes,
        smallest,
        seed: root.get("seed").map(|field| field.number(0..=u32::MAX)).transpose()?,
        planner: Planner::File(schedule),
    })
}

fn parse_schedule(scenario: &Yaml, nodes: u32, smallest: u32) -> Result<Schedule, Problem> {
    let topology = scenario.get("topology");
    let cluster = Schedule {
        topology: topology.map_or(Ok(""), Yaml::text)?.into(),
        settings: knob_values(scenario.get("settings"), &registry::BUILTIN.find("program")?.knobs())?,
        ..Schedule::default()
    };
    cluster.check([nodes, smallest], topology.unwrap_or(scenario))?;

    let mut events = Vec::new();
    for field in scenario.get("events").map_or(Ok(&[][..]), Yaml::list)? {
        let event = Event::parse(field, &events, smallest)?;
        Schedule { events: vec![event.clone()], ..cluster.clone() }.check([nodes, smallest], field)?;
        events.push(event);
    }
    let require = scenario.required("require")?;
    let requirements = require.list()?.iter().map(|field| requirement::parse(field, &events));
    let requirements = requirements.collect::<Result<Vec<_>, _>>()?;

    let end = requirements.iter().map(|requirement| requirement.until).max().unwrap_or(Instant::ZERO);
    if let Some(late) = events.iter().find(|event| event.latest > end) {
        let latest = late.latest;
        return Err(require.problem(&format!("The last check is at {end}, but an event may come as late as {latest}.")));
    }
    if end.seconds() * f64::from(nodes) > MAX_NODE_SECONDS {
        return Err(scenario
            .problem(&format!("Node count × duration in seconds must be at most {MAX_NODE_SECONDS} per scenario.")));
    }
    Ok(Schedule { events, requirements, ..cluster })
}

/// Validates a mapping of settings or budgets.
fn knob_values(field: Option<&Yaml>, knobs: &[Knob]) -> Result<Vec<(String, String)>, Problem> {
    let names: Vec<_> = knobs.iter().map(|knob| knob.name).collect();
    let mut values = Vec::new();
    let is_retired = |name: &str, value: &str| migration::is_retired("program", name, value);
    for (name, value) in field.map_or(Ok(Vec::new()), |field| field.entries_except(&names, is_retired))? {
        let knob = knobs.iter().find(|knob| knob.name == name).expect("unknown keys were refused");
        knob.parse(value.text()?).map_err(|problem| value.problem(&problem.message))?;
        values.push((name.into(), value.text()?.into()));
    }
    Ok(values)
}

fn duration(word: &str, field: &Yaml) -> Result<Duration, Problem> {
    let duration = parse_duration(word).filter(|duration| *duration <= MAX_TIME);
    duration.ok_or_else(|| field.problem(&format!("Expected a time of up to 1h, such as 500ms or 30s, not “{word}”.")))
}

/// Parses `5s` or `5s..9s`.
fn period(word: &str, field: &Yaml) -> Result<(Duration, Duration), Problem> {
    let (from, to) = word.split_once("..").unwrap_or((word, word));
    let (from, to) = (duration(from, field)?, duration(to, field)?);
    if from <= to { Ok((from, to)) } else { Err(field.problem(&format!("“{word}” ends before it begins."))) }
}
