// node pack.js FOLDER OUT
// Leaves each file of a folder compressed as well as it goes, as OUT/NAME.br and OUT/NAME.gz, unless it is there already.
import { existsSync } from "node:fs";
import { mkdir, readdir, readFile, stat, writeFile } from "node:fs/promises";
import { dirname, join, relative } from "node:path";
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
  await mkdir(dirname(join(out, name)), { recursive: true });
  for (const [ending, way] of Object.entries(WAYS)) {
    const packed = join(out, `${name}.${ending}`);
    if ((await changed(packed)) <= (await changed(file))) await writeFile(packed, await way(await readFile(file)));
  }
}

for (const folder of ["", "guide", "embed", "stills"].filter((folder) => existsSync(join(from, folder)))) {
  const entries = await readdir(join(from, folder), { withFileTypes: true, recursive: folder === "guide" });
  await Promise.all(entries.filter((entry) => entry.isFile()).map(({ parentPath, name }) => pack(relative(from, join(parentPath, name)))));
}
