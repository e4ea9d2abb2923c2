//! The web worker: connects a [`session::Host`] to the browser's messages, timers and clock.

#[cfg(any(target_arch = "wasm32", test))]
mod allocator;

use std::cell::{Cell, RefCell};

use protocol::{Command, Message};
use scenario::Report;
use serde::{Deserialize, Serialize};
use session::{CrashRecord, Host, Next};
use wasm_bindgen::JsCast;
use wasm_bindgen::JsValue;
use wasm_bindgen::closure::Closure;
use web_sys::{DedicatedWorkerGlobalScope, MessageChannel, MessageEvent, MessagePort};

thread_local! {
    /// The version comes with the data files, so that an edit elsewhere doesn't relink the worker.
    static VERSION: Cell<&'static str> = const { Cell::new("") };
    static HOST: RefCell<Host> = RefCell::new(Host::new(VERSION.get()).with_downloads().with_stored_files());
    static RECORD: RefCell<CrashRecord> = RefCell::default();
    static SCHEDULER: RefCell<Option<Scheduler>> = const { RefCell::new(None) };
    static CRASHED: Cell<bool> = const { Cell::new(false) };
}

#[cfg(target_arch = "wasm32")]
#[global_allocator]
static ALLOCATOR: allocator::SizeClasses<talc::wasm::WasmDynamicTalc> =
    allocator::SizeClasses::new(talc::wasm::new_wasm_dynamic_allocator());

/// The handles and callbacks that schedule the next tick.
struct Scheduler {
    scope: DedicatedWorkerGlobalScope,
    /// Posting a message to this port schedules a tick sooner than any timer can.
    wake: MessagePort,
    /// Identifies the latest scheduled tick. Earlier ones are ignored.
    turn: u32,
    _echo: MessagePort,
    _onwake: Closure<dyn FnMut(MessageEvent)>,
    _oncommand: Closure<dyn FnMut(MessageEvent)>,
}

fn main() {
    let scope: DedicatedWorkerGlobalScope = js_sys::global().unchecked_into();
    std::panic::set_hook(Box::new(|info| report(&info.to_string())));
    if let Some(texts) = texts(&scope)
        && let Err(error) = provide(&texts)
    {
        return report(&error);
    }
    lessons::fetch_with(|name| fetch_asset(name, false));
    assets::fetch_with(|name| fetch_asset(name, true));
    guest_web::install(&guest_web::WebEngine { read: |name| fetch_asset(name, true) });
    let Ok(channel) = MessageChannel::new() else { return };
    let (wake, echo) = (channel.port1(), channel.port2());
    let onwake = Closure::new(|event: MessageEvent| {
        tick(event.data().as_f64().unwrap_or(0.0) as u32);
    });
    echo.set_onmessage(Some(onwake.as_ref().unchecked_ref()));
    let oncommand = Closure::new(|event: MessageEvent| command(&event));
    scope.set_onmessage(Some(oncommand.as_ref().unchecked_ref()));
    SCHEDULER.set(Some(Scheduler {
        scope,
        wake,
        turn: 0,
        _echo: echo,
        _onwake: onwake,
        _oncommand: oncommand,
    }));
    // Benchmarks read the memory's size from here. Setting a global property can't fail.
    let _ = js_sys::Reflect::set(&js_sys::global(), &"memory".into(), &wasm_bindgen::memory());
    send(&Message::Loaded { build: VERSION.get().into() });
    // The loader script sets this on a first visit, unless the snapshot has the default cluster.
    let expects = js_sys::Reflect::get(&js_sys::global(), &"expects".into());
    if expects.is_ok_and(|expects| expects.is_truthy()) {
        HOST.with_borrow_mut(Host::expect);
        schedule_tick(Next::Now);
    }
}

/// Starts the default cluster. A release build calls this instead of `main`, and makes the resulting
/// memory that of every new worker. So this must not call JavaScript.
#[cfg(target_arch = "wasm32")]
#[wasm_bindgen::prelude::wasm_bindgen]
pub fn prepare_snapshot(texts: String) {
    ALLOCATOR.clears_freed_blocks.set(true);
    provide(&texts).expect("the build passes its own bundle");
    drop(texts);

    HOST.with_borrow_mut(Host::preload);
    ALLOCATOR.clears_freed_blocks.set(false);
}

/// Installs the bundle of data files, and takes the version from it.
fn provide(texts: &str) -> Result<(), String> {
    assets::provide(texts)?;
    VERSION.set(assets::text(assets::VERSION));
    Ok(())
}

/// Returns the data files for [`assets`] that the loader script downloaded, unless they are part of
/// the snapshot.
fn texts(scope: &DedicatedWorkerGlobalScope) -> Option<String> {
    js_sys::Reflect::get(scope, &"texts".into()).ok()?.as_string()
}

/// Fetches a lesson or another lazily loaded file through the loader script, blocking until it
/// arrives. The loader retries a required file for as long as it takes.
fn fetch_asset(name: &str, is_required: bool) -> Option<String> {
    let fetch = js_sys::Reflect::get(&js_sys::global(), &"late".into()).ok()?;
    let fetch = fetch.dyn_ref::<js_sys::Function>()?;
    fetch.call2(&JsValue::NULL, &name.into(), &is_required.into()).ok()?.as_string()
}

fn command(event: &MessageEvent) {
    if CRASHED.get() {
        return;
    }
    let command = match Command::deserialize(serde_wasm_bindgen::Deserializer::from(event.data())) {
        Ok(command) => command,
        Err(error) => {
            return report(&format!("the worker received an unknown command: {error}"));
        }
    };
    if let Command::Editor(question) = command {
        return send(&HOST.with_borrow_mut(|host| host.answer(question)));
    }
    if let Command::PreviewScene(request) = command {
        return session::preview_scene(&request, &mut |answer| {
            send(&Message::ScenePreview(answer))
        });
    }
    let messages = HOST.with_borrow_mut(|host| {
        RECORD.with_borrow_mut(|record| record.before(host, &command));
        host.handle(command, &now, &memory);
        RECORD.with_borrow_mut(|record| record.after(host));
        host.take()
    });
    messages.iter().for_each(send);
    schedule_tick(Next::Now);
}

fn tick(turn: u32) {
    let is_current = SCHEDULER.with_borrow(|scheduler| {
        scheduler.as_ref().is_some_and(|scheduler| scheduler.turn == turn)
    });
    if CRASHED.get() || !is_current {
        return;
    }
    let (next, messages) = HOST.with_borrow_mut(|host| {
        let next = host.slice(&now);
        RECORD.with_borrow_mut(|record| record.after(host));
        (next, host.take())
    });
    messages.iter().for_each(send);
    schedule_tick(next);
}

/// Schedules the next tick, canceling any earlier one.
fn schedule_tick(next: Next) {
    SCHEDULER.with_borrow_mut(|scheduler| {
        let Some(scheduler) = scheduler else { return };
        scheduler.turn = scheduler.turn.wrapping_add(1);
        let turn = scheduler.turn;
        // Neither call can fail in a running worker.
        match next {
            Next::Now => {
                let _ = scheduler.wake.post_message(&JsValue::from_f64(f64::from(turn)));
            }
            Next::In(pause) => {
                let call = Closure::once_into_js(move || tick(turn));
                let call = call.unchecked_ref();
                let _ = scheduler
                    .scope
                    .set_timeout_with_callback_and_timeout_and_arguments_0(call, pause);
            }
            Next::Never => {}
        }
    });
}

fn send(message: &Message) {
    let Ok(value) = message.serialize(&serde_wasm_bindgen::Serializer::new()) else {
        return report("a message for the page could not be serialized");
    };
    let scope: DedicatedWorkerGlobalScope = js_sys::global().unchecked_into();
    // Structured cloning of plain data can't fail.
    let _ = scope.post_message(&value);
}

/// Sends the page a crash report that can replay the run. The worker does nothing afterward.
fn report(message: &str) {
    if CRASHED.replace(true) {
        return;
    }
    // The borrow fails only if the panic happened while updating the record.
    let report =
        RECORD.with(|record| record.try_borrow().map(|r| r.report(VERSION.get(), message)));
    let report = report.unwrap_or_else(|_| Report { message: message.into(), ..Report::default() });
    let (seed, log) = (report.seed.clone(), report.write());
    send(&Message::Crashed { message: report.message, seed, log });
}

/// Returns the wall-clock time in milliseconds.
fn now() -> f64 {
    let scope: DedicatedWorkerGlobalScope = js_sys::global().unchecked_into();
    scope.performance().map_or(0.0, |performance| performance.now())
}

/// Returns the size of the wasm memory in bytes, which never shrinks.
fn memory() -> f64 {
    #[cfg(target_arch = "wasm32")]
    return core::arch::wasm32::memory_size(0) as f64 * 65_536.0;
    #[cfg(not(target_arch = "wasm32"))]
    0.0
}
