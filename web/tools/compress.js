// @ts-check
// node compress.js WASM_SPLIT [--base BASE]… FILE…
// Compresses each wasm module to FILE.bin, and checks that the page's loader restores it. WASM_SPLIT is the tool with the LZMA encoder.
// Each BASE is a module that is part of the preset dictionary.
import { execFileSync } from "node:child_process";
import { readFileSync, writeFileSync } from "node:fs";
import { parseArgs } from "node:util";
import { decompress } from "../loader/lzma.js";
import { fromStreams } from "../loader/streams.js";
import { toStreams } from "./to-streams.js";

const { values, positionals } = parseArgs({ options: { base: { type: "string", multiple: true } }, allowPositionals: true });
const [tool, ...files] = positionals;

const dictionary = Buffer.concat((values.base ?? []).map((base) => toStreams(readFileSync(base))));
const dictionaryFile = `${files[0]}.dictionary`;
writeFileSync(dictionaryFile, dictionary);

for (const file of files) {
  const wasm = readFileSync(file);
  const output = `${file}.bin`;
  writeFileSync(output, toStreams(wasm));

  execFileSync(tool, ["lzma", output, output, ...(values.base ? [dictionaryFile] : [])], { stdio: "inherit" });
  if (!wasm.equals(fromStreams(decompress(readFileSync(output), dictionary)))) throw new Error(`the loader doesn't restore ${file}`);
}
