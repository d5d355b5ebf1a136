// Routes: who gets the findings about which hosts, for the group that the field `group` names. `member` and `covering` choose
// entries. The members' claims are reviewed here.
import { may, reasoned, request, told } from "./act.js";
import { blamed_on, button, choice, dialog, field, form, toast } from "./forms.js";
import { address, badge, el, empty, foreign, head, plain, put, section, style, table } from "./show.js";
import { table_upload } from "./table_upload.js";
import { long_table } from "./terms.js";
import { number, sentence, t } from "./words.js";

const PAGE = 200;

/** How the groups that can have a table are named. Two groups may have one name. @param {GroupRow[]} all */
export function group_words(all) {
  const groups = all.filter((each) => each.state !== "over" && !each.hidden);
  return groups.map((each) => (groups.filter(({ name }) => name === each.name).length > 1 ? each.id : each.name));
}

/** @param {Routes["members"]} rows @param {string} group */
function members(rows, group) {
  /** @param {"claim" | "file" | "registry" | "waiting"} key @returns {Column<Routes["members"][0]>} */
  const count = (key) => ({ head: t("routes." + key), class: "number", cell: (row) => number(row[key]) });
  /** @param {Routes["members"][0]} row */
  const name = (row) =>
    row.member
      ? el("a", { href: address("routes", { group, member: row.agency }) }, foreign(row.agency, 60))
      : [foreign(row.agency, 60), " ", badge(t("routes.former"))];
  const columns = [{ head: t("notified.member"), cell: name }, count("claim"), count("file"), count("registry"), count("waiting")];
  return section(t("routes.members"), long_table(t("routes.members"), columns, rows));
}

/** @template Row @param {(row: Row) => Content} cell @returns {Column<Row>} */
const action = (cell) => ({ head: el("span", { class: "unseen" }, t("agency.actions")), cell, class: "tight" });

/** @param {RouteReview} review @param {string} group @param {string} member @param {Page} page */
function waiting({ claims, too_wide, more, code }, group, member, page) {
  const rows = [...claims, ...too_wide.map((each) => ({ ...each, overlap: "wide", other: "", other_entry: "", overlaps: 0 }))];
  /** @param {RouteReview["claims"][0]} row */
  const overlap = (row) => [
    row.overlap && sentence("routes.overlap." + row.overlap, { name: foreign(row.other, 60), entry: foreign(row.other_entry) }),
    row.overlaps > 1 && [" ", t("routes.overlap.more", { count: row.overlaps - 1 })],
  ];
  /** @type {Columns<RouteReview["claims"][0]>} */
  const columns = [
    { head: t("routes.entry"), cell: (row) => el("span", { class: "value" }, foreign(row.claim)) },
    { head: t("notified.member"), cell: (row) => foreign(row.agency, 60) },
    { head: t("routes.overlap"), cell: overlap },
  ];
  // The code accepts exactly the claims of its review.
  const accept = async (/** @type {Fields} */ asked, /** @type {string} */ shown) => {
    const accepted = await told("notify accept", { ...asked, code: shown });
    await page.reload();
    toast(t("routes.accepted", { count: accepted.claims.length }));
  };
  const accept_one = async (/** @type {RouteReview["claims"][0]} */ row) => {
    const asked = { group, member: row.agency, entries: row.claim },
      now = await told("notify review", asked);
    if (JSON.stringify(now.claims) === JSON.stringify([row])) return accept(asked, now.code);
    await page.reload();
    throw new Error(t("routes.changed"));
  };
  const one = (/** @type {RouteReview["claims"][0]} */ row) =>
    row.overlap !== "wide" && button(t("routes.accept"), () => accept_one(row), "link");
  if (may("routes")) columns.push(action(one));
  const all = button(t("routes.accept.all", { count: claims.length }), () => accept({ group, member }, code), "main");
  const note = claims.length > 0 && [
    el("p", { class: "below" }, t("routes.review"), more > 0 && [" ", t("routes.review.more", { count: more })]),
    may("routes") ? el("div", { class: "buttons below" }, all) : el("p", { class: "quiet" }, t("routes.lacking")),
  ];
  return rows.length > 0 && section(t("routes.claims"), long_table(t("routes.claims"), columns, rows, rows.length), note);
}

/** @param {Routes["entries"][0]} row @param {string} group @param {Page} page */
async function remove(row, group, page) {
  const note = el("p", {}, sentence("routes.remove.note", { entry: foreign(row.entry), name: foreign(row.agency, 60) })),
    submit = () => request("notify unroute", { group, member: row.agency, entries: row.entry });
  if (await dialog(t("routes.remove"), note, t("routes.remove"), submit, { kind: "danger" })) await page.reload();
}

/** @param {Routes} first @param {Fields & {group: string}} asked @param {Page} page */
function entries(first, asked, page) {
  /** @type {Columns<Routes["entries"][0]>} */
  const columns = [
    { head: t("routes.entry"), cell: (row) => el("span", { class: "value" }, foreign(row.entry)) },
    { head: t("notified.member"), cell: (row) => foreign(row.agency, 60) },
    { head: t("routes.source"), cell: (row) => t("routes." + row.source) },
    may("routes") && action((row) => button(t("routes.remove"), () => remove(row, asked.group, page), "link")),
  ];
  let { entries: rows, next } = first;
  const list = el("div", {});
  const more = button(t("findings.more"), async () => {
    const answer = await told("notify routes", { ...asked, from: next }, page.signal);
    [rows, next] = [[...rows, ...answer.entries], answer.next];
    draw();
  });
  function draw() {
    const none = asked.covering || asked.member ? t("routes.none") : t("routes.empty");
    put(list, rows.length > 0 ? table(t("routes.entries"), columns, rows, {}, false) : empty(none));
    more.hidden = next === 0;
  }
  draw();
  return section(t("routes.entries"), el("p", { class: "quiet" }, t("routes.order")), list, more);
}

/** @param {string} group @param {Page} page */
async function load(group, page) {
  /** @param {"entries" | "added" | "removed"} key @returns {Column<RoutesLoaded["members"][0]>} */
  const count = (key) => ({ head: t("upload." + key), class: "number", cell: (row) => number(row[key]) });
  /** @type {Columns<RoutesLoaded["members"][0]>} */
  const columns = [
    { head: t("notified.member"), cell: (row) => foreign(row.agency, 60) },
    count("entries"),
    count("added"),
    count("removed"),
  ];
  const shown = (/** @type {RoutesLoaded} */ answer) => [
    long_table(t("routes.members"), columns, answer.members),
    answer.ties > 0 && el("p", { class: "notice" }, t("routes.ties", { count: answer.ties })),
  ];
  const words = { title: t("routes.load"), note: t("routes.load.note"), multiple: true };
  if (await table_upload(words, (fields) => reasoned("routes", { ...fields, group }), shown, () => ({}))) await page.reload();
}

/** @param {Page} page */
export async function show(page) {
  const { main, fields, signal } = page;
  await style("notifications.css");
  const words = group_words((await told("group list", {}, signal)).groups);
  if (words.length === 0) return put(main, head(t("page.routes")), empty(t("routes.no.group")));
  const { group = words[0], member = "", covering = "" } = fields,
    asked = { group, member, covering, limit: PAGE },
    review = await told("notify review", { group, member }, signal);
  const options = words.map((word) => [word, plain(word, 64)]);
  const filter = form(
    [
      choice(t("notified.group"), "group", options, group),
      field(t("routes.covering"), { name: "covering", value: covering, placeholder: "192.0.2.17", class: "value" }),
    ],
    t("findings.filter"),
    (values) => (location.hash = address("routes", { group: values.group, covering: values.covering.trim() })),
    { kind: "" },
  );
  filter.classList.add("finding-filter");
  const routes = await told("notify routes", asked, signal).catch(blamed_on(filter));
  put(
    main,
    head(
      t("page.routes"),
      member && el("a", { href: address("routes", { group }) }, t("routes.all")),
      may("tables") && button(t("routes.load"), () => load(group, page)),
    ),
    filter,
    routes && !covering && [routes.members.length > 0 && members(routes.members, group), waiting(review, group, member, page)],
    routes && entries(routes, asked, page),
  );
}
