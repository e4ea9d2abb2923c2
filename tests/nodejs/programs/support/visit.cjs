const http = require("http");

/** Serves `handler`, sends each request to it, and prints the responses. */
module.exports = async function visit(handler, requests, shownHeaders = ["content-type", "content-length"]) {
  const server = http.createServer(handler);
  await new Promise((resolve) => server.listen(0, "127.0.0.1", resolve));

  for (const request of requests) {
    const { body, ...options } = typeof request === "string" ? { path: request } : request;
    const response = await new Promise((resolve) => http.request({ host: "127.0.0.1", port: server.address().port, ...options }, resolve).end(body));
    let text = "";
    for await (const chunk of response) text += chunk;
    console.log(options.path, response.statusCode, JSON.stringify([...shownHeaders.map((name) => response.headers[name]), text]));
  }
  server.close();
};
