// holdings: what Look up finds on the subject of a partner's request. The officer sees it before answering "No record".
import { may } from "./act.js";
import { ask } from "./ask.js";
import { button, check, dialog } from "./forms.js";
import { case_link, gap_notes, known, limits, party, record_name, request_link } from "./known.js";
import { match_link } from "./lookup.js";
import { address, el, foreign, problem, put } from "./show.js";
import { cut, joined, patiently, title_of } from "./terms.js";
import { sentence, t } from "./words.js";

const TERMS_MOST = 10; // of one request
const PANELS_MOST = 5; // that fill themselves on one page
const MENTIONS_MOST = 5;
const LINES_MOST = 20;

/** @param {string} value */
const look_link = (value) => el("a", { href: address("search", { value }) }, cut(value, 80));
/** @param {ValueRow} row */
const value_line = (row) => sentence("known.objects", { count: row.found, value: look_link(row.value) });
/** @param {Stored} each */
const object_line = (each) => [
  el("a", { href: address("dossier", { id: each.object.id }) }, cut(title_of(each), 100)),
  el("small", {}, " ", foreign(each.author, 60)),
];

/** @param {Inquiry} row @param {KnownCase | KnownRecord} record */
function answer_link(row, { id, case: name }) {
  const link = id && el("a", { href: address("share", { answer: row.id, case: name, records: id }) }, t("requests.answer.record"));
  return link && !id.startsWith("file--") && ["share", "cases", "requests"].every(may) && [" · ", link];
}

// The index does not know a name without a date of birth, or one inside a text.
/** @param {string} words @param {AbortSignal} signal */
async function mentions(words, signal) {
  /** @type {Stored[]} */
  const found = [];
  for (let before = 0, first = true; (first || before !== 0) && found.length < MENTIONS_MOST; first = false) {
    const answer = await patiently(() => ask("newest", { words, before, limit: MENTIONS_MOST }, signal));
    found.push(...answer.objects);
    before = answer.before;
  }
  return found;
}

// What Look up finds for the request's subject and for the values in its question, as lines.
/** @param {Inquiry} row @param {boolean} thorough @param {AbortSignal} signal */
async function held_lines(row, thorough, signal) {
  /** @template {string} Name @param {Name} name @param {Fields} fields */
  const asked = (name, fields) => patiently(() => ask(name, fields, signal));
  const { values } = row.text ? await asked("pasted", { text: row.text }) : { values: [] };
  const about = row.about.replace(/\s+/g, " ").trim(),
    all = [...new Set([about, ...values].filter(Boolean))],
    terms = all.slice(0, TERMS_MOST);
  const found = await known(terms, signal, thorough),
    rows = terms.length > 0 ? await asked("values", { values: terms.join("\n") }) : [];
  const is_id = /^[a-z0-9-]+--[0-9a-f-]{36}$/.test(about),
    is_name = about && !is_id && rows[0].kind === "text";
  const objects = is_id ? (await asked("search", { value: about })).objects : [];
  if (is_name && thorough) objects.push(...(await mentions(about, signal)));
  const matched = rows.flatMap((each) => each.matched).filter((each) => !objects.some(({ object }) => object.id === each.id));
  const lines = [
    ...found.cases.map((each) => [t("known.case"), " ", case_link(each), ": ", record_name(each), answer_link(row, each)]),
    ...rows.filter((each) => each.found > 0).map(value_line),
    ...matched.map((each) => [t("known.partly"), " ", match_link(each)]),
    ...objects.map(object_line),
    ...found.requests.filter((each) => each.id !== row.id).map((each) => [request_link(each), " (", party(each), ")"]),
  ];
  const gaps = [...found.gaps, !about && "subject", all.length > terms.length && "values", is_name && !thorough && "texts"];
  return { lines, terms, gaps: gaps.filter(Boolean) };
}

/** @param {Awaited<ReturnType<typeof held_lines>>} given */
const held_list = ({ lines, terms, gaps }) => [
  lines.length > 0
    ? el(
        "ul",
        {},
        lines.slice(0, LINES_MOST).map((line) => el("li", {}, line)),
        lines.length > LINES_MOST && el("li", {}, t("and.more", { count: lines.length - LINES_MOST })),
      )
    : terms.length > 0 && el("p", {}, sentence("known.nothing", { terms: joined(terms.map(look_link)) })),
  gap_notes(gaps, "notice"),
];

/** @type {WeakMap<AbortSignal, number>} */
const panels = new WeakMap();

/** What the agency holds on the subject of an open request to it. @param {Inquiry} row of "request list" @param {Page} page */
export function holdings(row, page) {
  const body = el("div", {}),
    count = panels.get(page.signal) ?? 0;
  const fill = async (/** @type {boolean} */ thorough) => {
    put(body, el("p", { class: "quiet", role: "status" }, t("loading")));
    try {
      const held = await held_lines(row, thorough, page.signal);
      put(
        body,
        held_list(held),
        held.gaps.includes("texts") &&
          el(
            "p",
            {},
            button(t("search.names"), () => fill(true)),
          ),
      );
    } catch (error) {
      put(body, problem(error));
    }
  };
  panels.set(page.signal, count + 1);
  if (count < PANELS_MOST) fill(Boolean(page.fields.id));
  else body.append(button(t("search.go"), () => fill(true), "link"));
  return el("div", { class: "holdings" }, el("h4", {}, t("known.holdings")), body);
}

/** The dialog for "No record" opens after the search. @param {Inquiry} row @param {Page} page @param {() => unknown} submit */
export async function no_record(row, page, submit) {
  const held = await held_lines(row, true, page.signal),
    contradicted = held.lines.length > 0;
  const fields = [
    el("div", { class: "holdings" }, el("h3", {}, t("known.holdings")), held_list(held)),
    el("p", {}, t("requests.no.record.note")),
    contradicted && check(t("known.anyway"), { name: "seen", required: true }),
  ];
  return dialog(t("requests.no.record"), fields, t("requests.send"), submit, { kind: contradicted ? "danger" : "main" });
}

/** Says so if the policy keeps police data out of the console. @param {AbortSignal} signal */
export const police_notice = async (signal) => (await limits(signal)).police_hidden && gap_notes(["police"], "notice");
