// choices: how the lists of Dossiers and Feed are sorted and filtered. The node does both over its whole store
// (node/apps/console/engine/dossiers/lists.c), and the address keeps the choice.
import { labels, told } from "./act.js";
import { asker } from "./ask.js";
import { button, choice, field } from "./forms.js";
import { address, el, plain, put, style, sure } from "./show.js";
import { patiently } from "./terms.js";
import { t } from "./words.js";

await style("feed.css");

const DAY_MS = 86400e3;
const NAMES = ["author", "label", "kind", "from", "to", "sort"];

/**
 * @typedef {object} List
 * @property {string} page
 * @property {"dossier sorted" | "dossier objects"} request
 * @property {Fields} always members of each request
 * @property {string[]} sorts the first is the usual one; "-" in front is for downwards
 * @property {string[]} [kinds]
 * @property {boolean} [headed] the heads of its columns set the order
 * @property {boolean} [utc] its days are those of UTC, and not the browser's
 */

/** The valid parts of an address's choice. @param {List} list @param {Values} fields */
export function chosen(list, fields) {
  const day = (/** @type {string} */ text) => (/^\d{4}-\d\d-\d\d$/.test(text) && Date.parse(text) > DAY_MS ? text : ""),
    among = (/** @type {string[] | undefined} */ all, /** @type {string} */ one) => (all?.includes(one) ? one : "");
  return {
    author: fields.author ?? "",
    label: among(labels, fields.label),
    kind: among(list.kinds, fields.kind),
    from: day(fields.from),
    to: day(fields.to),
    sort: among(list.sorts.slice(1), fields.sort),
  };
}

/** Does the choice leave rows out? @param {Values} now */
export const narrows = (now) => NAMES.some((name) => name !== "sort" && now[name]);

/**
 * The next rows, or the end of the list. `more` has the members for the rows behind them, and is null at the end.
 * @template {List["request"]} Name
 * @param {List & {request: Name}} list
 * @param {Values} now the choice
 * @param {Fields} more further members of the request
 * @param {AbortSignal} signal
 * @param {(text: string) => void} [waits] is told while the node prepares or searches
 */
export async function listed(list, now, more, signal, waits = () => {}) {
  const sort = now.sort || list.sorts[0],
    midnight = (/** @type {string} */ text, /** @type {number} */ days) => {
      const date = new Date(text + (list.utc ? "T00:00Z" : "T00:00"));
      return list.utc ? +date + days * DAY_MS : date.setDate(date.getDate() + days);
    };
  const body = {
    ...list.always,
    author: now.author,
    tlp: labels.indexOf(now.label) + 1,
    ...(now.kind && { kind: now.kind }),
    from_ms: now.from ? midnight(now.from, 0) : 0,
    to_ms: now.to ? midnight(now.to, 1) : 0,
    sort: sort.replace("-", ""),
    down: sort.startsWith("-"),
  };
  for (;;) {
    const answer = await patiently(() => told(/** @type {Name} */ (list.request), { ...body, ...more }, signal)),
      { upto, place } = answer;
    more = answer.waiting > 0 ? { ...more, upto } : { ...more, upto, place };
    if (answer.waiting === 0 && (answer.rows.length > 0 || !place || more.authors)) return { ...answer, more: place ? more : null };
    waits(answer.waiting > 0 ? t("list.waiting", { count: answer.waiting }) : t("act.looking"));
    if (answer.waiting > 0) await new Promise((resume) => setTimeout(resume, 100));
  }
}

/**
 * The controls. They change `now` and the address, and call `changed`.
 * @param {List} list
 * @param {Values} now the choice, with the page's other fields
 * @param {() => void} changed
 * @param {AbortSignal} signal
 */
export function choices(list, now, changed, signal) {
  const any = ["", t("list.any")],
    own = labels.slice(0, labels.indexOf(sure(asker.user).label) + 1 || labels.length);
  const pairs = (/** @type {string[]} */ names, /** @type {(name: string) => string} */ text) =>
      names.map((name) => [name, text(name)]),
    kept = (/** @type {string[]} */ all, /** @type {string} */ one) => [...new Set([...all, one])].filter(Boolean);
  const sorts = list.sorts.map((name, at) => [at === 0 ? "" : name, t("list.sort." + name)]);
  const take = () => {
    for (const name of NAMES) now[name] = node[name]?.value ?? "";
    Object.assign(now, chosen(list, now));
    history.replaceState(history.state, "", address(list.page, now));
    reset.hidden = !narrows(now);
    changed();
  };
  const clear = () => {
    for (const name of NAMES) if (name !== "sort" && node[name]) node[name].value = "";
    take();
    node["author"].focus();
  };
  const reset = button(t("list.reset"), clear, "link"),
    dated = list.utc ? "list.date" : "list.arrived";
  const node = el(
    "form",
    { "class": "choices", "aria-label": t("list.choices"), "onchange": take, "onsubmit": (event) => event.preventDefault() },
    choice(t("list.author"), "author", [any, ...pairs(kept([], now.author), (name) => plain(name, 60))], now.author),
    choice(t("act.label"), "label", [any, ...pairs(kept(own, now.label), String)], now.label),
    list.kinds && choice(t("kind"), "kind", [any, ...pairs(list.kinds, (name) => t("list.kind." + name))], now.kind),
    field(t(dated + ".from"), { name: "from", type: "date", value: now.from }),
    field(t(dated + ".to"), { name: "to", type: "date", value: now.to }),
    list.headed ? el("input", { type: "hidden", name: "sort", value: now.sort }) : choice(t("list.sort"), "sort", sorts, now.sort),
    reset,
  );
  reset.hidden = !narrows(now);
  const authors = (/** @type {Listed<unknown>} */ { authors: rows }) => {
    const names = kept(
      rows.map((row) => row.name),
      now.author,
    ).sort();
    const option = (/** @type {string} */ name) => el("option", { value: name, selected: name === now.author }, plain(name, 60));
    put(node["author"], el("option", { value: "" }, any[1]), names.map(option));
  };
  // The list itself tells of a failure.
  listed(list, chosen(list, {}), { authors: true, limit: 1, words: "", filter: "" }, signal).then(authors, () => {});
  return node;
}
