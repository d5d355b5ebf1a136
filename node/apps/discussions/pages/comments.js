// comments: what agencies say to each other about an object or a request, and the form to comment, propose or dispute. A page shows
// it with `await comments([subject], page)`. A comment is plain text: no Markdown and no links.
import { may, told } from "./act.js";
import { area, button, choice, dialog, field, toast } from "./forms.js";
import { answers, answers_to_all, objection, standing, stands, take_back } from "./objections.js";
import { source_fold } from "./own_source.js";
import { address, badge, card, el, empty, foreign, part_of, person, plain, problem, put, style, tlp, when } from "./show.js";
import { is_kept, kind_label } from "./terms.js";
import { mark_read, unread } from "./unread.js";
import { number, sentence, t } from "./words.js";

await Promise.all([style("act.css"), style("comments.css")]);

/** @typedef {{id: string, author?: string, title?: string}} Subject a request has only its id */

const PARTS_MAX = 5000;
const TEXT_MAX = 2000; // characters, so that they fit COMMENT_TEXT_BYTES_MAX

/** @param {Subject} subject */
const type_of = (subject) => (subject.id.includes("--") ? subject.id.split("--")[0] : "request");

// --- writing ---

/** Why a comment for all readers goes to the author alone. @param {CommentHearers} answer */
const alone_words = ({ alone_agency: who, alone_reason: reason }) =>
  t(who ? "comments.alone.member" : "comments.alone", { who: plain(who, 80), reason: plain(reason) });

/** @param {CommentPlan} plan @param {Page} page */
function readers_words({ to, readers = [], unpinned = 0 }, page) {
  const who = el("strong", {}, foreign(to, 80));
  return [
    el("p", {}, to === page.user.agency ? t("comments.readers.own") : sentence("comments.readers.learn", { who })),
    el("details", {}, el("summary", {}, t("comments.readers.list", { count: readers.length })), foreign(readers.join(", "), 4000)),
    unpinned > 0 && el("p", {}, t("comments.readers.unpinned", { count: unpinned })),
  ];
}

/** @param {CommentPlan} plan @param {Page} page */
function plan_words(plan, page) {
  const { to, via, refused, tlp: label } = plan;
  if (refused) return problem({ message: t("comments.refused") + " " + refused });
  const who = el("strong", {}, foreign(to, 80));
  return [
    plan.alone_rule && el("p", {}, el("strong", {}, alone_words(plan))),
    plan.readers?.length ? readers_words(plan, page) : el("p", {}, to ? sentence("comments.learns", { who }) : t("comments.stays")),
    to && via && el("p", {}, sentence("comments.via", { who: foreign(via, 80) })),
    el("p", { class: "quiet" }, tlp(label), " ", t("comments.terms")),
  ];
}

/** @param {CommentRow} each */
const quoted = (each) => el("blockquote", {}, foreign(each.agency, 80), ": ", foreign(each.text, 200));

/**
 * Resolves to the node's answer, or to undefined.
 * @param {"comment" | "reply" | "propose" | "dispute"} kind @param {Subject[]} subjects to choose from @param {Page} page
 * @param {CommentRow} [answered] by a reply @param {string} looked_up the value that a dispute is about
 */
async function write(kind, subjects, page, answered, looked_up = "") {
  const several = new Set(subjects.map((each) => each.author)).size > 1,
    name = (/** @type {Subject} */ each) => (several ? plain(each.author, 40) + ": " : "") + plain(each.title, 100);
  const options = subjects.map((each, at) => [String(at), name(each)]),
    which = subjects.length > 1 && choice(t("comments.which." + (kind === "dispute" ? "value" : "object")), "which", options);
  const ways = [
    ["author", ""],
    ["readers", ""],
    ["inside", t("comments.inside")],
  ];
  const whom = choice(t("comments.to"), "to", ways),
    way = part_of(whom, "select"),
    outcome = el("div", { class: "outcome", role: "status" });
  const body = () => {
    const { id, author = "" } = subjects[which ? Number(part_of(which, "select").value) : 0];
    return { id, author, disputes: kind === "dispute", inside: way.value === "inside", readers: way.value === "readers" };
  };
  // The form cannot be sent before it has said who gets the comment.
  let planned = /** @type {string | null} */ (null);
  const plan = async () => {
    const asked = body(),
      outward = await told("comment plan", { ...asked, inside: false, readers: false }, page.signal),
      answer = asked.inside || asked.readers ? await told("comment plan", asked, page.signal) : outward;
    if (JSON.stringify(asked) !== JSON.stringify(body())) return;
    planned = JSON.stringify(asked);
    const [author, readers, inside] = way.options;
    author.text = outward.to ? plain(outward.to, 80) : t("comments.inside");
    readers.text = t("comments.readers", { group: plain(outward.group, 64) });
    readers.hidden = !outward.group;
    inside.hidden = !outward.to;
    whom.hidden = readers.hidden && inside.hidden && !asked.readers;
    const differs = answered && outward.group && !asked.inside && asked.readers !== (answered.readers === "passed");
    const reminder = differs && el("p", {}, el("strong", {}, t("comments.reply." + (asked.readers ? "wider" : "narrower"))));
    put(outcome, reminder, plan_words(answer, page));
  };
  for (const each of [which, whom].filter(Boolean))
    each.addEventListener("change", () => plan().catch((error) => put(outcome, problem(error))));
  await plan();
  const value = { name: "value", class: "value", required: kind === "propose", autocapitalize: "none", spellcheck: "false" };
  const verdicts = ["", "yes", "no"].map((word) => [word, word ? t("objection.harmless." + word) : "–"]),
    harmless = choice(t("objection.harmless"), "harmless", verdicts, "", t("objection.unblocks"));
  const fields = [
    answered && quoted(answered),
    which || (subjects[0].title && el("p", {}, el("strong", {}, foreign(subjects[0].title, 160)))),
    ["propose", "dispute"].includes(kind) && field(t("comments.value." + kind), value, t("comments.value.note")),
    area(t("comments.text"), { name: "text", required: true, maxlength: TEXT_MAX }),
    whom,
    kind === "dispute" && harmless,
    source_fold(),
    outcome,
  ].filter(Boolean);
  const submit = (/** @type {Values} */ values) => {
    if (planned !== JSON.stringify(body())) throw new Error(t("comments.wait"));
    const words = { text: values.text.replaceAll("\r\n", "\n"), value: (values.value ?? "").trim() };
    if (kind === "dispute" && !values.harmless && !words.value) throw new Error(t("objection.harmless"));
    // An indicator with one value is named by it.
    const meant = looked_up || subjects[which ? Number(part_of(which, "select").value) : 0].title || "?",
      said = values.harmless === "yes" ? { unblock: true, harmless: meant } : { keeps: values.harmless === "no" };
    return told("comment add", { ...body(), ...words, ...said, own_source: values.own_source });
  };
  const done = await dialog(t("comments." + kind), fields, t("comments.send"), submit);
  if (done?.alone_rule) toast(new Error(alone_words(done)));
  else if (done?.readers?.length) toast(t("comments.sent.readers"));
  else if (done) toast(done.to ? t("comments.sent", { who: plain(done.to, 80) }) : t("comments.kept"));
  return done;
}

/** For an object in a list. Its comments are in its dossier. @param {Subject} object @param {Page} page */
export function comment_button(object, page) {
  const press = async () => {
    if (await write("comment", [object], page)) location.hash = address("dossier", { id: object.id, comments: 1 });
  };
  return may("share") && !location.hash.startsWith("#dossier") && button(t("comments.comment"), press);
}

/** For a value's page. @param {Subject[]} indicators of partners @param {string} value @param {Page} page */
export const dispute_button = (indicators, value, page) =>
  button(t("comments.dispute"), async () => (await write("dispute", indicators, page, undefined, value)) && page.reload());

// --- reading ---

/** @param {CommentRow} each */
const subject_link = (each) => el("a", { href: address("dossier", { id: each.about }) }, foreign(each.title, 120));

/**
 * @param {CommentRow} each @param {{here: boolean, wish?: ObjectionRow, answered?: CommentRow}} known its object is the page's;
 *   it objects or proposes; it is a reply
 * @param {Page} page @param {Reload} refresh
 */
function comment(each, { here, wish, answered }, page, refresh) {
  const words = ["dispute", "proposal"].includes(each.kind)
    ? standing(wish ?? { ...each, state: each.accepted ? "accepted" : "unknown" }, each.value_kind && kind_label(each))
    : !here && el("p", {}, sentence("comments.about", { what: subject_link(each) }));
  const reply = async () => (await write("reply", [{ id: each.id, author: each.agency }], page, each)) && refresh();
  return el(
    "li",
    { class: each.own ? "message ours" : "message", "data-key": each.id },
    el(
      "p",
      { class: "quiet" },
      el("strong", {}, each.by ? person(each.by) : foreign(each.agency, 80)),
      each.own && each.to && each.readers !== "passed" && [" → ", foreign(each.to, 80)],
      [" · ", when(each.time), " ", tlp(each.tlp), " "],
      !each.to && badge(t("comments.inside")),
      each.readers && badge(t("comments.fate." + each.readers), each.readers === "passed" ? "info" : "warn"),
    ),
    answered && quoted(answered),
    words,
    each.earlier && el("p", {}, badge(t("comments.earlier"), "warn")),
    el("p", { class: "words" }, foreign(each.text, 1200)),
    may("share") &&
      el(
        "div",
        { class: "buttons" },
        wish && answers(wish, page),
        button(t("comments.reply"), reply, "link"),
        each.own && take_back(each.id, each.kind, each.kind === "dispute" ? page.reload : refresh),
      ),
  );
}

/** @param {string} id of an own object @param {Reload} refresh */
async function close(id, refresh) {
  const note = el("p", {}, t("comments.close.note"));
  if (await dialog(t("comments.close"), note, t("comments.close"), () => told("comment close", { name: id }))) await refresh();
}

/** @param {Subject[]} subjects @param {Subject[]} parts @param {Page} page @param {Reload} refresh */
function offers(subjects, parts, page, refresh) {
  const theirs = (/** @type {Subject} */ each) => each.author !== page.user.agency && !is_kept(each),
    of_type = (/** @type {Subject[]} */ list, /** @type {string[]} */ ...types) =>
      list.filter((each) => theirs(each) && types.includes(type_of(each)));
  /** @param {Parameters<typeof write>[0]} kind @param {Subject[]} some */
  const offer = (kind, some) =>
    some.length > 0 && button(t("comments." + kind), async () => (await write(kind, some, page)) && refresh());
  return [
    offer("comment", subjects),
    offer("propose", of_type(subjects, "report", "x-misp-event", "indicator", "observed-data")),
    offer("dispute", of_type([...subjects, ...parts.filter((part) => !subjects.some((each) => each.id === part.id))], "indicator")),
  ];
}

/**
 * The section with the comments on `subjects` and their `parts`. Its member `ids` has those of the comments, and
 * `objections` counts those that stand.
 * @param {Subject[]} subjects @param {Page} page @param {Subject[]} parts
 */
export async function comments(subjects, page, parts = []) {
  const node = Object.assign(el("section", { class: "comments" }), { ids: new Set(), objections: 0 }),
    [{ id, author = "" }, ...others] = subjects;
  const asked = { id, author, parts: [...others, ...parts].slice(0, PARTS_MAX).map((each) => each.id) };
  /** @param {CommentRow} each */
  const here = (each) => type_of(subjects[0]) === "request" || subjects.some((subject) => subject.id === each.about);
  const refresh = async () => {
    const { comments: rows, more, passing } = await told("comment list", asked, page.signal);
    const { objections } = await told("objection list", { about: id, further: asked.parts }, page.signal);
    const wishes = new Map(objections.map((each) => [each.comment, each]));
    const earlier = (/** @type {CommentRow} */ each) => rows.find((other) => other.id === each.replies_to);
    const list = [
      ...objections.filter((each) => !each.comment).map((each) => objection(each, page)),
      ...rows.map((each) => comment(each, { here: here(each), wish: wishes.get(each.id), answered: earlier(each) }, page, refresh)),
    ];
    node.objections = objections.filter(stands).length;
    node.ids = new Set(rows.map((each) => each.id));
    node.hidden = list.length === 0 && !may("share");
    put(
      node,
      el(
        "div",
        { class: "bar" },
        el("h2", {}, t("comments.title"), " ", rows.length > 0 && el("small", {}, number(rows.length))),
        may("share") && el("div", { class: "buttons" }, answers_to_all(objections, page), offers(subjects, parts, page, refresh)),
      ),
      passing &&
        el(
          "p",
          { class: "quiet" },
          t("comments.passing." + passing),
          " ",
          passing === "passed" && may("share") && button(t("comments.close"), () => close(id, refresh), "link"),
        ),
      more && empty(t("comments.cut")),
      list.length > 0 && card(el("ul", { class: "plain" }, list)),
    );
    if (unread() > 0) mark_read([...node.ids]).catch(() => {});
  };
  await refresh().catch((error) => {
    if (error.name === "AbortError" || error.status === 401) throw error;
    put(node, el("h2", {}, t("comments.title")), problem(error));
  });
  // A link from the news leads here, once the page stands.
  if (page.fields.comments) {
    const watcher = new ResizeObserver(() => node.isConnected && (watcher.disconnect(), node.scrollIntoView()));
    watcher.observe(node);
  }
  return node;
}
