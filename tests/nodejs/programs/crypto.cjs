const { createHash, createHmac, randomBytes, randomInt, randomUUID } = require("crypto");

for (const name of ["md5", "sha1", "SHA-256", "sha512"]) console.log(createHash(name).update("é").update(Buffer.from([255])).digest("hex"));
for (const name of ["sha256", "sha384"]) console.log(["key", "k".repeat(200)].map((key) => createHmac(name, key).update("text").digest("base64url")));
console.log(randomBytes(8).length, randomInt(3, 4), randomUUID()[14], crypto.randomUUID() === randomUUID());
require("stream").Readable.from(["a", "b"]).pipe(createHash("md5")).on("data", console.log);
