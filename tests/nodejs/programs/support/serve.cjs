/** Serves `handler` while `client` runs with the server's URL. */
module.exports = function serve(handler, client) {
  const server = require("http").createServer(handler).listen(0, "127.0.0.1", async () => {
    await client(`http://127.0.0.1:${server.address().port}`);
    server.close();
    server.closeAllConnections();
  });
};

module.exports.echo = (request, response) => {
  if (request.url === "/moved") return response.writeHead(302, { Location: "/here" }).end();
  if (request.url === "/slow") return;

  let body = "";
  request.on("data", (chunk) => (body += chunk)).on("end", () => {
    response.writeHead(request.url === "/missing" ? 404 : 200, { "Content-Type": "application/json" });
    response.end(JSON.stringify({ method: request.method, url: request.url, type: request.headers["content-type"], body }));
  });
};
