//! Admits the projector's browser. The printed link works once: it sets a cookie with a secret of its own, so that
//! neither the address bar, the browser's history nor a shared link controls the class.

use super::token;
use crate::http::{Answer, Request};
use std::sync::{Mutex, PoisonError};

/// The first segment of the projector's paths.
pub const PATH: &str = "projector";
const SECRET_LENGTH: usize = 16;

/// The secrets that let a browser watch and control the class.
pub struct ProjectorKey {
    /// The token of the one link that has not been opened yet.
    token: Mutex<String>,
    /// The cookie, as `NAME=SECRET`.
    cookie: String,
}

impl ProjectorKey {
    /// Creates the key of the class on `port`. Browsers share cookies among ports, so the cookie's name includes it.
    pub fn new(port: u16) -> Self {
        let cookie = format!("gossip-projector-{port}={}", token(SECRET_LENGTH));
        Self { token: Mutex::new(token(SECRET_LENGTH)), cookie }
    }

    /// Returns the token of the link that works now.
    pub fn token(&self) -> String {
        self.token.lock().unwrap_or_else(PoisonError::into_inner).clone()
    }

    /// Replaces the link's token if it is `offered`, and then returns the header that sets the cookie.
    pub fn redeem(&self, offered: &str) -> Option<(&'static str, String)> {
        let mut current = self.token.lock().unwrap_or_else(PoisonError::into_inner);
        if *current != offered {
            return None;
        }
        *current = token(SECRET_LENGTH);
        Some(("set-cookie", format!("{}; Path=/{PATH}; HttpOnly; SameSite=Strict", self.cookie)))
    }

    /// Returns whether `request` has the cookie.
    pub fn admits(&self, request: &Request) -> bool {
        request.cookies.split(';').any(|cookie| cookie.trim() == self.cookie)
    }
}

/// Returns whether `text` has the form of a link's token. It may be spent, or from an earlier class.
pub fn is_token(text: &str) -> bool {
    text.len() == SECRET_LENGTH && text.bytes().all(|byte| byte.is_ascii_alphanumeric())
}

/// Returns the response that leads from a link to the projector's page.
pub fn redirect(query: &str) -> Answer {
    let location = if query.is_empty() { format!("/{PATH}") } else { format!("/{PATH}?{query}") };
    Answer { status: 303, kind: "text/plain", headers: vec![("location", location)], body: Vec::new() }
}
