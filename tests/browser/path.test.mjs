// The learning path: Next leads from the guide's static pages into the app and back, and both show the same progress.
import assert from "node:assert/strict";
import { after, test } from "node:test";
import { advanceUntil } from "./clock.mjs";
import { baseUrl, close, newProfile, press, violations } from "./harness.mjs";
import { coreUnits, lessonFile } from "./lesson-files.mjs";

after(close);

/** Returns the addresses of the chapters and the titles of the lessons that are marked as done, after a reload. */
async function marked(page, address, rows) {
  await page.goto(address);
  await page.reload();
  await page.locator(rows).first().waitFor();
  const name = (row) => (row.href?.includes("/guide/") ? row.href : row.querySelector("span").firstChild.textContent.trim());
  return Promise.all((await page.locator(rows).all()).map((row) => row.evaluate(name)));
}

test("Next leads from the story through the core, and Learn and the guide show the same progress", async (t) => {
  const base = await baseUrl();
  const context = await newProfile({ viewport: { width: 1366, height: 650 }, reducedMotion: "reduce" });
  t.after(() => context.close());
  const page = await context.newPage();
  // The figures aren't needed to get from one page to the next.
  await page.route("**/embed/orrery.js", (route) => route.abort());
  const next = page.getByRole("link", { name: /^Next/ }).or(page.getByRole("button", { name: "Next", exact: true, disabled: false }));

  await page.goto(`${base}guide/`);
  await page.getByRole("link", { name: "Start with the story" }).click();
  await page.waitForURL("**/guide/story/");
  await next.click();

  const done = [`${base}guide/story/`];
  const units = coreUnits();
  for (const [index, unit] of units.entries()) {
    await page.getByText(`Unit ${index + 1} of ${units.length}`).waitFor();
    await next.click();

    // Skipping gets to the lesson's end, but doesn't complete it.
    for (const { heading } of lessonFile(unit.lesson).steps) {
      await advanceUntil(page, page.getByRole("heading", { name: heading, exact: true }));
      await press(page, "Skip");
    }
    await advanceUntil(page, next);
    assert.equal(await page.locator(".path-place").getByRole("link", { name: "Read" }).getAttribute("href"), `guide/${unit.chapter}/`);
    await next.click();

    const incident = lessonFile(unit.incident);
    await advanceUntil(page, page.getByRole("heading", { name: incident.title }));
    await press(page, "Solution");
    await page.locator(".solution .run").waitFor();
    for (const button of await page.locator(".solution :is(.change button, .run)").all()) await button.click();
    await advanceUntil(page, next);
    await next.click();
    done.push(`${base}guide/${unit.chapter}/`, incident.title);
  }
  await page.waitForURL("**/guide/labels/");

  assert.deepEqual(await marked(page, `${base}guide/`, "a.is-done"), done);
  assert.equal(await page.getByRole("link", { name: "Continue" }).getAttribute("href"), `${base}#lesson/self-heal`);
  assert.deepEqual(await violations(page), []);

  assert.deepEqual(await marked(page, `${base}#learn`, ".card.done"), done);
  assert.deepEqual(await violations(page), []);
  await press(page, "Continue");
  await page.waitForURL(/#lesson\/self-heal/);
});
