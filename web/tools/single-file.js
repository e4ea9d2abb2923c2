// node single-file.js DIST OUT
// Packs the page into one file that opens from a disk: everything is inside, as a browser fetches nothing for a file.
import { readdirSync, readFileSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { fileURLToPath } from "node:url";
import { gzipSync } from "node:zlib";
import { buildSync } from "esbuild";

const [dist, out] = process.argv.slice(2);
const POLICY =
  "default-src 'none'; script-src 'unsafe-inline' 'wasm-unsafe-eval' data: blob:; worker-src blob:; " +
  "style-src 'unsafe-inline'; img-src data: blob:; base-uri 'none'; form-action 'none'";

const names = readdirSync(dist);
const read = (name) => readFileSync(join(dist, name));
const text = (name) => read(name).toString();

/** The one file of a kind: `web-` and its hash. */
function find(kind, end) {
  const found = names.filter((name) => name.startsWith(`${kind}-`) && name.length === kind.length + 17 + end.length && name.endsWith(end));
  if (found.length !== 1) throw new Error(`${dist} has ${found.length} files ${kind}-….${end} where one was expected`);
  return found[0];
}

/** A script with all that it imports. */
function bundle(name, format) {
  const { outputFiles } = buildSync({
    entryPoints: [join(dist, name)], bundle: true, write: false, minify: true, format, target: "es2022", legalComments: "inline", logLevel: "error",
  });
  return outputFiles[0].text;
}

/** A text that cannot end the element it stands in. */
const inline = (value) => JSON.stringify(value).replaceAll("<", "\\u003c");
const held = (name, content) => `<script type="text/plain" data-name="${name}">${content}</script>\n`;
const packed = names.filter((name) => /\.(wasm|bin|ftl|woff2)$/.test(name) || name.startsWith("texts-"));
const late = names.find((name) => name.startsWith("late-"));
const texts = readdirSync(join(dist, late)).map((name) => [name.replace(/\.\w+\.yaml$/, ""), text(join(late, name))]);
const scripts = [find("web", ".js"), find("editor", ".js"), find("sandbox", ".js"), find("runs", ".js"), find("remote", ".js")].map((name) => {
  return [`./${name}`, `data:text/javascript;charset=utf-8;base64,${Buffer.from(bundle(name, "esm")).toString("base64")}`];
});
const start = text(find("start", ".js"));
if (start.includes("</script")) throw new Error("the start script would end its element");

const inside = [
  ...packed.map((name) => held(name, gzipSync(read(name), { level: 9 }).toString("base64"))),
  held("late", inline(Object.fromEntries(texts))),
  held("licenses", inline(text("licenses.txt"))),
  held("worker", inline(bundle(find("worker-start", ".js"), "iife"))),
  `<script>${readFileSync(fileURLToPath(new URL("../loader/inside.js", import.meta.url)))}</script>\n`,
  `<script type="importmap">${inline({ imports: Object.fromEntries(scripts) })}</script>\n`,
  `<script type="module">${start}</script>\n`,
];

/** Puts what a tag of the page refers to in its place. What installs the page is of no use to a file. */
function own(tag, kind, name) {
  if (name.endsWith(".css")) return `<style>${text(name)}</style>`;
  if (kind === "icon") return `<link rel="icon" href="data:image/svg+xml;base64,${read(name).toString("base64")}">`;
  return "";
}

const page = text("index.html")
  .replace(/(http-equiv="Content-Security-Policy" content=)"[^"]*"/, (_, before) => `${before}"${POLICY}"`)
  .replace(/<link rel="([\w-]+)" [^>]*href="\.\/([^"]+)">/g, own)
  .replace(/<a href="guide\/story\/">.*\n/, "")
  .replace(/<script type="module" src="[^"]*"><\/script>\n/, "")
  .replace("</body>", () => `${inside.join("")}</body>`);
const outside = /(?:src|href)="(?!data:|#)[^"]*"/.exec(page.replace(/<script[\s\S]*?<\/script>/g, ""));
if (outside) throw new Error(`the page still refers to ${outside[0]}`);
writeFileSync(out, page);
