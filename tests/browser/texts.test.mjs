// Switching the interface language: the page, the diagram and the worker all use the Fluent catalogs in content/locales.
// `cargo test -p i18n` checks that the catalogs are complete.

import assert from "node:assert/strict";
import { readFileSync, readdirSync } from "node:fs";
import { after, test } from "node:test";
import { advance } from "./clock.mjs";
import { openFile, setting, transitionsEnded } from "./hands.mjs";
import { assertQuiet, close, open, openTab, play, press } from "./harness.mjs";
import { faults } from "./layout.mjs";

after(close);

const root = new URL("../../", import.meta.url);

/**
 * Returns the one-line messages without variables of a language, by ID.
 * @param {string} language
 * @returns {Record<string, string>}
 */
function messages(language) {
  const folder = new URL(`content/locales/${language}/`, root);
  const text = readdirSync(folder).map((name) => readFileSync(new URL(name, folder), "utf8")).join("\n");
  return Object.fromEntries([...text.matchAll(/^([\w-]+) = ([^{\n]+)$/gm)].map(([, id, value]) => [id, value]));
}

const [english, german] = [messages("en"), messages("de")];
const inGerman = () => localStorage.setItem("language", "de");
const lang = (page) => page.locator("html").getAttribute("lang");
const button = (page, name) => page.getByRole("button", { name, exact: true }).first();

/** The sentence above the diagram, which the worker writes. */
const summary = (page) => page.locator(".says > p");

test("Settings switches the page and the worker to German and back", async () => {
  const opened = await play();
  const { page } = opened;
  // The clock stands still, so a new summary shows that the worker sent it again.
  const before = await summary(page).innerText();

  await setting(page, "Deutsch");
  await button(page, german["web-header-teach"]).waitFor();
  await summary(page).filter({ hasNotText: before }).waitFor();
  await button(page, german["web-workspace-files"]).waitFor();
  assert.equal(await lang(page), "de");

  await setting(page, "English");
  await button(page, english["web-header-teach"]).waitFor();
  await summary(page).filter({ hasText: before }).waitFor();
  assert.equal(await lang(page), "en");
  assertQuiet(opened);
});

test("the language chosen in the lesson list survives a reload and reaches the editor", async () => {
  const opened = await play();
  const { page } = opened;
  await press(page, english["web-header-learn"]);
  await press(page, "de");
  await button(page, german["web-header-teach"]).waitFor();
  await page.reload();
  await button(page, german["web-header-teach"]).waitFor();
  assert.equal(await lang(page), "de");
  await press(page, german["web-header-playground"]);
  await openTab(page, "Files");
  await press(page, german["editor-menu"]);
  await button(page, german["web-editor-open"]).waitFor();
});

test("a failed download shows a notice and leaves the page in English", async () => {
  const opened = await play();
  const { page } = opened;
  await page.evaluate(() => {
    globalThis.orreryLoadLanguage = () => Promise.reject(new Error("offline"));
  });
  await setting(page, "Deutsch");
  await page.getByRole("alert").getByText(english["web-notice-language-failed"]).waitFor();
  await button(page, english["web-header-teach"]).waitFor();
  assert.equal(await lang(page), "en");
  assert.equal(await page.evaluate(() => localStorage.getItem("orrery:language")), null);
  assertQuiet(opened);
});

test("diagrams have German labels that stay in their boxes", async () => {
  const opened = await open("", { init: inGerman });
  const { page } = opened;
  await page.waitForFunction(() => document.fonts.size > 0);
  await advance(page, 0);
  const translations = new Set(Object.values(german));
  const onlyEnglish = new Set(Object.values(english).filter((text) => text.includes(" ") && !translations.has(text)));
  const speed = page.locator("#speed-menu > summary");
  for (const example of ["storage", "race", "shelf", "slow-start"]) {
    await speed.waitFor();
    const before = await page.locator(".stage [role=application]").getAttribute("aria-label");
    await openFile(page, new URL(`content/examples/${example}.yaml`, root).pathname);
    await page.waitForFunction((before) => document.querySelector(".stage [role=application]").ariaLabel !== before, before);
    await advance(page, 60);
    await transitionsEnded(page);
    const labels = await page.locator(".stage .drawing text").allTextContents();
    assert.ok(labels.length > 0, example);
    assert.deepEqual(labels.filter((label) => onlyEnglish.has(label)), [], example);
    assert.deepEqual(await faults(page), [], example);
  }
  assertQuiet(opened);
});
