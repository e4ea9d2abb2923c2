// The stages that a deck steps through.

import assert from "node:assert/strict";
import { test } from "node:test";
import { parseStageCounts, stageNames } from "../../web/embed/stage-names.js";

const check = (attribute, address, expected) => assert.equal(stageNames(parseStageCounts(attribute), address).join(" "), expected);

test("a scene's stages are listed step by step", () => check(" 2 1\n2 ", "#scene/labels", "1/1 1/2 2/1 3/1 3/2"));

test("the list starts at the stage of the address", () => {
  check("2 1 2", "#scene/13.abc.x/2", "2/1 3/1 3/2");
  check("2 1 2", "#scene/9/3/2", "3/2");
});

test("an address past the end starts at the nearest stage", () => {
  check("2 2", "#scene/9/7", "2/1 2/2");
  check("2 2", "#scene/9/1/7", "1/2 2/1 2/2");
});

test("a missing or invalid attribute gives no stages", () => {
  for (const attribute of [null, "", "two", "2 0", "2,1", "-1", "99999999999"]) check(attribute, "#scene/13.abc.x", "");
});
