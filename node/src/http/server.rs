//! Accepts connections and enforces the limits on them. Each connection carries one request.

use super::body::ResponseBody;
use super::events::{self, ServerEvent};
use super::{Answer, HISTORY_HEADER, MAX_BODY_BYTES, Reply, Request, Socket, access};
use http_body_util::BodyExt;
use hyper::body::{Body, Incoming};
use hyper::http::request::Parts;
use hyper::server::conn::http1;
use hyper::service::service_fn;
use hyper::{Method, Response, Version};
use hyper_util::rt::{TokioIo, TokioTimer};
use std::net::IpAddr;
use std::sync::{Arc, OnceLock};
use std::time::Duration;
use tokio::io::AsyncWriteExt;
use tokio::net::{TcpListener, TcpStream};
use tokio::runtime::Handle;
use tokio::sync::mpsc::Receiver;
use tokio::sync::{Semaphore, SemaphorePermit};
use tokio::time::{Instant, sleep, timeout, timeout_at};
use tokio_io_timeout::TimeoutWriter;
use tokio_tungstenite::tungstenite::handshake::server::create_response;

/// The maximum number of open connections, including event streams and WebSockets.
const MAX_CONNECTIONS: usize = 512;
/// How many connections over the limit can be getting a 503 response at once. The rest wait in the listen backlog.
const MAX_REJECTIONS: usize = 16;
const MAX_HEAD_BYTES: usize = 16 << 10;
/// The size above which a request body counts as large. To bound memory, only [`MAX_LARGE_BODIES`] large bodies are
/// read at a time.
const LARGE_BODY_BYTES: usize = 8 << 10;
const MAX_LARGE_BODIES: usize = 2;
/// How long a client may take to send its whole request, and how long it may block the response.
const REQUEST_TIMEOUT: Duration = Duration::from_secs(5);
const DISCARD_TIMEOUT: Duration = Duration::from_secs(1);
/// How long to wait after a failed accept. Without free file descriptors, an immediate retry would fail again.
const ACCEPT_RETRY_DELAY: Duration = Duration::from_millis(100);
const METHODS: &str = "GET, HEAD, POST, OPTIONS";

/// Serves `listener` in the background. `handler` gets each request and the client's address.
pub fn serve<F: Future<Output = Reply> + Send + 'static>(
    runtime: &Handle,
    listener: std::net::TcpListener,
    allow_null_origin: bool,
    handler: impl Fn(Request, IpAddr) -> F + Send + Sync + 'static,
) -> Result<(), String> {
    let _context = runtime.enter();
    let listener = listener.set_nonblocking(true).and_then(|()| TcpListener::from_std(listener));
    let listener = listener.map_err(|error| format!("Cannot start the HTTP server: {error}."))?;
    // macOS allows 256 open files by default. Half of the limit is reserved for outgoing requests.
    let open_files = rlimit::increase_nofile_limit(2 * MAX_CONNECTIONS as u64).unwrap_or(u64::MAX);
    let max_connections = (open_files / 2).min(MAX_CONNECTIONS as u64) as usize;
    let (connections, large_bodies) = (Semaphore::new(max_connections), Semaphore::new(MAX_LARGE_BODIES));
    let server = Server { handler, allow_null_origin, max_connections, connections, large_bodies };
    runtime.spawn(Arc::new(server).accept(listener));
    Ok(())
}

/// What a connection carries after its response.
enum Subscription {
    Events(Receiver<ServerEvent>),
    Socket(Socket),
}

struct Server<H> {
    handler: H,
    allow_null_origin: bool,
    max_connections: usize,
    connections: Semaphore,
    large_bodies: Semaphore,
}

impl<H, F> Server<H>
where
    H: Fn(Request, IpAddr) -> F + Send + Sync + 'static,
    F: Future<Output = Reply> + Send + 'static,
{
    async fn accept(self: Arc<Self>, listener: TcpListener) {
        let sockets = Arc::new(Semaphore::new(self.max_connections + MAX_REJECTIONS));
        while let Ok(permit) = sockets.clone().acquire_owned().await {
            let Ok((stream, client)) = listener.accept().await else {
                sleep(ACCEPT_RETRY_DELAY).await;
                continue;
            };
            let server = self.clone();
            tokio::spawn(async move {
                server.serve_connection(stream, client.ip()).await;
                drop(permit);
            });
        }
    }

    async fn serve_connection(&self, stream: TcpStream, client: IpAddr) {
        let deadline = Instant::now() + REQUEST_TIMEOUT;
        let permit = self.connections.try_acquire();
        let admitted = permit.is_ok();
        let _ = stream.set_nodelay(true);
        let mut stream = TimeoutWriter::new(stream);
        stream.set_timeout(Some(REQUEST_TIMEOUT));
        let subscription = OnceLock::new();
        let service = service_fn(|request| Box::pin(self.respond(request, client, deadline, admitted, &subscription)));
        let connection = http1::Builder::new()
            .timer(TokioTimer::new())
            .header_read_timeout(REQUEST_TIMEOUT)
            .max_buf_size(MAX_HEAD_BYTES)
            .keep_alive(false)
            .half_close(true)
            .serve_connection(TokioIo::new(Box::pin(stream)), service);
        // Serve the request, and then take the socket back from hyper, which flushes the response first. After an
        // error, either the client is gone or hyper has already replied.
        let Ok(parts) = connection.without_shutdown().await else { return };
        let mut socket = parts.io.into_inner();
        // Only a WebSocket needs what is left in hyper's buffer, which would take 16 kB for each watcher.
        let unread = Vec::from(&*parts.read_buf);
        drop(parts.read_buf);
        match subscription.into_inner() {
            Some(Subscription::Events(events)) => _ = events::forward(events, &mut socket).await,
            // Boxed, so that other connections do not reserve its memory.
            Some(Subscription::Socket(server)) => _ = Box::pin(server.serve(&mut socket, unread)).await,
            None => {}
        }
        let _ = socket.shutdown().await;
    }

    /// Builds the response to a request. If it begins an event stream or a WebSocket, stores that in `subscription`.
    async fn respond(
        &self,
        request: hyper::Request<Incoming>,
        client: IpAddr,
        deadline: Instant,
        admitted: bool,
        subscription: &OnceLock<Subscription>,
    ) -> hyper::http::Result<Response<ResponseBody>> {
        let (head, body) = request.into_parts();
        let request = hyper::Request::from_parts(head, ());
        let handshake = create_response(&request).ok();
        let (head, ()) = request.into_parts();
        let origin = header(&head, "origin");
        let allow_null_origin = self.allow_null_origin && head.method.is_safe();
        let access = access::check(header(&head, "host").unwrap_or_default(), origin, allow_null_origin);
        let mut response = Response::builder().header("cache-control", "no-store");
        if let Some(origin) = origin.filter(|_| access.is_ok()) {
            response = response.header("access-control-allow-origin", origin).header("vary", "origin");
        }
        let reply = match access {
            Err(error) => Err(Answer::refuse(403, error)),
            Ok(()) if !admitted => {
                Err(Answer::refuse(503, format!("Too many open connections. The limit is {}.", self.max_connections)))
            }
            Ok(()) if head.method == Method::OPTIONS => {
                return response
                    .status(204)
                    .header("allow", METHODS)
                    .header("access-control-allow-methods", METHODS)
                    .header("access-control-allow-headers", "content-type")
                    .body(ResponseBody::fixed(Vec::new()));
            }
            Ok(()) => self.handle(&head, body, client, deadline, handshake.is_some()).await,
        };
        let (status, content_type, body) = match reply.unwrap_or_else(Reply::Answer) {
            Reply::Answer(answer) => {
                for (name, value) in answer.headers {
                    response = response.header(name, value);
                }
                (answer.status, answer.kind, ResponseBody::fixed(answer.body))
            }
            Reply::Stream(hello, events) => {
                if head.method != Method::HEAD {
                    subscription.get_or_init(|| Subscription::Events(events));
                }
                // In HTTP/1.0 the body is not chunked, and lasts until the connection closes.
                response = response.version(Version::HTTP_10);
                (200, "text/event-stream", ResponseBody::starting_with(events::opening(&hello)))
            }
            Reply::Socket(socket) => {
                let Some(handshake) = handshake else {
                    return response.status(500).body(ResponseBody::fixed(Vec::new()));
                };
                subscription.get_or_init(|| Subscription::Socket(socket));
                return Ok(handshake.map(|()| ResponseBody::fixed(Vec::new())));
            }
        };
        response.status(status).header("content-type", content_type).body(body)
    }

    async fn handle(
        &self,
        head: &Parts,
        body: Incoming,
        client: IpAddr,
        deadline: Instant,
        wants_socket: bool,
    ) -> Result<Reply, Answer> {
        let too_slow = |_| Answer::refuse(400, format!("The request timed out after {} s.", REQUEST_TIMEOUT.as_secs()));
        let (body, _permit) = timeout_at(deadline, self.read_body(body)).await.map_err(too_slow)??;
        let request = Request {
            method: if head.method == Method::HEAD { "GET".into() } else { head.method.to_string() },
            path: head.uri.path().into(),
            query: head.uri.query().unwrap_or_default().into(),
            body,
            wants_page: header(head, "accept").is_some_and(|types| types.contains("text/html")),
            history_of: header(head, HISTORY_HEADER).and_then(|writer| writer.parse().ok()),
            // Another program on this machine may have set a cookie that is not ASCII.
            cookies: head
                .headers
                .get("cookie")
                .map(|all| String::from_utf8_lossy(all.as_bytes()))
                .unwrap_or_default()
                .into(),
            is_from_own_page: access::is_same_origin(header(head, "host").unwrap_or_default(), header(head, "origin")),
            wants_socket,
        };
        Ok((self.handler)(request, client).await)
    }

    /// Returns the body and, if it is large, the permit to keep it in memory.
    async fn read_body(&self, mut body: Incoming) -> Result<(Vec<u8>, Option<SemaphorePermit<'_>>), Answer> {
        let (mut bytes, mut permit) = (Vec::new(), None);
        while body.size_hint().lower().saturating_add(bytes.len() as u64) <= MAX_BODY_BYTES as u64 {
            if bytes.len() > LARGE_BODY_BYTES && permit.is_none() {
                permit = self.large_bodies.acquire().await.ok();
                bytes.reserve_exact(body.size_hint().lower() as usize);
            }
            let Some(frame) = body.frame().await else { return Ok((bytes, permit)) };
            let frame = frame.map_err(|_| Answer::refuse(400, "The request body is incomplete or malformed."))?;
            bytes.extend_from_slice(&frame.into_data().unwrap_or_default());
        }
        // Closing a socket with unread data resets the connection, and the client would miss the error.
        let _ = timeout(DISCARD_TIMEOUT, async { while let Some(Ok(_)) = body.frame().await {} }).await;
        Err(Answer::refuse(413, format!("The request body is over the limit of {MAX_BODY_BYTES} bytes.")))
    }
}

/// Returns a header's value, which is empty unless it is printable ASCII.
fn header<'a>(head: &'a Parts, name: &str) -> Option<&'a str> {
    head.headers.get(name).map(|value| value.to_str().unwrap_or_default())
}
