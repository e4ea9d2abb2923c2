import { readFile } from "fs/promises";
import { createRequire } from "node:module";
import * as path from "node:path";
import { fileURLToPath } from "node:url";
import increment, { count } from "./support/counter.mjs";
import serve, { echo } from "./support/serve.cjs";
import settings from "./support/settings.json" with { type: "json" };

increment();
console.log(count, settings, serve.echo === echo, typeof require, path.basename(fileURLToPath(import.meta.url)));
console.log(await readFile(new URL("support/settings.json", import.meta.url), "utf8"), createRequire(import.meta.url)("./support/settings"));
