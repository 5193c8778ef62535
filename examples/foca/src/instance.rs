//! A foca instance that can be cloned, which rewinding requires.
//!
//! `foca::Foca` is not `Clone`, but it is deterministic. A clone copies only the inputs so far, and replays them when
//! it is first used. Most clones are checkpoints that are never used.

use foca::{AccumulatingRuntime, Config, Member, NoCustomBroadcast, PostcardCodec, Timer};
use gossip_workshop::{dice::Dice, protocol::NodeId};
use serde::{Deserialize, Serialize};
use std::rc::Rc;

type Foca = foca::Foca<Id, PostcardCodec, Dice, NoCustomBroadcast>;

/// A member's identity. A node that was declared dead rejoins with a higher generation.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Id {
    pub node: NodeId,
    pub generation: u64,
}

impl Id {
    pub fn initial(node: NodeId) -> Self {
        Self { node, generation: 0 }
    }
}

impl foca::Identity for Id {
    type Addr = NodeId;

    fn renew(&self) -> Option<Self> {
        Some(Self { generation: self.generation + 1, ..*self })
    }

    fn addr(&self) -> NodeId {
        self.node
    }

    fn win_addr_conflict(&self, other: &Self) -> bool {
        self.generation > other.generation
    }
}

#[derive(Clone)]
pub enum Input {
    /// Start as a member of an established cluster of this size.
    Bootstrap(usize),
    /// Join through this node.
    Announce(NodeId),
    Timer(Timer<Id>),
    Data(Rc<[u8]>),
}

pub struct Instance {
    create: Rc<dyn Fn() -> Foca>,
    inputs: Vec<Input>,
    foca: Option<Foca>,
}

impl Instance {
    pub fn new(id: Id, config: Config, seed: u64) -> Self {
        let create = move || Foca::new(id, config.clone(), Dice::from_key(seed, 0), PostcardCodec);
        Self { create: Rc::new(create), inputs: Vec::new(), foca: None }
    }

    /// Returns the packets and timers that the input causes.
    pub fn handle(&mut self, input: Input) -> AccumulatingRuntime<Id> {
        let outputs = apply(self.foca(), &input);
        self.inputs.push(input);
        outputs
    }

    /// Returns the member list, including dead members.
    pub fn members(&mut self) -> impl Iterator<Item = &Member<Id>> {
        self.foca().iter_membership_state()
    }

    /// Returns the size of a clone in bytes.
    pub fn size(&self) -> usize {
        size_of_val(&self.inputs[..])
    }

    fn foca(&mut self) -> &mut Foca {
        self.foca.get_or_insert_with(|| {
            let mut foca = (self.create)();
            for input in &self.inputs {
                apply(&mut foca, input);
            }
            foca
        })
    }
}

impl Clone for Instance {
    fn clone(&self) -> Self {
        Self { create: self.create.clone(), inputs: self.inputs.clone(), foca: None }
    }
}

fn apply(foca: &mut Foca, input: &Input) -> AccumulatingRuntime<Id> {
    let mut outputs = AccumulatingRuntime::new();
    // An error, such as a timer that is out of order after a pause, leaves foca usable. A real agent would log it.
    let _ = match input {
        Input::Bootstrap(nodes) => {
            let members = (0..*nodes).map(NodeId::at).map(Id::initial).map(Member::alive);
            foca.apply_many(members, false, &mut outputs)
        }
        Input::Announce(peer) => foca.announce(Id::initial(*peer), &mut outputs),
        Input::Timer(timer) => foca.handle_timer(timer.clone(), &mut outputs),
        Input::Data(bytes) => foca.handle_data(bytes, &mut outputs),
    };
    outputs
}
