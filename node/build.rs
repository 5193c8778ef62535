//! Locates the page to embed.
//!
//! `embedded-page` is a symbolic link to the repository's `gossip-workshop.html`. `cargo package` replaces the link
//! with the page. Where Git cannot create links, as on Windows by default, it writes the target's path into the file.

fn main() -> std::io::Result<()> {
    let content = std::fs::read_to_string("embedded-page")?;
    let page = if content.starts_with("../") { content.trim() } else { "embedded-page" };
    println!("cargo::rerun-if-changed=embedded-page");
    println!("cargo::rustc-env=EMBEDDED_PAGE={page}");
    Ok(())
}
