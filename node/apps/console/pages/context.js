// context: what a report says beside its values: actors, campaigns, malware, techniques, vulnerabilities, and the relationships
// among them. report.js makes them a part of the form Share.
import { told } from "./act.js";
import { ask } from "./ask.js";
import { tactic_name, tactics } from "./attack.js";
import { button, choice, field, form } from "./forms.js";
import { verb_name } from "./graph.js";
import { el, foreign, part_of, plain, put, section, sure, tlp } from "./show.js";
import { cut, joined, kind_name, type_name } from "./terms.js";
import { t } from "./words.js";

/**
 * @typedef {object} Thing
 * @property {string} id
 * @property {string} type
 * @property {string} title
 * @property {string} [code] its number in ATT&CK or CVE
 * @property {string} [tactics] with spaces between
 * @property {string} [text]
 * @property {string} [kind] of a value
 * @property {string} [value]
 * @property {boolean} [kept] it is a part of the earlier version
 * @property {{tlp: string, author: string}} [known] where its name was taken from
 */
/**
 * `from` is an id, "values", "values KIND", or "kept" for the earlier version's values.
 * @typedef {{from: string, verb: string, to: string, kept?: StixRelationship[]}} Link
 */

/** The types that the form adds, and the section of a dossier that has each. @type {Values} */
export const sections = {
  "malware": "malware",
  "tool": "malware",
  "intrusion-set": "actor",
  "threat-actor": "actor",
  "campaign": "campaign",
  "attack-pattern": "technique",
  "vulnerability": "other",
};

// The relationships of STIX 2.1, appendix B, among these types. Any two may be "related-to".
const USED = { uses: "attack-pattern malware tool", targets: "vulnerability" };
/** @type {Record<string, Values>} */
const VERBS = {
  "indicator": { indicates: "attack-pattern campaign intrusion-set malware threat-actor tool" },
  "campaign": { ...USED, "attributed-to": "intrusion-set threat-actor" },
  "intrusion-set": { ...USED, "attributed-to": "threat-actor" },
  "threat-actor": USED,
  "malware": {
    ...USED,
    "exploits": "vulnerability",
    "drops": "malware tool",
    "downloads": "malware tool",
    "controls": "malware",
    "variant-of": "malware",
    "authored-by": "intrusion-set threat-actor",
  },
  "tool": { delivers: "malware", drops: "malware", targets: "vulnerability" },
  "attack-pattern": { uses: "malware tool", delivers: "malware", targets: "vulnerability" },
};
/** @param {string} from @param {string} to */
const verbs_between = (from, to) => [
  ...Object.keys(VERBS[from] ?? {}).filter((verb) => VERBS[from][verb].split(" ").includes(to)),
  "related-to",
];

const SINGLES_MOST = 300; // values that are offered one by one
const CVE = /^CVE-\d{4}-\d{4,}$/i;

/** The values or the one thing at which a link begins. @param {Link} link @param {Thing[]} all */
export const sources_of = ({ from }, all) =>
  all.filter((each) => each.id === from || (each.type === "indicator" && ["values", "values " + each.kind].includes(from)));

/** What a stored object says of its number and tactics. @param {Stix} object in STIX */
export const catalogued = ({ external_references, kill_chain_phases }) => ({
  code: [external_references].flat().find((each) => /^(mitre-.*|capec|cve)$/.test(String(each?.source_name)))?.external_id,
  tactics: [kill_chain_phases ?? []]
    .flat()
    .map((each) => String(each?.phase_name).replaceAll(" ", "-"))
    .join(" "),
});

// The names that the node knows, offered while the user types. `taken` gets the row of the one that stands in the field.
/**
 * @param {HTMLInputElement} input @param {HTMLSelectElement} type @param {(row: SubjectRow) => void} taken
 * @param {AbortSignal} signal
 */
function offers(input, type, taken, signal) {
  const list = el("datalist", { id: "known-" + crypto.randomUUID() }),
    /** @type {Map<string, SubjectRow>} */
    rows = new Map();
  /** @param {SubjectRow} row */
  const shown = (row) => (row.class === "technique" && row.code ? `${row.title} (${row.code})` : row.title);
  let timer = 0;
  const load = async () => {
    const words = input.value.trim().slice(0, 100),
      asked = { kind: sections[type.value], words, sort: "arrived", down: true },
      answer = await told("dossier sorted", asked, signal).catch(() => ({ rows: [], waiting: 0 }));
    if (words !== input.value.trim().slice(0, 100)) return;
    if (answer.waiting > 0) timer = setTimeout(load, 250);
    const fitting = answer.rows.filter((row) => row.type in sections && row.title && !row.revoked);
    // Of several objects with one name, the least restricted one is offered.
    const rank = (/** @type {SubjectRow} */ row) => ["TLP:CLEAR", "TLP:GREEN", "TLP:AMBER", "TLP:AMBER+STRICT"].indexOf(row.tlp);
    const fresh = new Map(fitting.sort((a, b) => rank(b) - rank(a)).map((row) => [shown(row), row]));
    for (const [name, row] of fresh) rows.set(row.class + name, row);
    put(
      list,
      [...fresh].map(([value, row]) => el("option", { value }, plain(`${row.author} · ${row.tlp}`, 100))),
    );
  };
  const known = () => rows.get(sections[type.value] + input.value);
  const later = () => {
    clearTimeout(timer);
    const row = known();
    if (row) return taken(row);
    timer = setTimeout(load, 250);
  };
  input.setAttribute("list", list.id);
  for (const name of ["input", "focus"]) input.addEventListener(name, later);
  return { list, known };
}

/** @param {(thing: Thing) => void} add @param {AbortSignal} signal */
function thing_form(add, signal) {
  const types = Object.keys(sections).map((type) => [type, type_name(type)]),
    steps = [["", "–"], ...tactics.map((name) => [name, tactic_name(name)])];
  const number = { name: "code", autocomplete: "off", placeholder: "T1566.002", pattern: "\\s*[Tt]\\d{4}(\\.\\d{3})?\\s*" };
  const technique = el(
    "div",
    { class: "pair", hidden: true },
    field(t("report.code"), number),
    choice(t("report.tactic"), "tactic", steps),
  );
  const named = field(t("name"), { name: "title", required: true, autocomplete: "off", maxlength: 200 }, t("report.name.note"));
  const fields = [
    el("div", { class: "pair" }, choice(t("kind"), "type", types), named),
    technique,
    field(t("report.text"), { name: "text", autocomplete: "off", maxlength: 2000 }),
  ];
  const submit = async (/** @type {Values} */ { type, title, code, tactic, text }) => {
    const row = known(),
      coded = type === "attack-pattern";
    const [stored] = row && coded ? await ask("objects", { ids: row.id }, signal) : [];
    title = row ? row.title : title.trim();
    if (!title) throw new Error(t("report.name.needed"));
    if (type === "vulnerability" && CVE.test(title)) code = title = title.toUpperCase();
    else code = (coded ? code.trim().toUpperCase() || row?.code : row?.code.match(CVE)?.[0]) ?? "";
    const steps = coded ? tactic || (stored && catalogued(stored.object).tactics) : "";
    add({ id: type + "--" + crypto.randomUUID(), type, title, code, tactics: steps, text: text.trim(), known: row });
    for (const name of ["title", "code", "tactic", "text"]) node[name].value = "";
    part_of(named, "input").focus();
  };
  const node = form(fields, t("report.add"), submit, { kind: "" }),
    type = part_of(node, "select");
  const taken = (/** @type {SubjectRow} */ row) => (node["code"].value = /^T[\d.]+$/.test(row.code) ? row.code : "");
  const { list, known } = offers(part_of(named, "input"), type, taken, signal);
  type.addEventListener("change", () => {
    technique.hidden = type.value !== "attack-pattern";
    node["code"].value = "";
    put(list);
  });
  node.append(list);
  return node;
}

/** @param {() => Thing[]} everything @param {(link: Values) => void} add */
function link_form(everything, add) {
  const fields = el(
    "div",
    { class: "pair" },
    ["from", "to", "verb"].map((name) => choice(t("report.link." + name), name, [])),
  );
  const node = form(fields, t("report.link.add"), add, { kind: "" }),
    [from, to, verb] = node.querySelectorAll("select");
  /** @param {HTMLSelectElement} select @param {string[][]} options */
  const offer = (select, options) => {
    const before = select.value;
    put(
      select,
      options.map(([value, text]) => el("option", { value, selected: value === before }, plain(text, 70))),
    );
  };
  const named = (/** @type {Thing} */ thing) => [thing.id, `${thing.title} (${type_name(thing.type)})`];
  const refresh = () => {
    const all = everything(),
      values = all.filter((each) => each.type === "indicator"),
      things = all.filter((each) => each.type in sections),
      kinds = [...new Set(values.map((each) => each.kind).filter(Boolean))];
    offer(from, [
      ...(values.length > 1 ? [["values", t("report.values.all")]] : []),
      ...(kinds.length > 1 ? kinds.map((kind) => ["values " + kind, t("report.values.kind", { kind: kind_name(kind) })]) : []),
      ...things.map(named),
      ...values.slice(0, SINGLES_MOST).map((each) => [each.id, each.title]),
    ]);
    // The only thing can be no beginning, for it would have no end.
    if (things.length === 1 && from.value === things[0].id) from.selectedIndex = values.length > 1 ? 0 : from.length - 1;
    offer(to, things.filter((each) => each.id !== from.value).map(named));
    const type = (/** @type {string} */ id) => all.find((each) => each.id === id)?.type ?? "indicator",
      verbs = verbs_between(type(from.value), type(to.value));
    // "Related to" always fits, and must not stay chosen when a more exact verb fits the new ends.
    if (verb.value === "related-to" && !verbs.every((each, at) => verb.options[at]?.value === each)) put(verb);
    offer(
      verb,
      verbs.map((each) => [each, verb_name(each)]),
    );
    node.hidden = !from.value || things.length === 0 || all.length < 2;
    to.required = true;
  };
  for (const select of [from, to]) select.addEventListener("change", refresh);
  return { node, refresh };
}

/**
 * @param {{things: Thing[], links: Link[], values: Thing[]}} report is changed in place
 * @param {() => void} changed
 * @param {AbortSignal} signal
 */
export function context(report, changed, signal) {
  const things = el("ul", { class: "plain written" }),
    links = el("ul", { class: "plain written" }),
    hint = el("p", { class: "quiet" }, t("report.links.none"));
  const everything = () => [...report.things, ...report.values];
  /** @param {Thing[] | Link[]} list @param {number} at @param {Content} text @param {string} name */
  const row = (list, at, text, name) => {
    const remove = () => {
      list.splice(at, 1);
      draw();
      changed();
      part_of(list === report.links && !linking.node.hidden ? linking.node : adding, "select").focus();
    };
    const node = button(t("report.remove"), remove, "link");
    node.setAttribute("aria-label", t("report.remove") + ": " + plain(name, 80));
    return el("li", {}, el("span", {}, text), node);
  };
  /** @param {Thing} thing @param {number} at */
  const thing_row = (thing, at) => {
    const about = [type_name(thing.type), thing.code !== thing.title && thing.code && foreign(thing.code, 40)];
    const known = thing.known && [" · ", t("report.known", { author: plain(thing.known.author, 60) }), " ", tlp(thing.known.tlp)];
    const text = [el("strong", {}, cut(thing.title, 80)), " ", el("small", {}, joined(about, " · "), known)];
    return row(report.things, at, text, thing.title);
  };
  /** @param {Link} link @param {number} at @param {Set<string>} present */
  const link_row = (link, at, present) => {
    const ends =
        link.kept?.map((each) => each.source_ref).filter((id) => present.has(id)) ??
        sources_of(link, everything()).map((each) => each.id),
      title = (/** @type {string} */ id) => sure(everything().find((each) => each.id === id)).title;
    const from = ends.length === 1 ? title(ends[0]) : t("count.indicators", { count: ends.length });
    const words = [from, verb_name(link.verb, ends.length), title(link.to)];
    return row(
      report.links,
      at,
      [el("strong", {}, cut(from, 60)), ` ${words[1]} `, el("strong", {}, cut(words[2], 60))],
      words.join(" "),
    );
  };
  function draw() {
    const ids = new Set(everything().map((each) => each.id));
    // A link from values stays while the user edits them.
    /** @param {Link} link */
    const stands = (link) => ids.has(link.to) && (ids.has(link.from) || /^(values|kept|indicator--)/.test(link.from));
    report.links = report.links.filter(stands);
    put(things, report.things.map(thing_row));
    put(
      links,
      report.links.map((link, at) => link_row(link, at, ids)),
    );
    linking.refresh();
    hint.hidden = !linking.node.hidden;
  }
  /** @template Item @param {Item[]} list @param {Item} one @param {(each: Item) => boolean} same */
  const add = (list, one, same) => {
    if (list.some(same)) throw new Error(t("report.twice"));
    list.push(one);
    draw();
    changed();
  };
  const key = (/** @type {Thing} */ thing) => sections[thing.type] + (thing.code || thing.title).toLowerCase();
  const adding = thing_form((one) => add(report.things, one, (each) => key(each) === key(one)), signal);
  const linking = link_form(everything, ({ from, verb, to }) =>
    add(report.links, { from, verb, to }, (each) => each.from === from && each.verb === verb && each.to === to),
  );
  draw();
  const nodes = [
    section(t("report.things"), el("div", { class: "card" }, things, adding)),
    section(t("section.relationship"), el("div", { class: "card" }, links, hint, linking.node)),
  ];
  return { nodes, draw, unadded: () => part_of(adding, "input").value.trim() };
}
