const { Writable } = require("stream");

const slow = new Writable({ highWaterMark: 4, write: (chunk, encoding, done) => setTimeout(done, 2) });
for (const name of ["drain", "finish", "close"]) slow.on(name, () => console.log(name));
console.log(slow.write("ab"), slow.write("cd"));
slow.once("drain", () => slow.end("e"));
