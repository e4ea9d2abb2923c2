// One write goes all the way: from a text in the page to running pods and an answered request. Nobody touches
// the page but by what a person sees.

import assert from "node:assert/strict";
import { after, test } from "node:test";
import { breakIt, clock, elapse, select } from "./hands.mjs";
import { apply, assertQuiet, close, placesOf, play, podsOf, press, type, waitForOutline } from "./harness.mjs";

after(close);

/** How long a pod stays on a node that is gone: the default toleration. */
const TOLERATION_S = 300;
/** A node is NotReady 50 seconds after its last word, which it says every ten. */
const SILENT_S = 40;

test("a visitor meets three nodes Ready and the sample's pods Running, and the speed setting takes effect", async () => {
  const opened = await play();
  const { page } = opened;
  // At 1× the simulated clock never runs ahead of real time, so only a higher speed can put it there.
  const [startMs, start] = [performance.now(), await clock(page)];
  await page.getByLabel("Speed").selectOption("64×");
  await elapse(page, 120);
  const [simulated, real] = [(await clock(page)) - start, (performance.now() - startMs) / 1_000];
  assert.ok(simulated > real + 10, `${simulated} simulated seconds in ${real} real ones`);
  assertQuiet(opened);
});

const SHOP = `apiVersion: apps/v1
kind: Deployment
metadata:
  name: shop
spec:
  replicas: 5
  selector:
    matchLabels: {app: shop}
  template:
    metadata:
      labels: {app: shop}
    spec:
      containers:
      - name: shop
        image: nginx:1.27
        ports:
        - containerPort: 80
---
apiVersion: v1
kind: Service
metadata:
  name: shop
spec:
  selector: {app: shop}
  ports:
  - port: 80
`;

const shop = (items) => podsOf(items, "default").filter(({ name }) => name.startsWith("shop-"));
const running = (pods) => pods.filter(({ status }) => status === "Running");

test("a text becomes pods, a deleted pod comes back, pods leave a dead node, a request is followed", async (t) => {
  const opened = await play();
  const { page } = opened;
  await t.test("a Deployment and a Service of five replicas are applied by text", async () => {
    await apply(page, SHOP);
    await page.getByText("deployment.apps/shop created").waitFor();
    await page.getByText("service/shop created").waitFor();
    const items = await waitForOutline(page, "five pods of shop Running", (items) => running(shop(items)).length === 5);
    assert.equal(shop(items).length, 5);
  });
  await t.test("a deleted pod is replaced by a new one", async () => {
    const before = shop(await waitForOutline(page, "five pods of shop", (items) => shop(items).length === 5));
    const [{ name }] = before;
    await select(page, `pod/default/${name}`);
    await press(page, "Delete");
    const gone = (items) => !shop(items).some((pod) => pod.name === name);
    const items = await waitForOutline(page, `${name} gone and five Running`, (items) => gone(items) && running(shop(items)).length === 5);
    const fresh = shop(items).filter((pod) => !before.some((old) => old.name === pod.name));
    assert.equal(fresh.length, 1);
  });
  await t.test("a request is traced to a pod", async () => {
    await press(page, "Traffic");
    await page.getByRole("textbox", { name: "to" }).fill("http://shop/");
    await press(page, "Send");
    const way = page.getByRole("region", { name: "Request path" });
    const result = await way.getByText(/^200 OK from shop-/).textContent();
    const pod = /from (shop-\S+)/.exec(result)[1];
    assert.ok(shop(await waitForOutline(page, "the pods", () => true)).some(({ name }) => name === pod), `${pod} is no pod`);
    for (const hop of ["DNS", "Service"]) await way.getByText(hop, { exact: false }).first().waitFor();
    await way.getByText(/(?<!not )selected/).first().waitFor();
    await way.getByText(/KUBE-SVC-/).first().waitFor();
  });
  await t.test("pods move off a node without power after their toleration, and not before", async () => {
    const onNode = (items, node) => (placesOf(items)[node] ?? []).filter(({ name }) => name.startsWith("default/shop-"));
    const start = await waitForOutline(page, "the pods", () => true);
    const node = ["node-1", "node-2", "node-3"].find((node) => onNode(start, node).length > 0);
    const doomed = onNode(start, node).map(({ name }) => name);
    // Read while time is slow: at full speed a look at the clock comes seconds late.
    await page.getByLabel("Speed").selectOption("1×");
    const off = await clock(page);
    await breakIt(page, `Power off ${node}`);
    await page.getByLabel("Speed").selectOption("64×");
    await waitForOutline(page, `${node} is NotReady`, (items) => items.some((item) => item.startsWith(`${node}, NotReady`)));
    const elsewhere = (items) => Object.keys(placesOf(items)).filter((other) => other !== node).flatMap((other) => onNode(items, other));
    const items = await waitForOutline(
      page,
      "five pods of shop Running on the other nodes",
      (items) => running(elsewhere(items)).length === 5,
      60_000,
    );
    const moved = (await clock(page)) - off;
    assert.ok(moved >= SILENT_S + TOLERATION_S, `the pods moved after ${moved} s`);
    const stayed = elsewhere(items).filter(({ name }) => doomed.includes(name));
    assert.deepEqual(stayed, [], "a pod never moves: another takes its place");
  });
  assertQuiet(opened);
});

test("the terminal shows what the text made", async () => {
  const opened = await play();
  await apply(opened.page, SHOP);
  await waitForOutline(opened.page, "five pods of shop Running", (items) => running(shop(items)).length === 5);
  await type(opened.page, "kubectl get deployment shop");
  await opened.page.locator(".terminal pre", { hasText: /shop\s+5\/5\s+5\s+5/ }).waitFor();
  assertQuiet(opened);
});
