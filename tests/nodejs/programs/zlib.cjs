const zlib = require("zlib");

console.log(zlib.inflateSync(zlib.deflateSync("abc".repeat(9))).toString());
zlib.gunzip("plain text", (error) => {
  console.log(error.code);
  require("stream").Readable.from(["through ", "streams\n"]).pipe(zlib.createGzip()).pipe(zlib.createGunzip()).pipe(process.stdout);
});
