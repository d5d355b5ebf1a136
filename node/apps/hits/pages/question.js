// Who has seen this? A community's answers to the blind question in the field `id`, or else the earlier
// questions. It needs the right `ask`, and no case.
import { told } from "./act.js";
import { budget_left, questions } from "./earlier.js";
import { answers } from "./hits.js";
import { address, el, empty, foreign, head, plain, put, table, when } from "./show.js";
import { number, t } from "./words.js";

/** @param {Page} page */
async function earlier({ main, signal }) {
  const all = await questions(signal);
  /** @type {Columns<HitQuestions["questions"][0]>} */
  const columns = [
    { head: t("time"), cell: (row) => el("a", { href: address("question", { id: row.id }) }, when(row.asked)) },
    { head: t("group"), cell: (row) => foreign(row.group, 64) },
    { head: t("hits.earlier.values"), cell: (row) => number(row.values), class: "number" },
  ];
  put(
    main,
    head(t("page.question")),
    el("p", { class: "quiet" }, budget_left(all)),
    all.questions.length > 0 ? table(t("hits.earlier"), columns, all.questions) : empty(t("hits.earlier.none")),
  );
}

/** @param {Page} page */
export async function show(page) {
  const { main, fields, signal } = page;
  if (!fields.id) return earlier(page);
  const load = () => told("hit answers", { id: fields.id }, signal),
    place = await answers(load, ({ group = "" }) => t("hits.community.asked", { group: plain(group, 64) }), signal);
  put(main, head(t("page.question"), el("div", { class: "buttons" }, el("a", { href: "#question" }, t("hits.earlier")))), place);
}
