// A stand-in for a SCORM 1.2 learning management system (LMS). It imports nothing, so that a browser test can send it to a page.

/**
 * Returns the API of one launch. Like Moodle's, it reads the server's record once, commits only the values that have changed,
 * and marks those as sent before it knows whether the request worked.
 *
 * @param {object} server
 * @param {Record<string, string>} server.record The student's current attempt.
 * @param {"refuses" | "throws"} [server.fault] How requests fail.
 * @param {number} [server.requestsUntilFault] How many more requests succeed despite `fault`.
 * @param {string[]} [server.rejects] The elements that can't be set.
 * @param {string} [server.entry] Overrides `cmi.core.entry`.
 */
export function stubApi(server) {
  const { record } = server;
  const laterEntry = record["cmi.core.exit"] === "suspend" ? "resume" : "";
  const entry = server.entry ?? (record["cmi.core.lesson_status"] ? laterEntry : "ab-initio");
  const values = { "cmi.core.lesson_status": "not attempted", ...record, "cmi.core.entry": entry };
  const sent = { ...values };
  const formats = {
    "cmi.core.lesson_status": /^(passed|completed|failed|incomplete|browsed)$/,
    "cmi.core.exit": /^(time-out|suspend|logout|)$/,
    "cmi.core.score.raw": /^(\d\d?|100)$/,
    "cmi.core.lesson_location": /^.{0,255}$/s,
    "cmi.suspend_data": /^.{0,4096}$/s,
  };

  function commit() {
    const changes = Object.fromEntries(Object.entries(values).filter(([name, value]) => value !== (sent[name] ?? "")));
    Object.assign(sent, changes);

    if (server.requestsUntilFault > 0) server.requestsUntilFault -= 1;
    else if (server.fault === "throws") throw new Error("NetworkError");
    else if (server.fault === "refuses") return "false";
    Object.assign(server.record, changes);
    return "true";
  }

  return {
    LMSInitialize: () => "true",
    LMSGetValue: (name) => values[name] ?? "",
    LMSSetValue(name, value) {
      if (server.rejects?.includes(name) || formats[name]?.test(value) === false) return "false";
      values[name] = value;
      return "true";
    },
    LMSCommit: commit,
    LMSFinish: commit,
  };
}
