// Starts the simulator in its worker, with the compiled binary and the data files that the page fetched for it.
import { imports, start } from "./worker.js";

/** Fetches a file while the simulator waits. Only the worker blocks; the page stays responsive. */
function fetchNow(url, responseType) {
  const request = new XMLHttpRequest();
  request.open("GET", url, false);
  request.responseType = responseType;
  request.send();
  return request.status === 200 ? request.response : undefined;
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
    if (!linked) {
      const bytes = fetchNow(url, "arraybuffer");
      if (!bytes) throw new Error(`${url} could not be downloaded`);
      link(new WebAssembly.Module(bytes));
    }
    return first.table.get(parseInt(slot, 36))(...values);
  };
  return new Proxy({}, { get: placeholder });
}

async function begin({ module, texts, late, expects, rest }) {
  globalThis.texts = texts;
  globalThis.expects = expects;
  globalThis.late = (name) => (typeof late === "string" ? fetchNow(`${late}${name}.yaml`, "text") : late[`${name}.yaml`]);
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
  started = (started ? started.then(() => link(loader.rest)) : begin(loader)).catch(reportError);
});
