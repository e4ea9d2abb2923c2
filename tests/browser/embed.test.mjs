// Figures in articles: pages of other sites, with the element that they load from here.

import assert from "node:assert/strict";
import { mkdtemp, readFile, rm } from "node:fs/promises";
import { createServer } from "node:http";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { after, test } from "node:test";
import { needsRelease } from "./build.mjs";
import { advanceUntil } from "./clock.mjs";
import { diagram, settled } from "./hands.mjs";
import { baseUrl, close, newProfile, play, press, type } from "./harness.mjs";

const EXAMPLES = "web/embed/examples";
const TYPES = { html: "text/html", js: "text/javascript", mjs: "text/javascript", css: "text/css", svg: "image/svg+xml", wasm: "application/wasm" };
const servers = [];

after(async () => {
  servers.forEach((server) => server.close());
  await close();
});

/** Another site: pages by their names, or files of folders. The address in the examples becomes `base`, or that of the page
 * under test; `asked` notes what is fetched. */
async function site({ pages = {}, folders = [], base, asked = [] }) {
  base ??= await baseUrl();
  const server = createServer(async ({ url }, response) => {
    const name = new URL(url, "http://localhost").pathname.slice(1) || "index.html";
    asked.push(name);
    let body = pages[name];
    for (const folder of folders) body ??= await readFile(join(folder, name)).catch(() => undefined);
    const type = TYPES[name.split(".").pop()] ?? "application/octet-stream";
    if (type === "text/html") body = String(body).replaceAll("https://orrery.example/", base);
    const cache = /-[0-9a-f]{16}\./.test(name) ? "max-age=31536000, immutable" : "no-cache";
    const length = Buffer.byteLength(body ?? "");
    const headers = { "Content-Type": type, "Content-Length": length, "Cache-Control": cache, "Access-Control-Allow-Origin": "*" };
    response.writeHead(body === undefined ? 404 : 200, headers).end(body);
  });
  await new Promise((resolve) => server.listen(0, "127.0.0.1", resolve));
  servers.push(server);
  return `http://127.0.0.1:${server.address().port}/`;
}

/** Sets `isPaused` when a figure pauses its worker. The controls of a hidden frame may not be up to date. */
function trackPause() {
  const { postMessage } = Worker.prototype;
  Worker.prototype.postMessage = function (message, transfer) {
    if (["Pause", "Play"].includes(message.Clock)) globalThis.isPaused = message.Clock === "Pause";
    postMessage.call(this, message, transfer);
  };
}

/** Opens a page of it in real time, because a figure controls its own clock; `errors` lists what goes wrong there. */
async function visit(address) {
  const context = await newProfile({ viewport: { width: 1000, height: 700 }, realTime: true, reducedMotion: "reduce" });
  await context.addInitScript(trackPause);
  const page = await context.newPage();
  const errors = [];
  page.on("pageerror", (error) => errors.push(error.message));
  await page.goto(address);
  return { page, context, errors };
}

const article = (body, style = "") => `<!doctype html><html><head><meta charset="utf-8"><title>An article</title>
<script type="module" src="https://orrery.example/embed/orrery.js"></script>
<style>body { margin: 0 auto; width: 720px } orrery-cluster { display: block; height: 420px } ${style}</style></head><body>${body}</body></html>`;

/** The frame of a figure once its cluster has taken the place of the picture. */
async function live(page, selector = "orrery-cluster") {
  await page.waitForFunction((selector) => document.querySelector(selector).live, selector);
  const frame = await page.locator(`${selector} iframe`).elementHandle();
  return frame.contentFrame();
}

const timeOf = async (frame) => {
  const text = await frame.locator(".plinth output").textContent();
  return text.split(":").reduce((sum, part) => sum * 60 + Number(part), 0);
};

/** Scrolls through the page, one step per frame. */
async function scrollThrough() {
  for (let y = 0; y < 3_000; y += 25) {
    scrollTo(0, y);
    await new Promise(requestAnimationFrame);
  }
}

/** Waits until a figure has paused its cluster. */
const paused = (frame) => advanceUntil(frame.page(), () => frame.evaluate(() => globalThis.isPaused));

/** Waits until a figure's clock has advanced by a second. */
async function running(frame) {
  const before = await timeOf(frame);
  await advanceUntil(frame.page(), async () => (await timeOf(frame)) >= before + 1);
}

test("ten figures load the model once, run only while visible, and move nothing", async (t) => {
  const shows = ["cluster", "service", "deployment", "pod", "labels", "shelf", "namespace", "race", "rights", "reach"];
  const figures = shows.map((show) => `<p>A paragraph.</p><orrery-cluster show="${show}"></orrery-cluster>`);
  const all = (does) => page.evaluate((does) => document.querySelectorAll("orrery-cluster").forEach((figure) => figure[does]("live", "")), does);
  const asked = [];
  const base = await site({ folders: ["dist"], asked });
  const { page, errors } = await visit(await site({ pages: { "index.html": article(figures.join("")) }, base }));
  await page.evaluate(() => {
    globalThis.shift = 0;
    new PerformanceObserver((list) => list.getEntries().forEach(({ value }) => (globalThis.shift += value))).observe({ type: "layout-shift", buffered: true });
  });
  assert.deepEqual(asked.filter((name) => /\.(wasm|bin)$/.test(name)), [], "nothing runs before the first touch");
  await all("setAttribute");
  for (let at = 0; at < shows.length; at++) {
    await page.locator("orrery-cluster").nth(at).scrollIntoViewIfNeeded();
    await page.waitForFunction((at) => document.querySelectorAll("orrery-cluster")[at].live, at);
  }
  const binaries = asked.filter((name) => /\.(wasm|bin)$/.test(name));
  t.diagnostic(`fetched ${binaries.join(", ")}`);
  await t.test("each binary is fetched once", needsRelease("modules that are small enough for the browser's cache"), () => {
    assert.deepEqual(binaries.toSorted(), [...new Set(binaries)].toSorted());
  });
  assert.ok(binaries.some((name) => name.startsWith("worker_bg-")));

  // Only those that are seen run.
  await page.evaluate(() => scrollTo(0, 0));
  const frames = page.frames().slice(1);
  await running(frames[0]);
  for (const frame of frames.slice(3)) await paused(frame);

  await page.evaluate(scrollThrough);
  assert.equal(await page.evaluate(() => globalThis.shift), 0, "nothing moved");
  assert.deepEqual(errors, []);
});

test("a figure is a picture with words until it is touched; then keys are its own until Escape", async (t) => {
  const body = `<orrery-cluster src="#lesson/service">Requests go to <b>ready</b> pods.</orrery-cluster>`;
  const address = await site({ pages: { "index.html": article(body) } });
  const { page, errors } = await visit(address);
  const button = page.getByRole("button", { name: "Run this figure: Requests go to ready pods." });
  await button.waitFor();
  await t.test("the picture is the lesson's still image", needsRelease("still images"), async () => {
    const image = page.getByRole("img", { name: "Requests go to ready pods." });
    assert.ok(await image.evaluate((image) => image.decode().then(() => image.naturalWidth >= 600)));
  });
  await page.evaluate(() => {
    globalThis.keys = [];
    addEventListener("keydown", ({ key }) => globalThis.keys.push(key));
  });
  await page.keyboard.press("ArrowRight");
  await button.click();
  const frame = await live(page);
  assert.equal(await frame.locator(".embedded").getAttribute("data-view"), "service");
  await frame.locator(".canvas").click();
  await page.keyboard.press("ArrowRight");
  await frame.locator(".drawing .ring").first().waitFor();
  await page.keyboard.press("Escape");
  // To the article the element has the focus all along: only inside of it one sees that its frame has let go.
  await page.waitForFunction(() => document.activeElement.shadowRoot?.activeElement?.matches(".figure + i"));
  await page.keyboard.press("ArrowLeft");
  assert.deepEqual(await page.evaluate(() => globalThis.keys), ["ArrowRight", "ArrowLeft"]);
  assert.deepEqual(errors, []);
});

test("what Share gives for an article is a figure of this cluster, with the diagram that was open", async () => {
  const own = await play();
  await diagram(own.page, "Deployment");
  await press(own.page, "Share");
  await press(own.page, "Embed");
  assert.ok((await own.page.locator("#embed-code").inputValue()).length < 1000);
  await own.page.getByLabel(/^Preview image/).check();
  await own.page.getByText("Checking for credentials").waitFor({ state: "detached" });
  const code = await own.page.getByLabel(/^Paste this HTML into your page/).inputValue();
  await own.release();
  const { page, errors } = await visit(await site({ pages: { "index.html": `<!doctype html><title>An article</title>${code}` } }));
  await page.waitForFunction(() => document.querySelector("orrery-cluster img").naturalWidth >= 720);
  await page.getByRole("button", { name: /^Run this figure: Deployment diagram\. \w/ }).click();
  const frame = await live(page);
  assert.equal(await frame.locator(".embedded").getAttribute("data-view"), "deployment");
  assert.equal(await page.locator("orrery-cluster").evaluate((figure) => figure.offsetHeight), 420);
  const clipped = await frame.locator(".headline > span").evaluate((summary) => {
    const text = document.createRange();
    text.selectNodeContents(summary);
    return text.getBoundingClientRect().bottom - summary.getBoundingClientRect().bottom;
  });
  assert.ok(clipped <= 0, `the summary's descenders are clipped by ${clipped} pixels`);
  assert.deepEqual(errors, []);
});

test("a preview image shows the diagram at rest", async () => {
  const { page, release } = await play();
  await diagram(page, "Cluster");
  await type(page, "kubectl scale deployment web --replicas=4");
  await advanceUntil(page, async () => (await page.locator('[role=treeitem][data-key^="pod/default/web-"]').count()) === 4);
  await press(page, "Share");
  await press(page, "Embed");
  await page.getByLabel(/^Preview image/).check();
  await page.getByText("Checking for credentials").waitFor({ state: "detached" });
  const code = await page.locator("#embed-code").inputValue();
  await release();

  const image = decodeURIComponent(code.match(/ src="(data:[^"]+)"/)[1]);
  assert.match(image, /kube-apiserver/);
  assert.doesNotMatch(image, /class="(write-label|dot tone-write)"/);
});

test("attributes add a terminal with its editor, the timeline and a whole lesson", async () => {
  const { page, context, errors } = await visit(await site({ pages: { "index.html": article(`<orrery-cluster live terminal timeline show="deployment"></orrery-cluster>`, "orrery-cluster { height: 640px }") } }));
  let frame = await live(page);
  const enter = async (line) => {
    await frame.locator("#command").fill(line);
    await frame.locator("#command").press("Enter");
  };
  await enter("kubectl scale deployment web --replicas=5");
  await frame.locator(".terminal", { hasText: "deployment.apps/web scaled" }).waitFor();
  await enter("nano pod.yaml");
  await frame.locator(".cm-content").waitFor();
  await frame.locator(".cm-content").press("Control+x");
  await frame.locator(".cm-content").waitFor({ state: "hidden" });
  await frame.locator(".timeline").getByRole("slider").press("ArrowLeft");
  await frame.locator(".bygone").waitFor();
  const [stage, banner] = await Promise.all([".stage", ".bygone > .button"].map((selector) => frame.locator(selector).boundingBox()));
  assert.ok(stage.y + stage.height <= banner.y + 1, "the banner doesn't cover the diagram");

  await page.evaluate(() => (document.body.innerHTML = `<orrery-cluster live lesson theme="dark" src="#lesson/self-heal"></orrery-cluster>`));
  frame = await live(page);
  await frame.locator(".lesson").getByRole("button", { name: /kubectl delete pod/ }).first().click();
  await frame.locator(".terminal", { hasText: "deleted" }).waitFor();
  assert.deepEqual(await frame.evaluate(() => [document.documentElement.dataset.theme, localStorage.length]), ["dark", 0]);
  assert.deepEqual(errors, []);
  await context.close();
});

test("one attribute embeds a scene, whose steps stay within it, and an unknown scene says so", async () => {
  const { page, context, errors } = await visit(await site({ pages: { "index.html": article(`<orrery-cluster live scene="labels"></orrery-cluster>`) } }));
  const frame = await live(page);
  const button = (name) => frame.getByRole("button", { name, exact: true });
  assert.ok(await button("Back").isDisabled());
  await button("Unlabel").click();
  await frame.locator(".present-last", { hasText: "unlabeled" }).waitFor();

  const opening = context.waitForEvent("page");
  await frame.getByRole("link", { name: "Open in Orrery" }).click();
  const full = await opening;
  await full.waitForURL(/#scene\/9\/2$/, { waitUntil: "commit" });
  await full.close();

  // The step would discard the reader's change, so the link leads to the playground.
  await page.locator("orrery-cluster").evaluate((figure) => figure.run("kubectl create configmap mine"));
  await frame.locator(".full[href*='show=labels']").waitFor();
  const [changed] = await Promise.all([context.waitForEvent("page"), frame.getByRole("link", { name: "Open in Orrery" }).click()]);
  await changed.getByText("The state matches the original.").waitFor();
  await changed.getByText("create configmap mine").first().waitFor();
  await changed.close();

  await frame.locator(".present-steps button").last().click();
  while (await button("Next").isEnabled()) await button("Next").click();
  await button("Unlabel").waitFor();
  await page.locator("orrery-cluster").evaluate((figure) => figure.setAttribute("scene", "lables"));
  await frame.getByRole("heading", { name: 'The lecture has no scene "lables".' }).waitFor();
  assert.deepEqual(errors, []);
});

test("a figure has the palette and the height of its article, and opens the whole page at the same moment", async () => {
  const address = await site({ pages: { "index.html": article(`<orrery-cluster show="deployment"></orrery-cluster>`, "html.night { color: oklch(0.95 0 0) } orrery-cluster { height: 50vh }") } });
  const { page, context } = await visit(address);
  await page.locator("orrery-cluster").click();
  const frame = await live(page);
  assert.equal(await frame.evaluate(() => innerHeight), 350);
  assert.equal(await frame.evaluate(() => document.documentElement.dataset.theme), "light");
  await page.evaluate(() => document.documentElement.classList.add("night"));
  await frame.waitForFunction(() => document.documentElement.dataset.theme === "dark");

  await page.evaluate(() => document.querySelector("orrery-cluster").run("kubectl scale deployment web --replicas=5"));
  await page.evaluate(() => document.querySelector("orrery-cluster").pause());
  // The clock stands still once its hand says so.
  await frame.getByRole("button", { name: "Resume" }).waitFor();
  const at = await frame.locator(".plinth output").textContent();
  const opening = context.waitForEvent("page");
  await frame.getByRole("link", { name: "Open in Orrery" }).click();
  const full = await opening;
  await full.getByText(`Opened at ${at}. The state matches the original.`).waitFor();
  assert.match(await full.getByRole("application").getAttribute("aria-label"), /^Deployment diagram/);
});

test("an article runs commands, goes through time and hears the state; nonsense is refused with a reason", async () => {
  const address = await site({ pages: { "index.html": article(`<orrery-cluster show="service"></orrery-cluster>`) } });
  const { page, errors } = await visit(address);
  const figure = (does, ...values) => page.evaluate(([does, values]) => document.querySelector("orrery-cluster")[does](...values), [does, values]);
  const { text, code } = await figure("run", "kubectl get deployment web -o name");
  assert.deepEqual([text, code], ["deployment.apps/web\n", 0]);
  assert.equal((await figure("run", "kubectl get nothing")).code, 1);
  for (const at of [60, 20.5]) {
    assert.deepEqual(await figure("seek", at), { at });
    const frame = await live(page);
    await frame.waitForFunction((at) => document.querySelector(".plinth output").textContent === at, at === 60 ? "1:00.0" : "0:20.5");
  }
  // This starts a branch, which hasn't reached 0:40 yet.
  await figure("run", "kubectl create configmap branch");
  const times = await page.evaluate(async () => {
    const [cluster, times] = [document.querySelector("orrery-cluster"), []];
    const arrival = new Promise((resolve) => cluster.watch(({ at }) => times.push(at) && at === 35 && resolve()));
    await Promise.all([cluster.seek(35), arrival]);
    return times;
  });
  assert.equal(Math.max(...times), 35);
  assert.deepEqual(await figure("seek", 40), { at: 40 });
  await (await live(page)).waitForFunction(() => document.querySelector(".plinth output").textContent === "0:40.0");
  const state = await page.evaluate(() => new Promise((resolve) => document.querySelector("orrery-cluster").watch((state) => state.objects.length && resolve(state))));
  assert.equal(state.show, "service");
  assert.match(state.says, /web/);
  assert.ok(state.objects.some(({ kind, name }) => kind === "Service" && name === "web"), JSON.stringify(state));
  await figure("load", "#lesson/job@2");
  await page.waitForFunction(() => new Promise((resolve) => document.querySelector("orrery-cluster").watch(({ show }) => resolve(show === "job"))));

  await assert.rejects(figure("load", "#13.abc.x"), /Can't open this link/);
  await assert.rejects(figure("run", "x".repeat(5_000)), /line must be a string of at most 4000 characters/);
  await assert.rejects(figure("seek", -1), /at must be a number from 0 to 86400/);
  // A page that speaks to the frame itself. Messages arrive in order, so the echo of the last one follows all answers.
  await (await live(page)).evaluate(() => addEventListener("message", ({ data }) => data === "end" && parent.postMessage(data, "*")));
  const answers = await page.evaluate(async () => {
    const { contentWindow } = document.querySelector("orrery-cluster").shadowRoot.querySelector("iframe");
    const heard = [];
    addEventListener("message", ({ data }) => data.refused && heard.push(data.refused));
    const round = { orrery: 1 };
    round.round = round;
    const nonsense = ["hello", null, 7, [], { orrery: 2, do: "run" }, round, { orrery: 1, do: "constructor" }, { orrery: 1, do: "run", line: {} }];
    for (const message of nonsense) contentWindow.postMessage(message, "*");
    for (let i = 0; i < 1_000; i++) contentWindow.postMessage({ orrery: 1, do: "nothing" }, "*");
    contentWindow.postMessage("end", "*");
    await new Promise((resolve) => addEventListener("message", ({ data }) => data === "end" && resolve()));
    return heard;
  });
  assert.equal(answers[0], "a message must be an object with orrery: 1");
  assert.equal(answers[4], "this figure supports protocol version 1");
  assert.match(answers[6], /^do must be one of load, run/);
  assert.equal(answers[7], "line must be a string of at most 4000 characters");
  assert.ok(answers.length <= 100, `${answers.length} refusals`);
  assert.match(answers.at(-1), /the figure ignores all further ones/);
  assert.deepEqual(errors, []);
});

test("the plain page: its button asks the cluster for more", async () => {
  const { page, errors } = await visit(`${await site({ folders: [EXAMPLES] })}plain.html`);
  await page.getByRole("button", { name: "Ask for five of them" }).click();
  await page.locator("#told", { hasText: /5/ }).waitFor();
  assert.deepEqual(errors, []);
});

test("on slides of Reveal a figure runs while its slide is shown, and leaves the arrows to the slides", async () => {
  const { page, errors } = await visit(`${await site({ folders: [EXAMPLES, "node_modules"] })}reveal.html`);
  await page.locator(".reveal.ready").waitFor();
  await settled(page);
  assert.equal(page.frames().length, 1, "it waits for its slide");
  await page.keyboard.press("ArrowRight");
  const frame = await live(page);
  await running(frame);
  await page.keyboard.press("ArrowRight");
  await page.getByRole("heading", { name: "The ReplicaSet controller" }).waitFor();
  await paused(frame);
  assert.deepEqual(errors, []);
});

test("in a page that Eleventy makes of Markdown a figure is dark with the page", async () => {
  const { default: Eleventy } = await import("@11ty/eleventy");
  const out = await mkdtemp(join(tmpdir(), "eleventy-"));
  await new Eleventy(`${EXAMPLES}/eleventy`, out, { quietMode: true, configPath: false }).write();
  const { page, errors } = await visit(await site({ folders: [out] }));
  await page.locator("orrery-cluster").click();
  const frame = await live(page);
  assert.equal(await frame.evaluate(() => document.documentElement.dataset.theme), "dark");
  await frame.getByRole("heading", { name: /./ }).waitFor();
  assert.deepEqual(errors, []);
  await rm(out, { recursive: true });
});
