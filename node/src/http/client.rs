//! Requests to other nodes. Each runs in the background and passes its result to a callback.

use super::{HISTORY_HEADER, MAX_BODY_BYTES};
use http_body_util::{BodyExt, Full, Limited};
use hyper::Request;
use hyper::body::Bytes;
use hyper::client::conn::http1;
use hyper::http::request::Builder;
use hyper_util::rt::TokioIo;
use std::io;
use std::net::SocketAddr;
use std::time::Duration;
use tokio::net::TcpStream;
use tokio::runtime::Handle;
use tokio::sync::Semaphore;
use tokio::task::JoinSet;
use tokio::time::timeout;

/// How long a node may take to accept the connection, and then to respond.
const TIMEOUT: Duration = Duration::from_secs(1);

// Separate limits on concurrent requests, so that polling unreachable nodes cannot delay gossip.
static POLLS: Semaphore = Semaphore::const_new(32);
static POSTS: Semaphore = Semaphore::const_new(64);

pub struct Client(pub Handle);

impl Client {
    /// Gets a node's state on behalf of node `me`. `done` receives the first address that responds, and the body.
    pub fn get_state(
        &self,
        addresses: Vec<SocketAddr>,
        me: u32,
        done: impl FnOnce(io::Result<(SocketAddr, Bytes)>) + Send + 'static,
    ) {
        self.0.spawn(async move {
            let _permit = POLLS.acquire().await;
            let mut first_error = None;
            for address in addresses {
                match send(address, Request::get("/").header(HISTORY_HEADER, me), Vec::new()).await {
                    Ok(body) => return done(Ok((address, body))),
                    Err(error) => first_error = first_error.or(Some(error)),
                }
            }
            done(Err(first_error.unwrap_or_else(|| io::ErrorKind::NotFound.into())));
        });
    }

    /// Posts a JSON object or a binary message. `done` receives the response body.
    pub fn post(
        &self,
        address: SocketAddr,
        path: &str,
        body: Vec<u8>,
        done: impl FnOnce(io::Result<Bytes>) + Send + 'static,
    ) {
        let content_type = if body.starts_with(b"{") { "application/json" } else { "application/octet-stream" };
        let request = Request::post(path).header("content-type", content_type);
        self.0.spawn(async move {
            let result = match timeout(TIMEOUT, POSTS.acquire()).await {
                Ok(_permit) => send(address, request, body).await,
                Err(elapsed) => Err(elapsed.into()),
            };
            done(result);
        });
    }
}

async fn send(address: SocketAddr, request: Builder, body: Vec<u8>) -> io::Result<Bytes> {
    let request = request.header("host", address.to_string()).header("connection", "close");
    let request = request.body(Full::from(body)).map_err(io::Error::other)?;
    let stream = timeout(TIMEOUT, TcpStream::connect(address)).await??;
    timeout(TIMEOUT, exchange(stream, request)).await?
}

async fn exchange(stream: TcpStream, request: Request<Full<Bytes>>) -> io::Result<Bytes> {
    let (mut sender, connection) = http1::handshake(TokioIo::new(stream)).await.map_err(io::Error::other)?;
    // Dropping the `JoinSet` aborts the task and closes the connection, including after a timeout.
    let mut tasks = JoinSet::new();
    tasks.spawn(connection);
    let response = sender.send_request(request).await.map_err(io::Error::other)?;
    if !response.status().is_success() {
        return Err(io::Error::new(io::ErrorKind::InvalidData, format!("its status is {}", response.status())));
    }
    let body = Limited::new(response.into_body(), MAX_BODY_BYTES).collect().await;
    Ok(body.map_err(io::Error::other)?.to_bytes())
}
