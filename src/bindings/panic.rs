//! Reports Rust panics, which JavaScript would otherwise see only as `RuntimeError: unreachable`.

use wasm_bindgen::prelude::*;

#[wasm_bindgen]
extern "C" {
    #[wasm_bindgen(catch, js_namespace = globalThis, js_name = onGossipWorkshopPanic)]
    fn notify_host(report: &str) -> Result<(), JsValue>;
}

/// Makes a panic log its message, file and line to the console, and pass them to `onGossipWorkshopPanic`.
///
/// Start functions share one namespace with those of the crates that build on this one, hence the long name.
#[wasm_bindgen(start, private)]
fn install_gossip_workshop_panic_hook() {
    // Such a crate may have installed a hook of its own.
    let previous = std::panic::take_hook();
    std::panic::set_hook(Box::new(move |panic| {
        let report = panic.to_string();
        web_sys::console::error_1(&JsValue::from_str(&report));
        // The page's worker defines the function, but other hosts need not.
        let _ = notify_host(&report);
        previous(panic);
    }));
}
