const routes = {
  "/plain": (request, response) => response.end("é"),
  "/head": (request, response) => response.writeHead(418, { "Set-Cookie": ["a=1", "b=2"] }).end("tea"),
  "/empty": (request, response) => response.writeHead(204).end("dropped"),
  "/pipe": (request, response) => request.pipe(response),
  "/late": (request, response) => {
    response.write("started, ");
    try {
      response.setHeader("Late", "1");
    } catch (error) {
      setTimeout(() => response.end(error.code), 5);
    }
  },
};
const requests = [...Object.keys(routes), { method: "PUT", path: "/pipe", body: "sent back" }];
require("./support/visit.cjs")((request, response) => routes[request.url](request, response), requests, ["content-length", "transfer-encoding", "set-cookie"]);
