// The Play screen as a person uses it: by pointer, by keyboard, in the terminal, in the editor, by link.

import assert from "node:assert/strict";
import { after, test } from "node:test";
import { diagram, breakIt, elapse, select, transitionsEnded } from "./hands.mjs";
import { lessonFile } from "./lesson-files.mjs";
import { SIZES, faults } from "./layout.mjs";
import { alive, assertQuiet, baseUrl, close, open, play, podsOf, press, type, waitForOutline, web } from "./harness.mjs";

after(close);

/** Diagrams with much to show in the first cluster. */
const SHOWN = ["Cluster", "Deployment", "Service", "Pod", "Namespace"];

for (const [width, height] of SIZES.filter(([width]) => width >= 768)) {
  test(`nothing overlaps, is cut, scrolls or is too small at ${width} by ${height}`, async () => {
    const { page } = await play("", { width, height });
    for (const view of SHOWN) {
      await diagram(page, view);
      await page.getByRole("application", { name: new RegExp(`^${view} diagram`) }).waitFor();
      await elapse(page, 0.5);
      await transitionsEnded(page);
      assert.deepEqual(await faults(page), [], view);
      assert.deepEqual(await page.evaluate(small), [], `${view}: text below 12 px`);
    }
  });
}

function small() {
  const found = [];
  const walker = document.createTreeWalker(document.body, NodeFilter.SHOW_TEXT);
  while (walker.nextNode()) {
    const { parentElement: element, data } = walker.currentNode;
    if (!data.trim() || ["SCRIPT", "STYLE", "NOSCRIPT"].includes(element.tagName)) continue;
    if (parseFloat(getComputedStyle(element).fontSize) < 12) found.push(data.trim());
  }
  return found;
}

test("a telephone shows one column that does not scroll sideways, below one line of buttons", async () => {
  const { page } = await play("", { width: 390, height: 844 });
  const header = await page.evaluate(() => document.querySelector("header").offsetHeight);
  assert.ok(header <= 48, `the header is ${header} px high`);
  const overflow = await page.evaluate(() => document.documentElement.scrollWidth - innerWidth);
  assert.ok(overflow <= 0, `${overflow} px too wide`);
});

test("a deleted pod comes back under another name", async () => {
  const opened = await play();
  const before = web(opened.items).map(({ name }) => name);
  await select(opened.page, `pod/default/${before[0]}`);
  await opened.page.getByRole("button", { name: "Delete", exact: true }).click();
  await waitForOutline(
    opened.page,
    `${before[0]} gone and three pods of web Running`,
    (items) => alive(items) && !web(items).some(({ name }) => name === before[0]) && web(items).length === 3,
  );
  assertQuiet(opened);
});

test("the terminal answers, its names select, and the arrows bring lines back", async () => {
  const { page, items } = await play();
  const [{ name }] = web(items);
  await type(page, "kubectl get pods");
  await page.locator(".terminal pre button", { hasText: name }).click();
  await page.getByRole("heading", { name: new RegExp(`web ·${name.slice(-5)}`) }).waitFor();
  await page.locator("#command").focus();
  await page.keyboard.press("ArrowUp");
  assert.equal(await page.locator("#command").inputValue(), "kubectl get pods");
});

test("the inspector tells why a pod is there, back to who asked for it", async () => {
  const { page, items } = await play();
  await select(page, `pod/default/${web(items)[0].name}`);
  await page.getByText(/^The Pod is running on node-\d and is ready\.$/).waitFor();
  const causes = page.locator(".causes");
  for (const part of ["The scheduler picked", "created it from its template", "Created when the cluster was set up"]) {
    await causes.getByText(part).first().waitFor();
  }
  await press(page, "YAML");
  await page.locator("pre.yaml", { hasText: "kind: Pod" }).waitFor();
});

test("what is wrong has its reason and a command that mends it", async () => {
  const { page } = await play();
  await type(page, "kubectl create deployment shop --image=nginx:nonexistent --replicas=2");
  await page.locator(".terminal pre button", { hasText: "shop" }).click();
  await page.locator(".inspector").getByText(/can't be pulled/).waitFor();
  await page.locator(".try button.run").first().click();
  await waitForOutline(page, "both pods of shop Running", (items) => podsOf(items).filter(({ name, status }) => name.startsWith("shop-") && status === "Running").length === 2);
  await page.getByText("Both desired Pods are ready.").waitFor();
});

test("panels fold away, the stage grows, and the browser remembers", async () => {
  const { page } = await play("", { width: 1366, height: 768 });
  const share = () => page.evaluate(() => {
    const { width, height } = document.querySelector(".stage").getBoundingClientRect();
    return (width * height) / (innerWidth * innerHeight);
  });
  assert.ok((await share()) > 0.55, `${await share()} at the start`);
  await press(page, "Collapse inspector");
  assert.ok((await share()) > 0.73, `${await share()} with the panels folded`);
  await page.reload();
  await waitForOutline(page, "the cluster again", alive);
  assert.ok((await share()) > 0.73, "it was forgotten");
});

test("what breaks says what to expect, and can be undone", async () => {
  const { page } = await play();
  await breakIt(page, "Unplug the scheduler");
  const told = page.getByRole("status").filter({ hasText: "New Pods stay Pending" });
  await waitForOutline(page, "the scheduler is off", (items) => items.includes("kube-scheduler, off"));
  await told.getByRole("button", { name: "Undo" }).click();
  await waitForOutline(page, "the scheduler runs", (items) => items.includes("kube-scheduler, running"));
});

test("the editor applies, and shows what is wrong at its place", async () => {
  const { page } = await play();
  await press(page, "Editor");
  await page.getByLabel("YAML", { exact: true }).fill("apiVersion: v1\nkind: ConfigMap\nmetadata:\n  name: a\ndata:\n  b: c\n");
  await press(page, "Apply");
  await page.getByText("configmap/a created").waitFor();
  await page.getByLabel("YAML", { exact: true }).fill("apiVersion: v1\nkind: ConfigMap\nmetadata:\n  name: a\n   data: b\n");
  await press(page, "Apply");
  await page.getByText(/Line \d+, column \d+/).waitFor();
});

test("an unplugged scheduler leaves a new pod without a node until it is plugged in", async () => {
  const { page } = await play();
  await breakIt(page, "Unplug the scheduler");
  await waitForOutline(page, "the scheduler is off", (items) => items.includes("kube-scheduler, off"));
  await type(page, "kubectl scale deployment web --replicas=4");
  await waitForOutline(page, "one pod is Pending", (items) => web(items).some(({ status }) => status === "Pending"));
  await breakIt(page, "Plug in the scheduler");
  await waitForOutline(page, "four pods are Running", (items) => web(items).filter(({ status }) => status === "Running").length === 4);
});

test("a machine without power is NotReady after its grace", async () => {
  const { page } = await play();
  await page.getByLabel("Speed").selectOption("64×");
  await breakIt(page, "Power off node-2");
  await waitForOutline(page, "node-2 is NotReady", (items) => items.some((item) => /^node-2, NotReady/.test(item)));
});

test("a link opens the same run in another browser: the same pods and the same trace", async () => {
  const { page, items } = await play();
  await type(page, "kubectl create deployment shared --image=nginx:1.27 --replicas=2");
  const runs = ({ name, status }) => name.startsWith("shared-") && status === "Running";
  await waitForOutline(page, "two pods of shared", (items) => podsOf(items).filter(runs).length === 2);
  await press(page, "Pause");
  await press(page, "Share");
  const link = await page.getByLabel("Link", { exact: true }).inputValue();
  assert.ok(link.startsWith(`${await baseUrl()}#1`), link);
  const trace = await page.locator("#share-trace").textContent();
  assert.match(trace, /^[0-9a-f]{16}$/);
  // What the copy says of itself is hashed from its own run, which goes on: a lease may be renewed before the link is made.
  let again;
  let copied;
  for (let turn = 0; turn < 5 && copied !== trace; turn += 1) {
    again = await open(link.slice(link.indexOf("#")));
    await again.page.getByRole("status").getByText("Same state as the author's.").waitFor();
    await press(again.page, "Share");
    copied = await again.page.locator("#share-trace").textContent();
  }
  assert.equal(copied, trace);
  await again.page.getByRole("dialog").getByRole("button", { name: "Close" }).click();
  const names = (items) => podsOf(items).map(({ namespace, name }) => `${namespace}/${name}`).sort();
  const all = names(items);
  const copy = names(await waitForOutline(again.page, "the pods of the first page", (found) => all.every((name) => names(found).includes(name))));
  assert.equal(copy.filter((name) => name.startsWith("default/shared-")).length, 2);
  assertQuiet(again);
});

test("a link to the start opens before anything was done", async () => {
  const { page } = await play();
  await type(page, "kubectl create deployment shared --image=nginx:1.27");
  await press(page, "Share");
  await press(page, "From the start");
  const link = await page.getByLabel("Link", { exact: true }).inputValue();
  const again = await open(link.slice(link.indexOf("#")));
  const items = await waitForOutline(again.page, "the pods of web", alive);
  assert.deepEqual(podsOf(items).filter(({ name }) => name.startsWith("shared-")), []);
});

test("a link that was cut or damaged is refused with a reason, and the default cluster runs", async () => {
  const { page } = await play();
  await press(page, "Share");
  const link = await page.getByLabel("Link", { exact: true }).inputValue();
  const fragment = link.slice(link.indexOf("#"));
  const swapped = fragment[40] === "A" ? "B" : "A";
  for (const [text, reason] of [
    [fragment.slice(0, -30), /truncated \(\d+ of \d+ characters\)/],
    [`${fragment.slice(0, 40)}${swapped}${fragment.slice(41)}`, /corrupted \(checksum mismatch\)/],
    ["#lesson/self-heel", /did you mean self-heal/],
    ["#1junk", /isn't an Orrery link/],
  ]) {
    const damaged = await open(text);
    await damaged.page.getByRole("alert").getByText(reason).waitFor();
    await waitForOutline(damaged.page, "the default cluster", alive);
    assertQuiet(damaged);
    await damaged.context.close();
  }
});

test("a request is followed hop by hop", async () => {
  const { page } = await play();
  await press(page, "Traffic");
  await press(page, "Send");
  await page.locator(".hops").getByText("DNS", { exact: true }).waitFor();
  await page.locator(".traffic").getByText(/200 OK from web-/).first().waitFor();
});

test("what somebody types stays while the cluster goes on", async () => {
  const { page } = await play();
  await press(page, "Traffic");
  const before = await page.locator(".traffic p.quiet").first().textContent();
  const field = page.getByLabel("to", { exact: true });
  await field.fill("http://web:81/");
  await page.waitForFunction((text) => document.querySelector(".traffic p.quiet").textContent !== text, before);
  assert.equal(await field.inputValue(), "http://web:81/");
});

test("the stage is worked by keyboard while it has the focus", async () => {
  const { page } = await play();
  await page.getByRole("application").focus();
  await page.keyboard.press("ArrowRight");
  const selected = page.locator("[role=treeitem][aria-selected=true]");
  assert.equal(await selected.count(), 1);
  await page.keyboard.press(" ");
  await page.getByRole("button", { name: "Play", exact: true }).nth(1).waitFor();
  await page.keyboard.press("4");
  await page.locator("button[aria-pressed=true]", { hasText: "Service" }).waitFor();
  await page.keyboard.press("Escape");
  assert.equal(await selected.count(), 0);
});

test("the lesson on self-healing starts, is solved, and goes on", async () => {
  const { page } = await open("#lesson/self-heal");
  await page.getByRole("heading", { name: "Self-healing" }).waitFor();
  await waitForOutline(page, "three pods of web Running", alive);
  assert.ok(await page.getByRole("button", { name: "Next step" }).isDisabled());
  await page.locator(".lesson button.run").first().click();
  await page.getByRole("button", { name: lessonFile("self-heal").steps[0].answer }).click();
  await page.waitForFunction(() => [...document.querySelectorAll("button")].some((b) => b.textContent === "Next step" && !b.disabled));
});
