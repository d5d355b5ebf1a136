// agreements: proposing, signing and ending an agreement. A signature sets the daily budgets of hit/no-hit.
import { request, told } from "./act.js";
import { day_end, label_choice } from "./agency.js";
import { ask } from "./ask.js";
import { check, choice, dialog, field, toast } from "./forms.js";
import { el, foreign, part_of, plain } from "./show.js";
import { joined } from "./terms.js";
import { number, t, t_or } from "./words.js";

const BUDGET_MOST = 1000000;
/** The kinds of a police unit's cases, with what hit_budget_offered gives. Other kinds need an agreement's file. */
const OFFERED = { person: 1024, phone: 64, iban: 1024, wallet: 1024, vehicle: 256, document: 1024, email: 1024 };

/** @param {string} kind */
const kind_words = (kind) => t("agreement.kind." + kind);

/** @param {string} terms as hit_terms_text writes them: "questions, deconfliction about person, phone" */
export function hit_words(terms) {
  const [uses, kinds] = terms.split(" about ").map((list) => list.split(", "));
  return uses.map((use) => t_or("agreement.use." + use, use)).join(", ") + ": " + kinds.map(kind_words).join(", ");
}

/** Where the policy file decides otherwise. @param {Budget} row */
const overruled = ({ policy }) =>
  joined(
    policy.map(({ agency, budget }) => t("agreement.overruled", { agency: plain(agency, 80), budget })),
    " ",
  );

/** What each party may have answered in a day. @param {AgreementTerms} terms */
export const budget_words = ({ budgets, budgets_set }) =>
  budgets.map((row) =>
    el("p", {}, kind_words(row.kind), ": ", budgets_set ? number(row.budget) : t("agreement.unset"), " ", overruled(row)),
  );

/** @param {string} kind @param {number} value @param {Content} [note] */
const budget_field = (kind, value, note) =>
  field(kind_words(kind), { name: "budget." + kind, type: "number", min: 0, max: BUDGET_MOST, value, required: true }, note);

/** @param {Content} fields */
const budget_set = (fields) =>
  el(
    "fieldset",
    { class: "budgets" },
    el("legend", {}, t("agreement.budgets")),
    el("p", { class: "quiet" }, t("agreement.budgets.note")),
    el("div", {}, fields),
  );

/** @param {Values} values @param {string[]} kinds */
const budgets_of = (values, kinds) => kinds.map((kind) => kind + "=" + Number(values["budget." + kind])).join(",");

/** An act that waits for a second person has closed its dialog as well. @param {Promise<unknown>} work */
const or_waits = (work) =>
  work.catch((error) => (error.code === "SECOND_PERSON" ? toast(t("error.SECOND_PERSON")) : Promise.reject(error)));

/** @param {AgreementTerms} terms @param {Content} shown its clauses @param {Page} page */
export async function sign(terms, shown, page) {
  const kinds = terms.budgets.map((row) => row.kind),
    budgets = terms.budgets.map((row) => budget_field(row.kind, row.budget, row.policy.length > 0 && overruled(row)));
  const fields = [el("p", {}, el("strong", {}, foreign(terms.title, 256))), shown, kinds.length > 0 && budget_set(budgets)];
  const submit = (/** @type {Values} */ values) =>
    or_waits(request("agreement sign", { name: terms.id, budgets: budgets_of(values, kinds) }));
  if (await dialog(t("agreement.sign.title"), fields, t("agreement.sign"), submit)) await page.reload();
}

/** @param {AgreementTerms} terms @param {Page} page */
export async function terminate(terms, page) {
  const notes = [el("p", {}, el("strong", {}, foreign(terms.title, 256))), el("p", {}, t("agreement.end.note"))],
    submit = () => told("agreement terminate", { name: terms.id });
  if (await dialog(t("agreement.end"), notes, t("agreement.end"), submit, { kind: "danger" })) await page.reload();
}

/** @param {PartnerRow[]} partners @param {Page} page */
export async function propose(partners, page) {
  if (partners.length === 0) throw new Error(t("requests.no.partner"));
  const partner = choice(t("agency"), "partner", [["", "–"], ...partners.map((each) => [each.id, plain(each.agency, 80)])]);
  const budgets = budget_set(Object.entries(OFFERED).map(([kind, value]) => budget_field(kind, value))),
    onchange = (/** @type {FieldEvent} */ event) => (budgets.hidden = budgets.disabled = !event.target.checked);
  const last_day = field(t("valid.until"), { name: "until", type: "date" });
  part_of(partner, "select").required = budgets.hidden = budgets.disabled = true;
  const fields = [
    field(t("agreement.title"), { name: "title", required: true, maxlength: 120 }),
    partner,
    el("div", { class: "pair" }, label_choice(t("node.clause.label"), "TLP:AMBER"), last_day),
    el("p", { class: "quiet" }, t("agreement.binds")),
    check(t("agreement.hits"), { name: "hits", onchange }),
    budgets,
  ];
  const submit = async (/** @type {Values} */ values) => {
    const kinds = values.hits ? Object.keys(OFFERED).filter((kind) => Number(values["budget." + kind]) > 0) : [];
    const file = JSON.stringify({
      agreement: values.title,
      parties: ["self", values.partner],
      until: values.until ? new Date(day_end(values.until)).toISOString().replace(/\.\d+/, "") : undefined,
      clauses: [{ from: "any", to: "any", label_max: values.label, reshare: "with-permission" }],
      hit_no_hit: kinds.length > 0 ? { kinds } : undefined,
    });
    // Each text has a salt of its own, so the same form must keep its text to be the same proposal.
    if (made.file !== file) made = { file, text: await ask("agreement", { text: file }) };
    await or_waits(request("agreement propose", { text: made.text, budgets: budgets_of(values, kinds) }));
  };
  let made = { file: "", text: { hex: "" } };
  if (await dialog(t("agreement.propose"), fields, t("agreement.propose.go"), submit)) await page.reload();
}
