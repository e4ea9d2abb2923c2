// @ts-check
// node compress.js WASM_SPLIT FILE
// Compresses a wasm module in place, and checks that the page's loader restores it. WASM_SPLIT is the tool with the LZMA encoder.
import { execFileSync } from "node:child_process";
import { readFileSync, writeFileSync } from "node:fs";
import { decompress } from "../loader/lzma.js";
import { fromStreams } from "../loader/streams.js";
import { toStreams } from "./to-streams.js";

const [tool, file] = process.argv.slice(2);
const wasm = readFileSync(file);
writeFileSync(file, toStreams(wasm));
execFileSync(tool, ["lzma", file, file], { stdio: "inherit" });
if (!wasm.equals(fromStreams(decompress(readFileSync(file))))) throw new Error(`the loader doesn't restore ${file}`);
