//! Client operations on a shopping cart: view it, add an item, remove an item (section 4.4).
//!
//! An update is a read followed by a write with the read's context. The write proceeds even if the read misses its
//! quorum, because “add to cart” must not be rejected. This can create siblings, and the next read returns their union:
//! no addition is lost, but a removed item may reappear.

use super::{Ctx, Dynamo, Node};
use crate::kit::Value;
use crate::kit::shop::{self, ITEMS, list};
use crate::knob::Problem;
use crate::protocol::{Deed, Needs, Request};
use std::rc::Rc;

/// The keyword that precedes a cart's name in a command.
const CART: &str = "cart";

/// The command that reads a cart.
pub const GET: Deed = Deed {
    name: "get",
    label: "View cart",
    usage: "get NODES [cart CART]",
    help: "Reads a shopping cart (default: “lunch”) through this node.",
    needs: Needs::Running,
};

/// The command that adds an item to a cart, by a read and then a write.
pub const PUT: Deed = Deed {
    name: "put",
    label: "Add to cart",
    usage: "put NODES [item ITEM] [cart CART]",
    help: "Adds an item to a shopping cart through this node. If a replica is unreachable, another node accepts the \
           write in its place.",
    needs: Needs::Running,
};

/// The command that removes an item from a cart, by a read and then a write.
pub const TAKE: Deed = Deed {
    name: "take",
    label: "Remove from cart",
    usage: "take NODES [item ITEM] [cart CART]",
    help: "Removes an item from a shopping cart through this node. A concurrent write can bring the item back.",
    needs: Needs::Running,
};

/// An operation on a cart.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum CartOp {
    /// Reads the cart.
    Look,
    /// Adds the items in this bit mask.
    Put(Value),
    /// Removes the items in this bit mask, or the cart's lowest-numbered item if the mask is 0.
    Take(Value),
}

/// A client request: an operation and the cart that it applies to.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Task {
    pub cart: Rc<str>,
    pub cart_op: CartOp,
    /// Whether a user's command made this request. Background requests are neither logged nor reported.
    pub is_commanded: bool,
}

/// The result of a client request.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Answer {
    /// The cart's items after the operation, as a bit mask. `held` has the items from before the operation.
    pub holds: Value,
    pub held: Value,
    /// The number of siblings that the read returned.
    pub versions: u32,
    /// The number of nodes that replied. `is_done` is `true` if they formed a quorum.
    pub answers: u32,
    pub is_done: bool,
}

impl CartOp {
    /// Applies this operation to the items in `held`, and returns the new contents.
    pub fn change(self, held: Value) -> Value {
        match self {
            Self::Look => held,
            Self::Put(items) => held | items,
            Self::Take(0) => held & held.wrapping_sub(1),
            Self::Take(items) => held & !items,
        }
    }
}

/// Returns an error if a cart command's arguments are invalid.
pub fn check(request: Request<'_>) -> Result<(), Problem> {
    shop::read(request.words, CART).map(|_| ())
}

impl Dynamo {
    /// Handles a `get`, `put` or `take` command at this node.
    pub(super) fn serve(&self, node: &mut Node, ctx: &mut Ctx<'_>, request: Request<'_>) {
        let Ok((item, cart)) = shop::read(request.words, CART) else { return };
        let cart_op = match request.deed {
            "get" => CartOp::Look,
            "put" => {
                // Without a named item, rotate through the items, starting at a different one on each node.
                let next = (ctx.me.index() + node.customers as usize) % ITEMS.len();
                node.customers += 1;
                CartOp::Put(1 << item.unwrap_or(next))
            }
            _ => CartOp::Take(item.map_or(0, |item| 1 << item)),
        };
        self.receive(node, ctx, Task { cart: cart.into(), cart_op, is_commanded: true });
    }

    /// Generates a background request that reads, or adds an item to, one of 1,000 carts.
    pub(super) fn generate_request(&self, node: &mut Node, ctx: &mut Ctx<'_>) {
        let cart = format!("cart {}", ctx.dice.below(1_000)).into();
        let cart_op = match ctx.dice.below(2 * ITEMS.len() as u32) {
            item if item < ITEMS.len() as u32 => CartOp::Put(1 << item),
            _ => CartOp::Look,
        };
        self.receive(node, ctx, Task { cart, cart_op, is_commanded: false });
    }
}

impl Answer {
    /// Formats this result as a message for the user.
    pub fn sentence(&self, task: &Task) -> String {
        let cart = &task.cart;
        if !self.is_done {
            return format!("Quorum not reached for cart “{cart}” (replies: {})", self.answers);
        }
        match task.cart_op {
            CartOp::Look if self.versions > 1 => {
                format!("The cart “{cart}” holds {} (merged from {} versions)", list(self.holds), self.versions)
            }
            CartOp::Look => format!("The cart “{cart}” holds {}", list(self.holds)),
            CartOp::Put(items) => format!("Added to cart “{cart}”: {}", list(items)),
            CartOp::Take(_) => format!("Removed from cart “{cart}”: {}", list(self.held & !self.holds)),
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn operations_change_only_the_named_items() {
        assert_eq!(
            [CartOp::Put(0b100), CartOp::Take(0b010), CartOp::Take(0), CartOp::Look]
                .map(|cart_op| cart_op.change(0b011)),
            [0b111, 0b001, 0b010, 0b011]
        );
        assert_eq!((CartOp::Take(0).change(0), list(0b011)), (0, "pizza, soup".to_string()));
    }
}
