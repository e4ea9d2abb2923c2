/** What one sees of an object. */
export interface ClusterObject {
  /** `Pod`, `Service`, `Node`… */
  kind: string;
  /** Empty for what has none. */
  namespace: string;
  name: string;
  /** In words: `Running, not ready`. */
  status: string;
}

/** What a figure shows. */
export interface ClusterState {
  /** Seconds of the cluster's own time. */
  at: number;
  playing: boolean;
  /** The name of the diagram. */
  show: string;
  /** What the diagram says, in one sentence. */
  says: string;
  /** What is in it; at most 500. */
  objects: ClusterObject[];
}

/** What a command line did. */
export interface CommandResult {
  /** What it printed, of both streams. */
  text: string;
  /** Its exit code. */
  code: number;
}

/** The state of a story's goal, or of a scene's task. */
export interface GoalStatus {
  /** The stage that has the goal, such as `"2/1"`, or `"task"`. */
  stage: string;
  state: "open" | "passed" | "failed";
  /** Whether its solution was performed for the reader. */
  shown: boolean;
  /** The index of the reply that applies, counting the hints, then the failures and then the success texts. */
  reply?: number;
  /** The text of each of that reply's placeholders, by what stands between its braces. */
  values: Record<string, string>;
}

/**
 * `<orrery-cluster src="#lesson/service" show="service" theme="dark" live>`
 *
 * Attributes: `src`, what stands behind the # of a link to a cluster; `show`, the name of a diagram; `theme`, `light` or
 * `dark` instead of the article's; `live`, to run without a touch as soon as it is seen.
 *
 * `<orrery-cluster scene="labels">` shows the scene of the lecture with that name or number, with its steps, instead of `src`.
 * `stage="2/3"` opens the end of that stage, and `bare` shows only the diagram and the last command.
 * `stages="3 1 2"` has the number of stages of each step of your own scene, and `deck` passes the presenter's keys on to the page.
 *
 * Events: `live` when the cluster has taken the place of the picture; `refused` with a reason as its `detail`; `progress` with
 * `{ loaded, total }` in bytes; `task` with `{ passed }` when the scene's task starts and when it passes; `goal` with a
 * `GoalStatus` when a goal or the task opens or changes; `ready` with the name of a story's stage once the reader can act in it. These two
 * bubble: `stages` with `stageNames` when that changes, and `stage` with the name of a stage that the reader has gone to, or that a story has opened.
 *
 * Every method but `go` starts it. Promises are rejected with the reason for which something was refused.
 */
export declare class OrreryCluster extends HTMLElement {
  /** The cluster, with its `#`. */
  readonly src: string;
  /** Whether the cluster runs in the place of its picture. */
  readonly live: boolean;
  /** The stages of the scene, such as `"2/1"`, from the one at which it opens. Empty until they are known, and for a figure that failed. */
  readonly stageNames: readonly string[];
  /** The stage that the figure shows, or is going to. */
  readonly currentStage: string | undefined;
  /** Lets the cluster take the place of the picture. */
  start(): void;
  /** Opens another cluster. */
  load(src: string, options?: { show?: string }): Promise<object>;
  /**
   * Shows the end of a stage, such as `"2/3"`, or plays it from its start. `"task"` starts the task anew, or resumes it. The last call wins.
   * A story goes on to a later stage, and turns back to an earlier one. With `play`, it also starts its current stage again.
   */
  go(stage: string, options?: { play?: boolean; resume?: boolean }): void;
  /** Presses the handle with this accessible name at the end of the stage. A later `go` or `press` cancels one that still waits. */
  press(label: string): Promise<object>;
  /** Goes to a stage of a story, and does its goal for the reader. */
  showMe(stage: string): Promise<object>;
  /** Presses a button of a stage's goal, counting from 0. That does nothing unless the goal is open. */
  pressButton(stage: string, index: number): Promise<object>;
  /** Runs a command line in the cluster's terminal. */
  run(line: string): Promise<CommandResult>;
  /** Shows a moment, in seconds of the cluster's time. One that is still to come is run up to. */
  seek(at: number): Promise<{ at: number }>;
  play(): Promise<object>;
  pause(): Promise<object>;
  /** A link that opens the whole page at this very moment. With `from`, it replays a story's run from where that stage opened. */
  link(options?: { from?: string }): Promise<string>;
  /** Calls back when the state changes, at most four times a second. Returns what ends that. */
  watch(hear: (state: ClusterState) => void): () => void;
}

declare global {
  interface HTMLElementTagNameMap {
    "orrery-cluster": OrreryCluster;
  }
}
