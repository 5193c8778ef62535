//! Keeps other websites from reading or changing a node through the user's browser.

use std::net::IpAddr;

/// Checks a request's Host and Origin headers. Host names are refused, because DNS rebinding relies on them.
pub fn check(host: &str, origin: Option<&str>, allow_null_origin: bool) -> Result<(), String> {
    if !is_address(host) {
        return Err(format!("Host “{host}” is not allowed. Use localhost or an IP address."));
    }
    let Some(origin) = origin else { return Ok(()) };
    let page = origin.strip_prefix("http://").unwrap_or(origin);
    let same_machine = (is_address(page) && name_of(page) == name_of(host)) || (is_loopback(page) && is_loopback(host));
    match origin {
        _ if same_machine => Ok(()),
        "null" if allow_null_origin => Ok(()),
        "null" => Err("Local files and sandboxed frames can only read, and only with --allow-null-origin.".into()),
        _ => Err(format!("Cross-origin request from {origin} refused. Open the page at http://{host}/.")),
    }
}

/// Returns whether `origin` is that of a page which `host` served. A page from another port has another origin.
pub fn is_same_origin(host: &str, origin: Option<&str>) -> bool {
    origin.and_then(|origin| origin.strip_prefix("http://")) == Some(host)
}

/// Returns `host` without its port or IPv6 brackets.
fn name_of(host: &str) -> &str {
    match host.strip_prefix('[') {
        Some(rest) => rest.split(']').next().unwrap_or(""),
        None => host.split(':').next().unwrap_or(""),
    }
}

fn is_loopback(host: &str) -> bool {
    let name = name_of(host);
    name == "localhost" || name.parse::<IpAddr>().is_ok_and(|address| address.is_loopback())
}

fn is_address(host: &str) -> bool {
    is_loopback(host) || name_of(host).parse::<IpAddr>().is_ok()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn only_pages_from_the_same_machine_are_allowed() {
        let allows = |host, origin| check(host, origin, false).is_ok();
        assert!(allows("localhost:7001", None));
        assert!(allows("[::1]:7001", Some("http://localhost:7002")));
        assert!(allows("192.168.1.7:7001", Some("http://192.168.1.7:7001")));
        assert!(!allows("127.0.0.1:7001", Some("null")));
        assert!(!allows("localhost:7001", Some("https://example.org")));
        assert!(!allows("192.168.1.7:7001", Some("http://192.168.1.8")));
        assert!(!allows("example.org:7001", None));
    }
}
