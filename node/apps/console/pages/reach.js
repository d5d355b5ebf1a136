// reach: who has an object. One picture serves before sending, after it and during a recall; what was sent and what may be sent
// are shown apart. Who has a value is asked of a community.
import { may, request, told } from "./act.js";
import { ask, asker } from "./ask.js";
import { button, toast } from "./forms.js";
import { address, badge, el, empty, facts, foreign, line, picture, plain, problem, put } from "./show.js";
import { style, sure, svg, table, when } from "./show.js";
import { is_kept } from "./terms.js";
import { has, ruled, t } from "./words.js";

await style("act.css");

/**
 * @typedef {object} Row one agency
 * @property {string} agency
 * @property {string} state a key of STATES
 * @property {string} [detail]
 * @property {boolean} [may] what the policy says now; unknown after a recall
 * @property {string} [erased]
 * @property {string} [rule]
 * @property {string} [reason]
 */

// For each state: its tone, the line that leads to it, how many of the four steps are done, and "was it sent?".
/** @type {Record<string, [string, string, number, string]>} */
const STATES = {
  refused: ["bad", "stopped", 0, "no"],
  "not reached": ["bad", "solid", 1, "yes"],
  "refuses us": ["bad", "solid", 1, "yes"],
  "revoked: may still have it": ["bad", "solid", 1, "yes"],
  "not pinned: may still have it": ["bad", "solid", 1, "yes"],
  "guest: fetched it, and was removed": ["bad", "solid", 1, "yes"],
  "guest: fetched it, and has moved to another node": ["bad", "solid", 1, "yes"],
  "guest: known only at the node that served it": ["warn", "solid", 1, "yes"],
  "guest: deletion waits": ["warn", "solid", 2, "yes"],
  "guest: fetched the deletion; cannot confirm": ["warn", "dashed", 3, "yes"],
  "new node: may still have it": ["warn", "solid", 1, "yes"],
  "erased: its reader may still have it": ["warn", "dashed", 3, "yes"],
  "kept: court order": ["warn", "solid", 2, "yes"],
  "kept: another publication": ["warn", "solid", 2, "yes"],
  withdrawn: ["warn", "dashed", 2, "yes"],
  author: ["", "solid", 0, "author"],
  via: ["", "solid", 0, "author"],
  planned: ["info", "dashed", 0, "not.yet"],
  blocked: ["warn", "none", 0, "no"],
  waits: ["warn", "dashed", 0, "not.yet"],
  seen: ["good", "solid", 3, "yes"],
  received: ["good", "solid", 2, "yes"],
  sent: ["info", "solid", 1, "yes"],
  passed: ["warn", "dashed", 0, "no"],
  erased: ["good", "dashed", 4, "yes"],
  "guest: never fetched": ["good", "none", 0, "no"],
  unknown: ["", "none", 0, "unknown"],
  unchosen: ["", "none", 0, "no"],
  unsent: ["", "none", 0, "no"],
  "nothing recalled": ["warn", "solid", 1, "yes"],
};
const ORDER = Object.keys(STATES),
  STEPS = ["sent", "received", "seen", "erased"],
  ROWS_MAX = 24,
  QUIET_MAX = 4; // agencies that have nothing to do with the object; more of them become one row

/** The types that stand for a whole publication. */
export const CONTAINERS = ["report", "grouping", "x-misp-event"];

const PAUSE_MS_MAX = 600000;

/** @param {string} state */
const rank = (state) => (ORDER.includes(state) ? ORDER.indexOf(state) : 1);
/** @param {string} state */
const style_of = (state) => STATES[state] ?? STATES["not reached"];
/** @param {string} state */
const state_text = (state) => (has("reach." + state) ? t("reach." + state) : state);

// --- rows from the node's answers ---

/**
 * Before sending. An agency is refused if it is refused any of the kinds of objects.
 * @param {PlannedReach[]} answers of "reach planned"
 * @param {boolean} goes does the dry run let any object go?
 * @returns {Row[]}
 */
export function planned_rows(answers, goes) {
  return answers[0].agencies.map((first, at) => {
    const each = answers.map((answer) => answer.agencies[at]).find((one) => one && !one.may) ?? first;
    const state = !each.chosen
      ? answers[0].hidden
        ? "unknown"
        : "unchosen"
      : !each.may
        ? "refused"
        : goes
          ? "planned"
          : "blocked";
    return { ...each, state, detail: state === "planned" && !each.linked ? t("reach.offline") : "" };
  });
}

/**
 * An agency has erased an object once all its nodes have, so its row has the worst state among them.
 * @param {Api["Receipt"][]} receipts
 * @returns {Row[]}
 */
export function recall_rows(receipts) {
  /** @type {Map<string, Row>} */
  const rows = new Map();
  for (const each of receipts) {
    const known = rows.get(each.agency);
    if (each.agency !== sure(asker.user).agency && (!known || rank(each.state) < rank(known.state)))
      rows.set(each.agency, { ...each, detail: each.through ? t("reach.through", { agency: plain(each.through, 60) }) : "" });
  }
  return [...rows.values()];
}

/** @param {Recipient} each @param {boolean} own */
function stored_row(each, own) {
  const row = (/** @type {string} */ state, detail = "") => ({
    ...each,
    state,
    detail: [each.sent_label, detail].filter(Boolean).join(" · "),
  });
  if (each.rule === "kept.self") return { ...row("unsent"), may: true, reason: "" }; // it has a button for that
  if (["author", "via", "waits"].includes(each.sent)) return row(each.sent);
  if (each.seen || each.sightings > 0)
    return row("seen", each.seen ? t("reach.seen.person") : t("reach.sightings", { count: each.sightings }));
  if (each.arrival === "refuses us") return row("refuses us");
  if (each.sent === "yes") {
    const why_not = each.linked || each.arrival === "not yet" ? "reach.unconfirmed" : "reach.unlinked";
    return each.received ? row("received") : row("sent", own ? t(why_not) : "");
  }
  if (each.passed_by) return row("passed", t("reach.passed.by", { agency: plain(each.passed_by, 60) }));
  return each.sent === "no" ? row("unsent") : row("unknown", t(own ? "reach.unknown.own" : "reach.unknown.foreign"));
}

/** @param {ObjectReach} answer of "reach object" @returns {Row[]} */
export function object_rows(answer) {
  const rows = new Map(recall_rows(answer.receipts ?? []).map((row) => [row.agency, row]));
  for (const each of answer.agencies ?? []) {
    const recalled = rows.get(each.agency),
      row = stored_row(each, Boolean(answer.own));
    rows.set(each.agency, recalled && each.sent !== "yes" && each.sent !== "waits" ? { ...row, ...recalled } : row);
  }
  return [...rows.values()];
}

/** @param {Api["PublicationRecipient"]} each */
const sent_state = (each) =>
  each.seen ? "seen" : each.received ? "received" : each.arrival === "refuses us" ? "refuses us" : "sent";

/** @param {Api["PublicationRecipient"]} given */
function reader_detail({ through, state, linked, received }) {
  if (through) return t(state === "passed" ? "reach.passed.by" : "reach.through", { agency: plain(through, 60) });
  return linked || received || state === "erased" ? "" : t("reach.no.link");
}

/** @param {Publication} whole an answer of "publication show" @returns {Row[]} */
export const reader_rows = (whole) =>
  whole.readers.map((each) => ({
    ...each,
    state: each.state !== "sent" ? each.state : sent_state(each),
    detail: reader_detail(each),
  }));

// --- the picture ---

/** @param {Row} row */
const may_text = (row) => (row.may === undefined || row.state === "author" ? "" : row.may ? t("reach.may") : t("reach.may.not"));

// Rows beyond the room of the picture are bundled by their state. The table has them all.
/** @param {Row[]} rows */
function bundled(rows) {
  const quiet = rows.filter((row) => style_of(row.state)[1] === "none" && row.state !== "blocked"),
    single = rows.filter((row) => quiet.length <= QUIET_MAX || !quiet.includes(row)).slice(0, ROWS_MAX);
  /** @type {Map<string, {state: string, may?: boolean, count: number}>} */
  const bundles = new Map();
  for (const row of rows.filter((each) => !single.includes(each))) {
    const key = row.state + row.may;
    bundles.set(key, { state: row.state, may: row.may, count: (bundles.get(key)?.count ?? 0) + 1 });
  }
  return [...single, ...[...bundles.values()].map((each) => ({ ...each, agency: t("reach.others", { count: each.count }) }))];
}

// The lines lead to the rows as the browser has laid them out. In a narrow picture the source stands above them.
/** @param {HTMLElement} place @param {Element} source @param {Element} list @param {Row[]} rows */
function fan_draw(place, source, list, rows) {
  const box = place.getBoundingClientRect(),
    from = source.getBoundingClientRect();
  const above = from.bottom <= box.top + 1,
    start = above ? 7 : from.top + from.height / 2 - box.top,
    x = box.width - 12;
  const lines = rows.map((row, at) => {
    const [tone, kind] = style_of(row.state),
      y = list.children[at].getBoundingClientRect().top - box.top + 20;
    const cross = svg("path", { d: `M${x - 6} ${y - 6}l12 12m0 -12l-12 12` }),
      way = above ? `M7 7V${y - 12}Q7 ${y} ${x - 8} ${y}` : `M7 ${start}C${x / 2} ${start} ${x / 2} ${y} ${x - 8} ${y}`;
    const end = kind === "stopped" ? cross : svg("circle", { cx: x, cy: y, r: 5 });
    // No line leads from this agency to those from which it got the object.
    const unlinked = kind === "none" || style_of(row.state)[3] === "author";
    return svg("g", { class: `${kind} ${tone}` }, unlinked ? null : svg("path", { class: "way", d: way }), end);
  });
  const origin = svg("circle", { class: "origin", cx: 7, cy: start, r: 7 });
  put(place, svg("svg", { width: box.width, height: box.height, "aria-hidden": "true" }, lines.reverse(), origin));
}

// Empty steps would say "not sent" about an author, and about an agency of which nothing is known.
/** @param {Row} row */
const has_steps = (row) => !["author", "unknown"].includes(style_of(row.state)[3]);

/** @param {Row} row */
function row_node(row) {
  const [tone, , done] = style_of(row.state);
  const refusal = row.may === false && row.rule ? ruled(row) : "";
  const detail =
    row.state === "refused"
      ? refusal
      : [row.detail, row.state !== "planned" && (done === 0 || !row.may) ? may_text(row) : "", refusal];
  const text = [detail].flat().filter(Boolean).join(" · ");
  // An erased object need not have been seen.
  const steps = STEPS.map((step, at) => el("i", { class: at < done && !(done === 4 && step === "seen") ? "done " + tone : null }));
  return el(
    "li",
    { "data-agency": row.agency, "data-state": row.state },
    el(
      "div",
      {},
      el("p", {}, foreign(row.agency, 80), badge(state_text(row.state), tone)),
      text ? el("small", {}, foreign(text)) : null,
    ),
    has_steps(row) ? el("span", { class: "steps", "aria-hidden": "true" }, steps) : null,
  );
}

/** @param {Row[]} rows */
function drawing(rows) {
  const shown = bundled(rows),
    source = el("p", { class: "source" }, line(sure(asker.user).agency)),
    fan = el("div", { class: "fan" }),
    list = el("ul", { class: "plain" }, shown.map(row_node));
  const heads = (shown.some(has_steps) ? STEPS : []).map((step) => el("span", {}, t("reach.step." + step)));
  new ResizeObserver(() => fan_draw(fan, source, list, shown)).observe(list);
  return el(
    "div",
    { class: "reach" },
    el("div", {}, el("p", { class: "legend", "aria-hidden": "true" }, heads), source, fan, list),
  );
}

// All facts on which the policy decided, as `comity why` prints them.
/** @param {{id: string, author?: string}} object @param {Row} row */
function inputs(object, row) {
  const node = el("details", {}, el("summary", {}, t("reach.facts")));
  const show = (/** @type {Questions["why"]} */ { decisions }) => {
    const decision = decisions.find((each) => each.author === object.author) ?? decisions[0];
    node.append(facts(decision.inputs.map((input) => [input.name, foreign(input.value)])));
  };
  const load = () => ask("why", { id: object.id, to: row.agency }).then(show, (error) => node.append(problem(error)));
  node.addEventListener("toggle", load, { once: true });
  return node;
}

/** @param {string} title @param {Row[]} rows @param {{id: string, author?: string} | undefined} object */
const listing = (title, rows, object) =>
  table(
    title,
    [
      { head: t("agency"), cell: (row) => foreign(row.agency, 80), class: "name" },
      { head: t("reach.was.sent"), cell: (row) => t("reach.sent." + style_of(row.state)[3]) },
      { head: t("state"), cell: (row) => [state_text(row.state), row.detail ? el("small", {}, " ", foreign(row.detail)) : null] },
      rows.some((row) => row.erased) && { head: t("reach.step.erased"), cell: (row) => when(row.erased), class: "tight" },
      rows.some((row) => row.rule) && { head: t("reach.may.be.sent"), cell: (row) => (row.rule ? t(row.may ? "yes" : "no") : "") },
      rows.some((row) => row.rule) && {
        head: t("rule"),
        cell: (row) =>
          row.rule ? [foreign(ruled(row)), " ", el("code", { class: "quiet" }, row.rule), object && inputs(object, row)] : "",
      },
    ],
    rows,
  );

/** @param {string} title @param {Row[]} rows @param {{id: string, author?: string}} [object] if it is stored */
export function reach_picture(title, rows, object = undefined) {
  if (rows.length === 0) return el("section", {}, el("h2", {}, title), empty(t("reach.nobody")));
  const sorted = [...rows].sort((one, other) => rank(one.state) - rank(other.state) || one.agency.localeCompare(other.agency));
  return picture(title, drawing(sorted), listing(title, sorted, object));
}

/** Replaces a picture, and keeps its table open or shut. @param {Element} place @param {...Content} parts */
export function redraw(place, ...parts) {
  /** @type {() => HTMLDetailsElement | null} */
  const folded = () => place.querySelector(".as-table"),
    open = folded()?.open,
    focused = folded()?.contains(document.activeElement);
  put(place, parts);
  if (open && folded()) sure(folded()).open = true;
  if (focused) folded()?.querySelector("summary")?.focus({ preventScroll: true });
}

// A recall is complete only when every reader has confirmed it.
/** @param {{waiting?: number, receipts?: Api["Receipt"][]}} recall */
export function recall_badge({ waiting = 0, receipts = [] }) {
  // `waiting` counts a receipt for each block and node.
  const silent = recall_rows(receipts).filter((row) => !/^(erased|kept|guest: never)/.test(row.state)).length;
  if (waiting > 0) return badge(t("reach.missing", { count: Math.max(1, silent) }), "bad");
  const confirmed = receipts.every((each) => ["erased", "kept: court order"].includes(each.state));
  return confirmed ? badge(t("reach.complete"), "good") : badge(t("reach.unconfirmed"), "warn");
}

/** @param {ObjectReach} answer */
const recall_line = (answer) =>
  el(
    "p",
    { class: "recalled" },
    recall_badge(answer),
    el(
      "span",
      {},
      t(answer.agencies ? "reach.recalled.earlier" : "reach.recalled"),
      " ",
      when(answer.recalled),
      ": ",
      foreign(answer.reason, 600),
    ),
  );

// Keeps a picture up to date while a delivery or a recall is under way. Each look is a row of the ledger, so the pauses grow, and
// end after half an hour. `draw` returns the parts, and whether they may still change.
/**
 * @template Answer
 * @param {() => Promise<Answer>} load @param {(answer: Answer) => [Content, boolean]} draw @param {AbortSignal} signal
 */
function followed(load, draw, signal) {
  const place = el("div", { class: "reach-of" }, el("p", { class: "quiet" }, t("wait")));
  let shown = "";
  const look = async (/** @type {number} */ pause) => {
    try {
      const answer = await load(),
        [parts, moving] = draw(answer);
      if (JSON.stringify(answer) !== shown) redraw(place, parts);
      shown = JSON.stringify(answer);
      if (moving && pause < PAUSE_MS_MAX) setTimeout(() => place.isConnected && !signal.aborted && look(1.5 * pause), pause);
    } catch (error) {
      if (!signal.aborted) put(place, problem(error));
    }
  };
  look(1000);
  return place;
}

/** @param {{id: string, author?: string}} object @param {AbortSignal} signal @param {string} title */
export function reach_of(object, signal, title = t("reach")) {
  /** @type {(answer: ObjectReach) => [Content, boolean]} */
  const draw = (answer) => {
    const rows = object_rows(answer),
      moving = Boolean(answer.waiting) || rows.some((row) => row.state === "waits" || (row.state === "sent" && answer.own));
    return [[reach_picture(title, rows, object), answer.recalled && recall_line(answer)], moving];
  };
  return followed(() => told("reach object", { name: object.id, note: object.author }, signal), draw, signal);
}

/** The readers of all parts of an own publication. @param {string} id its own, or a part's @param {AbortSignal} signal */
export function publication_reach(id, signal) {
  const settled = (/** @type {Api["PublicationRecipient"]} */ row) =>
    ["erased", "kept: another publication", "nothing recalled", "unsent"].includes(row.state) ||
    (row.state === "sent" && (row.received || !row.linked));
  const load = () => told("publication show", { id, limit: 1 }, signal);
  const probe = async () => {
    await request("reach probe", {}, signal);
    redraw(place, draw(await load())[0]);
  };
  /** @type {(whole: Publication) => [Content, boolean]} */
  const draw = (whole) => [
    [
      reach_picture(t("reach.whole"), reader_rows(whole)),
      whole.readers.some((row) => row.state === "sent" && !row.received && !row.linked) && button(t("reach.ask"), probe),
    ],
    !whole.readers.every(settled),
  ];
  const place = followed(load, draw, signal);
  return place;
}

/**
 * This node does not know who else has a partner's object. So that gets one line, which opens to whom the policy would let it go.
 * @param {Shown} object @param {Page} page
 */
export function object_reach(object, page) {
  if (page.user.role === "reader") return null;
  if (is_kept(object)) return reach_of(object, page.signal, t("reach.own"));
  if (object.author === page.user.agency && CONTAINERS.includes(object.type)) return publication_reach(object.id, page.signal);
  if (object.type === "x-misp-event") return null;
  if (object.author === page.user.agency) return reach_of(object, page.signal, t("reach.own"));
  const node = el("details", { class: "rest" }, el("summary", {}, t("reach.of", { agency: plain(object.author, 60) })));
  node.addEventListener("toggle", () => node.append(reach_of(object, page.signal)), { once: true });
  return node;
}

/** @param {string} group @param {string[]} values */
async function community_ask(group, values) {
  const { id, skipped } = await told("hit community", { group, values });
  if (skipped.length > 0) toast(t("hits.community.skipped", { count: skipped.length }));
  location.hash = address("question", { id });
}

/**
 * "Who has seen this?"; question.js shows the answers. In several groups, the button gives way to one for each.
 * @param {string[]} values
 */
export function community_button(values) {
  if (!may("ask") || values.length === 0) return false;
  const place = el("span", { class: "buttons" });
  const press = async () => {
    const { groups } = await told("reach partners");
    if (groups.length === 0) throw new Error(t("hits.community.none"));
    if (groups.length === 1) return community_ask(groups[0].name, values);
    const each = groups.map(({ name }) =>
      button(t("hits.community.one", { group: plain(name, 64) }), () => community_ask(name, values)),
    );
    put(place, each);
    each[0].focus();
  };
  place.append(button(t("hits.community"), press));
  return place;
}
