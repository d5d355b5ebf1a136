// forms: fields, buttons, dialogs and progress, with the behaviour that every page needs: labels, focus, errors, cancelling.
import { drafted } from "./drafts.js";
import { el, part_of, problem, put } from "./show.js";
import { t } from "./words.js";

/** @param {Content} label @param {Element} control @param {Content} note */
const labelled = (label, control, note) =>
  el("label", { class: "field" }, el("span", {}, label), control, note ? el("small", {}, note) : null);

// A browser cuts pasted text at `maxlength` without a word. Here the text stays whole, and the form cannot be sent.
/** @param {"input" | "textarea"} tag @param {Props} props */
function entry(tag, { maxlength = Infinity, ...props }) {
  const node = el(tag, props);
  const judge = () => node.setCustomValidity(node.value.length > maxlength ? t("too.long", { count: maxlength }) : "");
  node.addEventListener("input", judge);
  return node;
}

/** @param {Content} label @param {Props} props of the input @param {Content} [note] */
export const field = (label, props, note) => labelled(label, entry("input", props), note);

/** @param {Content} label @param {Props} props of the text area @param {Content} [note] */
export const area = (label, props, note) => labelled(label, entry("textarea", { rows: 4, ...props }), note);

/** @param {Content} label @param {string} name @param {string[][]} options [value, text] @param {string} [chosen] */
export const choice = (label, name, options, chosen, /** @type {Content} */ note = null) =>
  labelled(
    label,
    el(
      "select",
      { name },
      options.map(([value, text]) => el("option", { value, selected: value === chosen }, text)),
    ),
    note,
  );

/** @param {Content} label @param {Props} props of the checkbox */
export const check = (label, props) =>
  el("label", { class: "check" }, el("input", { type: "checkbox", ...props }), el("span", {}, label));

/**
 * A short message that stays when the page changes. An error ends with its page.
 * @param {Content | Error} what @param {boolean} lasting it stays until it is closed, or another such message comes
 */
export function toast(what, lasting = false) {
  const note = el("div", { class: lasting ? "toast lasting" : "toast" }, what instanceof Error ? problem(what) : el("p", {}, what));
  note.append(el("button", { type: "button", class: "link", onclick: () => note.remove() }, t("close")));
  document.querySelector(".toasts")?.replaceChildren(...(lasting ? [] : document.querySelectorAll(".toast.lasting")), note);
  if (what instanceof Error) addEventListener("hashchange", () => note.remove(), { once: true });
  else if (!lasting) setTimeout(() => note.remove(), 12000);
}

// A disabled button would lose the focus, so a busy one only says so.
/** @param {HTMLElement} node @param {() => unknown} work @param {(error: Failure) => void} failed */
async function busy(node, work, failed) {
  if (node.hasAttribute("aria-busy")) return;
  node.setAttribute("aria-busy", "true");
  try {
    await work();
  } catch (thrown) {
    const error = /** @type {Failure} */ (thrown);
    if (error.name !== "AbortError") failed(error);
  }
  node.removeAttribute("aria-busy");
}

/** @param {Content} text @param {() => unknown} press may be async @param {string} kind "main", "danger" or "link" */
export function button(text, press, kind = "") {
  const node = el("button", { type: "button", class: kind || null }, text);
  node.addEventListener("click", () => {
    const page = location.hash;
    // A failure that comes after the user has gone on says where it is from.
    const late = (/** @type {Failure} */ error) => toast([t("error.earlier"), " ", problem(error).textContent]);
    busy(node, press, (error) => (page === location.hash ? toast : late)(error));
  });
  return node;
}

/** What a form without files holds. @param {HTMLFormElement} node */
export const values_of = (node) => /** @type {Values} */ (Object.fromEntries(new FormData(node)));

/**
 * A form that shows the errors of `submit` above its button. What is typed into it is kept until it is sent or reset (drafts.js).
 * @param {Content} fields
 * @param {Content} text of the button
 * @param {(values: Values, form: HTMLFormElement) => unknown} submit
 * @param {{kind?: string, beside?: Content, title?: string}} options `title`: of its dialog
 */
export function form(fields, text, submit, { kind = "main", beside = null, title = "" } = {}) {
  const errors = el("div", { class: "errors" }),
    send = el("button", { class: kind }, text);
  const node = el("form", { class: "fields", method: "post" }, fields, errors, el("div", { class: "buttons" }, send, beside));
  const draft = drafted(node, title);
  // `submit` may draw the page anew, and its next form must be empty.
  const work = async () => {
    draft.drop();
    try {
      await submit(values_of(node), node);
    } catch (error) {
      draft.keep();
      throw error;
    }
  };
  node.addEventListener("reset", draft.drop);
  node.addEventListener("submit", (event) => {
    event.preventDefault();
    errors.replaceChildren();
    busy(send, work, (error) => errors.replaceChildren(problem(error)));
  });
  return node;
}

/** For what a page loads by the values of a filter: the node's refusal stands in the filter's form. @param {HTMLElement} filter */
export const blamed_on = (filter) => (/** @type {Failure} */ error) => {
  if (![400, 403, 404].includes(error.status ?? 0)) throw error;
  put(part_of(filter, ".errors"), problem(error));
  return null;
};

/**
 * Tabs, of which one is in sight. The arrow keys move between them.
 * @param {string} label @param {{name: string, title: Content, content: Content}[]} all @param {string} first
 * @param {(name: string) => void} chosen
 */
export function tabs(label, all, first, chosen) {
  const panel = el("div", { role: "tabpanel", id: "tab-panel", class: "column" });
  const show = (/** @type {number} */ at) => {
    for (const [place, each] of heads.entries())
      Object.assign(each, { ariaSelected: String(place === at), tabIndex: place === at ? 0 : -1 });
    panel.setAttribute("aria-labelledby", heads[at].id);
    put(panel, all[at].content);
  };
  const heads = all.map(({ name, title }, at) => {
    const node = el("button", { "type": "button", "role": "tab", "id": "tab-" + name, "aria-controls": panel.id }, title);
    node.addEventListener("click", () => {
      show(at);
      chosen(name);
    });
    node.addEventListener("keydown", ({ key }) => {
      const next = heads.at((at + (key === "ArrowRight" ? 1 : -1)) % all.length);
      if (key !== "ArrowRight" && key !== "ArrowLeft") return;
      next?.focus();
      next?.click();
    });
    return node;
  });
  show(
    Math.max(
      0,
      all.findIndex((each) => each.name === first),
    ),
  );
  return [el("div", { "role": "tablist", "class": "tabs", "aria-label": label }, heads), panel];
}

let dialogs = 0;

/**
 * A form above the page. It closes when `submit` succeeds, and resolves to its result; to undefined if the user cancels.
 * Only the button Cancel discards what was typed.
 * @template Result
 * @param {Content} title
 * @param {Content} fields
 * @param {Content} text of the button
 * @param {(values: Values, form: HTMLFormElement) => Result} submit
 * @param {{kind?: string}} options
 * @returns {Promise<(Awaited<Result> extends void ? true : Awaited<Result>) | undefined>}
 */
export function dialog(title, fields, text, submit, { kind = "main" } = {}) {
  const id = "dialog-" + ++dialogs,
    node = el("dialog", { "aria-labelledby": id }, el("h2", { id }, title)),
    close = () => node.close();
  /** @type {unknown} */
  let result;
  /** @param {Values} values @param {HTMLFormElement} sent */
  const finish = async (values, sent) => {
    result = (await submit(values, sent)) ?? true;
    close();
  };
  const beside = el("button", { type: "reset", onclick: close }, t("cancel"));
  node.append(form(fields, text, finish, { kind, beside, title: node.textContent }));
  document.body.append(node);
  node.showModal();
  addEventListener("hashchange", close);
  return new Promise((resolve) =>
    node.addEventListener("close", () => {
      removeEventListener("hashchange", close);
      node.remove();
      resolve(/** @type {never} */ (result));
    }),
  );
}

/**
 * A bar with a button that cancels. Pass its `signal` to the work, which then also ends when the user leaves the page.
 * @param {string} text
 * @param {AbortSignal} outer the page's signal
 */
export function progress(text, outer) {
  const own = new AbortController(),
    bar = el("progress", { "aria-label": text }),
    status = el("span", { role: "status" }, text);
  const cancel = el("button", { type: "button", onclick: () => own.abort() }, t("cancel"));
  const node = el("div", { class: "progress" }, bar, status, cancel);
  if (outer.aborted) own.abort();
  outer.addEventListener("abort", () => own.abort());
  return {
    node,
    signal: own.signal,
    /** @param {number} done @param {number} all 0: not known @param {string} now */
    step(done, all, now = text) {
      if (all > 0) Object.assign(bar, { max: all, value: done });
      status.textContent = now;
    },
    end: () => node.remove(),
  };
}
