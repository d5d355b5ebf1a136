// attack: the techniques of a dossier under their tactics, in the order of an attack.
import { el, foreign, picture, plain, sure } from "./show.js";
import { joined, link_to, long_table, sources } from "./terms.js";
import { number, t, t_or } from "./words.js";

// ATT&CK's tactics for enterprises, mobile devices and industrial systems, in one order.
export const tactics = `reconnaissance resource-development initial-access execution persistence privilege-escalation
  defense-evasion evasion credential-access discovery lateral-movement collection command-and-control exfiltration
  inhibit-response-function impair-process-control impact`.split(/\s+/);
const COLUMN_MOST = 40; // techniques of one tactic in the picture; the table has all

/** @param {DossierPart} technique */
const tactics_of = (technique) => (technique.tactics ? [...new Set(technique.tactics.split(" "))] : [""]);
/** @param {string} name */
export const tactic_name = (name) =>
  name ? t_or("tactic." + name, plain(name[0].toUpperCase() + name.slice(1).replaceAll("-", " "), 40)) : t("tactic.none");

/** @param {DossierPart[]} techniques parts of a dossier @param {boolean} advise they come from tags, which ATT&CK can complete */
export function attack(techniques, advise) {
  if (techniques.length === 0) return null;
  /** @type {Map<string, DossierPart[]>} */
  const under = new Map();
  for (const each of techniques)
    for (const name of tactics_of(each)) sure(under.get(name) || under.set(name, []).get(name)).push(each);
  /** @param {string} name */
  const place = (name) => (name === "" ? tactics.length + 1 : tactics.includes(name) ? tactics.indexOf(name) : tactics.length);
  const several = new Set(techniques.flatMap((each) => each.sources)).size > 1;
  const tile = (/** @type {DossierPart} */ each) =>
    el(
      "li",
      {},
      link_to(each, 70),
      el("small", {}, joined([each.code && foreign(each.code), several && sources(each.sources)], " · ")),
    );
  const column = (/** @type {string} */ name) => {
    const all = under.get(name);
    return el(
      "div",
      { class: name ? "tactic" : "tactic none" },
      el("h3", {}, el("bdi", {}, tactic_name(name)), el("span", { class: "quiet" }, number(sure(all).length))),
      el("ul", { class: "plain" }, sure(all).slice(0, COLUMN_MOST).map(tile)),
      sure(all).length > COLUMN_MOST && el("small", {}, t("and.more", { count: sure(all).length - COLUMN_MOST })),
    );
  };
  const strip = el(
    "div",
    { class: "attack" },
    [...under.keys()]
      .sort((a, b) => place(a) - place(b))
      .slice(0, 40)
      .map(column),
  );
  /** @type {Columns<DossierPart>} */
  const columns = [
    { head: t("type.attack-pattern"), cell: (row) => link_to(row) },
    { head: t("number"), cell: (row) => row.code && foreign(row.code), class: "tight" },
    { head: t("tactics"), cell: (row) => tactics_of(row).map(tactic_name).join(", ") },
    { head: t("source"), cell: (row) => sources(row.sources), class: "name" },
  ];
  const node = picture(t("section.technique"), strip, long_table(t("section.technique"), columns, techniques));
  const unplaced = techniques.filter((each) => !each.tactics && each.code).length;
  if (unplaced > 0 && advise) sure(node.firstChild).after(el("p", { class: "quiet" }, t("tactic.missing", { count: unplaced })));
  node.id = "part-technique";
  return node;
}
