// In the page that is one file: answers the start script from what the file holds, where that would fetch.
(() => {
  const missing = ["DecompressionStream", "WebAssembly", "Worker"].find((name) => !(name in globalThis));
  if (missing) document.querySelector("#still strong").textContent = `This browser cannot open Orrery from a file: it has no ${missing}.`;

  // The page empties its body when it starts.
  const held = new Map(Array.from(document.querySelectorAll("script[data-name]"), (one) => [one.dataset.name, one.textContent]));
  const nameOf = (address) => String(address).split("/").pop();

  const fetch = async (address) => {
    const packed = held.get(nameOf(address));
    if (packed === undefined) return new Response(undefined, { status: 404 });
    const bytes = Uint8Array.from(atob(packed), (letter) => letter.charCodeAt(0));
    return new Response(new Blob([bytes]).stream().pipeThrough(new DecompressionStream("gzip")));
  };

  const address = URL.createObjectURL(new Blob([JSON.parse(held.get("worker"))], { type: "text/javascript" }));
  const licenses = URL.createObjectURL(new Blob([JSON.parse(held.get("licenses"))], { type: "text/plain;charset=utf-8" }));
  globalThis.orreryInside = { fetch, licenses, late: JSON.parse(held.get("late")), worker: () => new Worker(address) };
})();
