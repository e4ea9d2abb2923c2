// node rehearse.js FOLDER
// Runs a first visit and writes the worker functions that it calls to FOLDER/called.txt. FOLDER holds the page, the
// instrumented worker and their bindings.
// The page is the real one, on a document that is never painted; only we move the clock, so the same binaries always
// give the same lists.
import { readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { pathToFileURL } from "node:url";
import { Window } from "happy-dom";

const [folder] = process.argv.slice(2);
const scripts = ["web.js", "worker.js"].map((name) => join(folder, name));
const [PAGE, WORKER] = [0, 1];
const VISIT_MS = 30_000;
/** One visit goes on, at a low frame rate, for as long as the other modules can take on a slow connection. Periodic work
 * that first runs after a minute or two would otherwise stop the cluster until then. */
const [LONG_VISIT_MS, SLOW_FRAME_MS] = [180_000, 200];
const SIZE_MS = 8_000;
const FRAME_MS = 2;
/** The time that passes whenever the clock is read. Slower machines take other paths. */
const PACES_MS = [0.01, 1, 8, 32];
const VISITS = PACES_MS.map((pace, index) => ({ pace, visitMs: index === 0 ? LONG_VISIT_MS : VISIT_MS }));
/** What the stage measures, one after the other: on a desk, above an open terminal, on a telephone. */
const SIZES = [{ w: 900, h: 480 }, { w: 900, h: 240 }, { w: 390, h: 300 }];

const modules = ["web_bg.wasm", "instrumented.wasm"].map((name) => new WebAssembly.Module(readFileSync(join(folder, name))));
const turn = globalThis.setImmediate;

/** A visit on a machine of this pace; returns what both binaries export. */
async function visit({ pace, visitMs }) {
  let now = 0;
  let count = 0;
  let size = SIZES[0];
  const waiting = [];
  const later = (call, ms = 0) => {
    waiting.push({ at: now + ms, turn: ++count, call });
    return count;
  };
  const forget = (turn) => {
    const at = waiting.findIndex((one) => one.turn === turn);
    if (at >= 0) waiting.splice(at, 1);
  };
  const send = (to, data, ms) => later(() => to().onmessage({ data: structuredClone(data) }), ms);

  /** The worker as the page sees it, and the ends of a channel by which the worker calls itself: the page comes first. */
  class Worker {
    postMessage = (data) => send(() => globalThis, data);
  }
  class MessageChannel {
    port1 = { postMessage: (data) => send(() => this.port2, data, 1) };
    port2 = { postMessage: (data) => send(() => this.port1, data, 1) };
  }
  /** Tells when the stage has another size. */
  class ResizeObserver {
    constructor(measure) {
      this.measure = measure;
    }
    observe() {
      SIZES.forEach((_, at) => later(this.measure, at * SIZE_MS));
    }
    disconnect() {}
  }

  // Scripts keep their program, so each visit has its own.
  const programs = await Promise.all(scripts.map((script) => import(`${pathToFileURL(script)}?${pace}`)));
  const exports = [];
  const begin = (at) => (exports[at] = programs[at].initSync({ module: modules[at] }));
  const page = new Window();
  const model = new Worker();
  const classes = ["CSSStyleSheet", "Document", "Element", "Event", "HTMLElement", "HTMLInputElement", "HTMLSelectElement", "HTMLTextAreaElement", "Node"];
  const world = {
    ...Object.fromEntries(classes.map((name) => [name, page[name]])),
    Window: { [Symbol.hasInstance]: (object) => object === globalThis },
    document: page.document,
    location: { search: "", hash: "" },
    localStorage: { getItem: () => null, setItem() {} },
    matchMedia: () => ({ matches: false }),
    addEventListener() {},
    removeEventListener() {},
    requestAnimationFrame: (draw) => later(() => draw(now), now < VISIT_MS ? FRAME_MS : SLOW_FRAME_MS),
    performance: { now: () => (now += pace) },
    setTimeout: later,
    clearTimeout: forget,
    ResizeObserver,
    Worker,
    orreryIsComplete: () => true,
    orreryRequestModule() {},
    orreryWorker() {
      later(() => begin(WORKER));
      return model;
    },
    MessageChannel,
    postMessage(data) {
      send(() => model, data);
    },
    late(name) {
      throw new Error(`a first visit reads ${name}, which comes late`);
    },
  };
  for (const [name, value] of Object.entries(world)) {
    Object.defineProperty(globalThis, name, { value, configurable: true, writable: true });
  }
  Object.defineProperties(page.HTMLElement.prototype, {
    clientWidth: { get: () => size.w, configurable: true },
    clientHeight: { get: () => size.h, configurable: true },
  });
  begin(PAGE);
  SIZES.forEach((next, at) => later(() => (size = next), at * SIZE_MS));
  while (now < visitMs) {
    // What waits for promises comes before what waits for time.
    await new Promise((resolve) => turn(resolve));
    const next = waiting.reduce((one, other) => (other.at < one.at || (other.at === one.at && other.turn < one.turn) ? other : one));
    forget(next.turn);
    now = Math.max(now, next.at);
    next.call();
  }
  if (page.document.querySelectorAll("[data-key^='pod/']").length === 0) throw new Error("the page shows no pod");
  return exports;
}

const called = new Set();
for (const plan of VISITS) {
  const marks = (await visit(plan))[WORKER];
  const names = Object.keys(marks).filter((name) => name.startsWith("called ") && marks[name].value !== 0);
  names.forEach((name) => called.add(name.slice("called ".length)));
}
writeFileSync(join(folder, "called.txt"), [...called].join("\n"));
