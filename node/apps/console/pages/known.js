// known: what the agency knows of a text beside the objects that have it: cases, requests with their answers, and corrections.
// It also says what was not searched, in the same words whether or not there is a hit.
import { request } from "./act.js";
import { ask } from "./ask.js";
import { button } from "./forms.js";
import { address, badge, el, foreign, plain, section, table, tlp, when } from "./show.js";
import { cut, joined, patiently, title_of } from "./terms.js";
import { sentence, t, t_or } from "./words.js";

/** @template Row @typedef {Row & {sought: number[]}} Sought a row with the places of its texts */

/**
 * @typedef {object} Known
 * @property {Sought<KnownCase | KnownRecord>[]} cases
 * @property {Sought<KnownRequest>[]} requests
 * @property {Sought<KnownCorrection>[]} corrections
 * @property {string[]} gaps what was not searched: the ends of the keys known.gap.*
 */

/** @typedef {"cases" | "requests" | "corrections"} Kind */

const PIECE = 500; // KNOWN_TEXTS_MAX
const TEXTS_MOST = 2000; // each is compared with every record
const ROWS_MOST = 1000;

// Unlike request(), this opens no dialog if the policy wants a reason.
/** @template {string} Name @param {Name} name @param {Fields} body @param {AbortSignal} [signal] */
export const unreasoned = (name, body, signal) =>
  /** @type {Promise<Done<Name>>} */ (ask("do", { request: name, body: JSON.stringify(body) }, signal));
/** @param {AbortSignal} signal */
export const limits = async (signal) => (await patiently(() => unreasoned("known limits", {}, signal))).documents[0];

/**
 * @param {Kind} kind @param {string[]} texts @param {typeof unreasoned} asker @param {Set<string>} gaps
 * @param {AbortSignal} signal
 */
async function rows_of(kind, texts, asker, gaps, signal) {
  /** @type {Known[Kind][number][]} */
  const rows = [];
  for (let at = 0; at < texts.length; at += PIECE)
    for (let after = 0, first = true; first || after !== 0; first = false) {
      if (rows.length >= ROWS_MOST) return gaps.add("cut") && rows;
      const body = { texts: texts.slice(at, at + PIECE), after },
        [step] = (await patiently(() => asker(`known ${kind}`, body, signal))).documents;
      for (const row of step.rows) rows.push({ ...row, sought: [row.sought].flat().map((place) => at + place) });
      after = step.after;
    }
  return rows;
}

/** @param {string[]} texts @param {AbortSignal} signal @param {boolean} reasoned may ask for a reason @returns {Promise<Known>} */
export async function known(texts, signal, reasoned = false) {
  if (texts.length > TEXTS_MOST) return { cases: [], requests: [], corrections: [], gaps: ["many"] };
  const covered = await limits(signal),
    /** @type {Set<string>} */
    gaps = new Set();
  if (covered.cases !== "yes") gaps.add("cases." + covered.cases);
  if (!covered.requests) gaps.add("requests");
  if (covered.police_hidden) gaps.add("police");
  /** @template {Kind} Name @param {Name} kind */
  const search = (kind) =>
    /** @type {Promise<Known[Name]>} */ (rows_of(kind, texts, reasoned ? request : unreasoned, gaps, signal)).catch((error) => {
      if (error.name === "AbortError") throw error;
      gaps.add(!reasoned && error.id === "reason.needed" ? "reason" : "failed");
      return [];
    });
  const cases = covered.cases === "yes" ? await search("cases") : [],
    requests = covered.requests ? await search("requests") : [];
  return { cases, requests, corrections: await search("corrections"), gaps: [...gaps] };
}

// --- showing it ---

/** @param {KnownCase | KnownRecord} row */
export const case_link = (row) => el("a", { href: address("cases", { name: row.case }) }, foreign(row.case, 64));
/** @param {KnownCase | KnownRecord} row */
export function record_name(row) {
  if (row.id === undefined) return cut(row.title, 120);
  return [
    cut(title_of(row), 120),
    row.roles.map((role) => [" ", badge(t_or("person.role." + role, plain(role, 20)), "info")]),
    row.match === "similar-name" && [" ", badge(t("known.similar"), "warn")],
  ];
}
/** @param {KnownRequest} row */
export const request_link = (row) => [
  el("a", { href: address("requests", { id: row.id }) }, t_or("request.kind." + row.kind, plain(row.kind, 40))),
  row.about && [": ", cut(title_of({ title: row.about }), 80)],
  row.answer && [" ", badge(t("known.in.answer"), "info")],
];
/** @param {KnownRequest} row */
export const party = (row) =>
  sentence(row.incoming ? "known.from" : "known.to", { agency: foreign(row.agency, 60) });

/** What an author has said about a correction. @param {string} author @param {Time} moment @param {string} [reason] */
export const correction_words = (author, moment, reason) => [
  sentence("known.corrected", { author: foreign(author, 60), when: when(moment) }),
  reason && [" ", sentence("known.reason", { reason: el("q", {}, foreign(reason, 512)) })],
];

/** @param {Sought<KnownCorrection>} row @param {string[]} texts */
const correction_note = (row, texts) =>
  el(
    "p",
    { class: "notice correction" },
    sentence("known.replaced", {
      value: el("span", { class: "value" }, cut(texts[row.sought[0]], 80)),
      now: el("a", { href: address("dossier", { id: row.id }) }, cut(title_of(row), 80)),
    }),
    " ",
    correction_words(row.author, row.at, row.reason),
  );

/** @param {string[]} gaps @param {string} look */
export const gap_notes = (gaps, look) => gaps.map((gap) => el("p", { class: look + " gap" }, t("known.gap." + gap)));

/** The sections for Look up. @param {Known} found @param {string[]} texts @param {Page} page @returns {HTMLElement} */
export function known_sections({ cases, requests, corrections, gaps }, texts, page) {
  /** @type {Column<{sought: number[]}> | false} */
  const sought = texts.length > 1 && { head: t("known.sought"), cell: (row) => joined(row.sought.map((at) => cut(texts[at], 60))) };
  /** @type {Column<{tlp?: string}>} */
  const label = { head: t("act.label"), cell: (row) => tlp(row.tlp ?? "TLP:AMBER"), class: "tight" };
  /** @template {Sought<{tlp?: string}>} Row @param {string} key @param {Row[]} rows @param {Columns<Row>} columns */
  const list = (key, rows, ...columns) => rows.length > 0 && section(t(key), table(t(key), [...columns, sought, label], rows));
  const again = async () => node.replaceWith(known_sections(await known(texts, page.signal, true), texts, page));
  /** @type {HTMLElement} */
  const node = el(
    "div",
    { class: "known" },
    corrections.slice(0, 20).map((row) => correction_note(row, texts)),
    list("known.cases", cases, { head: t("known.case"), cell: case_link }, { head: t("known.record"), cell: record_name }),
    list(
      "known.requests",
      requests,
      { head: t("known.request"), cell: request_link },
      { head: t("known.party"), cell: party },
      { head: t("state"), cell: (row) => t_or("request.state." + row.state, row.state) },
      { head: t("time"), cell: (row) => when(row.asked), class: "tight" },
    ),
    cases.length + requests.length + gaps.length === 0 && el("p", { class: "quiet" }, t("known.none")),
    gap_notes(gaps, "quiet"),
    gaps.includes("reason") && el("p", {}, button(t("known.with.reason"), again)),
  );
  return node;
}
