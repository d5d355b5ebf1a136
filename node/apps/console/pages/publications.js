// Publications: what was sent or received together, as one row and one page. As a page, it lists what arrived; the fields `id` and
// `author` show one publication. sent.js shows this agency's own with the same parts.
import { may, told } from "./act.js";
import { comments } from "./comments.js";
import { correct, recall, whole_recall } from "./deeds.js";
import { button } from "./forms.js";
import { publication_reach } from "./reach.js";
import { address, badge, el, empty, foreign, head, person, put, section, table, tlp, when } from "./show.js";
import { cut, joined, kind_label, title_of, type_name } from "./terms.js";
import { number, t } from "./words.js";

const ROWS = 20,
  PARTS = 100;

/** @param {PublicationRow} row */
const is_file = ({ types }) =>
  types.some((each) => each.type === "file" && each.count === 1) &&
  types.every((each) => ["file", "artifact", "relationship"].includes(each.type));
/** @param {Pick<PublicationRow, "types">} row */
const is_notification = ({ types }) => types.length === 1 && types[0].type === "x-comity-findings";
/** @param {PublicationRow} row */
function name_of(row) {
  if (row.parts > 0) return title_of({ title: row.heading, type: row.types[0].type });
  // A recall erases the title too.
  return row.recalled && row.published > 0 ? t("sent.recalled", { count: row.published, id: row.id.slice(0, 8) }) : t("sent.gone");
}

/** @param {Pick<PublicationRow, "types">} row */
export const is_alert = ({ types }) => types.some((each) => each.type === "x-comity-alert");

// A MISP event's dossier merges its attributes, and so would count its indicators differently.
/** @param {PublicationRow} row */
function contents({ parts, types, cover, rough }) {
  if (is_notification({ types })) return [t("matter.findings")];
  if (rough) return [t("publication.rough", { count: parts - (parts % 1000) })];
  /** @param {string} type */
  const of = (type) => (cover.startsWith("x-misp-event") ? 0 : (types.find((each) => each.type === type)?.count ?? 0));
  return [
    parts > of("indicator") && (parts === 1 ? type_name(types[0].type) : t("publication.objects", { count: parts })),
    of("indicator") > 0 && t("count.indicators", { count: of("indicator") }),
    of("attack-pattern") > 0 && t("count.techniques", { count: of("attack-pattern") }),
  ];
}

/** @param {PublicationRow} row */
function audience(row) {
  if (!row.own) return foreign(row.author, 60);
  if (row.group) return [t("group"), " ", foreign(row.group, 60)];
  return row.to_all ? t("publication.to.all") : row.to.length > 0 && [t("publication.to"), " ", foreign(row.to.join(", "), 120)];
}

/** @param {PublicationRow} row */
function place_of(row) {
  if (is_notification(row) && !row.recalled) return address("notifications", { id: row.id, from: row.author });
  return row.own ? address("sent", { id: row.id }) : address("publications", { id: row.id, author: row.author });
}

// `concerns` says for a report's id how many of its objects concern this agency.
/** @param {PublicationRow} row @param {number} since @param {Map<string, number> | undefined} concerns */
function item(row, since, concerns) {
  const count = concerns?.get(row.cover) ?? 0,
    others = !row.cover && !row.rough && row.parts > 1 && !is_file(row) && !is_notification(row);
  // A report or a single object is read in its dossier, which leads on to the whole publication.
  const read = row.cover || (row.parts === 1 && row.id),
    href = !row.own && read ? address("dossier", { id: read }) : place_of(row);
  return el(
    "li",
    { "data-key": row.id },
    el(
      "p",
      { class: "title" },
      el("a", { href }, cut(name_of(row), 200)),
      others && el("span", { class: "quiet" }, t("and.more", { count: row.parts - 1 })),
      Date.parse(row.time) > since && badge(t("new"), "info"),
      is_alert(row) && row.parts > 1 && badge(type_name("x-comity-alert")),
      row.recalled && badge(t("publication.recalled"), "warn"),
      count > 0 && badge(t("count.concerns", { count }), "bad"),
    ),
    el("p", { class: "quiet" }, tlp(row.label), " ", joined([audience(row), ...contents(row)], " · ")),
    el("span", { class: "quiet" }, when(row.time)),
  );
}

/** @param {{side: string, words?: string, before?: number, limit?: number}} asked @param {AbortSignal} signal */
export const publications = (asked, signal) => told("publication list", { limit: ROWS, ...asked }, signal);

/** @param {PublicationRow[]} rows @param {number} since later ones are marked as new @param {Map<string, number>} [concerns] */
export const publication_list = (rows, since = Infinity, concerns = undefined) =>
  el(
    "ul",
    { class: "plain subjects" },
    rows.map((row) => item(row, since, concerns)),
  );

/** A field that searches the publications of this page. @param {string} name of the page @param {string} words */
export function publication_search(name, words = "") {
  const input = el("input", {
    type: "search",
    value: words,
    "aria-label": t("publication.find"),
    placeholder: t("publication.find"),
  });
  const onsubmit = (/** @type {Event} */ event) => {
    event.preventDefault();
    location.hash = address(name, { words: input.value.trim() });
  };
  return el("form", { class: "filter", onsubmit }, input, el("button", {}, t("publication.search")));
}

/** The newest publications with the page's `words`, and a button for older ones. @param {string} side @param {Page} page */
export async function publication_pages(side, page, /** @type {Content} */ none) {
  const node = el("div", { class: "long" }),
    { words = "" } = page.fields,
    /** @type {PublicationRow[]} */
    rows = [];
  const more = async (/** @type {number} */ before) => {
    const answer = await publications({ side, words, before }, page.signal),
      known = rows.length;
    rows.push(...answer.publications);
    put(
      node,
      rows.length > 0 ? publication_list(rows) : words ? empty(t("publication.unfound")) : none,
      answer.cursor !== 0 && button(t("subjects.older"), () => more(answer.cursor)),
    );
    if (before) node.querySelectorAll("a")[known]?.focus();
  };
  await more(0);
  return node;
}

// --- one publication ---

/** @param {Publication} whole @param {Values} asked @param {Page} page */
function parts(whole, asked, page) {
  const node = el("div", { class: "long" }),
    rows = [...whole.objects],
    acts = whole.own && may("share");
  /** @param {PublicationPart} part */
  const object = (part) => ({ ...part, title: title_of({ title: part.heading, type: part.type }), author: whole.author });
  /** @param {PublicationPart} part */
  const link = (part) => el("a", { href: address(whole.own ? "sent" : "dossier", { id: part.id }) }, cut(object(part).title, 120));
  const buttons = (/** @type {PublicationPart} */ part) => [
    button(t("deed.correct"), () => correct(object(part), page), "link"),
    button(t("deed.recall"), () => recall(object(part), page), "link"),
  ];
  /** @type {Columns<PublicationPart>} */
  const columns = [
    { head: t("publication.part"), cell: link },
    { head: t("kind"), cell: (part) => kind_label(part), class: "tight" },
    { head: t("act.label"), cell: (part) => tlp(part.label), class: "tight" },
    acts && { head: el("span", { class: "unseen" }, t("act.actions")), cell: buttons, class: "tight actions" },
  ];
  const more = async () => {
    rows.push(...(await told("publication show", { ...asked, offset: rows.length, limit: 10 * PARTS }, page.signal)).objects);
    draw();
  };
  const left = () => whole.parts - rows.length;
  const draw = () =>
    put(
      node,
      table(t("publication.parts"), columns, rows),
      left() > 0 && button(t("rows.more", { count: Math.min(left(), 10 * PARTS), left: left() }), more),
    );
  draw();
  return rows.length > 0 && section([t("publication.parts"), el("small", {}, number(whole.parts))], node);
}

// A publication is no object, so its report or event stands for it, or else its first part.
/** @param {Publication} whole @param {Page} page */
function talk_of(whole, page) {
  const all = whole.objects.map(({ id, heading }) => ({ id, title: heading, author: whole.author })),
    covered = /^(report|x-misp-event)--/.test(whole.cover),
    subject = covered ? { id: whole.cover, title: whole.heading, author: whole.author } : all[0];
  return whole.parts > 0 && subject && comments([subject], page, all);
}

/** @param {Page} page its field `id` names the publication, or one of its objects */
export async function publication_page(page) {
  const asked = { id: page.fields.id, author: page.fields.author ?? "" },
    whole = await told("publication show", { ...asked, limit: PARTS }, page.signal);
  const buttons = [
    whole.cover && el("a", { href: address("dossier", { id: whole.cover }) }, t("publication.read")),
    whole.own && whole.parts > 0 && may("share") && button(t("publication.recall"), () => whole_recall(whole, page), "danger"),
  ];
  const about = [audience(whole), when(whole.time), whole.by && person(whole.by), ...contents(whole)];
  put(
    page.main,
    el(
      "div",
      { class: "title" },
      el(
        "p",
        { class: "eyebrow" },
        el("a", { href: whole.own ? "#sent" : "#publications" }, t(whole.own ? "page.sent" : "page.publications")),
      ),
      head(
        foreign(name_of(whole), 200),
        whole.recalled && badge(t("publication.recalled"), "warn"),
        el("div", { class: "buttons" }, buttons),
      ),
      el("p", { class: "quiet" }, tlp(whole.label), " ", joined(about, " · ")),
      whole.recalled && whole.parts === 0 && el("p", {}, t("publication.erased")),
      whole.cover && el("p", { class: "quiet" }, t("count.rule")),
    ),
    whole.own && page.user.role !== "reader" && publication_reach(asked.id, page.signal),
    await talk_of(whole, page),
    parts(whole, asked, page),
  );
}

/** @param {Page} page */
export async function show(page) {
  if (page.fields.id) return publication_page(page);
  const list = await publication_pages("received", page, empty(t("publication.none")));
  put(page.main, head(t("page.publications")), publication_search("publications", page.fields.words), list);
}
