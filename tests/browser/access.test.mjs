// For those who see little, hear the page, use no mouse, or get unwell from motion.

import assert from "node:assert/strict";
import { after, test } from "node:test";
import { advance, advanceUntil } from "./clock.mjs";
import { breakIt, diagram, diagramOption, help, keys, more, select, settled, transitionsEnded } from "./hands.mjs";
import { alive, apply, assertQuiet, close, openTab, play, podsOf, press, type, violations, waitForOutline, web } from "./harness.mjs";

after(close);

/** Every screen, and how to get there from the one before. */
const SCREENS = [
  ["start", async () => {}],
  ["Deployment", (page) => diagram(page, "Deployment")],
  ["Service", (page) => diagram(page, "Service")],
  ["the picker", async (page) => {
    await page.locator("#diagrams > summary").click();
    await page.locator("#diagrams .gallery").waitFor();
  }],
  ["the legend", async (page) => {
    await keys(page, "Escape");
    await page.locator("#options > summary").click();
    await page.getByText("Legend", { exact: true }).click();
  }],
  ["the diagram as a table", (page) => press(page, "Show as table")],
  ["the cluster", async (page) => {
    await diagramOption(page, "Show as diagram");
    await diagram(page, "Cluster");
  }],
  ["a selected pod", async (page) => {
    await page.getByRole("treeitem", { name: /^pod default\/web-/ }).first().dispatchEvent("click");
    await page.getByRole("button", { name: "Delete", exact: true }).waitFor();
  }],
  ["its manifest", (page) => press(page, "Manifest")],
  ["its events", (page) => press(page, "Events")],
  ["an answer in the terminal", (page) => type(page, "kubectl get pods")],
  ["a failure in the terminal", (page) => type(page, "kubectl get pod nobody")],
  ["a problem in the editor", (page) => apply(page, "a: b\n  c: d\n")],
  ["a request", async (page) => {
    await openTab(page, "Browser");
    await press(page, "Open http://web");
    await page.locator(".traces button").first().click();
    await page.locator(".hops").getByText("DNS").first().waitFor();
  }],
  ["the faults", async (page) => {
    await openTab(page, "Diagram");
    await page.locator("#faults > summary").click();
  }],
  ["something broken", async (page) => {
    await keys(page, "Escape");
    await breakIt(page, "Unplug the scheduler");
  }],
  ["a part of Kubernetes", async (page) => {
    await page.locator(".toast").getByRole("button", { name: "Close" }).click();
    await select(page, "part/kube-scheduler");
  }],
  ["the outline", (page) => diagram(page, "Object tree")],
  ["the keys", async (page) => {
    await page.locator(".outline").getByRole("button", { name: "Close" }).click();
    await more(page, "Help");
  }],
  ["what is modelled", async (page) => {
    await page.getByRole("dialog").getByRole("button", { name: "Close" }).click();
    await help(page, "What is simulated");
  }],
  ["what was found", async (page) => {
    await page.getByRole("dialog").getByRole("button", { name: "Close" }).click();
    await more(page, "Find");
    await page.getByRole("dialog").getByRole("combobox").fill("web");
    await page.getByRole("option", { name: /Service/ }).waitFor();
  }],
  ["a link", async (page) => {
    await page.getByRole("dialog").getByRole("button", { name: "Close" }).click();
    await press(page, "Share");
    await page.getByLabel("Link", { exact: true }).waitFor();
  }],
  ["the lessons", async (page) => {
    await page.getByRole("dialog").getByRole("button", { name: "Close" }).click();
    await press(page, "Learn");
  }],
  ["a section of the path", (page) => page.locator(".path-section > summary", { hasText: "Networking" }).click()],
  ["the practice exam", (page) => press(page, "Practice exam")],
  ["a lesson", async (page) => {
    await page.getByRole("button", { name: /^Learning path \d/ }).click();
    await page.getByRole("button", { name: /^Self-healing/ }).click();
    await page.locator(".lesson .prose").waitFor();
    await page.getByRole("heading", { name: "Self-healing" }).waitFor();
    await waitForOutline(page, "the lesson's cluster", alive);
  }],
  ["a refused link", async (page) => {
    await page.evaluate(() => history.replaceState(null, "", "#1junk"));
    await page.reload();
    await page.getByRole("alert").waitFor();
  }],
  ["a crash", async (page) => {
    await type(page, "orrery crash");
    await press(page, "Show report");
    await page.getByRole("heading", { name: "The simulator crashed" }).waitFor();
  }],
  ["the same crash again", async (page) => {
    await keys(page, "Escape");
    await waitForOutline(page, "the cluster of before", alive);
    await type(page, "orrery crash");
    await page.getByRole("heading", { name: "The simulator crashed again" }).waitFor();
  }],
];

/** The axe rules that depend on colors or sizes. A theme changes nothing else. */
const THEME_RULES = ["color-contrast", "link-in-text-block", "scrollable-region-focusable"];

async function showTheme(page, theme) {
  await page.evaluate((theme) => (document.documentElement.dataset.theme = theme), theme);
  await transitionsEnded(page);
}

test("axe finds nothing on any screen in any theme", async (t) => {
  const { page } = await play();
  for (const [name, go] of SCREENS) {
    await t.test(name, async () => {
      await go(page);
      await advance(page, 0);

      const found = { light: await violations(page) };
      for (const theme of ["dark", "projector"]) {
        await showTheme(page, theme);
        found[theme] = await violations(page, THEME_RULES);
      }
      await showTheme(page, "light");
      assert.deepEqual(found, { light: [], dark: [], projector: [] });
    });
  }
});

test("at 320 px nothing but the stage has to be scrolled sideways", async (t) => {
  const { page } = await play("", { width: 320, height: 640 });
  for (const [name, go] of SCREENS) {
    await t.test(name, async () => {
      await go(page);
      await advance(page, 0);
      const wide = await page.evaluate(() => {
        const over = document.documentElement.scrollWidth - innerWidth;
        const inside = (element) => {
          for (let e = element; e; e = e.parentElement) if (["auto", "scroll", "hidden"].includes(getComputedStyle(e).overflowX)) return true;
          return false;
        };
        const all = [...document.querySelectorAll("button, summary, input, select, textarea, p, h1, h2, h3")];
        const outside = all.filter((e) => e.offsetWidth && e.getBoundingClientRect().right > innerWidth + 1 && !inside(e));
        return { over, outside: outside.map((e) => e.outerHTML.slice(0, 100)) };
      });
      assert.deepEqual(wide, { over: 0, outside: [] });
    });
  }
});

test("every control is at least 24 px high and wide, but for links inside of text and the dividers", async () => {
  const { page } = await play();
  await page.getByRole("treeitem", { name: /^pod default\/web-/ }).first().dispatchEvent("click");
  await page.getByRole("button", { name: "Delete", exact: true }).waitFor();
  const small = await page.evaluate(() => {
    const all = [...document.querySelectorAll("button:not(.link, .divider), summary, select, input, [role=treeitem], .item:not(.line)")];
    const seen = all.filter((e) => e.getClientRects().length > 0 && !e.closest(".outline:not(.open)"));
    const box = (e) => (e.querySelector(":scope > .box") ?? e.closest("label.check") ?? e).getBoundingClientRect();
    return seen.filter((e) => box(e).width < 24 || box(e).height < 24).map((e) => e.outerHTML.slice(0, 120));
  });
  assert.deepEqual(small, []);
});

/** What has the focus: its role in words, its name, its part of the page, and whether one sees that it has it. */
function focused() {
  const element = document.activeElement;
  if (!element || element === document.body) return null;
  const style = getComputedStyle(element);
  const part = element.closest("header, .tab-bar, .pane, .divider, .diagram-bar, .outline, .stage, .timeline");
  return {
    // CodeMirror lives in a shadow root.
    name: (element.shadowRoot?.activeElement ?? element).ariaLabel ?? element.labels?.[0]?.textContent ?? element.textContent.trim().slice(0, 40),
    part: part?.className.split(" ")[0] || part?.tagName.toLowerCase(),
    // The prompt has a bar at its side instead of an outline.
    seen: element.id === "command"
      ? getComputedStyle(element.closest(".prompt")).boxShadow !== "none"
      : style.outlineStyle !== "none" && parseFloat(style.outlineWidth) >= 2,
  };
}

test("the tabulator goes through everything once, part by part, and one sees where it is", async () => {
  const { page } = await play();
  // The page starts with the focus in the terminal.
  await page.getByRole("button", { name: "Playground" }).focus();
  await page.keyboard.press("Shift+Tab");
  await page.evaluate(() => {
    const after = Object.assign(document.createElement("button"), { textContent: "After the page" });
    document.body.append(after);
  });
  const stops = [];
  for (let i = 0; i < 120; i++) {
    await page.keyboard.press("Tab");
    const stop = await page.evaluate(focused);
    // Browsers differ in where the focus goes at the end of a document, so a button after the page shows that nothing traps it.
    if (stop.name === "After the page") break;
    stops.push(stop);
  }
  assert.ok(stops.length > 20 && stops.length < 120, `${stops.length} stops`);
  assert.deepEqual(stops.filter(({ seen }) => !seen), []);
  const parts = stops.map(({ part }) => part).filter((part, i, all) => part !== all[i - 1]);
  assert.deepEqual(parts, ["header", "tab-bar", "pane", "divider", "diagram-bar", "outline", "stage", "timeline"]);
  const names = stops.map(({ name }) => name);
  for (const name of ["Playground", "Learn", "Teach", "My cluster", "Break something", "Share", "More", "Terminal", "Details", "Start with the story", "Cluster", "Nodes", "Diagram options", "Pause"]) {
    assert.ok(names.includes(name), `${name} is not reached: ${names.join(" | ")}`);
  }
});

test("a pod is deleted, a text applied and a node switched off without a mouse", async () => {
  const opened = await play();
  const { page } = opened;
  /** Tabs until the focused control has this name. */
  const tabTo = async (name, step = "Tab") => {
    for (let i = 0; i < 120; i++) {
      await page.keyboard.press(step);
      if ((await page.evaluate(focused))?.name?.startsWith(name)) return;
    }
    assert.fail(`${name} is not reached with ${step}`);
  };
  await page.waitForFunction(() => document.activeElement?.id === "command");
  await page.keyboard.type("kubectl create deployment typed --image=nginx:1.27");
  await keys(page, "Enter");
  const created = (items) => podsOf(items).some(({ name, status }) => name.startsWith("typed-") && status.startsWith("Running")) && web(items).length === 3;
  const rows = await waitForOutline(page, "a pod of typed", created);

  await tabTo("node-1, Ready");
  const at = rows.findIndex((item) => item === "node-1, Ready");
  const pod = rows.findIndex((item) => item.startsWith("pod default/web-"));
  await keys(page, ...Array(pod - at).fill("ArrowDown"));
  const chosen = await page.evaluate(() => document.activeElement.ariaLabel);
  assert.match(chosen, /^pod default\/web-/);
  await advance(page, 0);
  const name = /web-[^,]+/.exec(chosen)[0];
  await tabTo(`Delete pod default/${name}`);
  await keys(page, "Enter");
  await waitForOutline(page, `${name} is replaced`, (items) => alive(items) && !web(items).some((pod) => pod.name === name));

  await tabTo("Files", "Shift+Tab");
  await keys(page, "Enter");
  await page.locator(".cm-focused").waitFor();
  await keys(page, "ControlOrMeta+A");
  await page.keyboard.insertText("apiVersion: v1\nkind: ConfigMap\nmetadata:\n  name: typed\n");
  await keys(page, "ControlOrMeta+Enter");
  await page.getByText("configmap/typed created").waitFor();

  await keys(page, "Escape");
  await tabTo("Break something");
  await keys(page, "Enter");
  await tabTo("Power off node-2");
  await keys(page, "Enter");
  await waitForOutline(page, "node-2 is NotReady", (items) => items.some((item) => item.startsWith("node-2, NotReady")));
  assertQuiet(opened);
});

test("a window keeps the keyboard, closes with Escape and gives the focus back", async () => {
  const { page } = await play();
  await page.locator("#more > summary").press("Enter");
  await page.getByRole("button", { name: "Help" }).press("Enter");
  await page.getByRole("button", { name: /^What is simulated/ }).focus();
  await keys(page, "Enter");
  const dialog = page.getByRole("dialog", { name: "What is simulated" });
  await dialog.waitFor();
  for (let i = 0; i < 8; i++) {
    await page.keyboard.press("Tab");
    assert.ok(await page.evaluate(() => document.activeElement === document.body || !!document.activeElement.closest("dialog")));
  }
  await keys(page, "Escape");
  await dialog.waitFor({ state: "detached" }).catch(() => dialog.waitFor({ state: "hidden" }));
  await page.waitForFunction(() => document.activeElement?.ariaLabel === "More");
});

test("single keys can be turned off", async () => {
  const { page } = await play();
  await more(page, "Help");
  await page.getByLabel("Enable single-key shortcuts").uncheck();
  await press(page, "Close");
  // Right after a click, the keys would go to the terminal.
  await page.keyboard.press("Tab");
  await page.getByRole("application").focus();
  await page.keyboard.press("3");
  await page.keyboard.press("/");
  await settled(page);
  assert.equal(await page.locator("#diagrams > summary").textContent(), "Cluster");
  assert.notEqual(await page.evaluate(() => document.activeElement?.id), "command");
  await page.keyboard.press("ArrowRight");
  assert.equal(await page.locator("[role=treeitem][aria-selected=true]").count(), 1, "keys without a letter still work");
});

test("less motion: nothing travels, and what happened is marked where it ended", async () => {
  const { page } = await play("", { reducedMotion: "reduce" });
  await page.evaluate(() => {
    const places = (globalThis.__places = new Map());
    const sample = () => {
      for (const dot of document.querySelectorAll(".travel > *")) {
        const all = places.get(dot) ?? places.set(dot, new Set()).get(dot);
        all.add(getComputedStyle(dot).transform);
      }
      requestAnimationFrame(sample);
    };
    sample();
  });
  await type(page, "kubectl delete pod -l app=web --wait=false");
  await page.locator(".typed .follow").waitFor();
  await advanceUntil(page, () => page.evaluate(() => globalThis.__places.size > 0));
  await page.waitForFunction(() => !document.querySelector(".travel > *"));
  const seen = await page.evaluate(() => {
    const places = globalThis.__places;
    const moving = [...document.querySelectorAll(".item")].filter((e) => parseFloat(getComputedStyle(e).transitionDuration) > 0);
    return { dots: places.size, places: Math.max(...[...places.values()].map((all) => all.size)), moving: moving.length };
  });
  assert.ok(seen.dots > 0, "something happened");
  assert.equal(seen.places, 1, "a dot was in several places");
  assert.equal(seen.moving, 0);
});

test("what happens is told politely, at most once in a second and a half", async () => {
  const { page } = await play();
  const log = page.getByRole("log");
  assert.equal(await log.getAttribute("aria-live"), "polite");
  await page.evaluate(() => {
    globalThis.__told = [];
    // A MutationObserver would note the time only after the whole render, which can be much later on a busy machine.
    const region = document.querySelector("[role=log]");
    for (const method of ["appendChild", "insertBefore"]) {
      region[method] = (node, next) => {
        globalThis.__told.push(performance.now());
        return Node.prototype[method].call(region, node, next);
      };
    }
  });
  // Each command follows an announcement immediately, so its own announcement has to be held back.
  for (const replicas of [12, 2, 8, 3]) {
    const before = await page.evaluate(() => globalThis.__told.length);
    await type(page, `kubectl scale deployment web --replicas=${replicas}`);
    await page.waitForFunction((before) => globalThis.__told.length > before, before);
  }
  const told = await page.evaluate(() => globalThis.__told);
  assert.ok(told.length >= 2, "several messages were told");
  const gaps = told.slice(1).map((at, i) => at - told[i]);
  assert.ok(Math.min(...gaps) >= 1_500, `${gaps.map(Math.round)} ms between messages`);
});
