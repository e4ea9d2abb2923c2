// @ts-check
import { readFileSync } from "node:fs";
import js from "@eslint/js";
import globals from "globals";

/** @type {string[]} Files that predate the linter. Don't add to this list. */
const unchecked = JSON.parse(readFileSync(new URL("web/tools/unchecked.json", import.meta.url), "utf8"));

export default [
  { ignores: ["target/", "dist/", ...unchecked] },
  js.configs.recommended,
  // Tests run in Node and also pass functions to the page, so both sets of globals apply.
  { languageOptions: { globals: { ...globals.node, ...globals.browser } } },
  { rules: { eqeqeq: "error", "no-var": "error", "prefer-const": "error" } },
];
