//! Checks the claim "this node knows" by watching the node's view after every event since the action, in a fork. A view
//! that was right all along does not count as knowledge.

use super::cluster::Cluster;
use super::{Verdict, verdict};
use crate::questions::micros;
use gossip_workshop::explain::{ActionQuestion, QuestionAction, QuestionKind};
use gossip_workshop::protocol::Belief;

pub fn check(cluster: &Cluster, question: &ActionQuestion) -> Verdict {
    // A node that has really learned of the action must have held one of these beliefs at some time since.
    let signs: &[Belief] = match question.kind {
        QuestionKind::Dead if question.action == QuestionAction::Kill => &[Belief::Alive, Belief::Suspect],
        QuestionKind::Left => &[Belief::Left],
        QuestionKind::Back => &[Belief::Unknown, Belief::Suspect, Belief::Dead, Belief::Left],
        _ => return None,
    };
    let (state, subjects) = (cluster.state(), question.subjects.iter().map(|subject| subject.number()));
    let yeses = state.yeses(question);
    let mut unheard = Vec::from_iter(subjects.flat_map(|subject| yeses.iter().map(move |node| (*node, subject))));
    unheard.retain(|(node, subject)| state.watches(*node, *subject));
    let start = question.series.first().map_or(question.start, |first| first.at);
    let mut fork = cluster.fork_at(micros(start));
    // Consul's leader announces a crashed server as left, which informs even nodes that already considered it dead.
    let mut had_left = unheard.clone();
    had_left.retain(|&(node, subject)| fork.state().belief(node, subject) == Belief::Left as u8);
    // An added node that has never seen the subjects cannot learn that they have returned.
    let is_return = matches!(question.action, QuestionAction::Restart | QuestionAction::Resume);
    let initial_nodes: u32 = cluster.run.setup().nodes.parse().unwrap();
    let never_knew = |&(node, subject): &(u32, u32)| {
        node > fork.size() || node > initial_nodes && fork.state().belief(node, subject) == Belief::Unknown as u8
    };
    let unacquainted =
        Vec::from_iter(unheard.iter().filter(|pair| is_return && never_knew(pair)).map(|(node, _)| *node));
    loop {
        unheard.retain(|&(node, subject)| {
            let belief = fork.run.beliefs(&[node], &[subject])[0];
            let is_announced = belief == Belief::Left as u8 && !had_left.contains(&(node, subject));
            !is_announced && !signs.iter().any(|sign| *sign as u8 == belief)
        });
        if unheard.is_empty() || fork.run.advance(cluster.run.now(), 1) == 0 {
            break;
        }
    }
    let is_said_to_know = |node: &&u32| question.awareness.get(**node as usize - 1).is_none_or(Option::is_none);
    let said = Vec::from_iter(yeses.iter().filter(is_said_to_know));
    let mut heard = Vec::from_iter(yeses.iter().filter(|node| unheard.iter().all(|(other, _)| other != *node)));
    // No information crosses a partition.
    let watched =
        |node| Vec::from_iter(question.subjects.iter().map(|id| id.number()).filter(|id| state.watches(node, *id)));
    heard.retain(|node| watched(**node).iter().all(|subject| state.are_together(**node, *subject)));
    // A node may have removed a member without ever declaring it dead.
    let lists = |node| watched(node).iter().all(|subject| state.belief(node, *subject) != Belief::Unknown as u8);
    heard.retain(|node| said.contains(node) || lists(**node));
    heard.retain(|node| said.contains(node) || !unacquainted.contains(node));
    verdict(said == heard && question.informed as usize == said.len(), || format!("{said:?} know, but {heard:?} heard"))
}
