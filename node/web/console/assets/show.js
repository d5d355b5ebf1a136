// show: pieces of a page. Everything becomes text nodes: nothing that another agency wrote is ever read as markup.
import { locale, t } from "./words.js";

// el("a", {href: "#today", class: "x", onclick: f}, "text", [more])
export function el(tag, props, ...children) {
  const node = document.createElement(tag);
  fill(node, props);
  node.append(
    ...children
      .flat(9)
      .filter((each) => each !== null && each !== undefined && each !== false)
      .map((each) => (each instanceof Node ? each : String(each))),
  );
  return node;
}

function fill(node, props) {
  for (const [name, value] of Object.entries(props || {})) {
    if (value === null || value === undefined || value === false) continue;
    if (name.startsWith("on")) node.addEventListener(name.slice(2), value);
    else if (name === "value" || name === "checked") node[name] = value;
    else node.setAttribute(name, value === true ? "" : value);
  }
}

export function svg(tag, props, ...children) {
  const node = document.createElementNS("http://www.w3.org/2000/svg", tag);
  fill(node, props);
  node.append(...children.flat(9).filter(Boolean));
  return node;
}

// --- foreign text ---

// Characters that turn or hide others are named instead: what stands there is what is read.
const hidden = new RegExp(
  String.raw`[\u0000-\u0008\u000b-\u001f\u007f-\u009f\u00ad\u061c\u180e` +
    String.raw`\u200b-\u200f\u202a-\u202e\u2060-\u206f\ufeff\ufff9-\ufffb]|\udb40[\udc00-\udfff]`,
  "g",
);

function pieces(text) {
  const parts = [];
  let at = 0;
  for (const match of text.matchAll(hidden)) {
    if (match.index > at) parts.push(text.slice(at, match.index));
    parts.push(el("span", { class: "hidden" }, "U+" + match[0].codePointAt(0).toString(16).toUpperCase().padStart(4, "0")));
    at = match.index + match[0].length;
  }
  if (at < text.length) parts.push(text.slice(at));
  return parts;
}

// A stranger's text, cut where it is long; a button shows the rest.
export function foreign(text, most = 300) {
  text = String(text ?? "");
  const letters = text.length > most ? Array.from(text) : null;
  if (!letters || letters.length <= most) return el("bdi", { class: "foreign" }, pieces(text));
  const rest = el(
    "button",
    { type: "button", class: "more", "aria-label": t("more.all") },
    t("more", { count: letters.length - most }),
  );
  const node = el("bdi", { class: "foreign" }, pieces(letters.slice(0, most).join("")), "… ", rest);
  rest.addEventListener("click", (event) => {
    event.preventDefault();
    node.replaceChildren(...pieces(text));
  });
  return node;
}

// One line of it, for tables: the end is cut by the page's width.
export const line = (text) =>
  el("bdi", { class: "foreign line", title: String(text ?? "").slice(0, 400) }, pieces(String(text ?? "").slice(0, 400)));

// --- labels and times ---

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

const clock = new Intl.DateTimeFormat(locale, { hour: "2-digit", minute: "2-digit" });
const day = new Intl.DateTimeFormat(locale, { day: "numeric", month: "short", hour: "2-digit", minute: "2-digit" });
const year = new Intl.DateTimeFormat(locale, { day: "numeric", month: "short", year: "numeric" });
const full = new Intl.DateTimeFormat(locale, { dateStyle: "full", timeStyle: "long" });
const relative = new Intl.RelativeTimeFormat(locale, { numeric: "auto" });

export function when(moment) {
  const date = new Date(moment);
  if (!moment || Number.isNaN(date.getTime())) return el("span", { class: "quiet" }, "–");
  const now = new Date();
  const same = date.toDateString() === now.toDateString();
  const text = same ? clock.format(date) : Math.abs(now - date) < 300 * 86400e3 ? day.format(date) : year.format(date);
  return el("time", { datetime: date.toISOString(), title: full.format(date) }, text);
}

export const date = (moment) =>
  moment ? new Date(moment).toLocaleDateString(locale, { day: "numeric", month: "short", timeZone: "UTC" }) : "–"; // of a whole day

// "in 3 hours", "2 days ago"
export function distance(moment) {
  const seconds = (new Date(moment) - Date.now()) / 1000;
  for (const [unit, size] of [
    ["day", 86400],
    ["hour", 3600],
    ["minute", 60],
  ])
    if (Math.abs(seconds) >= size) return relative.format(Math.round(seconds / size), unit);
  return relative.format(Math.round(seconds), "second");
}

// --- commands ---

const quoted = (word) => (/^[A-Za-z0-9_@%+=:,./-]+$/.test(word) ? word : "'" + word.replace(/'/g, "'\\''") + "'");
export const command = (...words) =>
  "comity " +
  words
    .filter((each) => each !== null && each !== undefined && each !== "")
    .map((each) => quoted(String(each)))
    .join(" ");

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

export const empty = (text) => el("p", { class: "empty" }, text);

export function problem(error) {
  const known = t("error." + error.code);
  return el("p", { class: "problem", role: "alert" }, known.startsWith("error.") ? error.message || t("error.other") : known);
}

export const section = (title, ...children) => el("section", {}, el("h2", {}, title), ...children);

// Rows of cells. A column is {head, cell: row => node, class}.
export function table(caption, columns, rows, props = {}) {
  const cells = (row) => columns.map((column) => el("td", { class: column.class }, column.cell(row)));
  return el(
    "table",
    props,
    el("caption", { class: "unseen" }, caption),
    el(
      "thead",
      {},
      el(
        "tr",
        {},
        columns.map((column) => el("th", { scope: "col", class: column.class }, column.head)),
      ),
    ),
    el(
      "tbody",
      {},
      rows.map((row) => el("tr", { "data-key": row.key }, cells(row))),
    ),
  );
}
