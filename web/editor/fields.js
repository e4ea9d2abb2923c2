// @ts-check
// Links the editor's lines to the diagram while the Manifest pane is open. See `web/src/widgets/manifest.rs`.
import { Decoration, EditorView, ViewPlugin } from "@codemirror/view";

/**
 * Reports the lines of the pointer and the cursor, and gives each line the classes that the page lists in `data-marks`.
 * @param {HTMLElement} host
 */
export function fieldLinks(host) {
  /**
   * @param {"hover" | "cursor"} kind
   * @param {EditorView} view
   * @param {number | null} position
   */
  function report(kind, view, position) {
    const detail = position === null ? null : view.state.doc.lineAt(position).number - 1;
    dispatchEvent(new CustomEvent(`orrery-editor-${kind}`, { detail }));
  }

  /** @param {EditorView} view */
  function marksFor({ state: { doc } }) {
    const lines = (host.dataset.marks ?? "").split(",").slice(0, doc.lines);
    return Decoration.set(lines.flatMap((names, index) => (names ? [Decoration.line({ class: names }).range(doc.line(index + 1).from)] : [])));
  }

  /**
   * Moves the cursor to the line whose index the page has put in `data-go-to`, once.
   * @param {EditorView} view
   */
  function goToLine(view) {
    const number = Number(host.dataset.goTo) + 1;
    if (!host.dataset.goTo || number > view.state.doc.lines) return;

    delete host.dataset.goTo;
    const anchor = view.state.doc.line(number).from;
    view.dispatch({ selection: { anchor }, effects: EditorView.scrollIntoView(anchor, { y: "start" }) });
  }

  class Links {
    /** @param {EditorView} view */
    constructor(view) {
      this.marks = marksFor(view);
      this.observer = new MutationObserver(() => {
        this.marks = marksFor(view);
        view.dispatch({});
        goToLine(view);
      });
      this.observer.observe(host, { attributeFilter: ["data-marks", "data-go-to"] });
      // A view takes no transaction while it creates its plugins.
      queueMicrotask(() => goToLine(view));
    }

    /** @param {import("@codemirror/view").ViewUpdate} update */
    update({ view, changes, selectionSet, focusChanged }) {
      this.marks = this.marks.map(changes);
      if ((selectionSet || focusChanged) && view.hasFocus) report("cursor", view, view.state.selection.main.head);
    }

    destroy() {
      this.observer.disconnect();
    }
  }

  return ViewPlugin.fromClass(Links, {
    decorations: (links) => links.marks,
    eventObservers: {
      mousemove(event, view) {
        if (host.dataset.marks) report("hover", view, view.posAtCoords(event));
      },
      mouseleave: (_, view) => report("hover", view, null),
    },
  });
}
