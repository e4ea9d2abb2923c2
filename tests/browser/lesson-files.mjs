// Reads titles, headings and quiz answers from the current lesson files, so that rewording a lesson doesn't break a test.

import assert from "node:assert/strict";
import { existsSync, readFileSync } from "node:fs";
import { load } from "../../web/tools/yaml.js";

const CONTENT = new URL("../../content/", import.meta.url);

/**
 * Returns the heading of a step, and the text of the correct option if it has a quiz.
 * @param {{ text?: string, quiz?: { options: string[], answer: number } }} step
 * @returns {{ heading?: string, answer?: string }}
 */
function step({ text = "", quiz }) {
  const heading = /^# (.+)$/m.exec(text)?.[1];
  return quiz ? { heading, answer: quiz.options[quiz.answer].replaceAll("`", "") } : { heading };
}

/**
 * Returns the title and the steps of a built-in lesson or incident.
 * @param {string} name
 * @returns {{ title: string, steps: ReturnType<typeof step>[] }}
 */
export function lessonFile(name) {
  const path = ["lessons", "incidents"].map((folder) => new URL(`${folder}/${name}.yaml`, CONTENT)).find(existsSync);
  assert.ok(path, `no lesson or incident is named ${name}`);
  const { metadata, steps } = load(readFileSync(path, "utf8"));
  return { title: metadata.title, steps: steps.map(step) };
}

/**
 * Returns the names of all lessons and then all incidents, each in the order of the learning path.
 * @returns {string[]}
 */
export function courseOrder() {
  const { sections } = load(readFileSync(new URL("course.yaml", CONTENT), "utf8"));
  const units = sections.flatMap((section) => section.units);
  return ["lessons", "incidents"].flatMap((field) => units.flatMap((unit) => Object.keys(unit[field] ?? {})));
}

/**
 * Returns the names of the chapter, the lesson and the incident of each core unit that follows the story.
 * @returns {{ chapter: string, lesson: string, incident: string }[]}
 */
export function coreUnits() {
  const { sections } = load(readFileSync(new URL("course.yaml", CONTENT), "utf8"));
  const name = (stops) => Object.keys(stops)[0];
  return sections[0].units.slice(1).map((unit) => ({ chapter: name(unit.chapter), lesson: name(unit.lessons), incident: name(unit.incidents) }));
}
