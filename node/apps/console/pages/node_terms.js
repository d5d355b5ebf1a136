// node_terms: the policy and the agreements, to read.
import { may, request, told } from "./act.js";
import { budget_words, hit_words, propose, sign, terminate } from "./agreements.js";
import { button } from "./forms.js";
import { badge, date, el, empty, facts, foreign, problem, put, section, table, tlp, until } from "./show.js";
import { type_name } from "./terms.js";
import { t, t_or } from "./words.js";

/** @param {AgreementTerms} agreement */
function clauses_of(agreement, signing = false) {
  const { title, from, until: end, parties, clauses, hit_no_hit, equivalences } = agreement;
  const party = (/** @type {string} */ name) => (name === "any" ? t("node.clause.any") : foreign(name, 80));
  const words = (/** @type {string} */ text) => (text === "all" ? t("node.clause.all") : foreign(text, 200));
  const types = (/** @type {string} */ kinds) => kinds.split(/, ?/).map(type_name).join(", ");
  const kept = (/** @type {Clause} */ { retention_hours: hours }) =>
    hours % 24 > 0 ? t("node.clause.hours", { count: hours }) : hours > 0 ? t("node.clause.days", { count: hours / 24 }) : "–";
  /** @type {Columns<Clause>} */
  const columns = [
    { head: t("node.clause.way"), cell: (row) => [party(row.from), " → ", party(row.to)] },
    { head: t("node.clause.label"), cell: (row) => tlp(row.label_max) },
    { head: t("node.clause.kinds"), cell: ({ kinds }) => words(kinds === "all" ? kinds : types(kinds)) },
    { head: t("node.clause.purposes"), cell: (row) => words(row.purposes) },
    { head: t("node.clause.retention"), cell: kept },
    { head: t("node.clause.reshare"), cell: (row) => t_or("node.reshare." + row.reshare, row.reshare) },
  ];
  const signed = parties.map((each) =>
    el("p", {}, foreign(each.agency, 80), " ", each.signed ? badge(t("node.signed"), "good") : badge(t("node.unsigned"), "warn")),
  );
  // The text stores `on_end: policy` as an equivalence (node/engine/base/policy/ended_agreements.h).
  const lapses = equivalences.filter((each) => each.authority === "comity:on-end" && each.level === "policy");
  const after = el("p", {}, t(lapses.length > 0 ? "node.after.policy" : "node.after.closed")),
    equal = equivalences.filter((each) => !lapses.includes(each));
  const levels = equal.map((each) =>
    el("p", {}, foreign(`${each.authority} ${each.level} = ${each.counts_as_authority} ${each.counts_as_level}`)),
  );
  return [
    facts([
      [t("node.parties"), signed],
      [t("node.valid.from"), from && date(from)],
      [t("valid.until"), end ? [until(end), after] : t("agency.no.end")],
      [t("node.hits"), hit_no_hit && hit_words(hit_no_hit)],
      [t("agreement.budgets"), hit_no_hit && !signing && budget_words(agreement)],
      [t("node.levels"), levels.length > 0 && levels],
    ]),
    clauses.length > 0 && table(title, columns, clauses),
    signing && el("p", {}, t("agreement.covers")),
  ];
}

/** @param {AgreementTerms} terms @param {Page} page */
function buttons(terms, page) {
  const unsigned = terms.parties.some((each) => each.agency === page.user.agency && !each.signed),
    runs = may("sign") && !["over", "ended"].includes(terms.state);
  return (
    runs &&
    el(
      "div",
      { class: "buttons" },
      unsigned && button(t("agreement.sign"), () => sign(terms, clauses_of(terms, true), page), "main"),
      button(t(unsigned ? "settle.refuse" : "agreement.end"), () => terminate(terms, page)),
    )
  );
}

/** Its terms are asked for when it is first opened. @param {AgreementRow} row @param {Page} page */
function agreement({ id, title, state }, page) {
  const body = el("div", { class: "column" }),
    standing = state === "in-force" ? badge(t("node.in.force"), "good") : badge(t_or("partners.agreement." + state, state)),
    node = el("details", { class: "terms" }, el("summary", {}, foreign(title, 120), " ", standing), body);
  const draw = (/** @type {AgreementTerms} */ terms) => [clauses_of(terms), buttons(terms, page)],
    fill = async () => put(body, await told("agreement show", { name: id }, page.signal).then(draw, problem));
  node.addEventListener("toggle", fill, { once: true });
  node.open = state === "proposed" && may("sign");
  return node;
}

/** @param {PolicyText} policy */
const file = ({ text, changed }) => [
  changed && el("p", { class: "problem" }, t("node.policy.changed")),
  text ? el("pre", { class: "policy", tabindex: "0", lang: "en" }, text) : el("p", {}, t("node.policy.none")),
  el("p", { class: "quiet" }, t("node.policy.note")),
];

/** @param {Page} page @returns {Promise<Content>} */
export async function terms(page) {
  if (!may("policy")) return section(t("node.policy"), empty(t("node.policy.right")));
  const [policy, { agreements }] = await Promise.all([
    told("policy text", {}, page.signal).then(file, problem),
    told("agreement list", {}, page.signal),
  ]);
  const begin = async () => propose((await request("partners")).documents, page);
  const sections = [
    section(t("node.policy"), policy),
    section(
      t("partners.agreements"),
      agreements.length > 0
        ? agreements.map((each) => agreement(each, page))
        : el("p", { class: "quiet" }, t("node.agreements.none")),
      may("sign") && el("div", { class: "buttons" }, button(t("agreement.propose"), begin)),
    ),
  ];
  return page.fields.agreements ? sections[1] : sections;
}
