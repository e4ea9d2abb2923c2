const fs = require("fs");

fs.mkdirSync("node_modules/local/lib", { recursive: true });
fs.writeFileSync("node_modules/local/package.json", JSON.stringify({ exports: { import: "./lib/esm.js", require: "./lib/index.js" } }));
fs.writeFileSync("node_modules/local/lib/index.js", "\ufeffsloppy = 010;\r\nmodule.exports = sloppy; return // end");
fs.writeFileSync("node_modules/local/lib/esm.js", "#!/usr/bin/env node\nexport default 'detected';");
console.log(require("local"), require("./node_modules/local/lib"));
import("local").then((module) => console.log(module.default));
