// Reading a dropped folder: a file that the browser can't open is reported, and costs no other file.

import assert from "node:assert/strict";
import { test } from "node:test";
import { readFolder } from "../../web/editor/folder-files.js";

const entry = (fullPath, fields) => ({ fullPath, name: fullPath.split("/").pop(), ...fields });
const file = (path, text) => entry(path, { isFile: true, file: (resolve) => resolve(new File([text], path)) });
const brokenLink = (path) => entry(path, { isFile: true, file: (_, reject) => reject(new Error("not found")) });

function directory(path, children) {
  const batches = [children];
  return entry(path, { createReader: () => ({ readEntries: (resolve) => resolve(batches.shift() ?? []) }) });
}

test("the files after an unreadable one are read too", async () => {
  const children = [file("/shop/a.yaml", "a"), brokenLink("/shop/link"), directory("/shop/k8s", [file("/shop/k8s/b.yaml", "b")])];
  const { folder, unreadable } = await readFolder([directory("/shop", children)]);

  assert.deepEqual(folder, { name: "shop", files: [["a.yaml", "a"], ["k8s/b.yaml", "b"]] });
  assert.deepEqual(unreadable, ["shop/link"]);
});
