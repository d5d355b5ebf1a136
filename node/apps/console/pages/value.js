// value: the page of one value. It begins with the verdict: block or not, and why.
import { told as answer_to } from "./act.js";
import { asker } from "./ask.js";
import { earlier_hits } from "./earlier.js";
import { object, quoted, shown } from "./object.js";
import { objections_to } from "./objections.js";
import { address, distance, el, foreign, head, section, style, sure, table, tlp, when } from "./show.js";
import { slots } from "./slots.js";
import { cut, joined, kind_label, link_to, OWN_LIST, reason_words, sources, type_name, verdict_tones } from "./terms.js";
import { timeline } from "./timeline.js";
import { number, t, t_or } from "./words.js";

await style("value.css");

const FOUND_MOST = 1024; // objects that the node looks at for one value

/** @param {string} text */
const capital = (text) => text.slice(0, 1).toUpperCase() + text.slice(1);

/** @param {Value} told @param {ScoreTerms | undefined} terms */
function score(told, terms) {
  const term = (/** @type {ScoreTerms["reports"][0]} */ each) =>
    el(
      "li",
      {},
      foreign(each.author, 60),
      ": ",
      joined([t_or("score." + each.counts, each.counts), each.confidence !== null && t("confidence", { count: each.confidence })]),
    );
  return el(
    "details",
    { class: "score" },
    el("summary", {}, el("strong", {}, number(told.score)), el("span", {}, t("score"))),
    el(
      "ul",
      { class: "plain" },
      terms?.reports.map(term),
      terms && terms.seen_by > 0 && el("li", {}, t("score.seen", { count: terms.seen_by })),
      terms && terms.false_positive_for > 0 && el("li", {}, t("score.false", { count: terms.false_positive_for })),
    ),
  );
}

// The score weighs the reports and decides nothing, so it may point the other way than the verdict.
/** @param {Value} value @param {boolean} never */
function scored_apart({ verdict: word, score: points }, never) {
  const alarms = !never && ["block", "detect"].includes(word);
  return (alarms ? points < 25 : points >= 50) && el("p", {}, t(alarms ? "score.low" : "score.high"));
}

/**
 * The verdict, its reason, and what other reports of the value say. `search` is null if no object has the value.
 * @param {Value} told @param {Search | null} search
 */
export function verdict(told, search) {
  const never = told.verdict_reason === "never-block" || !search,
    detail = told.verdict_detail || (never ? told.never_block : ""),
    others = (search?.verdict_reasons || []).filter((each) => each !== told.verdict_reason && each !== "mentioned");
  if (told.never_block && !never && !others.includes("never-block")) others.push("never-block");
  const authors = told.authors.map((each) => each.agency),
    ours = [sure(asker.user).agency, OWN_LIST],
    overruled = told.verdict_reason === "own-benign" ? authors.filter((each) => !ours.includes(each)) : [],
    [lead, names] = overruled.length > 0 ? [t("value.overruled"), overruled] : [t("value.sources"), authors];
  return el(
    "div",
    { class: "verdict " + (never ? "good" : verdict_tones[told.verdict]) },
    el(
      "div",
      {},
      el("strong", { id: "verdict" }, t(never ? "verdict.never" : "verdict." + told.verdict)),
      el(
        "p",
        {},
        capital(reason_words(never ? "never-block" : told.verdict_reason, told)),
        detail && [" (", foreign(detail, 80), ")"],
        ".",
      ),
      search?.verdict_lacking && el("p", {}, el("strong", {}, t("verdict.lacking")), " ", foreign(search.verdict_lacking, 160)),
      search && scored_apart(told, never),
      others.length > 0 && el("p", {}, t("verdict.others"), " ", others.map((each) => reason_words(each, told)).join("; "), "."),
      search && el("p", {}, lead, ": ", sources(names)),
    ),
    search && score(told, search.score),
  );
}

// Other values in the patterns of the same objects.
/** @param {Stored[]} objects @param {string} value */
function related(objects, value) {
  /** @type {Map<string, number>} */
  const found = new Map();
  for (const each of objects.filter((each) => quoted(each.object.pattern).length > 1))
    for (const text of quoted(each.object.pattern)) found.set(text, (found.get(text) || 0) + 1);
  const texts = [...found.keys()].filter((each) => each.toLowerCase() !== value.toLowerCase());
  /** @param {string} each */
  const chip = (each) => el("a", { href: address("search", { value: each }), class: "chip value" }, cut(each, 40));
  texts.sort((a, b) => sure(found.get(b)) - sure(found.get(a)));
  return texts.length > 0 && section(t("related"), el("p", { class: "chips" }, texts.slice(0, 12).map(chip)));
}

// The members whose profiles claim the value. It stays empty if none does.
/** @param {string} value @param {Page} page */
export function claimants(value, page) {
  const place = el("div", {});
  const claim = (/** @type {Api["Contact"]} */ each) =>
    el(
      "li",
      {},
      el("a", { href: address("groups", { name: each.group }) }, foreign(each.agency, 60)),
      " ",
      joined(
        [each.claim, each.email, each.phone].map((text) => text && foreign(text, 128)),
        " · ",
      ),
      " ",
      el("small", {}, each.signed && distance(each.signed)),
    );
  const show = (/** @type {Requests["who"]} */ { claims }) =>
    claims.length > 0 && place.append(section(t("value.claimed"), el("ul", { class: "plain" }, claims.slice(0, 12).map(claim))));
  if (page.user.role !== "reader") answer_to("who", { name: value }, page.signal).then(show, () => {});
  return place;
}

// Whose the value is, and what is wrong with it. A victim is not hostile, so this stands apart from the verdict.
/** @param {Value} told */
export function affected({ constituents = [], findings = [], facts_cut }) {
  const owner = (/** @type {Api["LookupConstituent"]} */ each) =>
    el(
      "p",
      {},
      joined(
        [each.name, each.sector, ...(each.contact ?? "").split(", ")].map((text) => text && foreign(text, 128)),
        " · ",
      ),
    );
  /** @type {Columns<Api["LookupFinding"]>} */
  const columns = [
    {
      head: t("value.problem"),
      cell: (each) =>
        el(
          "a",
          { href: address("notifications", { id: each.notification, from: each.agency }) },
          joined([foreign(each.type, 60), each.problem && foreign(each.problem, 60), each.port && String(each.port)], " · "),
        ),
    },
    { head: t("state"), cell: (each) => t_or("wave." + each.state.replaceAll("-", "_"), each.state), class: "tight" },
    { head: t("time"), cell: (each) => when(each.seen), class: "tight" },
    { head: t("source"), cell: (each) => foreign(each.agency, 60), class: "name" },
    { head: t("act.label"), cell: (each) => tlp(each.tlp), class: "tight" },
  ];
  return [
    constituents.length > 0 && section(t("value.constituent"), constituents.map(owner)),
    findings.length > 0 &&
      section(
        t("value.findings"),
        table(t("value.findings"), columns, findings),
        facts_cut && el("p", { class: "quiet" }, t("value.findings.more")),
      ),
  ];
}

/**
 * @param {Value} told the answer of api/value
 * @param {Search} search the answer of api/search
 * @param {Content} matches what else is known in it
 * @param {Page} page
 */
export function value_page(told, search, matches, page) {
  search.objects.sort((a, b) => +(a.object.revoked === true) - +(b.object.revoked === true));
  const objects = search.objects.map((each) => shown(each, page.user)),
    first = objects.find((each) => each.own) || objects[0],
    counted = search.found >= FOUND_MOST ? "found.least" : search.outer === "network" ? "found.around" : "found";
  const lead = (/** @type {Api["Lead"]} */ each) => el("li", {}, link_to(each, 90), " ", el("small", {}, type_name(each.type)));
  const buttons = el(
    "div",
    { class: "buttons" },
    slots.value?.({ value: told.normal || told.value, verdict: told.verdict, objects }, page),
  );
  return [
    el(
      "div",
      { class: "title" },
      el("p", { class: "eyebrow" }, kind_label(told)),
      head(el("span", { class: "value" }, foreign(told.normal || told.value, 200)), buttons),
    ),
    verdict(told, search),
    affected(told),
    objections_to(told.normal || told.value, page),
    claimants(told.normal || told.value, page),
    earlier_hits(told.normal || told.value, page),
    matches,
    told.dossiers.length > 0 && section(t("value.dossiers"), el("ul", { class: "plain names leads" }, told.dossiers.map(lead))),
    related(search.objects, told.normal || told.value),
    timeline(told),
    first && slots.reach?.(first, page),
    section(
      [t("value.objects"), el("small", {}, t(counted, { count: search.found }))],
      search.objects.map((each) => object(each, page)),
    ),
  ];
}
