// @ts-check
// The `net` module, for TCP.
//
// Known deviation: the simulated network carries messages, so a server sees each message of a client as one connection.

import { callable } from "../core/index.js";
import { isIP, isIPv4, isIPv6 } from "./net/addresses.js";
import { Server } from "./net/server.js";
import { Socket } from "./net/socket.js";

/** @param {any[]} args */
const connect = (...args) => new Socket(typeof args[0] === "object" ? args[0] : {}).connect(...args);
/** @param {any[]} args */
const createServer = (...args) => new Server(...args);

export default {
  Server: callable(Server),
  Socket: callable(Socket),
  Stream: Socket,
  connect,
  createConnection: connect,
  createServer,
  isIP,
  isIPv4,
  isIPv6,
};
