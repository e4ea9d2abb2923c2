// Starts the simulator in its worker, with the compiled binary and the data files that the page fetched for it.
// The page also starts this script to decompress a module. The build inlines the decoder.
import { imports, start } from "./worker.js";
import { Decompressor } from "./lzma.js";
import { fromStreams } from "./streams.js";

const WASM_MAGIC = 0x0061736d;
/** The test server may send a module that is already decompressed. */
const isWasm = (bytes) => bytes.length >= 4 && new DataView(bytes.buffer, bytes.byteOffset).getUint32(0) === WASM_MAGIC;

/** Returns the module in a downloaded file. */
function unpack(file) {
  if (isWasm(file)) return file;
  const decompressor = new Decompressor();
  decompressor.write(file);
  return fromStreams(decompressor.finish());
}

const chunks = [];
const chunkDecompressor = new Decompressor();

/** Decompresses the next chunk of the page's download. After the last one comes `null`, and the page gets the module. */
function unpackChunk(chunk) {
  if (chunk) {
    chunks.push(chunk);
    if (!isWasm(chunks[0])) chunkDecompressor.write(chunk);
  } else {
    const wasm = isWasm(chunks[0]) ? concatenated(chunks) : fromStreams(chunkDecompressor.finish());
    postMessage(wasm, [wasm.buffer]);
  }
}

function concatenated(parts) {
  const bytes = new Uint8Array(parts.reduce((sum, part) => sum + part.length, 0));
  let offset = 0;
  for (const part of parts) {
    bytes.set(part, offset);
    offset += part.length;
  }
  return bytes;
}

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
    if (!linked) link(new WebAssembly.Module(unpack(new Uint8Array(fetchNow(url, "arraybuffer", true)))));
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
  if ("chunk" in loader) return unpackChunk(loader.chunk);
  started = (started ? started.then(() => link(loader.rest)) : begin(loader)).catch(reportError);
});
