//! Opens a file or folder from an address, and sends the worker's requests for downloads.
//!
//! `web/storage/remote.js` does the downloads. The page's URL changes to `#from/ADDRESS` only once
//! the file has opened, so a refusal or a failure leaves the running cluster as it is.

use i18n::t;
use protocol::{Command, FetchRequest, FetchResult, RemoteFile};
use wasm_bindgen::JsValue;
use wasm_bindgen::closure::Closure;
use yew::prelude::*;

use crate::page::Bus;
use crate::platform::js::{global_function, property};
use crate::platform::query;
use crate::runs::saved_runs::JsRecord;

/// How a request of `remote.js` has ended.
#[derive(Debug, PartialEq, Eq)]
pub enum Outcome {
    /// The result has the file.
    Done,
    /// The user has to allow the host first.
    NeedsConsent,
    /// The server has answered with this error status.
    Status(u32),
    /// Any other problem, with its word in the message `web-remote-error`.
    Failed(String),
}

impl Outcome {
    /// Reads the outcome from a result of the script.
    pub fn of(result: &JsRecord) -> Outcome {
        let state = result.text("state");
        match state.as_str() {
            "done" => Outcome::Done,
            "ask" => Outcome::NeedsConsent,
            "status" => Outcome::Status(result.number("status") as u32),
            _ => Outcome::Failed(state),
        }
    }
}

/// Sends the worker the course of this tab or site, if there is one.
pub fn load_course(bus: &Bus) {
    let bus = bus.clone();
    call("course", &[], move |result| {
        if Outcome::of(&result) == Outcome::Done {
            open(&bus, "", &result);
        }
    });
}

/// Keeps the last download as this tab's course, now that the worker has recognized it as one.
pub fn keep_course() {
    call("keepCourse", &[], drop);
}

/// Sends a request of the worker, after asking the user about a new host. `notify` gets a message
/// every few seconds while the request waits for a retry.
pub fn fetch(request: &FetchRequest, notify: Callback<String>, reply: Callback<FetchResult>) {
    let url = request.url.clone();
    if query::is_figure() {
        return reply.emit(FetchResult { url, error: Some("off".into()), bytes: Vec::new() });
    }

    // Only the script knows which host it will contact.
    let host = "{host}";
    let question = [
        t!("web-remote-consent-title", host),
        t!("web-remote-consent", host),
        t!("web-remote-allow", host),
        t!("web-clusters-cancel").into(),
    ];
    let question: js_sys::Array = question.into_iter().map(JsValue::from).collect();

    let arguments = [
        url.as_str().into(),
        request.bytes_max.into(),
        request.is_immutable.into(),
        question.into(),
    ];
    let on_wait = move |wait| notify.emit(wait_text(&wait));
    call_with_retries("fetchFile", &arguments, on_wait, move |result| {
        reply.emit(FetchResult { url, error: error_code(&result), bytes: bytes_of(&result) });
    });
}

/// Returns a failure in the form that saved runs contain, which `DownloadError::from_code` reads.
fn error_code(result: &JsRecord) -> Option<String> {
    let word = match Outcome::of(result) {
        Outcome::Done => return None,
        Outcome::Status(status) => return Some(status.to_string()),
        Outcome::NeedsConsent => "ask".into(),
        Outcome::Failed(word) => word,
    };
    Some(match minutes_to_wait(result) {
        Some(minutes) => format!("{word}-{minutes}"),
        None => word,
    })
}

/// Returns the wait that a host has stated with its refusal.
pub fn minutes_to_wait(result: &JsRecord) -> Option<u16> {
    let minutes = (result.number("seconds") / 60.0).ceil() as u16;
    (minutes > 0).then_some(minutes)
}

/// Returns the message about a request that waits for a retry.
pub fn wait_text(wait: &JsRecord) -> String {
    let state = wait.text("state");
    let host = wait.text("host");
    t!("web-remote-waiting", state, host, seconds = wait.number("seconds") as u32)
}

fn bytes_of(result: &JsRecord) -> Vec<u8> {
    js_sys::Uint8Array::new(&property(&result.0, "bytes")).to_vec()
}

/// Sends the worker what was downloaded from an address.
pub fn open(bus: &Bus, address: &str, result: &JsRecord) {
    bus.send.emit(Command::Open(RemoteFile {
        address: address.into(),
        url: result.text("url"),
        bytes: bytes_of(result),
    }));
}

/// Calls a function of `remote.js` whose last parameter is an `OnWait`.
pub fn call_with_retries(
    name: &str,
    args: &[JsValue],
    on_wait: impl Fn(JsRecord) + 'static,
    done: impl FnOnce(JsRecord) + 'static,
) {
    let on_wait = Closure::<dyn Fn(JsValue)>::new(move |wait| on_wait(JsRecord(wait)));
    let args = [args, &[on_wait.as_ref().clone()]].concat();
    call(name, &args, move |result| {
        drop(on_wait);
        done(result);
    });
}

/// Calls a function of `remote.js` through `orreryRemote`, which `web/loader/start.js` defines.
pub fn call(name: &str, args: &[JsValue], done: impl FnOnce(JsRecord) + 'static) {
    let done: Box<dyn FnOnce(JsValue)> = Box::new(move |result| done(JsRecord(result)));
    if let Some(remote) = global_function("orreryRemote") {
        let args: js_sys::Array = args.iter().collect();
        // The function reports its failures to `done`.
        let _ = remote.call3(&JsValue::NULL, &name.into(), &args, &Closure::once_into_js(done));
    }
}
