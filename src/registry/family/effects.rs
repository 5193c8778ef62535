//! Runs the handlers of a protocol that `Family` wraps.

use super::{Commons, Ctx, Message, Timer};
use crate::protocol::{Context, Effect, Protocol};

/// Runs a handler of protocol `P`, and wraps the messages and timers in its effects in `Family`'s enums.
pub(super) fn run_handler<P: Protocol>(
    ctx: &mut Ctx<'_>,
    commons: fn(&mut Commons) -> &mut P::Commons,
    message: fn(P::Message) -> Message,
    timer: fn(P::Timer) -> Timer,
    handler: impl FnOnce(&mut Context<'_, P>),
) {
    let effects = ctx.within(ctx.me, commons, handler);
    wrap(ctx, effects, message, timer);
}

/// Wraps `effects` and appends them to `ctx`. Separate from [`run_handler`], so that it is compiled once per protocol,
/// not once per handler.
fn wrap<P: Protocol>(
    ctx: &mut Ctx<'_>,
    effects: Vec<Effect<P>>,
    message: fn(P::Message) -> Message,
    timer: fn(P::Timer) -> Timer,
) {
    ctx.effects.extend(effects.into_iter().map(|effect| match effect {
        Effect::Send(to, own) => Effect::Send(to, message(own)),
        Effect::Timer(after, own) => Effect::Timer(after, timer(own)),
        Effect::Tick(every, own) => Effect::Tick(every, timer(own)),
        Effect::Again(to) => Effect::Again(to),
        Effect::Note(note) => Effect::Note(note),
        Effect::Quit => Effect::Quit,
        Effect::Fault(why) => Effect::Fault(why),
        Effect::Reply(answer) => Effect::Reply(answer),
    }));
}
