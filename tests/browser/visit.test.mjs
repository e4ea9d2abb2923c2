// A teacher looks at the clusters that a class has handed in. The own one waits, and one button leads back to it.

import assert from "node:assert/strict";
import { after, test } from "node:test";
import { advance, advanceUntil } from "./clock.mjs";
import { diagram, door, keys, tabTo } from "./hands.mjs";
import { faults } from "./layout.mjs";
import { assertQuiet, close, open, openTab, play, podsOf, press, type, violations, waitForOutline } from "./harness.mjs";

after(close);

/** Submission codes by student. */
const submissions = new Map();

/** What somebody hands in who has solved a lesson. */
async function handIn(name) {
  if (submissions.has(name)) return submissions.get(name);

  const { page, release } = await open("#class/lesson/does-not-start");
  await page.getByLabel("Name", { exact: true }).fill(name);
  await page.keyboard.press("Enter");
  await page.getByRole("button", { name: "Solution" }).click();
  await page.locator(".solution .run").last().click();
  await advanceUntil(page, page.getByText("Done.", { exact: true }));
  await press(page, "Submit");
  const code = await page.locator("#hand-in").inputValue();
  await release();
  submissions.set(name, code);
  return code;
}

const has = (name) => (items) => podsOf(items, "default").some((pod) => pod.name.startsWith(name) && pod.status === "Running");
/** The one pod of the incident runs, whatever the pupil's variant calls it. */
const repaired = (items) => podsOf(items, "default").map(({ status }) => status).join() === "Running";

test("whoever looks at a pupil's cluster comes back to their own with one button, and has lost nothing", async () => {
  const codes = `${await handIn("Anna")}\n${await handIn("Ben")}`;
  const opened = await play();
  const { page } = opened;
  // A branch, a name for a moment, a selected pod, a diagram: a link would bring back none of them.
  await type(page, "kubectl create deployment own --image=nginx");
  await waitForOutline(page, "an own pod", has("own-"));
  await type(page, "kubectl scale deployment own --replicas=2");
  await page.getByText("deployment.apps/own scaled").waitFor();
  await page.locator(".undo .button").first().click();
  const branches = async () => {
    await openTab(page, "History");
    await page.locator(".branch-list").waitFor();
    return page.locator(".branch-list li").count();
  };
  const before = await branches();
  await diagram(page, "Deployment");
  await door(page, "Teach");
  await page.getByLabel("Paste all submission codes here").fill(codes);
  await press(page, "Grade submissions");
  await page.getByText("2 of 2 completed the lesson.").waitFor();

  const look = async (name) => {
    await page.getByRole("button", { name: `View the cluster of ${name}` }).click();
    await page.getByRole("region", { name: "Student's cluster" }).getByText(name, { exact: true }).waitFor();
    await waitForOutline(page, `the pod of ${name}`, repaired);
  };
  await look("Anna");
  await page.locator(".terminal").getByText("image updated").waitFor();
  assert.deepEqual(await violations(page), []);
  // A toast may cover a long title in the header.
  await page.locator(".toast").getByRole("button", { name: "Close" }).click();
  assert.deepEqual(await faults(page), []);
  await type(page, "kubectl delete pod web --wait=false");
  // From one pupil to the next, without a way home in between.
  await door(page, "Teach");
  await look("Ben");
  await press(page, "Back to my cluster");

  await page.getByText("2 of 2 completed the lesson.").waitFor();
  await door(page, "Playground");
  await waitForOutline(page, "the own pod", has("own-"));
  assert.equal(await branches(), before);
  await page.locator(".terminal").getByText("deployment.apps/own scaled").waitFor({ state: "attached" });
  assert.equal(await page.locator(".app").getAttribute("data-show"), "deployment");
  // It goes on.
  const time = () => page.getByLabel("Cluster time").textContent();
  const then = await time();
  await advanceUntil(page, async () => (await time()) !== then);
  await type(page, "kubectl create deployment later --image=nginx");
  await waitForOutline(page, "a later pod", has("later-"));
  assertQuiet(opened);
});

test("a reload while one looks at a pupil's cluster keeps the own one, and the keyboard leads back too", async () => {
  const code = await handIn("Anna");
  const { page } = await play();
  await type(page, "kubectl create deployment own --image=nginx");
  const look = async () => {
    await door(page, "Teach");
    await page.getByLabel("Paste all submission codes here").fill(code);
    await press(page, "Grade submissions");
    await page.getByText("1 of 1 completed the lesson.").waitFor();
    await page.getByRole("button", { name: "View the cluster of Anna" }).press("Enter");
    await waitForOutline(page, "the pod of Anna", repaired);
  };
  await look();
  await type(page, "kubectl create deployment hers --image=nginx");
  await waitForOutline(page, "the Pod created in Anna's cluster", has("hers-"));
  // Nothing may be saved here. A timer of the page that is longer than the autosave delay fires after any save would start.
  // Passing time triggers saves too.
  await page.evaluate(() => new Promise((resolve) => setTimeout(resolve, 500)));
  await advance(page, 2);
  await page.reload();
  await press(page, "Back to my cluster");
  await waitForOutline(page, "the own pod", has("own-"));
  await look();
  await tabTo(page, "Back to my cluster");
  await keys(page, "Enter");
  await page.getByText("1 of 1 completed the lesson.").waitFor();
  await keys(page, "Escape");
  await waitForOutline(page, "the own pod", has("own-"));
});
