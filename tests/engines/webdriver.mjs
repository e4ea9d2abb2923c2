// @ts-check
// A small W3C WebDriver client. Playwright can't drive the Firefox and WebKit that Linux distributions ship.

import { spawn } from "node:child_process";
import { once } from "node:events";
import { createServer } from "node:net";
import { setTimeout as sleep } from "node:timers/promises";

/** How long to wait for a condition on a busy machine. */
const WAIT_MS = 90_000;
/** The key of an element reference in WebDriver's JSON. */
const ELEMENT = "element-6066-11e4-a52e-4f735466cecf";

/** The Enter key, for {@link Session.type}. */
export const ENTER = "\uE007";
/** @type {Record<string, string>} */
const KEYS = { Backspace: "\uE003", Control: "\uE009", Alt: "\uE00A", Escape: "\uE00C" };

/**
 * @typedef {object} Engine
 * @property {string} name
 * @property {string} driver The name of the WebDriver server's executable.
 * @property {string[]} [wrapper] A command that runs the server, such as a virtual display.
 * @property {object} capabilities
 * @property {string} [insecureHost] A name that this browser resolves to loopback without treating it as secure.
 */

/**
 * Calls `attempt` until it returns a truthy value, and returns that value. Errors count as failed attempts.
 * @template T
 * @param {string} what
 * @param {() => Promise<T>} attempt
 * @returns {Promise<NonNullable<T>>}
 */
export async function until(what, attempt) {
  const deadline = Date.now() + WAIT_MS;
  for (;;) {
    const { value, cause } = await attempt().then(
      (value) => ({ value, cause: undefined }),
      (cause) => ({ value: undefined, cause }),
    );
    if (value) return value;
    if (Date.now() > deadline) throw new Error(`timed out waiting for ${what}`, { cause });
    await sleep(200);
  }
}

async function freePort() {
  const server = createServer().listen(0, "127.0.0.1");
  await once(server, "listening");
  const { port } = /** @type {import("node:net").AddressInfo} */ (server.address());
  await once(server.close(), "close");
  return port;
}

/** One browser with a fresh profile. Elements are selected by XPath. */
export class Session {
  /**
   * Starts the engine's WebDriver server on loopback, and opens a browser.
   * @param {Engine} engine
   */
  static async start({ driver, wrapper = [], capabilities }) {
    const port = await freePort();
    const [command, ...args] = [...wrapper, driver, `--port=${port}`];
    // The server gets its own process group, so that `close` also stops the display and the browser.
    const session = new Session(spawn(command, args, { stdio: "ignore", detached: true }), `http://127.0.0.1:${port}`);
    try {
      await until(`${driver} to start`, () => session.send("GET", "/status"));
      const { sessionId } = await session.send("POST", "/session", { capabilities: { alwaysMatch: capabilities } });
      session.url += `/session/${sessionId}`;
      await session.send("POST", "/timeouts", { script: WAIT_MS });
      return session;
    } catch (error) {
      await session.close();
      throw error;
    }
  }

  /**
   * @param {import("node:child_process").ChildProcess} server
   * @param {string} url
   */
  constructor(server, url) {
    this.server = server;
    this.url = url;
  }

  /**
   * @param {string} method
   * @param {string} path
   * @param {object} [body]
   * @returns {Promise<any>}
   */
  async send(method, path, body) {
    const headers = { "Content-Type": "application/json" };
    const response = await fetch(this.url + path, { method, headers, body: body && JSON.stringify(body) });
    const { value } = await response.json();
    if (!response.ok) throw new Error(`${method} ${path}: ${value.error}: ${value.message}`);
    return value;
  }

  /**
   * Loads a page, even if its address differs from the current one only in the fragment.
   * @param {string} url
   */
  async open(url) {
    await this.send("POST", "/url", { url: "about:blank" });
    await this.send("POST", "/url", { url });
  }

  reload() {
    return this.send("POST", "/refresh", {});
  }

  /**
   * Runs a function in the page and returns its result.
   * @param {(...args: any[]) => unknown} script
   * @param {unknown[]} args
   */
  evaluate(script, ...args) {
    return this.send("POST", "/execute/sync", { script: `return (${script})(...arguments)`, args });
  }

  /**
   * Waits for an element, and returns its WebDriver path.
   * @param {string} xpath
   */
  find(xpath) {
    return until(xpath, () => this.#findNow(xpath));
  }

  /** @param {string} xpath */
  async #findNow(xpath) {
    const element = await this.send("POST", "/element", { using: "xpath", value: xpath });
    return `/element/${element[ELEMENT]}`;
  }

  /**
   * Clicks the first match that can be clicked, as soon as there is one.
   * @param {string} xpath
   */
  async click(xpath) {
    await until(`a click on ${xpath}`, async () => {
      for (const element of await this.send("POST", "/elements", { using: "xpath", value: xpath })) {
        if (!(await this.evaluate((node) => node.getClientRects().length, element))) continue;
        await this.send("POST", `/element/${element[ELEMENT]}/click`, {});
        return true;
      }
    });
  }

  /**
   * @param {string} xpath
   * @param {string} text
   */
  async type(xpath, text) {
    await this.send("POST", `${await this.find(xpath)}/value`, { text });
  }

  /**
   * Presses keys together in the focused element.
   * @param {string} chord Such as `Control+a`.
   */
  async press(chord) {
    const keys = chord.split("+").map((name) => KEYS[name] ?? name);
    const down = keys.map((value) => ({ type: "keyDown", value }));
    const up = keys.map((value) => ({ type: "keyUp", value })).reverse();
    await this.send("POST", "/actions", { actions: [{ type: "key", id: "keyboard", actions: [...down, ...up] }] });
  }

  /**
   * Returns an element's DOM property, once it isn't empty.
   * @param {string} xpath
   * @param {string} name
   * @returns {Promise<string>}
   */
  property(xpath, name) {
    return until(`${name} of ${xpath}`, async () => this.send("GET", `${await this.#findNow(xpath)}/property/${name}`));
  }

  async close() {
    await this.send("DELETE", "").catch(() => {});
    if (this.server.pid) process.kill(-this.server.pid);
  }
}
