const http = require("http");

const events = [];
const server = http.createServer((request, response) => {
  server.close(() => events.push("server closed"));
  for (const name of ["finish", "close"]) response.on(name, () => events.push(name));
  setTimeout(() => response.end(`listening: ${server.listening}\n`), 20);
});
server.listen(0, "127.0.0.1", () => http.get({ host: "127.0.0.1", port: server.address().port, agent: false }, (response) => response.pipe(process.stdout)));
process.on("exit", () => console.log(events));
