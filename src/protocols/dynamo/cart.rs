//! What customers do: they look into a shopping cart, put something into it, and take something out (section 4.4).
//!
//! Each is a read, and then a write in the context of what was read. Who cannot read writes all the same: “add to cart” is never refused.
//! So two versions may stand side by side. Whoever reads next gets what is in either: nothing that was put in is lost, and what somebody
//! took out may come back.

use super::{Ctx, Dynamo, Node};
use crate::kit::Value;
use crate::kit::shop::{self, ITEMS, list};
use crate::knob::Problem;
use crate::protocol::{Deed, Needs, Request};
use std::rc::Rc;

/// The word before a cart's name.
const CART: &str = "cart";

/// Read.
pub const GET: Deed = Deed {
    name: "get",
    label: "View cart",
    usage: "get NODES [cart CART]",
    help: "Reads a shopping cart (default: “lunch”) through this node.",
    needs: Needs::Running,
};

/// Read, then write.
pub const PUT: Deed = Deed {
    name: "put",
    label: "Add to cart",
    usage: "put NODES [item ITEM] [cart CART]",
    help: "Adds an item to a shopping cart through this node. If a replica is unreachable, another node accepts the \
           write in its place.",
    needs: Needs::Running,
};

/// The same.
pub const TAKE: Deed = Deed {
    name: "take",
    label: "Remove from cart",
    usage: "take NODES [item ITEM] [cart CART]",
    help: "Removes an item from a shopping cart through this node. A concurrent write can bring the item back.",
    needs: Needs::Running,
};

/// What a customer wants of a cart.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Wish {
    /// To see it.
    Look,
    /// These things put in.
    Put(Value),
    /// These things out; whatever lies on top, if none is named.
    Take(Value),
}

/// A customer's wish, and for which cart.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Task {
    pub cart: Rc<str>,
    pub wish: Wish,
    /// Whether a command sent it. Background requests are neither logged nor reported.
    pub is_commanded: bool,
}

/// What came of a task.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Answer {
    /// What is in the cart now, and what was in it before.
    pub holds: Value,
    pub held: Value,
    /// Of how many versions that was made.
    pub versions: u32,
    /// How many nodes have answered, and whether those were enough.
    pub answers: u32,
    pub is_done: bool,
}

impl Wish {
    /// What the cart holds then.
    pub fn change(self, held: Value) -> Value {
        match self {
            Self::Look => held,
            Self::Put(items) => held | items,
            Self::Take(0) => held & held.wrapping_sub(1),
            Self::Take(items) => held & !items,
        }
    }
}

/// Refuses what nobody could do.
pub fn check(request: Request<'_>) -> Result<(), Problem> {
    shop::read(request.words, CART).map(|_| ())
}

impl Dynamo {
    /// A customer comes to this node.
    pub(super) fn serve(&self, node: &mut Node, ctx: &mut Ctx<'_>, request: Request<'_>) {
        let Ok((item, cart)) = shop::read(request.words, CART) else { return };
        let wish = match request.deed {
            "get" => Wish::Look,
            "put" => {
                // Customers of different nodes like different things, and each something new every time.
                let next = (ctx.me.index() + node.customers as usize) % ITEMS.len();
                node.customers += 1;
                Wish::Put(1 << item.unwrap_or(next))
            }
            _ => Wish::Take(item.map_or(0, |item| 1 << item)),
        };
        self.receive(node, ctx, Task { cart: cart.into(), wish, is_commanded: true });
    }

    /// Somebody comes to one of a thousand carts, to look, or to put something in.
    pub(super) fn receive_anybody(&self, node: &mut Node, ctx: &mut Ctx<'_>) {
        let cart = format!("cart {}", ctx.dice.below(1_000)).into();
        let wish = match ctx.dice.below(2 * ITEMS.len() as u32) {
            item if item < ITEMS.len() as u32 => Wish::Put(1 << item),
            _ => Wish::Look,
        };
        self.receive(node, ctx, Task { cart, wish, is_commanded: false });
    }
}

impl Answer {
    /// What the customer is told.
    pub fn sentence(&self, task: &Task) -> String {
        let cart = &task.cart;
        if !self.is_done {
            return format!("Quorum not reached for cart “{cart}” (replies: {})", self.answers);
        }
        match task.wish {
            Wish::Look if self.versions > 1 => {
                format!("The cart “{cart}” holds {} (merged from {} versions)", list(self.holds), self.versions)
            }
            Wish::Look => format!("The cart “{cart}” holds {}", list(self.holds)),
            Wish::Put(items) => format!("Added to cart “{cart}”: {}", list(items)),
            Wish::Take(_) => format!("Removed from cart “{cart}”: {}", list(self.held & !self.holds)),
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn what_is_wished_for_is_what_changes() {
        assert_eq!(
            [Wish::Put(0b100), Wish::Take(0b010), Wish::Take(0), Wish::Look].map(|wish| wish.change(0b011)),
            [0b111, 0b001, 0b010, 0b011]
        );
        assert_eq!((Wish::Take(0).change(0), list(0b011)), (0, "pizza, soup".to_string()));
    }
}
