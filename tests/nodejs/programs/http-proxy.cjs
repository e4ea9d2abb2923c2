const http = require("http");
const serve = require("./support/serve.cjs");

serve(serve.echo, (upstream) => require("./support/visit.cjs")((request, response) => {
  const { method, headers } = request;
  request.pipe(http.request(upstream + request.url, { method, headers }, (answer) => answer.pipe(response.writeHead(answer.statusCode, answer.headers))));
}, ["/missing", { method: "POST", path: "/orders", body: "tea" }]));
