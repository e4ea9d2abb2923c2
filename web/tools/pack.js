// node pack.js FOLDER OUT
// Leaves each file of a folder compressed as well as it goes, as OUT/NAME.br and OUT/NAME.gz, unless it is there already.
import { mkdir, readdir, readFile, stat, writeFile } from "node:fs/promises";
import { join } from "node:path";
import { promisify } from "node:util";
import { brotliCompress, constants, gzip } from "node:zlib";

const [from, out] = process.argv.slice(2);
const WAYS = {
  br: (content) => promisify(brotliCompress)(content, { params: { [constants.BROTLI_PARAM_LGWIN]: constants.BROTLI_MAX_WINDOW_BITS } }),
  gz: (content) => promisify(gzip)(content, { level: 9 }),
};

const changed = (file) => stat(file).then(({ mtimeMs }) => mtimeMs, () => 0);

async function pack(name) {
  const file = join(from, name);
  for (const [ending, way] of Object.entries(WAYS)) {
    const packed = join(out, `${name}.${ending}`);
    if ((await changed(packed)) <= (await changed(file))) await writeFile(packed, await way(await readFile(file)));
  }
}

await mkdir(out, { recursive: true });
const files = (await readdir(from, { withFileTypes: true })).filter((entry) => entry.isFile());
await Promise.all(files.map(({ name }) => pack(name)));
