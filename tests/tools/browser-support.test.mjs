// The page's scripts and styles use none of these features, which Chrome 111, Firefox 121 or Safari 16.4 lacks.

import assert from "node:assert/strict";
import { readdirSync, readFileSync } from "node:fs";
import { test } from "node:test";

const FOLDERS = ["browser", "editor", "editor/vim", "embed", "loader", "storage", "styles"];

const NEWER_FEATURES = {
  ".js": {
    "the Popover API": /popover/i,
    "newer static methods": /\b((Object|Map)\.groupBy|Promise\.(withResolvers|try)|Array\.fromAsync|URL\.(canParse|parse)|AbortSignal\.any|RegExp\.escape|Response\.json)\(/,
    "Set methods": /\.(union|intersection|difference|isSubsetOf|isSupersetOf)\(/,
    "iterator helpers": /\.(keys|values|entries)\(\)\.(map|filter|find|some|every|reduce|toArray)\(/,
    "newer instance methods": /\.(checkVisibility|startViewTransition|toWellFormed|toBase64|bytes)\(/,
    "idle callbacks": /\brequestIdleCallback\(/,
  },
  ".css": {
    nesting: /&/,
    "newer at-rules": /@(scope|starting-style)\b/,
    "newer functions": /\b(light-dark|anchor)\(|\(from /,
    "the Popover API": /:popover-open/,
    // Older browsers drop the whole declaration.
    "alternative text for content, without a fallback": /(?<!content: [^;]+; )content: [^;]+ \/ "/,
    "user-select, without Safari's prefix": /(?<!-webkit-user-select: \w+; |-webkit-)user-select:/,
  },
};

for (const [extension, features] of Object.entries(NEWER_FEATURES)) {
  test(`the ${extension} files work in the oldest supported browsers`, () => {
    const paths = FOLDERS.flatMap((folder) => readdirSync(`web/${folder}`).map((name) => `web/${folder}/${name}`));
    const checked = paths.filter((path) => path.endsWith(extension));
    assert.ok(checked.length > 0);

    const uses = checked.flatMap((path) => {
      const text = readFileSync(path, "utf8");
      return Object.keys(features).filter((name) => features[name].test(text)).map((name) => `${path}: ${name}`);
    });
    assert.deepEqual(uses, []);
  });
}
