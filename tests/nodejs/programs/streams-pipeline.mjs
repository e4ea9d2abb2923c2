import fs from "node:fs";
import { Readable, Transform } from "node:stream";
import { pipeline } from "node:stream/promises";

const upperCase = new Transform({ transform: (chunk, encoding, done) => done(null, String(chunk).toUpperCase()) });
await pipeline(Readable.from(["one ", "two ", "three"]), upperCase, fs.createWriteStream("words"));
console.log(await fs.createReadStream("words", { encoding: "utf8", highWaterMark: 4, start: 1 }).toArray());
await pipeline(fs.createReadStream("absent"), fs.createWriteStream("words")).catch((error) => console.log(error.code));
