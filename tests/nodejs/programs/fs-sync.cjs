const fs = require("fs");

fs.mkdirSync("data/logs", { recursive: true });
fs.writeFileSync("data/a", "one\n");
fs.appendFileSync("data/a", "two\n");
fs.copyFileSync("data/a", "data/logs/b");
fs.renameSync("data/a", "data/c");
fs.writeFileSync("data/binary", Buffer.from([0, 255, 128]));
fs.symlinkSync("c", "data/link");
console.log(fs.readdirSync("data", { recursive: true }), fs.readFileSync("data/link", "utf8"), fs.readFileSync("data/binary"));
console.log(fs.statSync("data/link").size, fs.readdirSync("data", { withFileTypes: true }).map((entry) => entry.isFile()));
fs.rmSync("data", { recursive: true });
console.log(fs.existsSync("data"));
