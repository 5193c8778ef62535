//! Tests classroom mode with simulated phones. Each runs its own node, and talks to the server as the page does.

use crate::cluster::until;
use crate::ports::free_ports;
use gossip_workshop::host::relayed::Relayed;
use gossip_workshop::report::Clocks;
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
const OWN_ORIGIN: &str = "origin: http://localhost\r\n";

/// A running `gossip-node class` server.
struct Class {
    process: Child,
    port: u16,
    /// The secret token in the phones' URL. `projector` is the one in the projector's URL.
    phone: String,
    projector: String,
    /// The header with the cookie that the projector's URL sets.
    cookie: String,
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
        let mut class = Self { process, port, phone, projector, cookie: String::new() };
        let answer = class.ask("GET", &format!("/{}", class.projector), "");
        let cookie = answer.lines().find_map(|line| line.strip_prefix("set-cookie: ")?.split(';').next());
        class.cookie = format!("cookie: {}\r\n", cookie.expect("a cookie"));
        class
    }

    fn ask(&self, method: &str, path: &str, body: &str) -> String {
        ask(self.port, method, path, body).expect("an answer")
    }

    fn command(&self, text: &str) {
        let answer = self.command_with(&format!("{}{OWN_ORIGIN}", self.cookie), text);
        assert!(answer.contains("done"), "{text}: {answer}");
    }

    fn command_with(&self, headers: &str, text: &str) -> String {
        let stream = request_with(self.port, "POST", "/projector/command", headers, text).expect("a connection");
        std::io::read_to_string(stream).expect("an answer")
    }

    /// Returns the first event that a projector gets now.
    fn hello(&self) -> Value {
        let stream = request_with(self.port, "GET", "/projector/events", &self.cookie, "").expect("a connection");
        let mut lines = BufReader::new(stream).lines().map_while(Result::ok);
        let hello = lines.find_map(|line| Some(line.strip_prefix("data: ")?.to_string()));
        serde_json::from_str(&hello.expect("a hello")).expect("JSON")
    }

    /// Returns the recorded commands, without their times.
    fn commands(&self) -> Vec<String> {
        let timed: Vec<String> = serde_json::from_value(self.hello()["commands"].take()).expect("commands");
        timed.iter().map(|timed| timed.split_once(' ').expect("a time").1.to_string()).collect()
    }
}

impl Drop for Class {
    fn drop(&mut self) {
        let _ = self.process.kill();
        let _ = self.process.wait();
    }
}

fn request(port: u16, method: &str, path: &str, body: &str) -> Option<TcpStream> {
    request_with(port, method, path, "", body)
}

fn request_with(port: u16, method: &str, path: &str, headers: &str, body: &str) -> Option<TcpStream> {
    let mut stream = TcpStream::connect((Ipv4Addr::LOCALHOST, port)).ok()?;
    let length = body.len();
    let head = format!("{method} {path} HTTP/1.1\r\nhost: localhost\r\n{headers}content-length: {length}");
    write!(stream, "{head}\r\n\r\n{body}").ok()?;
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
        Clocks { wall: at, steady: at }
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
                node.receive(now(), &line);
                has_news.store(node.news() > 0, Ordering::Relaxed);
            }
            Ok(_) => {}
            Err(RecvTimeoutError::Timeout) => node.receive(now(), ""),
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
    let phone = &class.phone;
    assert!(class.ask("GET", "/", "").contains("404"), "nobody gets in without a token");
    assert!(class.ask("POST", &format!("/{phone}/command"), "kill 1").contains("400"), "a phone commands nobody");
    assert!(class.ask("POST", &format!("/{phone}/say?"), "dies").contains("400"), "who has no seat says nothing");
    let ana = Phone::open(&class, 1);
    until("the laptop knows her", || (ana.believed("alive") == 1).then_some(()));
    let say = |text: &str| class.ask("POST", &format!("/{phone}/say?the-key-of-phone-1"), text);
    let names = || class.hello()["faces"]["names"].take();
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

#[test]
#[ignore = "slow"]
fn the_projectors_link_trades_its_token_for_a_cookie() {
    let class = Class::start(&[]);
    let (token, cookie) = (&class.projector, &class.cookie);
    let answer = class.ask("GET", &format!("/{token}?present"), "");
    for part in ["HTTP/1.1 303", "location: /projector?present\r\n", "; HttpOnly", "; SameSite=Strict"] {
        assert!(answer.contains(part), "{part}: {answer}");
    }
    let page = class.ask("GET", "/projector", "");
    assert!(page.starts_with("HTTP/1.1 200") && !page.contains(token), "a shared link opens, and has no secret");
    assert!(class.ask("GET", "/projector/events", "").starts_with("HTTP/1.1 403"));
    assert!(class.ask("POST", &format!("/{token}/command"), "kill 1").starts_with("HTTP/1.1 404"));
    for headers in [
        OWN_ORIGIN.to_string(),
        format!("{}{OWN_ORIGIN}", cookie.replace(token, &class.phone)),
        cookie.clone(),
        format!("{cookie}origin: http://localhost:8000\r\n"),
    ] {
        assert!(class.command_with(&headers, "kill 1").starts_with("HTTP/1.1 403"), "{headers}");
    }
    assert_eq!(class.commands(), [""; 0]);
    let among_others = cookie.replace("cookie: ", "cookie: name=Jürgen; ");
    assert!(class.command_with(&format!("{among_others}{OWN_ORIGIN}"), "kill 1").contains("done"));
    assert_eq!(class.commands(), ["kill 1"]);
}

#[test]
#[ignore = "slow"]
fn a_nodes_first_start_is_recorded_as_a_join() {
    let class = Class::start(&[]);
    assert_eq!(class.commands(), [""; 0]);
    let phone = Phone::open(&class, 1);
    until("the laptop knows the phone", || (phone.believed("alive") == 1).then_some(()));
    class.command("kill 1");
    class.command("restart 1");
    class.ask("POST", &format!("/{}/say?the-key-of-phone-1", class.phone), "dies\nstarts\n");
    assert_eq!(class.commands(), ["joined 2 via 1", "kill 1", "restart 1", "kill 2", "restart 2"]);
}

#[test]
#[ignore = "slow"]
fn a_phone_is_recorded_as_killed_before_another_takes_its_slot() {
    let class = Class::start(&[]);
    let join = |phone: u32| {
        let path = format!("/{}/hear?the-key-of-phone-{phone}", class.phone);
        let mut stream = request(class.port, "GET", &path, "").expect("a connection");
        stream.read_exact(&mut [0]).expect("a slot");
        stream
    };
    let start = |phone: u32| class.ask("POST", &format!("/{}/say?the-key-of-phone-{phone}", class.phone), "starts\n");
    let mut streams = Vec::from_iter((2..=128).map(join));
    start(2);
    drop(streams.remove(0));
    until("the relay notices the disconnect", || (class.commands() == ["joined 2 via 1", "kill 2"]).then_some(()));
    // The phone can still post, although its stream is gone.
    start(2);
    streams.push(join(129));
    start(129);
    assert_eq!(class.commands(), ["joined 2 via 1", "kill 2", "restart 2", "kill 2", "joined 2 via 1"]);
}

#[test]
#[ignore = "slow"]
fn the_projector_is_told_the_loss_and_latency_in_force() {
    let class = Class::start(&["--set", "loss=7%"]);
    assert_eq!(class.hello()["faces"]["network"], json!({ "loss": "7%", "latency": "0ms" }));
    class.command("set latency 1s");
    assert_eq!(class.hello()["faces"]["network"], json!({ "loss": "7%", "latency": "1s" }));
    let answer = class.command_with(&format!("{}{OWN_ORIGIN}", class.cookie), "set probe-interval 2s");
    assert!(answer.contains("only in a simulation"), "{answer}");
}

#[test]
#[ignore = "slow"]
fn total_loss_in_a_class_stops_tcp_too() {
    let class = Class::start(&["--set", "probe-interval=300ms", "--set", "probe-timeout=150ms"]);
    let phone = Phone::open(&class, 1);
    until("the laptop knows the phone", || (phone.believed("alive") == 1).then_some(()));
    class.command("set loss 100%");
    until("the laptop takes the phone for dead", || (phone.believed("dead") == 1).then_some(()));
}
