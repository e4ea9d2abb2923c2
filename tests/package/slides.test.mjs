// Steps through embedded scenes in the real reveal.js and the real Slidev, with the packed npm package installed outside the checkout.
// `cargo xtask test --only package` sets ORRERY_PACKAGE to the tarball.
import assert from "node:assert/strict";
import { execFileSync, spawn } from "node:child_process";
import { once } from "node:events";
import { cpSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from "node:fs";
import { createServer } from "node:http";
import { tmpdir } from "node:os";
import { join, resolve } from "node:path";
import { createInterface } from "node:readline";
import { after, before, test } from "node:test";
import sirv from "sirv";
import { WAIT_MS_MAX } from "../browser/clock.mjs";
import { close, launch } from "../browser/harness.mjs";

const TOOLS = ["reveal.js@6.0.2", "@slidev/cli@53.5.1", "@slidev/theme-default@0.25.0"];
/** This pins their dependencies too. */
const PUBLISHED_BEFORE = "2027-01-08";

const SCENE = `apiVersion: orrery.dev/v1
kind: Scenario
metadata: {name: tea}
scene:
  steps:
  - text: It starts.
    stages:
    - text: The cluster is empty.
    - {text: A Pod starts., run: kubectl run tea --image=nginx}
  - {text: The Pod is deleted., run: kubectl delete pod tea}
`;
const SENTENCES = ["The cluster is empty.", "A Pod starts.", "The Pod is deleted."];
const EXAMPLE_FIGURE = 'scene="labels"';

const project = mkdtempSync(join(tmpdir(), "orrery-slides-"));
const bin = (name) => join(project, "node_modules/.bin", name);
const run = (program, args) => execFileSync(program, args, { cwd: project, encoding: "utf8", stdio: "pipe" });

/** The `src` attribute for `SCENE`. */
let ownSource;

before(() => {
  writeFileSync(join(project, "package.json"), '{"type": "module", "private": true}');
  run("npm", ["install", "--no-audit", "--no-fund", `--before=${PUBLISHED_BEFORE}`, process.env.ORRERY_PACKAGE, ...TOOLS]);
  const examples = join(project, "node_modules/orrery-playground/examples");
  cpSync(join(examples, "reveal"), join(project, "reveal"), { recursive: true });
  cpSync(join(examples, "slidev"), project, { recursive: true });

  writeFileSync(join(project, "tea.yaml"), SCENE);
  ownSource = `src="${run(bin("orrery-playground"), ["link", "tea.yaml"]).trim().replace("#", "#scene/")}"`;
});

after(async () => {
  await close();
  rmSync(project, { recursive: true });
});

/** Serves the project, and returns its address. */
async function serve(t, options) {
  const server = createServer(sirv(project, { dev: true, ...options })).listen(0, "127.0.0.1");
  t.after(() => server.close());
  await once(server, "listening");
  return `http://127.0.0.1:${server.address().port}/`;
}

async function open(address) {
  const context = await (await launch()).newContext({ viewport: { width: 1366, height: 650 }, reducedMotion: "reduce" });
  context.setDefaultTimeout(WAIT_MS_MAX);
  // Slidev's theme asks other hosts for fonts and an icon.
  await context.route(/^https:/, (route) => route.abort());
  const page = await context.newPage();
  await page.goto(address);
  return page;
}

/** Returns the frame of the figure on the current slide. */
const figureIn = (parent) => parent.frameLocator(":is(section.present, #slideshow) orrery-cluster:visible iframe");
const says = (parent, sentence) => figureIn(parent).locator("#told", { hasText: sentence }).waitFor();
const showsSlide = (page, name) => page.locator(":is(section.present, #slideshow)").getByRole("heading", { name }).waitFor();
const isLive = (page) => page.locator("orrery-cluster:visible .figure.live").first().waitFor();

/** Checks that an example's scene has a press for each of its stages, and then gives way to the next slide. */
async function checkExample(page) {
  await showsSlide(page, "How does a Service find its Pods?");
  await page.keyboard.press("PageDown");
  await isLive(page);
  const stages = await page.locator("orrery-cluster").evaluate((figure) => figure.stageNames);
  const caption = figureIn(page).locator("#told");

  for (let presses = 1; presses < stages.length; presses++) {
    const sentence = await caption.textContent();
    await page.keyboard.press("PageDown");
    await caption.filter({ hasNotText: sentence }).waitFor();
  }
  await figureIn(page).locator("#next-hop:disabled").waitFor();
  await page.keyboard.press("PageDown");
  await showsSlide(page, "By their labels");
}

/**
 * Steps through `SCENE` in both directions, with the focus in the slides and in the figure.
 * @param {RegExp} secondStage The deck's address at the scene's second stage.
 */
async function checkOwnScene(page, secondStage) {
  const step = async (key, index) => {
    await page.keyboard.press(key);
    await says(page, SENTENCES[index]);
  };
  const figure = figureIn(page);

  await showsSlide(page, "How does a Service find its Pods?");
  await step("ArrowRight", 0);
  await isLive(page);
  await step("PageDown", 1);
  await figure.locator(".present-last", { hasText: "pod/tea created" }).waitFor();

  await page.waitForURL(secondStage);
  await page.reload();
  await says(page, SENTENCES[1]);
  await isLive(page);

  await figure.locator("#told").click();
  await step("Space", 2);
  await figure.locator("#told").click();
  await page.keyboard.press("PageDown");
  await showsSlide(page, "By their labels");
  await step("PageUp", 2);

  // The command line keeps every key but the clicker's.
  await figure.getByRole("button", { name: "Type a command" }).click();
  await figure.locator("#present-command").pressSequentially("echo n p");
  assert.equal(await figure.locator("#present-command").inputValue(), "echo n p");
  await step("PageUp", 1);
  await step("ArrowLeft", 0);

  // The slides follow the figure's own buttons.
  await figure.locator("#next-hop").click();
  await page.waitForURL(secondStage);
  await step("ArrowLeft", 0);
  await page.keyboard.press("PageUp");
  await showsSlide(page, "How does a Service find its Pods?");
}

/** Checks that a scene without the `stages` attribute gets its presses once it has opened. */
async function checkLateStages(page) {
  await says(page, SENTENCES[0]);
  await isLive(page);
  for (const sentence of SENTENCES.slice(1)) {
    await page.keyboard.press("PageDown");
    await says(page, sentence);
  }
}

/** Writes a copy of an example with another figure. */
function writeVariant(example, name, attributes) {
  writeFileSync(join(project, name), readFileSync(join(project, example), "utf8").replace(EXAMPLE_FIGURE, attributes));
}

test("reveal.js", async (t) => {
  const base = `${await serve(t)}reveal/`;
  writeVariant("reveal/index.html", "reveal/own.html", `stages="2 1" ${ownSource}`);
  writeVariant("reveal/index.html", "reveal/late.html", ownSource);

  await t.test("the example plays each stage, and then the next slide", async () => checkExample(await open(base)));
  await t.test("an own scene steps forward and back", async () => checkOwnScene(await open(`${base}own.html`), /#\/1\/0\/0$/));
  await t.test("a scene needs no stages attribute", async () => checkLateStages(await open(`${base}late.html#/1`)));

  await t.test("the plugin's types fit those of reveal.js", () => {
    const source = 'import Reveal from "reveal.js"; import orrery from "orrery-playground/reveal"; new Reveal({ plugins: [orrery] });';
    writeFileSync(join(project, "deck.ts"), source);
    run(resolve("node_modules/.bin/tsc"), ["--noEmit", "--strict", "--skipLibCheck", "--module", "preserve", "deck.ts"]);
  });

  await t.test("the speaker view shows the current and the next stage, and steps the slides", async () => {
    const page = await open(`${base}own.html#/1`);
    await isLive(page);
    const [speaker] = await Promise.all([page.waitForEvent("popup"), page.keyboard.press("s")]);
    await says(speaker.frameLocator("#current-slide iframe"), SENTENCES[0]);
    await says(speaker.frameLocator("#upcoming-slide iframe"), SENTENCES[1]);
    await speaker.keyboard.press("PageDown");
    await says(page, SENTENCES[1]);
  });
});

test("Slidev", async (t) => {
  writeVariant("slides.md", "own.md", `stages="2 1" ${ownSource}`);
  const deck = join(project, "own.md");
  writeFileSync(deck, `${readFileSync(deck, "utf8")}\n---\n\n<orrery-cluster ${ownSource} />\n`);
  run(bin("slidev"), ["build", "own.md", "--base", "/dist/"]);
  const base = `${await serve(t, { single: "dist/index.html" })}dist/`;

  await t.test("an own scene steps forward and back", async () => checkOwnScene(await open(base), /\/2\?clicks=1$/));
  await t.test("a scene needs no stages attribute", async () => checkLateStages(await open(`${base}4`)));

  await t.test("the presenter view shows the current and the next stage, and steps the slides", async () => {
    const page = await open(`${base}2`);
    await isLive(page);
    const presenter = await page.context().newPage();
    await presenter.goto(`${base}presenter/2`);
    await says(presenter, SENTENCES[0]);
    await presenter.frameLocator(".grid-section.next orrery-cluster iframe").locator("#told", { hasText: SENTENCES[1] }).waitFor();
    await presenter.keyboard.press("PageDown");
    await says(page, SENTENCES[1]);
  });

  await t.test("the example plays each stage on the development server, and then the next slide", async (t) => {
    const server = spawn(bin("slidev"), [], { cwd: project, env: { ...process.env, NO_COLOR: "1" } });
    t.after(() => server.kill());
    for await (const line of createInterface({ input: server.stdout })) {
      const [address] = /http:\/\/localhost:\d+\//.exec(line) ?? [];
      if (address) return checkExample(await open(address));
    }
    assert.fail("Slidev printed no address");
  });
});
