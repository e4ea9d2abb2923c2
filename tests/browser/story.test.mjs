// The guide's story: the script that connects its goals to its figure. The test clock doesn't reach a frame in a shadow root.
import assert from "node:assert/strict";
import { after, test } from "node:test";
import { baseUrl, close, newProfile, violations } from "./harness.mjs";

after(close);

const PHONE = { width: 390, height: 664 };
/** A reader who jumps to the end still watches the last goal, which takes a minute. */
const WHOLE_STORY_MS_MAX = 300_000;

/** Opens the story. `prepare` gets the page first. */
async function openStory(t, options = {}, prepare = () => {}) {
  const context = await newProfile({ realTime: true, viewport: { width: 1366, height: 650 }, reducedMotion: "reduce", ...options });
  t.after(() => context.close());
  const page = await context.newPage();
  await prepare(page);
  await page.goto(`${await baseUrl()}guide/story/`, { waitUntil: "domcontentloaded" });
  return page;
}

/** Opens the story, whose link arrives only after `release()`, and never after `release("abort")`. */
async function openHeldStory(t, options) {
  let release;
  const released = new Promise((resolve) => (release = resolve));
  const hold = (route) => released.then((action = "continue") => route[action]());
  return { page: await openStory(t, options, (page) => page.route("**/link.*.txt", hold)), release };
}

const goal = (page, index) => page.locator(".goal").nth(index);
const passed = (page, index) => goal(page, index).getByRole("img", { name: "Done." }).waitFor();
const scrollPast = (page, index) => goal(page, index).evaluate((box) => scrollBy(0, box.getBoundingClientRect().bottom - 40));

test("a handle passes the first goal, the reply has the run's number, and Replay opens the goal again", async (t) => {
  const page = await openStory(t);
  await page.locator("body.is-live").waitFor();
  assert.equal(await goal(page, 1).isVisible(), false);

  await page.getByRole("button", { name: "Pause" }).click();
  await page.getByText("The cluster is paused.").waitFor();
  await page.getByRole("button", { name: "Play", exact: true }).click();
  await page.getByText("The cluster is paused.").waitFor({ state: "hidden" });
  await page.frameLocator("#figure iframe").locator(".handle").click();
  await passed(page, 0);
  assert.match(await goal(page, 0).locator(".reply [data-value]").textContent(), /^\d+ customer/);
  assert.ok(await goal(page, 1).isVisible());

  await page.getByRole("button", { name: "Replay" }).click();
  await goal(page, 1).waitFor({ state: "hidden" });
  await goal(page, 0).getByRole("button", { name: "Show me" }).click();
  await passed(page, 0);
});

test("a press on the still's handle is kept until the cluster is live", async (t) => {
  const { page, release } = await openHeldStory(t);
  await page.locator("#figure .wide-layout [data-handle]").click();
  release();
  await passed(page, 0);
});

test("on a phone, the first goal is on the first screen, the keyboard does the goals, and axe finds nothing", async (t) => {
  const { page, release } = await openHeldStory(t, { viewport: PHONE });
  const { y, height } = await goal(page, 0).boundingBox();
  assert.ok(y + height <= PHONE.height, `the goal ends at ${y + height}`);

  await goal(page, 0).getByRole("button", { name: "Show me" }).press("Enter");
  release();
  await passed(page, 0);

  await page.keyboard.press("Tab");
  await page.keyboard.press("Enter");
  assert.equal(await page.evaluate(() => document.activeElement.id), "figure");
  await page.getByRole("button", { name: "Go back to the text" }).press("Enter");
  await goal(page, 1).locator(".goal-line:focus").waitFor();
  await page.keyboard.press("Tab");
  await page.keyboard.press("Tab");
  await page.keyboard.press("Enter");
  await passed(page, 1);

  await goal(page, 2).locator(".goal-buttons button").first().press("Enter");
  await goal(page, 2).locator('.reply[data-role="hint"]').waitFor();
  await page.getByRole("button", { name: "Pause" }).click();
  for (const colorScheme of ["light", "dark"]) {
    await page.emulateMedia({ colorScheme });
    assert.deepEqual(await violations(page), [], colorScheme);
  }
});

test("scrolling past a goal does it, scrolling back loses nothing, and a reload catches up", async (t) => {
  const page = await openStory(t);
  await page.locator("body.is-live").waitFor();
  await scrollPast(page, 0);
  await page.locator("#doing p", { hasText: "Unplug the computer." }).waitFor();
  await passed(page, 0);

  await scrollPast(page, 2);
  await passed(page, 2);
  const position = await page.evaluate(() => scrollY);
  const stage = () => page.locator("orrery-cluster").evaluate((cluster) => cluster.currentStage);
  const replies = await page.locator(".is-passed .reply").allTextContents();

  await page.evaluate(() => (scrollTo(0, 0), new Promise(requestAnimationFrame)));
  assert.notEqual(await stage(), "1/1");
  assert.deepEqual(await page.locator(".is-passed .reply").allTextContents(), replies);

  await page.evaluate((top) => scrollTo({ top }), position);
  await page.reload();
  await passed(page, 2);
});

test("a reload keeps a goal that is done and still on the screen", async (t) => {
  const page = await openStory(t);
  await goal(page, 0).getByRole("button", { name: "Show me" }).click();
  await passed(page, 0);

  await page.reload();
  await passed(page, 0);
});

test("after the last goal, the reader can copy a replay and try again", async (t) => {
  const page = await openStory(t, { permissions: ["clipboard-read", "clipboard-write"] });
  await page.locator("body.is-live").waitFor();
  await page.keyboard.press("End");

  await page.getByRole("button", { name: "Copy a link that replays it" }).click({ timeout: WHOLE_STORY_MS_MAX });
  await page.getByText("The link is copied.").waitFor();
  assert.ok((await page.evaluate(() => navigator.clipboard.readText())).startsWith(`${await baseUrl()}#`));
  assert.match(await page.evaluate(() => localStorage.getItem("orrery:lessons")), /story/);

  await page.getByRole("button", { name: "Try again" }).click();
  await page.locator(".goal").last().getByRole("button", { name: "Show me" }).waitFor();
  await page.getByRole("link", { name: "Open this cluster in the playground" }).press("Enter");
  await page.getByRole("link", { name: "Back to the chapter" }).click();
  await page.waitForURL("**/guide/story/");
  await passed(page, 2);
});

async function checkArticle(page) {
  await page.getByText("come from one run").waitFor();
  assert.match(await page.locator(".recorded-reply").first().innerText(), /\d+ customers/);
  assert.equal(await page.locator(".goal:visible").count(), await page.locator(".goal").count());
  assert.equal(await page.locator(".still-drawing:visible").count(), await page.locator(".passage > .plate").count());
  assert.equal(await page.locator("button:visible").count(), 0);
}

test("without JavaScript, the story is an article about one run", async (t) => {
  await checkArticle(await openStory(t, { javaScriptEnabled: false }));
});

test("it's the same article in print, and if the cluster doesn't start", async (t) => {
  const { page, release } = await openHeldStory(t);
  await page.emulateMedia({ media: "print" });
  await checkArticle(page);

  await page.emulateMedia({ media: "screen" });
  release("abort");
  await page.locator("#story-failed").waitFor();
  await checkArticle(page);
  assert.deepEqual(await violations(page), []);
});
