// objections: disputes, false-positive reports, disagreements and proposals, with the author's two answers. The page lists those
// that `about` names; a value's page and the comments show theirs with the same parts.
import { may, told } from "./act.js";
import { area, button, dialog, toast } from "./forms.js";
import { source_fold } from "./own_source.js";
import { address, badge, card, el, empty, foreign, head, problem, put, section, style, tlp, when } from "./show.js";
import { USUAL_REASONS } from "./terms.js";
import { sentence, t } from "./words.js";

await Promise.all([style("act.css"), style("comments.css")]);

/** @typedef {Pick<ObjectionRow, "kind" | "state" | "about"> & Partial<ObjectionRow>} Wish */

const REASON_MAX = 160; // characters, so that they fit OBJECTION_REASON_BYTES_MAX

/** @param {Wish} each */
const answerable = (each) => may("share") && each.state === "open" && Boolean(each.effect);
/** @param {ObjectionRow[]} rows */
const named = ([first, ...others]) => ({ id: first.id, further: others.map((each) => each.id) });

/** @param {Wish} each @param {Content} value_kind */
function claim_words({ kind, title, value, about, state }, value_kind) {
  const what = el("a", { href: address("dossier", { id: about }) }, foreign(title, 120)),
    right = [el("strong", { class: "value" }, foreign(value, 2048)), value_kind && [" ", el("small", {}, value_kind)]];
  if (kind === "proposal") return sentence("comments.proposes", { value: right });
  // Once it is accepted, the object has the proposed value as its name.
  if (value) return sentence(state === "accepted" ? "comments.corrected" : "comments.disputes.value", { what, value: right });
  return sentence(kind === "dispute" ? "comments.disputes" : "objection." + kind, { what });
}

// --- answering: only those that the page has shown, for others may have come since ---

/** @param {ObjectionRow[]} rows with the same effect @param {Page} page */
async function accept(rows, page) {
  const [{ effect }] = rows,
    things = new Set(rows.map((each) => (effect === "add" ? each.value : each.title)));
  const fields = [
    el("p", { class: "value" }, el("strong", {}, foreign([...things].join(", "), 4000))),
    el("p", {}, t("objection.effect." + effect)),
    effect !== "add" && area(t("objection.accept.reason"), { name: "reason", maxlength: REASON_MAX, rows: 2 }),
    source_fold(),
  ];
  const submit = (/** @type {Values} */ values) => told("objection accept", { ...named(rows), ...values });
  const done = await dialog(t("comments.accept"), fields, t("comments.accept"), submit, {
    kind: effect === "recall" ? "danger" : "main",
  });
  if (!done) return;
  const recalled = (done.recipients ?? []).filter((row) => row.gets === "recall").map((row) => row.agency);
  if (done.left?.length) toast(new Error(t("objection.left", { count: done.left.length }) + " " + done.left[0].why));
  else if (recalled.length > 0) toast(new Error(t("correct.recalled", { agencies: recalled.join(", ") })));
  else toast(t(effect === "recall" ? "objection.recalled" : "comments.accept.done"));
  await page.reload();
}

/** @param {ObjectionRow[]} rows @param {Page} page */
async function decline(rows, page) {
  const reason = area(t("objection.decline.reason"), { name: "reason", required: true, maxlength: REASON_MAX, rows: 2 });
  const submit = (/** @type {Values} */ values) => told("objection decline", { ...named(rows), ...values });
  const which = rows.map((each) => el("li", {}, el("strong", {}, foreign(each.agency, 80)), ": ", claim_words(each, null)));
  const done = await dialog(t("objection.decline"), [el("ul", {}, which), reason, source_fold()], t("objection.decline"), submit);
  if (!done) return;
  toast(done.declined.some((each) => each.untold) ? new Error(t("objection.untold")) : t("objection.told"));
  await page.reload();
}

/** The author's buttons for one. @param {ObjectionRow} each @param {Page} page */
export const answers = (each, page) =>
  answerable(each) && [
    each.effect !== "by-hand" && button(t("comments.accept"), () => accept([each], page), "main"),
    button(t("objection.decline"), () => decline([each], page)),
  ];

/** The author's buttons for several. @param {ObjectionRow[]} rows @param {Page} page */
export function answers_to_all(rows, page) {
  const open = rows.filter(answerable),
    objections = open.filter((each) => each.kind !== "proposal");
  /** @param {string} key @param {ObjectionRow[]} some @param {typeof accept} answer */
  const offer = (key, some, answer) => some.length > 1 && button(t(key, { count: some.length }), () => answer(some, page));
  const having = (/** @type {string} */ effect) => open.filter((each) => each.effect === effect);
  return [
    offer("objection.all.add", having("add"), accept),
    offer("objection.all.recall", having("recall"), accept),
    offer("objection.all.decline", objections, decline),
  ];
}

/** The button for an own comment. @param {string} id @param {string} kind @param {Reload} refresh */
export function take_back(id, kind, refresh) {
  const press = async () => {
    const submit = () => told("recall", { cause: 1, reason: USUAL_REASONS.back, ids: [id] }),
      note = el("p", {}, t("comments.back.note"), kind === "dispute" && [" ", t("objection.back.note")]);
    if (await dialog(t("comments.back"), note, t("comments.back"), submit, { kind: "danger" })) await refresh();
  };
  return button(t("comments.back"), press, "link");
}

// --- showing ---

/** What it says, and what has become of it. @param {Wish} each @param {Content} [value_kind] */
export const standing = (each, value_kind) => [
  el(
    "p",
    {},
    claim_words(each, value_kind),
    each.state === "accepted" && [" ", badge(t("comments.accepted"), "good")],
    each.state === "declined" && [" ", badge(t("objection.declined"), "warn")],
  ),
  each.former_member && el("p", {}, el("strong", {}, t("objection.former"))),
  each.claims && el("p", {}, el("strong", {}, sentence("objection.claims", { value: foreign(each.claims, 128) }))),
  answerable(each) && each.effect === "by-hand" && el("p", {}, el("small", {}, t("objection.by-hand"))),
];

/** @param {ObjectionRow} each @param {Page} page */
export const objection = (each, page) =>
  el(
    "li",
    { class: each.own ? "message ours" : "message", "data-key": each.id },
    el("p", { class: "quiet" }, el("strong", {}, foreign(each.agency, 80)), " · ", when(each.time), " ", tlp(each.tlp)),
    standing(each),
    each.text && el("p", { class: "words" }, foreign(each.text, 1200)),
    each.answer && el("blockquote", {}, foreign(each.author, 80), ": ", foreign(each.answer, 600)),
    answerable(each) && el("div", { class: "buttons" }, answers(each, page)),
    each.own && each.comment && may("share") && el("div", { class: "buttons" }, take_back(each.comment, each.kind, page.reload)),
  );

/** @param {ObjectionRow[]} rows @param {boolean} more @param {Page} page */
const listed = (rows, more, page) =>
  el(
    "div",
    { class: "comments column" },
    el("div", { class: "buttons" }, answers_to_all(rows, page)),
    card(
      el(
        "ul",
        { class: "plain" },
        rows.map((each) => objection(each, page)),
      ),
    ),
    more && empty(t("objection.cut")),
  );

/** Does it still speak against a value that is reported? @param {ObjectionRow} each */
export const stands = (each) => each.kind !== "proposal" && each.state !== "accepted";

/** For the place below a value's verdict. It stays empty if nobody objects. @param {string} value @param {Page} page */
export function objections_to(value, page) {
  const place = el("div", {});
  const fill = (/** @type {ObjectionList} */ { objections, more }) => {
    const rows = objections.filter(stands),
      note = rows.some((each) => !each.own) && el("p", {}, t("objection.note"));
    if (rows.length > 0) put(place, section(t("page.objections"), note, listed(rows, more, page)));
  };
  told("objection list", { about: value }, page.signal).then(fill, (error) => put(place, problem(error)));
  return place;
}

/** @param {Page} page */
export async function show(page) {
  const { objections, more } = await told("objection list", { about: page.fields.about ?? "" }, page.signal);
  put(page.main, head(t("page.objections")), objections.length > 0 ? listed(objections, more, page) : empty(t("objection.none")));
}
