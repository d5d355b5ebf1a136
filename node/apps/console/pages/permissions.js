// permissions: partners' requests to pass an object on, and this agency's own. A report with its parts is one row, and one answer.
import { may, request, told } from "./act.js";
import { button, check, dialog, field, toast } from "./forms.js";
import { address, badge, el, foreign, plain, section, table } from "./show.js";
import { cut, title_of } from "./terms.js";
import { account_toast, parts_list, pass_on, whole_of } from "./wholes.js";
import { t, t_or } from "./words.js";

/** @type {Record<string, number>} */
const CODES = { H1: 2, H2: 4 }; // MARKS_H1, MARKS_H2
const ROWS_MOST = 200;

/** @param {Permission} row */
const of_us = (row) => row.incoming;
/** @param {Permission} row */
const waits = (row) => row.state === "asked" && !row.lapsed;
/** @param {Permission} row */
const name_of = (row) => title_of({ title: row.title, type: row.id.split("--")[0] });

/** @param {Permission} row @param {Page} page */
function answer_buttons(row, page) {
  const body = { id: row.id, objects: row.objects, other: row.agency, readers: [row.reader] };
  const names = { agency: plain(row.agency, 60), reader: plain(row.reader, 60) };
  /**
   * @param {string} key @param {() => Content | Promise<Content>} fields @param {(values: Values) => unknown} submit
   * @param {string | undefined} kind
   */
  const decides = (key, fields, submit, kind = undefined) =>
    button(t(key), async () => (await dialog(t(key + ".title"), await fields(), t(key), submit)) && page.reload(), kind);
  const subject = () => el("p", {}, el("strong", {}, cut(name_of(row), 160)));
  const reason = () => [
    subject(),
    row.count > 1 && el("p", {}, t("permission.all", { count: row.count })),
    field(t("act.reason"), { name: "reason", maxlength: 200 }),
  ];
  const terms = async () => {
    const { parts } = await whole_of({ id: row.id, objects: row.objects, other: page.user.agency }, page.signal);
    return [
      subject(),
      parts_list(t("permission.note", { ...names, count: parts.length }), parts),
      el("p", {}, t("permission.recall")),
      field(t("permission.until"), { name: "until", type: "date" }),
      Object.keys(CODES).map((code) => check(t("permission.code." + code), { name: code })),
    ];
  };
  const grant = async (/** @type {Values} */ values) => {
    const codes = Object.keys(CODES).reduce((bits, code) => bits | (values[code] ? CODES[code] : 0), 0),
      until_ms = values.until ? Date.parse(values.until + "T23:59:59Z") : 0;
    const account = await told("whole grant", { ...body, until_ms, codes });
    if (account.codes_in_force) toast(new Error(t("permission.codes.stay", { codes: account.codes_in_force })));
    else if (account.warning) toast(new Error(t("permission.members")));
    else account_toast(t("permission.granted", { count: account.count }), account);
  };
  /** @param {string} verb */
  const ends = (verb) => (/** @type {Values} */ values) => request("whole " + verb, { ...body, note: values.reason });
  if (row.state === "granted") return decides("permission.withdraw", reason, ends("withdraw"));
  const grants = !row.lapsed && decides("permission.grant", terms, grant, "main");
  return row.state === "asked" && [grants, decides("permission.deny", reason, ends("deny"))];
}

/** @param {Permission} row @param {Page} page */
function buttons(row, page) {
  if (of_us(row)) return may("decide") && answer_buttons(row, page);
  const pass = () => pass_on({ id: row.id, title: name_of(row), author: row.agency }, page, row.reader);
  return row.state === "granted" && row.title && may("pass-on") && button(t("deed.pass"), pass);
}

/** The section, if there is any permission, and whether a partner waits for an answer. @param {Page} page */
export async function permissions(page) {
  const { documents: rows } = await request("whole permissions", {}, page.signal);
  const what = (/** @type {Permission} */ row) => [
    el("a", { href: address("dossier", { id: row.id }) }, cut(name_of(row), 120)),
    row.count > 1 && el("small", {}, " ", t("publication.objects", { count: row.count })),
  ];
  const state = (/** @type {Permission} */ row) =>
    badge(row.lapsed ? t("permission.state.lapsed") : t_or("permission.state." + row.state, row.state), waits(row) ? "info" : "");
  /** @type {Columns<Permission>} */
  const columns = [
    { head: t("permission.who"), cell: (row) => foreign(of_us(row) ? row.agency : page.user.agency, 80), class: "party" },
    { head: t("permission.what"), cell: what, class: "name" },
    { head: t("permission.whom"), cell: (row) => foreign(row.reader, 40), class: "party" },
    { head: t("act.reason"), cell: (row) => row.reason && foreign(row.reason, 160) },
    { head: t("state"), cell: state },
    {
      head: el("span", { class: "unseen" }, t("act.actions")),
      cell: (row) => el("div", { class: "buttons" }, buttons(row, page)),
      class: "tight",
    },
  ];
  rows.sort((one, other) => +waits(other) - +waits(one) || other.at.localeCompare(one.at));
  const more = rows.length > ROWS_MOST && el("p", { class: "quiet" }, t("and.more", { count: rows.length - ROWS_MOST }));
  return {
    node: rows.length > 0 && section(t("permission.title"), table(t("permission.title"), columns, rows.slice(0, ROWS_MOST)), more),
    pressing: rows.some((row) => waits(row) && of_us(row)),
  };
}
