// Requests: requests for information as conversations, and partners' requests to pass an object on. The field `id` shows one
// conversation, and `about` begins a new request.
import { label_choice, labels, may, reasoned, request, told } from "./act.js";
import { ask } from "./ask.js";
import { file_fields, file_of_id, published } from "./attached.js";
import { comments } from "./comments.js";
import { area, button, choice, dialog, field, toast } from "./forms.js";
import { holdings, no_record, police_notice } from "./holdings.js";
import { moment_field } from "./moment.js";
import { object_link } from "./object.js";
import { source_fold } from "./own_source.js";
import { permissions } from "./permissions.js";
import { new_object, one_sent, without_id } from "./sending.js";
import {
  address,
  badge,
  deadline,
  el,
  empty,
  foreign,
  head,
  last_day,
  part_of,
  plain,
  put,
  section,
  style,
  tlp,
  when,
} from "./show.js";
import { conditions, joined, title_of } from "./terms.js";
import { sentence, t, t_or } from "./words.js";

await style("act.css");

// The enums of gossip/statements/inquiry.h, in their order.
const KINDS = (
  "sample context historical-information related-samples complementary-validation target-information detection-signature " +
  "abuse-contact more-information subscriber record-check vehicle document location wanted missing"
).split(" ");
const URGENCIES = ["normal", "urgent", "immediate"];
const IN_WORK = 3,
  ANSWERED = 5,
  REFUSED = 6,
  CANCEL = 8;
const OPEN = ["draft", "sent", "acknowledged", "in-work", "partly-answered"];
const WORDS_BYTES_MAX = 512; // INQUIRY_WORD_BYTES_MAX
const ANSWER_BYTES_MAX = 8192; // INQUIRY_TEXT_BYTES_MAX
const NOTE = "x-comity-note";
const ATTACHED_MAX = 4; // INQUIRY_ATTACHED_MAX
const TIE_REQUEST = 1; // enum case_tie_kind
const TITLES_MAX = 10,
  FILES_MAX = 20;
const DAY_MS = 24 * 3600 * 1000;

/** @param {Inquiry} row */
export const of_us = (row) => row.incoming;
/** @param {Inquiry} row */
export const is_open = (row) => OPEN.includes(row.state);

// --- cases: a request is filed here, under its id, so no case's name travels with it ---

async function open_cases() {
  // Where the policy asks for a reason, the user may decline to give one.
  const listed = may("cases") && may("records") ? await told("case list").catch(() => null) : null;
  return (listed?.cases ?? []).filter((each) => each.state === "open");
}

/** @param {CaseRow[]} cases @param {string | undefined} chosen */
function case_choice(cases, chosen, required = false) {
  const names = cases.map((each) => [each.name, plain(each.name, 64)]);
  const node = names.length > 0 && choice(t("requests.case"), "case", [["", "–"], ...names], chosen, t("requests.case.note"));
  if (node) part_of(node, "select").required = required;
  return node;
}

/** @param {string} name @param {string} id */
const file_under = (name, id) => request("case tie", { name, kind: TIE_REQUEST, id });

/** @param {Inquiry} row @param {Page} page */
function cases_line(row, page) {
  const node = el("p", { class: "quiet" });
  const file = async () => {
    const list = case_choice(await open_cases(), "", true);
    if (!list) throw new Error(t("hits.no.case"));
    if (await dialog(t("requests.file"), list, t("case.tie.go"), (values) => file_under(values.case, row.id))) await page.reload();
  };
  const draw = (/** @type {Requests["case having"]} */ { cases }) => {
    const links = cases.map(({ name }) => el("a", { href: address("cases", { name }) }, t("case"), " ", foreign(name, 64)));
    put(node, joined([...links, may("cases") && button(t("requests.file"), file, "link")], " · "));
  };
  const failed = (/** @type {Failure} */ error) => put(node, error.name !== "AbortError" && error.message);
  told("case having", { name: row.id }, page.signal).then(draw, failed);
  return node;
}

// --- asking ---

/**
 * The request's last day. That of the chosen case is offered.
 * @param {CaseRow[]} cases @param {HTMLElement | false} filing @param {string} note
 */
function retention_field(cases, filing, note) {
  const day = field(t("case.until"), { name: "until", type: "date" }, note),
    list = filing && part_of(filing, "select"),
    offer = el("p", { class: "quiet" });
  const draw = () => {
    const until = list && cases.find((each) => each.name === list.value)?.retain_until;
    offer.hidden = !until;
    if (!until) return;
    const take = button(
      t("requests.until.case", { day: last_day(until) }),
      () => (part_of(day, "input").value = until.slice(0, 10)),
      "link",
    );
    put(offer, take, " ", t("requests.until.case.note"));
  };
  if (filing) filing.addEventListener("change", draw);
  draw();
  return [day, offer];
}

/**
 * Asks a partner. Resolves to the new request's id, or to undefined.
 * @param {Partial<Values>} given agency, kind, about, text, purpose, legal_basis, tlp, case
 */
export async function ask_partner(given) {
  const agencies = (await told("reach partners")).agencies.filter((each) => !each.guest);
  if (agencies.length === 0) throw new Error(t("requests.no.partner"));
  /** @param {string[]} names @param {string} prefix */
  const numbered = (names, prefix) => names.map((name, at) => [String(at + 1), t(prefix + name)]);
  const due = moment_field(t("requests.deadline"), { name: "deadline" }, t("requests.deadline.note")),
    files = file_fields({ required: false, most: ATTACHED_MAX });
  const cases = await open_cases(),
    filing = case_choice(cases, given.case);
  const partner = choice(
    t("requests.to"),
    "asked",
    [["", "–"], ...agencies.map((each) => [each.agency, plain(each.agency, 80)])],
    given.agency,
  );
  const fields = [
    partner,
    field(t("requests.about"), { name: "about", value: given.about ?? "", class: "value" }, t("requests.about.note")),
    area(t("requests.question"), { name: "text", value: given.text ?? "", required: true, maxlength: 2000 }),
    el(
      "div",
      { class: "pair" },
      choice(t("kind"), "kind", numbered(KINDS, "request.kind."), String(KINDS.indexOf(given.kind ?? "context") + 1)),
      choice(t("requests.urgency"), "urgency", numbered(URGENCIES, "request.urgency.")),
      field(t("requests.purpose"), { name: "purpose", value: given.purpose ?? "", maxlength: 64 }),
      field(t("requests.basis"), { name: "basis", value: given.legal_basis ?? "", maxlength: 64 }),
    ),
    due.node,
    label_choice(given.tlp),
    filing,
    retention_field(cases, filing, t(given.follows ? "requests.until.follows" : "requests.until.note")),
    may("share") && files.node,
    source_fold(),
  ];
  part_of(partner, "select").required = true;
  const send = (/** @type {Values} */ values, about = values.about.trim()) =>
    told("request send", {
      "asked": values.asked,
      "tlp": labels.indexOf(values.tlp) + 1,
      "inquiry.kind": Number(values.kind),
      "inquiry.urgency": Number(values.urgency),
      "inquiry.deadline_ms": due.value(),
      "inquiry.about": about === "" ? 0 : /^[a-z0-9-]+--[0-9a-f-]{36}$/.test(about) ? 1 : 2,
      "inquiry.about_text": about,
      "inquiry.text": values.text,
      "inquiry.purpose": values.purpose,
      "inquiry.legal_basis": values.basis,
      "inquiry.attached": files.ids(),
      "inquiry.follows": given.follows,
      "own_source": values.own_source,
      "retain_until_ms": values.until ? Date.parse(values.until + "T23:59:59Z") : 0,
    });
  // The request names its files, which follow under its conditions of use. If one is refused, the form is sent again for the rest.
  let sent = /** @type {InquirySent | undefined} */ (undefined);
  await dialog(t(given.follows ? "requests.follow" : "requests.new"), fields, t("requests.send"), async (values, form) => {
    sent ??= await send(values);
    try {
      if (values.case) await file_under(values.case, sent.id);
      await files.send({ to: sent.asked, marks: sent.marks ?? "", tlp: sent.tlp ?? values.tlp });
    } catch (thrown) {
      const error = /** @type {Failure} */ (thrown);
      for (const each of form.querySelectorAll("input, textarea, select"))
        each.toggleAttribute("disabled", !/^(case|file_)/.test(each.getAttribute("name") ?? ""));
      throw new Error(t("requests.sent.but", { why: error.message }), { cause: thrown });
    }
  });
  return (await warned(sent))?.id;
}

// --- answering ---

/** @param {string} text */
const bytes_in = (text) => new TextEncoder().encode(text).length;

/** Shows the node's warning, if any, until the user closes it. @template {Warned | undefined} Answer @param {Answer} answer */
async function warned(answer) {
  if (answer?.warning) await dialog(t("sending.warning"), el("p", {}, foreign(answer.warning)), t("close"), () => true);
  return answer;
}

/**
 * @param {string} title @param {string} label @param {string} text
 * @param {(words: string, values: Values) => Promise<Warned>} submit @param {Content} more
 */
function words_dialog(title, label, text, submit, more = null, most = WORDS_BYTES_MAX) {
  const send = (/** @type {Values} */ values) => {
    if (bytes_in(values.reason) > most) throw new Error(t("requests.too.long", { count: most }));
    return submit(values.reason, values).then(warned);
  };
  return dialog(title, [more, area(label, { name: "reason", required: true }), source_fold()], text, send);
}

// As with `comity request answer`, words that do not fit the reply go as a note, under the request's label and conditions.
/** @param {Inquiry} row @param {Page} page */
function answer_dialog(row, page) {
  const begun = new_object(NOTE);
  /** @param {string} words @param {Values} values */
  const submit = async (words, { own_source }) => {
    if (bytes_in(words) <= WORDS_BYTES_MAX) return told("request tell", { id: row.id, state: ANSWERED, reason: words, own_source });
    const { asker, copy, tlp: label, marks } = await told("request asker", { id: row.id }),
      text = JSON.stringify({ ...begun, description: words, x_comity_answers: copy });
    one_sent(await reasoned("share", { text, step: "send", to: asker, tlp: label ?? "TLP:AMBER", marks, own_source }));
    await request("request tell", { id: row.id, state: ANSWERED, objects: [begun.id] });
    return {};
  };
  const most = may("share") ? ANSWER_BYTES_MAX : WORDS_BYTES_MAX;
  return words_dialog(t("requests.answer"), t("requests.your.answer"), t("requests.send"), submit, question(row, page), most);
}

// The files go first, under the request's conditions of use, and the reply names them.
/** @param {Inquiry} row @param {Page} page */
function files_dialog(row, page) {
  const files = file_fields({ least: row.tlp ?? "TLP:AMBER" }),
    words = area(t("requests.file.words"), { name: "reason", rows: 2 });
  const submit = async (/** @type {Values} */ { reason, own_source }) => {
    if (bytes_in(reason) > WORDS_BYTES_MAX) throw new Error(t("requests.too.long", { count: WORDS_BYTES_MAX }));
    const { asker, copy, marks } = await told("request asker", { id: row.id }),
      objects = await files.send({ to: asker, marks, answers: copy });
    return warned(await told("request tell", { id: row.id, state: ANSWERED, reason, objects, own_source }));
  };
  return dialog(t("requests.answer.file"), [question(row, page), files.node, words, source_fold()], t("requests.send"), submit);
}

/** @param {Inquiry} row @param {Page} page */
function request_buttons(row, page) {
  const { id } = row,
    tell = (/** @type {number} */ state, reason = "", { own_source = "" } = {}) =>
      told("request tell", { id, state, reason, own_source });
  /** @param {string} text @param {() => unknown} work @param {string | undefined} kind */
  const does = (text, work, kind = undefined) => button(text, async () => (await work()) && page.reload(), kind);
  /** @param {string} key @param {string} label @param {number} state */
  const with_words = (key, label, state) => () =>
    words_dialog(t(key), t(label), t("requests.send"), (reason, values) => tell(state, reason, values), question(row, page));
  if (!of_us(row)) return does(t("requests.cancel"), with_words("requests.cancel", "act.reason", CANCEL));
  const days = field(t("requests.days"), { name: "days", type: "number", min: 1, max: 366, value: 3, required: true });
  /** @param {string} reason @param {Values} values */
  const extend = (reason, { days: more, own_source }) =>
    told("request extend", { id, by_ms: Number(more) * DAY_MS, reason, own_source });
  const none = () => no_record(row, page, () => told("request tell", { id, state: ANSWERED, no_record: true }));
  return [
    does(t("requests.answer"), () => answer_dialog(row, page), "main"),
    may("share") && does(t("requests.answer.file"), () => files_dialog(row, page)),
    may("share") && button(t("requests.answer.objects"), () => (location.hash = address("share", { answer: id }))),
    does(t("requests.no.record"), none),
    row.state === "acknowledged" && does(t("requests.take"), async () => (await request("request show", { id })) && tell(IN_WORK)),
    does(t("requests.extend"), () => words_dialog(t("requests.extend"), t("act.reason"), t("requests.send"), extend, days)),
    does(t("requests.refuse"), with_words("requests.refuse", "act.reason", REFUSED)),
  ];
}

// --- a conversation ---

/** "IBAN NL91…" for "iban:NL91…", and an object's type for its id. @param {string} title */
const subject = (title) => foreign(title_of({ title: without_id(title) }), 120);

/** @param {string} value @param {Page} page */
const found = (value, page) =>
  without_id(value) === value
    ? el("a", { class: "value", href: address("search", { value }) }, subject(value))
    : object_link(value, page.fields.id, page.signal);

/** @param {string} id @param {string} author @param {Inquiry} row @param {number} at @param {Page} page */
function file_part(id, author, row, at, page) {
  if (!page.fields.id && !is_open(row)) return el("a", { href: address("requests", { id: row.id }) }, t("requests.file.open"));
  return at < FILES_MAX ? file_of_id(id, published(author, page.signal)) : object_link(id, false, page.signal);
}

// A long answer is a note. It is read when its conversation is opened.
/** @param {string} id @param {Inquiry} row @param {number} at @param {Page} page */
function answer_part(id, row, at, page) {
  const titled = page.fields.id && at < TITLES_MAX;
  const author = of_us(row) ? page.user.agency : row.agency;
  if (id.startsWith("file--")) return file_part(id, author, row, at, page);
  if (!id.startsWith(NOTE + "--")) return object_link(id, titled, page.signal);
  const node = el(
    "span",
    { class: "words" },
    el("a", { href: titled ? address("search", { value: id }) : address("requests", { id: row.id }) }, t("requests.read")),
  );
  const show = (/** @type {Search} */ { objects }) => {
    const text = objects.find((each) => each.object.id === id && each.author === author)?.object.description;
    if (typeof text === "string") put(node, foreign(text, ANSWER_BYTES_MAX));
  };
  if (titled) ask("search", { value: id }, page.signal).then(show, () => {});
  return node;
}

/** @param {boolean} ours @param {string} who @param {string | null} moment @param {...Content} content */
const message = (ours, who, moment, ...content) =>
  el(
    "div",
    { class: ours ? "message ours" : "message" },
    el("p", { class: "quiet" }, el("strong", {}, foreign(who, 160)), moment && [" · ", when(moment)]),
    content,
  );

// The conditions of use repeat the request's purpose and legal basis, perhaps in short.
/** @param {Inquiry} row */
function grounds_of({ purpose, legal_basis: basis = "", terms = {} }) {
  const purposes = [...new Set([purpose, ...(terms.purposes ?? [])])].filter(Boolean),
    other = terms.legal_basis && !basis.startsWith(terms.legal_basis) && terms.legal_basis;
  const legal_basis = [basis, other].filter(Boolean).join(", ");
  return conditions({ ...terms, purposes: purposes.length > 0 ? purposes : undefined, legal_basis });
}

/** @param {Inquiry} row @param {Page} page */
function question(row, page) {
  const grounds = grounds_of(row);
  /** @param {string} id @param {number} at */
  const attached = (id, at) => el("p", {}, file_part(id, of_us(row) ? row.agency : page.user.agency, row, at, page));
  return message(
    !of_us(row),
    of_us(row) ? row.agency : t("requests.from.to", { from: page.user.agency, to: row.agency }),
    row.asked,
    el("p", { class: "words" }, row.text ? foreign(row.text, 600) : t("requests.no.text")),
    row.attached?.map(attached),
    grounds.length > 0 && el("p", {}, el("small", {}, grounds)),
  );
}

/** @param {Inquiry} row of "request list" */
export const request_title = (row) => [
  t_or("request.kind." + row.kind, row.kind),
  row.about ? [": ", subject(row.about)] : null,
];

/** @param {Inquiry} row of "request list" */
export const answer_words = (row) =>
  row.reason ? el("p", { class: "words" }, row.no_record ? t("requests.no.record") : foreign(row.reason, 600)) : null;

/** @param {Inquiry} row of "request list" */
export function state_badge(row) {
  if (row.dropped) return badge(t("requests.dropped"), "bad");
  const state = row.state === "acknowledged" && row.seen ? "seen" : row.state;
  const tone = row.overdue || state === "refused" ? "bad" : state === "answered" ? "good" : is_open(row) ? "info" : "";
  // The partner's node confirms by itself, also a request that none of its users may see.
  const key = state === "acknowledged" && !of_us(row) ? "incident.receipt.received" : "request.state." + state;
  return badge(row.overdue ? t("requests.overdue") : t_or(key, state), tone);
}

/** @param {Inquiry} row @param {Page} page */
function follow_button(row, page) {
  const { id: follows, agency, about, purpose, legal_basis, tlp: label } = row;
  const given = { follows, agency, about, purpose, legal_basis, tlp: label, kind: "more-information" };
  // The node files it under the cases of the request that it follows, and the form says so.
  const follow = async () => {
    const { cases } = may("records") ? await told("case having", { name: follows }, page.signal) : { cases: [] };
    await begin(page, { ...given, case: cases[0]?.name });
  };
  return (!is_open(row) || !of_us(row)) && button(t("requests.follow"), follow);
}

/** @param {Inquiry} row @param {Page} page */
function conversation(row, page) {
  const [asker, asked] = of_us(row) ? [row.agency, page.user.agency] : [page.user.agency, row.agency];
  const cancelled = row.state.startsWith("cancel");
  const kind = t_or("request.kind." + row.kind, row.kind);
  // An answer from the command line also names the parts of its files.
  const has_file = row.objects.some((id) => id.startsWith("file--")),
    objects = row.objects.filter((id) => !has_file || !id.startsWith("artifact--"));
  const reply = [
    answer_words(row),
    objects.length > 0 &&
      el(
        "ul",
        { class: objects.length === 1 ? "plain" : null },
        objects.map((id, at) => el("li", {}, answer_part(id, row, at, page))),
      ),
  ].filter(Boolean);
  return el(
    "div",
    { class: "card", "data-key": row.id },
    el(
      "div",
      { class: "about" },
      el("h3", {}, el("a", { href: address("requests", { id: row.id }) }, kind), row.about ? [": ", found(row.about, page)] : null),
      tlp(row.tlp ?? "TLP:AMBER"),
      row.urgency !== "normal" && is_open(row) ? badge(t_or("request.pressing." + row.urgency, row.urgency), "warn") : null,
      state_badge(row),
      row.standing && badge(t("sender.is." + row.standing), "bad"),
      is_open(row) ? el("span", { class: "quiet" }, sentence("due", { when: deadline(row.deadline) })) : null,
    ),
    row.follows && el("p", {}, el("a", { href: address("requests", { id: row.follows }) }, t("requests.follows"))),
    question(row, page),
    row.delay ? message(of_us(row), asked, null, el("p", { class: "words" }, t("requests.delay"), " ", foreign(row.delay))) : null,
    reply.length > 0 ? message(of_us(row) !== cancelled, cancelled ? asker : asked, row.changed, reply) : null,
    is_open(row) && of_us(row) && holdings(row, page),
    may("requests") && el("div", { class: "buttons" }, is_open(row) && request_buttons(row, page), follow_button(row, page)),
    page.fields.id && may("records") ? cases_line(row, page) : null,
  );
}

// --- the page ---

/** @param {string} title @param {Inquiry[]} rows @param {Page} page */
function conversations(title, rows, page, most = 20) {
  const more = () => node.replaceWith(conversations(title, rows, page, most * 5));
  const cards = rows.slice(0, most).map((row) => conversation(row, page));
  const node = section(
    title,
    el("div", { class: "conversations" }, cards),
    rows.length > most && el("p", {}, button(t("act.older"), more)),
  );
  return node;
}

/** @param {Page} page @param {Partial<Values>} given */
async function begin(page, given) {
  const id = await ask_partner(given);
  if (!id) return;
  toast(t("requests.sent"));
  location.hash = address("requests", { id });
}

/** @param {Page} page */
export async function show(page) {
  const { main, fields, signal } = page;
  const [listed, permitted] = [await told("request list", {}, signal), !fields.id && (await permissions(page))];
  const rows = listed.requests.filter((row) => !fields.id || row.id === fields.id);
  const open = rows.filter(is_open).sort((one, other) => one.deadline.localeCompare(other.deadline));
  /** @type {[string, Inquiry[]][]} */
  const parts = [
    [t("requests.of.us"), open.filter(of_us)],
    [t("requests.by.us"), open.filter((row) => !of_us(row))],
    [t("requests.closed"), rows.filter((row) => !is_open(row)).sort((one, other) => other.changed.localeCompare(one.changed))],
  ];
  const fresh = may("requests") && button(t("requests.new"), () => begin(page, {}), fields.id ? "" : "main");
  put(
    main,
    head(
      t("page.requests"),
      el("div", { class: "buttons" }, fields.id && el("a", { href: "#requests" }, t("requests.all")), fresh),
    ),
    await police_notice(signal),
    permitted && permitted.pressing && permitted.node,
    rows.length === 0 && empty(t("requests.none"), may("requests") ? t("requests.none.next") : t("act.lacking")),
    parts.map(([title, some]) => some.length > 0 && conversations(title, some, page)),
    fields.id && rows.length > 0 && (await comments([{ id: fields.id }], page)),
    listed.count > listed.requests.length &&
      el("p", { class: "problem" }, t("requests.cut", { count: listed.count - listed.requests.length })),
    permitted && !permitted.pressing && permitted.node,
  );
  if (fields.about && may("requests")) begin(page, { about: fields.about }).catch(toast);
}
