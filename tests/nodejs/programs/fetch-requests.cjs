const serve = require("./support/serve.cjs");

serve(serve.echo, async (url) => {
  for (const [path, body] of [["/text", "é"], ["/form", new URLSearchParams({ a: "b c" })], ["/moved", "lost"], ["/missing"]]) {
    const response = await fetch(url + path, { method: "POST", body });
    console.log(response.ok, response.statusText, response.redirected, response.headers.get("Content-Type"), await response.json());
  }
  await fetch(`${url}/slow`, { signal: AbortSignal.timeout(50) }).catch((error) => console.log(error.name, error.message));
  await fetch("undefined/path").catch((error) => console.log(error.message));
});
