// Each program comes in two halves, the page and the model: one that begins, and the rest, which loads behind it.

/** Starts a program with its first half, by the `init` of its script. Where it calls a function of the rest before that
 * has arrived, it fetches the rest from `address` and waits; `early` is the rest where that came first. What is returned
 * takes the rest once it is compiled. */
async function begin(init, module, address, early) {
  let first;
  let joined = false;
  /** Makes one program of both halves: the functions of the rest take their places in the table of the first. */
  const join = (rest) => {
    if (rest && !joined) joined = new WebAssembly.Instance(rest, { first });
  };
  const joinNow = () => {
    if (early) return join(early);
    const request = new XMLHttpRequest();
    request.open("GET", address, false);
    // A page that waits gets text only: this one has a character for each byte.
    request.overrideMimeType("text/plain; charset=x-user-defined");
    request.send();
    if (request.status !== 200) throw new Error(`${address} did not arrive: ${request.status}`);
    join(new WebAssembly.Module(Uint8Array.from(request.responseText, (byte) => byte.charCodeAt(0))));
  };
  /** By its place in the table, what stands for a function of the rest until that is there. */
  const stand = (_, place) => (...values) => {
    if (!joined) joinNow();
    return first.table.get(parseInt(place, 36))(...values);
  };
  const { instantiate } = WebAssembly;
  WebAssembly.instantiate = async (module, imports) => {
    WebAssembly.instantiate = instantiate;
    const instance = await instantiate(module, { ...imports, late: new Proxy({}, { get: stand }) });
    first = instance.exports;
    return instance;
  };
  await init({ module_or_path: module });
  return join;
}

