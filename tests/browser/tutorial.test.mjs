// A Markdown course opens as a tutorial, and its controls are wired to the terminal, the editor and storage.

import assert from "node:assert/strict";
import { after, test } from "node:test";
import { advanceUntil } from "./clock.mjs";
import { autosaved, drop } from "./hands.mjs";
import { assertQuiet, close, play, press, violations } from "./harness.mjs";
import { faults } from "./layout.mjs";

after(close);

const fence = (language, code) => `\`\`\`${language}\n${code}\n\`\`\``;
const COURSE = {
  "README.md": "# Bookshop\n\nStart with [the configuration](1-config.md#inspect-it).",
  "1-config.md": [
    "# Configuration",
    "## Apply it",
    "Read [the manifest](map.yaml). ![Plan](plan.svg) ![Tracker](https://other.example/a.png)",
    '<script>document.title = "ran"</script><img src="https://other.example/b.png" onerror="document.title = 1">',
    fence("console", "$ kubectl apply -f map.yaml\nconfigmap/sample created\n$ kubectl get configmaps"),
    "## Inspect it",
    fence("sh", "kubectl get configmap <name>"),
    "<details><summary>Solution</summary>\n\nThe name is `colors`.\n\n</details>",
  ].join("\n\n"),
  "2-pods.md": `# Pods\n\n${fence("sh", "kubectl get pod missing")}`,
  "map.yaml": "apiVersion: v1\nkind: ConfigMap\nmetadata: {name: colors}\n",
  "plan.svg": '<svg xmlns="http://www.w3.org/2000/svg" width="40" height="20"/>',
};

async function openCourse() {
  const opened = await play();
  await drop(opened.page, COURSE);
  await opened.page.getByRole("link", { name: "the configuration" }).click();
  await opened.page.getByRole("heading", { name: "Inspect it" }).waitFor();
  return opened;
}

test("a chapter runs its commands, opens its files, loads nothing else and keeps its progress", async () => {
  const opened = await openCourse();
  const { page } = opened;
  await page.waitForFunction(() => document.querySelector("article img[alt=Plan]")?.naturalWidth === 40);
  assert.equal(await page.getByText("The name is").isVisible(), false);
  assert.deepEqual([await faults(page), await violations(page)], [[], []]);

  await press(page, "Run");
  await advanceUntil(page, page.locator(".terminal").getByText("kube-root-ca.crt"));
  assert.doesNotMatch(await page.locator(".terminal").innerText(), /sample/);

  await press(page, "Fill in");
  await page.locator("#command:focus").waitFor();
  await page.keyboard.type("colors");
  assert.equal(await page.locator("#command").inputValue(), "kubectl get configmap colors");

  await page.getByRole("link", { name: "the manifest" }).click();
  await page.locator("#dock-editor .cm-content", { hasText: "name: colors" }).first().waitFor();
  assert.notEqual(await page.title(), "ran");
  assertQuiet(opened);

  await autosaved(page, "get configmaps");
  await page.reload();
  await page.getByRole("button", { name: "Run again" }).first().waitFor();
  await press(page, "Next: Pods");
  await page.getByRole("heading", { name: "Pods" }).waitFor();
});

test("images from another host load after one consent for the course", async () => {
  const opened = await play("", { fresh: true });
  const { page } = opened;
  const requests = [];
  await page.route("https://images.invalid/*", (route) => {
    requests.push(route.request());
    return route.fulfill({ contentType: "image/svg+xml", body: COURSE["plan.svg"] });
  });
  const isShown = (name) => page.waitForFunction((alt) => document.querySelector(`article img[alt=${alt}]`)?.naturalWidth === 40, name);

  await drop(page, {
    "README.md": `# Bookshop\n\n![Shelf](https://images.invalid/shelf.svg)\n\n${fence("sh", "kubectl create namespace stock")}`,
    "1-till.md": "# Till\n\n![Till](https://images.invalid/till.svg)",
  });
  await page.getByText("This chapter has images on images.invalid.").waitFor();
  await page.getByRole("link", { name: "[Image: Shelf]" }).waitFor();
  assert.equal(requests.length, 0);

  await press(page, "Show the course's images");
  await isShown("Shelf");
  assert.equal(requests[0].headers().referer, undefined);

  await press(page, "Run");
  await autosaved(page, "namespace stock");
  await page.reload();
  await isShown("Shelf");
  await press(page, "Next: Till");
  await isShown("Till");
  assert.deepEqual(opened.errors, []);
  assert.deepEqual(new Set(opened.foreign), new Set(["https://images.invalid/shelf.svg", "https://images.invalid/till.svg"]));
});

test("a reload returns to the section that was being read", async () => {
  const { page } = await play();
  const filler = "A paragraph.\n\n".repeat(60);
  const text = `# Bookshop\n\n${filler}## Stock\n\n${fence("sh", "kubectl create namespace stock")}\n\n${filler}`;
  await drop(page, { ...COURSE, "README.md": text });
  const heading = page.getByRole("heading", { name: "Stock" });
  await heading.evaluate((element) => element.scrollIntoView());
  await press(page, "Run");

  await autosaved(page, "namespace stock");
  await page.reload();
  await heading.and(page.locator(".current")).waitFor();
  await page.waitForFunction(() => document.querySelector(".body.prose").scrollTop > 500);
});

test("Run uses the file that the chapter links to, and says so", async () => {
  const { page } = await play();
  const text = `# Bookshop\n\nUse [it](files/tea.yaml).\n\n${fence("sh", "kubectl apply -f tea.yaml")}`;
  await drop(page, { ...COURSE, "README.md": text, "files/tea.yaml": COURSE["map.yaml"] });

  await page.getByText("Uses files/tea.yaml for tea.yaml.").waitFor();
  await press(page, "Run");
  await advanceUntil(page, page.locator(".terminal").getByText("created"));
});

test("Run leaves the shell that the previous chapter opened", async () => {
  const { page } = await play();
  await drop(page, { ...COURSE, "README.md": `# Bookshop\n\n${fence("sh", "kubectl run box -it --image=busybox -- sh")}` });
  await press(page, "Run");
  await advanceUntil(page, page.locator(".terminal").getByText("/ #"));

  await press(page, "Next: Configuration");
  await page.getByRole("heading", { name: "Inspect it" }).waitFor();
  await press(page, "Run");
  await advanceUntil(page, page.locator(".terminal").getByText("kube-root-ca.crt"));
});

test("a shell from the previous chapter doesn't undo the change of directory", async () => {
  const { page } = await play();
  await drop(page, {
    "README.md": `# Bookshop\n\n${fence("sh", "kubectl run box -it --image=busybox -- sh")}`,
    "config/README.md": `# Configuration\n\n${fence("sh", "kubectl apply -f map.yaml")}`,
    "config/map.yaml": COURSE["map.yaml"],
  });
  await press(page, "Run");
  await advanceUntil(page, page.locator(".terminal").getByText("/ #"));

  await press(page, "Next: Configuration");
  await advanceUntil(page, page.locator(".terminal").getByText(/cd ~.*config/));
  await press(page, "Run");
  await advanceUntil(page, page.locator(".terminal").getByText("created"));
});

test("a block goes on after its watch is stopped", async () => {
  const opened = await play();
  const { page } = opened;
  const block = fence("sh", "kubectl get namespaces -w\nkubectl create namespace tides\nkubectl create namespace waves");
  await drop(page, { ...COURSE, "README.md": `# Bookshop\n\n${block}` });

  await press(page, "Run");
  await advanceUntil(page, page.locator(".terminal").getByText("kube-public"));
  await press(page, "Stop");
  await advanceUntil(page, page.locator(".terminal").getByText("created").nth(1));
  assertQuiet(opened);
});

test("a block that is run during a watch waits for the rest of the watch's block", async () => {
  const opened = await play();
  const { page } = opened;
  const first = fence("sh", "kubectl get namespaces -w\nkubectl create namespace tides");
  const second = fence("sh", "kubectl create namespace waves");
  await drop(page, { ...COURSE, "README.md": `# Bookshop\n\n${first}\n\nThen:\n\n${second}` });

  await page.locator(".commands", { hasText: "tides" }).getByRole("button").click();
  await advanceUntil(page, page.locator(".terminal").getByText("kube-public"));
  await page.locator(".commands", { hasText: "waves" }).getByRole("button").click();
  await press(page, "Stop");
  await advanceUntil(page, page.locator(".terminal").getByText("created").nth(1));
  assertQuiet(opened);
});

test("the course check lists what failed and offers a starter file", async () => {
  const opened = await openCourse();
  const { page } = opened;

  await press(page, "Check course");
  await page.getByRole("button", { name: "Open a starter orrery.yaml" }).waitFor();
  const failure = page.locator(".entries > .failed");
  await failure.getByText("Line 4").waitFor();
  await failure.getByText('pods "missing" not found').waitFor();
  await page.locator(".totals").getByText("1 failed").waitFor();
  assert.deepEqual(await violations(page), []);

  await press(page, "Open a starter orrery.yaml");
  await page.locator("#dock-editor .cm-content", { hasText: "Settings for Orrery" }).first().waitFor();
  assertQuiet(opened);
});

test("a course check that couldn't read everything doesn't pass, and names the limit", async () => {
  const opened = await play();
  const { page } = opened;
  await drop(page, { ...COURSE, "3-long.md": `# Long\n\n${"word ".repeat(110_000)}` });

  await press(page, "Check course");
  await page.getByRole("alert").getByText("The check didn't pass").waitFor();
  await page.locator("li", { hasText: "3-long.md is too long, so the text after its first 512 KiB was left out." }).waitFor();
  await page.locator("summary").filter({ hasText: "Long" }).getByText("Incomplete").waitFor();
  assertQuiet(opened);
});
