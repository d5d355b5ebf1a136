// drafts: what the user has typed and not sent. It lives here alone, in the page's memory, and never in the browser's storage or
// history. Loading the page anew ends it, and app.js does that before anybody else is logged in.
//
// A form's draft goes into the next form that asks the same at the same place, so it outlasts Back, Escape and a page that is drawn
// anew. A page with more than fields, such as Share, is set aside as it is.

/** @typedef {HTMLInputElement | HTMLTextAreaElement | HTMLSelectElement} Control */
/** @typedef {{name: string, address: string, main: HTMLElement, life: AbortController, draft?: Draft | null}} Visit */
/**
 * @typedef {object} Draft
 * @property {() => boolean} begun is there anything to lose?
 * @property {() => void} resumed is called when the page is in sight again
 * @property {boolean} [alone] only its own address leads back to it, for the navigation leads to a list
 */

const FORMS_MAX = 100;

/** The pages with a draft that are out of sight, by their addresses. @type {Map<string, Visit>} */
export const visits = new Map();
/** The forms in which something was typed, by their keys. @type {Map<string, HTMLFormElement>} */
const forms = new Map();
/** What each control held when its form was made. @type {WeakMap<Control, string>} */
const first = new WeakMap();

/** @type {Element | null} */
let pressed = null;
addEventListener("click", ({ target }) => (pressed = /** @type {Element} */ (target)), true);

/** @param {HTMLFormElement} form */
const controls = (form) => /** @type {Control[]} */ ([...form.querySelectorAll("input, textarea, select")]);
/** @param {Control} control */
const ticks = (control) => ["checkbox", "radio"].includes(control.type);
/** @param {Control} control */
const state = (control) => (ticks(control) ? String(Object(control).checked) : control.value);
/** A tick that a form demands is a confirmation, and is given anew each time. @param {Control} control */
const changed = (control) =>
  first.has(control) && first.get(control) !== state(control) && !control.disabled && !(ticks(control) && control.required);
/** @param {HTMLFormElement} form */
const typed = (form) => controls(form).filter((each) => changed(each) && !ticks(each) && each.tagName !== "SELECT");

/** Would loading the page anew lose a text? */
export const unsent = () => visits.size > 0 || [...forms.values()].some((form) => typed(form).some((each) => "rows" in each));

// The dialogs of two rows may read alike, and an answer to one partner must not turn up in that to another.
/** @param {HTMLFormElement} form @param {string} title of its dialog */
function key_of(form, title) {
  const [name, query] = location.hash.split(/\?(.*)/s),
    fields = new URLSearchParams(query),
    row = title && pressed?.isConnected ? pressed.closest("[data-key], tr, li, .card") : null;
  for (const each of ["tab", "comments"]) fields.delete(each);
  return [name, fields, title, row?.getAttribute("data-key") ?? row?.textContent, form.textContent].join("\n");
}

/** @param {HTMLFormElement} from @param {HTMLFormElement} into */
function restore(from, into) {
  const known = controls(from).filter((each) => first.has(each)),
    fresh = controls(into);
  for (const [at, old] of known.entries()) {
    const control = fresh[at],
      focused = old === document.activeElement;
    if (!changed(old) || control?.name !== old.name || control.type !== old.type) continue;
    const member = ticks(old) ? "checked" : old.type === "file" ? "files" : "value";
    Object.assign(control, { [member]: Object(old)[member] });
    control.closest("details")?.setAttribute("open", "");
    queueMicrotask(() => {
      for (const type of ["input", "change"]) control.dispatchEvent(new Event(type, { bubbles: true }));
      if (focused) control.focus();
    });
  }
}

/**
 * Gives a new form the draft of its predecessor, and keeps what is typed into it. A form with a secret keeps nothing.
 * @param {HTMLFormElement} form @param {string} title of its dialog; empty: it stands in the page
 */
export function drafted(form, title) {
  const key = key_of(form, title),
    secret = form.querySelector("[type=password], [autocomplete=one-time-code]"),
    earlier = forms.get(key);
  const drop = () => void forms.delete(key);
  const keep = () => {
    drop();
    if (!secret && typed(form).length > 0) forms.set(key, form);
    if (forms.size > FORMS_MAX) forms.delete([...forms.keys()][0]);
  };
  for (const each of controls(form)) first.set(each, state(each));
  if (earlier) restore(earlier, form);
  keep();
  for (const type of ["input", "change"]) form.addEventListener(type, keep);
  return { keep, drop };
}
