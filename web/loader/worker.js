// Starts the simulator in its worker, with the compiled binary and the data files that the page fetched for it.
// The page also starts this script to decompress modules. The build inlines the decoder.
import { imports, start } from "./worker.js";
import { Linker } from "./linker.js";
import { ModuleDecoder } from "./module-decoder.js";

/** Only the simulator waits for a file until it arrives. The page repeats a decompression that fails. */
const moduleDecoder = new ModuleDecoder((url) => new Uint8Array(fetchNow(url, "arraybuffer", Boolean(started))));

/** Decompresses the next chunk of a download. After the last one comes `null`, and the page gets the module. */
function unpackChunk({ file, source, chunk }) {
  const wasm = moduleDecoder.write(file, source, chunk);
  if (wasm) postMessage({ file, wasm }, [wasm.buffer]);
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
 * without a required file, so that is retried until it arrives, unless the site no longer has it. */
function fetchNow(url, responseType, isRequired) {
  for (let attempt = 1; ; attempt++) {
    const request = new XMLHttpRequest();
    request.open("GET", url, false);
    request.responseType = responseType;
    // The browser may have cached a refusal.
    if (attempt > 1) request.setRequestHeader("Cache-Control", "no-cache");
    try {
      request.send();
    } catch {
      // A network error leaves the status at 0.
    }
    if (request.status === 200) {
      if (attempt > ATTEMPTS) postMessage({ Download: "Done" });
      return request.response;
    }
    if (attempt >= ATTEMPTS && [404, 410].includes(request.status)) {
      postMessage({ gone: { url, isRequired } });
      // Going on would change the run, so wait until the page ends this worker. See `deployment.js`.
      while (isRequired) sleep(RETRY_MS);
      return undefined;
    }
    if (attempt === ATTEMPTS) postMessage({ Download: isRequired ? "Retrying" : "Failed" });
    if (attempt === ATTEMPTS && !isRequired) return undefined;
    sleep(RETRY_MS);
  }
}

/** Only a release has modules to link. */
let linker;

/** Returns the text of a lazily loaded file, or `undefined` if this build has none of that name. */
function lateFile({ texts, folder, hashes, fetched = {} }, name, isRequired) {
  if (typeof fetched[name] === "string") return fetched[name];
  if (!Object.hasOwn(texts ?? hashes, name)) return undefined;
  return texts ? texts[name] : fetchNow(`${folder}${name}.${hashes[name]}.yaml`, "text", isRequired);
}

async function begin({ module, texts, late, expects, modules }) {
  const fetchModule = (url) => new WebAssembly.Module(moduleDecoder.decode({ url, bases: [modules[0].url] }, moduleDecoder.fetchFile(url)));
  const instance = await WebAssembly.instantiate(module, imports());
  if (modules?.length > 1) linker = new Linker(module, instance, modules, fetchModule);

  globalThis.texts = linker ? linker.texts : texts;
  globalThis.expects = expects;
  globalThis.late = (name, isRequired) => lateFile(late, name, isRequired);
  start(instance, module);
}

let started;
// This listener comes before the simulator's own, which must not see the loader's messages.
addEventListener("message", (event) => {
  const { loader } = event.data;
  if (!loader) return;
  event.stopImmediatePropagation();
  if ("chunk" in loader) return unpackChunk(loader);
  started = (started ? started.then(() => linker?.add(loader)) : begin(loader)).catch(reportError);
});
