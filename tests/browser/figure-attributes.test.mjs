// @ts-check
// What a figure makes of its attributes and its content, including an author's mistakes.

import assert from "node:assert/strict";
import { after, test } from "node:test";
import { baseUrl, close, newProfile } from "./harness.mjs";

after(close);

/**
 * Opens an article with a column of 700 pixels.
 * @param {import("node:test").TestContext} t
 * @param {string} content
 */
async function article(t, content) {
  const context = await newProfile({ realTime: true });
  t.after(() => context.close());
  const page = await context.newPage();
  const address = `${await baseUrl()}article.html`;
  const body = `<!doctype html><meta charset="utf-8"><script type="module" src="embed/orrery.js"></script><body style="width: 700px">${content}`;
  await page.route(address, (route) => route.fulfill({ contentType: "text/html", body }));
  await page.goto(address);
  return page;
}

test("a wrong source gets its reason instead of the default cluster", async (t) => {
  const page = await article(t, "<orrery-cluster>\napiVersion: v1</orrery-cluster>");
  const figure = page.locator("orrery-cluster");
  await figure.getByText("A figure can't read YAML.").waitFor();

  for (const [src, reason] of /** @type {const} */ ([["app.yaml", /can't read YAML/], ["lesson/services", /did you mean service\?$/]])) {
    await figure.evaluate((element, src) => element.setAttribute("src", src), src);
    assert.match(await figure.evaluate((/** @type {any} */ element) => element.run("true").catch(String)), reason);
    await figure.getByText(reason).waitFor();
    assert.equal(await figure.locator("iframe").count(), 0);
  }

  await figure.evaluate((element) => element.setAttribute("src", "lesson/service"));
  assert.equal((await figure.evaluate((/** @type {any} */ element) => element.run("kubectl get services"))).code, 0);
});

test("an unknown diagram says so", async (t) => {
  const page = await article(t, '<orrery-cluster live show="deploymnet"></orrery-cluster>');
  await page.frameLocator("iframe").getByRole("heading", { name: 'There is no diagram "deploymnet".' }).waitFor();
});

test("in a low figure, the diagram ends above the panels", async (t) => {
  const page = await article(t, '<orrery-cluster live timeline show="deployment" style="height: 420px"></orrery-cluster>');
  const frame = page.frameLocator("iframe");
  await frame.locator(".drawing [data-key^='pod/']").first().waitFor();

  const [diagram, timeline] = await Promise.all([".stage", ".timeline"].map((part) => frame.locator(part).boundingBox()));
  assert.ok(diagram && timeline && diagram.y + diagram.height <= timeline.y + 1, JSON.stringify([diagram, timeline]));
});

test("an inline still follows the theme, and fills the figure although there is text beside it", async (t) => {
  const still = "data:image/svg+xml,%3Csvg xmlns='http://www.w3.org/2000/svg'/%3E";
  const page = await article(t, `<orrery-cluster theme="Dark">Some words.<img src="${still}"></orrery-cluster>`);
  const image = page.locator("orrery-cluster > img[src$='#dark']");
  await image.waitFor();
  assert.equal((await image.boundingBox())?.y, (await page.locator("orrery-cluster").boundingBox())?.y);

  await page.locator("orrery-cluster").evaluate((element) => element.setAttribute("theme", "light"));
  await image.waitFor({ state: "detached" });
});

test("a figure without a terminal shows output and manifests, and Reset discards the reader's changes", async (t) => {
  const page = await article(t, '<orrery-cluster live show="shelf"></orrery-cluster>');
  const [figure, frame] = [page.locator("orrery-cluster"), page.frameLocator("iframe")];
  const run = (/** @type {string} */ line) => figure.evaluate((/** @type {any} */ element, line) => element.run(line), line);
  // No single fix gets this Pod a node, so the diagram offers to describe it.
  await run(`kubectl run large --image=nginx --overrides='{"spec":{"nodeSelector":{"disk":"fast"},"containers":[{"name":"large","image":"nginx","resources":{"requests":{"cpu":"64"}}}]}}'`);
  await frame.locator(".drawing [data-run^='kubectl describe']").click();
  await frame.locator(".stage-card", { hasText: "FailedScheduling" }).waitFor();

  await frame.getByRole("button", { name: "Reset" }).click();
  await frame.locator(".last-output").waitFor({ state: "hidden" });
  assert.equal((await run("kubectl get pod large")).code, 1);

  await figure.evaluate((element) => element.setAttribute("show", "cluster"));
  await frame.locator("[data-view=cluster] .drawing [data-key^='pod/default/']").first().click({ position: { x: 30, y: 12 } });
  await frame.getByRole("button", { name: "Manifest" }).click();
  await frame.locator(".manifest-pane", { hasText: "kind: Pod" }).waitFor();
});

test("with a timeline, a figure replays the steps of its link", async (t) => {
  const page = await article(t, '<orrery-cluster timeline show="deployment"></orrery-cluster>');
  await page.locator("orrery-cluster").evaluate(async (/** @type {any} */ figure) => {
    await figure.run("kubectl scale deployment web --replicas=5");
    await figure.load(new URL(await figure.link()).hash, { show: "deployment" });
  });

  const frame = page.frameLocator("iframe");
  await frame.getByRole("button", { name: "Replay the steps" }).click();
  await frame.locator(".replayed-step", { hasText: "--replicas=5" }).waitFor();
});

test("a scene starts with the focus on Next, follows the arrow keys, and lets Tab pass after Escape", async (t) => {
  const page = await article(t, '<orrery-cluster scene="scheduler"></orrery-cluster><a href="#top">After</a>');
  const frame = page.frameLocator("iframe");
  await page.getByRole("button", { name: /^Run this figure/ }).press("Enter");
  await frame.locator("#next-hop:focus").waitFor();
  await page.keyboard.press("ArrowRight");
  await frame.locator("#told", { hasText: "The scheduler compares" }).waitFor();

  await page.keyboard.press("Escape");
  await page.locator("orrery-cluster i:focus").waitFor({ state: "attached" });
  await page.keyboard.press("Tab");
  await page.locator("a:focus", { hasText: "After" }).waitFor();
});
