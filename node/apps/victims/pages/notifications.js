// Notifications of affected hosts: those that came, and those that this agency sent. The fields `id` and `from` show one; the
// fields of a filter (findings.js) without them search all that came.
import { may, told } from "./act.js";
import { filter_form, filtered, findings, type_name } from "./findings.js";
import { blamed_on, button } from "./forms.js";
import { address, badge, card, el, empty, facts, foreign, head, put, section, style, table, tlp, when } from "./show.js";
import { long_table } from "./terms.js";
import { number, sentence, t } from "./words.js";

/**
 * @template {string} Key
 * @param {Key} key @returns {Column<Record<Key, number>>}
 */
const count = (key) => ({ head: t("notified." + key), class: "number", cell: (row) => number(row[key]) });

/** @param {Notified} row */
const types = (row) => row.types.map(type_name).join(", ");

/** @param {string} title @param {Notified[]} rows all of this agency, or all of others */
function listed(title, rows) {
  if (rows.length === 0) return null;
  const own = rows[0].own;
  /** @param {Notified} row */
  const what = (row) => [
    el("a", { href: address("notifications", { id: row.id, from: row.agency }) }, types(row) || row.id),
    row.text && el("div", { class: "quiet" }, foreign(row.text, 120)),
  ];
  /** @type {Columns<Notified>} */
  const columns = [
    { head: t("notified.what"), cell: what },
    { head: t(own ? "notified.group" : "notified.from"), cell: (row) => foreign(own ? row.group : row.agency, 60) },
    { head: t("notified.time"), cell: (row) => when(row.time) },
    { head: t("act.label"), cell: (row) => tlp(row.tlp) },
    count("rows"),
    count("handled"),
    count("not_ours"),
    {
      head: t(own ? "notified.silent" : "notified.open"),
      class: "number",
      cell: (row) => badge(number(row.open), row.open > 0 ? "warn" : "good"),
    },
  ];
  return section(title, long_table(title, columns, rows));
}

/** Who has acted. @param {NotifiedMember[]} members @param {Values} which */
function answers(members, which) {
  /** @param {NotifiedMember} row */
  const member = (row) => [
    el("a", { href: address("notifications", { ...which, to: row.agency }) }, foreign(row.agency, 60)),
    row.earlier_release && el("div", { class: "quiet" }, t("notified.earlier")),
  ];
  /** @type {Columns<NotifiedMember>} */
  const columns = [
    { head: t("notified.member"), cell: member },
    count("sent"),
    count("received"),
    count("handled"),
    count("not_ours"),
    { ...count("silent"), cell: (row) => badge(number(row.silent), row.silent > 0 ? "warn" : "good") },
  ];
  const title = t("notified.answers");
  return section(title, table(title, columns, members, { class: "answers" }));
}

/** @param {Page} page */
async function one(page) {
  const which = { id: page.fields.id, from: page.fields.from ?? "" },
    summary = el("div", { class: "notified" }),
    load = () => told("notify status", which, page.signal);
  /** @param {Requests["notify status"]} status */
  const draw = (status) =>
    put(
      summary,
      card(
        status.text && el("p", { class: "words" }, foreign(status.text, 2000)),
        facts([
          [t("notified.group"), status.group && foreign(status.group, 64)],
          [t("notified.what"), types(status)],
          [t("notified.time"), when(status.time)],
          [t("notified.until"), when(status.until)],
          [t("notified.rows"), t("notified.sum", { ...status })],
          [t("notified.id"), el("span", { class: "value" }, status.id)],
        ]),
      ),
      status.own && answers(status.members, which),
    );
  const status = await load();
  draw(status);
  const filter = filter_form(page, status.types),
    rows = await findings(page, { id: status.id, from: status.agency }, status.own, async () => draw(await load())).catch(
      blamed_on(filter),
    );
  async function recall() {
    const whole = await told("publication show", { id: status.id, limit: 1 }, page.signal);
    await (await import("./deeds.js")).whole_recall(whole, page);
  }
  const title = status.own ? t("notified.one.own") : sentence("notified.one", { name: foreign(status.agency, 60) });
  const deeds = status.own && may("share") && el("div", { class: "buttons" }, button(t("publication.recall"), recall, "danger"));
  put(
    page.main,
    el("p", {}, el("a", { href: "#notifications" }, t("notified.all"))),
    head(title, tlp(status.tlp), deeds),
    summary,
    section(t("findings.title"), filter, rows),
  );
}

/** @param {Page} page */
export async function show(page) {
  await style("notifications.css");
  if (page.fields.id) return one(page);
  const { notifications, more, cursor } = await told("notify list", { number: Number(page.fields.before) || 0 }, page.signal),
    came = notifications.filter((each) => !each.own),
    sent = notifications.filter((each) => each.own);
  const search = filter_form(page, [...new Set(came.flatMap((each) => each.types))]);
  if (filtered(page.fields)) {
    const rows = await findings(page, { id: "", from: "" }, false, async () => {}).catch(blamed_on(search));
    const back = el("a", { href: "#notifications" }, t("notified.all"));
    return put(page.main, head(t("page.notifications"), back), section(t("findings.title"), search, rows));
  }
  const routes = page.user.role !== "reader" && el("a", { href: "#routes" }, t("page.routes")),
    waves = notifications.length > 0 && el("a", { href: "#wave" }, t("page.wave")),
    send = routes && may("share") && button(t("page.notify"), () => (location.hash = "#notify"), "main");
  put(
    page.main,
    head(t("page.notifications"), el("div", { class: "buttons" }, waves, routes, send)),
    notifications.length === 0 && empty(t("notified.none"), t("notified.none.next")),
    (came.length > 0 || more) && search,
    listed(t("notified.came"), came),
    listed(t("notified.went"), sent),
    more && el("p", { class: "quiet" }, t("notified.more")),
    more && el("a", { href: address("notifications", { before: cursor }) }, t("subjects.older")),
  );
}
