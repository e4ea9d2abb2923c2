// Tells a school's platform how far somebody is in the lesson, by the interface of SCORM 1.2. `orrery lesson scorm` puts
// the link to the lesson in.
(() => {
  const LESSON = "LESSON";

  /** The platform's interface, in this window or in one of those around it. */
  function find(from) {
    try {
      for (let up = from, left = 20; up && left > 0; up = up.parent, left--) if (up.API) return up.API;
    } catch {
      // A window of somebody else around the platform.
    }
  }

  const api = find(window) ?? find(window.opener) ?? find(window.top.opener);
  if (location.hash !== LESSON) history.replaceState(null, "", LESSON);
  if (!api || String(api.LMSInitialize("")) === "false") {
    globalThis.orreryLmsMissing = true;
    return;
  }
  globalThis.orreryTrackAttempt(api, LESSON);
})();
