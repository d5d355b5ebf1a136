// timeline: what happened to a value, in a lane for each agency and one for the own logs, above the score as it decays.
import { el, foreign, picture, sure, svg, svg_text, when } from "./show.js";
import { long_table } from "./terms.js";
import { locale, number, t } from "./words.js";

/** @typedef {{at: number, until: number, what: string, agency: string, count: number}} Moment */
/** @typedef {{at: number, until: number, points: number}} Score */

const DAY = 86400e3,
  LANE = 42,
  SCORE = 64,
  LEFT = 10,
  RIGHT = 30;
const AHEAD = 30 * DAY; // the scores end so long after now, by the node's clock
const LANES_MOST = 12; // the table has all

// Each kind of event has a shape of its own, so that colour is not needed.
/** @type {Values} */
const shapes = {
  reported: "M-5 0a5 5 0 1 0 10 0a5 5 0 1 0-10 0",
  updated: "M-3.5 0a3.5 3.5 0 1 0 7 0a3.5 3.5 0 1 0-7 0",
  mentioned: "M-4.5 0a4.5 4.5 0 1 0 9 0a4.5 4.5 0 1 0-9 0",
  revoked: "M-4.5-4.5l9 9m0-9l-9 9",
  harmless: "M-5 0l3.5 4l6.5-8",
  seen: "M0-6l6 6l-6 6l-6-6z",
  "false-positive": "M0-6l6 11h-12z",
  expired: "M0-6v12",
  logs: "M-4.5-4.5h9v9h-9z",
};
/** @param {string} what @param {number} x @param {number} y @param {...Content} more */
const mark = (what, x, y, ...more) =>
  svg("path", { class: "event " + what, d: shapes[what], transform: `translate(${x} ${y})` }, more);
/** @param {Moment} event */
const told = (event) =>
  t("event." + event.what) + (event.count > 1 && event.what !== "logs" ? " " + number(event.count) + "×" : "");

// Whole days, months or years, as many as fit.
/** @param {number} first @param {number} last @param {number} most */
function ticks(first, last, most) {
  const days = (last - first) / DAY / most,
    months = days <= 14 ? 0 : [1, 2, 3, 6, 12, 24, 60].find((each) => 30 * each >= days) || 12 * Math.ceil(days / 365),
    step = [1, 2, 7, 14].find((each) => each >= days) ?? 14,
    at = new Date(first),
    found = [];
  const format = new Intl.DateTimeFormat(locale, {
    day: months ? undefined : "numeric",
    month: months < 12 ? "short" : undefined,
    year: months ? "numeric" : undefined,
  });
  at.setHours(0, 0, 0, 0);
  if (months) at.setMonth(months >= 12 ? 0 : at.getMonth(), 1);
  for (; +at <= last; months ? at.setMonth(at.getMonth() + months) : at.setDate(at.getDate() + step))
    if (+at >= first) found.push({ at: +at, text: format.format(at) });
  return found;
}

/** @param {string} name @param {Moment[]} events @param {number} y @param {(at: number) => number} x @param {number} end */
function lane(name, events, y, x, end) {
  const span = (/** @type {Moment} */ event) =>
    event.until && svg("line", { class: "span " + event.what, x1: x(event.at), x2: x(Math.min(event.until, end)), y1: y, y2: y });
  return [
    svg("line", { class: "grid", x1: LEFT, x2: x(end), y1: y, y2: y }),
    svg_text({ x: LEFT, y: y - 12, class: "name" }, name, 40),
    events.map(span),
    events.map((event) =>
      mark(event.what, x(event.at), y, svg("title", {}, told(event) + ", " + new Date(event.at).toLocaleString(locale))),
    ),
  ];
}

/** @param {Score[]} scores @param {number} top @param {(at: number) => number} x @param {number} now @param {number} end */
function curve(scores, top, x, now, end) {
  const y = (/** @type {number} */ points) => top + SCORE - (SCORE * points) / 100,
    line = (/** @type {Score[]} */ part) =>
      "M" + part.map((each) => x(each.at).toFixed(1) + " " + y(each.points).toFixed(1)).join("L");
  const past = scores.filter((each) => each.at <= now),
    today = past.at(-1);
  return [
    svg("text", { x: LEFT, y: top - 8, class: "name" }, t("timeline.score")),
    [0, 50, 100].map((points) => [
      svg("line", { class: "grid", x1: LEFT, x2: x(end), y1: y(points), y2: y(points) }),
      svg("text", { x: x(end) + 5, y: y(points) + 4, class: "below" }, points),
    ]),
    svg("path", { class: "area", d: line(scores) + `V${y(0)}H${x(scores[0].at)}z` }),
    svg("path", { class: "score", d: line(past) }),
    svg("path", { class: "score ahead", d: line(scores.slice(past.length - 1)) }),
    svg("circle", { class: "today", cx: x(now), cy: y(sure(today).points), r: 3.5 }),
  ];
}

/** @param {Moment[]} events @param {Score[]} scores @param {number} width */
function draw(events, scores, width) {
  const end = sure(scores.at(-1)).at,
    now = end - AHEAD,
    begin = Math.min(events.find((each) => each.at > 0)?.at ?? now, now - 3 * DAY),
    first = begin - (end - begin) * 0.03,
    x = (/** @type {number} */ at) =>
      LEFT + ((width - LEFT - RIGHT) * (Math.min(Math.max(at, first), end) - first)) / (end - first);
  /** @type {Map<string, Moment[]>} */
  const lanes = new Map();
  for (const event of events) {
    const name = event.what === "logs" ? t("timeline.logs") : event.agency;
    lanes.set(name, [...(lanes.get(name) || []), event]);
  }
  const names = [...lanes.keys()].slice(0, LANES_MOST),
    top = 22 + names.length * LANE + 24,
    bottom = top + SCORE;
  return svg(
    "svg",
    { class: "timeline", width, height: bottom + 22, role: "img", "aria-label": t("timeline.label", { count: events.length }) },
    ticks(first, end, width / 90).map((each) => [
      svg("line", { class: "grid", x1: x(each.at), x2: x(each.at), y1: bottom, y2: bottom + 5 }),
      x(each.at) > 28 && svg("text", { x: x(each.at), y: bottom + 18, class: "below", "text-anchor": "middle" }, each.text),
    ]),
    svg("line", { class: "now", x1: x(now), x2: x(now), y1: 15, y2: bottom }),
    svg("text", { x: x(now), y: 10, class: "below", "text-anchor": "middle" }, t("now")),
    names.map((name, at) => lane(name, sure(lanes.get(name)), 44 + at * LANE, x, end)),
    curve(scores, top, x, now, end),
  );
}

/** @param {Value} value */
export function timeline(value) {
  /**
   * @template {{at: string, until?: string}} Row @param {Row} row
   * @returns {Omit<Row, "at" | "until"> & {at: number, until: number}}
   */
  const timed = (row) => ({ ...row, at: Date.parse(row.at) || 0, until: Date.parse(row.until ?? "") || 0 });
  const events = value.events.map(timed).sort((a, b) => a.at - b.at),
    scores = value.scores.map(timed);
  if (events.length < 2 || scores.length === 0) return null;
  const end = sure(scores.at(-1)).at,
    now = end - AHEAD,
    place = el("div", { class: "fitted" });
  let width = 0;
  new ResizeObserver(() => {
    if (place.clientWidth === 0 || place.clientWidth === width) return;
    width = place.clientWidth;
    requestAnimationFrame(() => place.replaceChildren(draw(events, scores, width)));
  }).observe(place);
  const key = (/** @type {string} */ what) =>
    el("li", {}, svg("svg", { width: 14, height: 14, "aria-hidden": "true" }, mark(what, 7, 7)), t("event." + what));
  const legend = el(
    "ul",
    { class: "plain legend" },
    [...new Set(events.map((each) => each.what))].map(key),
    el("li", {}, t("timeline.ahead")),
  );
  const points = scores.filter((each) => each.at === now || each.at === end || each === scores[0]);
  /** @type {Columns<Moment | Score>} */
  const columns = [
    { head: t("time"), cell: (row) => when(row.at), class: "tight" },
    { head: t("agency"), cell: (row) => "agency" in row && row.agency && foreign(row.agency, 60) },
    { head: t("timeline.event"), cell: (row) => ("what" in row ? told(row) : t("timeline.points", { count: row.points })) },
    { head: t("timeline.until"), cell: (row) => row.until > 0 && when(row.until), class: "tight" },
  ];
  const rows = [...events, ...points].sort((a, b) => a.at - b.at);
  const cut = value.events_cut && el("p", { class: "notice" }, t("timeline.cut"));
  return picture(t("timeline"), el("div", {}, place, legend, cut), long_table(t("timeline"), columns, rows));
}
