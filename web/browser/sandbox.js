// @ts-check
// Renders a simulated server's HTML in the Browser tab's frame.
//
// The frame's `sandbox` attribute and its Content-Security-Policy block scripts and requests. The document is also
// rebuilt from a list of allowed elements and attributes, so that nothing is left for them to block and log.

const POLICY = "default-src 'none'; img-src data:; style-src-attr 'unsafe-inline'";
const BLANK = `<!doctype html><html lang="en"><meta http-equiv="Content-Security-Policy" content="${POLICY}"><title>Page</title>`;
const DEFAULT_STYLE = "a[href],button{cursor:pointer}";
const HTML = "http://www.w3.org/1999/xhtml";
const ELEMENTS_MAX = 20_000;
const DEPTH_MAX = 100;
/** Put before anything that looks like an event handler, because merely parsing one logs a policy violation. */
const MASK = "\u2060";

/** @param {string} names */
const set = (names) => new Set(names.split(" "));
/** Elements that are kept. Any other is replaced by its children, unless it's in `DROPPED`. */
const ELEMENTS = set(
  "a abbr address article aside b big blockquote br button caption center cite code col colgroup dd del details dfn div dl dt em " +
    "fieldset figcaption figure font footer form h1 h2 h3 h4 h5 h6 header hr i img input ins kbd label legend li main mark meter nav " +
    "ol optgroup option p pre progress q s samp section select small span strike strong sub summary sup table tbody td textarea " +
    "tfoot th thead time tr tt u ul var svg g path circle ellipse rect line polyline polygon text tspan",
);
const DROPPED = set("script style title template iframe object noembed noframes defs");
const ATTRIBUTES = set(
  "class id style title lang dir role alt width height align valign bgcolor color size face border cellpadding cellspacing colspan " +
    "rowspan start open hidden type name value placeholder checked selected disabled for rows cols min max viewbox d x y x1 x2 y1 y2 " +
    "cx cy r rx ry points fill stroke stroke-width stroke-linecap stroke-linejoin opacity transform font-size text-anchor " +
    "aria-label aria-hidden",
);

/**
 * Removes everything from CSS that would load a resource, except for inline images.
 * @param {string} css
 */
function offline(css) {
  return css
    .replace(/\\([0-9a-f]{1,6})\s?|\\([g-z])/gi, (escape, hex, plain) => {
      const letter = plain ?? String.fromCharCode(parseInt(hex, 16));
      return /[a-z]/i.test(letter) ? letter : escape;
    })
    .replace(/@import\s*(url\([^)]*\)|"[^"]*"|'[^']*')?[^;]*;?|@font-face\s*\{[^}]*\}/gi, "")
    .replace(/url\((?!\s*["']?data:image\/)[^)]*\)?/gi, "none")
    .replace(/image-set\(/gi, "none(");
}

/**
 * Copies the allowed attributes. A link's target moves to `data-href`, where the browser ignores it.
 * @param {Element} from
 * @param {Element} to
 */
function copyAttributes(from, to) {
  for (const { name, value: masked } of from.attributes) {
    const value = masked.replaceAll(MASK, "");
    if (ATTRIBUTES.has(name.toLowerCase())) {
      to.setAttribute(name, /^(style|fill|stroke)$/.test(name) ? offline(value) : value);
    } else if (name === "src" && to.localName === "img" && value.startsWith("data:image/")) {
      to.setAttribute(name, value);
    } else if (name === "action" || (name === "href" && to.localName === "a")) {
      to.setAttribute("data-href", value.trim());
      if (name === "href") to.setAttribute("href", "about:blank");
    }
  }
}

/**
 * Replaces a document's content with the allowed parts of an HTML text. Returns the text of its style elements.
 * @param {Document} page
 * @param {string} html
 */
function rebuild(page, html) {
  // A template's content is inert. Its parser drops <html> and <body> tags, so rename them to keep their attributes.
  const template = document.createElement("template");
  template.innerHTML = html.replace(/<(\/?)(html|body)(?=[\s>])/gi, "<$1orrery-$2").replace(/\bon[a-z]+\s*=/gi, `${MASK}$&`);
  const body = page.createElement("body");
  let left = ELEMENTS_MAX;
  /** @type {(from: Node, to: Element, depth: number) => void} */
  const copy = (from, to, depth) => {
    for (const node of from.childNodes) {
      if (node.nodeType === Node.TEXT_NODE) to.append(node.nodeValue?.replaceAll(MASK, "") ?? "");
      if (node.nodeType !== Node.ELEMENT_NODE || depth > DEPTH_MAX || left-- <= 0) continue;
      const element = /** @type {Element} */ (node);
      const name = element.localName;
      if (name === "orrery-body") copyAttributes(element, body);
      if (ELEMENTS.has(name)) {
        const kept = page.createElementNS(element.namespaceURI ?? HTML, name);
        copyAttributes(element, kept);
        copy(element, to.appendChild(kept), depth + 1);
      } else if (!DROPPED.has(name)) {
        copy(element, to, depth + 1);
      }
    }
  };
  copy(template.content, body, 0);
  // Keep the keyboard focus on the same control when a reload changes the page.
  const controls = () => /** @type {HTMLElement[]} */ ([...page.querySelectorAll("a, button, input")]);
  const focused = page.hasFocus() ? controls().findIndex((control) => control === page.activeElement) : -1;
  page.body = body;
  controls()[focused]?.focus();
  return [...template.content.querySelectorAll("style")].map((style) => style.textContent).join("\n");
}

/**
 * Returns the address that a click or the Enter key asks for, if any. Forms are always submitted with GET.
 * @param {Element} target
 * @param {boolean} entered Whether the Enter key was pressed in a text field.
 */
function addressOf(target, entered) {
  const link = target.closest("a[data-href]")?.getAttribute("data-href");
  if (link !== undefined) return link && !/^(#|javascript:|mailto:|tel:)/i.test(link) ? link : undefined;
  const button = /** @type {HTMLButtonElement | null} */ (target.closest("button, input[type=submit]"));
  const form = target.closest("form");
  if (!form || !(entered || button?.type === "submit")) return undefined;
  const fields = [...new FormData(form, entered ? null : button)].map(([name, value]) => [name, String(value)]);
  return `${(form.getAttribute("data-href") ?? "").split("?")[0]}?${new URLSearchParams(fields)}`;
}

/**
 * Loads the empty document into a frame, and routes its links and forms to `navigate`.
 * @param {HTMLIFrameElement} frame
 * @param {(url: string) => void} navigate
 */
async function prepare(frame, navigate) {
  // WebKit doesn't call this page's listeners in a frame that may not run scripts (WebKit bug 218086). The policy still
  // blocks the frame's own.
  if (navigator.vendor.startsWith("Apple")) frame.sandbox.add("allow-scripts");
  frame.srcdoc = BLANK;
  await new Promise((loaded) => {
    frame.addEventListener("load", () => frame.contentDocument?.URL === "about:srcdoc" && loaded(undefined));
  });
  /** @param {Event} event */
  const follow = (event) => {
    const target = /** @type {Element} */ (event.target);
    const entered = event.type === "keydown";
    if (entered && !(/** @type {KeyboardEvent} */ (event).key === "Enter" && target.matches("input:not([type=submit])"))) return;
    const address = addressOf(target, entered);
    if (address !== undefined || target.closest("a")) event.preventDefault();
    // The address bar would take a bare `about.html` for a hostname.
    if (address !== undefined) navigate(/^(https?:|[/.?])/i.test(address) ? address : `./${address}`);
  };
  for (const type of ["click", "auxclick", "keydown"]) frame.contentDocument?.addEventListener(type, follow);
}

/** @type {WeakMap<HTMLIFrameElement, Promise<void>>} */
const prepared = new WeakMap();

/**
 * Shows an HTML document in a sandboxed frame.
 * @param {HTMLIFrameElement} frame
 * @param {string} html
 * @param {string} css The linked style sheets.
 * @param {(url: string) => void} navigate Called with the target of a link or form.
 */
export async function render(frame, html, css, navigate) {
  if (!prepared.has(frame)) prepared.set(frame, prepare(frame, navigate));
  await prepared.get(frame);
  const page = frame.contentDocument;
  if (!page?.defaultView) return;
  // The policy blocks style elements, but not constructed style sheets.
  const sheet = new page.defaultView.CSSStyleSheet();
  sheet.replaceSync(offline(`${DEFAULT_STYLE}${css}\n${rebuild(page, html)}`));
  page.adoptedStyleSheets = [sheet];
}
