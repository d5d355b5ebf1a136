// show: pieces of a page. Everything becomes text nodes: nothing that another agency wrote is ever read as markup.
import { has, language, locale, sentence, t, t_or } from "./words.js";

/** A value that is there by construction. @template Some @param {Some | null | undefined} value */
export function sure(value) {
  if (value === null || value === undefined) throw new TypeError("a value is missing");
  return value;
}

/**
 * The element that `parent` was made with.
 * @template {string} Selector
 * @param {ParentNode} parent @param {Selector} selector
 * @returns {Selector extends keyof HTMLElementTagNameMap ? HTMLElementTagNameMap[Selector] : HTMLElement}
 */
export const part_of = (parent, selector) => /** @type {never} */ (sure(parent.querySelector(selector)));

/** @param {unknown[]} children */
const nodes = (children) =>
  children
    .flat(9)
    .filter((each) => each !== null && each !== undefined && each !== false)
    .map((each) => (each instanceof Node ? each : String(each)));

/**
 * el("a", {href: "#inbox", class: "x", onclick: f}, "text", [more])
 * @template {keyof HTMLElementTagNameMap} Tag
 * @param {Tag} tag
 * @param {Props} props
 * @param {...Content} children
 */
export function el(tag, props, ...children) {
  const node = document.createElement(tag);
  fill(node, props);
  for (const each of nodes(children)) node.append(each);
  return node;
}

/** Replaces what is in `parent`. @param {Element} parent @param {...Content} children */
export const put = (parent, ...children) => parent.replaceChildren(...nodes(children));

/** @type {Record<string, Promise<Event>>} */
const sheets = {};
/** Loads a page's style sheet. @param {string} href */
export const style = (href) =>
  (sheets[href] ??= new Promise((onload) =>
    document.head.append(el("link", { rel: "stylesheet", href, onload, onerror: onload })),
  ));

/** The address of a page; empty fields are left out. @param {string} name @param {Fields} fields */
export function address(name, fields = {}) {
  const given = Object.entries(fields).filter(([, value]) => value !== "" && value !== null && value !== undefined);
  return "#" + name + (given.length > 0 ? "?" + new URLSearchParams(given.map(([key, value]) => [key, String(value)])) : "");
}

/** @param {Element} node @param {Props} props */
function fill(node, props) {
  for (const [name, value] of Object.entries(props || {})) {
    if (value === null || value === undefined || value === false) continue;
    if (name.startsWith("on")) node.addEventListener(name.slice(2), /** @type {EventListener} */ (value));
    else if (name === "value" || name === "checked") Object.assign(node, { [name]: value });
    else node.setAttribute(name, value === true ? "" : String(value));
  }
}

/** @param {string} tag @param {Props} props @param {...Content} children */
export function svg(tag, props, ...children) {
  const node = document.createElementNS("http://www.w3.org/2000/svg", tag);
  fill(node, props);
  node.append(...nodes(children));
  return node;
}

// Strokes on a grid of 20 by 20.
/** @type {Values} */
const icons = {
  inbox: "M3 11l2-7h10l2 7v5H3zM3 11h4l1 2h4l1-2h4",
  week: "M3 17h14M5.5 14V9M10 14V4M14.5 14V7",
  search: "M13 13l4 4M14.5 9a5.5 5.5 0 1 1-11 0 5.5 5.5 0 0 1 11 0",
  dossiers: "M5 3h7l3 3v11H5zM8 9h4M8 13h4",
  cases: "M3 7h14v9H3zM7 7V4h6v3M3 11h14",
  share: "M10 12V3M6.5 6.5L10 3l3.5 3.5M4 11v6h12v-6",
  sent: "M17 3L3 9l6 2 2 6zM17 3l-8 8",
  requests: "M3 4h14v9H9l-4 4v-4H3z",
  alerts: "M10 3l8 14H2zM10 8.5v4M10 14.8v.1",
  quarantine: "M10 2.5l6 2V10c0 3.5-2.5 6-6 7.5C6.5 16 4 13.5 4 10V4.5zM8.5 8v4M11.5 8v4",
  partners:
    "M12 4.5a2 2 0 1 1-4 0 2 2 0 0 1 4 0M6.5 15a2 2 0 1 1-4 0 2 2 0 0 1 4 0M17.5 15a2 2 0 1 1-4 0 2 2 0 0 1 4 0" +
    "M9 6.5L5.5 13M11 6.5l3.5 6.5M7 15h6",
  iban: "M3 8l7-4.5L17 8zM5.5 8v6M10 8v6M14.5 8v6M3 16.5h14",
  wallet: "M15 6.5V4H4.5A1.5 1.5 0 0 0 3 5.5V16h14V7H4.5A1.5 1.5 0 0 1 3 5.5M13.5 11.5h.1",
  phone: "M6.5 2.5h7v15h-7zM9.5 14.8h1",
  handle: "M13 10a3 3 0 1 1-6 0 3 3 0 0 1 6 0v1a2 2 0 0 0 4 0v-1a7 7 0 1 0-3 5.7",
  manage: "M3 6h14M3 14h14M7 3.5v5M13 11.5v5",
};
/** @param {string} name */
export const icon = (name) =>
  svg("svg", { class: "icon", viewBox: "0 0 20 20", "aria-hidden": "true" }, svg("path", { d: icons[name] }));

// --- foreign text ---

// Characters that turn or hide others are named instead: what stands there is what is read.
const hidden = new RegExp(
  String.raw`[\u0000-\u0008\u000b-\u001f\u007f-\u009f\u00ad\u061c\u180e` +
    String.raw`\u200b-\u200f\u202a-\u202e\u2060-\u206f\ufeff\ufff9-\ufffb]|\udb40[\udc00-\udfff]`,
  "g",
);

/** @param {string} text */
function pieces(text) {
  /** @type {(Node | string)[]} */
  const parts = [];
  let at = 0;
  for (const match of text.matchAll(hidden)) {
    if (match.index > at) parts.push(text.slice(at, match.index));
    parts.push(el("span", { class: "hidden" }, "U+" + sure(match[0].codePointAt(0)).toString(16).toUpperCase().padStart(4, "0")));
    at = match.index + match[0].length;
  }
  if (at < text.length) parts.push(text.slice(at));
  return parts;
}

/** A stranger's text where only a string fits: in a picture, a title, an option. @param {unknown} text @param {number} most */
export function plain(text, most = 400) {
  const letters = Array.from(
    String(text ?? "")
      .slice(0, 2 * most + 2)
      .replace(hidden, "\ufffd"),
  );
  return letters.length > most ? letters.slice(0, most - 1).join("") + "…" : letters.join("");
}

/** A stranger's text in a picture. @param {Props} props @param {unknown} text @param {number} most */
export const svg_text = (props, text, most = 24) =>
  svg("text", props, plain(text, most), String(text).length > most ? svg("title", {}, plain(text)) : null);

/** A stranger's text, cut where it is long; a button shows the rest. @param {unknown} given @param {number} most */
export function foreign(given, most = 300) {
  const text = String(given ?? "");
  const letters = text.length > most ? Array.from(text) : null;
  if (!letters || letters.length <= most)
    return el("bdi", { class: text.length <= 20 ? "foreign short" : "foreign" }, pieces(text));
  const rest = el("button", { type: "button", class: "more" }, t("more", { count: letters.length - most }));
  const node = el("bdi", { class: "foreign" }, pieces(letters.slice(0, most).join("")), "… ", rest);
  rest.addEventListener("click", (event) => {
    event.preventDefault();
    node.replaceChildren(...pieces(text));
  });
  return node;
}

// One line of it, for tables: the end is cut by the page's width.
/** @param {unknown} text */
export const line = (text) => el("bdi", { class: "foreign line", title: plain(text) }, pieces(String(text ?? "").slice(0, 400)));

/**
 * Who acted, by the id under which the node records it: "user anna", "login 1000", "token soc", "node 1a2b3c4d login 1000". The
 * texts by.* are written as they stand within a sentence.
 * @param {string} by @returns {Content}
 */
export function person(by, within = false) {
  const [, role, name] = sure(/^(\w*) ?(.*)$/s.exec(by)),
    key = by === "login 0" ? "by.root" : "by." + (role || "none"),
    [, node, asker] = (role === "node" && /^(\w+) (.+)$/s.exec(name)) || [];
  if (asker) return sentence("by.there", { who: person(asker, within), name: foreign(node) });
  if (role === "user" || !has(key)) return foreign(role === "user" ? name : by);
  const [first, ...rest] = sentence(key, { name: foreign(name) });
  return [within ? first : String(first).replace(/^./u, (letter) => letter.toLocaleUpperCase(language)), rest];
}

// --- labels and times ---

/** @param {string | undefined} label */
export const tlp = (label) =>
  el(
    "span",
    {
      class:
        "tlp " +
        String(label)
          .toLowerCase()
          .replace(/[^a-z]/g, "-"),
    },
    label,
  );

// Agencies work in different zones, so every time of day names its own.
/** @type {Intl.DateTimeFormatOptions} */
const hours = { hour: "2-digit", minute: "2-digit", timeZoneName: "short" };
const clock = new Intl.DateTimeFormat(locale, hours);
const day = new Intl.DateTimeFormat(locale, { day: "numeric", month: "short", ...hours });
const year = new Intl.DateTimeFormat(locale, { day: "numeric", month: "short", year: "numeric" });
const dated = new Intl.DateTimeFormat(locale, { day: "numeric", month: "short", year: "numeric", ...hours });
const whole = new Intl.DateTimeFormat(locale, { weekday: "short", day: "numeric", month: "short", year: "numeric", ...hours });
const full = new Intl.DateTimeFormat(locale, { dateStyle: "full", timeStyle: "long" });
const relative = new Intl.RelativeTimeFormat(locale, { numeric: "auto" });

/** A moment, as short as its age allows: "14:05 CET", "3 Jan, 14:05 CET", "3 Jan 2024". @param {Time | undefined} moment */
export function when(moment) {
  const date = new Date(moment ?? NaN);
  if (!moment || Number.isNaN(date.getTime())) return el("span", { class: "quiet" }, "–");
  const now = new Date();
  const other = Math.abs(+now - +date) < 31 * 86400e3 ? dated : year,
    format = date.toDateString() === now.toDateString() ? clock : date.getFullYear() === now.getFullYear() ? day : other;
  return el("time", { datetime: date.toISOString(), title: full.format(date) }, format.format(date));
}

/** The end of a term. One that ends at the user's midnight is given by its last day, as it was entered. @param {Time} end */
export function until(end) {
  const date = new Date(end);
  if (+date !== new Date(end).setHours(0, 0, 0, 0)) return when(end);
  return el("time", { datetime: date.toISOString(), title: full.format(date) }, year.format(+date - 1));
}

/** A moment that people agree on, such as a time of action: "Tue, 5 Jan 2027, 06:00 CET". @param {Time} moment */
export const exact = (moment) =>
  el("time", { datetime: new Date(moment).toISOString(), class: "exact" }, whole.format(new Date(moment)));

/** A deadline: the exact moment, and how far it is. @param {Time} moment */
export const deadline = (moment) => el("span", {}, exact(moment), " (", distance(moment), ")");

/** The zone in which the user's entries of a time are read: "Europe/Vienna". */
export const zone = clock.resolvedOptions().timeZone;

/**
 * The last day on which data are kept: in UTC, so that all agencies, the command line and a letter give one date.
 * @param {Time} end
 */
export const last_day = (end) =>
  new Date(end).toLocaleDateString(locale, { day: "numeric", month: "short", year: "numeric", timeZone: "UTC" });

/** A whole day, in UTC; with its year, unless that is this one. @param {Time | undefined} moment */
export function date(moment) {
  if (!moment) return "–";
  if (new Date(moment).getUTCFullYear() !== new Date().getFullYear()) return last_day(moment);
  return new Date(moment).toLocaleDateString(locale, { day: "numeric", month: "short", timeZone: "UTC" });
}

// "in 3 hours", "2 days ago"
/** @param {Time} moment */
export function distance(moment) {
  const seconds = (+new Date(moment) - Date.now()) / 1000;
  /** @type {[Intl.RelativeTimeFormatUnit, number][]} */
  const units = [
    ["day", 86400],
    ["hour", 3600],
    ["minute", 60],
  ];
  for (const [unit, size] of units) if (Math.abs(seconds) >= size) return relative.format(Math.round(seconds / size), unit);
  return relative.format(Math.round(seconds), "second");
}

/** @param {string} text */
export function copier(text) {
  const button = el("button", { type: "button", class: "copy" }, t("copy"));
  button.addEventListener("click", async () => {
    await navigator.clipboard.writeText(text);
    button.textContent = t("copied");
    setTimeout(() => (button.textContent = t("copy")), 2000);
  });
  return button;
}

// --- states ---

/** @param {Content} text @param {...Content} next what to do next */
export const empty = (text, ...next) =>
  next.length === 0 ? el("p", { class: "empty" }, text) : el("div", { class: "empty next" }, el("p", {}, text), el("p", {}, next));

/** @param {unknown} thrown a Failure, or only its message */
export function problem(thrown) {
  const error = /** @type {Failure} */ (thrown);
  return el("p", { class: "problem", role: "alert" }, foreign(t_or("error." + error.code, error.message || t("error.other")), 600));
}

// --- the parts of a page ---

/** @param {Content} title @param {...Content} beside */
export const head = (title, ...beside) => el("div", { class: "head" }, el("h1", { tabindex: "-1" }, title), beside);

/** @param {Content} title @param {...Content} children */
export const section = (title, ...children) => el("section", {}, el("h2", {}, title), children);

/** @param {...Content} children */
export const card = (...children) => el("div", { class: "card" }, children);

/** @param {Content} text @param {string} tone "good", "bad", "warn", "info" or "" */
export const badge = (text, tone = "") => el("span", { class: "badge " + tone }, text);

/** Names with their contents; empty ones are left out. @param {(Content[] | null)[]} rows */
export const facts = (rows) =>
  el(
    "dl",
    { class: "facts" },
    rows
      .filter(Boolean)
      .filter((row) => row[1] || row[1] === 0)
      .map(([name, text]) => el("div", {}, el("dt", {}, name), el("dd", {}, text))),
  );

const collator = new Intl.Collator(locale, { numeric: true });
const LABELS = ["TLP:CLEAR", "TLP:GREEN", "TLP:AMBER", "TLP:AMBER+STRICT", "TLP:RED"];
const SORTED_LEAST = 3; // rows

/**
 * What a row is sorted by: the column's `by`, or else the time, label, number or text in its cell.
 * @template Row
 * @param {Column<Row>} column @param {Row} row @param {Element} [drawn] its cell
 */
function sort_key(column, row, drawn = undefined) {
  if (column.by) return column.by(row) ?? "";
  const cell = drawn ?? el("td", {}, column.cell(row)),
    text = cell.textContent.trim(),
    time = cell.querySelector("time");
  if (time && text.startsWith(time.textContent)) return time.dateTime;
  if (LABELS.includes(text)) return LABELS.indexOf(text);
  if (text === "–") return "";
  return column.class?.includes("number") && /^[\d\s.,'’]+$/.test(text) ? Number(text.replace(/\D/g, "")) : text;
}

/**
 * Empty cells come last, in both directions.
 * @template Item
 * @param {Item[]} items @param {(item: Item, at: number) => string | number} key @param {boolean} down
 */
function sorted_by(items, key, down) {
  /** @param {string | number} a @param {string | number} b */
  const compare = (a, b) => (typeof a === "number" && typeof b === "number" ? a - b : collator.compare(String(a), String(b)));
  return items
    .map((item, at) => ({ item, by: key(item, at) }))
    .sort((a, b) => +(a.by === "") - +(b.by === "") || (down ? -1 : 1) * compare(a.by, b.by))
    .map((each) => each.item);
}

/** @template Row @param {Row[]} rows @param {Column<Row>} column @param {boolean} down */
export const sorted_rows = (rows, column, down) => sorted_by(rows, (row) => sort_key(column, row), down);

/**
 * A click on a column's head sorts by it, and a second one turns the order round. On a narrow screen, each row becomes a block
 * whose cells carry their column's name. A row's `key` tells it from the others.
 * @template Row
 * @param {string} caption
 * @param {Columns<Row>} offered
 * @param {Row[]} rows
 * @param {Props} props
 * @param {((column: Column<Row>, down: boolean) => void) | false} [sort] for a table that shows a part of its rows; false: none
 */
export function table(caption, offered, rows, props = {}, sort = undefined) {
  const columns = offered.filter(Boolean);
  const name = (/** @type {Column<Row>} */ column) => (typeof column.head === "string" ? column.head : null);
  const lines = table_rows(columns, rows),
    body = el("tbody", {}, lines);
  /** @param {Column<Row>} column @param {number} at */
  const choose = (column, at) => {
    const down = heads[at].getAttribute("aria-sort") === "ascending";
    for (const each of heads) each.removeAttribute("aria-sort");
    heads[at].setAttribute("aria-sort", down ? "descending" : "ascending");
    if (sort) return sort(column, down);
    // The rows move as they are, with what the user has opened or ticked in them.
    for (const each of sorted_by(lines, (one, place) => sort_key(column, rows[place], one.cells[at]), down)) body.append(each);
  };
  /** @type {HTMLElement[]} */
  const heads = columns.map((column, at) => {
    const sorts = sort !== false && column.by !== false && rows.length >= SORTED_LEAST && name(column),
      text = sorts ? el("button", { type: "button", class: "sort", onclick: () => choose(column, at) }, column.head) : column.head;
    return el("th", { scope: "col", class: column.class }, text);
  });
  return el("table", props, el("caption", { class: "unseen" }, caption), el("thead", {}, el("tr", {}, heads)), body);
}

/** @template Row @param {Columns<Row>} columns @param {Row[]} rows */
export function table_rows(columns, rows) {
  /** @param {Column<Row>} column @param {Row} row */
  const cell = (column, row) => {
    const head = typeof column.head === "string" ? column.head : null,
      node = el("td", { class: column.class, "data-head": head }, column.cell(row));
    // A narrow page leaves out an empty cell, with its heading.
    for (const text of node.querySelectorAll(":scope > .foreign:empty")) text.remove();
    return node;
  };
  const shown = columns.filter(Boolean);
  return rows.map((row) =>
    el(
      "tr",
      { "data-key": Object(row).key },
      shown.map((column) => cell(column, row)),
    ),
  );
}

/** A section with a picture. The table that says the same is folded below it. @param {string} title @param {...Element} views */
export const picture = (title, ...views) =>
  el(
    "section",
    { class: "picture" },
    el("h2", {}, title),
    el("div", { class: "drawing", tabindex: "0", role: "region", "aria-label": title }, views[0]),
    el("details", { class: "as-table" }, el("summary", {}, t("as.table")), views[1]),
  );
