// The figure's end of the talk with the article around it; docs/teaching/embedding.md lists what is said. Only the page that holds
// the frame is heard, under the origin that it spoke from first, and whatever it sends is looked at before anything is done.
import { addKeyListeners, focusNextButton, isBare, isStage, showCommand, StageNavigator } from "./stages.js";

const VERSION = 1;
const STYLE = "STYLE";

/** So many refusals are told; then the figure no longer listens. */
const REFUSALS_MAX = 100;
/** So many command lines may run and so many links be made at the same time. */
const OPEN_MAX = 16;
/** How long a command line may run, and what is kept of its output. */
const LINE_MS_MAX = 20_000;
const OUTPUT_MAX = 100_000;
/** The state is told no more often, and of no more objects. */
const STATE_MS = 250;
const OBJECTS_MAX = 500;
const SECOND = 1_000_000;

const sheet = new CSSStyleSheet();
sheet.replaceSync(STYLE);
document.adoptedStyleSheets = [...document.adoptedStyleSheets, sheet];
const show = (theme) => (document.documentElement.dataset.theme = theme);
show(new URLSearchParams(location.search).get("theme") === "dark" ? "dark" : "light");

/** The origin of the article, once it has spoken. */
let host;
const say = (message) => parent.postMessage({ orrery: VERSION, ...message }, host && host !== "null" ? host : "*");

/** The worker that runs, and what is known of it. */
let worker;
let clock = { playing: false, at: 0, speed: { Times: 1 } };
const tell = (command) => worker?.postMessage(command);
const stages = new StageNavigator(tell, say);
addEventListener("orrery-still", () => say({ still: true }), { once: true });
addEventListener("orrery-progress", ({ detail }) => say({ progress: detail }));
addKeyListeners(say);

// What it shows: the last state of every object, by diagram.

const boards = new Map();
let watched = false;
let due;
/** A seek has ended, but the latest frame is still one from the way there. */
let isFrameOutdated = false;

function take({ view, reset, answer, ops }) {
  const name = view.toLowerCase();
  if (reset || !boards.has(name)) boards.set(name, { says: "", items: new Map() });
  const board = boards.get(name);
  if (answer) board.says = answer.text;
  for (const { Upsert, Remove } of ops) {
    if (Upsert) board.items.set(Upsert.key, Upsert);
    else if (Remove) board.items.delete(Remove);
  }
}

function state() {
  const diagram = document.querySelector(".embedded")?.dataset.view ?? document.querySelector(".app")?.dataset.show ?? "cluster";
  const { says = "", items = new Map() } = boards.get(diagram) ?? {};
  const objects = [...items.values()].filter(({ name }) => name).slice(0, OBJECTS_MAX);
  return {
    at: clock.at / SECOND,
    playing: clock.playing,
    show: diagram,
    says,
    objects: objects.map(({ kind, namespace, name, state: { word, note } }) => {
      return { kind, namespace, name, status: [word, note].filter(Boolean).join(", ") };
    }),
  };
}

function tellState() {
  if (!watched || due) return;
  due = setTimeout(() => {
    due = undefined;
    if (!trip && !isFrameOutdated) say({ state: state() });
  }, STATE_MS);
}

// It runs while somebody can see it, or waits for what it does.

let isSeen = true;
/** It was stopped only because nobody sees it. */
let rests = false;

function rest() {
  const goes = isSeen || running.size > 0 || trip !== undefined;
  if (!goes && clock.playing && !rests) {
    rests = true;
    tell({ Clock: "Pause" });
  } else if (goes && rests) {
    rests = false;
    tell({ Clock: "Play" });
  }
}

let onScreen = true;
/** The article has it on a slide that is not shown, or the like: no frame can tell. */
let isHidden = false;
const look = () => {
  isSeen = onScreen && !isHidden && !document.hidden;
  rest();
};
addEventListener("visibilitychange", look);
new IntersectionObserver((entries) => {
  onScreen = entries.at(-1).isIntersecting;
  look();
}).observe(document.documentElement);

// What the article may ask. Each thing has its fields, with what they have to be.

const text = (most) => [(value) => typeof value === "string" && value.length <= most, `a string of at most ${most} characters`];
const number = (most) => [(value) => typeof value === "number" && value >= 0 && value <= most, `a number from 0 to ${most}`];
const one = (...of) => [(value) => of.includes(value), of.join(" or ")];
const STORY_STAGE = [(value) => isStage(value) && value !== "task", 'a step such as "2" or a stage such as "2/3"'];
const INDEX = [(value) => Number.isInteger(value) && value >= 0 && value < 100, "a whole number from 0 to 99"];

let lines = 0;
/** Lines that run, by their number: what they have printed, and who waits. Those of the page itself count from 1. */
const running = new Map();
const FIRST_LINE = 1_000_000_000;

function run({ line }, done) {
  if (running.size >= OPEN_MAX) throw new Error(`${OPEN_MAX} lines run already`);
  const id = FIRST_LINE + lines++;
  const interrupt = setTimeout(() => tell({ Terminal: { Interrupt: { id } } }), LINE_MS_MAX);
  running.set(id, { text: "", done, interrupt });
  showCommand({ id, line });
  tell({ Terminal: { Run: { id, line } } });
  rest();
}

function printed({ id, text, fresh, reads, code }) {
  const line = running.get(id);
  if (!line) return;
  line.text = ((fresh ? "" : line.text) + text).slice(0, OUTPUT_MAX);
  // Nobody types for it.
  if (reads) tell({ Terminal: { Interrupt: { id } } });
  if (code === undefined) return;
  clearTimeout(line.interrupt);
  running.delete(id);
  line.done({ text: line.text, code });
  rest();
}

/** How far the cluster has come. */
let newest = 0;
/** The moment that was asked for last, and who waits for it. */
let trip;

const go = () => tell({ Time: { Go: { at: trip.to } } });

/** Shows a moment. One that is still to come is run up to as fast as this computer can. */
function seek({ at }, done) {
  trip?.done({ at: clock.at / SECOND });
  trip = { to: Math.round(at * SECOND), done, speed: trip?.speed ?? clock.speed, hurries: false };
  if (trip.to <= newest) return go();
  trip.hurries = true;
  hurry();
}

function hurry() {
  // One microsecond more makes the moment a past one, at which the clock stops.
  const SpeedFor = ["Max", Math.max(trip.to - newest, 0) + 1];
  for (const command of [{ Time: "Now" }, { Clock: { SpeedFor } }, { Clock: "Play" }]) tell(command);
}

function hurried() {
  if (!trip?.hurries || newest < trip.to) return;
  trip.hurries = false;
  tell({ Clock: { Speed: trip.speed } });
  go();
}

/** Another moment is on the stage, or the way there is: `progress` tells. */
function looked(at) {
  if (!trip || trip.hurries || at?.progress !== undefined) return;
  trip.done({ at: trip.to / SECOND });
  isFrameOutdated = clock.at !== trip.to;
  trip = undefined;
  tellState();
}

/** Who waits for a link to this moment. */
const links = [];

function link(done, from) {
  if (links.length >= OPEN_MAX) throw new Error(`${OPEN_MAX} links are being made already`);
  tell(from ? { Scene: { ReplayLink: stages.storyAddress(from) } } : { Share: { from_start: false } });
  links.push(done);
}

/** Who waits for another cluster. */
let loading;

function load({ src, show = "" }, done, refuse) {
  if (loading) throw new Error("another cluster is still loading");
  loading = { done, refuse };
  const query = new URLSearchParams(location.search);
  query.set("show", show);
  history.replaceState(null, "", `?${query}#${src.replace(/^#/, "")}`);
  dispatchEvent(new HashChangeEvent("hashchange"));
}

let listens = false;

/** The cluster is there, or a usual one in its place and the reason why. From then on it can be asked. */
function loaded(reason) {
  boards.clear();
  [newest, trip, rests] = [0, undefined, rests && Boolean(reason)];
  if (reason && !loading) refuse(undefined, reason);
  else if (reason) loading.refuse(reason);
  else loading?.done({});
  loading = undefined;
  if (listens || parent === window) return;
  listens = true;
  dispatchEvent(new Event("orrery-figure-opened"));
  addEventListener("message", hear);
  say({ here: true });
}

const play = (on) => (_, done) => {
  rests = false;
  tell({ Clock: on ? "Play" : "Pause" });
  done({});
};

const DEEDS = {
  load: [load, { src: text(400_000) }, { show: text(40) }],
  run: [run, { line: text(4_000) }],
  seek: [seek, { at: number(86_400) }],
  go: [(message, done) => done(stages.go(message) ?? {}), { stage: [isStage, 'a step such as "2", a stage such as "2/3", or "task"'] }, { play: one(true, false), resume: one(true, false), arrangement: text(400_000) }],
  press: [({ label }, done, refuse) => stages.press({ label, done, refuse }), { label: text(1_000) }],
  show: [({ stage }, done) => done(stages.show(stage) ?? {}), { stage: STORY_STAGE }],
  button: [({ stage, index }, done) => done(stages.pressButton(stage, index) ?? {}), { stage: STORY_STAGE, index: INDEX }],
  play: [play(true), {}],
  pause: [play(false), {}],
  link: [({ from }, done, refuse) => link((fragment) => (fragment ? done({ link: addressOf(fragment) }) : refuse("the run is too long for a link")), from), {}, { from: STORY_STAGE }],
  theme: [({ theme }, done) => done({ theme: show(theme) }), { theme: one("light", "dark") }],
  hide: [
    ({ on }, done) => {
      isHidden = on;
      look();
      done({});
    },
    { on: one(true, false) },
  ],
  watch: [
    ({ on }, done) => {
      watched = on;
      done({});
      tellState();
    },
    { on: one(true, false) },
  ],
};

/** The name of what is wrong with a message; nothing for one that can be carried out. */
function wrong(message) {
  if (typeof message !== "object" || message?.orrery === undefined) return "a message must be an object with orrery: 1";
  if (message.orrery !== VERSION) return `this figure supports protocol version ${VERSION}`;
  if (typeof message.do !== "string" || !Object.hasOwn(DEEDS, message.do)) return `do must be one of ${Object.keys(DEEDS).join(", ")}`;
  const [, needed, further = {}] = DEEDS[message.do];
  for (const [name, [fits, words]] of Object.entries({ ...needed, ...further })) {
    const left = message[name] === undefined && name in further;
    if (!left && !fits(message[name])) return `${name} must be ${words}`;
  }
}

let refusals = 0;

function refuse(id, reason) {
  refusals += 1;
  const last = refusals === REFUSALS_MAX;
  if (last) removeEventListener("message", hear);
  say({ id, refused: last ? `${reason}. After ${REFUSALS_MAX} rejected messages, the figure ignores all further ones` : reason });
}

function hear({ data, source, origin }) {
  if (source !== parent || (host ?? origin) !== origin) return;
  host = origin;
  const id = typeof data?.id === "number" ? data.id : undefined;
  const reason = wrong(data);
  if (reason) return refuse(id, reason);
  try {
    DEEDS[data.do][0](data, (done) => say({ id, done }), (reason) => refuse(id, reason));
  } catch (error) {
    refuse(id, error.message);
  }
}

/** Listens to the model as well, whenever one starts. */
export function attend(started) {
  worker = started;
  let isLive = false;
  worker.addEventListener("error", ({ message }) => listens || say({ refused: `Orrery's simulator didn't start: ${message || "its script didn't load"}.` }));
  worker.addEventListener("message", ({ data }) => {
    if (worker !== started) return;
    stages.hear(data);
    if (data.Frame) {
      const { at, clock: now, views, seq } = data.Frame;
      clock = { ...now, at };
      isFrameOutdated = false;
      // What nobody sees is not drawn, and the page would not ask for the next one.
      if (!isSeen) tell({ Ack: { seq } });
      views.forEach(take);
      newest = Math.max(newest, at);
      rest();
      hurried();
      tellState();
      // The article shows it in the place of the still picture once it is drawn.
      if (!isLive && !isBare && views.length > 0) {
        isLive = true;
        requestAnimationFrame(() =>
          requestAnimationFrame(() => {
            focusNextButton();
            say({ live: true });
          }),
        );
      }
    } else if (data.Terminal?.Printed) printed(data.Terminal.Printed);
    else if (data.Share) links.shift()?.(data.Share.fragment);
    else if (data.Time && "Look" in data.Time) looked(data.Time.Look);
    // A command in the past starts a branch, which ends earlier than the one that it left.
    else if (data.Time?.Branches) newest = data.Time.Branches.all.find(({ id }) => id === data.Time.Branches.runs).end;
    // A scene stops the clock at the end of a stage, which may come before the time to seek.
    else if (data.Scene?.Status?.is_finished && trip?.hurries) hurry();
    else if (data.Scene?.Status?.is_finished && !data.Scene.Status.has_run_on && !data.Scene.Status.task && !stages.isStory) rests = false;
    else if (data.Ready || data.Refused) loaded(data.Refused?.reason);
  });
}

/** The whole page at the moment of a link. */
const addressOf = (fragment) => new URL((document.querySelector(".full")?.getAttribute("href").split("#")[0] ?? "./") + fragment, location).href;

// "Open in Orrery" takes the exact moment along. The window opens at once, or the browser would think that nobody asked.
addEventListener("click", (event) => {
  if (!event.target.closest?.(".full") || event.ctrlKey || event.metaKey || event.shiftKey) return;
  // A scene's link names its step, which a link to the moment would lose.
  if (event.target.closest(".full").hash.startsWith("#scene/")) return;
  const opened = open("", "_blank");
  if (!opened) return;
  event.preventDefault();
  link((fragment) => opened.location.replace(addressOf(fragment)));
});

// Keys are the figure's while it has the focus; Escape gives them back, unless the editor or a dialog needs it.
addEventListener("keydown", ({ key, target }) => key === "Escape" && !target.closest?.("#dock-editor, dialog") && say({ leave: true }), true);
