// @ts-check
// The `http` module. The runtime exchanges parsed messages with it, so there's no HTTP parser.
//
// Known deviations:
// - Each request has its own connection, and its body is sent when it's complete.
// - There are no upgrades, trailers or informational responses.

import { callable } from "../core/index.js";
import { Agent, ClientRequest, clientFunctions } from "./http/client.js";
import constants from "./http/constants.json" with { type: "json" };
import { IncomingMessage } from "./http/incoming.js";
import { OutgoingMessage, validateHeaderName, validateHeaderValue } from "./http/outgoing.js";
import { Server, ServerResponse } from "./http/server.js";

const http = {
  ...constants,
  Agent: callable(Agent),
  Server: callable(Server),
  ClientRequest,
  IncomingMessage,
  OutgoingMessage,
  ServerResponse,
  validateHeaderName,
  validateHeaderValue,
  maxHeaderSize: 16384,
  globalAgent: new Agent({ keepAlive: true }),
  /** @param {any[]} args */
  createServer: (...args) => new Server(...args),
  _clientFunctions: clientFunctions,
};

export default Object.assign(http, clientFunctions(http));
