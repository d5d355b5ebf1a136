// Inbox: the morning's work. First what waits for somebody, then what arrived, by report. Beside it, what concerns this agency,
// and the numbers of all arrivals.
import "./inbox.words.js";
import { ask, matters } from "./ask.js";
import { matter } from "./matter.js";
import { address, badge, date, el, empty, foreign, head, line, picture, put, section, svg, table, tlp, when } from "./show.js";
import { subject_list, subjects } from "./subjects.js";
import { joined, kind_name } from "./terms.js";
import { locale, number, sentence, t } from "./words.js";

const RISING_LEAST = 10; // objects in a period, below which nothing is called rising
const MATTERS_SHOWN = 8;

// The visit before this one. Reloading the page within an hour is the same visit.
function last_visit(user) {
  const key = "visit " + user.agency + " " + user.name,
    [before, last] = (localStorage.getItem(key) || "").split(" ").map(Number),
    since = Date.now() - last > 3600e3 ? last : before;
  localStorage.setItem(key, (since || 0) + " " + Date.now());
  return since || Infinity;
}

// --- what waits ---

// Nodes of partners without a link, as matters are shown.
function unlinked({ peers, links }) {
  const reasons = new Map(links.unlinked.map((each) => [each.node, each.why]));
  const said = ({ agency, node }) => [
    sentence("matter.unlinked", { name: foreign(agency, 80) }),
    reasons.get(node) && [": ", el("span", { lang: "en" }, foreign(reasons.get(node), 400))],
  ];
  const link = () => el("a", { href: address("partners") }, t("page.partners"));
  return peers.nodes
    .filter((each) => each.state === "not linked")
    .map((each) => ({ id: "link-" + each.node, kind: "link", said: said(each), tlp: "none", link: link() }));
}

function waiting({ rows, counts }, mesh, page) {
  const open = [...rows.filter((each) => !each.acknowledged_by), ...(mesh ? unlinked(mesh) : [])],
    seen = rows.filter((each) => each.acknowledged_by);
  const list = (some) =>
    el(
      "ul",
      { class: "plain matters" },
      some.map((each) => matter(each, page)),
    );
  const folded = (key, some) =>
    some.length > 0 && el("details", { class: "rest" }, el("summary", {}, t(key, { count: some.length })), list(some));
  return section(
    [t("waiting"), open.length > 0 && el("small", {}, number(open.length))],
    open.length > 0 ? list(open.slice(0, MATTERS_SHOWN)) : empty(t("waiting.none")),
    folded("waiting.more", open.slice(MATTERS_SHOWN)),
    folded("waiting.seen", seen),
    counts.matters_open > rows.length && empty(t("waiting.cut", { count: counts.matters_open - rows.length })),
  );
}

// --- what concerns this agency: objects that name something of it, or whose value its logs had shown ---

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
          row.list && (row.list === "this-node" ? t("this.node") : foreign(row.list, 64)),
          row.seen_last ? el("strong", {}, t("seen.here", { when: date(row.seen_last) })) : when(row.since),
        ],
        " · ",
      ),
    ),
  );

const concerns = (today) =>
  section(
    t("concerns"),
    today.concerns.length === 0 ? empty(t("concerns.none")) : el("ul", { class: "plain concerns" }, today.concerns.map(concern)),
    today.concerns_more > 0 && el("p", { class: "quiet" }, t("and.more", { count: today.concerns_more })),
  );

// --- all arrivals ---

// For each agency, its objects and their most frequent kinds. Lists, which come without a report, show here.
function agencies(today) {
  const found = new Map();
  for (const each of today.sources) {
    const row = found.get(each.agency) || { key: each.agency, now: 0, before: 0, kinds: [] };
    found.set(each.agency, row);
    row.now += each.now;
    row.before += each.before;
    if (each.now > 0) row.kinds.push(each);
  }
  const rows = [...found.values()].filter((row) => row.now > 0).sort((a, b) => b.now - a.now);
  const kinds = (row) =>
    row.kinds
      .sort((a, b) => b.now - a.now)
      .slice(0, 3)
      .map((each) => kind_name(each.kind) + " " + number(each.now));
  const item = (row) =>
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

// Both periods as bars; the earlier one is pale.
function chart(today) {
  const step = (2 * today.hours * 3600e3) / today.received.length,
    first = Date.parse(today.until) - today.received.length * step,
    rows = today.received.map((count, at) => ({ count, at: first + at * step }));
  const most = Math.max(...today.received),
    unit = 10 ** Math.floor(Math.log10(most)),
    scale = Math.ceil(most / unit) * unit;
  if (most === 0) return null;
  const bar = ({ count, at }, place) => {
    const high = count === 0 ? 0 : Math.max(1.5, (72 * count) / scale);
    const props = { class: place < rows.length / 2 ? "before" : "now", x: place * 6 + 1, y: 88 - high, width: 4.5, height: high };
    return svg("rect", props, svg("title", {}, new Date(at).toLocaleString(locale) + ": " + number(count)));
  };
  const drawing = svg(
    "svg",
    { class: "chart", viewBox: "0 0 290 106", role: "img", "aria-label": t("chart", { count: today.now, before: today.before }) },
    svg("text", { x: 0, y: 11 }, t("chart.scale." + today.hours, { count: scale })),
    svg("path", { d: "M0 16H290M0 88.5H290M144.5 88V93" }),
    rows.map(bar),
    svg("text", { x: 0, y: 103 }, t("period.before")),
    svg("text", { x: 290, y: 103, "text-anchor": "end" }, t("period.last." + today.hours)),
  );
  const columns = [
    { head: t("time"), cell: (row) => when(row.at) },
    { head: t("objects"), cell: (row) => number(row.count), class: "number" },
  ];
  return picture(
    t("new.when"),
    drawing,
    table(
      t("new.when"),
      columns,
      rows.filter((row) => row.count > 0),
    ),
  );
}

// --- the page ---

function draw([today, open, arrived, mesh], hours, since, page) {
  const period = (each) =>
    el("a", { href: address("inbox", { hours: each }), "aria-current": each === hours && "true" }, t("hours." + each));
  const none =
    today.now > 0
      ? empty(t("arrived.loose", { count: today.now }), el("a", { href: "#feed" }, t("arrived.feed")))
      : empty(t("nothing.new"), el("a", { href: "#dossiers" }, t("arrived.earlier")));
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
        waiting(open, mesh, page),
        section(t("arrived"), arrived.subjects.length > 0 ? subject_list(arrived, { hours, limit: 20 }, page.signal, since) : none),
      ),
      el("div", { class: "column" }, concerns(today), agencies(today), chart(today)),
    ),
  ];
}

/** @param {import("./app.js").Page} page */
export async function show(page) {
  const { main, fields, signal, user, fresh } = page,
    since = last_visit(user),
    hours = Number(fields.hours || (Date.now() - since > 24 * 3600e3 ? 168 : 24)) === 168 ? 168 : 24;
  const load = () =>
    Promise.all([
      ask("today", { hours }, signal),
      matters(signal, { limit: 500 }),
      subjects({ hours, limit: 20 }, signal),
      user.role !== "reader" && ask("mesh", {}, signal),
    ]);
  put(main, draw(await load(), hours, since, page));
  fresh(load, (answers) => draw(answers, hours, since, page));
}
