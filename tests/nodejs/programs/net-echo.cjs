const net = require("net");

const server = net.createServer((socket) => socket.on("data", (data) => socket.end(`echo ${data}`))).listen(0, "127.0.0.1", () => {
  const client = net.connect(server.address().port, "127.0.0.1", () => client.write("hello"));
  for (const name of ["connect", "data", "end", "close"]) client.setEncoding("utf8").on(name, (value) => console.log(name, value));
  client.on("close", () => server.close());
});
console.log(["10.0.0.1", "fe80::1", "::ffff:1.2.3.4", "1.2.3.256", "web"].map(net.isIP));
