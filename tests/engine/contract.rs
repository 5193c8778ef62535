//! The built-in protocols satisfy the contract in `src/registry/contract/`.

use gossip_workshop::knob::{Kind, Knob};
use gossip_workshop::lab::{self, Plan};
use gossip_workshop::protocols::mail::Mail;
use gossip_workshop::registry::{self, REGISTRY, Registry, contract};
use gossip_workshop::settings::Settings;
use gossip_workshop::sim::scenario;

gossip_workshop::contract_tests!(selected(), slow: #[ignore = "slow"]);

/// Returns the protocols that `PROTOCOLS=swim,serf` names, or all if it names none.
fn selected() -> Registry {
    let names = std::env::var("PROTOCOLS").unwrap_or_default();
    let named: Vec<_> = REGISTRY.iter().filter(|entry| names.split(',').any(|name| name == entry.info.name)).collect();
    match named[..] {
        [] => Registry::builtin(),
        _ => named.into_iter().fold(Registry::empty(), |registry, entry| registry.with(*entry)),
    }
}

#[test]
#[should_panic = "mail: a message kind is missing"]
fn a_protocol_that_breaks_a_rule_is_named() {
    let mut mail = *registry::BUILTIN.find("mail").expect("direct mail");
    mail.info.messages = &[];
    contract::messages_have_valid_recipients_and_kinds(&Registry::empty().with(mail));
}

/// Regression test: the lab treated any setting named `stop` as the rumor protocol's stop rule, and panicked.
#[test]
fn a_protocol_may_reuse_the_setting_names_of_other_protocols() {
    let mail = registry::BUILTIN.find("mail").expect("direct mail");
    let setup = scenario::read("gossip 8; protocol mail; nodes 20; at 0s inject 1").expect("a scenario");
    let (plain, commands) = registry::prepare::<Mail>(&setup).expect("a run");
    let others = REGISTRY.iter().flat_map(|entry| entry.info.knobs).filter(|knob| !plain.has(knob.name));
    let numbers = others.map(|knob| Knob { default: "0", kind: Kind::Int(0, 1), ..*knob });
    let with_all = Settings::check(&setup, &[mail.knobs(), numbers.collect()].concat()).expect("a run");
    let mut outcomes = Vec::new();
    for settings in [plain, with_all] {
        let mut report = |_, outcome| outcomes.push(outcome);
        lab::trials::<Mail>(&settings, &commands, Plan::default(), &mut (1..2), &mut report).expect("a run");
    }
    assert_eq!(outcomes[0], outcomes[1]);
}
