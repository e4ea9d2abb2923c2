// @ts-check
// Reloads open pages after a rebuild, for `cargo xtask play --watch`. The server adds the script, so `dist/` doesn't contain it.

import { existsSync, readFileSync } from "node:fs";
import { join } from "node:path";

/**
 * The page asks for the current build once a second. An open event stream per tab would use up the browser's six connections.
 * The script is a file, because the Content-Security-Policy forbids inline scripts.
 */
const SCRIPT = `
const build = new URL(import.meta.url).searchParams.get("build");
const timer = setInterval(async () => {
  const response = await fetch("live-reload.txt").catch(() => undefined);
  if (!response?.ok || (await response.text()) === build) return;
  clearInterval(timer);
  location.reload();
}, 1000);
`;

const WAITING_PAGE = "<!doctype html><head><title>Orrery</title></head>Orrery is being built. This page reloads when it's ready.";

export class LiveReload {
  #build = crypto.randomUUID();
  #indexFile;

  /** @param {string} directory The built page. */
  constructor(directory) {
    this.#indexFile = join(directory, "index.html");
  }

  /** Makes every open page reload. */
  reloadPages() {
    this.#build = crypto.randomUUID();
  }

  /**
   * Returns the file at `path`, if live reloading adds or changes it.
   * @param {string} path
   * @returns {{ type: string, text: string } | undefined}
   */
  file(path) {
    if (path === "/live-reload.txt") return { type: "text/plain", text: this.#build };
    if (path === "/live-reload.js") return { type: "text/javascript", text: SCRIPT };
    if (path !== "/" && path !== "/index.html") return undefined;

    const page = existsSync(this.#indexFile) ? readFileSync(this.#indexFile, "utf8") : WAITING_PAGE;
    const script = `<script type="module" src="./live-reload.js?build=${this.#build}"></script>`;
    return { type: "text/html;charset=utf-8", text: page.replace("</head>", `${script}\n</head>`) };
  }
}
