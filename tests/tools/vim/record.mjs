// @ts-check
// Writes `recorded.json`: the text and the cursor that the installed Vim has after each case.
import { execFileSync } from "node:child_process";
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { CASES } from "./cases.mjs";
import { KEY } from "./editor.mjs";

/** The settings that the page's editor starts with. */
const DEFAULTS = "set nocp enc=utf-8 bs=2 ai et ts=2 sw=2 sts=-1\nfiletype plugin indent on";
const REPORT = ":call writefile([line('.') . ':' . col('.')] + getline(1, '$'), 'result')<CR>:q!<CR>";

const folder = mkdtempSync(join(tmpdir(), "orrery-vim-"));
const entries = CASES.map(({ name, path = "file", rc = "", text, keys }) => {
  const escaped = (keys + REPORT).replaceAll(/["\\]/g, "\\$&").replaceAll(KEY, (key) => (key.length > 1 ? `\\${key}` : key));
  writeFileSync(join(folder, path), `${text}\n`);
  writeFileSync(join(folder, "vimrc"), `${DEFAULTS}\n${rc}\ncall feedkeys("${escaped}", "t")\n`);
  execFileSync("vim", ["--not-a-term", "--noplugin", "-n", "-i", "NONE", "-u", "vimrc", path], { cwd: folder });

  const [cursor, ...lines] = readFileSync(join(folder, "result"), "utf8").slice(0, -1).split("\n");
  return `  ${JSON.stringify(name)}: ${JSON.stringify({ text: lines.join("\n"), cursor })}`;
});

rmSync(folder, { recursive: true });
writeFileSync(new URL("recorded.json", import.meta.url), `{\n${entries.join(",\n")}\n}\n`);
