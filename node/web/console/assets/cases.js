// Cases: this agency's own records as dossiers, with the partners' objects that meet them.
import "./cases.words.js";
import { request } from "./act.js";
import { markdown } from "./markdown.js";
import { address, badge, card, command, el, empty, facts, foreign, head, person, put, section, table, tlp, when } from "./show.js";
import { cut, link_to, long_table, type_name } from "./terms.js";
import { number, t, t_or } from "./words.js";

const state = (file) => badge(t_or("case." + file.state, file.state), file.state === "open" ? "info" : "");
const hint = (...words) => el("code", {}, command("case", ...words));

function list({ cases }) {
  const link = (row) => el("a", { href: address("cases", { name: row.name }) }, el("strong", {}, cut(row.name, 80)));
  const columns = [
    { head: t("case"), cell: link },
    { head: t("state"), cell: state, class: "tight" },
    { head: t("case.label"), cell: (row) => tlp(row.tlp), class: "tight" },
    { head: t("case.records"), cell: (row) => number(row.records), class: "number" },
    { head: t("case.until"), cell: (row) => (row.retain_until ? when(row.retain_until) : t("case.no.end")), class: "tight" },
  ];
  const none = empty(t("case.none"), t("case.none.next"), " ", hint("open", "NAME"));
  cases.sort((a, b) => Number(a.state !== "open") - Number(b.state !== "open") || a.name.localeCompare(b.name));
  const note = el("p", { class: "quiet" }, t("case.note"), " ", hint("open", "NAME"));
  return [head(t("page.cases")), cases.length > 0 ? [note, table(t("page.cases"), columns, cases)] : none];
}

// The node sends the first rows of a long list.
function part(title, columns, rows, count, none) {
  const rest = count > rows.length && el("p", { class: "quiet" }, t("case.rest", { count: count - rows.length }));
  return section([title, el("small", {}, number(count))], rows.length > 0 ? long_table(title, columns, rows) : none, rest);
}

// A record without a name is summed up by its pattern. Of a pattern for one plain value, the value says enough.
function record_title(summary) {
  const value = /^\[[\w-]+:value = '([^'\\]+)'\]$/.exec(summary)?.[1];
  return value ? el("span", { class: "value" }, foreign(value, 160)) : foreign(summary, 160);
}

function dossier(file) {
  const theirs = (row) => link_to({ id: row.object, title: row.object_summary, type: row.object.split("--")[0] });
  const meetings = [
    { head: t("case.theirs"), cell: (row) => [theirs(row), row.new && [" ", badge(t("new"), "info")]] },
    { head: t("case.ours"), cell: (row) => record_title(row.record_summary) },
    { head: t("case.match"), cell: (row) => t_or("case.match." + row.match, row.match) },
    { head: t("source"), cell: (row) => foreign(row.agency, 60), class: "name" },
    { head: t("time"), cell: (row) => when(row.arrived), class: "tight" },
  ];
  const records = [
    { head: t("case.ours"), cell: (row) => record_title(row.summary || type_name(row.type)) },
    { head: t("kind"), cell: (row) => type_name(row.type), class: "tight" },
    { head: t("modified"), cell: (row) => when(row.changed), class: "tight" },
  ];
  const about = facts([
    [t("case.purpose"), file.purpose && foreign(file.purpose)],
    [t("case.basis"), file.legal_basis && foreign(file.legal_basis)],
    [t("case.opened"), [when(file.opened), " · ", person(file.by)]],
    [t("case.until"), file.retain_until && when(file.retain_until)],
  ]);
  return [
    el("div", { class: "title" }, el("p", { class: "eyebrow" }, t("case")), head(foreign(file.name), tlp(file.tlp), state(file))),
    card(file.text && markdown(file.text), about),
    part(t("case.meetings"), meetings, file.meetings, file.meeting_count, empty(t("case.meetings.none"))),
    part(t("case.records"), records, file.records, file.record_count, empty(t("case.empty"), hint("add", file.name, "FILE"))),
  ];
}

/** @param {import("./app.js").Page} page */
export async function show({ main, fields: { name }, signal }) {
  const { documents } = await request(name ? "case show" : "case list", name ? { name } : {}, signal);
  put(main, (name ? dossier : list)(documents[0]));
}
