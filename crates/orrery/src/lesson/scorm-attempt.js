// @ts-check
// Keeps a student's attempt at a lesson in an LMS: the score, the status and the saved run.
//
// A package has this file and `scorm.js`, which finds the LMS, in one classic script.

/**
 * The calls of the SCORM 1.2 run-time API. Those that change something return "true" or "false".
 * @typedef {object} ScormApi
 * @property {(element: string) => unknown} LMSGetValue
 * @property {(element: string, value: string) => unknown} LMSSetValue
 * @property {(empty: "") => unknown} LMSCommit
 * @property {(empty: "") => unknown} LMSFinish
 */

/**
 * What this browser knows about one of the student's attempts.
 * @typedef {object} Attempt
 * @property {string} id Also stored in `cmi.core.lesson_location`. Empty if an earlier release began the attempt.
 * @property {number} savedAt When this browser last saved the run. The page resumes whichever copy is newer.
 * @property {string} suspendData The last value of `cmi.suspend_data` that fit.
 * @property {number} score
 * @property {string} status
 * @property {string[]} unsent The elements whose commit failed.
 * @property {boolean} isRecorded Whether a commit has ever succeeded.
 * @property {boolean} isOpen Whether the page hasn't been closed in an orderly way.
 * @property {string} [path] The path of the package's page, which tells an LMS's activities apart. Earlier releases didn't store it.
 */

/**
 * Finds the attempt that this launch continues, and defines the globals that `web/src/runs/lms.rs` uses.
 * @param {ScormApi} api An initialized LMS.
 * @param {string} lesson The lesson's class link.
 */
async function trackAttempt(api, lesson) {
  /** The size limit of `cmi.suspend_data` in SCORM 1.2, in characters. */
  const SUSPEND_DATA_MAX = 4096;
  const RETRY_MS_MIN = 2_000;
  const RETRY_MS_MAX = 30_000;

  /** @type {(name: string) => string} */
  const get = (name) => String(api.LMSGetValue(`cmi.${name}`) ?? "");
  /** @type {(name: string, value: string | number) => boolean} */
  const set = (name, value) => succeeds(() => api.LMSSetValue(`cmi.${name}`, String(value)));
  const commit = () => succeeds(() => api.LMSCommit(""));
  /** @type {(status: string) => boolean} */
  const isPass = (status) => ["passed", "completed"].includes(status);

  /**
   * Makes an API call. Besides returning "false", an LMS may throw, as Moodle does without a network.
   * @param {() => unknown} call
   */
  function succeeds(call) {
    try {
      return String(call()) !== "false";
    } catch {
      return false;
    }
  }

  const id = get("core.student_id") || get("core.student_name");
  const ATTEMPTS_KEY = `scorm-attempts\t${id}\t${lesson}`;
  /** Where release f2b31c35 and earlier kept `savedAt`. */
  const SAVED_AT_KEY = `scorm-saved-at\t${id}\t${lesson}`;

  /**
   * Reads a JSON value. Without an identity, nothing in this browser can be attributed to the student.
   * @param {string} key
   */
  function readStored(key) {
    try {
      return id ? JSON.parse(localStorage.getItem(key) ?? "null") : null;
    } catch {
      return null;
    }
  }

  /** @returns {Attempt[]} The student's attempts, most recently used first. */
  function storedAttempts() {
    const attempts = readStored(ATTEMPTS_KEY);
    return Array.isArray(attempts) ? attempts : [];
  }

  function storeAttempt() {
    const others = storedAttempts().filter((other) => other.id !== attempt.id);
    try {
      if (id) localStorage.setItem(ATTEMPTS_KEY, JSON.stringify([attempt, ...others]));
    } catch {
      // Without local storage, the LMS has the only copy.
    }
  }

  /** The values that the LMS is known to have, by element. */
  const confirmed = Object.fromEntries(["core.lesson_status", "core.score.raw", "core.lesson_location", "suspend_data"].map((name) => [name, get(name)]));

  /** Returns whether the LMS presents this launch as a new attempt. */
  function isNewInLms() {
    const entry = get("core.entry");
    const isStarted = !["", "not attempted"].includes(confirmed["core.lesson_status"]);

    // An LMS may still say "ab-initio" after a crash, and Moodle does when only the lesson's frame is reloaded.
    if (confirmed["core.lesson_location"] || confirmed.suspend_data) return entry === "ab-initio" && !isStarted;
    return entry === "ab-initio" || (entry !== "resume" && !isStarted);
  }

  /**
   * Returns the attempt that the LMS may have lost: it has no record of one whose commits all failed, and may have dropped one of this
   * activity that ended in a crash.
   */
  function lostAttempt() {
    const [last] = storedAttempts();
    if (!last?.isRecorded) return last;

    const isSameActivity = (last.path ?? location.pathname) === location.pathname;
    return last.isOpen && !isPass(last.status) && isSameActivity ? last : undefined;
  }

  /** A page holds its attempt's lock for as long as it lives. Browsers have no locks over plain HTTP. */
  const locks = globalThis.navigator?.locks;
  /** @type {(attempt: Attempt) => string} */
  const lockName = (attempt) => `scorm-attempt\t${id}\t${attempt.id}`;

  /** @param {Attempt} attempt */
  async function isOpenInAnotherTab(attempt) {
    const state = await locks.query().catch(() => undefined);
    return state?.held?.some(({ name }) => name === lockName(attempt));
  }

  /**
   * @param {boolean} isNew
   * @returns {Attempt}
   */
  function findAttempt(isNew) {
    const attempts = storedAttempts();
    const [last] = attempts;
    const empty = { savedAt: 0, suspendData: "", score: 0, status: "incomplete", unsent: [], isRecorded: false, isOpen: true };

    if (isNew) return { ...empty, id: `${Date.now()}-${attempts.length + 1}` };

    const attemptId = confirmed["core.lesson_location"] || (last?.id ?? "");
    const savedAt = attemptId ? 0 : Number(readStored(SAVED_AT_KEY)) || 0;
    return attempts.find((known) => known.id === attemptId) ?? { ...empty, id: attemptId, savedAt };
  }

  /**
   * `cmi.suspend_data` holds the time of the save and the run: its actions, or else its share link.
   * @param {string} data
   */
  function parseSuspendData(data) {
    const [, savedAt = "0", run = ""] = /^(\d+) (.*)$/s.exec(data) ?? [];
    return { savedAt: Number(savedAt), run };
  }

  const isNew = isNewInLms();
  let lost = isNew ? lostAttempt() : undefined;
  if (lost?.isOpen && locks && (await isOpenInAnotherTab(lost))) lost = undefined;

  const attempt = lost ?? findAttempt(isNew);
  Object.assign(attempt, { isOpen: true, path: location.pathname });
  locks?.request(lockName(attempt), { mode: "shared" }, () => new Promise(() => {})).catch(() => {});
  if (!isNew) {
    attempt.isRecorded = true;
    attempt.score = Math.max(attempt.score, Number(confirmed["core.score.raw"]) || 0);
    if (isPass(confirmed["core.lesson_status"]) && !isPass(attempt.status)) attempt.status = confirmed["core.lesson_status"];
    if (parseSuspendData(confirmed.suspend_data).savedAt >= parseSuspendData(attempt.suspendData).savedAt) attempt.suspendData = confirmed.suspend_data;
  }
  // In a reloaded frame, Moodle returns the values that it failed to send.
  for (const name of attempt.unsent) delete confirmed[name];
  storeAttempt();

  const { savedAt, run } = parseSuspendData(attempt.suspendData);

  /** The signed-in student and their saved run. Read by `web/src/runs/lms.rs`. */
  const student = {
    id,
    name: get("core.student_name") || id,
    attempt: attempt.id,
    run,
    isNewer: savedAt > attempt.savedAt,
    /** Whether the last run was too long to save. The LMS then keeps the last one that fit. */
    isTooLong: false,
    /** Whether the LMS has failed to store something. An `orrery-lms-status` event follows each change. */
    isFailing: false,
    /**
     * Saves the run in the LMS.
     * @param {string} text The run, or "" to clear it.
     * @returns {boolean} Whether the LMS has it.
     */
    save(text) {
      // Always later than both copies, even if the computers' clocks differ.
      attempt.savedAt = Math.max(Date.now(), attempt.savedAt + 1, savedAt + 1);
      storeAttempt();
      student.isNewer = false;

      const data = `${attempt.savedAt} ${text}`;
      student.isTooLong = data.length > SUSPEND_DATA_MAX;
      if (student.isTooLong) return false;

      student.run = text;
      attempt.suspendData = data;
      return synchronize();
    },
  };
  // Without an identity, no work in this browser can be attributed to the student, so only the LMS copy is resumed.
  if (!id) Object.assign(student, { id: `anonymous-${Date.now()}`, name: "?", isNewer: true });

  /** Returns each element that the LMS lacks, with its value and another valid one that claims no more progress. */
  function changes() {
    const isPassed = isPass(attempt.status);
    const elements = [
      { name: "core.lesson_location", value: attempt.id, interim: "" },
      { name: "suspend_data", value: attempt.suspendData, interim: `0 ${student.run}` },
      { name: "core.score.raw", value: String(attempt.score), interim: String(Math.max(attempt.score - 1, 0)) },
      { name: "core.lesson_status", value: attempt.status, interim: isPassed ? "incomplete" : "browsed" },
      { name: "core.exit", value: isPassed ? "" : "suspend", interim: isPassed ? "suspend" : "" },
    ];
    return elements.filter(({ name, value }) => confirmed[name] !== value);
  }

  /**
   * The elements that may be marked as sent, although the LMS's server doesn't have them.
   * @param {{name: string}} element
   */
  const isInDoubt = ({ name }) => attempt.unsent.includes(name);

  /** Commits all changes, and returns whether the LMS has them. */
  function send() {
    const pending = changes();
    if (pending.length === 0) return true;

    // Moodle sends only changed values, and marks them as sent before the request. Repeating a failed commit would succeed
    // without sending anything, so commit other values first.
    const inDoubt = pending.filter(isInDoubt);
    for (const { name, interim } of inDoubt) set(name, interim);
    const isReachable = inDoubt.length === 0 || commit();

    // Set the values in any case, because the LMS may commit on its own.
    const accepted = pending.filter(({ name, value }) => set(name, value));
    const isCommitted = isReachable && commit();

    for (const { name } of pending) delete confirmed[name];
    if (isCommitted) for (const { name, value } of accepted) confirmed[name] = value;
    attempt.unsent = changes().map(({ name }) => name);
    attempt.isRecorded ||= isCommitted && accepted.length > 0;
    storeAttempt();
    return attempt.unsent.length === 0;
  }

  let retryMs = RETRY_MS_MIN;
  /** @type {ReturnType<typeof setTimeout> | undefined} */
  let retryTimer;

  /** Like `send`, but after a failure it tells the page, and tries again until it succeeds. */
  function synchronize() {
    const isSent = send();
    if (student.isFailing) clearTimeout(retryTimer);
    if (!isSent) retryTimer = setTimeout(synchronize, retryMs);
    retryMs = isSent ? RETRY_MS_MIN : Math.min(2 * retryMs, RETRY_MS_MAX);

    if (student.isFailing === isSent) {
      student.isFailing = !isSent;
      dispatchEvent(new Event("orrery-lms-status"));
    }
    return isSent;
  }

  // A commit blocks the page, so the first one waits until the lesson has opened. An LMS needn't support the score's range.
  const begun = Date.now();
  for (const { name, value } of changes()) set(name, value);
  set("core.score.min", 0);
  set("core.score.max", 100);

  /**
   * The page calls this when the lesson opens, and whenever a step is done. What was reached once stays.
   * @param {number} done
   * @param {number} count
   */
  function reportProgress(done, count) {
    attempt.score = Math.max(attempt.score, Math.round((100 * done) / count));
    if (done === count) attempt.status = "passed";
    synchronize();
  }

  Object.assign(globalThis, { orreryStudent: student, orreryLesson: reportProgress });

  addEventListener(
    "pagehide",
    () => {
      const seconds = Math.round((Date.now() - begun) / 1000);
      const parts = [seconds / 3600, (seconds / 60) % 60, seconds % 60].map((part) => String(Math.floor(part)).padStart(2, "0"));
      set("core.session_time", parts.join(":"));

      // A closing page can't wait for the server, so an LMS only guesses whether a commit worked. The next launch repeats it.
      const { unsent, isRecorded } = attempt;
      send();
      Object.assign(attempt, { unsent: [...new Set([...unsent, ...attempt.unsent])], isRecorded, isOpen: false });
      storeAttempt();

      if (student.isFailing) clearTimeout(retryTimer);
      commit();
      succeeds(() => api.LMSFinish(""));
    },
    { once: true },
  );
}

Object.assign(globalThis, {
  /**
   * `web/storage/runs.js` waits for `orreryLmsReady`, so the page starts only once the attempt is known.
   * @param {Parameters<typeof trackAttempt>} parameters
   */
  orreryTrackAttempt: (...parameters) => Object.assign(globalThis, { orreryLmsReady: trackAttempt(...parameters).catch(console.error) }),
});
