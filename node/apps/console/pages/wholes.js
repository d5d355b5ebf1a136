// wholes: passing on, a legal hold and evidence. Each covers a report with its parts, says beforehand which objects these are, and
// then acts on just those. node/engine/sharing/exchange/whole.h says what a whole is.
import { may, reasoned, request, told } from "./act.js";
import { download } from "./files.js";
import { button, choice, dialog, field, toast } from "./forms.js";
import { CONTAINERS } from "./reach.js";
import { badge, card, el, foreign, part_of, person, plain, problem, put, tlp, when } from "./show.js";
import { cut, joined, title_of } from "./terms.js";
import { ruled, t } from "./words.js";

/** @typedef {Pick<Shown, "id" | "whole" | "title" | "author" | "tlp">} Whole */

const NAMED_MOST = 100;
const HOLDS_PIECE = 256; // HOLDS_ASKED_MAX

// A MISP event has no object, so its `id` is that of an attribute.
/** @param {Whole} object */
const named = (object) => ({ id: object.whole ?? object.id, other: object.author });

/** The parts as the user may see them. `parts` leaves out the content of files. @param {Fields} body */
export async function whole_of(body, /** @type {AbortSignal} */ signal) {
  const { documents, done } = await request("whole show", body, signal);
  return { all: documents, parts: documents.filter((each) => !each.content), missing: done[0] };
}

/** @param {{id: string}[]} rows */
const ids = (rows) => rows.map((each) => each.id);
/** @param {Whole} object */
const heading = (object) => el("p", {}, el("strong", {}, foreign(object.title, 160)), " ", object.tlp && tlp(object.tlp));

/** A sentence with the number of parts, which unfolds to their names. @param {string} text @param {WholePart[]} rows */
export function parts_list(text, rows, reasons = false) {
  const line = (/** @type {WholePart} */ row) =>
    el("li", {}, cut(title_of(row), 90), " ", tlp(row.label), reasons && el("small", {}, " ", foreign(ruled(row), 200)));
  const more = rows.length > NAMED_MOST && el("li", {}, t("and.more", { count: rows.length - NAMED_MOST }));
  const list = el("ul", { class: "plain" }, rows.slice(0, NAMED_MOST).map(line), more);
  return rows.length > 0 && el("details", { class: "parts", open: reasons && rows.length <= 5 }, el("summary", {}, text), list);
}

/** @param {string} key @param {WholePart[]} rows */
const counted = (key, rows, values = {}, reasons = false) => parts_list(t(key, { count: rows.length, ...values }), rows, reasons);
/** @param {number} count */
const missing_note = (count) => count > 0 && el("p", { class: "notice" }, t("whole.missing", { count }));

/**
 * Tells what an act has done. What it has left out unannounced stays on the screen.
 * @param {string} text @param {WholeAccount} account
 */
export function account_toast(text, account, announced = 0) {
  const left = account.left_out.slice(0, 3).map((each) => `${plain(each.title, 60)} (${plain(each.reason, 120)})`);
  const unexpected = account.left_count > announced;
  toast(unexpected ? new Error([text, t("whole.left.out", { count: account.left_count }), left.join("; ")].join(" ")) : text);
}

// --- passing on ---

/** @param {Awaited<ReturnType<typeof whole_of>>} given @param {string} how @param {Whole} object @param {string} reader */
function pass_preview({ parts, missing }, how, object, reader) {
  const having = (/** @type {string[]} */ ...states) => parts.filter((each) => states.includes(each.state ?? "")),
    names = { reader: plain(reader, 60), author: plain(object.author, 60) },
    head = parts.find((each) => each.id === named(object).id);
  const stuck = head && !["goes", "known"].includes(head.state ?? "");
  if (head?.state === "refused") return el("p", { class: "problem" }, t("whole.refused", names), " ", foreign(ruled(head), 200));
  if (how === "share" && stuck) return el("p", { class: "problem" }, t("whole.stuck", names));
  const [acted, idle] = how === "share" ? [having("goes"), "whole.nothing.goes"] : [having("needs"), "whole.nothing.asked"];
  return [
    acted.length > 0 ? counted(how === "share" ? "whole.goes" : "whole.asks", acted, names) : el("p", {}, t(idle)),
    counted("whole.known", having("known"), names),
    how === "ask" && [counted("whole.free", having("goes")), counted("whole.asked", having("asked"))],
    counted("whole.left.out", how === "share" ? having("needs", "asked", "refused") : having("refused"), {}, true),
    missing_note(missing),
  ];
}

/**
 * A partner's object goes on if its label or its author allows that. Otherwise the same dialog asks the author.
 * @param {Whole} object
 * @param {Page} page
 * @param {string} [chosen] the recipient
 */
export async function pass_on(object, page, chosen) {
  const { agencies } = await told("reach partners", {}, page.signal),
    others = agencies.filter((each) => each.agency !== object.author).map((each) => [each.agency, plain(each.agency, 80)]);
  if (others.length === 0) throw new Error(t("pass.nobody"));
  const author = plain(object.author, 60),
    ways = [
      ["share", t("pass.now")],
      ["ask", t("pass.ask", { author })],
    ];
  const whom = choice(t("pass.to"), "reader", others, chosen),
    what = choice(t("pass.how"), "how", ways, "share", t("pass.note")),
    reason = field(t("pass.reason"), { name: "reason", maxlength: 200 }),
    status = el("div", { role: "status", class: "fields" });
  const [readers, how] = [whom, what].map((each) => part_of(each, "select"));
  let seen = /** @type {Awaited<ReturnType<typeof whole_of>> | null} */ (null); // the preview in sight
  const draw = () => {
    reason.hidden = how.value !== "ask";
    if (seen) put(status, pass_preview(seen, how.value, object, readers.value));
  };
  // What the node would decide now chooses the action.
  const judge = async () => {
    const reader = readers.value;
    seen = null;
    put(status, el("p", { class: "quiet" }, t("loading")));
    const whole = await whole_of({ ...named(object), readers: [reader] }, page.signal);
    if (reader !== readers.value) return;
    seen = whole;
    how.value = whole.parts.some((each) => ["needs", "asked"].includes(each.state ?? "")) ? "ask" : "share";
    draw();
  };
  readers.addEventListener("change", () => judge().catch((error) => put(status, problem(error))));
  how.addEventListener("change", draw);
  await judge();
  const submit = async (/** @type {Values} */ values) => {
    if (!seen) throw new Error(t("whole.wait"));
    const sent = values.how === "share" ? seen.all.filter((each) => ["goes", "known"].includes(each.state ?? "")) : seen.all,
      head = seen.all.filter((each) => each.id === named(object).id);
    const body = { ...named(object), readers: [values.reader], objects: ids([...head, ...sent]), note: values.reason };
    if (body.objects.length === 0) throw new Error(t("whole.nothing.goes"));
    const account = await told(values.how === "share" ? "whole share" : "whole ask", body),
      refused = values.how === "ask" ? seen.all.filter((each) => each.state === "refused").length : 0;
    const key = account.count === 0 ? "whole.unchanged" : values.how === "share" ? "pass.done" : "pass.asked";
    const left = values.how === "share" ? seen.parts.length - sent.filter((each) => !each.content).length : refused;
    const text = t(key, { count: account.count, reader: plain(values.reader, 60), author });
    return () => account_toast(left > 0 ? text + " " + t("whole.were.left.out", { count: left }) : text, account, refused);
  };
  (await dialog(t("deed.pass"), [heading(object), whom, what, status, reason], t("pass.send"), submit))?.();
}

// --- holds and evidence ---

/** @param {Shown} object @param {Page} page */
export async function hold(object, page) {
  const { all, parts, missing } = await whole_of(named(object), page.signal),
    [held, free] = [true, false].map((wanted) => parts.filter((each) => each.held === wanted));
  if (all.every((each) => each.held)) return toast(t("whole.held", { count: held.length }));
  const fields = [
    heading(object),
    counted("whole.holds", free),
    counted("whole.held", held),
    missing_note(missing),
    el("p", {}, t("hold.note")),
    field(t("hold.order"), { name: "note", required: true, maxlength: 200, autofocus: true }),
  ];
  const submit = (/** @type {Values} */ { note }) => told("whole hold", { ...named(object), objects: ids(all), note });
  const account = await dialog(t("deed.hold"), fields, t("deed.hold"), submit);
  if (!account) return;
  toast(t("hold.done", { count: account.count + account.known }));
  await page.reload();
}

// The digits keep two reports of one name apart.
/** @param {string} id @param {string} title */
const file_name = (id, title) => `${plain(title, 60).replace(/[^\p{L}\p{N}.]+/gu, "-")}-${id.slice(-36, -28)}.evidence.json`;

/** @param {{id: string, other: string}} given @param {string} title */
async function evidence_save({ id, other }, title) {
  const { file, versions, objects, unproved, cut: without } = await reasoned("evidence", { id, author: other });
  download(file_name(id, title), file, "application/json");
  const text = objects > 1 ? t("evidence.whole", { count: objects }) : t("evidence.done", { count: versions }),
    faults = [unproved > 0 && t("evidence.unproved", { count: unproved }), without && t("evidence.parts")].filter(Boolean);
  toast(faults.length > 0 ? new Error([text, ...faults].join(" ")) : text);
}

/** @param {Shown} object @param {Page} page */
export async function evidence(object, page) {
  const save = () => evidence_save(named(object), object.title);
  if (!CONTAINERS.includes(object.type)) return save();
  const { parts, missing } = await whole_of(named(object), page.signal),
    fields = [heading(object), counted("whole.exports", parts), missing_note(missing)];
  await dialog(t("deed.evidence"), fields, t("deed.evidence"), save);
}

/** @param {Hold} row */
export const hold_words = (row) => {
  const share = row.count > 1 && t("hold.share", { held: row.held, count: row.count }),
    about = [share, row.order && foreign(row.order, 80), row.by && person(row.by), when(row.since)];
  return [badge(t(row.held < row.count ? "hold.partly" : "hold.mark"), "warn"), " ", el("small", {}, joined(about, " · "))];
};

/** For the page of an object that has ended: the way to the copies that a hold keeps. @param {string} id @param {Page} page */
export async function kept_evidence(id, page) {
  const [row] = may("evidence") ? (await told("whole holds", { objects: [id] }, page.signal)).holds : [],
    press = () => evidence_save({ id, other: "" }, title_of({ type: id.split("--")[0] })),
    save = el("div", { class: "buttons" }, button(t("deed.evidence"), press));
  return row && card(el("p", { class: "hold" }, hold_words(row)), el("p", {}, t("hold.kept")), save);
}

// The objects of one page are asked for together.
/** @type {{id: string, node: HTMLElement}[]} */
let waiting = [];
/** @param {AbortSignal} signal */
async function holds_show(signal) {
  const places = waiting;
  waiting = [];
  for (let at = 0; at < places.length; at += HOLDS_PIECE) {
    const piece = places.slice(at, at + HOLDS_PIECE),
      { holds } = await told("whole holds", { objects: ids(piece) }, signal);
    for (const { id, node } of piece) {
      const row = holds.find((each) => each.id === id);
      if (!row) continue;
      put(node, hold_words(row));
      node.hidden = false;
    }
  }
}

/** Shows a legal hold on the object or its parts; hidden if there is none. @param {Shown} object @param {Page} page */
export function hold_mark(object, page) {
  const node = el("p", { class: "hold", hidden: true });
  if (waiting.push({ id: named(object).id, node }) === 1) queueMicrotask(() => holds_show(page.signal).catch(() => {}));
  return node;
}
