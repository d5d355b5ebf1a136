// hit_grid: the answers to one blind question, as a grid of values by partners. Values and partners with a hit come first.
import { badge, el, foreign, plain, style } from "./show.js";
import { kind_label, long_table, value_kind_of } from "./terms.js";
import { t, t_or } from "./words.js";

await style("agency.css");

const ROWS_SHOWN = 50;
/** In the order in which rows are sorted. @type {Values} */
const TONES = { hit: "bad", waiting: "info", "no-hit": "good", "not-compared": "warn" };

/** @typedef {{result: string, note?: string, hit?: Hit}} Cell */
/** @typedef {{key: string, value: string, kind?: string, file?: string, cells: Cell[]}} GridRow */

/** @param {Cell[]} cells */
const rank = (cells) => Math.min(...cells.map((cell) => Object.keys(TONES).indexOf(cell.result)));

/** @param {string} reason @returns {Cell} */
const uncompared = (reason) => ({ result: "not-compared", note: t_or("hits.why." + reason, t("hits.why.refused")) });

/** An identifier has its kind before it: "iban:DE89…". @param {string} title */
export function hit_value(title, value_kind = "") {
  const prefix = value_kind_of({ title }),
    value = el("span", { class: "value" }, foreign(title.slice(prefix ? prefix.length + 1 : 0), 120));
  return [value, (prefix || value_kind) && [" ", el("small", {}, kind_label({ title, value_kind }))]];
}

/** @param {HitQuestion} question @returns {GridRow[]} */
function rows_of({ values, partners, hits, unanswered, skipped }) {
  const found = new Map(hits.map((hit) => [hit.agency + " " + hit.value, hit])),
    gaps = partners.map(({ agency }) => unanswered.filter((each) => each.agency === agency));
  /** @param {number} at a value's place @param {number} place a partner's @returns {Cell} */
  const cell = (at, place) => {
    const hit = found.get(partners[place].agency + " " + values[at].value),
      gap = gaps[place].find((each) => at >= each.first && at < each.first + each.values);
    const note = [hit && t_or("hits.grade." + hit.grade, hit.grade), partners[place].tlp].filter(Boolean).join("; ");
    if (values[at].hit_at.includes(place)) return { result: "hit", hit, note };
    return !gap ? { result: "no-hit" } : gap.reason === "waiting" ? { result: "waiting" } : uncompared(gap.reason);
  };
  const rows = [
    ...values.map(({ value, file }, at) => ({ key: value, value, file, cells: partners.map((_, place) => cell(at, place)) })),
    ...skipped.map(({ value, reason }) => ({
      key: value,
      value,
      kind: reason === "handle" ? reason : "",
      cells: partners.map(() => uncompared(reason)),
    })),
  ].sort((one, other) => rank(one.cells) - rank(other.cells));
  // Two records may have the same value.
  const seen = new Set();
  return rows.filter((row) => !seen.has(row.key) && seen.add(row.key));
}

/** @param {HitQuestion} question @param {(hit: Hit) => Content} follow what a user can do about a hit */
export function hit_grid(question, follow) {
  const rows = rows_of(question),
    best = (/** @type {number} */ place) => rank(rows.map((row) => row.cells[place])),
    places = question.partners.map((_, place) => place).sort((one, other) => best(one) - best(other));
  const draw = (/** @type {Cell} */ { result, note, hit }) => [
    badge(t("hits.result." + result), TONES[result]),
    note && [" ", el("small", {}, note)],
    hit && [" ", follow(hit)],
  ];
  /** @type {Columns<GridRow>} */
  const columns = [
    {
      head: t("correct.value"),
      cell: (row) => (row.file ? [foreign(row.file, 120), " ", el("small", {}, t("hits.file"))] : hit_value(row.value, row.kind)),
    },
    ...places.map((place) => ({
      head: plain(question.partners[place].agency, 80),
      cell: (/** @type {GridRow} */ row) => draw(row.cells[place]),
    })),
  ];
  const count = rows.filter((row) => rank(row.cells) === 0).length,
    open = rows.filter((row) => row.cells.some((cell) => cell.result === "not-compared")).length;
  return [
    question.outdated && el("p", { class: "notice" }, t("hits.outdated")),
    el(
      "p",
      { role: "status" },
      el("strong", {}, question.waiting && count === 0 ? t("hits.sum.waiting") : t("hits.sum", { count })),
      open > 0 && [" ", t("hits.sum.open", { count: open })],
    ),
    el(
      "div",
      { class: "hit-grid", role: "region", tabindex: "0", "aria-label": t("hits.answers") },
      long_table(t("hits.answers"), columns, rows, ROWS_SHOWN),
    ),
    question.skipped_more > 0 && el("p", { class: "quiet" }, t("hits.skipped.more", { count: question.skipped_more })),
  ];
}
