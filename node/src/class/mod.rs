//! Runs a classroom's phones as a cluster. Each phone runs its own node. This server relays their messages, and streams
//! the events to the projector.
//!
//! ```text
//!   phone ── GET /TOKEN/hear?KEY (a stream), POST /TOKEN/say?KEY ──▶ Room
//!   projector ── GET /projector/events (a stream), POST /projector/command ──▶ Room
//! ```
//!
//! A phone's requests need the phones' token, and the projector's need its [cookie](projector). Each phone also
//! identifies itself with a key that it generates, so that it cannot impersonate another.

mod participant;
mod projector;
mod room;

use crate::address_book::local_url;
use crate::args::ClassArgs;
use crate::http::{self, Answer, Reply, Request};
use crate::page::Page;
use crate::startup;
use projector::ProjectorKey;
use room::{Asked, Room};
use std::collections::hash_map::RandomState;
use std::hash::BuildHasher;
use std::net::{IpAddr, SocketAddr, TcpListener};
use std::sync::Arc;
use std::sync::mpsc::{Sender, channel};
use std::time::Duration;
use tokio::sync::oneshot;

/// How long to delay the response to a wrong token, to slow down guessing.
const WRONG_TOKEN_DELAY: Duration = Duration::from_millis(500);
/// The maximum size of a phone's request body, in bytes.
const MAX_PHONE_BODY_BYTES: usize = 64 << 10;

/// The secret tokens in the two URLs. The one for phones is short enough to type.
struct Tokens {
    phone: String,
    projector: ProjectorKey,
}

/// Runs the classroom server until the process is stopped. Saves nothing.
pub fn run(args: &ClassArgs) -> Result<(), String> {
    let (host, port) = (args.host, args.port);
    let listener = TcpListener::bind((host, port)).map_err(|error| startup::explain_bind_error(host, port, &error))?;
    let page = Page::find(args.page.as_deref())?;
    let tokens = Tokens { phone: token(6), projector: ProjectorKey::new(token(16), port) };
    let link = |address| format!("http://{}/{}", SocketAddr::new(address, port), tokens.phone);
    let links: Vec<String> = addresses(host).into_iter().map(link).collect();
    let mut room = Room::new(args, links.clone())?;
    say!("On the projector, open\n  {}/{}\n", local_url(host, port), tokens.projector.token());
    match links.is_empty() {
        true => say!("This machine is not on a network. Connect to a hotspot or router, then run this command again."),
        false => say!("Phones on the same network can scan the QR code, or open\n  {}\n", links.join("\n  ")),
    }
    say!("{NO_PHONE}\nPress Ctrl+C to end the class. Nothing is saved.");
    let (questions, inbox) = channel();
    let shared = Arc::new((page, tokens));
    http::serve(&http::start_runtime()?, listener, false, move |request, from| {
        answer(request, from, shared.clone(), questions.clone())
    })?;
    room.live(&inbox);
    Ok(())
}

const NO_PHONE: &str = "If phones cannot connect, check this machine's firewall. Many campus networks also block \
                        traffic between devices: use a phone's hotspot or a spare router. No internet is needed.";

/// Returns a random token of letters and digits, without the easily confused ones.
fn token(length: usize) -> String {
    let signs = b"abcdefghkmnpqrstuvwxyz23456789";
    (0..length)
        .map(|place| char::from(signs[(RandomState::new().hash_one(place) % signs.len() as u64) as usize]))
        .collect()
}

/// Returns the addresses at which phones may reach this machine. Container, VM and VPN interfaces come last.
fn addresses(host: IpAddr) -> Vec<IpAddr> {
    if !host.is_unspecified() {
        return vec![host];
    }
    let all = if_addrs::get_if_addrs().unwrap_or_default();
    let is_own =
        |name: &str| ["docker", "br-", "veth", "virbr", "vmnet", "tun"].iter().any(|own| name.starts_with(own));
    let mut found: Vec<_> = all
        .iter()
        .filter(|one| one.ip().is_ipv4() && !one.is_loopback())
        .map(|one| (is_own(&one.name), one.ip()))
        .collect();
    found.sort_unstable();
    found.into_iter().map(|(_, address)| address).collect()
}

async fn answer(request: Request, from: IpAddr, shared: Arc<(Page, Tokens)>, room: Sender<Asked>) -> Reply {
    let (page, tokens) = &*shared;
    let (path, key) = (request.path.trim_start_matches('/'), request.query.as_str());
    let (token, what) = path.split_once('/').unwrap_or((path, ""));
    let text = || String::from_utf8_lossy(&request.body).into_owned();
    let is_phone = token == tokens.phone;
    match (request.method.as_str(), token, what) {
        ("GET", _, "") if is_phone => return Reply::Answer(page.read("data-phone")),
        ("GET", _, "") if token == tokens.projector.token() => return Reply::Answer(tokens.projector.redirect(key)),
        // The page holds no secret, and a link that was shared from the projector must open without the cookie.
        ("GET", projector::PATH, "") => return Reply::Answer(page.read("data-node data-class")),
        _ if is_phone => {}
        (_, projector::PATH, _) if tokens.projector.admits(&request) => {}
        (_, projector::PATH, _) => return refuse_slowly(403, "Open the link that “gossip-node class” printed.").await,
        _ => return refuse_slowly(404, "This link is not valid. Scan the QR code on the projector.").await,
    }
    let (reply, answer) = oneshot::channel();
    let asked = match (request.method.as_str(), is_phone, what) {
        ("GET", true, "hear") if (16..=64).contains(&key.len()) => Asked::Join(key.into(), from, reply),
        ("POST", true, "say") if request.body.len() <= MAX_PHONE_BODY_BYTES => Asked::Said(key.into(), text(), reply),
        ("GET", false, "events") => Asked::Watch(reply),
        ("POST", false, "command") if request.is_from_own_page => Asked::Command(text(), reply),
        // Browsers also send the cookie for pages from other ports of this machine.
        ("POST", false, "command") => {
            return Reply::Answer(Answer::refuse(403, "Only the projector's own page can send commands."));
        }
        _ => return Reply::Answer(Answer::refuse(400, "Invalid request for this link.")),
    };
    // Sending fails only while the process is exiting.
    let _ = room.send(asked);
    answer.await.unwrap_or_else(|_| Reply::Answer(Answer::refuse(400, "The class is over.")))
}

/// Refuses a request with a wrong token, after [`WRONG_TOKEN_DELAY`].
async fn refuse_slowly(status: u16, detail: &str) -> Reply {
    tokio::time::sleep(WRONG_TOKEN_DELAY).await;
    Reply::Answer(Answer::refuse(status, detail))
}
