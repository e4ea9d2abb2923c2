// The illustrated guide: its static pages, and the script that connects a chapter's text to its figure.
import assert from "node:assert/strict";
import { after, test } from "node:test";
import { advanceUntil } from "./clock.mjs";
import { baseUrl, close, newProfile, open, press, violations } from "./harness.mjs";

after(close);

const CHAPTER = "guide/labels/";
const PHONE = { width: 390, height: 664 };

async function isInView(locator) {
  const { y, height } = await locator.boundingBox();
  return y >= 0 && y + height <= PHONE.height;
}

async function newPage(t, options) {
  const context = await newProfile({ viewport: { width: 1366, height: 650 }, reducedMotion: "reduce", ...options });
  t.after(() => context.close());
  return context.newPage();
}

test("without JavaScript, each passage has its still and each choice its explanation", async (t) => {
  const page = await newPage(t, { javaScriptEnabled: false, colorScheme: "dark" });
  await page.goto(`${await baseUrl()}guide`);
  await page.getByRole("link", { name: "Chapter: Labels and selectors" }).click();
  await page.waitForURL(`**/${CHAPTER}`);

  assert.equal(await page.locator(".still-drawing:visible").count(), await page.locator(".passage").count());
  await page.locator(".wrong-choice summary").first().click();
  await page.locator(".wrong-choice[open]").getByText("Not quite.").waitFor();
  assert.equal(await page.evaluate(() => getComputedStyle(document.documentElement).colorScheme), "dark");
});

test("axe finds nothing in either theme, and the stills follow the reader if the cluster doesn't start", async (t) => {
  const page = await newPage(t, { viewport: PHONE });
  await page.route("**/embed/orrery.js", (route) => route.abort());
  for (const path of ["guide/", CHAPTER]) {
    await page.goto((await baseUrl()) + path);
    await page.locator("details").evaluateAll((all) => all.forEach((details) => (details.open = true)));
    for (const colorScheme of ["light", "dark"]) {
      await page.emulateMedia({ colorScheme });
      assert.deepEqual(await violations(page), [], `${path}, ${colorScheme}`);
    }
  }

  await page.getByText("The cluster didn't start").waitFor();
  await page.keyboard.press("End");
  const still = await page.locator(".exercise.is-current .plate").textContent();
  assert.equal(await page.locator("#figure .plate").textContent(), still);
});

test("a tap on a still waits for the cluster, and the task passes with its solution until it's reset", async (t) => {
  // The test clock doesn't reach a frame in a shadow root.
  const page = await newPage(t, { realTime: true });
  let release;
  const released = new Promise((resolve) => (release = resolve));
  await page.route("**/embed/orrery.js", (route) => released.then(() => route.continue()));
  await page.goto((await baseUrl()) + CHAPTER, { waitUntil: "domcontentloaded" });

  await page.locator("summary", { hasText: "Solution" }).click();
  await page.locator("#figure .wide-layout [data-handle^=Remove]").first().press("Enter");
  await page.locator("#figure .queued").waitFor();
  release();

  const frame = page.frameLocator("#figure iframe");
  const command = frame.locator(".present-last code", { hasText: "kubectl label" });
  await command.waitFor();
  await press(page, "Reset the task");
  await command.waitFor({ state: "detached" });

  for (const button of await page.locator(".exercise .runnable button").all()) await button.click();
  await frame.locator(".present-last code").waitFor();
  await page.locator(".solved").waitFor();

  const contents = await page.context().newPage();
  await contents.goto(`${await baseUrl()}guide/`);
  const solvedChapter = contents.locator("a.is-done");
  assert.equal(await solvedChapter.getAttribute("href"), "labels/");
  await contents.close();

  // The figure starts over, so the success text would be false.
  await page.reload();
  await page.getByText("You solved this task earlier.").waitFor();
  assert.equal(await page.locator(".solved").isVisible(), false);
  await press(page, "Reset the task");
  await page.getByText("Not solved yet.").waitFor();
});

test("a task answers a wrong move, says when it has failed, and withdraws its success text", async (t) => {
  const page = await newPage(t, { realTime: true });
  await page.goto((await baseUrl()) + CHAPTER);
  await page.locator(".exercise .eyebrow").click();
  await page.locator("body.is-live").waitFor();
  const run = (line) => page.locator("orrery-cluster").evaluate((cluster, line) => cluster.run(line), line);
  const reply = (role) => page.locator(`#result .reply[data-role=${role}]`);

  await run("kubectl label pod web-b app-");
  await reply("hint").waitFor();
  await run("kubectl label pod web-c app-");
  await reply("success").waitFor();
  await run("kubectl label pod web-c app=web");
  await page.getByText("You solved this task earlier.").waitFor();
  assert.equal(await reply("success").count(), 0);

  await press(page, "Reset the task");
  await run("kubectl delete pod web-b --wait=false");
  await reply("failure").waitFor();
  await press(page, "Replay");
  await reply("failure").waitFor({ state: "detached" });
});

test("a link back to a chapter returns to where the reader left, unless it has an anchor or comes from the guide", async (t) => {
  const page = await newPage(t, { viewport: PHONE });
  const base = await baseUrl();
  await page.route("**/embed/orrery.js", (route) => route.abort());
  await page.route(base, (route) => route.fulfill({ contentType: "text/html", body: "The playground" }));
  const position = () => page.evaluate(() => scrollY);

  /** Leaves from the chapter's end, and returns the position after coming back. */
  async function returnFrom(path, anchor = "") {
    await page.getByRole("link", { name: /^Next/ }).scrollIntoViewIfNeeded();
    await page.goto(base + path);
    await page.goto(base + CHAPTER + anchor);
    return position();
  }

  await page.goto(base + CHAPTER);
  assert.equal(await position(), 0);
  await returnFrom("#lesson/labels");
  assert.ok(await isInView(page.getByRole("link", { name: /^Next/ })));
  await page.locator(".exercise.is-current").waitFor();
  assert.equal(await returnFrom("#lesson/labels", "#top"), 0);
  assert.equal(await returnFrom("guide/"), 0);
});

test("on a phone, the reset button is in view while the task's end isn't", async (t) => {
  const page = await newPage(t, { viewport: PHONE });
  await page.route("**/embed/orrery.js", (route) => route.abort());
  await page.goto((await baseUrl()) + CHAPTER);

  await page.locator(".exercise").evaluate((task) => scrollBy(0, task.getBoundingClientRect().top - 450));
  await page.locator(".exercise.is-current").waitFor();
  assert.equal(await isInView(page.locator(".exercise > div")), false);
  assert.ok(await isInView(page.locator("#reset")));

  const [status, reset] = await Promise.all([".unsolved", "#reset"].map((selector) => page.locator(selector).boundingBox()));
  assert.ok(status.x + status.width <= reset.x, "the button passes beside the status");

  await page.setViewportSize({ width: PHONE.height, height: PHONE.width });
  const [text, result] = await Promise.all([".unsolved", "#result"].map((selector) => page.locator(selector).boundingBox()));
  assert.equal(text.width, result.width, "sideways, the status has the whole width");
});

test("turning a phone keeps the task in view", async (t) => {
  const page = await newPage(t, { viewport: PHONE });
  await page.route("**/embed/orrery.js", (route) => route.abort());
  await page.goto(`${await baseUrl()}guide/statefulset/`);
  // The scroll event comes with the next frame. After the click, it would select the passage at the reading line.
  await page.locator(".exercise .eyebrow").scrollIntoViewIfNeeded();
  await page.evaluate(() => new Promise(requestAnimationFrame));
  // Playwright's own click may scroll once more.
  await page.locator(".exercise .eyebrow").dispatchEvent("click");

  for (const viewport of [{ width: PHONE.height, height: PHONE.width }, PHONE]) {
    await page.setViewportSize(viewport);
    await page.waitForFunction(() => {
      const { x, y, height } = document.querySelector(".exercise .eyebrow").getBoundingClientRect();
      return document.elementFromPoint(x + 1, y + height / 2)?.closest(".exercise.is-current");
    });
  }
});

test("a lesson links back to its chapter", async () => {
  const { page } = await open("#lesson/labels");
  await advanceUntil(page, page.locator('.lesson a[href="guide/labels/"]'));
});
