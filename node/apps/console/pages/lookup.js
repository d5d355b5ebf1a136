// lookup: many values in one table: known, never to be blocked, unknown.
import { may } from "./act.js";
import { ask } from "./ask.js";
import { budget_left, questions } from "./earlier.js";
import { csv, download } from "./files.js";
import { button, progress } from "./forms.js";
import { known as own_search, known_sections } from "./known.js";
import { status_badges } from "./object.js";
import { address, badge, el, empty, head, put, sure } from "./show.js";
import { slots } from "./slots.js";
import { cut, joined, kind_label, link_to, long_table, patiently, sources, title_of, verdict_badge } from "./terms.js";
import { number, t, t_or } from "./words.js";

const PIECE = 500; // values in one request
const PIECE_LETTERS = 32000;
const GROUPS = ["recalled", "known", "never", "open", "unknown", "other"];
const INSIDE_MOST = 1000; // objects that are counted inside one network

/** @template {string} Name @param {Name} name @param {Fields} fields @param {AbortSignal} signal */
const asked = (name, fields, signal) => patiently(() => ask(name, fields, signal));

/**
 * Notes in `lists` which never-block list has each value; "" if none. Values that it already has are not asked for again.
 * @param {string[]} values @param {Map<string, string>} lists @param {AbortSignal} signal
 */
export async function never_block_note(values, lists, signal) {
  const open = [...new Set(values)].filter((value) => !lists.has(value) && !value.includes("\n"));
  for (let at = 0; at < open.length; at += PIECE)
    for (const row of await asked("values", { values: open.slice(at, at + PIECE).join("\n") }, signal))
      lists.set(row.value, row.never_block);
}

// The node's index knows the networks around a value. What lies inside one takes a pass over all objects.
/** @param {ValueRow} row @param {AbortSignal} signal */
async function inside(row, signal) {
  let before = 0;
  do {
    const answer = await asked("newest", { within: row.value, before, limit: 200 }, signal);
    before = answer.before;
    row.inside = (row.inside || 0) + answer.objects.length;
    row.authors.push(...answer.objects.map((each) => ({ agency: each.author })));
  } while (before !== 0 && row.inside < INSIDE_MOST);
  row.searched = true;
}

// A row that has met a person's record says what is in force about that person. A doubtful match makes that doubtful too.
/** @param {ValueRow} row @param {AbortSignal} signal */
async function alerts_note(row, signal) {
  const /** @type {[string, boolean][]} */ records = row.matched
      .filter((each) => each.record)
      .map((each) => [each.id, each.doubt !== "none"]),
    /** @type {InForce[]} */
    alerts = [];
  if (row.found > 0 && row.kind === "text") records.push([row.value, false]);
  for (const [value, doubtful] of records)
    for (const each of (await asked("search", { value }, signal)).objects.flatMap((object) => object.alerts ?? []))
      alerts.push({ kind: each.kind, possibly: each.possibly || doubtful });
  row.alerts = [...new Map(alerts.map((each) => [each.kind + each.possibly, each])).values()];
}

// Texts in pieces that one request can take.
/** @param {string[]} texts */
function pieces_of(texts) {
  /** @type {string[][]} */
  const pieces = [];
  let size = Infinity;
  for (const text of texts) {
    if ((size += text.length) > PIECE_LETTERS || sure(pieces.at(-1)).length === PIECE) {
      pieces.push([]);
      size = text.length;
    }
    sure(pieces.at(-1)).push(text);
  }
  return pieces;
}

// Two requests are under way at a time, so that the node does not wait for the browser.
/** @param {string[]} values @param {ValueRow[]} rows @param {Progress} bar */
async function look(values, rows, bar) {
  const parts = pieces_of(values),
    /** @type {ValueRow[][]} */
    pieces = [];
  let next = 0,
    done = 0;
  const work = async () => {
    while (next < parts.length) {
      const at = next++;
      pieces[at] = await asked("values", { values: parts[at].join("\n") }, bar.signal);
      done += pieces[at].length;
      bar.step(done, values.length, t("pasted.going", { count: done, all: values.length }));
    }
  };
  await Promise.all([work(), work()]).finally(() => pieces.flat().forEach((row) => rows.push(row)));
  const networks = rows.filter((row) => row.network);
  for (const [at, row] of networks.entries()) {
    bar.step(at, networks.length, t("pasted.networks", { count: networks.length }));
    await inside(row, bar.signal);
  }
  for (const row of rows) await alerts_note(row, bar.signal);
}

// A line with other words gets a row for what is found in it beyond the values that have rows. If there is nothing, and it gave no
// value either, its row says so.
/** @param {ValueRow[]} rows @param {string[]} values @param {Pasted["lines"]} lines */
function lines_sort(rows, values, lines) {
  const has_row = new Set(rows.slice(0, values.length).flatMap((row) => [row, ...row.matched].map((each) => each.value)));
  return rows.filter((row, at) => {
    if (at < values.length) return true;
    row.line = true;
    row.matched = row.matched.filter((each) => !has_row.has(each.value));
    return known(row) || row.matched_cut || !lines[at - values.length].valued;
  });
}

// Notes in each row where else than in an object the agency has its text. Returns the sections that show it.
/** @param {string[]} texts @param {ValueRow[]} rows @param {Page} page */
async function own_note(texts, rows, page) {
  for (const row of rows)
    for (const kind of /** @type {const} */ (["findings", "constituents", "tags"]))
      if (row[kind]?.length) (row.own ??= new Set()).add(kind);
  const found = await own_search(texts.slice(0, rows.length), page.signal);
  for (const kind of /** @type {const} */ (["cases", "requests", "corrections"]))
    for (const at of found[kind].flatMap((each) => each.sought)) (rows[at].own ??= new Set()).add(kind);
  return known_sections(found, texts, page);
}

/** @param {ValueRow} row */
const stored = (row) => row.found > 0 || Boolean(row.inside) || row.matched.length > 0;
/** @param {ValueRow} row */
const known = (row) => stored(row) || Boolean(row.own?.size);
/** @param {ValueRow} row */
function group_of(row) {
  if (row.never_block) return "never";
  if (row.recalled && !stored(row)) return "recalled";
  if (known(row)) return "known";
  if (row.matched_cut || (row.network && !row.searched)) return "open";
  return row.line ? "other" : "unknown";
}
/** @param {ValueRow} row */
const agencies = (row) =>
  row.recalled_by && !stored(row)
    ? [row.recalled_by]
    : [...new Set([row, ...row.matched].flatMap((each) => each.authors.map((one) => one.agency)))];

const VERDICTS = ["block", "detect", "context", "harmless"];
/** @param {Judged} each */
const weight = (each) => (each.doubt && each.doubt !== "none" ? VERDICTS.length : 0) + VERDICTS.indexOf(each.verdict);
/** The row itself, or the match in it that weighs most. @param {ValueRow} row of api/values */
export const strongest = (row) => [...(row.found > 0 ? [row] : []), ...row.matched].sort((a, b) => weight(a) - weight(b))[0] ?? row;

/** What `comity match` finds in a text, as a link, with any doubt. @param {Match} each of a row's `matched` */
export const match_link = (each) => [
  each.record
    ? el("a", { href: address("dossier", { id: each.id }) }, cut(each.value, 80))
    : el("a", { href: address("search", { value: each.value }), class: "value" }, cut(title_of({ title: each.value }), 80)),
  each.doubt !== "none" && [" (", t_or("doubt." + each.doubt, each.doubt), ")"],
];

/** @param {Judged} each a row, or a match in it */
export const match_badge = (each) =>
  each.record && each.verdict === "context" ? badge(t("pasted.record"), "info") : verdict_badge(each);

/** @param {ValueRow} row */
function state(row) {
  const own = [...(row.own ?? [])].map((kind) => badge(t("known.in." + kind), "info"));
  if (row.alerts?.length && !row.never_block && strongest(row).verdict !== "block") return [own, status_badges(row)];
  const said = row.never_block ? verdict_badge(row) : stored(row) && match_badge(strongest(row));
  const inner =
    row.inside !== undefined &&
    row.inside > 0 &&
    badge(t(row.inside >= INSIDE_MOST ? "pasted.inside.least" : "pasted.inside", { count: row.inside }), "info");
  const recalled = row.recalled && badge(t("pasted.recalled.one"), "warn");
  if (said || inner || row.own || recalled) return joined([said, inner, recalled, ...own], " ");
  return el("span", { class: "quiet" }, t("pasted." + group_of(row) + ".one"));
}

/** @param {ValueRow} row */
const named = (row) => [
  el("a", { href: address("search", { value: row.value.slice(0, 2000) }), class: row.line ? null : "value" }, cut(row.value, 130)),
  row.matched.length > 0 &&
    el("p", { class: "quiet note" }, t(row.found > 0 ? "pasted.also" : "pasted.through"), " ", joined(row.matched.map(match_link))),
];

/** @param {ValueRow[]} rows @param {string} left of the budget for blind questions @param {Page} page */
function results(rows, left, page) {
  const grave = (/** @type {ValueRow} */ row) => row.alerts?.length || (strongest(row).verdict === "block" && !row.never_block);
  const rank = (/** @type {ValueRow} */ row) => (grave(row) ? 0 : 1 + GROUPS.indexOf(group_of(row)));
  rows.sort((a, b) => rank(a) - rank(b) || strongest(b).score - strongest(a).score);
  /** @type {Columns<ValueRow>} */
  const columns = [
    { head: t("pasted.value"), cell: named },
    { head: t("kind"), cell: (row) => !row.line && kind_label(row), class: "tight wide" },
    { head: t("verdict"), cell: state, class: "tight" },
    { head: t("pasted.score"), cell: (row) => strongest(row).score > 0 && number(strongest(row).score), class: "number" },
    { head: t("source"), cell: (row) => (stored(row) || row.recalled) && sources(agencies(row)), class: "name" },
    { head: t("page.dossiers"), cell: (row) => joined(row.dossiers.map((each) => link_to(each, 40))) },
  ];
  const of = (/** @type {string} */ name) =>
      rows.filter((row) => name === "all" || (name === "known" ? known(row) : group_of(row) === name)),
    place = el("div", {}),
    deeds = el("span", { class: "buttons" }),
    budget = el("div", {});
  /** @param {ValueRow[]} some */
  const texts = (some) => some.filter((row) => !row.line && !["never", "open"].includes(group_of(row))).map((row) => row.value);
  const choose = (/** @type {string} */ name) => {
    const shown = texts(of(name));
    put(deeds, slots.values?.({ shown, unknown: texts(of("unknown")) }, page));
    const cost = el("p", { class: "quiet" }, t("hits.community.these", { count: shown.length }), " ", left);
    put(budget, left && shown.length > 0 && cost);
    tabs.forEach((tab) => tab.setAttribute("aria-pressed", String(tab.value === name)));
    put(place, of(name).length > 0 ? long_table(t("page.search"), columns, of(name), 250) : empty(t("pasted.none")));
  };
  const tabs = ["all", "known", "never", "unknown", ...["recalled", "other"].filter((name) => of(name).length > 0)].map((name) =>
    el(
      "button",
      { type: "button", value: name, onclick: () => choose(name) },
      t("pasted.tab." + name),
      " ",
      number(of(name).length),
    ),
  );
  choose("all");
  const line = (/** @type {ValueRow} */ row) => {
    const { verdict, verdict_reason, score } = strongest(row),
      kind = row.value_kind ?? row.kind,
      names = [row.dossiers.map((each) => each.title), row.matched.map((each) => each.value)].map((all) => all.join("; "));
    return [row.value, kind, group_of(row), verdict, verdict_reason, score, row.never_block, agencies(row).join(" "), ...names];
  };
  const lines = () => rows.map(line);
  const heads = ["value", "kind", "state", "verdict", "reason", "score", "never_block", "sources", "dossiers", "found_through"];
  const save = button(t("download.csv"), () => download("values.csv", csv([heads, ...lines()]), "text/csv"));
  const group = el("div", { class: "switch", role: "group", "aria-label": t("filter") }, tabs);
  return [el("div", { class: "tools" }, group, el("div", { class: "buttons" }, deeds, save)), budget, place];
}

/**
 * Fills the page.
 * @param {{values: string[], lines: {text: string, valued: boolean}[], words: boolean}} pasted
 * @param {Content} more is put below the table if the text also has other words
 * @param {Page} page
 */
export async function lookup({ values, lines, words }, more, page) {
  const status = el("span", { role: "status", class: "quiet" }),
    texts = [...values, ...lines.map((each) => each.text)],
    bar = progress(t("pasted.going", { count: 0, all: texts.length }), page.signal),
    /** @type {ValueRow[]} */
    answers = [];
  put(
    page.main,
    head(t("page.search"), status, el("div", { class: "buttons" }, el("a", { href: "#search" }, t("pasted.again")))),
    bar.node,
  );
  await look(texts, answers, bar).catch((error) => {
    if (error.name !== "AbortError" || page.signal.aborted) throw error;
  });
  const own = await own_note(texts, answers, page);
  const budget = may("ask") ? await questions(page.signal).then(budget_left, () => "") : "";
  bar.end();
  const rows = lines_sort(answers, values, lines),
    others = rows.filter((row) => group_of(row) === "other").length;
  status.textContent =
    t("pasted.known", { count: rows.filter(known).length, all: rows.length - others }) +
    (others > 0 ? " · " + t("pasted.others", { count: others }) : "");
  const cancelled =
    bar.signal.aborted && el("p", { class: "notice" }, t("pasted.cancelled", { count: answers.length, all: texts.length }));
  const left = el("p", { class: "quiet" }, t("pasted.left"));
  put(page.main, page.main.firstChild, cancelled, results(rows, budget, page), own, left, words && more);
}
