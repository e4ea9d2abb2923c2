// @ts-check
// Slidev merges this into the configuration of a deck that has this package as an addon. It adds Orrery's page at `orrery/`.
import { join, resolve } from "node:path";
import sirv from "sirv";
import { copySite, siteDirectory } from "./index.js";
import { onlyFilesIn } from "./server.js";

const FOLDER = "orrery";

/**
 * The parts of Vite's configuration and development server that the plugin uses.
 * @typedef {{base: string, root: string, build: {outDir: string}}} Config
 * @typedef {{config: Config, middlewares: {use(path: string, handler: import("./server.js").Handler): void}}} Server
 */

function orreryPage() {
  let outDir = "";

  return {
    name: "orrery-page",

    /** @param {Config} config */
    configResolved({ root, build }) {
      outDir = resolve(root, build.outDir);
    },

    /**
     * A copy in `public/` wouldn't do, because Vite answers a request for a folder with the deck.
     * @param {Server} server
     */
    configureServer({ config, middlewares }) {
      middlewares.use(`${config.base}${FOLDER}`, onlyFilesIn(siteDirectory, sirv(siteDirectory, { etag: true })));
    },

    writeBundle() {
      copySite(join(outDir, FOLDER));
    },
  };
}

export default { plugins: [orreryPage()] };
