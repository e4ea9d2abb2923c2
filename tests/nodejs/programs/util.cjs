const util = require("util");
const path = require("path");

console.log(util.parseArgs({ args: ["-n", "shop", "get"], options: { namespace: { type: "string", short: "n" } }, allowPositionals: true }));
console.log(util.isDeepStrictEqual([new Set([1])], [new Set([1])]), structuredClone({ at: new Date(0), map: new Map([[1, [2]]]) }));
console.log(path.join("/a/", "../b"), path.parse("/etc/app.conf"));
util.promisify(util.callbackify(async (value) => value * 2))(21).then(console.log);
