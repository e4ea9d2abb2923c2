// @ts-check
// The three browser engines, each with its background connections turned off.

import { existsSync } from "node:fs";
import { delimiter, join } from "node:path";

const INSECURE_HOST = "orrery.test";

/**
 * Returns the path of the first of these programs that is on PATH.
 * @param {string[]} names
 */
export function which(...names) {
  const dirs = (process.env.PATH ?? "").split(delimiter);
  return names.flatMap((name) => dirs.map((dir) => join(dir, name))).find((path) => existsSync(path));
}

/** @type {import("./webdriver.mjs").Engine[]} */
export const ENGINES = [
  {
    name: "Chromium",
    driver: "chromedriver",
    insecureHost: INSECURE_HOST,
    capabilities: {
      "goog:chromeOptions": {
        args: [
          "--headless",
          "--window-size=1366,900",
          "--disable-gpu",
          "--disable-quic",
          "--no-first-run",
          "--disable-background-networking",
          "--disable-component-update",
          "--disable-sync",
          `--host-resolver-rules=MAP ${INSECURE_HOST} 127.0.0.1, MAP * ~NOTFOUND, EXCLUDE 127.0.0.1`,
          ...(process.getuid?.() === 0 ? ["--no-sandbox"] : []),
        ],
      },
    },
  },
  {
    name: "Firefox",
    driver: "geckodriver",
    insecureHost: INSECURE_HOST,
    capabilities: {
      "moz:firefoxOptions": {
        args: ["-headless", "-width=1366", "-height=900"],
        // geckodriver turns off updates and telemetry. Resolving every name to loopback stops the rest.
        prefs: { "network.dns.native-is-localhost": true, "network.trr.mode": 5, "network.proxy.type": 0 },
      },
    },
  },
  {
    name: "WebKit",
    driver: "WebKitWebDriver",
    // WebKitGTK has no headless mode.
    wrapper: process.env.DISPLAY ? [] : ["xvfb-run", "--auto-servernum", "--server-args=-screen 0 1440x1000x24"],
    capabilities: { "webkitgtk:browserOptions": { args: ["--automation", "--geometry=1366x900"] } },
  },
];
