//! Tests classroom mode with simulated phones. Each runs its own node, and talks to the server as the page does.

use crate::cluster::until;
use crate::ports::free_ports;
use gossip_workshop::host::Times;
use gossip_workshop::relayed::Relayed;
use gossip_workshop::settings::Setup;
use gossip_workshop::time::Instant;
use serde_json::{Value, json};
use std::io::{BufRead, BufReader, Read, Write};
use std::net::{Ipv4Addr, TcpStream};
use std::process::{Child, Command, Stdio};
use std::sync::atomic::{AtomicBool, Ordering};
use std::sync::mpsc::{Receiver, RecvTimeoutError, Sender, channel};
use std::sync::{Arc, Mutex};
use std::thread;
use std::time::Duration;

const PHONES: usize = 30;

/// A running `gossip-node class` server.
struct Class {
    process: Child,
    port: u16,
    /// The secret token in the phones' URL. `projector` is the one in the projector's URL.
    phone: String,
    projector: String,
}

impl Class {
    fn start(flags: &[&str]) -> Self {
        let port = free_ports(1);
        let mut command = Command::new(env!("CARGO_BIN_EXE_gossip-node"));
        command.args(["class", "--host", "127.0.0.1", "--port", &port.to_string()]).args(flags);
        let mut process = command.stdout(Stdio::piped()).spawn().expect("a process");
        let lines = BufReader::new(process.stdout.take().expect("what it prints")).lines().map_while(Result::ok);
        let links = lines.filter_map(|line| Some(line.trim().strip_prefix("http://")?.split_once('/')?.1.to_string()));
        let [projector, phone] = links.take(2).collect::<Vec<_>>().try_into().expect("two links");
        Self { process, port, phone, projector }
    }

    fn ask(&self, method: &str, path: &str, body: &str) -> String {
        ask(self.port, method, path, body).expect("an answer")
    }

    fn command(&self, text: &str) {
        let answer = self.ask("POST", &format!("/{}/command", self.projector), text);
        assert!(answer.contains("done"), "{text}: {answer}");
    }
}

impl Drop for Class {
    fn drop(&mut self) {
        let _ = self.process.kill();
        let _ = self.process.wait();
    }
}

fn request(port: u16, method: &str, path: &str, body: &str) -> Option<TcpStream> {
    let mut stream = TcpStream::connect((Ipv4Addr::LOCALHOST, port)).ok()?;
    let length = body.len();
    write!(stream, "{method} {path} HTTP/1.1\r\nhost: localhost\r\ncontent-length: {length}\r\n\r\n{body}").ok()?;
    Some(stream)
}

fn ask(port: u16, method: &str, path: &str, body: &str) -> Option<String> {
    let mut answer = String::new();
    request(port, method, path, body)?.read_to_string(&mut answer).ok()?;
    Some(answer)
}

/// A handle to a simulated phone.
struct Phone {
    /// Injects lines as if they came from the relay. `die` stops the phone's node.
    orders: Sender<String>,
    /// The latest status update: how many nodes see this phone as alive, dead and so on.
    regard: Arc<Mutex<Value>>,
    /// Whether the phone's node has any update.
    has_news: Arc<AtomicBool>,
}

impl Phone {
    fn open(class: &Class, number: usize) -> Self {
        let (orders, lines) = channel();
        let regard = Arc::new(Mutex::new(json!({})));
        let key = format!("the-key-of-phone-{number}");
        let stream = request(class.port, "GET", &format!("/{}/hear?{key}", class.phone), "").expect("a seat");
        let heard = orders.clone();
        thread::spawn(move || {
            for line in BufReader::new(stream).lines().map_while(Result::ok) {
                let data = line.strip_prefix("data: ").filter(|data| !data.is_empty());
                data.into_iter().for_each(|data| _ = heard.send(data.to_string()));
            }
        });
        let (place, port, shown) = (format!("/{}/say?{key}", class.phone), class.port, regard.clone());
        let has_news = Arc::new(AtomicBool::new(false));
        let news = has_news.clone();
        thread::spawn(move || live(&lines, &shown, &news, &|text| _ = ask(port, "POST", &place, text)));
        Self { orders, regard, has_news }
    }

    fn believed(&self, belief: &str) -> u64 {
        self.regard.lock().expect("a phone")[belief].as_u64().unwrap_or(0)
    }
}

/// Runs a phone's node as the page would, until `lines` is closed.
fn live(lines: &Receiver<String>, regard: &Mutex<Value>, has_news: &AtomicBool, say: &dyn Fn(&str)) {
    let begun = std::time::Instant::now();
    let now = || {
        let at = Instant::from_micros(begun.elapsed().as_micros() as u64);
        Times { wall: at, steady: at }
    };
    let hello: Value = serde_json::from_str(&lines.recv().expect("a hello")).expect("JSON");
    let number = |name: &str| hello[name].as_u64().expect("a number") as u32;
    let setup: Setup = serde_json::from_value(hello["setup"].clone()).expect("a set-up");
    let mut node = Relayed::new(&setup, number("number"), number("number").into()).expect("a node");
    say("starts\n");
    node.start(now(), number("door"));
    let mut lives = true;
    loop {
        let said = node.said();
        if lives && !said.is_empty() {
            say(&said);
        }
        let rest = if lives { node.due().unwrap_or(u64::MAX).saturating_sub(now().steady.micros()) } else { 1_000_000 };
        match lines.recv_timeout(Duration::from_micros(rest.min(1_000_000))) {
            Ok(line) if line.starts_with('{') => {
                *regard.lock().expect("the test") = serde_json::from_str(&line).expect("JSON");
            }
            Ok(line) if line == "die" => {
                lives = false;
                say("dies\n");
            }
            Ok(line) if lives => {
                node.hear(now(), &line);
                has_news.store(node.news() > 0, Ordering::Relaxed);
            }
            Ok(_) => {}
            Err(RecvTimeoutError::Timeout) => node.hear(now(), ""),
            Err(RecvTimeoutError::Disconnected) => return,
        }
    }
}

#[test]
#[ignore = "slow"]
fn thirty_phones_detect_a_crashed_phone() {
    let class = Class::start(&["--set", "probe-timeout=900ms"]);
    let phones: Vec<Phone> = (1..=PHONES).map(|number| Phone::open(&class, number)).collect();
    // The server runs a node too, so each phone has `PHONES` peers.
    let all = PHONES as u64;
    // Check one phone at a time, because on a busy machine some phone may always be under suspicion.
    for phone in &phones {
        until("all know each other", || (phone.believed("alive") == all).then_some(()));
    }
    phones[6].orders.send("die".into()).expect("a phone");
    until("all others take it for dead", || (phones[6].believed("dead") == all).then_some(()));
    // A phone that was briefly suspected refutes the suspicion.
    for (_, phone) in phones.iter().enumerate().filter(|(index, _)| *index != 6) {
        until("nobody else is", || (phone.believed("alive") == all - 1).then_some(()));
    }
}

#[test]
#[ignore = "slow"]
fn phones_run_a_user_program() {
    let program = concat!(env!("CARGO_MANIFEST_DIR"), "/../src/protocols/program/starter.py");
    let class = Class::start(&["--program", program, "--set", "interval=50ms"]);
    let phones: Vec<Phone> = (1..=6).map(|number| Phone::open(&class, number)).collect();
    until("all have heard", || {
        class.command("inject 7");
        phones.iter().all(|phone| phone.has_news.load(Ordering::Relaxed)).then_some(())
    });
}

#[test]
#[ignore = "slow"]
fn phone_and_projector_tokens_grant_only_their_own_access() {
    let class = Class::start(&[]);
    let (phone, projector) = (&class.phone, &class.projector);
    assert!(class.ask("GET", "/", "").contains("404"), "nobody gets in without a token");
    assert!(class.ask("POST", &format!("/{phone}/command"), "kill 1").contains("400"), "a phone commands nobody");
    assert!(class.ask("POST", &format!("/{phone}/say?"), "dies").contains("400"), "who has no seat says nothing");
    let ana = Phone::open(&class, 1);
    until("the laptop knows her", || (ana.believed("alive") == 1).then_some(()));
    let say = |text: &str| class.ask("POST", &format!("/{phone}/say?the-key-of-phone-1"), text);
    let names = || {
        let stream = request(class.port, "GET", &format!("/{projector}/events"), "").expect("the news");
        let hello = BufReader::new(stream)
            .lines()
            .map_while(Result::ok)
            .find_map(|line| Some(line.strip_prefix("data: ")?.to_string()));
        serde_json::from_str::<Value>(&hello.expect("a hello")).expect("JSON")["faces"]["names"].clone()
    };
    say("named Ana\n");
    assert_eq!(names(), json!({ "2": "Ana" }));
    class.command("unname 2");
    say("named Ana again\n");
    assert_eq!(names(), json!({}), "the teacher has the last word");
    class.command("kill 2");
    until("the laptop finds out", || (ana.believed("dead") == 1).then_some(()));
}

#[test]
#[ignore = "slow"]
fn a_reconnected_phone_is_told_what_the_others_believe() {
    let class = Class::start(&[]);
    let phone = Phone::open(&class, 1);
    until("the laptop knows the phone", || (phone.believed("alive") == 1).then_some(()));
    let stream = request(class.port, "GET", &format!("/{}/hear?the-key-of-phone-1", class.phone), "").unwrap();
    let mut objects = BufReader::new(stream).lines().map(Result::unwrap).filter(|line| line.starts_with("data: {"));
    assert_eq!(objects.nth(1).unwrap(), r#"data: {"alive":1}"#);
}
