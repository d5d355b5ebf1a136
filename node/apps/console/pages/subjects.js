// subjects: a list of reports, events, actors and other subjects of dossiers.
import { ask } from "./ask.js";
import { button } from "./forms.js";
import { address, badge, el, foreign, tlp, when } from "./show.js";
import { cut, joined, sources, title_of, type_name } from "./terms.js";
import { locale, t } from "./words.js";

/** @typedef {SubjectRow & {authors: string[]}} Merged */

const labels = ["TLP:CLEAR", "TLP:GREEN", "TLP:AMBER", "TLP:AMBER+STRICT", "TLP:RED"];
/** @param {string[]} all */
export const strictest = (all) => all.reduce((a, b) => (labels.indexOf(b) > labels.indexOf(a) ? b : a));

/** Several agencies' rows about one subject become one. @param {SubjectRow[]} rows @param {boolean} apart only one agency's do */
export function merged(rows, apart = false) {
  /** @type {Map<string, Merged>} */
  const found = new Map();
  for (const row of rows) {
    const name =
      row.class === "report" || row.class === "other"
        ? row.id
        : row.class + (row.class === "technique" && row.code ? row.code : row.title.toLowerCase());
    const key = apart ? row.author + " " + name : name;
    const one = found.get(key) || { ...row, authors: [] };
    if (!one.authors.includes(row.author)) one.authors.push(row.author);
    found.set(key, Object.assign(one, { tlp: strictest([one.tlp, row.tlp]), revoked: one.revoked && row.revoked }));
  }
  return [...found.values()];
}

const day = new Intl.DateTimeFormat(locale, { dateStyle: "medium", timeZone: "UTC" });

/**
 * @param {Merged} row @param {Content} [box] that selects it @param {unknown} [dated] it shows its own date, and not its arrival
 */
export function item(row, box = null, dated = false) {
  const date = day.format(Date.parse(row.date ?? "") || 0);
  const contents = [
    type_name(row.type),
    row.class === "report" && !dated && t("list.dated", { date }),
    row.code && foreign(row.code),
    row.indicators > 0 && t(row.cut ? "count.indicators.least" : "count.indicators", { count: row.indicators }),
    row.techniques > 0 && t("count.techniques", { count: row.techniques }),
  ];
  return el(
    "li",
    { "data-key": row.id },
    box,
    el(
      "p",
      { class: "title" },
      el("a", { href: address("dossier", { id: row.id }) }, cut(title_of(row), 200)),
      row.revoked && badge(t("revoked")),
      row.concerns > 0 && badge(t("count.concerns", { count: row.concerns }), "bad"),
    ),
    el("p", { class: "quiet" }, tlp(row.tlp), " ", joined([sources(row.authors), ...contents], " · ")),
    el("span", { class: "quiet" }, dated ? date : when(row.arrived)),
  );
}

/** Asks until there is a row or no more. @param {Fields} fields @param {AbortSignal} signal */
export async function subjects(fields, signal) {
  /** @type {Subjects} */
  let answer = { subjects: [], cursor: Number(fields.before ?? 0) };
  do answer = await ask("subjects", { ...fields, before: answer.cursor || 0 }, signal);
  while (answer.subjects.length === 0 && answer.cursor !== 0);
  return answer;
}

/**
 * The list, with a button for its older rows.
 * @param {Subjects} answer
 * @param {Fields} fields that it answers
 * @param {AbortSignal} signal
 */
export function subject_list(answer, fields, signal) {
  const list = el(
    "ul",
    { class: "plain subjects" },
    merged(answer.subjects).map((row) => item(row)),
  );
  const older = async () => {
    const next = await subjects({ ...fields, before: answer.cursor }, signal),
      longer = subject_list({ subjects: [...answer.subjects, ...next.subjects], cursor: next.cursor }, fields, signal);
    node.replaceWith(longer);
    longer.querySelectorAll("a")[list.children.length]?.focus();
  };
  const node = el("div", { class: "long" }, list, answer.cursor !== 0 && button(t("subjects.older"), older));
  return node;
}
