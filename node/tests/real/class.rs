//! Tests classroom mode with simulated phones. Each runs its own node, and talks to the server as the page does.

use crate::cluster::until;
use crate::ports::free_ports;
use gossip_workshop::host::relayed::Relayed;
use gossip_workshop::report::Clocks;
use gossip_workshop::settings::Setup;
use gossip_workshop::time::Instant;
use serde_json::{Value, json};
use std::io::{BufRead, BufReader, Lines, Read, Write};
use std::net::{Ipv4Addr, Shutdown, TcpStream};
use std::process::{Child, ChildStdout, Command, Stdio};
use std::sync::atomic::{AtomicBool, Ordering};
use std::sync::mpsc::{Receiver, RecvTimeoutError, Sender, channel};
use std::sync::{Arc, Mutex};
use std::thread;
use std::time::Duration;
use tokio_tungstenite::tungstenite::client::IntoClientRequest;
use tokio_tungstenite::tungstenite::protocol::Role;
use tokio_tungstenite::tungstenite::{self, Error, HandshakeError, Message, WebSocket};

const PHONES: usize = 30;
const OWN_ORIGIN: &str = "origin: http://localhost\r\n";

/// A running `gossip-node class` server.
struct Class {
    process: Child,
    printed: Lines<BufReader<ChildStdout>>,
    port: u16,
    /// The secret token in the phones' URL. `projector` is the one in the projector's first URL, which is spent.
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
        let mut printed = BufReader::new(process.stdout.take().expect("what it prints")).lines();
        let projector = next_token(&mut printed);
        let phone = next_token(&mut printed);
        let mut class = Self { process, printed, port, phone, projector, cookie: String::new() };
        let answer = class.ask("GET", &format!("/{}", class.projector), "");
        let cookie = answer.lines().find_map(|line| line.strip_prefix("set-cookie: ")?.split(';').next());
        class.cookie = format!("cookie: {}\r\n", cookie.expect("a cookie"));
        class
    }

    fn ask(&self, method: &str, path: &str, body: &str) -> String {
        ask(self.port, method, path, body).expect("an answer")
    }

    /// Opens a WebSocket with one extra or changed header. Returns the status of a refusal.
    fn handshake(&self, path: &str, (name, value): (&'static str, &str)) -> Result<WebSocket<TcpStream>, u16> {
        let mut request = format!("ws://localhost:{}{path}", self.port).into_client_request().expect("a URL");
        request.headers_mut().insert(name, value.parse().expect("a header"));
        let stream = TcpStream::connect((Ipv4Addr::LOCALHOST, self.port)).expect("a connection");
        stream.set_read_timeout(Some(Duration::from_secs(60))).expect("a timeout");
        match tungstenite::client(request, stream) {
            Ok((socket, _)) => Ok(socket),
            Err(HandshakeError::Failure(Error::Http(response))) => Err(response.status().as_u16()),
            Err(error) => panic!("{error}"),
        }
    }

    /// Opens the WebSocket of phone `number`, as its page would.
    fn socket(&self, number: usize) -> WebSocket<TcpStream> {
        let path = format!("/{}/socket?the-key-of-phone-{number}", self.phone);
        self.handshake(&path, ("origin", &format!("http://localhost:{}", self.port))).expect("a socket")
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

/// Returns the token of the next link that the server prints.
fn next_token(printed: &mut Lines<BufReader<ChildStdout>>) -> String {
    let token = |line: String| Some(line.trim().strip_prefix("http://")?.split_once('/')?.1.to_string());
    printed.map_while(Result::ok).find_map(token).expect("a link")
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

/// The sending half of a phone's WebSocket.
struct Connection(Mutex<WebSocket<TcpStream>>);

impl Connection {
    /// Connects phone `number`. A thread passes the relay's lines to `heard`.
    fn open(class: &Class, number: usize, heard: Sender<String>) -> Arc<Self> {
        let mut reader = class.socket(number);
        let stream = reader.get_ref().try_clone().expect("a second handle");
        stream.set_read_timeout(None).expect("no timeout");
        let connection = Arc::new(Self(Mutex::new(WebSocket::from_raw_socket(stream, Role::Client, None))));
        thread::spawn(move || {
            while let Ok(message) = reader.read() {
                let Message::Text(text) = message else { continue };
                text.lines().for_each(|line| _ = heard.send(line.into()));
            }
        });
        connection
    }

    fn say(&self, text: &str) {
        let _ = self.0.lock().expect("a socket").send(Message::text(text));
    }

    fn close(&self) {
        self.0.lock().expect("a socket").get_ref().shutdown(Shutdown::Both).expect("an open socket");
    }
}

/// A handle to a simulated phone.
struct Phone {
    connection: Arc<Connection>,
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
        let connection = Connection::open(class, number, orders.clone());
        let has_news = Arc::new(AtomicBool::new(false));
        let (shown, news, relay) = (regard.clone(), has_news.clone(), connection.clone());
        thread::spawn(move || live(&lines, &shown, &news, &|text| relay.say(text)));
        Self { connection, orders, regard, has_news }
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
    let ana = Phone::open(&class, 1);
    until("the laptop knows her", || (ana.believed("alive") == 1).then_some(()));
    let names = || class.hello()["faces"]["names"].take();
    ana.connection.say("named Ana\n");
    until("the projector has her name", || (names() == json!({ "2": "Ana" })).then_some(()));
    class.command("unname 2");
    ana.connection.say("named Ana again\n");
    class.command("kill 2");
    until("the laptop finds out", || (ana.believed("dead") == 1).then_some(()));
    assert_eq!(names(), json!({}), "the teacher has the last word");
}

#[test]
#[ignore = "slow"]
fn a_reconnected_phone_is_told_what_the_others_believe() {
    let class = Class::start(&[]);
    let phone = Phone::open(&class, 1);
    until("the laptop knows the phone", || (phone.believed("alive") == 1).then_some(()));
    let (heard, lines) = channel();
    Connection::open(&class, 1, heard);
    assert_eq!(lines.iter().filter(|line| line.starts_with('{')).nth(1).unwrap(), r#"{"alive":1}"#);
}

#[test]
#[ignore = "slow"]
fn a_socket_needs_the_token_a_key_and_a_page_from_this_machine() {
    let class = Class::start(&[]);
    let path = |token: &str, key_length| format!("/{token}/socket?{}", "k".repeat(key_length));
    let own = ("origin", "http://localhost");
    let valid = path(&class.phone, 16);
    for (path, header, status) in [
        (&path("wrong1", 16), own, 404),
        (&path("projector", 16), own, 403),
        (&path(&class.phone, 15), own, 400),
        (&path(&class.phone, 65), own, 400),
        (&valid, ("origin", "https://example.org"), 403),
        (&valid, ("origin", "null"), 403),
        (&valid, ("host", "example.org"), 403),
        (&valid, ("sec-websocket-version", "8"), 400),
    ] {
        assert_eq!(class.handshake(path, header).err(), Some(status), "{path} {header:?}");
    }
    assert!(class.ask("GET", &valid, "").starts_with("HTTP/1.1 400"), "a plain request");
    assert_eq!(class.hello()["faces"]["phones"], 0, "a refusal takes no slot");
    assert!(class.handshake(&valid, own).is_ok());
}

/// Returns the lines that arrive until the relay closes `socket`.
fn remaining_lines(mut socket: WebSocket<TcpStream>) -> Vec<String> {
    let mut lines = Vec::new();
    while let Ok(message) = socket.read() {
        if let Message::Text(text) = message {
            lines.extend(text.lines().map(String::from));
        }
    }
    lines
}

#[test]
#[ignore = "slow"]
fn a_message_over_64_kib_closes_the_socket() {
    let class = Class::start(&[]);
    let mut socket = class.socket(1);
    for (name, size) in [("Ana", 64 << 10), ("Bo", (64 << 10) + 1)] {
        let line = format!("named {name}");
        // The relay may close the socket before all of the second message is sent.
        let _ = socket.send(Message::text(line.clone() + &" ".repeat(size - line.len())));
    }
    remaining_lines(socket);
    assert_eq!(class.hello()["faces"]["names"], json!({ "2": "Ana" }));
}

#[test]
#[ignore = "slow"]
fn lines_over_the_rate_limit_are_dropped() {
    let class = Class::start(&[]);
    let mut socket = class.socket(1);
    // Each line costs 100 bytes more than its length, so these use up the burst before the second name.
    let flood = "\n".repeat(12_000) + "named " + &"x".repeat(50_000);
    socket.send(Message::text(format!("named Ana\n{flood}"))).unwrap();
    socket.close(None).unwrap();
    remaining_lines(socket);
    assert_eq!(class.hello()["faces"]["names"], json!({ "2": "Ana" }));
}

#[test]
#[ignore = "slow"]
fn a_phone_that_never_finishes_a_message_is_disconnected_but_a_quiet_one_is_not() {
    let class = Class::start(&[]);
    let quiet = Connection::open(&class, 1, channel().0);
    quiet.say("starts\n");
    until("the first phone has joined", || (class.commands().len() == 1).then_some(()));
    let mut stalled = class.socket(2);
    stalled.send(Message::text("starts\n")).unwrap();
    // The header of a masked text frame of 100 bytes.
    stalled.get_mut().write_all(&[0x81, 0x80 | 100, 0, 0, 0, 0]).unwrap();
    stalled.get_mut().read_to_end(&mut Vec::new()).expect("the relay closes the socket");
    until("the disconnect is recorded", || (class.commands().len() > 2).then_some(()));
    assert_eq!(class.commands(), ["joined 2 via 1", "joined 3 via 1", "kill 3"]);
}

#[test]
#[ignore = "slow"]
fn a_second_socket_with_the_same_key_replaces_the_first() {
    let class = Class::start(&[]);
    let first = class.socket(1);
    let _second = class.socket(1);
    assert_eq!(remaining_lines(first).last().unwrap(), "replaced");
    assert_eq!(class.hello()["faces"]["phones"], 1);
}

#[test]
#[ignore = "slow"]
fn the_projectors_link_works_once_and_its_token_is_not_the_cookie() {
    let mut class = Class::start(&[]);
    assert!(!class.cookie.contains(&class.projector));
    let answer = class.ask("GET", &format!("/{}?present", class.projector), "");
    assert!(answer.starts_with("HTTP/1.1 303") && answer.contains("location: /projector?present\r\n"), "{answer}");
    assert!(!answer.contains("set-cookie"), "{answer}");
    let newest = next_token(&mut class.printed);
    let sets_cookie = || class.ask("GET", &format!("/{newest}"), "").contains("set-cookie");
    assert_eq!([sets_cookie(), sets_cookie()], [true, false]);
    // The first browser keeps its access.
    class.command("kill 1");
}

#[test]
#[ignore = "slow"]
fn the_projectors_link_trades_its_token_for_a_cookie() {
    let mut class = Class::start(&[]);
    let token = &next_token(&mut class.printed);
    let cookie = &class.cookie;
    let (name, secret) = cookie.trim_end().split_once('=').unwrap();
    let answer = class.ask("GET", &format!("/{token}?present"), "");
    for part in ["HTTP/1.1 303", "location: /projector?present\r\n", "; HttpOnly", "; SameSite=Strict"] {
        assert!(answer.contains(part), "{part}: {answer}");
    }
    let page = class.ask("GET", "/projector", "");
    assert!(page.starts_with("HTTP/1.1 200") && !page.contains(secret), "a shared link opens, and has no secret");
    assert!(class.ask("GET", "/projector/events", "").starts_with("HTTP/1.1 403"));
    assert!(class.ask("POST", &format!("/{token}/command"), "kill 1").starts_with("HTTP/1.1 404"));
    for headers in [
        OWN_ORIGIN.to_string(),
        format!("{name}={}\r\n{OWN_ORIGIN}", class.phone),
        format!("{name}={token}\r\n{OWN_ORIGIN}"),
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
    phone.connection.say("dies\nstarts\n");
    until("the phone has restarted", || (class.commands().len() >= 5).then_some(()));
    assert_eq!(class.commands(), ["joined 2 via 1", "kill 1", "restart 1", "kill 2", "restart 2"]);
}

#[test]
#[ignore = "slow"]
fn a_phone_is_recorded_as_killed_before_another_takes_its_slot() {
    let class = Class::start(&[]);
    let phones = Vec::from_iter((2..=128).map(|number| Connection::open(&class, number, channel().0)));
    assert_eq!(remaining_lines(class.socket(129)), [r#"{"full":true}"#]);
    phones[0].say("starts\n");
    until("the phone has joined", || (class.commands().len() == 1).then_some(()));
    phones[0].close();
    until("the relay notices the disconnect", || (class.commands().len() == 2).then_some(()));
    Connection::open(&class, 129, channel().0).say("starts\n");
    until("the next phone has joined", || (class.commands().len() == 3).then_some(()));
    assert_eq!(class.commands(), ["joined 2 via 1", "kill 2", "joined 2 via 1"]);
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
