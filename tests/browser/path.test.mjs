// The learning path: Next leads from the guide's static pages into the app and back, and both show the same progress.
import assert from "node:assert/strict";
import { after, test } from "node:test";
import { advanceUntil } from "./clock.mjs";
import { baseUrl, close, newProfile, press, violations } from "./harness.mjs";
import { lessonFile } from "./lesson-files.mjs";

after(close);

/** Returns the addresses of the chapters and the titles of the lessons that are marked as done, after a reload. */
async function marked(page, address, rows) {
  await page.goto(address);
  await page.reload();
  await page.locator(rows).first().waitFor();
  const name = (row) => (row.href?.includes("/guide/") ? row.href : row.querySelector("span").firstChild.textContent.trim());
  return Promise.all((await page.locator(rows).all()).map((row) => row.evaluate(name)));
}

test("Next leads from the story through the first unit, and Learn and the guide show the same progress", async (t) => {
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

  await page.getByText("Unit 1 of 8 · Pods").waitFor();
  await next.click();

  // Skipping gets to the lesson's end, but doesn't complete it.
  const lesson = lessonFile("self-heal");
  for (const { heading } of lesson.steps) {
    await advanceUntil(page, page.getByRole("heading", { name: heading, exact: true }));
    await press(page, "Skip");
  }
  await advanceUntil(page, next);
  assert.equal(await page.locator(".path-place").getByRole("link", { name: "Read" }).getAttribute("href"), "guide/pod/");
  await next.click();

  const incident = lessonFile("does-not-start");
  await advanceUntil(page, page.getByRole("heading", { name: incident.title }));
  await press(page, "Solution");
  await page.locator(".solution .run").click();
  await advanceUntil(page, next);
  await next.click();
  await page.getByText("Unit 2 of 8 · Manifests").waitFor();

  const done = [`${base}guide/story/`, `${base}guide/pod/`, incident.title];
  assert.deepEqual(await marked(page, `${base}guide/`, "a.is-done"), done);
  assert.equal(await page.getByRole("link", { name: "Continue" }).getAttribute("href"), `${base}#lesson/self-heal`);
  assert.deepEqual(await violations(page), []);

  assert.deepEqual(await marked(page, `${base}#learn`, ".card.done"), done);
  assert.deepEqual(await violations(page), []);
  await press(page, "Continue");
  await page.waitForURL(/#lesson\/self-heal/);
});
