// news: the inbox's list of what has happened to this agency's things. A row goes when the user opens it or marks it as read.
import { told } from "./act.js";
import { button } from "./forms.js";
import { address, el, empty, foreign, last_day, problem, section, tlp, when } from "./show.js";
import { cut, recall_reason, type_name } from "./terms.js";
import { mark_read } from "./unread.js";
import { number, sentence, t, t_or } from "./words.js";

const SHOWN = 6;
const WAVES = ["exploited", "totals"]; // their value is the problem
const ENDING = ["request-ends", "publication-ends", "filed-group-ends"]; // their value is the time of the end

/** A failure does not take the rest of the inbox with it. @param {AbortSignal} signal */
export const news_load = (signal) =>
  told("news list", {}, signal).catch((error) => {
    if (error.name === "AbortError" || error.status === 401) throw error;
    return { error, news: [], more: false };
  });

/** @param {NewsRow} row @param {Page} page */
function place_of({ kind, request, about, comment, group, value, case: name }, page) {
  if (WAVES.includes(kind)) return address("wave", { problem: value });
  if (ENDING.includes(kind) || kind === "filed-group-ended") return address("cases", { name, tab: "timeline" });
  if (kind === "topic") return address("topics", { id: about });
  const comments = comment ? 1 : null;
  if (request) return address("requests", { id: request, comments });
  if (group && page.user.role !== "reader") return address("groups", { name: group });
  return address(about.startsWith("x-comity-alert--") ? "alerts" : "dossier", { id: about, comments });
}

/** What has ended has neither a title nor a page. @param {NewsRow} each @param {Page} page */
function subject(each, page) {
  if (WAVES.includes(each.kind)) {
    return el("a", { href: place_of(each, page) }, t("news.open." + each.kind, { count: each.further }));
  }
  const further = each.further > 0 && t("and.more", { count: each.further });
  const others = each.kind === "reported" ? address("week", { figure: "concerns" }) : "#requests";
  const clean = each.kind === "recalled" && [" · ", el("a", { href: address("search", { recalled: 1 }) }, t("news.clean"))];
  if (each.type) return [type_name(each.type), further && [" ", further], clean];
  return [
    el("a", { href: place_of(each, page) }, each.title ? cut(each.title, 160) : t("news.request")),
    further && [" ", el("a", { href: each.comment ? place_of(each, page) : others }, further)],
  ];
}

/** The newest of each agency before the second of any, so that a flood folds nobody else's away. @param {NewsRow[]} news */
function foremost(news) {
  const counts = new Map(),
    turns = news.map((each) => ({ each, turn: counts.set(each.agency, (counts.get(each.agency) ?? 0) + 1).get(each.agency) }));
  return new Set(
    turns
      .sort((one, other) => one.turn - other.turn)
      .slice(0, SHOWN)
      .map(({ each }) => each),
  );
}

/** @param {NewsRow} each @param {Page} page */
function row(each, page) {
  const who = each.agency === page.user.agency ? t("news.colleague") : foreign(each.agency, 80),
    value = el(
      "span",
      { class: each.comment || each.kind === "reported" ? "value" : null },
      ENDING.includes(each.kind) ? last_day(each.value ?? "") : foreign(each.value, 200),
    );
  const key = "news.kind." + each.kind + (each.kind === "dispute" && each.value ? ".value" : "");
  const text = each.no_record ? t("requests.no.record") : recall_reason(each.text) + (each.cut ? "…" : "");
  const filed = each.case && [
    " · ",
    t("case"),
    " ",
    el("a", { href: address("cases", { name: each.case }) }, foreign(each.case, 64)),
  ];
  const read = () => mark_read([each.id]).then(page.reload);
  return el(
    "li",
    { "class": "matter", "data-key": each.id },
    el("p", { class: "cause" }, t_or(key, "") ? sentence(key, { who, value }) : who),
    each.kind !== "new-node" && el("p", {}, subject(each, page), filed),
    text && each.kind !== "totals" && el("blockquote", {}, foreign(text, 300)),
    el("p", { class: "quiet" }, tlp(each.tlp), " ", when(each.time), " · ", button(t("news.mark"), read, "link")),
  );
}

/** @param {NewsList & {error?: Failure}} answer of news_load @param {Page} page */
export function news_section({ error, news, more }, page) {
  if (error) return section(t("news.title"), problem(error));
  if (news.length === 0) return null;
  const list = (/** @type {NewsRow[]} */ some) =>
    el(
      "ul",
      { class: "plain matters" },
      some.map((each) => row(each, page)),
    );
  const first = foremost(news),
    rest = news.filter((each) => !first.has(each)),
    all = () => mark_read(news.map((each) => each.id)).then(page.reload);
  return el(
    "section",
    { class: "unread" },
    el(
      "div",
      { class: "bar" },
      el("h2", {}, t("news.title"), " ", el("small", {}, number(news.length), more && "+")),
      news.length > 1 && button(t("news.mark.all"), all, "link"),
    ),
    list(news.filter((each) => first.has(each))),
    rest.length > 0 && el("details", { class: "rest" }, el("summary", {}, t("waiting.more", { count: rest.length })), list(rest)),
    more && empty(t("news.cut")),
  );
}
