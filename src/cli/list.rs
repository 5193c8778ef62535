//! `gossip-lab list`: what there is.

use super::Failure;
use super::args::List;
use super::output::write_json;
use super::table;
use crate::catalog::{Catalog, KnobEntry, Limits, MetricEntry, Named, ProtocolEntry, of_registry};
use crate::registry::Registry;
use serde::Serialize;
use std::io::Write;

/// `gossip-lab list`.
pub fn list(registry: &Registry, args: &List, out: &mut impl Write) -> Result<(), Failure> {
    let catalog = match &args.protocol {
        Some(name) => of_registry(&Registry::empty().with(*registry.find(name)?)),
        None => of_registry(registry),
    };
    if args.json {
        return write_json(&Listing::from(catalog), out);
    }
    if args.protocol.is_some() {
        return Ok(write!(out, "{}", described(&catalog.protocols[0]).trim_start())?);
    }
    writeln!(out, "PROTOCOLS")?;
    for protocol in &catalog.protocols {
        out.write_all(described(protocol).as_bytes())?;
    }
    let topologies = catalog.topologies.iter().map(|Named { name, label, help }| [*name, *label, *help]);
    let metrics = catalog.metrics.iter().map(|MetricEntry { name, unit, help, .. }| [*name, *unit, *help]);
    let listed: [(&str, Vec<_>); 2] = [("TOPOLOGIES", topologies.collect()), ("METRICS", metrics.collect())];
    for (heading, rows) in listed {
        let rows = rows.into_iter().map(|row| row.map(String::from));
        write!(out, "\n{heading}\n{}", table::columns([const { String::new() }; 3], rows, &[]))?;
    }
    let rows = catalog.commands.iter().map(|command| [command.label, command.help].map(String::from));
    write!(
        out,
        "\nCOMMANDS, each preceded by a time, as in \"10s kill 1\"\n{}",
        table::columns([const { String::new() }; 2], rows, &[])
    )?;
    Ok(())
}

fn described(protocol: &ProtocolEntry<'_>) -> String {
    let ProtocolEntry { name, label, help, knobs, names, .. } = protocol;
    let mut text = format!("\n{name}: {label}\n{help}\n");
    if !names.messages.is_empty() {
        let rows = names.messages.iter().map(|message| [format!("  {}", message.name), message.label.into()]);
        text += &format!("\nMessages\n{}", table::columns([const { String::new() }; 2], rows, &[]));
    }
    if !names.deeds.is_empty() {
        text += "\nCommands (--at \"TIME COMMAND\")\n";
        text.extend(names.deeds.iter().map(|deed| format!("  {}\n      {}\n", deed.usage, deed.help)));
    }
    text += "\nSettings and their defaults (--set NAME=VALUE)";
    text.extend(knobs.iter().map(knob));
    text
}

fn knob(knob: &KnobEntry) -> String {
    let KnobEntry { name, help, source, default, allowed, live, .. } = knob;
    let live = if *live { " Can be changed during a run." } else { "" };
    format!(
        "\n  {name}={default}\n      {help}\n      Values: {allowed}.{live}\n      Source of the default: {source}.\n"
    )
}

/// The catalog as `list --json` prints it. Scripts rely on finding the protocols' own commands under `commands`.
#[derive(Serialize)]
struct Listing {
    limits: Limits,
    topologies: Vec<Named>,
    protocols: Vec<ListedProtocol>,
    commands: Vec<Named>,
    metrics: Vec<MetricEntry>,
}

#[derive(Serialize)]
struct ListedProtocol {
    #[serde(flatten)]
    entry: ProtocolEntry<'static>,
    commands: Vec<&'static str>,
}

impl From<Catalog> for Listing {
    fn from(Catalog { limits, topologies, protocols, mut commands, metrics }: Catalog) -> Self {
        for deed in protocols.iter().flat_map(|protocol| protocol.names.deeds.iter()) {
            if commands.iter().all(|command| command.name != deed.name) {
                commands.push(Named { name: deed.name, label: deed.usage, help: deed.help });
            }
        }
        let listed = |entry: ProtocolEntry<'static>| ListedProtocol {
            commands: entry.names.deeds.iter().map(|deed| deed.name).collect(),
            entry,
        };
        Self { limits, topologies, protocols: protocols.into_iter().map(listed).collect(), commands, metrics }
    }
}
