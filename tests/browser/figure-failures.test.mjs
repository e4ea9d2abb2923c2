// A figure on another site than Orrery's: what it needs from the servers, and what it says when they get that wrong.

import assert from "node:assert/strict";
import { once } from "node:events";
import { createServer } from "node:http";
import { after, test } from "node:test";
import sirv from "sirv";
import { advanceUntil } from "./clock.mjs";
import { drop } from "./hands.mjs";
import { close, newProfile, play } from "./harness.mjs";

after(close);

const SCENE = `apiVersion: orrery.dev/v1
kind: Scenario
metadata: {name: tea}
scene:
  steps:
  - {text: A Pod starts., run: kubectl run tea --image=nginx}
  - {text: The Pod is deleted., run: kubectl delete pod tea}
`;

/** Starts a server, and returns its address. */
async function serve(t, handler) {
  const server = createServer(handler).listen(0, "127.0.0.1");
  t.after(() => server.close());
  await once(server, "listening");
  return `http://127.0.0.1:${server.address().port}/`;
}

/** Serves `dist/` as a plain static server does, without a CORS header. `lacks` matches the paths that it doesn't find. */
function hostOrrery(t, { headers = {}, lacks } = {}) {
  const files = sirv("dist", { dev: true });
  return serve(t, (request, response) => {
    for (const [name, value] of Object.entries(headers)) response.setHeader(name, value);
    if (lacks?.test(request.url.split("?")[0])) response.writeHead(404).end("Not Found");
    else files(request, response);
  });
}

/** Opens an article on a server of its own. */
async function article(t, html, headers = {}) {
  const address = await serve(t, (_, response) => response.writeHead(200, { "Content-Type": "text/html", ...headers }).end(`<!doctype html>${html}`));
  const page = await (await newProfile({ realTime: true, reducedMotion: "reduce" })).newPage();
  await page.goto(address);
  return page;
}

/** Checks that a figure shows a message in place of its frame. */
async function check(t, { host, attributes = 'scene="labels"', articleHeaders }, message) {
  const html = `<script defer src="${await hostOrrery(t, host)}embed/element.js"></script><orrery-cluster live ${attributes}></orrery-cluster>`;
  const page = await article(t, html, articleHeaders);
  await page.locator("orrery-cluster .failed").getByText(message).waitFor();
  assert.deepEqual(await page.locator("orrery-cluster").evaluate((figure) => figure.stageNames), []);
}

const CORS = { "Access-Control-Allow-Origin": "*" };

test("a missing page is named, if its server lets the article read the status", (t) =>
  check(t, { host: { lacks: /^\/$/, headers: CORS } }, /^Orrery's page isn't at http\S+ \(404 Not Found\)/));

test("a frame that another origin refuses gets the possible causes", (t) =>
  check(t, { host: { headers: { "X-Frame-Options": "SAMEORIGIN" } } }, /the browser doesn't say why.*X-Frame-Options/));

test("the article's own policy is named", (t) =>
  check(t, { articleHeaders: { "Content-Security-Policy": "frame-src 'none'" } }, /Add http:\/\/127\.0\.0\.1:\d+ to its frame-src/));

for (const [name, lacks] of Object.entries({ "the frame's script": /^\/figure-/, "the scene's file": /^\/late-files\/scene\./ })) {
  test(`a server without ${name} is reported`, (t) => check(t, { host: { lacks } }, /A file that this figure needs is missing from http/));
}

test("a server without the simulator is reported", (t) =>
  check(t, { host: { lacks: /^\/worker_bg-/ } }, /^Orrery's simulator didn't start: \S*worker_bg-\S+ did not arrive: 404/));

test("a scene's file in src gets the way to its link", (t) => check(t, { attributes: 'src="https://example.org/tea.yaml?raw=1"' }, /orrery link FILE/));

test("a damaged scene says so", (t) => check(t, { attributes: 'stages="2 1" src="#scene/1412.jVLB"' }, /^Can't open this link/));

test("the embed code of an own scene", async (t) => {
  const { page: own, release } = await play();
  await own.context().grantPermissions(["clipboard-read", "clipboard-write"]);
  await drop(own, { "tea.yaml": SCENE });
  await advanceUntil(own, own.locator(".drawing [data-key='pod/default/tea']"));
  await own.locator("#present-more summary").click();
  await own.locator("#embed-scene").click();
  await advanceUntil(own, own.getByText("Copied. Paste the HTML"));
  const copied = await own.evaluate(() => navigator.clipboard.readText());
  await release();
  const codeFor = (address) => copied.replace(/src="[^"]+\/embed\//, `src="${address}embed/`);

  await t.test("has a picture and its stages before it starts, and needs no CORS header", async (t) => {
    const page = await article(t, codeFor(await hostOrrery(t)).repeat(2));
    const figure = page.locator("orrery-cluster:defined").first();
    const picture = await figure.locator("picture > img").evaluate((image) => image.decode().then(() => decodeURIComponent(image.src)));
    assert.match(picture, /A Pod starts\.[^]*>tea</);
    assert.deepEqual(await figure.evaluate((element) => element.stageNames), ["1/1", "2/1"]);
    assert.equal(page.frames().length, 1);

    await figure.click();
    await figure.locator(".figure.live").waitFor();
  });

  await t.test("starts by itself without the picture", async (t) => {
    const page = await article(t, codeFor(await hostOrrery(t)).replace(/<picture>.*<\/picture>/, ""));
    await page.locator("orrery-cluster .figure.live").waitFor();
  });

  await t.test("names a script that isn't at its address", async (t) => {
    const page = await article(t, codeFor(`${await hostOrrery(t)}wrong/`));
    await page.locator("orrery-cluster", { hasText: /^Can't load http\S+\/wrong\/embed\/element\.js\./ }).waitFor();
  });
});
