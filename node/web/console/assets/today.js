// Today: what waits for somebody, what concerns this agency, what is new and what rises.
import "./today.words.js";
import { ask, asker, matters as waiting } from "./ask.js";
import { date, distance, el, empty, foreign, line, section, svg, table, tlp, when } from "./show.js";
import { locale, number, t } from "./words.js";

const LEAST = 10; // objects in a period, below which nothing is called rising

const change = (now, before) => {
  if (before === 0) return now === 0 ? "" : t("new");
  const percent = Math.round((100 * (now - before)) / before);
  return percent === 0 ? "±0 %" : (percent > 0 ? "+" : "−") + number(Math.abs(percent)) + " %";
};

const figure = (value, label, note, href) =>
  el(href ? "a" : "div", { class: "figure", href }, el("strong", {}, number(value)), el("span", {}, label), el("small", {}, note));

// Both periods as bars: the one before is pale.
function chart(today) {
  const sums = today.received.map((each, at) => each + today.own[at]),
    most = Math.max(1, ...sums),
    half = sums.length / 2;
  const step = (2 * today.hours * 3600e3) / sums.length,
    first = Date.parse(today.until) - sums.length * step;
  const bars = sums.map((sum, at) => {
    const high = sum === 0 ? 0 : Math.max(1.5, (88 * sum) / most),
      own = sum === 0 ? 0 : (high * today.own[at]) / sum,
      x = at * 10 + 1;
    const title = svg("title", {});
    title.textContent = new Date(first + at * step).toLocaleString(locale) + ": " + number(sum);
    return svg(
      "g",
      { class: at < half ? "before" : "now" },
      title,
      svg("rect", { class: "space", x: at * 10, y: 0, width: 10, height: 90 }),
      svg("rect", { x, y: 90 - high, width: 8, height: high - own }),
      svg("rect", { class: "own", x, y: 90 - own, width: 8, height: own }),
    );
  });
  const picture = svg(
    "svg",
    {
      viewBox: "0 0 480 91",
      preserveAspectRatio: "none",
      role: "img",
      "aria-label": t("chart", { count: today.now + today.own_now, before: today.before + today.own_before }),
    },
    bars,
    svg("path", { d: "M0 90.5H480" }),
  );
  return el(
    "figure",
    { class: "chart" },
    picture,
    el(
      "figcaption",
      {},
      el("span", {}, when(first)),
      el("span", { class: "wide" }, t("period.before")),
      el("span", {}, when(first + half * step)),
      el("span", { class: "wide" }, t("period.now")),
      el("span", {}, t("now")),
    ),
  );
}

function sources(today) {
  const rows = today.sources
    .filter((each) => each.now > 0)
    .slice(0, 12)
    .map((each) => ({ ...each, key: each.agency + " " + each.kind }));
  if (rows.length === 0) return empty(today.counting ? t("counting") : t("nothing.new"));
  return table(
    t("new.by"),
    [
      {
        head: t("agency"),
        cell: (row) =>
          el("a", { href: "#feed?filter=" + encodeURIComponent('author = "' + row.agency + '"') }, line(row.agency || t("others"))),
      },
      { head: t("kind"), cell: (row) => foreign(row.kind), class: "tight" },
      { head: t("objects"), cell: (row) => number(row.now), class: "number" },
      { head: t("change"), cell: (row) => change(row.now, row.before), class: "number quiet wide" },
    ],
    rows,
  );
}

function rising(today) {
  const rows = (today.before > 0 ? today.sources : [])
    .filter((each) => each.now >= LEAST && each.now >= 2 * each.before)
    .sort((a, b) => b.now / (b.before + 1) - a.now / (a.before + 1))
    .slice(0, 6)
    .map((each) => ({ ...each, key: each.agency + " " + each.kind }));
  if (rows.length === 0) return empty(t("rising.none", { count: LEAST }));
  return table(
    t("rising"),
    [
      { head: t("agency"), cell: (row) => line(row.agency || t("others")) },
      { head: t("kind"), cell: (row) => foreign(row.kind), class: "tight" },
      { head: t("period.before"), cell: (row) => number(row.before), class: "number" },
      { head: t("period.now"), cell: (row) => el("strong", {}, number(row.now)), class: "number" },
    ],
    rows,
  );
}

// Objects that name something of this agency, or whose value its logs had shown.
const concern = (row) =>
  el(
    "li",
    { class: row.seen_last ? "matter urgent" : "matter", "data-key": row.id },
    el("p", {}, el("a", { href: "#search?value=" + encodeURIComponent(row.value) }, line(row.value))),
    el(
      "p",
      { class: "quiet" },
      tlp(row.tlp),
      " ",
      foreign(row.agency, 60),
      row.seen_last ? [" · ", el("strong", { title: row.seen }, t("seen.here", { when: date(row.seen_last) }))] : null,
      row.list ? [" · ", row.list === "this-node" ? t("this.node") : foreign(row.list, 64)] : null,
      row.seen_last ? null : [" · ", when(row.since)],
    ),
  );

function concerns(today) {
  if (today.concerns.length === 0) return empty(t("concerns.none"));
  return el(
    "div",
    {},
    el("ul", { class: "plain matters" }, today.concerns.map(concern)),
    today.concerns_more > 0 ? el("p", { class: "quiet" }, t("concerns.more", { count: today.concerns_more })) : null,
  );
}

const kind = (word) => (t("matter." + word).startsWith("matter.") ? word : t("matter." + word));

export const matter = (each) =>
  el(
    "li",
    { class: each.urgent ? "matter urgent" : each.due ? "matter due" : "matter", "data-key": each.id },
    el("p", {}, foreign(each.cause, 240)),
    el(
      "p",
      { class: "quiet" },
      each.tlp !== "none" && each.tlp !== "TLP:NONE" ? [tlp(each.tlp), " "] : null,
      kind(each.kind),
      each.deadline
        ? [" · ", el("strong", {}, t("due", { when: distance(each.deadline) }))]
        : each.since
          ? [" · ", when(each.since)]
          : null,
    ),
  );

const list = (rows, none) => (rows.length === 0 ? empty(none) : el("ul", { class: "plain matters" }, rows.map(matter)));

// Nodes of partners without a link, as matters are shown.
function unlinked({ peers, links }) {
  const reasons = new Map(links.unlinked.map((each) => [each.node, each.why]));
  return peers.nodes
    .filter((each) => each.state === "not linked")
    .map((each) => ({
      id: each.node,
      kind: t("node.not linked"),
      cause: each.agency + ": " + (reasons.get(each.node) || t("node.not linked")),
      tlp: "none",
    }));
}

function draw(hours, today, matters, mesh) {
  const rows = matters.rows,
    known = rows.filter((each) => ["problem", "clock", "certificate", "delivery", "trust"].includes(each.kind));
  const missing = mesh ? unlinked(mesh) : [],
    problems = [...known, ...missing];
  // Such a matter is already listed among what concerns this agency.
  const told = (each) => each.kind === "seen" && Date.parse(each.since) >= Date.parse(today.until) - hours * 3600e3;
  const work = rows.filter((each) => !problems.includes(each) && !told(each)),
    ours = today.concerns.length + today.concerns_more;
  const total = today.now + today.own_now,
    pressing = matters.counts.matters_urgent + matters.counts.matters_due;
  return [
    el(
      "div",
      { class: "head" },
      el("h1", { tabindex: "-1" }, t("page.today")),
      el(
        "div",
        { class: "switch", role: "group", "aria-label": t("period") },
        [24, 168].map((each) =>
          el("a", { href: "#today?hours=" + each, "aria-current": each === hours ? "true" : null }, t("hours." + each)),
        ),
      ),
      today.counting ? el("span", { class: "quiet", role: "status" }, t("counting")) : null,
    ),
    el(
      "div",
      { class: "figures" },
      figure(
        today.now,
        t("received"),
        [change(today.now, today.before) || t("as.before"), " · ", t("published", { count: today.own_now })],
        "#feed",
      ),
      figure(ours, t("figure.concerns"), ours === 0 ? t("concerns.none") : t("concerns.some")),
      figure(
        matters.counts.matters_open - matters.counts.matters_acknowledged,
        t("figure.waiting"),
        pressing === 0 ? t("urgent.none") : t("urgent.count", { count: pressing }),
        "#work",
      ),
      figure(
        problems.length,
        t("figure.problems"),
        problems.length === 0 ? t("problems.none") : t("problems.some"),
        missing.length > 0 ? "#mesh" : null,
      ),
    ),
    el(
      "div",
      { class: "columns today" },
      el(
        "div",
        { class: "column" },
        section(
          t("waiting"),
          list(work.slice(0, 6), t("waiting.none")),
          work.length > 6 ? el("a", { href: "#work" }, t("all", { count: work.length })) : null,
        ),
        section(t("concerns"), concerns(today)),
        section(t("problems"), list(problems.slice(0, 6), t("problems.none"))),
      ),
      el(
        "div",
        { class: "column" },
        section(t("new.when"), total + today.before + today.own_before === 0 ? empty(t("nothing.new")) : chart(today)),
        section(t("new.by"), sources(today)),
        section(t("rising"), rising(today)),
      ),
    ),
  ];
}

export async function show({ main, fields, signal, tell, fresh }) {
  const hours = Number(fields.hours) === 168 ? 168 : 24;
  const load = () =>
    Promise.all([ask("today", { hours }, signal), waiting(signal), asker.role === "reader" ? null : ask("mesh", {}, signal)]);
  main.replaceChildren(...draw(hours, ...(await load())));
  tell("today", hours === 24 ? null : "--hours", hours === 24 ? null : hours);
  fresh(load, (values) => draw(hours, ...values));
}
