// Starts the simulator in its worker, with the compiled binary and the data files that the page fetched for it.
// The page also starts this script to decompress a module. The build inlines the decoder.
import { imports, start } from "./worker.js";
import { decompress } from "./lzma.js";
import { fromStreams } from "./streams.js";

const WASM_MAGIC = 0x0061736d;
/** Returns a module's bytes. The test server may send a module that is already decompressed. */
const unpack = (packed) =>
  new DataView(packed).getUint32(0) === WASM_MAGIC ? new Uint8Array(packed) : fromStreams(decompress(new Uint8Array(packed)));

/** How often a lesson is requested before its download counts as failed. */
const ATTEMPTS = 2;
const RETRY_MS = 1_000;

/** Blocks the worker. Without cross-origin isolation, only a wasm memory provides a buffer to wait on. */
function sleep(ms) {
  const end = Date.now() + ms;
  try {
    Atomics.wait(new Int32Array(new WebAssembly.Memory({ initial: 1, maximum: 1, shared: true }).buffer), 0, 0, ms);
  } catch {
    while (Date.now() < end);
  }
}

/** Fetches a file while the simulator waits. Only the worker blocks; the page stays responsive. The simulator can't continue
 * without a required file, so that is retried until it arrives. */
function fetchNow(url, responseType, isRequired) {
  for (let attempt = 1; ; attempt++) {
    const request = new XMLHttpRequest();
    request.open("GET", url, false);
    request.responseType = responseType;
    try {
      request.send();
    } catch {
      // A network error leaves the status at 0.
    }
    if (request.status === 200) {
      if (attempt > ATTEMPTS) postMessage({ Download: "Done" });
      return request.response;
    }
    if (request.status === 404 && !isRequired) return undefined;
    if (attempt === ATTEMPTS) postMessage({ Download: isRequired ? "Retrying" : "Failed" });
    if (attempt === ATTEMPTS && !isRequired) return undefined;
    sleep(RETRY_MS);
  }
}

let first;
let linked;

/** Links the second module, whose functions fill their slots in the first module's table. */
function link(rest) {
  linked ??= new WebAssembly.Instance(rest, { first });
}

/** The imports that fill those slots until then: each loads the second module and repeats the call. */
function placeholders(url) {
  const placeholder = (_, slot) => (...values) => {
    if (!linked) link(new WebAssembly.Module(unpack(fetchNow(url, "arraybuffer", true))));
    return first.table.get(parseInt(slot, 36))(...values);
  };
  return new Proxy({}, { get: placeholder });
}

async function begin({ module, texts, late, expects, rest }) {
  globalThis.texts = texts;
  globalThis.expects = expects;
  globalThis.late = (name, isRequired) => (typeof late === "string" ? fetchNow(`${late}${name}.yaml`, "text", isRequired) : late[`${name}.yaml`]);
  const instance = await WebAssembly.instantiate(module, { ...imports(), late: placeholders(rest.url) });
  first = instance.exports;
  if (rest.module) link(rest.module);
  start(instance, module);
}

let started;
// This listener comes before the simulator's own, which must not see the loader's messages.
addEventListener("message", (event) => {
  const { loader } = event.data;
  if (!loader) return;
  event.stopImmediatePropagation();
  if (loader.packed) {
    const wasm = unpack(loader.packed);
    return postMessage(wasm, [wasm.buffer]);
  }
  started = (started ? started.then(() => link(loader.rest)) : begin(loader)).catch(reportError);
});
