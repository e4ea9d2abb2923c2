// @ts-check
// The `https` module. The runtime verifies the simulated certificates, and nothing is encrypted.

import { builtin, callable, limit } from "../core/index.js";

const http = builtin("http");

class Agent extends http.Agent {
  protocol = "https:";
  defaultPort = 443;

  /** @param {object} [options] */
  constructor(options) {
    super(options);
  }
}

class Server extends http.Server {
  /**
   * @param {any} [options]
   * @param {Function} [listener]
   */
  constructor(options = {}, listener) {
    super(options, listener);
    for (const name of ["pfx", "requestCert", "SNICallback"]) {
      if (options[name]) throw limit(`the TLS option ${name}`);
    }
    this._protocol = { http: true, cert: [options.cert].flat().join("\n") };
  }

  setSecureContext() {
    throw limit("https.Server.setSecureContext");
  }
}

const https = {
  Agent: callable(Agent),
  Server: callable(Server),
  globalAgent: http._globalAgent(Agent),
  /** @param {any[]} args */
  createServer: (...args) => new Server(...args),
};

export default Object.assign(https, http._clientFunctions(https));
