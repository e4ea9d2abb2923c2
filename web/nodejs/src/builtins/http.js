// @ts-check
// The `http` module. The runtime exchanges parsed messages with it, so there's no HTTP parser.
//
// Known deviations:
// - A request is sent when its body is complete. A server sees each one as a new connection.
// - There are no upgrades, trailers or informational responses.

import { callable } from "../core/index.js";
import { Agent, globalAgent } from "./http/agent.js";
import { ClientRequest, clientFunctions } from "./http/client.js";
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
  globalAgent: globalAgent(Agent),
  /** @param {any[]} args */
  createServer: (...args) => new Server(...args),
  _clientFunctions: clientFunctions,
  _globalAgent: globalAgent,
};

export default Object.assign(http, clientFunctions(http));
