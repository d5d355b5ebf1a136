// wave_beyond: what others say of a wave: the lists and advisories about its CVE number, and the totals of a group's members.
import { label_choice, labels, may, told } from "./act.js";
import { csv, download } from "./files.js";
import { button, choice, dialog } from "./forms.js";
import { group_words } from "./routes.js";
import { badge, card, el, facts, foreign, plain, section, table, tlp } from "./show.js";
import { number, t } from "./words.js";

const FIGURES = /** @type {const} */ (["organisations", "earlier", "fixed", "hosts"]);

/** These are days in UTC, and must not move with the reader's zone. @param {string} moment */
export const day = (moment) => moment.slice(0, 10);

/** @param {FlawSource} source */
const source_card = (source) =>
  card(
    el("h3", {}, foreign(source.agency, 60), " ", tlp(source.tlp)),
    source.title && el("p", {}, foreign(source.title, 600)),
    facts([
      [t("flaw.exploited"), source.exploited && day(source.exploited)],
      [t("flaw.patched"), source.patched && day(source.patched)],
      [t(source.patch ? "flaw.patch" : "flaw.advice"), source.fix && el("span", { class: "words" }, foreign(source.fix, 2000))],
      [t("flaw.link"), source.url && el("span", { class: "value" }, foreign(source.url, 2000))],
    ]),
  );

/** Null: it is no CVE number, or no source says anything. @param {string} cve @param {Page} page */
export async function flaw_section(cve, page) {
  if (!/^CVE-\d{4}-\d{4,19}$/i.test(cve)) return null;
  const { exploited, sources, more } = await told("notify flaw", { cve }, page.signal);
  if (sources.length === 0) return null;
  return section(
    t("flaw.title"),
    el("p", {}, exploited ? badge(t("flaw.since", { day: day(exploited) }), "bad") : t("flaw.unlisted")),
    el("div", { class: "notified" }, sources.map(source_card)),
    more && el("p", { class: "quiet" }, t("flaw.more")),
  );
}

/** @param {Figures} row @param {typeof FIGURES[number]} key @param {boolean} sum @param {(count: number) => string} as */
function figure(row, key, sum, as = number) {
  const least = row[`${key}_least`],
    most = row[`${key}_most`];
  if (least === undefined || most === undefined) return "";
  if (least === most) return as(most);
  return sum ? t("totals.between", { least: as(least), most: as(most) }) : t("totals.under", { limit: most + 1 });
}

/** @param {GroupTotals} group @param {string} problem */
function group_table(group, problem) {
  /** @param {(count: number) => string} as */
  const rows = (as) => [
    ...group.members.map((row) => [
      row.agency,
      row.scan ? day(row.scan) : t("totals.silent"),
      ...FIGURES.map((key) => figure(row, key, false, as)),
    ]),
    [t("totals.together"), "", ...FIGURES.map((key) => figure(group, key, true, as))],
  ];
  const heads = [t("notified.member"), t("wave.last_scan"), ...FIGURES.map((key) => t("totals." + key))],
    columns = heads.map((head, at) => ({
      head,
      class: at > 1 ? "number" : "",
      cell: (/** @type {string[]} */ row) => (at > 0 ? row[at] : foreign(row[at], 60)),
    })),
    all = group.members.length,
    save = () => download(`comity-totals-${problem}.csv`, csv([heads, ...rows(String)]), "text/csv");
  return [
    el("h3", {}, foreign(group.group, 64), " ", tlp(group.tlp)),
    table(t("totals.title"), columns, rows(number), {}, false),
    el("p", { class: "quiet" }, t("totals.note", { said: all - group.silent, all }), " ", button(t("totals.csv"), save, "link")),
  ];
}

/** @param {string} problem @param {string[]} groups @param {Page} page */
async function tell(problem, groups, page) {
  const fields = [choice(t("notified.group"), "group", groups.map((word) => [word, plain(word, 64)])), label_choice()];
  const chosen = await dialog(t("totals.tell"), fields, t("totals.count"), async ({ group, tlp: label }) => {
    const asked = { problem, group, tlp: labels.indexOf(label) + 1 };
    return { asked, own: await told("notify preview", asked) };
  });
  if (!chosen) return;
  const { asked, own } = chosen;
  const outlook = [
    facts([
      [t("notified.group"), foreign(own.group, 64)],
      [t("wave.last_scan"), day(own.scan)],
      ...FIGURES.map((key) => [t("totals." + key), figure(own, key, false)]),
    ]),
    el("p", {}, t("totals.leaves")),
  ];
  if (await dialog(t("totals.tell"), outlook, t("totals.publish"), () => told("notify tell", asked))) await page.reload();
}

/** Null: there is nothing to show or to do. @param {Wave} wave @param {Page} page */
export async function totals_section({ problem, organisations }, page) {
  if (!problem || page.user.role === "reader") return null;
  const { groups } = await told("notify totals", { problem }, page.signal),
    ours = organisations !== undefined && may("share") ? group_words((await told("group list", {}, page.signal)).groups) : [];
  if (groups.length === 0 && (!organisations || ours.length === 0)) return null;
  return section(
    t("totals.title"),
    groups.length > 0 ? groups.map((group) => group_table(group, problem)) : el("p", { class: "quiet" }, t("totals.none")),
    ours.length > 0 && el("div", { class: "buttons" }, button(t("totals.tell"), () => tell(problem, ours, page))),
  );
}
