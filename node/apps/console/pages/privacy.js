// Data protection: what the agency holds on a person and who got it, the letter to the person, and the erasure.
import { request } from "./act.js";
import { download } from "./files.js";
import { area, button, check, dialog, field, form, progress } from "./forms.js";
import { filled, letter_of } from "./letter.js";
import { record_address } from "./record.js";
import { address, badge, card, el, empty, facts, foreign, head, part_of, put, section, style, sure, tlp, when } from "./show.js";
import { joined, kind_label, title_of, type_name, value_kind_of } from "./terms.js";
import { sentence, t } from "./words.js";

await style("privacy.css");

/** @param {string} text */
const notice = (text) => el("p", { class: "notice" }, text);
/** @param {Holding} row */
const file_address = (row) => (row.case ? record_address(row) : address("search", { value: row.id }));
/** @param {string} agencies */
const names = (agencies) => foreign(filled(agencies));
/** @param {string[]} texts */
const listed = (texts) =>
  texts.length > 0 &&
  joined(
    texts.map((title) => foreign(title_of({ title }), 120)),
    " · ",
  );

// --- one thing that is held ---

/** @param {Holding} row */
const kind_of = (row) => (row.type === "identity" && row.particulars.length > 0 ? t("person") : kind_label(row));

/** @param {Holding} row */
function heading(row) {
  const title = title_of(row),
    repeats = /^(x-)?comity-|^note$/.test(row.type) || title === type_name(row.type);
  if (row.type === "identity" && value_kind_of(row)) return el("strong", {}, foreign(title, 120)); // it says its kind
  return el("strong", {}, repeats ? kind_of(row) : [kind_of(row), ": ", foreign(title, 120)]);
}

/** @param {Holding} row of the node @param {Content} title @param {Content[][]} more facts */
const thing = (row, title, more = []) =>
  el(
    "li",
    { class: "card held" },
    el(
      "div",
      { class: "byline" },
      title,
      row.earlier && badge(t("privacy.earlier")),
      row.held && badge(t("privacy.hold"), "warn"),
      tlp(row.label),
    ),
    row.text && el("blockquote", {}, foreign(row.text, 600)),
    row.others.length > 0 && el("p", { class: "notice" }, t("privacy.others"), " ", el("strong", {}, listed(row.others))),
    facts([
      [t("privacy.particulars"), listed(row.particulars)],
      [t("source"), row.author && foreign(row.author, 80)],
      [t("privacy.case"), row.case && foreign(row.case, 80)],
      ...more,
    ]),
  );

/** @param {Content} items */
const things = (items) => el("ul", { class: "plain column tight-gap" }, items);

/**
 * All that an erasure takes, for whoever orders or confirms it.
 * @param {GoingHolding[]} rows @param {Holding[]} stays what only the person's record leads to, and is not erased
 */
export function what_goes(rows, stays = []) {
  const shown = rows.filter((row) => row.type !== "artifact" || row.chosen),
    part = (/** @type {string} */ key, /** @type {Holding[]} */ some) =>
      some.length > 0 && [el("h3", {}, t(key, { count: some.length })), things(some.map((row) => thing(row, heading(row))))];
  // A dialog scrolls to what has the focus, so the list's beginning takes it.
  return el(
    "div",
    { class: "column tight-gap goes", tabindex: "-1", autofocus: true },
    stays.length > 0 && el("p", { class: "problem" }, t("privacy.stays.note")),
    rows.some((row) => row.others.length > 0) && el("p", { class: "problem" }, t("privacy.goes.others")),
    part(
      "privacy.goes.chosen",
      shown.filter((row) => row.chosen),
    ),
    part(
      "privacy.goes.with",
      shown.filter((row) => !row.chosen),
    ),
    part("privacy.stays", stays),
    shown.length < rows.length && el("p", {}, t("privacy.goes.content")),
    rows.some((row) => row.held) && el("p", {}, t("privacy.goes.held")),
  );
}

// --- the erasure ---

/**
 * Resolves to the sentence that says what has happened; to undefined if the user cancels.
 * @param {string} value @param {Holdings} found @param {FoundHolding[]} chosen @param {AbortSignal} signal
 */
async function erase(value, found, chosen, signal) {
  const choice = { value, cursors: chosen.flatMap((row) => row.cursors), records: chosen.flatMap((row) => row.records) };
  const { goes, label } = sure((await request("privacy preview", choice, signal)).documents.at(-1)),
    count = goes.filter((row) => row.type !== "artifact" || row.chosen).length;
  const stays = found.found.filter(
    (row) => row.closeness === "linked" && !row.kept && !chosen.includes(row) && !goes.some(({ id }) => id === row.id),
  );
  if (goes.length === 0) throw new Error(t("privacy.changed"));
  const fields = [
    what_goes(goes, stays),
    el("p", {}, t("privacy.goes.note")),
    el("p", {}, t("privacy.goes.looks")),
    area(t("act.reason"), { name: "reason", required: true, rows: 2, maxlength: 300 }, t("privacy.reason.note")),
  ];
  const order = (/** @type {Values} */ { reason }) =>
    request("privacy erase", { ...choice, marks: goes.map((row) => row.mark), label, reason }).then(
      () => [t("privacy.erased", { count }), found.siblings > 0 && [" ", t("privacy.erased.nodes")]],
      (error) => (error.code === "SECOND_PERSON" ? t("privacy.waits") : Promise.reject(error)),
    );
  return dialog(t("privacy.erase.title"), fields, t("privacy.erase.go", { count }), order, { kind: "danger" });
}

// --- what was found ---

// These limits come from the user's rights, so they read the same whether or not anything lies beyond them.
/** @param {Holdings} found */
const limits = (found) =>
  card(
    el("p", { id: "searched" }, found.label ? sentence("privacy.searched", { label: tlp(found.label) }) : t("privacy.closed")),
    !found.records && notice(t("privacy.no.records")),
    !found.police && notice(t("privacy.no.police")),
    !found.all_groups && notice(t("privacy.no.groups")),
    found.silent.map((node) => notice(t("privacy.silent", { name: node.slice(0, 8) }))),
    found.more && notice(t("privacy.more")),
    el("details", {}, el("summary", {}, t("privacy.missed")), el("p", { class: "quiet" }, filled(found.missed))),
  );

/** @param {FoundHolding} row @param {Holdings} found @param {User} user @param {Map<HTMLInputElement, FoundHolding>} boxes */
function found_row(row, found, user, boxes) {
  const here = row.cursors.length + row.records.length > 0,
    title = here ? check(heading(row), { checked: row.closeness === "exact" }) : heading(row),
    ours = row.author === user.agency;
  if (here) boxes.set(part_of(title, "input"), row);
  const copied = row.records.length > 0 && (found.gone_to || found.found.some((each) => each.given_to || each.given_earlier)),
    given = row.given_to ? names(row.given_to) : t(copied ? "privacy.given.record" : "privacy.given.nobody"),
    readers = address("ledger", { object: row.id, kind: "look" }),
    logged = here && !row.earlier && /^(?!comity-|x-comity-(?!note|alert|task))/.test(row.type);
  return thing(row, title, [
    [t("type.file"), row.closeness === "unread" && el("a", { href: file_address(row), target: "_blank" }, t("privacy.read"))],
    [t("privacy.since"), row.since && when(row.since)],
    [t(ours ? "privacy.given" : "privacy.passed"), given],
    [t("privacy.given.earlier"), row.given_earlier && names(row.given_earlier)],
    [t("page.ledger"), logged && el("a", { href: readers, target: "_blank" }, t("deed.ledger.look"))],
    [t("privacy.where"), row.remedy && sentence("privacy.remedy", { command: el("code", {}, row.remedy) })],
    [t("privacy.where"), row.kept ? t("privacy.kept") : row.node && t("privacy.elsewhere", { name: row.node.slice(0, 8) })],
  ]);
}

/** @param {string} value @param {Holdings} found @param {Page} page @param {(outcome: Content) => void} ended */
function results(value, found, page, ended) {
  /** @type {Map<HTMLInputElement, FoundHolding>} */
  const boxes = new Map();
  /** @param {string} key @param {(closeness: string) => boolean} wanted */
  const group = (key, wanted) => {
    const rows = found.found.filter((row) => wanted(row.closeness));
    return (
      rows.length > 0 &&
      section(
        t(key, { count: rows.length }),
        key !== "privacy.held" && el("p", { class: "quiet" }, t(key + ".note")),
        things(rows.map((row) => found_row(row, found, page.user, boxes))),
      )
    );
  };
  const lists = [
    group("privacy.held", (closeness) => closeness === "exact") ||
      (!found.found.some((row) => row.closeness === "undated") && empty(t("privacy.none"))),
    group("privacy.undated", (closeness) => closeness === "undated"),
    group("privacy.linked", (closeness) => closeness === "linked"),
    group("privacy.unread", (closeness) => closeness === "unread"),
    group("privacy.similar", (closeness) => !["exact", "undated", "linked", "unread"].includes(closeness)),
  ];
  const letter = (/** @type {string | undefined} */ text) => () => {
    if (!text) throw new Error(t("privacy.letter.long"));
    download("answer.html", letter_of(text), "text/html");
  };
  const order = async () => {
    const chosen = [...boxes].filter(([box]) => box.checked).map(([, row]) => row);
    if (chosen.length === 0) throw new Error(t("privacy.choose"));
    const outcome = await erase(value, found, chosen, page.signal);
    if (outcome) ended(outcome);
  };
  return [
    limits(found),
    lists,
    found.gone_to && section(t("privacy.gone"), el("p", {}, sentence("privacy.gone.to", { names: names(found.gone_to) }))),
    section(
      t("privacy.letter"),
      el("p", { class: "quiet" }, t("privacy.letter.note")),
      el(
        "div",
        { class: "buttons" },
        button(t("privacy.letter.draft"), letter(found.letter)),
        button(t("privacy.letter.neutral"), letter(found.neutral)),
      ),
    ),
    boxes.size > 0 &&
      section(
        t("privacy.erasure"),
        el("p", { class: "quiet" }, t("privacy.erasure.note")),
        el("div", { class: "buttons" }, button(t("privacy.preview"), order)),
      ),
  ];
}

/** The name stays out of the address, which the browser's history would keep. @param {Page} page */
export function show(page) {
  const place = el("div", { class: "column" });
  const ended = (/** @type {Content} */ outcome) => {
    const said = el("p", { class: "notice", role: "status", tabindex: "-1" }, outcome);
    put(place, said);
    said.focus();
  };
  const search = async (/** @type {Values} */ { person }) => {
    const bar = progress(t("privacy.searching"), page.signal),
      value = person.trim();
    put(place, bar.node);
    const { documents } = await request("privacy find", { name: value }, bar.signal).finally(bar.end);
    put(place, results(value, sure(documents.at(-1)), page, ended));
  };
  const props = { name: "person", required: true, autocomplete: "off", spellcheck: "false", maxlength: 200 };
  const entry = form(field(t("privacy.person"), props, t("privacy.person.note")), t("privacy.search"), search);
  put(page.main, head(t("page.privacy")), card(entry), place);
}
