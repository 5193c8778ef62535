//! The tests that every protocol must pass, so that rewinding, shared URLs and sweeps work with it.
//!
//! Each function checks one rule for every protocol in a registry, and panics like `assert!` if it is broken.
//! [`contract_tests!`](crate::contract_tests) declares a test for each.

mod conditions;
mod listings;
mod rules;

pub use conditions::*;
pub use listings::*;
pub use rules::*;

/// Declares one `#[test]` for each rule in [`contract`](crate::registry::contract). Takes an expression that returns a
/// [`Registry`](crate::registry::Registry), optionally followed by a semicolon and the rules to test.
///
/// ```text
/// gossip_workshop::contract_tests!(Registry::empty().with(Entry::of::<MyProtocol>()));
/// ```
///
/// Follow the expression with `, slow: #[ignore = "slow"]` to put that attribute on the rules that take longest.
#[macro_export]
macro_rules! contract_tests {
    ($registry:expr $(, slow: #[$slow:meta])?) => {
        $crate::contract_tests!(
            $registry;
            the_seed_determines_the_run,
            the_latest_value_reaches_every_node,
            $(#[$slow])? a_lone_node_is_quiet,
            messages_have_valid_recipients_and_kinds,
            a_crashed_node_has_no_effects,
            $(#[$slow])? the_census_matches_the_beliefs,
            $(#[$slow])? every_knob_runs_at_both_ends_under_every_clock,
            $(#[$slow])? live_knobs_can_change_during_a_run,
            $(#[$slow])? messages_stay_bounded,
            $(#[$slow])? advance_seek_and_step_are_one_run,
            $(#[$slow])? a_run_replays_from_its_setup_and_from_its_text,
            $(#[$slow])? branches_are_kept,
            $(#[$slow])? only_declared_commands_are_accepted,
            a_refused_command_changes_nothing,
            shared_knobs_keep_their_kind,
            listings_name_declared_messages_and_settings,
            $(#[$slow])? a_lit_line_has_sent_its_messages,
            $(#[$slow])? a_lit_comparison_is_true_of_its_values,
        );
    };
    ($registry:expr; $($(#[$attribute:meta])* $rule:ident),+ $(,)?) => {
        $(
            #[test]
            $(#[$attribute])*
            fn $rule() {
                $crate::registry::contract::$rule(&$registry);
            }
        )+
    };
}
