// Inbox: the morning's work. First what waits for somebody and the user's news, then what arrived, by report. Beside it,
// what concerns this agency, and the numbers of all arrivals.
import { told } from "./act.js";
import { ask, asker, matters } from "./ask.js";
import { matter } from "./matter.js";
import { news_load, news_section } from "./news.js";
import { publication_list, publication_search, publications } from "./publications.js";
import { address, badge, date, distance, el, empty, foreign, head, line, problem, put, section, sure, tlp, when } from "./show.js";
import { subjects } from "./subjects.js";
import { joined, kind_name } from "./terms.js";
import { number, sentence, t, t_or } from "./words.js";

/** @typedef {import("./matter.js").Waiting} Waiting */
/** @typedef {Awaited<ReturnType<typeof matters>>} Matters */
/** @typedef {NewsList & {error?: Failure}} News */
/** @typedef {[Today, Matters, [Publications, Subjects] | null, Mesh | false, Backup | false, News]} Answers */
/** @typedef {{key: string, now: number, before: number, kinds: Arrivals[]}} Sender */

const RISING_LEAST = 10; // objects in a period, below which nothing is called rising
const PATIENCE_MS = 500;
const ARRIVED_SHOWN = 12;
const MATTERS_SHOWN = 3; // of one group

// The visit before this one. Reloading the page within an hour is the same visit.
/** @param {User} user */
function last_visit(user) {
  const key = "visit " + user.agency + " " + user.name,
    [before, last] = (localStorage.getItem(key) || "").split(" ").map(Number),
    since = Date.now() - last > 3600e3 ? last : before;
  localStorage.setItem(key, (since || 0) + " " + Date.now());
  return since || Infinity;
}

// --- what waits ---

// Nodes of partners without a link, as matters are shown.
/** @param {Mesh} mesh */
function unlinked({ peers, links }) {
  const reasons = new Map(links.unlinked.map((each) => [each.node, each.cause]));
  const said = (/** @type {MeshNode} */ { agency, node }) => [
    sentence("matter.unlinked", { name: foreign(agency, 80) }),
    reasons.get(node) && [". ", t_or("partners.cause." + reasons.get(node), "")],
  ];
  const link = () => el("a", { href: address("partners") }, t("page.partners"));
  return peers.nodes
    .filter((each) => each.state === "not linked")
    .map((each) => ({ id: "link-" + each.node, kind: "link", said: said(each), tlp: "none", link: link() }));
}

/** @param {Waiting} each */
const asked_by_user = (each) => each.subject === "act" && each.values?.[0] === "user " + asker.user?.name;

// The node sends the matters in the order of their urgency. Each goes into the first group that takes it.
const ABOUT_NODE = ["trust", "certificate", "clock", "agreement", "delivery", "problem", "link"];
/** @type {Record<string, (matter: Waiting) => boolean | undefined>} */
const groups = {
  urgent: (each) => each.urgent,
  partners: (each) => ["request", "permission", "alert", "signature"].includes(each.kind) && !asked_by_user(each),
  node: (each) => ABOUT_NODE.includes(each.kind),
  ours: () => true,
};

// The quarantine has a page for deciding on many entries, so they are one matter here.
/** @param {Waiting[]} rows @param {MatterCounts} counts */
function held_joined(rows, counts) {
  /** @type {Waiting[]} */
  const held = rows.filter((each) => each.kind === "held"),
    said = t("waiting.held", { count: counts.matters_kinds.held });
  const link = el("a", { href: "#quarantine" }, t("settle.open.held"));
  const one = { id: "held", kind: "held", said, tlp: "none", since: held[0]?.since, link };
  return held.length < 2 ? rows : rows.map((each) => (each === held[0] ? one : each)).filter((each) => !held.includes(each));
}

// Only what is urgent comes before the news.
/** @param {Matters} matters @param {Mesh | false} mesh @param {Page} page @param {Content} news */
function waiting({ rows, counts }, mesh, page, news) {
  const unseen = rows.filter((each) => !each.acknowledged_by),
    open = [...held_joined(unseen, counts), ...(mesh ? unlinked(mesh) : [])],
    seen = rows.filter((each) => each.acknowledged_by);
  const list = (/** @type {Waiting[]} */ some) =>
    el(
      "ul",
      { class: "plain matters" },
      some.map((each) => matter(each, page)),
    );
  /** @param {string} key @param {Waiting[]} some */
  const folded = (key, some) =>
    some.length > 0 && el("details", { class: "rest" }, el("summary", {}, t(key, { count: some.length })), list(some));
  const group = (/** @type {string} */ name) => {
    const some = open.filter((each) => Object.keys(groups).find((key) => groups[key](each)) === name),
      most = name === "urgent" ? some.length : MATTERS_SHOWN;
    const title = [t("waiting." + name), el("small", {}, number(some.length))];
    return some.length > 0 && section(title, list(some.slice(0, most)), folded("waiting.more", some.slice(most)));
  };
  return [
    group("urgent"),
    news,
    open.length > 0 ? ["partners", "ours", "node"].map(group) : !news && section(t("waiting"), empty(t("waiting.none"))),
    folded("waiting.seen", seen),
    counts.matters_open > rows.length && empty(t("waiting.cut", { count: counts.matters_open - rows.length })),
  ];
}

// --- what concerns this agency: objects that name something of it, or whose value its logs had shown ---

/** @param {Concern} row */
const concern = (row) =>
  el(
    "li",
    { "data-key": row.id },
    el("a", { href: address("search", { value: row.value }), class: "value" }, line(row.value)),
    el(
      "p",
      { class: "quiet" },
      tlp(row.tlp),
      " ",
      joined(
        [
          foreign(row.agency, 60),
          row.list &&
            (row.list === "this-node"
              ? t("this.node")
              : ["never-block.txt", "constituency"].includes(row.list)
                ? t("concerns.ours")
                : foreign(row.list, 64)),
          row.seen_last ? el("strong", {}, t("seen.here", { when: date(row.seen_last) })) : when(row.since),
        ],
        " · ",
      ),
    ),
  );

/** @param {Today} today */
const concerns = (today) =>
  section(
    t("concerns"),
    today.concerns.length === 0
      ? empty(t(today.counting ? "counting" : "concerns.none"))
      : el("ul", { class: "plain concerns" }, today.concerns.map(concern)),
    today.concerns_more > 0 && el("p", { class: "quiet" }, t("and.more", { count: today.concerns_more })),
  );

// --- all arrivals ---

// For each agency, its objects and their most frequent kinds. Lists, which come without a report, show here.
/** @param {Today} today */
function agencies(today) {
  /** @type {Map<string, Sender>} */
  const found = new Map();
  for (const each of today.sources) {
    const row = found.get(each.agency) || { key: each.agency, now: 0, before: 0, kinds: [] };
    found.set(each.agency, row);
    row.now += each.now;
    row.before += each.before;
    if (each.now > 0 && each.kind !== "relationship") row.kinds.push(each);
  }
  const rows = [...found.values()].filter((row) => row.now > 0).sort((a, b) => b.now - a.now);
  const kinds = (/** @type {Sender} */ row) =>
    row.kinds
      .sort((a, b) => b.now - a.now)
      .slice(0, 3)
      .map((each) => (each.kind === "text" ? t("kind.others") : kind_name(each.kind)) + " " + number(each.now));
  const item = (/** @type {Sender} */ row) =>
    el(
      "li",
      { "data-key": row.key },
      el(
        "p",
        { class: "title" },
        el("a", { href: address("feed", { filter: row.key && `author = "${row.key}"` }) }, foreign(row.key || t("others"), 60)),
        today.before > 0 &&
          row.now >= RISING_LEAST &&
          row.now >= 2 * row.before &&
          badge(t("rising", { before: row.before }), "warn"),
      ),
      el("p", { class: "quiet" }, kinds(row).join(" · ")),
      el("strong", {}, number(row.now)),
    );
  return rows.length > 0 && section(t("new.by"), el("ul", { class: "plain subjects bare" }, rows.slice(0, 12).map(item)));
}

/** @param {[Publications, Subjects]} given @param {Today} today @param {number} since @param {News} news */
function arrivals([{ publications: rows, cursor }, { subjects: reports }], today, since, { news = [] }) {
  const is_news = (/** @type {PublicationRow} */ row) => row.parts === 1 && news.some((each) => each.comment === row.id);
  const recent = rows.filter((row) => Date.parse(row.time) >= Date.parse(today.until) - today.hours * 3600e3 && !is_news(row)),
    concerned = new Map(reports.map((each) => [each.id, each.concerns]));
  return el(
    "section",
    {},
    el("div", { class: "bar" }, el("h2", {}, t("arrived")), publication_search("publications")),
    recent.length > 0 ? publication_list(recent, since, concerned) : empty(t("nothing.new")),
    (cursor !== 0 || recent.length < rows.length) && el("p", {}, el("a", { href: "#publications" }, t("page.publications"))),
  );
}

const arriving = () => el("section", { class: "arriving" }, el("h2", {}, t("arrived")), empty(t("arrived.sorting")));

// --- the page ---

/** @param {Backup} backup */
function backup_age({ backup_at, backup_failing, backup_other_means }) {
  if (!backup_at && backup_other_means) return false;
  const said = backup_at ? t("backup.made", { when: distance(backup_at) }) : t("backup.never");
  return el("p", { class: "quiet" }, said, backup_failing && [" ", badge(t("backup.failing"), "warn")]);
}

/** @param {Answers} answers @param {number} hours @param {number} since @param {Page} page */
function draw([today, open, arrived, mesh, backup, news], hours, since, page) {
  const period = (/** @type {number} */ each) =>
    el("a", { href: address("inbox", { hours: each }), "aria-current": each === hours && "true" }, t("hours." + each));
  return [
    head(
      t("page.inbox"),
      el("span", { class: "quiet" }, today.counting ? t("counting") : t("inbox.sum", { count: today.now, own: today.own_now })),
      el(
        "div",
        { class: "buttons" },
        el("div", { class: "switch", role: "group", "aria-label": t("period") }, [24, 168].map(period)),
      ),
    ),
    el(
      "div",
      { class: "columns inbox" },
      el(
        "div",
        { class: "column" },
        page.user.role === "operator" &&
          mesh &&
          mesh.peers.nodes.every((each) => each.agency === page.user.agency) &&
          empty(t("node.new"), el("a", { href: "#node" }, t("node.steps"))),
        waiting(open, mesh, page, news_section(news, page)),
        arrived ? arrivals(arrived, today, since, news) : arriving(),
      ),
      el("div", { class: "column" }, concerns(today), agencies(today), backup && backup_age(backup)),
    ),
  ];
}

/** @param {Page} page */
export async function show(page) {
  const { main, fields, signal, user, fresh } = page,
    since = last_visit(user),
    hours = Number(fields.hours || (Date.now() - since > 24 * 3600e3 ? 168 : 24)) === 168 ? 168 : 24;
  let arrived = /** @type {{count: number, lists: Promise<[Publications, Subjects]>} | null} */ (null),
    slow = false;
  /** @param {number} [patience] @returns {Promise<Answers>} */
  const load = async (patience) => {
    const [today, open, mesh, backup, news] = await Promise.all([
      ask("today", { hours }, signal),
      matters(signal, { limit: 500 }),
      user.role !== "reader" && ask("mesh", {}, signal),
      user.role !== "reader" && told("backup show", {}, signal),
      news_load(signal),
    ]);
    // Sorting objects into publications reads them, so it is repeated only when their number has changed.
    if (arrived?.count !== today.now) {
      const lists = Promise.all([
        publications({ side: "glance", limit: ARRIVED_SHOWN }, signal),
        subjects({ hours, limit: 20 }, signal),
      ]);
      arrived = { count: today.now, lists };
      sure(arrived).lists.catch(() => (arrived = null));
    }
    const /** @type {Promise<null>} */ late = new Promise((resolve) => patience && setTimeout(resolve, patience, null)),
      lists = await Promise.race([sure(arrived).lists, late]);
    slow = !lists;
    return [today, open, lists, mesh, backup, news];
  };
  // What waits is not held up by a large bundle that has arrived.
  put(main, draw(await load(PATIENCE_MS), hours, since, page));
  if (slow)
    load()
      .then(([today, , lists, , , news]) => arrivals(sure(lists), today, since, news), problem)
      .then((node) => signal.aborted || main.querySelector(".arriving")?.replaceWith(node));
  fresh(load, (answers) => draw(answers, hours, since, page));
}
