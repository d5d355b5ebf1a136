// record: a case's own records: the forms that add and correct them, and the page of one record.
import { may, reasoned, request, told } from "./act.js";
import { file_fields, file_line, has_content, recorded } from "./attached.js";
import { grounded, hold_button, hold_marks } from "./case_terms.js";
import { area, button, check, dialog, field, toast } from "./forms.js";
import { markdown } from "./markdown.js";
import { shown, status_badges } from "./object.js";
import { pages } from "./pages.js";
import { new_object } from "./sending.js";
import { address, badge, card, el, facts, foreign, head, person, problem, put, section, style, sure, tlp, when } from "./show.js";
import { offered } from "./statement.js";
import { conditions, kind_label, title_of, type_name } from "./terms.js";
import { sentence, t, t_or } from "./words.js";

await style("act.css");

/** @typedef {{fields: Content, text_of: (values: Values) => Values}} Form */

const NOTE = "x-comity-note";
const PERSON = ["full_name", "date_of_birth", "phone", "passport", "iban", "plate"]; // columns of a table of persons
const NAMES = ["full_name", "first_name", "middle_name", "last_name", "alias"];
export const ROLES = ["witness", "victim", "minor"];
/** The fields that many persons have in common. */
export const DESCRIBING = ["date_of_birth", "place_of_birth", "nationality", "gender"];
const ENTERED_MS = 2000; // a record and the note of who entered it are stored within this time

/** @param {string} name */
const field_name = (name) => t_or("person.field." + name, name);

/** Whether somebody is a witness, victim or minor. @param {{roles: string[]}} record */
export const role_badges = ({ roles }) => roles.map((role) => [" ", badge(t_or("person.role." + role, role), "warn")]);

/** @param {{roles?: string[]}} record */
export const role_words = ({ roles = [] }) => roles.map((each) => t_or("person.role." + each, each)).join(", ");
/** @param {RecordRow} record */
export const record_kind = (record) => kind_label(record, t_or("record.kind." + record.type, type_name(record.type)));

/** @param {{case: string, id: string}} record */
export const record_address = (record) => address("cases", { name: record.case, record: record.id });

/** The record's fields, each with its values. @returns {Map<string, string[]>} @param {{fields?: Particular[]}} record */
function fields_of(record) {
  /** @type {Map<string, string[]>} */
  const found = new Map();
  for (const { field: name, value } of record.fields ?? []) found.set(name, [...new Set([...(found.get(name) ?? []), value])]);
  return found;
}

/** Rows for `facts`. @param {{fields?: Particular[]}} record @param {(value: string, field: string) => Content} show */
export const particulars_of = (record, show) =>
  [...fields_of(record)].map(([key, values]) => [field_name(key), values.map((value) => el("div", {}, show(value, key)))]);

// --- changes ---

/** @param {RecordChange} change @param {(moment: string) => Content} time */
const change_words = ({ by, confirmed_by, at }, time) =>
  sentence(confirmed_by ? "record.changed.confirmed" : "record.changed", {
    who: person(by, true),
    second: person(confirmed_by, true),
    when: time(at),
  });

/**
 * Who changed the record last; null: nobody has. A node of an earlier release does not note that.
 * @param {CaseRecord} record @param {(moment: string) => Content} time
 */
export function last_change(record, time = when) {
  const [last] = record.changes,
    unnoted = Date.parse(record.changed) > (last ? Date.parse(last.at) : Date.parse(record.entered) + ENTERED_MS);
  return unnoted ? sentence("record.changed.unknown", { when: time(record.changed) }) : last ? change_words(last, time) : null;
}

/**
 * All changes, newest first, each with what the record said before.
 * @param {CaseRecord} record @param {(moment: string) => Content} time @param {(text: string) => Content} show
 */
export function change_parts(record, time, show) {
  const earlier = (/** @type {RecordChange} */ change) => {
    if (!change.title) return el("p", { class: "quiet" }, t("record.earlier.none"));
    const { description } = JSON.parse(change.text ?? "{}"),
      said = typeof description === "string" && el("p", { class: "words" }, show(description)),
      rows = [...particulars_of(change, show), [t("person.roles"), role_words(change)]];
    return el(
      "blockquote",
      {},
      el("p", { class: "quiet" }, t("record.earlier")),
      said,
      change.fields?.length ? facts(rows) : !said && show(change.title),
    );
  };
  const unnoted = last_change(record, time) && record.changed > (record.changes[0]?.at ?? ""),
    older = record.change_count - record.changes.length;
  const items = [
    unnoted && el("li", {}, el("p", {}, last_change(record, time))),
    record.changes.map((change) => el("li", {}, el("p", {}, change_words(change, time)), earlier(change))),
    older > 0 && el("li", {}, t("case.rest", { count: older })),
  ];
  return (unnoted || record.changes.length > 0) && el("ol", { class: "story changes" }, items);
}

// --- forms: each has its fields, and makes the text that the node reads ---

/** @param {Values} cells */
function table_text(cells) {
  const quoted = (/** @type {string} */ text) => '"' + text.trim().replaceAll('"', '""') + '"';
  return Object.keys(cells).join(",") + "\n" + Object.values(cells).map(quoted).join(",") + "\n";
}

/** @param {Values} known @param {string[]} more further fields */
export function person_inputs(known, more = []) {
  const named = NAMES.some((name) => name !== "alias" && name in known),
    usual = [...NAMES.filter((name) => name in known), ...PERSON.slice(named ? 1 : 0)],
    names = [...new Set([...usual, ...Object.keys(known), ...more])];
  const input = (/** @type {string} */ name) => {
    const value = known[name] ?? "",
      born = name === "date_of_birth";
    const props = { name, value, autocomplete: "off", required: name === "full_name", placeholder: name === "phone" && "+43 …" };
    return field(
      field_name(name),
      { ...props, type: born && /^(\d+-\d+-\d+)?$/.test(value) && "date" },
      born ? t("person.born.note") : name === "phone" && t("person.phone.note"),
    );
  };
  return { names, inputs: names.map(input) };
}

/** @param {Map<string, string[]>} known @param {string[]} roles */
function person_form(known = new Map(), roles = []) {
  const { names, inputs } = person_inputs(Object.fromEntries([...known].map(([name, all]) => [name, all.join("; ")])));
  const boxes = ROLES.map((name) => check(t("person.role." + name), { name, checked: roles.includes(name) })),
    note = el("small", {}, t("person.roles.note"));
  // The empty columns go too: a name alone would not look like a table of persons.
  const text_of = (/** @type {Values} */ typed) => {
    const cells = Object.fromEntries(names.map((name) => [name === "value" ? "person_email" : name, typed[name]]));
    return { ...cells, text: table_text({ ...cells, role: ROLES.filter((name) => typed[name]).join(", ") }), personal: "yes" };
  };
  const protection = el("fieldset", { class: "recipients" }, el("legend", {}, t("person.roles")), el("div", {}, boxes), note);
  return { fields: [inputs, protection], text_of };
}

/** @param {CaseRecord} record @param {string} name @param {string} value */
function value_form(record, name, value) {
  const personal = record.personal ? "yes" : "";
  return {
    fields: field(field_name(name), { name: "text", value, required: true, class: "value", autocomplete: "off" }),
    text_of: (/** @type {Values} */ { text }) => ({
      [name]: text,
      text: name === "value" ? text : table_text({ [name]: text, description: "" }),
      personal,
    }),
  };
}

/** @param {Stix} object @param {Content} more */
function note_form(object, more = null) {
  const text_of = (/** @type {Values} */ { text, personal = "" }) => {
    if (!text.trim()) throw new Error(t("case.note.empty"));
    return { text: JSON.stringify({ ...object, modified: new Date().toISOString(), description: text }), personal };
  };
  const text = area(t("case.note.text"), { name: "text", value: object.description, required: true, rows: 7, maxlength: 16000 });
  return { fields: [text, more], text_of };
}

// A case with these three is kept for work on persons.
/** @param {Case} file */
const personal_box = (file) =>
  check(t("case.personal"), { name: "personal", checked: Boolean(file.purpose && file.legal_basis && file.retain_until) });

// A list is added as it stands. Any other text offers the values in it.
/** @param {Case} file */
function values_form(file) {
  const place = el("div", { "aria-live": "polite" });
  let offer = /** @type {ReturnType<typeof offered> | null} */ (null),
    timer = 0;
  const look = async (/** @type {HTMLTextAreaElement} */ input) => {
    const text = input.value,
      answer = await reasoned("records", { case: file.name, tlp: file.tlp, offer: "yes", text });
    if (text !== input.value) return;
    offer = answer.offers?.length ? offered(answer) : null;
    put(place, offer && [answer.problem && problem({ message: answer.problem }), offer.node]);
  };
  const oninput = (/** @type {Event} */ { target }) => {
    offer = null;
    put(place);
    clearTimeout(timer);
    timer = setTimeout(() => look(/** @type {HTMLTextAreaElement} */ (target)).catch((error) => put(place, problem(error))), 300);
  };
  const props = { name: "text", required: true, class: "value", rows: 6, oninput };
  return {
    fields: [area(t("case.values"), props, t("case.values.note")), place, personal_box(file)],
    text_of: (/** @type {Values} */ values) => ({ ...values, text: offer?.list() ?? values.text }),
  };
}

// --- adding ---

/** @param {Case} file @param {string} title @param {Form} form @param {Page} page */
async function records_add(file, title, { fields, text_of }, page) {
  const submit = (/** @type {Values} */ values) =>
    grounded(file, () => reasoned("records", { case: file.name, tlp: file.tlp, ...text_of(values) }));
  const done = await dialog(title, fields, t("case.add"), submit);
  if (!done) return;
  toast(t("case.added", { count: done.added, known: done.known }));
  await page.reload();
}

/** @param {Case} file @param {Page} page */
async function files_add(file, page) {
  const files = file_fields({ least: file.tlp }),
    submit = (/** @type {Values} */ { personal = "" }) => grounded(file, () => files.send({ case: file.name, personal }));
  await dialog(t("case.add.file"), [files.node, personal_box(file)], t("case.add"), submit);
  await page.reload(); // also after a refusal, some may have been added
}

/** The buttons of a case's records, and those of its timeline. @param {Case} file the case @param {Page} page */
export function adding_buttons(file, page) {
  /** @param {string} key @param {() => Form} form @param {string | undefined} kind */
  const adds = (key, form, kind = undefined) => button(t(key), () => records_add(file, t(key), form(), page), kind);
  return {
    records: [adds("case.add.person", person_form, "main"), adds("case.add.values", () => values_form(file))],
    timeline: [
      adds("case.add.note", () => note_form(new_object(NOTE), personal_box(file)), "main"),
      button(t("case.add.file"), () => files_add(file, page)),
    ],
  };
}

// --- one record ---

// Null: the record is a file, or says more than a form can hold.
/** @param {CaseRecord} record @param {Stix} object @param {Map<string, string[]>} known */
function correction_form(record, object, known) {
  const [name, values] = [...known][0] ?? [];
  if (record.type === NOTE) return note_form(object);
  if (record.type === "identity" && NAMES.some((each) => known.has(each))) return person_form(known, record.roles);
  return record.type !== "file" && known.size === 1 && values.length === 1 ? value_form(record, name, values[0]) : null;
}

/** @param {CaseRecord} record @param {Stix} object @param {Map<string, string[]>} known @param {Page} page */
function amending_buttons(record, object, known, page) {
  const correct = async () => {
    const { fields, text_of } = sure(correction_form(record, object, known));
    const submit = (/** @type {Values} */ values) =>
      reasoned("records", { case: record.case, tlp: record.tlp, corrects: record.id, ...text_of(values) });
    const done = await dialog(
      t("record.correct"),
      [fields, el("p", { class: "quiet" }, t("record.correct.note"))],
      t("record.save"),
      submit,
    );
    if (!done) return;
    toast(t("record.corrected"));
    if (done.id === record.id) await page.reload();
    else location.replace(record_address({ ...record, id: done.id ?? record.id }));
  };
  const remove = async () => {
    const fields = [el("p", {}, el("strong", {}, foreign(title_of(record)))), el("p", {}, t("record.remove.note"))],
      submit = () => request("case remove", { name: record.case, note: record.id });
    if (!(await dialog(t("record.remove"), fields, t("record.remove"), submit, { kind: "danger" }))) return;
    toast(t("record.removed"));
    location.replace(address("cases", { name: record.case }));
  };
  return [
    correction_form(record, object, known) && button(t("record.correct"), correct),
    button(t("record.remove"), remove, "danger"),
  ];
}

// A correction in the case does not reach those who were sent the record.
/** @param {CaseRecord} record @param {Stix} object @param {Page} page */
async function sent_notice(record, object, page) {
  const { correct, newest_of, person_values } = await import("./deeds.js"),
    sent = await newest_of({ id: record.id, author: page.user.agency }, page),
    right = person_values(object);
  if (!sent || JSON.stringify(person_values(sent.object)) === JSON.stringify(right)) return null;
  const mend = button(t("correct.send"), () => correct(shown(sent, page.user), page, right));
  return el("p", { class: "notice" }, t("record.sent.differs"), " ", may("share") && mend);
}

/** The fields `name` and `record` name the case and the record. @param {Page} page */
export async function record_page(page) {
  const { name, record: id } = page.fields;
  const record = await told("case record", { name, note: id }, page.signal).catch((error) => {
    throw error.code === "ERR_NOT_FOUND" ? new Error(t("record.gone")) : error;
  });
  const object = JSON.parse(record.text ?? "{}"),
    known = fields_of(record),
    is_person = record.type === "identity" && NAMES.some((each) => known.has(each));
  /** @param {string} value */
  const looked_up = (value) => el("a", { class: "value", href: address("search", { value }) }, foreign(value, 200));
  const particulars = particulars_of(record, (value, key) =>
    [...NAMES, ...DESCRIBING].includes(key) ? foreign(value) : looked_up(value),
  );
  const changes = change_parts(record, when, (text) => foreign(text, 800)),
    alert = () => (location.hash = address("alerts", { case: name, record: record.id })),
    back = el("a", { href: address("cases", { name }) }, t("case"), " ", foreign(name));
  put(
    page.main,
    el(
      "div",
      { class: "title" },
      el("p", { class: "eyebrow" }, back),
      head(foreign(title_of(record), 200), tlp(record.tlp), role_badges(record), status_badges(record)),
    ),
    card(
      hold_marks(name, page, record.id),
      is_person && changes && (await sent_notice(record, object, page).catch(problem)),
      has_content(object) && el("p", {}, file_line({ object, tlp: record.tlp }, recorded(name, page.signal))),
      typeof object.description === "string" && markdown(object.description),
      facts([
        [t("kind"), is_person ? t("person") : kind_label(record)],
        [t("person.roles"), role_words(record) || (is_person && t("record.no.role"))],
        ...particulars,
        [t("file.about"), object.x_comity_about && foreign(object.x_comity_about)],
      ]),
      facts([
        [t("record.entered"), record.by && [when(record.entered), " · ", person(record.by)]],
        [t("modified"), when(record.changed)],
        [t("conditions"), conditions(record.terms)],
      ]),
      el(
        "div",
        { class: "buttons" },
        is_person && may("cases") && may("share") && button(t("alerts.start"), alert),
        hold_button(name, record.id, page),
        pages.ledger.may?.(page.user) &&
          button(t("deed.ledger.look"), () => (location.hash = address("ledger", { object: record.id, kind: "look" }))),
        may("amend") && amending_buttons(record, object, known, page),
      ),
      !may("amend") && may("cases") && el("p", { class: "quiet" }, t("record.lacking")),
    ),
    changes && section(t("record.changes"), changes),
  );
}
