// node tests/browser/pictures.mjs DIR [NAME…]
// The pictures of the manual, taken from the built page: `cargo xtask pictures`.

import { mkdirSync } from "node:fs";
import { join } from "node:path";
import { recordScene } from "./animation.mjs";
import { GUIDE_PICTURES } from "./guide-pictures.mjs";
import { diagram, elapse, openFile, select } from "./hands.mjs";
import { baseUrl, close, play, type, web } from "./harness.mjs";
import { roomUrl } from "./room-url.mjs";

const [dir, ...names] = process.argv.slice(2);
if (!dir) {
  console.error("node tests/browser/pictures.mjs DIR [NAME…]");
  process.exit(2);
}
mkdirSync(dir, { recursive: true });

/** What is to be seen: an address, and what somebody does there. */
const PICTURES = {
  cluster: { go: (page) => diagram(page, "Cluster") },
  why: {
    async go(page) {
      await type(page, "kubectl set image deployment/web nginx=ngnix:1.27");
      const failing = page.locator('[role=treeitem][data-key^="pod/default/web-"][aria-label*="ImagePull"]').first();
      const key = await failing.getAttribute("data-key");
      await diagram(page, "Deployment");
      await select(page, key);
      await page.locator(".causes").waitFor();
    },
  },
  past: {
    async go(page, items) {
      await type(page, `kubectl delete pod ${web(items)[0].name} --wait=false`);
      await elapse(page, 3);
      await page.getByRole("slider").first().focus();
      for (let left = 3; left > 0; left--) await page.keyboard.press("ArrowLeft");
    },
  },
  cells: {
    async go(page) {
      await openFile(page, "content/examples/dense.yaml");
      await page.locator('.stage [data-key="node/node-101"]').first().click({ timeout: 120_000, position: { x: 12, y: 12 } });
    },
  },
  figure: {
    async go(page) {
      await page.setViewportSize({ width: 900, height: 520 });
      await page.goto(`${await baseUrl()}?embed&show=service`);
      await page.locator('.stage [data-key="service/default/web"]').first().waitFor();
    },
  },
  lecture: {
    async go(page) {
      await page.evaluate(() => (location.hash = "#scene/9/2"));
      await page.locator(".present-last", { hasText: "unlabeled" }).waitFor();
      await page.waitForTimeout(4000);
    },
  },
  lesson: { query: "#lesson/self-heal" },
  ...GUIDE_PICTURES,
};

const isWanted = (name) => names.length === 0 || names.includes(name);

for (const [name, { query = "", go }] of Object.entries(PICTURES)) {
  if (!isWanted(name)) continue;
  const { page, context, items } = await play("", { url: (await roomUrl()) + query, reducedMotion: "reduce" });
  await go?.(page, items);
  await page.mouse.move(0, 0);
  await page.waitForTimeout(1000);
  await page.screenshot({ path: join(dir, `${name}.png`) });
  console.log(`${name}.png`);
  await context.close();
}
if (isWanted("scheduler")) {
  await recordScene("scheduler", join(dir, "scheduler.webp"));
  console.log("scheduler.webp");
}
await close();
