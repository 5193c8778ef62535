//! Finds browsers for the tests, and installs missing ones if that needs no password.

use crate::shell::{Result, Shell, ask, run};
use crate::tools;
use std::path::PathBuf;

/// The places in which to look for a browser, and the package that provides it.
struct Browser {
    /// The environment variable that holds the browser's path. Users can set it, and the test scripts read it.
    variable: &'static str,
    programs: &'static [&'static str],
    /// The browser's path on macOS.
    application: &'static str,
    /// The browser's possible paths on Windows, relative to one of [`WINDOWS_FOLDERS`].
    windows: &'static [&'static str],
    debian_package: &'static str,
}

/// The environment variables that name the folders where Windows installs programs.
const WINDOWS_FOLDERS: [&str; 3] = ["ProgramFiles", "ProgramFiles(x86)", "LOCALAPPDATA"];

const CHROMIUM: Browser = Browser {
    variable: "CHROMIUM",
    programs: &["chromium", "chromium-browser", "google-chrome", "google-chrome-stable", "chrome"],
    application: "/Applications/Google Chrome.app/Contents/MacOS/Google Chrome",
    windows: &[
        r"Google\Chrome\Application\chrome.exe",
        r"Chromium\Application\chrome.exe",
        r"Microsoft\Edge\Application\msedge.exe",
    ],
    debian_package: "chromium",
};

const HEADLESS_SHELL: Browser = Browser {
    programs: &["chromium-headless-shell", "chrome-headless-shell"],
    application: "",
    windows: &[],
    debian_package: "chromium-headless-shell",
    ..CHROMIUM
};

const FIREFOX: Browser = Browser {
    variable: "FIREFOX",
    programs: &["firefox-esr", "firefox"],
    application: "/Applications/Firefox.app/Contents/MacOS/firefox",
    windows: &[r"Mozilla Firefox\firefox.exe"],
    debian_package: "firefox-esr",
};

/// Returns Chromium's path. If there is none, installs Playwright's own copy and returns `None`.
pub fn chromium(shell: &Shell) -> Result<Option<PathBuf>> {
    // Ubuntu's package would only install the snap.
    let installed = if is_ubuntu() { find(shell, &CHROMIUM) } else { find_or_install(shell, &CHROMIUM) };
    if let Some(found) = installed {
        return Ok(Some(found));
    }
    let mut download = shell.node("node_modules/@playwright/test/cli.js");
    run(download.args(["install", "chromium"]))
        .map_err(|problem| format!("{problem}; install Chromium or Chrome, or set CHROMIUM to its path"))?;
    // Servers and containers often lack the libraries. `--with-deps` would run apt before every test, and may prompt.
    if shell.find("apt-get").is_some() {
        println!("If Chromium does not start, install its libraries with `npx playwright install-deps chromium`.");
    }
    Ok(None)
}

/// Returns whether the system is Ubuntu, or derived from it.
fn is_ubuntu() -> bool {
    let release = std::fs::read_to_string("/etc/os-release").unwrap_or_default();
    release.lines().any(|line| line.starts_with("ID") && line.contains("ubuntu"))
}

/// Like [`chromium`], but prefers the build without a user interface. The full browser draws its own toolbar for every
/// test, which takes longer than loading the page.
pub fn headless_chromium(shell: &Shell) -> Result<Option<PathBuf>> {
    match find_or_install_headless(shell) {
        Some(found) => Ok(Some(found)),
        None => chromium(shell),
    }
}

fn find_or_install_headless(shell: &Shell) -> Option<PathBuf> {
    let find_either = || find(shell, &HEADLESS_SHELL).or_else(|| find(shell, &CHROMIUM));
    tools::find_or_install(shell, &[HEADLESS_SHELL.debian_package], find_either)
}

/// Installs the missing browsers from Debian's packages. A step that still lacks its browser reports that itself.
pub fn install_all(shell: &Shell) {
    firefox(shell);
    has_webkit(shell);
    find_or_install_headless(shell);
}

/// Returns Firefox's path, after installing Firefox if necessary and possible.
pub fn firefox(shell: &Shell) -> Option<PathBuf> {
    find_or_install(shell, &FIREFOX)
}

/// Returns whether WebKitGTK's driver and a virtual display are available.
pub fn has_webkit(shell: &Shell) -> bool {
    let find_both = || shell.find("WebKitWebDriver").and(shell.find("Xvfb"));
    // Newer releases of Ubuntu use the second name.
    let drivers = ["webkit2gtk-driver", "webkitgtk-webdriver"];
    drivers.into_iter().any(|driver| tools::find_or_install(shell, &[driver, "xvfb"], find_both).is_some())
}

fn find_or_install(shell: &Shell, browser: &Browser) -> Option<PathBuf> {
    tools::find_or_install(shell, &[browser.debian_package], || find(shell, browser))
}

/// Returns the first path at which `browser` really runs. Some systems ship a stub that only prints installation
/// advice.
fn find(shell: &Shell, browser: &Browser) -> Option<PathBuf> {
    let named = std::env::var_os(browser.variable).map(PathBuf::from);
    let installed = browser.programs.iter().filter_map(|program| shell.find(program));
    let folders = WINDOWS_FOLDERS.into_iter().filter_map(std::env::var_os).map(PathBuf::from);
    let on_windows = folders.flat_map(|folder| browser.windows.iter().map(move |file| folder.join(file)));
    // On Windows, `chrome --version` opens a window instead of printing.
    let works = |path: &PathBuf| match cfg!(windows) {
        true => path.is_file(),
        false => ask(shell.command(&path.to_string_lossy()).arg("--version")).is_some_and(|version| !is_snap(&version)),
    };
    named.into_iter().chain(installed).chain([PathBuf::from(browser.application)]).chain(on_windows).find(works)
}

/// Returns whether the output of `--version` is that of Chromium's snap. A snap has a private temporary folder, from
/// which Playwright cannot collect downloads. Its path does not tell, because `chromium-browser` is a wrapper script.
fn is_snap(version: &str) -> bool {
    version.split_whitespace().any(|word| word == "snap")
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_snap_is_recognized_by_its_version() {
        assert!(is_snap("Chromium 120.0.6099.71 snap"));
        assert!(!is_snap("Chromium 120.0.6099.71 built on Debian 12.4, running on Debian 12.4"));
    }
}
