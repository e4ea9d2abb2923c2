import { once } from "node:events";
import http from "node:http";
import net from "node:net";

const server = http.Server().listen(0, "127.0.0.1");
await once(server, "listening");
const { port } = server.address();
const show = ([error]) => console.log(error.errno, error.message.replace(port, "PORT"));

show(await once(net.createServer().listen(port, "127.0.0.1"), "error"));
await once(server.close(), "close");
show(await once(net.connect(port, "127.0.0.1"), "error"));
show(await once(http.get(`http://127.0.0.1:${port}`), "error"));
await fetch(`http://127.0.0.1:${port}`).catch((error) => console.log(String(error), error.cause.code));
