// @ts-check
// node plan-modules.js FOLDER
// Reads the results of rehearse.js, profile-common.js and `wasm-split sizes`. Writes each module's functions as a line of
// FOLDER/groups.txt, and the modules that each visit needs to FOLDER/visits.json.

import { readFileSync, readdirSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { STORY_PREFIX } from "../loader/visit.js";
import { groupFunctions } from "./group-functions.js";

const SHARED = 0, SNAPSHOT = 1;
/** All scenes have the same budgets, so a byte counts most for the largest. The weight falls with this power of a scene's size. */
const SCENE_WEIGHT_MAX = 8, SCENE_WEIGHT_POWER = 6;
/** A new visitor waits for the first command's modules. */
const COMMAND_WEIGHT = 16;
/** The visit of the story with which most readers begin. */
const OPENING_STORY = `${STORY_PREFIX}story`;

const [folder] = process.argv.slice(2);
const read = (/** @type {string} */ name) => readFileSync(join(folder, name), "utf8");
/** @type {import("./group-functions.js").Profile[]} */
const profiles = readdirSync(folder).filter((name) => name.startsWith("profile-")).flatMap((name) => JSON.parse(read(name)));
// The result must not depend on how many processes wrote them.
profiles.sort((left, right) => (JSON.stringify(left.keys) < JSON.stringify(right.keys) ? -1 : 1));

// The shared module is all that the first screen runs. It also has the hot functions, because engines don't inline calls
// between modules. Without that, a large cluster starts about 15% more slowly.
const shared = new Set([...read("called.txt").split("\n").map(Number), ...profiles.flatMap(({ hot }) => hot ?? [])]);
const unshared = (/** @type {number[]} */ functions) => functions.filter((index) => !shared.has(index));
/** @type {number[]} */
const sizes = JSON.parse(read("sizes.json"));
const phases = [profiles.map(({ start }) => unshared(start)), profiles.map(({ all }) => unshared(all))];
const groups = [[...shared], [], ...groupFunctions(phases.flat(), phases.flatMap(weightsOf), sizes)];

/** @param {number[][]} lists One for each profile. */
function weightsOf(lists) {
  // A story does more than any scene and has no budget, so it must not make the scenes count less.
  const isScene = (/** @type {number} */ at) => profiles[at].keys.some((key) => key.startsWith("scene/") && !key.startsWith(STORY_PREFIX));
  const bytes = lists.map((list) => list.reduce((sum, index) => sum + sizes[index], 0));
  const largest = Math.max(...bytes.filter((_, at) => isScene(at)));
  return bytes.map((own, at) => {
    if (isScene(at)) return SCENE_WEIGHT_MAX * (own / largest) ** SCENE_WEIGHT_POWER;
    if (lists === phases[0] && profiles[at].keys.includes(OPENING_STORY)) return SCENE_WEIGHT_MAX;
    return lists === phases[0] && profiles[at].keys.includes("") ? COMMAND_WEIGHT : 1;
  });
}

/** @param {number[]} functions */
function modulesOf(functions) {
  const called = new Set(functions);
  return [...groups.keys()].filter((module) => groups[module].some((index) => called.has(index)));
}

/** @type {Record<string, object>} */
const visits = {};
for (const profile of profiles) {
  const start = profile.keys.includes("") ? [SHARED, SNAPSHOT] : modulesOf(profile.start);
  const later = [...new Set([profile.start, profile.all].flatMap(modulesOf))].filter((module) => !start.includes(module));
  for (const key of profile.keys) visits[key] = { start, later };

  // The playground's profile starts with its first command.
  if (profile.keys.includes("")) visits.command = { start: [...new Set([...start, ...modulesOf(profile.start)])], later: [] };
}

writeFileSync(join(folder, "groups.txt"), groups.map((functions) => `${functions.join(" ")}\n`).join(""));
writeFileSync(join(folder, "visits.json"), JSON.stringify(visits));
