// earlier: the user's blind questions to communities, their hits on a value's page, and what is left of the day's budget.
import { may } from "./act.js";
import { unreasoned } from "./known.js";
import { address, el, foreign, section, when } from "./show.js";
import { joined } from "./terms.js";
import { t } from "./words.js";

const SEARCHED = 10; // the newest questions, among which a value's page looks for hits

/** @param {AbortSignal} [signal] */
export const questions = async (signal) => (await unreasoned("hit questions", {}, signal)).documents[0];

/** @param {HitQuestions} told */
export function budget_left({ budgets }) {
  const left = budgets.map(({ kind, budget, used }) => t("hits.left." + kind, { count: Math.max(0, budget - used) }));
  return t("hits.left", { left: left.join(", ") });
}

/** It stays empty unless a member has answered yes. @param {string} value @param {Page} page */
export function earlier_hits(value, { signal }) {
  const place = el("div", {});
  const fill = async () => {
    /** @type {Content[]} */
    const lines = [];
    for (const { id } of (await questions(signal)).questions.slice(0, SEARCHED)) {
      const [{ values, partners, asked }] = (await unreasoned("hit answers", { id }, signal)).documents,
        names = values.flatMap((each) => (each.value === value ? each.hit_at : [])).map((at) => foreign(partners[at].agency, 80));
      const link = el("a", { href: address("question", { id }) }, when(asked));
      if (names.length > 0) lines.push(el("p", {}, joined(names), " · ", link));
    }
    if (lines.length > 0) place.append(section(t("hits.earlier.yes"), lines));
  };
  if (may("ask")) fill().catch(() => {}); // the page of questions says why
  return place;
}
