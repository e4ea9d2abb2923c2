const { once } = require("events");

let closed;
require("./support/serve.cjs")((request, response) => (closed = once(response, "close")), async (url) => {
  const request = require("http").get(url, { timeout: 500 });
  await once(request, "timeout");
  const [error] = await once(request.destroy(), "error");
  await closed;
  console.log(error.code, error.message);
});
