// The right panel moves the buttons beside it as it opens. If it did so between a press and its release, the click would be lost.

import { after, test } from "node:test";
import { select, settled } from "./hands.mjs";
import { close, play } from "./harness.mjs";

after(close);

/** Opens the page with its CSS transitions paused, so that no delay runs out on a slow machine. */
async function playWithPausedTransitions(t) {
  const { page, context } = await play();
  const devtools = await context.newCDPSession(page);
  t.after(() => devtools.detach());
  await devtools.send("Animation.setPlaybackRate", { playbackRate: 0 });
  return page;
}

/** Checks that a click opens the terminal, although `interfere` runs between the press and the release. */
async function checkClick(page, interfere) {
  await page.locator("#open-terminal").hover();
  await page.mouse.down();
  await interfere();
  await settled(page);
  await page.mouse.up();

  await page.locator("#command").waitFor();
  await page.waitForFunction(() => document.querySelector(".inspector").getBoundingClientRect().right <= innerWidth);
}

test("a click right after a selection in the diagram isn't lost", async (t) => {
  const page = await playWithPausedTransitions(t);
  await page.locator('.canvas [data-key^="pod/default/web-"]').first().click();
  await page.waitForFunction(() => document.querySelector(".desk").getAnimations().length > 0);
  await page.locator(".command-bar").hover();

  const endDelay = (desk) => desk.getAnimations().forEach((transition) => transition.finish());
  await checkClick(page, () => page.locator(".desk").evaluate(endDelay));
});

test("a click isn't lost if the right panel gets something to show during the press", async (t) => {
  const page = await playWithPausedTransitions(t);
  await checkClick(page, () => select(page, "node/node-1"));
});
