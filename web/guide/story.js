// @ts-check
// A story's page: one run that goes on as the reader does its goals, or scrolls past them.
//
// The text after an unfinished goal is invisible, because it isn't true yet. It keeps its space, so that the reader can scroll on.
import { Figure, find } from "./figure.js";
import { markRead } from "./progress.js";
import { passageAtLine, textTop, watchOrientation } from "./reader.js";
import { StoryGoal } from "./story-goal.js";
import { moveFor } from "./story-move.js";
import { connectScore } from "./story-score.js";

/** Where a passage opens, as a share of the height in which the text is visible. */
const READING_LINE = 0.6;
/** The time for reading a reply, after which a passage opens that is already above that line. */
const REPLY_MS_MIN = 1_500, REPLY_MS_PER_WORD = 250;

export class Story {
  #figure = new Figure({
    replay: () => this.#replay(this.#stageInView()),
    textInUse: () => this.#goals[this.#reached]?.line ?? this.#passages[this.#reached],
    onLive: () => this.#onLive(),
    onFailure: () => this.#becomeArticle(),
  });
  #passages = [.../** @type {NodeListOf<HTMLElement>} */ (document.querySelectorAll(".passage"))];
  #names = this.#passages.map(({ dataset }) => dataset.stage ?? "");
  #goals = this.#passages.map((passage, stage) => {
    const box = /** @type {HTMLElement | null} */ (passage.querySelector(".goal"));
    return box ? new StoryGoal(box, (button) => this.#press(stage, button)) : undefined;
  });
  #lastGoal = this.#goals.map(Boolean).lastIndexOf(true);
  #note = find("#doing");
  #listeners = new AbortController();

  /** The furthest stage that the reader has opened. */
  #reached = 0;
  /** The stage that the run is in, which is earlier while it catches up. */
  #playing = 0;
  /** The press that waits for its goal to open. Without a button, it's Show me. @type {{ stage: number, button?: number } | undefined} */
  #waitingPress;
  /** The stage that the reader was looking at before the latest change of the layout. */
  #lastInView = 0;
  #readingTimer = 0;

  /** @param {string} elementUrl The address of the custom element's script. */
  constructor(elementUrl) {
    const { signal } = this.#listeners;
    this.#figure.listen("goal", (status) => this.#onGoal(status));
    this.#figure.listen("stage", (name) => this.#onStage(this.#names.indexOf(name)));
    this.#figure.listen("ready", (name) => this.#onReady(this.#names.indexOf(name)));

    addEventListener("scroll", () => this.#followScroll(), { passive: true, signal });
    watchOrientation(() => signal.aborted || scrollY === 0 || this.#passages[this.#lastInView].scrollIntoView());
    for (const [stage, passage] of this.#passages.entries()) {
      for (const event of ["click", "focusin"]) passage.addEventListener(event, () => this.#open(stage), { capture: true, signal });
    }
    if (document.getElementById("try-again")) {
      connectScore(() => this.#replay(this.#lastGoal), () => this.#figure.cluster.link({ from: this.#names[this.#lastGoal] }));
    }

    this.#draw();
    this.#followScroll();
    this.#figure.start(elementUrl, this.#downloadAddress());
  }

  /** Gives the story's address to the figure, and to the links that need it. */
  async #downloadAddress() {
    const { cluster, playgroundLinks } = this.#figure;
    const response = await fetch(cluster.dataset.link ?? "");
    if (!response.ok) throw new Error(`${response.url} didn't arrive: ${response.status}`);
    const address = await response.text();
    cluster.setAttribute("scene", address);

    for (const link of playgroundLinks) Object.assign(link, { hash: `#cluster/${address}/${this.#names.at(-1)}`, hidden: false });
    for (const link of document.querySelectorAll(".to-present")) Object.assign(link, { hash: `#scene/${address}`, hidden: false });
  }

  #becomeArticle() {
    this.#listeners.abort();
    find("main").classList.remove("has-cluster");
    find("#story-failed").hidden = false;
  }

  #onLive() {
    // After a reload or Back, a goal that the reader has done may still be on the screen.
    const { stage } = history.state ?? {};
    if (this.#names.includes(stage)) this.#open(this.#names.indexOf(stage));

    this.#sendWaitingPress();
    this.#followScroll();
  }

  #followScroll() {
    this.#lastInView = this.#stageInView();
    // Tab leads from an open goal to the closing links, which must not do the whole story.
    const focused = document.querySelector(".onward :focus");
    if (focused && focused.getBoundingClientRect().top < innerHeight) return;

    const top = textTop(this.#figure.box);
    const goals = this.#goals.flatMap((goal, stage) => {
      return goal && !goal.isFinished ? [{ stage, isAbove: goal.box.getBoundingClientRect().bottom < top }] : [];
    });
    const atLine = passageAtLine(this.#passages, this.#figure.box, READING_LINE);

    if (this.#figure.cluster.live) {
      const { open, show } = moveFor({ reached: this.#reached, atLine, last: this.#passages.length - 1, goals });
      if (show !== undefined) this.#showGoal(show);
      if (open !== undefined) this.#open(open);
    } else {
      // No goal is done behind the still.
      this.#open(Math.min(atLine, goals[0].stage));
    }
    this.#drawNote();
  }

  /**
   * Goes on to a stage. Does nothing for one that the reader has reached before.
   * @param {number} stage
   */
  #open(stage) {
    if (stage <= this.#reached) return;
    this.#reach(stage);

    const plate = this.#passages[stage].querySelector(".plate");
    if (plate && !this.#figure.cluster.live) this.#figure.showStill(plate);
    this.#figure.go(this.#names[stage]);
  }

  /** @param {number} stage */
  #reach(stage) {
    clearTimeout(this.#readingTimer);
    this.#reached = stage;
    this.#draw();
  }

  /**
   * Has the goal of a stage done for the reader.
   * @param {number} stage
   */
  #showGoal(stage) {
    const goal = this.#goals[stage];
    if (!goal || goal.isBeingShown) return;

    goal.ask();
    this.#reach(Math.max(stage, this.#reached));
    this.#figure.reportRefusal(this.#figure.cluster.showMe(this.#names[stage]));
  }

  /**
   * @param {number} stage
   * @param {number} [button]
   */
  #press(stage, button) {
    this.#waitingPress = { stage, button };
    this.#sendWaitingPress();
  }

  #sendWaitingPress() {
    const { stage = -1, button } = this.#waitingPress ?? {};
    const goal = this.#goals[stage];
    if (!goal) return;

    const mustWait = !this.#figure.cluster.live || !goal.status;
    goal.box.classList.toggle("is-waiting", mustWait);
    if (mustWait) return;

    this.#waitingPress = undefined;
    if (!goal.isOpen) return;
    if (button === undefined) this.#showGoal(stage);
    else this.#figure.reportRefusal(this.#figure.cluster.pressButton(this.#names[stage], button));
  }

  /**
   * Turns the run back to where a stage opened, and opens its goal and the later ones again.
   * @param {number} stage
   */
  #replay(stage) {
    this.#waitingPress = undefined;
    for (const goal of this.#goals.slice(stage)) goal?.reset();
    this.#playing = stage;
    this.#rememberStage(stage);
    this.#reach(stage);
    this.#figure.go(this.#names[stage], { play: true });

    // A goal above the text's top would be done for the reader at once.
    const line = this.#goals[stage]?.line;
    line?.scrollIntoView({ block: "nearest" });
    if (!this.#figure.hasFocus) line?.focus({ preventScroll: true });
  }

  /**
   * Notes in the browser's history where the reader has to go on.
   * @param {number} stage
   */
  #rememberStage(stage) {
    history.replaceState({ stage: this.#names[stage] }, "");
  }

  /** Returns the stage that the run is in, unless the reader has scrolled back to an earlier passage. */
  #stageInView() {
    if (this.#passages[this.#playing].getBoundingClientRect().top < innerHeight) return this.#playing;
    return Math.min(passageAtLine(this.#passages, this.#figure.box, READING_LINE), this.#playing);
  }

  /** @param {number} stage */
  #onStage(stage) {
    // A message from before a replay can name a later stage.
    if (stage <= this.#reached) this.#playing = stage;
    this.#drawNote();
  }

  /** @param {number} stage */
  #onReady(stage) {
    if (stage === this.#reached && !this.#goals[stage]) this.#openStageWithoutText();
  }

  /** @param {import("../embed/orrery.js").GoalStatus} status */
  #onGoal(status) {
    const stage = this.#names.indexOf(status.stage);
    const goal = this.#goals[stage];
    if (!goal || stage > this.#reached) return;

    const { top, bottom } = goal.box.getBoundingClientRect();
    const isAbove = bottom < textTop(this.#figure.box);
    const isInView = !isAbove && Math.min(top, this.#passages[stage].getBoundingClientRect().top) < innerHeight;
    const hasNewReply = goal.update(status);
    this.#sendWaitingPress();
    this.#draw();

    if (hasNewReply && isInView && this.#isActingOn(stage)) goal.replies.reveal();
    if (status.state === "passed" && stage === this.#lastGoal) markRead();
    if (!goal.isFinished || stage < this.#reached) return;

    this.#rememberStage(stage + 1);
    this.#openStageWithoutText();
    if (isAbove) this.#followScroll();
    else if (stage === this.#reached) this.#openAfterReading(goal);
  }

  /**
   * Returns whether the reader has begun a stage's goal, which includes starting it with the previous goal's button.
   * @param {number} stage
   */
  #isActingOn(stage) {
    const followsPress = !this.#passages[stage].querySelector(".words") && this.#goals[stage - 1]?.wasPressed;
    return this.#goals[stage]?.wasPressed || followsPress || this.#figure.hasFocus;
  }

  #openStageWithoutText() {
    const next = this.#passages[this.#reached + 1];
    if (next && !next.querySelector(".words")) this.#open(this.#reached + 1);
  }

  /**
   * Opens the next passage if it has appeared above the reading line, which it then never crosses.
   * @param {StoryGoal} goal The goal that has just finished.
   */
  #openAfterReading(goal) {
    const next = this.#reached + 1;
    const openIfAboveLine = () => {
      const top = textTop(this.#figure.box);
      const line = top + (innerHeight - top) * READING_LINE;
      if (this.#passages[next]?.getBoundingClientRect().top < line) this.#open(next);
    };
    const words = goal.replies.box.textContent?.split(/\s+/).length ?? 0;
    this.#readingTimer = window.setTimeout(openIfAboveLine, REPLY_MS_MIN + words * REPLY_MS_PER_WORD);
  }

  #draw() {
    const latestReply = this.#goals.filter((goal) => goal?.replies.box.dataset.role).at(-1);
    for (const [stage, passage] of this.#passages.entries()) {
      passage.classList.toggle("is-past", stage < this.#reached || Boolean(this.#goals[stage]?.isFinished));
      passage.classList.toggle("is-ahead", stage > this.#reached);
      this.#goals[stage]?.box.classList.toggle("has-latest-reply", this.#goals[stage] === latestReply);
    }
    this.#drawNote();
  }

  /** Says what is being done for a reader who has scrolled past it. */
  #drawNote() {
    const goal = this.#goals.find((goal) => goal && !goal.isFinished);
    const stage = this.#goals.indexOf(goal);
    const { showing, catchingUp } = this.#note.dataset;

    let lines = /** @type {(string | undefined)[]} */ ([]);
    if (goal && this.#reached > stage + 1) lines = [catchingUp];
    else if (goal && (goal.isBeingShown || this.#reached > stage) && goal.line.getBoundingClientRect().bottom < textTop(this.#figure.box)) {
      lines = [`${showing} ${goal.text}`, goal.replies.box.textContent ?? ""];
    }

    // A screen reader would repeat a text that is written again.
    const text = lines.filter(Boolean).join("\n");
    if (find("p", this.#note).textContent !== text) find("p", this.#note).textContent = text;
  }
}
