//! Runs a classroom's phones as a cluster. Each phone runs its own node. This server relays their messages, and streams
//! the events to the projector.
//!
//! ```text
//!   phone ── GET /TOKEN/socket?KEY (a WebSocket) ──▶ Room
//!   projector ── GET /projector/events (a stream), POST /projector/command ──▶ Room
//! ```
//!
//! A phone needs the phones' token, and the projector its [cookie](projector). Each phone also identifies
//! itself with a key that it generates, so that it cannot impersonate another.

mod participant;
mod projector;
mod room;

use crate::address_book::local_url;
use crate::args::ClassArgs;
use crate::http::{self, Answer, Reply, Request, Socket};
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

/// What all requests share.
struct Site {
    page: Page,
    /// The secret token in the phones' URL, which is short enough to type.
    phone_token: String,
    projector: ProjectorKey,
    /// The server's URL on this machine.
    url: String,
}

/// Runs the classroom server until the process is stopped. Saves nothing.
pub fn run(args: &ClassArgs) -> Result<(), String> {
    let (host, port) = (args.host, args.port);
    let listener = TcpListener::bind((host, port)).map_err(|error| startup::explain_bind_error(host, port, &error))?;
    let page = Page::find(args.page.as_deref())?;
    let site = Site { page, phone_token: token(6), projector: ProjectorKey::new(port), url: local_url(host, port) };
    let link = |address| format!("http://{}/{}", SocketAddr::new(address, port), site.phone_token);
    let links: Vec<String> = addresses(host).into_iter().map(link).collect();
    let mut room = Room::new(args, links.clone())?;
    say!("On the projector, open this link, which works once:\n  {}/{}\n", site.url, site.projector.token());
    match links.is_empty() {
        true => say!("This machine is not on a network. Connect to a hotspot or router, then run this command again."),
        false => say!("Phones on the same network can scan the QR code, or open\n  {}\n", links.join("\n  ")),
    }
    say!("{NO_PHONE}\nPress Ctrl+C to end the class. Nothing is saved.");
    let (questions, inbox) = channel();
    let site = Arc::new(site);
    http::serve(&http::start_runtime()?, listener, false, move |request, from| {
        answer(request, from, site.clone(), questions.clone())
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

async fn answer(request: Request, from: IpAddr, site: Arc<Site>, room: Sender<Asked>) -> Reply {
    let (path, query) = (request.path.trim_start_matches('/'), request.query.as_str());
    let (token, what) = path.split_once('/').unwrap_or((path, ""));
    let is_phone = token == site.phone_token;
    match (request.method.as_str(), token, what) {
        ("GET", _, "") if is_phone => return Reply::Answer(site.page.read("data-phone")),
        ("GET", _, "") if projector::is_token(token) => return open_projector(&site, token, query).await,
        // The page holds no secret, and a link that was shared from the projector must open without the cookie.
        ("GET", projector::PATH, "") => return Reply::Answer(site.page.read("data-node data-class")),
        _ if is_phone => {}
        (_, projector::PATH, _) if site.projector.admits(&request) => {}
        (_, projector::PATH, _) => {
            return refuse_slowly(403, "Open the newest link that “gossip-node class” printed.").await;
        }
        _ => return refuse_slowly(404, "This link is not valid. Scan the QR code on the projector.").await,
    }
    let (reply, answer) = oneshot::channel();
    let asked = match (request.method.as_str(), is_phone, what) {
        ("GET", true, "socket") if request.wants_socket && (16..=64).contains(&query.len()) => {
            return join(query.into(), from, room).await;
        }
        ("GET", false, "events") => Asked::Watch(reply),
        ("POST", false, "command") if request.is_from_own_page => {
            Asked::Command(String::from_utf8_lossy(&request.body).into_owned(), reply)
        }
        // Browsers also send the cookie for pages from other ports of this machine.
        ("POST", false, "command") => {
            return Reply::Answer(Answer::refuse(403, "Only the projector's own page can send commands."));
        }
        _ => return Reply::Answer(Answer::refuse(400, "Invalid request for this link.")),
    };
    // Sending fails only while the process is exiting.
    let _ = room.send(asked);
    answer.await.unwrap_or_else(|_| class_is_over())
}

/// Leads a link to the projector's page. Only the newest link sets the cookie, and the terminal then prints another.
async fn open_projector(site: &Site, token: &str, query: &str) -> Reply {
    let mut redirect = projector::redirect(query);
    match site.projector.redeem(token) {
        Some(cookie) => {
            redirect.headers.push(cookie);
            say!(
                "\nThe projector's link has been used. For another browser, open\n  {}/{}",
                site.url,
                site.projector.token()
            );
        }
        None => tokio::time::sleep(WRONG_TOKEN_DELAY).await,
    }
    Reply::Answer(redirect)
}

/// Connects the phone with this `key` to the room.
async fn join(key: String, from: IpAddr, room: Sender<Asked>) -> Reply {
    let (reply, admission) = oneshot::channel();
    let _ = room.send(Asked::Join(key.clone(), from, reply));
    let Ok((hello, lines)) = admission.await else { return class_is_over() };
    let receive = move |text| {
        let (done, handled) = oneshot::channel();
        let _ = room.send(Asked::Said(key.clone(), text, done));
        handled
    };
    Reply::Socket(Socket { hello: hello.to_string(), lines, receive: Box::new(receive) })
}

fn class_is_over() -> Reply {
    Reply::Answer(Answer::refuse(400, "The class is over."))
}

/// Refuses a request with a wrong token, after [`WRONG_TOKEN_DELAY`].
async fn refuse_slowly(status: u16, detail: &str) -> Reply {
    tokio::time::sleep(WRONG_TOKEN_DELAY).await;
    Reply::Answer(Answer::refuse(status, detail))
}
