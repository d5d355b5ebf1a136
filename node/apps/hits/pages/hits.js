// Hit/no-hit: asks partners whether they know a value or a person, without telling them which, and lists the hits so far. The field
// `id` shows one question, and `value` and `case` fill in a new one.
import { lacking, may, told } from "./act.js";
import { area, button, check, choice, form, toast } from "./forms.js";
import { hit_grid, hit_value } from "./hit_grid.js";
import { ask_partner } from "./requests.js";
import { address, card, el, empty, foreign, head, plain, problem, put, section, table, when } from "./show.js";
import { t, t_or } from "./words.js";

const PAUSE_MS_MAX = 120000;

/** @param {string} name */
const case_link = (name) => el("a", { href: address("cases", { name }) }, foreign(name, 64));

// A hit only says that the partner knows the value. The request that asks for more is drafted by the node.
/** @param {Hit} hit */
async function follow(hit) {
  const id = await ask_partner({ ...hit, kind: hit.request_kind, about: hit.value });
  if (!id) return;
  toast(t("requests.sent"));
  location.hash = address("requests", { id });
}

/** @param {Hit[]} hits */
export function hits_table(hits, with_cases = true) {
  /** @type {Columns<Hit>} */
  const columns = [
    { head: t("correct.value"), cell: (hit) => hit_value(hit.value), class: "name" },
    { head: t("agency"), cell: (hit) => foreign(hit.agency, 80), class: "name" },
    with_cases && { head: t("hits.case"), cell: (hit) => case_link(hit.case) },
    { head: t("hits.grade"), cell: (hit) => t_or("hits.grade." + hit.grade, hit.grade) },
    { head: t("time"), cell: (hit) => when(hit.found), class: "tight" },
    may("requests") && {
      head: el("span", { class: "unseen" }, t("act.actions")),
      cell: (hit) => button(t("hits.follow"), () => follow(hit)),
      class: "tight",
    },
  ];
  return table(t("hits.found"), columns, hits);
}

/**
 * The answers to one question. They are drawn anew while a partner's is missing.
 * @param {() => Promise<HitQuestion>} load @param {(question: HitQuestion) => Content} about @param {AbortSignal} signal
 */
export async function answers(load, about, signal) {
  const place = el("div", { class: "column" });
  const look = async (/** @type {number} */ pause) => {
    const question = await load();
    put(
      place,
      el("p", { class: "quiet" }, about(question), " · ", when(question.asked)),
      hit_grid(question, (hit) => may("requests") && button(t("hits.follow"), () => follow(hit), "link")),
    );
    const again = () => signal.aborted || look(1.5 * pause).catch((error) => place.append(problem(error)));
    if (question.waiting && pause < PAUSE_MS_MAX) setTimeout(again, pause);
  };
  await look(700);
  return place;
}

/** @param {Page} page */
async function one({ main, fields, signal }) {
  const load = () => told("hit show", { name: fields.id }, signal),
    place = await answers(load, (question) => [t("hits.case"), " ", case_link(question.case)], signal);
  put(main, head(t("page.hits"), el("div", { class: "buttons" }, el("a", { href: "#hits" }, t("hits.all")))), place);
}

/** @param {Page} page @param {{agency: string}[]} agencies whom the policy allows to be asked */
async function asking(page, agencies) {
  const agree = may("sign") && may("policy") && el("a", { href: address("node", { agreements: 1 }) }, t("agreement.propose"));
  if (agencies.length === 0) return empty(t("hits.no-partner"), agree || t("hits.no-partner.next"));
  const cases = (await told("case list", {}, page.signal)).cases.filter((each) => each.state === "open");
  if (cases.length === 0) return empty(t("hits.no.case"), el("a", { href: "#cases" }, t("page.cases")));
  const boxes = agencies.map((each) => check(foreign(each.agency, 80), { name: "partner", value: each.agency }));
  const fields = [
    choice(
      t("hits.case"),
      "case",
      cases.map((each) => [each.name, plain(each.name, 64)]),
      page.fields.case,
    ),
    area(t("hits.values"), { name: "values", class: "value", value: page.fields.value ?? "" }, t("hits.values.note")),
    el(
      "fieldset",
      { class: "recipients" },
      el("legend", {}, t("hits.partners")),
      el("div", {}, boxes),
      el("small", {}, t("hits.partners.note")),
    ),
  ];
  /** @param {Values} given @param {HTMLFormElement} node */
  const submit = async (given, node) => {
    const values = given.values
      .split("\n")
      .map((each) => each.trim())
      .filter(Boolean);
    const question = await told("hit ask", { case_name: given.case, values, partners: new FormData(node).getAll("partner") });
    location.hash = address("hits", { id: question.id });
  };
  return card(el("p", { class: "quiet" }, t("hits.note")), form(fields, t("hits.ask"), submit));
}

/** @param {Page} page */
export async function show(page) {
  if (!may("records")) return put(page.main, head(t("page.hits")), lacking());
  if (page.fields.id) return one(page);
  const { hits, more, partners } = await told("hit found", {}, page.signal);
  put(
    page.main,
    head(t("page.hits")),
    may("requests") && section(t("hits.new"), el("div", { class: "conversations" }, await asking(page, partners))),
    section(t("hits.found"), hits.length > 0 ? hits_table(hits) : empty(t("hits.none")), more > 0 && el("p", {}, t("hits.more"))),
  );
}
