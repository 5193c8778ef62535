//! The HTML page that a node serves to browsers.

use crate::args::read_text;
use crate::http::Answer;
use hyper::body::Bytes;
use std::path::{Path, PathBuf};
use std::sync::OnceLock;

static EMBEDDED: &[u8] = include_bytes!(concat!(env!("CARGO_MANIFEST_DIR"), "/", env!("EMBEDDED_PAGE")));

pub struct Page {
    /// The HTML file to serve instead of the embedded page.
    file: Option<PathBuf>,
    /// The page's bytes, shared by all responses. Loaded on first use, because most nodes never serve a browser.
    content: OnceLock<Result<Bytes, String>>,
}

impl Page {
    /// Chooses the page to serve: the `named` file, or else the embedded page.
    pub fn find(named: Option<&Path>) -> Result<Self, String> {
        if let Some(file) = named {
            load(file)?;
        }
        Ok(Self { file: named.map(PathBuf::from), content: OnceLock::new() })
    }

    /// Returns the page with the attributes `role` on its root element, and a Content Security Policy that lets it
    /// connect to nodes.
    pub fn read(&self, role: &str) -> Answer {
        let content = self.content.get_or_init(|| self.file.as_deref().map_or(Ok(Bytes::from_static(EMBEDDED)), load));
        let mut rest = match content {
            Ok(content) => content.clone(),
            Err(error) => return Answer::refuse(500, error),
        };
        let mut body = Vec::new();
        for (marker, addition) in [("<html", role), ("default-src 'none';", "connect-src http: ws:;")] {
            if let Some(start) = rest.windows(marker.len()).position(|bytes| bytes == marker.as_bytes()) {
                body.extend([rest.split_to(start + marker.len()), format!(" {addition}").into()]);
            }
        }
        body.push(rest);
        Answer { status: 200, kind: "text/html; charset=utf-8", headers: Vec::new(), body }
    }
}

fn load(file: &Path) -> Result<Bytes, String> {
    // Serve a UTF-8 file unchanged. Converting it with `read_text` would hold several copies of the page in memory.
    let utf8 = std::fs::read_to_string(file).ok().filter(|text| text.contains("<html"));
    utf8.map_or_else(|| read_text(file), Ok).map(Bytes::from)
}
