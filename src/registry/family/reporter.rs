//! Forwards `Family`'s `Reporter` methods to the wrapped protocol.

macro_rules! forward_reporter {
    ($($name:ident: $protocol:ty,)*) => {
        impl Reporter<Self> for Family {
            fn mechanisms(&self, settings: &Settings) -> Mechanisms {
                match self { $(Self::$name(one) => one.reporter().mechanisms(settings),)* }
            }

            fn state(&self, node: &Node) -> Option<Card> {
                match self { $(Self::$name(one) => one.reporter().state(own!(Node::$name, node)),)* }
            }

            fn facts(&self, node: &Node) -> Vec<Fact> {
                match self { $(Self::$name(one) => one.reporter().facts(own!(Node::$name, node)),)* }
            }

            fn update_name(&self, update: Update) -> Option<String> {
                match self { $(Self::$name(one) => one.reporter().update_name(update),)* }
            }

            fn estimate(&self, node: &Node) -> Option<Estimate> {
                match self { $(Self::$name(one) => one.reporter().estimate(own!(Node::$name, node)),)* }
            }

            fn contents(&self, from: NodeId, message: &Message) -> Option<Card> {
                match self { $(Self::$name(one) => one.reporter().contents(from, own!(Message::$name, message)),)* }
            }

            fn liveness_counter(
                &self, me: NodeId, node: &Node, commons: &Commons, member: NodeId,
            ) -> Option<(&'static str, u32)> {
                match self {
                    $(Self::$name(one) => {
                        one.reporter().liveness_counter(me, own!(Node::$name, node), &commons.$name, member)
                    })*
                }
            }

            fn generation(&self, me: NodeId, node: &Node, member: NodeId) -> Option<u32> {
                match self { $(Self::$name(one) => one.reporter().generation(me, own!(Node::$name, node), member),)* }
            }

            fn captions(&self) -> &'static [Caption] {
                match self { $(Self::$name(one) => one.reporter().captions(),)* }
            }

            fn heartbeat_age(&self, node: &Node, subject: NodeId, clocks: Clocks) -> Option<Duration> {
                match self {
                    $(Self::$name(one) => one.reporter().heartbeat_age(own!(Node::$name, node), subject, clocks),)*
                }
            }

            fn reading(&self, node: &Node, subject: NodeId, clocks: Clocks) -> Option<Reading> {
                match self { $(Self::$name(one) => one.reporter().reading(own!(Node::$name, node), subject, clocks),)* }
            }

            fn note_origin(&self, node: &Node, note: &Note) -> Option<Origin> {
                match self { $(Self::$name(one) => one.reporter().note_origin(own!(Node::$name, node), note),)* }
            }

            fn progress(&self, node: &Node, clocks: Clocks) -> Progress {
                match self { $(Self::$name(one) => one.reporter().progress(own!(Node::$name, node), clocks),)* }
            }

            fn countdowns(&self, node: &Node) -> Vec<Countdown> {
                match self { $(Self::$name(one) => one.reporter().countdowns(own!(Node::$name, node)),)* }
            }

            fn links(&self, node: &Node) -> Vec<(NodeId, bool)> {
                match self { $(Self::$name(one) => one.reporter().links(own!(Node::$name, node)),)* }
            }

            fn expected_lookup(&self, node: &Node) -> Option<ExpectedLookup> {
                match self { $(Self::$name(one) => one.reporter().expected_lookup(own!(Node::$name, node)),)* }
            }

            fn catalog<'a>(&self, node: &'a Node) -> Option<&'a dyn ServiceCatalog> {
                match self { $(Self::$name(one) => one.reporter().catalog(own!(Node::$name, node)),)* }
            }

            fn membership_changes<'a>(&self, node: &'a Node) -> Option<&'a dyn MembershipChanges> {
                match self { $(Self::$name(one) => one.reporter().membership_changes(own!(Node::$name, node)),)* }
            }

            fn keys(&self, node: &Node) -> Vec<String> {
                match self { $(Self::$name(one) => one.reporter().keys(own!(Node::$name, node)),)* }
            }

            fn copies(&self, node: &Node, key: &str) -> Vec<Row> {
                match self { $(Self::$name(one) => one.reporter().copies(own!(Node::$name, node), key),)* }
            }

            fn hint_owners(&self, node: &Node, key: &str) -> Vec<NodeId> {
                match self { $(Self::$name(one) => one.reporter().hint_owners(own!(Node::$name, node), key),)* }
            }

            fn placement(&self, me: NodeId, node: &Node, commons: &Commons, key: &str) -> Option<Placement> {
                match self {
                    $(Self::$name(one) => {
                        one.reporter().placement(me, own!(Node::$name, node), &commons.$name, key)
                    })*
                }
            }

            fn merkle(&self, node: &Node, commons: &Commons, peer: NodeId, key: &str) -> Option<Merkle> {
                match self {
                    $(Self::$name(one) => {
                        one.reporter().merkle(own!(Node::$name, node), &commons.$name, peer, key)
                    })*
                }
            }

            fn send_counts(&self, node: &Node) -> Vec<(Update, u32)> {
                match self { $(Self::$name(one) => one.reporter().send_counts(own!(Node::$name, node)),)* }
            }

            fn has_exchanges(&self) -> bool {
                match self { $(Self::$name(one) => one.reporter().has_exchanges(),)* }
            }

            fn exchange_step(&self, message: &Message, receiver: Option<&Node>) -> Option<ExchangeStep> {
                match self {
                    $(Self::$name(one) => {
                        let receiver = receiver.map(|node| own!(Node::$name, node));
                        one.reporter().exchange_step(own!(Message::$name, message), receiver)
                    })*
                }
            }

            fn listings(&self) -> &'static [Listing] {
                match self { $(Self::$name(one) => one.reporter().listings(),)* }
            }

            fn trade_offs(&self) -> &'static [TradeOff] {
                match self { $(Self::$name(one) => one.reporter().trade_offs(),)* }
            }

            fn retains(&self, node: &Node, write: Update) -> Option<bool> {
                match self { $(Self::$name(one) => one.reporter().retains(own!(Node::$name, node), write),)* }
            }

            fn service(&self, running: &[&Node]) -> Option<Service> {
                match self {
                    $(Self::$name(one) => {
                        one.reporter().service(&Vec::from_iter(running.iter().map(|node| own!(Node::$name, node))))
                    })*
                }
            }

            fn unavailability(&self, node: &Node) -> Option<Unavailability> {
                match self { $(Self::$name(one) => one.reporter().unavailability(own!(Node::$name, node)),)* }
            }

            fn accepts_clients(&self, node: &Node) -> bool {
                match self { $(Self::$name(one) => one.reporter().accepts_clients(own!(Node::$name, node)),)* }
            }

            fn leadership(&self, node: &Node) -> Option<Leadership> {
                match self { $(Self::$name(one) => one.reporter().leadership(own!(Node::$name, node)),)* }
            }

            fn lookup_reply(&self, message: &Message) -> Option<LookupResult> {
                match self { $(Self::$name(one) => one.reporter().lookup_reply(own!(Message::$name, message)),)* }
            }

            fn monitors(&self, observer: NodeId, subject: NodeId, topology: &Topology) -> bool {
                match self { $(Self::$name(one) => one.reporter().monitors(observer, subject, topology),)* }
            }

            fn reconnects(&self, node: &Node) -> bool {
                match self { $(Self::$name(one) => one.reporter().reconnects(own!(Node::$name, node)),)* }
            }

            fn dials(&self, me: NodeId, node: &Node, commons: &Commons, peer: NodeId) -> bool {
                match self {
                    $(Self::$name(one) => one.reporter().dials(me, own!(Node::$name, node), &commons.$name, peer),)*
                }
            }

            fn trusts_gossip(&self, node: &Node, sender: &Node, commons: &Commons) -> Option<bool> {
                match self {
                    $(Self::$name(one) => {
                        let (node, sender) = (own!(Node::$name, node), own!(Node::$name, sender));
                        one.reporter().trusts_gossip(node, sender, &commons.$name)
                    })*
                }
            }

            fn intent(&self, command: &str) -> Option<Intent> {
                match self { $(Self::$name(one) => one.reporter().intent(command),)* }
            }

            fn reply_kind(&self, command: &str, reply: &str) -> ReplyKind {
                match self { $(Self::$name(one) => one.reporter().reply_kind(command, reply),)* }
            }

            fn lists_as_joining(&self, node: &Node, commons: &Commons, member: NodeId) -> bool {
                match self {
                    $(Self::$name(one) => {
                        one.reporter().lists_as_joining(own!(Node::$name, node), &commons.$name, member)
                    })*
                }
            }

            fn forwards(&self, message: &Message) -> Option<Intent> {
                match self { $(Self::$name(one) => one.reporter().forwards(own!(Message::$name, message)),)* }
            }

            fn clients(&self) -> Option<Clients> {
                match self { $(Self::$name(one) => one.reporter().clients(),)* }
            }

            fn requests<'a>(&self, node: &'a Node) -> &'a [ClientRequest] {
                match self { $(Self::$name(one) => one.reporter().requests(own!(Node::$name, node)),)* }
            }

            fn versions<'a>(&self, node: &'a Node, client: NodeId, id: u32) -> &'a [Version] {
                match self { $(Self::$name(one) => one.reporter().versions(own!(Node::$name, node), client, id),)* }
            }

            fn holding(&self, node: &Node, key: &str, hint_for: Option<NodeId>, write: &[Version]) -> Option<Holding> {
                match self {
                    $(Self::$name(one) => one.reporter().holding(own!(Node::$name, node), key, hint_for, write),)*
                }
            }
        }
    };
}

pub(super) use forward_reporter;
