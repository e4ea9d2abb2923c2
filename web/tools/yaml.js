// @ts-check
// The YAML parser of the build's scripts and the tests. Every build of the page installs it for Node.js programs.

import { createRequire } from "node:module";

export const { load, loadAll } = createRequire(new URL("../nodejs/", import.meta.url))("js-yaml");
