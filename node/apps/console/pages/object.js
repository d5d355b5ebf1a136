// object: one stored object, as it stands in a list of results, and the facts that a dossier shows of it.
import { ask } from "./ask.js";
import { correction_words } from "./known.js";
import { markdown } from "./markdown.js";
import { address, badge, el, facts, foreign, put, sure, tlp, when } from "./show.js";
import { slots } from "./slots.js";
import { conditions, cut, joined, kind_label, OWN_LIST, title_of, type_name } from "./terms.js";
import { number, t, t_or } from "./words.js";

// A partner may put anything into any property.
/** @param {unknown} value */
const string = (value) => (typeof value === "string" ? value : "");
/** @template Item @param {Item[] | undefined} value */
const list = (value) => (Array.isArray(value) ? value.filter(Boolean) : []);
/** @param {...unknown} values */
const strings = (...values) => [...new Set(values.filter(Array.isArray).flat().map(string).filter(Boolean))];

/** The values that a pattern compares with. @param {unknown} pattern */
export const quoted = (pattern) =>
  [...string(pattern).matchAll(/(\.|_ref\.type = )?'((?:[^'\\]|\\.)*)'/g)]
    .filter((match) => !match[1])
    .map((match) => match[2].replace(/\\(.)/g, "$1"));

/** @param {Stix} object */
const misp = (object) => Object.values(object.extensions || {}).find((each) => each?.event?.uuid);

/** The names and dates of birth of the person whom an answer of the node describes, or null. @param {Stored} answer */
export function person_of({ object, particulars = [] }) {
  const names = particulars.filter((each) => each.field === "name"),
    births = [...new Set(names.map((each) => each.born).filter(Boolean))];
  const date = (/** @type {number} */ born) => String(born).replace(/(\d{4})(\d\d)(\d\d)/, born % 10000 ? "$1-$2-$3" : "$1");
  // An actor with a name alone is a group or a pseudonym.
  if (names.length === 0 || (object.type !== "identity" && births.length === 0)) return null;
  return { names: [...new Set(names.map((each) => each.value))], births: births.map(date) };
}

/** The node lists the surest alert first. @param {InForce[]} alerts */
const first_of_kinds = (alerts) => alerts.filter((each) => each === alerts.find(({ kind }) => kind === each.kind));

/** What is in force about a person, such as "Wanted person". @param {{alerts?: InForce[]}} answer */
export const status_badges = ({ alerts = [] }) =>
  first_of_kinds(alerts).map((each) => [
    " ",
    badge(
      [each.possibly && t("person.possibly") + " ", t_or("alert.kind." + each.kind, t("type.x-comity-alert"))],
      each.possibly ? "warn" : "bad",
    ),
  ]);

/** An answer of the node as the slots want it. @param {Stored} answer @param {User} user */
export const shown = (answer, user) => ({
  id: answer.object.id,
  type: answer.object.type,
  title: title_of(answer),
  author: answer.author,
  own: [user.agency, OWN_LIST].includes(answer.author),
  tlp: answer.tlp,
});

/** @param {Stored["sightings"]} told */
function sightings(told) {
  if (!told) return false;
  const counts = /** @type {const} */ (["seen", "false_positive", "expired"])
    .filter((each) => (told[each] ?? 0) > 0)
    .map((each) => t("sighting." + each, { count: told[each] }));
  const names = (told.by || []).map((each) => each.agency);
  return counts.length > 0 && [counts.join(", "), names.length > 0 && [" (", foreign(names.join(", ")), ")"]];
}

/**
 * A link to an object. Its title takes a query, which the ledger records, so only `titled` ones get it.
 * @param {string} id @param {unknown} titled @param {AbortSignal} signal
 */
export function object_link(id, titled, signal) {
  const link = el("a", { href: address("search", { value: id }) }, type_name(id.split("--")[0]));
  const name = (/** @type {Search} */ { objects }) => {
    const found = objects.find((each) => each.object.id === id);
    if (found) put(link, cut(title_of(found), 120));
  };
  if (titled) ask("search", { value: id }, signal).then(name, () => {});
  return link;
}

/** @param {unknown} value */
const moment = (value) => string(value) && when(string(value));
/** @param {string[]} all */
const words = (all, most = 160) => all.length > 0 && foreign(all.join(", "), most);

/** @param {Stix} object */
function references(object) {
  const all = list(object.external_references).filter((each) => string(each.url) || string(each.description));
  const row = (/** @type {Values} */ each) =>
    el(
      "li",
      {},
      joined(
        [each.source_name, each.description, each.url].filter(string).map((text) => foreign(text, 200)),
        " · ",
      ),
    );
  if (all.length === 0) return null;
  const summary = el("summary", {}, t("references", { count: all.length }));
  return el("details", { class: "references" }, summary, el("ul", { class: "quiet" }, all.slice(0, 200).map(row)));
}

// A later version that only repeats these members is no correction (node/formats/stix/correction.h).
/** @param {Stored} stored */
function correction({ object: said, author }) {
  const is = string(said.x_comity_correction) && string(said.modified) && said.x_comity_corrected === said.modified;
  return is && el("p", { class: "notice correction" }, correction_words(author, said.modified, said.x_comity_correction));
}

/** @param {Stored} answer of the node @param {boolean} of_event tell of the object's MISP event instead */
export function stored_facts(answer, of_event = false) {
  const said = answer.object,
    event = misp(said)?.event,
    labels = strings(said.report_types, said.threat_actor_types, said.indicator_types, said.malware_types, said.labels);
  /** @type {Content[][]} */
  const rows = of_event
    ? [
        [t("creator"), string(event?.orgc) && foreign(sure(event).orgc, 80)],
        [t("event.date"), string(event?.date) && foreign(sure(event).date, 20)],
        [t("threat.level"), ["1", "2", "3"].includes(string(event?.threat_level_id)) && t("threat." + sure(event).threat_level_id)],
        [t("labels"), words(labels.slice(0, Number(event?.tags) || 0).filter((each) => !/^(misp-galaxy|tlp):/i.test(each)))],
      ]
    : [
        [t("person.born"), person_of(answer)?.births.join(", ")],
        [t("aliases"), words(strings(said.aliases, said.x_mitre_aliases).filter((each) => each !== said.name))],
        [t("wave.port"), /_port = (\d+)]$/.exec(string(said.pattern))?.[1]],
        [t("pattern"), string(said.pattern) && el("span", { class: "value" }, foreign(said.pattern, 200))],
        [t("labels"), words(labels.filter((each) => !/^(misp-galaxy|tlp):/i.test(each)))],
        [
          t("published.on"),
          /T00:00:00(\.0+)?Z$/.test(string(said.published)) ? sure(said.published).slice(0, 10) : moment(said.published),
        ],
        [t("first.seen"), moment(said.first_seen || said.first_observed)],
        [t("last.seen"), moment(said.last_seen || said.last_observed)],
        [t("valid.until"), moment(said.valid_until)],
        [t("confidence.name"), typeof said.confidence === "number" && number(said.confidence)],
        [t("sightings"), sightings(answer.sightings)],
      ];
  const { gradings, ...binding } = answer.conditions ?? {};
  rows.push([t("grading"), Boolean(gradings) && conditions({ gradings })]);
  rows.push([t("conditions"), conditions(binding).length > 0 && conditions(binding)]);
  rows.push([t("passed.on"), answer.via && foreign(answer.via)]);
  rows.push([t("oneway.came"), answer.link && t("oneway.word", { link: answer.link })]);
  return [
    answer.problem && el("p", { class: "problem" }, foreign(answer.problem)),
    !of_event && correction(answer),
    rows.some((row) => row[1]) && facts(rows),
    !of_event && references(said),
  ];
}

/** @param {Stored} answer of the node @param {Page} page */
export function object(answer, page) {
  const said = answer.object,
    text = string(said.description) || string(misp(said)?.attribute?.comment),
    who = person_of(answer);
  return el(
    "article",
    { class: "card object", "data-key": answer.cursor },
    el(
      "div",
      {},
      el("h3", {}, el("a", { href: address("dossier", { id: said.id }) }, cut(title_of(answer), 240)), status_badges(answer)),
      el(
        "p",
        { class: "byline" },
        el("strong", {}, foreign(answer.author, 80)),
        el(
          "span",
          { class: "quiet" },
          who ? t("person") : kind_label({ value_kind: answer.value_kind, type: string(said.type) }),
          " · ",
          when(string(said.modified) || answer.arrived),
        ),
        said.revoked === true && badge(t("revoked"), "warn"),
        tlp(answer.tlp),
      ),
    ),
    text && (text.length > 600 ? el("p", {}, foreign(text)) : markdown(text)),
    stored_facts(answer),
    el("div", { class: "buttons" }, slots.object?.(shown(answer, page.user), page)),
  );
}
