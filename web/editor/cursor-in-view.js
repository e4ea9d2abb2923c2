// @ts-check
// Keeps the cursor's line on screen when the editor gets shorter, as it does for the result of an apply.
import { EditorView } from "@codemirror/view";

/**
 * Scrolls to the cursor if a resize has hidden it. A cursor that the user has scrolled away from stays out of view.
 * @param {EditorView} view
 */
export function keepCursorInView(view) {
  let previousHeight = 0;
  const observer = new ResizeObserver(() => {
    const { bottom, height } = view.scrollDOM.getBoundingClientRect();
    const lostHeight = previousHeight - height;
    previousHeight = height;
    if (height === 0 || lostHeight <= 0) return;

    const { head } = view.state.selection.main;
    const line = view.lineBlockAt(head);
    const wasVisible = view.documentTop + line.top < bottom + lostHeight;
    const isCovered = view.documentTop + line.bottom > bottom;
    if (wasVisible && isCovered) view.dispatch({ effects: EditorView.scrollIntoView(head) });
  });
  observer.observe(view.scrollDOM);
}
