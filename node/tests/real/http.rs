//! Tests the HTTP server's compatibility with curl, and its limits.

use crate::cluster::{Cluster, until};
use std::io::{BufRead, BufReader, Read, Write};
use std::net::{Shutdown, TcpStream};
use std::process::Command;
use std::time::Duration;

fn send_raw(cluster: &Cluster, request: &str) -> TcpStream {
    let mut stream = TcpStream::connect(("127.0.0.1", cluster.port(1))).unwrap();
    stream.set_read_timeout(Some(Duration::from_secs(60))).unwrap();
    stream.write_all(request.as_bytes()).unwrap();
    stream
}

fn status(stream: &TcpStream) -> u16 {
    let line = BufReader::new(stream).lines().next().unwrap().unwrap();
    line.split(' ').nth(1).unwrap().parse().unwrap()
}

#[test]
#[ignore = "needs curl"]
fn curl_requests_get_the_expected_responses() {
    let cluster = Cluster::start(1, &[]);
    let cases: &[(&str, &[&str], &str)] = &[
        ("update", &["-X", "POST"], r#""new_version":1"#),
        ("gossip", &["-H", "Transfer-Encoding: chunked", "-d", r#"{"5":1}"#], r#""5":1"#),
        ("gossip", &["-H", "Expect: 100-continue", "--expect100-timeout", "60", "-d", "{}"], "100 Continue"),
        ("state", &["--head"], "200 OK"),
        ("events", &["--head"], "text/event-stream"),
        ("state", &["--http1.0"], r#""node_id":1"#),
        ("gossip", &["-X", "OPTIONS", "-H", "Origin: http://localhost:8000"], "allow-origin: http://localhost:8000"),
        ("gossip", &["-X", "OPTIONS"], "204 No Content"),
        ("state", &["-H", "Origin: null"], "403 Forbidden"),
        ("state", &["-H", "Origin: https://example.org"], "403 Forbidden"),
        ("state", &["-H", "Host: example.org"], "403 Forbidden"),
        ("missing", &[], "404 Not Found"),
    ];
    for (path, flags, expected) in cases {
        let url = format!("http://localhost:{}/{path}", cluster.port(1));
        let output = Command::new("curl").args(["-si", "--noproxy", "*", &url]).args(*flags).output().unwrap();
        let response = String::from_utf8_lossy(&output.stdout);
        assert!(output.status.success() && response.contains(expected), "{path} {flags:?}: {response}");
    }
}

#[test]
#[ignore = "slow"]
fn a_null_origin_can_be_allowed_to_read_but_not_to_write() {
    let cluster = Cluster::start(1, &["--allow-null-origin"]);
    let ask =
        |route| status(&send_raw(&cluster, &format!("{route} HTTP/1.1\r\nhost: localhost\r\norigin: null\r\n\r\n")));
    assert_eq!(["GET /state", "POST /update"].map(ask), [200, 403]);
}

#[test]
#[ignore = "slow"]
fn events_follow_a_get_request_but_not_a_head_request() {
    let cluster = Cluster::start(1, &[]);
    let open = |method| send_raw(&cluster, &format!("{method} /events HTTP/1.1\r\nhost: localhost\r\n\r\n"));
    let mut lines = BufReader::new(open("GET")).lines().map(Result::unwrap);
    let head: Vec<_> = lines.by_ref().take_while(|line| !line.is_empty()).collect();
    assert!(!head.iter().any(|line| line.starts_with("transfer-encoding") || line.starts_with("content-length")));
    assert_eq!([lines.next().unwrap(), lines.next().unwrap()], ["retry: 500", "event: hello"]);
    cluster.ask(1, "POST", "/update").unwrap();
    assert!(lines.take(1_000).any(|line| line.starts_with("data: ") && line.contains("wrote:1:1")));
    assert!(std::io::read_to_string(open("HEAD")).unwrap().ends_with("\r\n\r\n"));
}

#[test]
#[ignore = "slow"]
fn oversized_malformed_and_slow_requests_are_refused() {
    let cluster = Cluster::start(1, &[]);
    let post = |rest: &str| send_raw(&cluster, &format!("POST /gossip HTTP/1.1\r\nhost: localhost\r\n{rest}"));
    let (mut slow_head, slow_body) = (post(""), post("content-length: 2\r\n\r\n{"));
    for (size, expected) in [(1 << 20, 200), ((1 << 20) + 1, 413)] {
        let body = " ".repeat(size - 2) + "{}";
        assert_eq!(status(&post(&format!("content-length: {size}\r\n\r\n{body}"))), expected);
        assert_eq!(
            status(&post(&format!("transfer-encoding: chunked\r\n\r\n{size:x}\r\n{body}\r\n0\r\n\r\n"))),
            expected
        );
    }
    assert_eq!(status(&post("content-length: 99999999999\r\n\r\n")), 413);
    assert_eq!(status(&post(&format!("cookie: {}", "x".repeat(16 << 10)))), 431);
    assert_eq!(status(&send_raw(&cluster, "\0 nonsense\r\n\r\n")), 400);
    assert_eq!(status(&slow_body), 400);
    assert_eq!(slow_head.read(&mut [0]).unwrap(), 0);
}

#[cfg(unix)]
#[test]
#[ignore = "needs sh"]
fn a_low_limit_on_open_files_lowers_the_connection_limit() {
    let mut cluster = Cluster::stopped(1, &[]);
    let script = format!("ulimit -n 64 && exec \"$0\" --id 1 --port {}", cluster.port(1));
    cluster.spawn(1, Command::new("sh").args(["-c", &script, env!("CARGO_BIN_EXE_gossip-node")]));
    let watch = |_| Some(cluster.open(1, "GET", "/events", "").unwrap()).filter(|stream| status(stream) == 200);
    let watchers: Vec<_> = (0..80).filter_map(watch).collect();
    assert_eq!(watchers.len(), 32);
    assert_eq!(cluster.ask(1, "GET", "/").unwrap()["detail"], "Too many open connections. The limit is 32.");
    drop(watchers);
    until("the node accepts requests again", || cluster.version(1, 1));
}

#[test]
#[ignore = "slow"]
fn a_response_larger_than_the_socket_buffers_arrives_whole() {
    let file = std::env::temp_dir().join(format!("gossip-node-page-{}.html", std::process::id()));
    std::fs::write(&file, format!("<html>{}</html>", " ".repeat(20_000_000))).unwrap();
    let cluster = Cluster::start(1, &["--page", file.to_str().unwrap()]);
    let headers = "host: localhost\r\naccept: text/html\r\n";
    for request in [
        format!("GET / HTTP/1.0\r\n{headers}\r\n"),
        format!("GET / HTTP/1.1\r\n{headers}connection: close\r\n\r\n"),
        format!("GET / HTTP/1.1\r\n{headers}content-length: 2\r\n\r\n{{}}"),
    ] {
        let stream = send_raw(&cluster, &request);
        stream.shutdown(Shutdown::Write).unwrap();
        // Let the buffers fill up.
        std::thread::sleep(Duration::from_millis(300));
        assert!(std::io::read_to_string(stream).unwrap().ends_with("</html>"), "{request}");
    }
    std::fs::remove_file(file).unwrap();
}

#[test]
#[ignore = "slow"]
fn a_copied_binary_serves_the_page() {
    let mut cluster = Cluster::stopped(1, &[]);
    let folder = std::env::temp_dir().join(format!("gossip-node-{}", std::process::id()));
    let copy = folder.join("gossip-node").with_extension(std::env::consts::EXE_EXTENSION);
    std::fs::create_dir_all(&folder).unwrap();
    std::fs::copy(env!("CARGO_BIN_EXE_gossip-node"), &copy).unwrap();
    // The file is busy while another test's forked child still has it open for writing.
    until("the copy can run", || Command::new(&copy).arg("--version").output().ok());
    let port = cluster.port(1).to_string();
    cluster.spawn(1, Command::new(&copy).current_dir(&folder).args(["--id", "1", "--port", &port]));
    let page = send_raw(&cluster, "GET / HTTP/1.1\r\nhost: localhost\r\naccept: text/html\r\n\r\n");
    let page = std::io::read_to_string(page).unwrap();
    drop(cluster);
    std::fs::remove_dir_all(folder).unwrap();
    assert!(page.contains("<html data-node ") && page.contains("default-src 'none'; connect-src http: ws:;"));
    assert!(page.len() > 1_000_000 && page.trim_end().ends_with("</html>"));
}
