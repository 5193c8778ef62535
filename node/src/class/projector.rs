//! Keeps the projector's token out of sight. The printed link trades it for a cookie, as Jupyter's does, so that
//! neither the address bar nor a shared link shows it.

use crate::http::{Answer, Request};

/// The first segment of the projector's paths.
pub const PATH: &str = "projector";

/// The secret that lets a browser watch and control the class.
pub struct ProjectorKey {
    token: String,
    /// The cookie, as `NAME=TOKEN`.
    cookie: String,
}

impl ProjectorKey {
    /// Creates the key of the class on `port`. Browsers share cookies among ports, so the cookie's name includes it.
    pub fn new(token: String, port: u16) -> Self {
        Self { cookie: format!("gossip-projector-{port}={token}"), token }
    }

    pub fn token(&self) -> &str {
        &self.token
    }

    /// Returns the response to the printed link, which sets the cookie and leads to the projector's page.
    pub fn redirect(&self, query: &str) -> Answer {
        let location = if query.is_empty() { format!("/{PATH}") } else { format!("/{PATH}?{query}") };
        let cookie = format!("{}; Path=/{PATH}; HttpOnly; SameSite=Strict", self.cookie);
        let headers = vec![("location", location), ("set-cookie", cookie)];
        Answer { status: 303, kind: "text/plain", headers, body: Vec::new() }
    }

    /// Returns whether `request` has the cookie.
    pub fn admits(&self, request: &Request) -> bool {
        request.cookies.split(';').any(|cookie| cookie.trim() == self.cookie)
    }
}
