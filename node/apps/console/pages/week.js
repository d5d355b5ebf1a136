// The week: one page for a director, which prints on A4. The field `back` goes so many weeks into the past; `figure` and `agency`
// open what stands behind a figure of that week.
import { told } from "./act.js";
import { bars } from "./bars.js";
import { button, progress } from "./forms.js";
import { address, el, empty, foreign, head, line, put, section, table, tlp, when } from "./show.js";
import { link_to, long_table, patiently } from "./terms.js";
import { locale, number, t, t_or } from "./words.js";

/** @typedef {Inquiry & WeekSum & {hours: number}} Answered */

const WEEKS = 6,
  WEEK_MS = 7 * 86400e3,
  CONCERNS_SHOWN = 6,
  PARTNERS_SHOWN = 8,
  LISTED_MOST = 5000;
const FIGURES = ["concerns", "blocked", "seen-here", "published", "seen-there", "hours"];
const ANSWERS = ["answered", "answered-us", "hours"]; // the figures that come from the list of requests

const days = new Intl.DateTimeFormat(locale, { day: "numeric", month: "long", year: "numeric" });
const short = new Intl.DateTimeFormat(locale, { day: "numeric", month: "numeric" });
// A week is seven whole days; the latest ends tonight.
/** @param {number} back */
const end_of = (back) => new Date().setHours(24, 0, 0, 0) - back * WEEK_MS;
/** @param {number} back */
const period = (back) => days.formatRange(end_of(back) - WEEK_MS + 7200e3, end_of(back) - 7200e3); // clocks change by an hour

// --- counting ---

/** @param {Fields} body @param {AbortSignal} signal */
async function* steps(body, signal) {
  for (let before = 0, more = true; more; more = before !== 0) {
    const answer = await patiently(() => told("week", { ...body, before }, signal));
    before = answer.cursor;
    yield answer;
  }
}

// The requests that were answered, each with its figure, its week and the hours that it took. Null: the user may not list requests.
/** @param {number} back @param {Page} page */
async function answers(back, page) {
  if (page.user.role === "reader") return null;
  const { requests, count } = await told("request list", {}, page.signal);
  const rows = requests
    .filter((row) => ["answered", "partly-answered"].includes(row.state))
    .map((row) => ({
      ...row,
      figure: row.incoming ? "answered" : "answered-us",
      week: Math.floor((end_of(back) - 1 - Date.parse(row.changed)) / WEEK_MS),
      hours: Math.max(0, Date.parse(row.changed) - Date.parse(row.asked)) / 3600e3,
      count: 1,
    }));
  return { rows, missing: count - requests.length };
}

/** @param {number} back @param {string} figure @param {string} agency @param {number} most @param {AbortSignal} signal */
async function listed(back, figure, agency, most, signal) {
  const /** @type {WeekObject[]} */ objects = [],
    body = { until_ms: end_of(back), weeks: 1, sightings: figure.startsWith("seen"), figure, agency };
  for await (const answer of steps(body, signal)) if (objects.push(...answer.objects) > most) break;
  return objects;
}

/** @param {number[]} numbers */
function median(numbers) {
  const sorted = [...numbers].sort((a, b) => a - b),
    middle = (sorted.length - 1) / 2;
  return sorted.length === 0 ? null : (sorted[Math.floor(middle)] + sorted[Math.ceil(middle)]) / 2;
}

/** @param {WeekSum[]} sums @param {string} figure @param {number} week */
function value_of(sums, figure, week, agency = "") {
  /** @param {string} name */
  const of = (name) => sums.filter((each) => each.figure === name && each.week === week && (!agency || each.agency === agency));
  return figure === "hours"
    ? median(of("answered").map((each) => each.hours ?? 0))
    : of(figure).reduce((sum, each) => sum + each.count, 0);
}

/** @param {number} hours */
function duration(hours) {
  const [unit, count] = hours < 1 ? ["minute", Math.max(1, hours * 60)] : hours < 48 ? ["hour", hours] : ["day", hours / 24];
  return new Intl.NumberFormat(locale, { style: "unit", unit, maximumFractionDigits: count < 10 ? 1 : 0 }).format(count);
}
/** @param {string} figure @param {number | null} value */
const text_of = (figure, value) => (value === null ? "–" : figure === "hours" ? duration(value) : number(value));

// --- the summary ---

/** @param {string} figure @param {(number | null)[]} values @param {number} back */
function chart(figure, values, back) {
  const weeks = values.map((value, week) => ({
    value,
    text: text_of(figure, value),
    label: short.format(end_of(back + week) - 7200e3),
    title: period(back + week) + ": " + text_of(figure, value),
    href: address("week", { back: back + week, figure }),
    now: week === 0,
  }));
  return bars(weeks.reverse());
}

/** @param {string} figure @param {WeekSum[]} sums @param {number} back */
function tile(figure, sums, back) {
  const values = Array.from({ length: WEEKS }, (_, week) => value_of(sums, figure, week));
  return el(
    "div",
    { class: "card figure", "data-figure": figure },
    el(
      "a",
      { href: address("week", { back, figure }) },
      el("strong", {}, text_of(figure, values[0])),
      el("span", {}, t("week." + figure, { count: values[0] })),
    ),
    el("small", {}, t("week.before", { value: text_of(figure, values[1]) })),
    chart(figure, values, back),
  );
}

/** @param {string} title @param {string[]} figures @param {WeekSum[]} sums @param {number} back @param {string} own */
function partners(title, figures, sums, back, own) {
  /** @param {string} agency */
  const total = (agency) => figures.reduce((sum, figure) => sum + (value_of(sums, figure, 0, agency) ?? 0), 0);
  const names = [...new Set(sums.map((each) => each.agency))].filter((agency) => agency !== own && total(agency) > 0);
  const cell = (/** @type {string} */ figure) => (/** @type {string} */ agency) => {
    const count = value_of(sums, figure, 0, agency);
    return count ? el("a", { href: address("week", { back, figure, agency }) }, number(count)) : "–";
  };
  /** @type {Columns<string>} */
  const columns = [
    { head: t("agency"), cell: (agency) => foreign(agency, 60), class: "name" },
    ...figures.map((figure) => ({ head: t("week.column." + figure), cell: cell(figure), class: "number" })),
  ];
  names.sort((a, b) => total(b) - total(a) || a.localeCompare(b));
  return section(title, names.length > 0 ? long_table(title, columns, names, PARTNERS_SHOWN) : empty(t("week.nobody")));
}

/** @type {Columns<WeekObject>} */
const object_columns = [
  { head: t("week.object"), cell: (row) => link_to({ ...row, value: row.valued ? row.title : "" }, 90) },
  { head: t("agency"), cell: (row) => foreign(row.agency, 60), class: "name" },
  { head: t("act.label"), cell: (row) => tlp(row.tlp), class: "tight" },
  { head: t("time"), cell: (row) => when(row.at), class: "tight" },
];

/** @param {Page} page @param {number} back */
async function summary(page, back) {
  const { main, signal, user } = page,
    bar = progress(t("week.counting"), signal),
    /** @type {WeekSum[]} */
    sums = [];
  /** @param {number} weeks @param {string} key */
  const move = (weeks, key) => el("a", { href: address("week", { back: back + weeks || "" }) }, t(key));
  const buttons = el("div", { class: "buttons" }, move(1, "week.earlier"), back > 0 && move(-1, "week.later"));
  put(main, head(t("page.week"), el("span", { class: "quiet" }, foreign(user.agency, 60), " · ", period(back)), buttons), bar.node);
  try {
    for (const sightings of [false, true])
      for await (const answer of steps({ until_ms: end_of(back), weeks: WEEKS, sightings }, bar.signal)) sums.push(...answer.sums);
  } catch (thrown) {
    const error = /** @type {Failure} */ (thrown);
    if (error.name !== "AbortError" || signal.aborted) throw error;
    return bar.node.replaceWith(empty(t("cancelled")));
  }
  const [answered, concerns] = await Promise.all([answers(back, page), listed(back, "concerns", "", CONCERNS_SHOWN, signal)]);
  const known = (/** @type {string[]} */ figures) => figures.filter((figure) => answered || !ANSWERS.includes(figure)),
    more = (value_of(sums, "concerns", 0) ?? 0) - CONCERNS_SHOWN;
  sums.push(...(answered?.rows ?? []));
  buttons.append(button(t("week.print"), () => print(), "main"));
  put(
    main,
    main.firstChild,
    el(
      "div",
      { class: "week-figures" },
      known(FIGURES).map((figure) => tile(figure, sums, back)),
    ),
    section(
      t("week.what.concerned"),
      concerns.length > 0 ? table(t("week.concerns"), object_columns, concerns.slice(0, CONCERNS_SHOWN)) : empty(t("week.calm")),
      more > 0 && el("a", { href: address("week", { back, figure: "concerns" }) }, t("and.more", { count: more })),
    ),
    el(
      "div",
      { class: "week-partners" },
      partners(t("week.helped.us"), known(["blocked", "seen-here", "answered-us"]), sums, back, user.agency),
      partners(t("week.we.helped"), known(["seen-there", "answered"]), sums, back, user.agency),
    ),
    answered && answered.missing > 0 && el("p", { class: "notice" }, t("week.missing", { count: answered.missing })),
    // The sums come from all that the reader may see, so the sheet has the reader's label.
    el("p", { class: "quiet note" }, tlp(user.label), " ", t("week.note")),
  );
}

// --- behind a figure ---

/** @type {Columns<Answered>} */
const request_columns = [
  {
    head: t("page.requests"),
    cell: (row) => el("a", { href: address("requests", { id: row.id }) }, line(row.text || row.about || row.kind)),
    class: "week-question",
  },
  { head: t("agency"), cell: (row) => foreign(row.agency, 60), class: "name" },
  { head: t("week.took"), cell: (row) => duration(row.hours), by: (row) => row.hours, class: "number" },
  { head: t("time"), cell: (row) => when(row.changed), class: "tight" },
];

/** @param {Page} page @param {number} back */
async function behind(page, back) {
  const { figure, agency = "" } = page.fields,
    title = t_or("week." + figure, t("page.week"));
  const fits = (/** @type {Answered} */ row) =>
    row.week === 0 && row.figure === (figure === "hours" ? "answered" : figure) && (!agency || row.agency === agency);
  const requests = ANSWERS.includes(figure) && ((await answers(back, page))?.rows.filter(fits) ?? []),
    objects = requests ? [] : await listed(back, figure, agency, LISTED_MOST, page.signal),
    rows = requests || objects;
  const count = t(rows.length > LISTED_MOST ? "week.rows.least" : "week.rows", { count: rows.length });
  put(
    page.main,
    el("p", {}, el("a", { href: address("week", { back: back || "" }) }, t("page.week"), ": ", period(back))),
    head(title[0].toUpperCase() + title.slice(1), el("span", { class: "quiet" }, agency && [foreign(agency, 60), " · "], count)),
    rows.length > 0 &&
      (requests ? long_table(title, request_columns, requests, 100) : long_table(title, object_columns, objects, 100)),
  );
}

/** @param {Page} page */
export function show(page) {
  const back = Math.min(Math.max(0, Math.floor(Number(page.fields.back)) || 0), 520);
  return page.fields.figure ? behind(page, back) : summary(page, back);
}
