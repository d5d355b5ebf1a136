// Requests: requests for information as conversations, and partners' requests to pass an object on. The field `id` shows one
// conversation, and `about` begins a new request.
import { label_choice, labels, may, reasoned, request, told } from "./act.js";
import { ask } from "./ask.js";
import { area, button, choice, dialog, field, toast } from "./forms.js";
import { holdings, no_record, police_notice } from "./holdings.js";
import { object_link } from "./object.js";
import { permissions } from "./permissions.js";
import { new_object, one_sent } from "./sending.js";
import { address, badge, card, distance, el, empty, foreign, head, plain, put, section, style, tlp, when } from "./show.js";
import { t, t_or } from "./words.js";

await style("act.css");

/** @typedef {import("./app.js").Page} Page */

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
const NO_RECORD = "No record."; // INQUIRY_NO_RECORD
const TITLES_MAX = 10;
const DAY_MS = 24 * 3600 * 1000;

const of_us = (row) => row.direction === "asked of us";
const is_open = (row) => OPEN.includes(row.state);

// --- asking ---

/**
 * Asks a partner. Resolves to the new request's id, or to undefined.
 * @param {Record<string, string>} given agency, kind, about, text, purpose, legal_basis, tlp
 */
export async function ask_partner(given) {
  const { agencies } = await told("reach partners");
  if (agencies.length === 0) throw new Error(t("requests.no.partner"));
  const numbered = (names, prefix) => names.map((name, at) => [String(at + 1), t(prefix + name)]);
  const fields = [
    choice(t("requests.to"), "asked", [["", "–"], ...agencies.map((each) => [each.agency, plain(each.agency, 80)])], given.agency),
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
    label_choice(given.tlp),
  ];
  fields[0].querySelector("select").required = true;
  return dialog(t("requests.new"), fields, t("requests.send"), async (values) => {
    const about = values.about.trim();
    const sent = await told("request send", {
      asked: values.asked,
      tlp: labels.indexOf(values.tlp) + 1,
      "inquiry.kind": Number(values.kind),
      "inquiry.urgency": Number(values.urgency),
      "inquiry.about": about === "" ? 0 : /^[a-z0-9-]+--[0-9a-f-]{36}$/.test(about) ? 1 : 2,
      "inquiry.about_text": about,
      "inquiry.text": values.text,
      "inquiry.purpose": values.purpose,
      "inquiry.legal_basis": values.basis,
    });
    return sent.id;
  });
}

// --- answering ---

const bytes_in = (text) => new TextEncoder().encode(text).length;

function words_dialog(title, label, text, submit, more = null, most = WORDS_BYTES_MAX) {
  const send = (values) => {
    if (bytes_in(values.reason) > most) throw new Error(t("requests.too.long", { count: most }));
    return submit(values.reason, values);
  };
  return dialog(title, [more, area(label, { name: "reason", required: true })], text, send);
}

// As with `comity request answer`, words that do not fit the reply go as a note, under the request's label and conditions.
function answer_dialog(row, page) {
  const begun = new_object(NOTE);
  const submit = async (words) => {
    if (bytes_in(words) <= WORDS_BYTES_MAX) return request("request tell", { id: row.id, state: ANSWERED, reason: words });
    const { asker, copy, tlp: label, marks } = await told("request asker", { id: row.id }),
      text = JSON.stringify({ ...begun, description: words, x_comity_answers: copy });
    one_sent(await reasoned("share", { text, step: "send", to: asker, tlp: label ?? "TLP:AMBER", marks }));
    return request("request tell", { id: row.id, state: ANSWERED, objects: [begun.id] });
  };
  const most = may("share") ? ANSWER_BYTES_MAX : WORDS_BYTES_MAX;
  return words_dialog(t("requests.answer"), t("requests.your.answer"), t("requests.send"), submit, question(row, page), most);
}

function request_buttons(row, page) {
  const { id } = row,
    tell = (state, reason = "") => request("request tell", { id, state, reason });
  const does = (text, work, kind = undefined) => button(text, async () => (await work()) && page.reload(), kind);
  const with_words = (key, label, state) => () =>
    words_dialog(t(key), t(label), t("requests.send"), (reason) => tell(state, reason), question(row, page));
  if (!of_us(row)) return does(t("requests.cancel"), with_words("requests.cancel", "act.reason", CANCEL));
  const days = field(t("requests.days"), { name: "days", type: "number", min: 1, max: 366, value: 3, required: true });
  const extend = (reason, values) => request("request extend", { id, by_ms: values.days * DAY_MS, reason });
  const none = () => no_record(row, page, () => tell(ANSWERED, NO_RECORD));
  return [
    does(t("requests.answer"), () => answer_dialog(row, page), "main"),
    may("share") && button(t("requests.answer.file"), () => (location.hash = address("share", { answer: id }))),
    does(t("requests.no.record"), none),
    row.state === "acknowledged" && does(t("requests.take"), async () => (await request("request show", { id })) && tell(IN_WORK)),
    does(t("requests.extend"), () => words_dialog(t("requests.extend"), t("act.reason"), t("requests.send"), extend, days)),
    does(t("requests.refuse"), with_words("requests.refuse", "act.reason", REFUSED)),
  ];
}

// --- a conversation ---

const found = (value) => el("a", { class: "value", href: address("search", { value }) }, foreign(value, 120));

// A long answer is a note. It is read when its conversation is opened.
function answer_part(id, row, at, page) {
  const titled = page.fields.id && at < TITLES_MAX;
  if (!id.startsWith(NOTE + "--")) return object_link(id, titled, page.signal);
  const node = el(
    "span",
    { class: "words" },
    el("a", { href: titled ? address("search", { value: id }) : address("requests", { id: row.id }) }, t("requests.read")),
  );
  const author = of_us(row) ? page.user.agency : row.agency;
  const show = ({ objects }) => {
    const text = objects.find((each) => each.object.id === id && each.author === author)?.object.description;
    if (typeof text === "string") put(node, foreign(text, ANSWER_BYTES_MAX));
  };
  if (titled) ask("search", { value: id }, page.signal).then(show, () => {});
  return node;
}

const message = (ours, who, moment, ...content) =>
  el(
    "div",
    { class: ours ? "message ours" : "message" },
    el("p", { class: "quiet" }, el("strong", {}, foreign(who, 160)), moment && [" · ", when(moment)]),
    content,
  );

function question(row, page) {
  const grounds = [row.purpose, row.legal_basis, row.conditions].filter(Boolean).join(" · ");
  return message(
    !of_us(row),
    of_us(row) ? row.agency : t("requests.from.to", { from: page.user.agency, to: row.agency }),
    row.asked,
    el("p", { class: "words" }, row.text ? foreign(row.text, 600) : t("requests.no.text")),
    grounds ? el("p", {}, el("small", {}, foreign(grounds))) : null,
  );
}

function state_badge(row) {
  if (row.dropped) return badge(t("requests.dropped"), "bad");
  const state = row.state === "acknowledged" && row.seen ? "seen" : row.state;
  const tone = row.overdue || state === "refused" ? "bad" : state === "answered" ? "good" : is_open(row) ? "info" : "";
  return badge(row.overdue ? t("requests.overdue") : t_or("request.state." + state, state), tone);
}

function conversation(row, page) {
  const [asker, asked] = of_us(row) ? [row.agency, page.user.agency] : [page.user.agency, row.agency];
  const cancelled = row.state.startsWith("cancel");
  const kind = t_or("request.kind." + row.kind, row.kind);
  const reply = [
    row.reason ? el("p", { class: "words" }, row.reason === NO_RECORD ? t("requests.no.record") : foreign(row.reason, 600)) : null,
    row.objects.length > 0 &&
      el(
        "ul",
        { class: row.objects.length === 1 ? "plain" : null },
        row.objects.map((id, at) => el("li", {}, answer_part(id, row, at, page))),
      ),
  ].filter(Boolean);
  return card(
    el(
      "div",
      { class: "about" },
      el("h3", {}, el("a", { href: address("requests", { id: row.id }) }, kind), row.about ? [": ", found(row.about)] : null),
      tlp(row.tlp ?? "TLP:AMBER"),
      row.urgency !== "normal" && is_open(row) ? badge(t_or("request.pressing." + row.urgency, row.urgency), "warn") : null,
      state_badge(row),
      is_open(row) ? el("span", { class: "quiet" }, t("due", { when: distance(row.deadline) })) : null,
    ),
    question(row, page),
    row.delay ? message(of_us(row), asked, null, el("p", { class: "words" }, t("requests.delay"), " ", foreign(row.delay))) : null,
    reply.length > 0 ? message(of_us(row) !== cancelled, cancelled ? asker : asked, row.changed, reply) : null,
    is_open(row) && of_us(row) && holdings(row, page),
    is_open(row) && may("requests") ? el("div", { class: "buttons" }, request_buttons(row, page)) : null,
  );
}

// --- the page ---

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
  /** @type {[string, any[]][]} */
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
    listed.count > listed.requests.length &&
      el("p", { class: "problem" }, t("requests.cut", { count: listed.count - listed.requests.length })),
    permitted && !permitted.pressing && permitted.node,
  );
  if (fields.about && may("requests")) begin(page, { about: fields.about }).catch(toast);
}
