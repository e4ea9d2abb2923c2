// Links between people: a question goes out, an answer comes back, by pointer and by keyboard; a real cluster is pasted or
// dropped; and nobody loses what they did.

import assert from "node:assert/strict";
import { execFileSync } from "node:child_process";
import { readFileSync } from "node:fs";
import { after, test } from "node:test";
import { advanceUntil } from "./clock.mjs";
import { autosaved, keys, tabTo, toStage, transitionsEnded } from "./hands.mjs";
import { alive, apply, assertQuiet, close, editorText, open, openTab, play, podsOf, press, type, waitForOutline } from "./harness.mjs";
import { faults } from "./layout.mjs";

after(close);

const REAL = readFileSync(new URL("../../crates/simulation/scenario/tests/real/cluster.yaml", import.meta.url), "utf8");
const QUESTION = "Why does nobody answer?";

const fragment = (link) => link.slice(link.indexOf("#"));
const button = (page, name) => page.getByRole("button", { name, exact: true }).first();

/** The link in the open dialog, once it differs from another one. */
async function linkOf(page, other = "") {
  await page.waitForFunction((other) => {
    const link = document.querySelector("#share-link")?.value;
    return link && link !== other;
  }, other);
  return page.locator("#share-link").inputValue();
}

/** Asks about the incident, lets somebody else repair it, and opens their answer; `use` works a button, `fill` a field. */
async function askAndAnswer(use, fill) {
  const asker = await open("#lesson/nobody-answers@2");
  await asker.page.getByRole("heading", { name: /nobody can open it/ }).waitFor();
  await use(button(asker.page, "Share"));
  const plain = await linkOf(asker.page);
  await fill(asker.page.getByLabel("Your question"), QUESTION);
  const question = await linkOf(asker.page, plain);
  assert.ok(question.length <= 300, `${question.length} characters`);
  assertQuiet(asker);
  await asker.release();

  const helper = await open(fragment(question));
  const asked = helper.page.getByRole("region", { name: "Question", exact: true });
  await asked.getByText(QUESTION).waitFor();
  await use(button(helper.page, "Solution"));
  await use(helper.page.locator(".solution").getByRole("button", { name: /^kubectl/ }).last());
  await advanceUntil(helper.page, helper.page.getByText("Done.", { exact: true }));
  await use(asked.getByRole("button", { name: "Answer" }));
  const bare = await linkOf(helper.page);
  await fill(helper.page.getByLabel("Comment"), "A typo in the selector.");
  const answer = await linkOf(helper.page, bare);
  assert.ok(answer.length <= 1_900, `${answer.length} characters`);
  assertQuiet(helper);
  await helper.release();

  const back = await open(fragment(answer));
  const answered = back.page.getByRole("region", { name: "Answer", exact: true });
  await answered.getByText("A typo in the selector.").waitFor();
  await back.page.getByText("Commands of the answer").waitFor();
  assert.match(await back.page.locator(".terminal").innerText(), /Commands of the answer\s+\$ kubectl/);
  await back.page.locator(".twin").waitFor();
  assertQuiet(back);
  return { page: back.page, answered };
}

test("a question is answered and the answer taken over, by mouse", async () => {
  const fill = async (field, text) => {
    await field.fill(text);
    await field.locator("xpath=ancestor::form").getByRole("button", { name: "Copy" }).click();
    await field.page().getByText("Copied", { exact: true }).waitFor();
  };
  const { page, answered } = await askAndAnswer((found) => found.click(), fill);
  await answered.getByRole("button", { name: "After" }).click();
  await page.locator(".twin").waitFor({ state: "detached" });
  await answered.getByRole("button", { name: "Use this version" }).click();
  await answered.waitFor({ state: "detached" });
  await type(page, "curl -s http://web/");
  await page.locator(".terminal").getByText(/nginx/i).first().waitFor();
});

test("a question is answered and the answer taken over, by keyboard", async () => {
  const use = async (found) => {
    await found.focus();
    await found.press("Enter");
  };
  const fill = async (field, text) => {
    // The link has arrived in the open dialog, which must not have cost it the focus.
    assert.equal(await field.page().locator("dialog button:focus", { hasText: "Copy" }).count(), 1);
    await field.focus();
    await field.page().keyboard.type(text);
    await field.press("Enter");
    await field.page().getByText("Copied", { exact: true }).waitFor();
  };
  const { page, answered } = await askAndAnswer(use, fill);
  await answered.getByRole("button", { name: "Before" }).focus();
  await tabTo(page, "Use this version");
  await keys(page, "Enter");
  await answered.waitFor({ state: "detached" });
  await page.locator("#command:focus").waitFor();
});

const copied = (items) => podsOf(items, "shop").filter(({ status }) => status === "Running").length === 2;

test("a real cluster is dropped onto the page, and its secrets go nowhere", async () => {
  const opened = await play();
  const { page } = opened;
  await page.evaluate((text) => {
    const dataTransfer = new DataTransfer();
    dataTransfer.items.add(new File([text], "cluster.yaml"));
    document.querySelector(".stage").dispatchEvent(new DragEvent("drop", { dataTransfer, bubbles: true, cancelable: true }));
  }, REAL);
  await page.getByRole("status").getByText("Secret values are blank").waitFor();
  await waitForOutline(page, "two pods in shop", copied);
  await type(page, "kubectl -n shop get secret db -o yaml");
  const run = await autosaved(page, "get secret");
  await page.locator(".terminal pre", { hasText: "kind: Secret" }).waitFor();
  const kept = JSON.stringify(run) + (await page.evaluate(() => JSON.stringify([localStorage, sessionStorage]) + document.documentElement.innerHTML));
  for (const secret of ["hunter2", "aHVudGVyMg", "s3cr3t"]) assert.ok(!kept.includes(secret), secret);
  assertQuiet(opened);
});

test("a real cluster is pasted by keyboard", async () => {
  const { page } = await play();
  await page.context().grantPermissions(["clipboard-read", "clipboard-write"]);
  await page.evaluate((text) => navigator.clipboard.writeText(text), REAL);
  await toStage(page);
  await keys(page, "ControlOrMeta+v");
  await waitForOutline(page, "two pods in shop", copied);
});

test("a link, a damaged one and a lesson leave the way back to what was done", async () => {
  const { page } = await play();
  const own = (items) => podsOf(items, "default").some(({ name, status }) => name.startsWith("own-") && status === "Running");
  await type(page, "kubectl create deployment own --image=nginx");
  await waitForOutline(page, "an own pod", own);
  const go = (hash) => page.evaluate((hash) => void (location.hash = hash), hash);
  await go("#112.abcdefghijkl.AAAAAA");
  await page.getByRole("alert").getByText("corrupted").waitFor();
  await waitForOutline(page, "the own pod runs on", own);
  await page.waitForURL(({ hash }) => !hash);
  await page.reload();
  await page.getByText("Your cluster is as it was last saved.").waitFor();
  await waitForOutline(page, "the own pod is still there", own);
  await go("#lesson/labels");
  await page.locator(".lesson .prose").waitFor();
  await press(page, "Previous cluster");
  await waitForOutline(page, "the own pod again", own);
});

test("the share dialog makes a class link of the lesson that runs", async () => {
  const teacher = await open("#lesson/does-not-start");
  await teacher.page.locator(".lesson .prose").waitFor();
  await press(teacher.page, "Share");
  await linkOf(teacher.page);
  await transitionsEnded(teacher.page);
  assert.deepEqual(await faults(teacher.page), []);
  await press(teacher.page, "Class link");
  const link = await teacher.page.getByRole("textbox", { name: "Class link" }).inputValue();
  assert.match(link, /#class\/lesson\/does-not-start$/);
  await teacher.page.waitForFunction(() => document.querySelector("#class-link").getBoundingClientRect().bottom <= innerHeight);
  await teacher.release();
  const pupil = await open(fragment(link));
  await pupil.page.getByLabel("Name", { exact: true }).fill("Anna");
  await pupil.page.keyboard.press("Enter");
  await pupil.page.getByRole("button", { name: "Submit" }).waitFor();
});

test("a run is saved as a file and opens again", async () => {
  const { page, release } = await play();
  await type(page, "kubectl create deployment own --image=nginx");
  await press(page, "Share");
  const download = page.waitForEvent("download");
  await press(page, "File");
  await press(page, "Save as file");
  const text = readFileSync(await (await download).path(), "utf8");
  assert.match(text, /^# A run of Orrery\./);
  await release();

  const other = await play();
  await other.page.evaluate((text) => {
    const clipboardData = new DataTransfer();
    clipboardData.setData("text/plain", text);
    window.dispatchEvent(new ClipboardEvent("paste", { clipboardData, cancelable: true }));
  }, text);
  await other.page.getByText("The state matches the original.").waitFor();
  // The opened file is saved without any further command.
  await autosaved(other.page, "create deployment own");
  await other.page.reload();
  await other.page.getByText("Your cluster is as it was last saved.").waitFor();
  await waitForOutline(other.page, "the Pod from the file", (items) => podsOf(items).some(({ name }) => name.startsWith("own-")));
});

test("a dropped application, a large run file and a link each reach their place", async () => {
  const { page } = await play();
  const drop = (name, text) => page.evaluate(([name, text]) => {
    const dataTransfer = new DataTransfer();
    dataTransfer.items.add(new File([text], name));
    document.body.dispatchEvent(new DragEvent("drop", { dataTransfer, bubbles: true, cancelable: true }));
  }, [name, text]);

  await drop("own.yaml", "apiVersion: v1\nkind: Pod\nmetadata: {name: own}\nspec: {containers: [{name: a, image: nginx}]}\n");
  await page.getByLabel("YAML").getByText("nginx").waitFor();
  await press(page, "Apply");
  await waitForOutline(page, "only the dropped Pod", (items) => podsOf(items, "default").map(({ name }) => name).join() === "own");

  await drop("run.txt", [
    "# A run of Orrery.",
    "# seen 2000000 a1 1",
    "# outcomes 0:0",
    "#| {apiVersion: orrery.dev/v1, kind: Scenario, metadata: {name: a}}",
    '1000000 terminal "cat missing"',
    "#".repeat(4_000_000),
    "# end",
  ].join("\n"));
  await page.getByText("“cat missing” now fails with status 1.").waitFor();

  await drop("link.txt", "#lesson/labels");
  await page.waitForURL(/#lesson\/labels$/);
});

test("opening a link with slow programs can be canceled", async () => {
  const link = execFileSync(process.env.ORRERY ?? "target/debug/orrery", ["link", "tests/browser/slow-programs.yaml"], { encoding: "utf8" });
  const { page, context } = await open(link.trim(), { realTime: true });
  await page.locator(".toast:has(progress)").getByRole("button", { name: "Cancel" }).click();
  await waitForOutline(page, "the default cluster runs", alive);
  assert.notEqual(fragment(page.url()), link.trim());
  await context.close();
});

test("the recipient has the manifest that the sender applied, and a problem's Edit goes to its field", async () => {
  const manifest = [
    "apiVersion: v1\nkind: ConfigMap\nmetadata:\n  name: shop\n",
    "apiVersion: v1\nkind: Service\nmetadata:\n  name: shop\nspec:\n  selector:\n    app: web\n  ports:\n    - port: 80\n      targetPort: 3000\n",
  ].join("---\n");
  const sender = await play();
  await apply(sender.page, manifest);
  await advanceUntil(sender.page, sender.page.locator(".tab-bar .problem-count"), { stepSeconds: 2 });
  await press(sender.page, "Share");
  const link = await linkOf(sender.page);
  await press(sender.page, "Contents");
  await sender.page.getByText("The recipient gets each manifest as you applied it").waitFor();
  await sender.release();

  const recipient = await open(fragment(link));
  const { page } = recipient;
  await advanceUntil(page, page.locator(".tab-bar .problem-count"), { stepSeconds: 2 });
  await openTab(page, "Files");
  await page.locator(".editor").getByText("shop.yaml").waitFor();
  assert.equal(await editorText(page), manifest);

  await openTab(page, "Details");
  await press(page, "Edit (Service shop)");
  await page.locator(".editor .cm-activeLine", { hasText: "targetPort: 3000" }).waitFor();
  assertQuiet(recipient);
});
