// @ts-check
// Which modules the loader downloads for an address.

import assert from "node:assert/strict";
import { test } from "node:test";
import { planVisit, visitOf } from "../../web/loader/visit.js";

/** @type {[address: string, page: string, worker: string, startsLater?: boolean][]} */
const CASES = [
  ["", "link", "link"],
  ["#scene/labels.", "scene/labels", "scene/labels"],
  ["#scene/9/1/1", "scene/9", "scene/9"],
  ["#scene/9/1/2", "scene/9", "scene/9", true],
  ["?embed&bare#scene/9", "scene/9", "scene/9", true],
  ["#cluster/pod/2/3", "link", "scene/pod", true],
  ["?embed&bare#scene/13.abc.xyz/1/1", "scene/guide-story", "scene/guide-story"],
  ["?embed&bare#scene/13.abc.xyz/2/1", "scene/guide-story", "scene/guide-story", true],
  ["#cluster/13.abc.xyz/2/1", "link", "scene/guide-story", true],
  ["#lesson/job/2", "lesson/job", "lesson/job"],
  ["?embed", "scene", ""],
  ["?embed&terminal", "link", "link"],
];

for (const [address, page, worker, startsLater = false] of CASES) {
  test(`the visit of "${address}"`, () => {
    assert.deepEqual(planVisit(new URL(address, "https://site.example/"), false, { story: "c.xyz" }), { page, worker, startsLater });
  });
}

test("an unknown visit gets the modules of a more general one", () => {
  const manifest = { modules: [], visits: { scene: { start: [0], later: [1] }, link: { start: [0, 2], later: [] } } };
  assert.deepEqual(visitOf(manifest, "scene/own"), manifest.visits.scene);
  assert.deepEqual(visitOf(manifest, "scene/own", true), { start: [0, 1], later: [] });
  assert.deepEqual(visitOf(manifest, "lesson/job"), manifest.visits.link);
});
