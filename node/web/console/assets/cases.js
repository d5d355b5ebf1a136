// Cases: this agency's own records as dossiers, with the partners' objects that meet them.
import { label_choice, labels, may, reasoned, request, told } from "./act.js";
import { area, button, check, dialog, field, toast } from "./forms.js";
import { markdown } from "./markdown.js";
import { status_badges } from "./object.js";
import { address, badge, card, el, empty, facts, foreign, head, person, put, section, table, tlp, when } from "./show.js";
import { cut, joined, link_to, long_table, title_of, type_name } from "./terms.js";
import { number, t, t_or } from "./words.js";

const NOT_LISTED = 0, // enum listing_mode
  OFFERED = 1;
const PERSON = ["name", "date_of_birth", "phone", "passport", "iban", "plate"]; // columns of a table of persons

const ROLES = ["witness", "victim", "minor"];

const state = (file) => badge(t_or("case." + file.state, file.state), file.state === "open" ? "info" : "");

// --- acts ---

async function case_open() {
  const fields = [
    field(t("case.name"), { name: "name", required: true, maxlength: 64, autocomplete: "off" }),
    area(t("case.text"), { name: "text", rows: 2, maxlength: 1000 }),
    label_choice(),
    field(t("case.purpose"), { name: "purpose", maxlength: 64 }),
    field(t("case.basis"), { name: "legal_basis", maxlength: 64 }),
    field(t("case.until"), { name: "until", type: "date" }, t("case.grounds")),
  ];
  const submit = ({ until, tlp: label, name, ...texts }) =>
    told("case open", {
      ...texts,
      name: name.trim(),
      tlp: labels.indexOf(label) + 1,
      retain_until_ms: until ? Date.parse(until + "T23:59:59Z") : 0,
    });
  const made = await dialog(t("case.new"), fields, t("case.new"), submit);
  if (made) location.hash = address("cases", { name: made.name });
}

async function records_add(file, title, fields, text_of, page) {
  const submit = (values) => reasoned("records", { case: file.name, tlp: file.tlp, ...text_of(values) });
  const done = await dialog(title, fields, t("case.add"), submit);
  if (!done) return;
  toast(t("case.added", { count: done.added, known: done.known }));
  await page.reload();
}

function person_add(file, page) {
  const props = { name: { required: true }, date_of_birth: { type: "date" }, phone: { placeholder: "+43 …" } };
  const fields = PERSON.map((name) =>
    field(
      t("person.field." + name),
      { name, autocomplete: "off", ...props[name] },
      name === "date_of_birth" && t("person.born.note"),
    ),
  );
  const boxes = ROLES.map((name) => check(t("person.role." + name), { name })),
    note = el("small", {}, t("person.roles.note"));
  const roles = el("fieldset", { class: "recipients" }, el("legend", {}, t("person.roles")), el("div", {}, boxes), note);
  const text_of = (typed) => {
    const values = { ...typed, role: ROLES.filter((name) => typed[name]).join(", ") },
      given = [...PERSON, "role"], // also the empty ones: a name alone would not look like a table of persons
      cell = (name) => '"' + values[name].trim().replaceAll('"', '""') + '"';
    return { text: given.join(",") + "\n" + given.map(cell).join(",") + "\n", personal: "yes" };
  };
  return records_add(file, t("case.add.person"), [fields, roles], text_of, page);
}

function values_add(file, page) {
  const fields = [
    area(t("case.values"), { name: "text", required: true, class: "value", rows: 6 }, t("case.values.note")),
    check(t("case.personal"), { name: "personal" }),
  ];
  return records_add(file, t("case.add.values"), fields, (values) => values, page);
}

// Partners for which the command line has set more than an offer are left as they are.
async function offer(file, offers, page) {
  const { agencies } = await told("reach partners", {}, page.signal),
    mode = (name) => offers.find((each) => each.agency === name)?.mode,
    names = agencies.map((each) => each.agency).filter((name) => !mode(name) || mode(name) === "offered");
  const boxes = names.map((name) => check(foreign(name, 80), { name: "partner", value: name, checked: Boolean(mode(name)) }));
  const submit = async (_, form) => {
    const chosen = new FormData(form).getAll("partner"),
      ended = names.filter((name) => mode(name) && !chosen.includes(name));
    if (chosen.length > 0) await request("hit list", { case_name: file.name, mode: OFFERED, partners: chosen });
    if (ended.length > 0) await request("hit list", { case_name: file.name, mode: NOT_LISTED, partners: ended });
  };
  if (await dialog(t("case.offer"), [el("p", {}, t("case.offer.note")), boxes], t("case.offer.go"), submit)) await page.reload();
}

function case_buttons(file, offers, page) {
  const open = file.state === "open",
    switched = () => request(open ? "case close" : "case open", { name: file.name }).then(page.reload);
  return [
    open &&
      may("cases") && [
        button(t("case.add.person"), () => person_add(file, page), "main"),
        button(t("case.add.values"), () => values_add(file, page)),
        button(t("case.offer"), () => offer(file, offers, page)),
      ],
    open && may("requests") && button(t("case.ask"), () => (location.hash = address("hits", { case: file.name }))),
    may("cases") && button(t(open ? "case.close" : "case.reopen"), switched),
  ];
}

// --- the pages ---

function list({ cases }) {
  const link = (row) => el("a", { href: address("cases", { name: row.name }) }, el("strong", {}, cut(row.name, 80)));
  const columns = [
    { head: t("case"), cell: link },
    { head: t("state"), cell: state, class: "tight" },
    { head: t("case.label"), cell: (row) => tlp(row.tlp), class: "tight" },
    { head: t("case.records"), cell: (row) => number(row.records), class: "number" },
    { head: t("case.until"), cell: (row) => (row.retain_until ? when(row.retain_until) : t("case.no.end")), class: "tight" },
  ];
  const none = empty(t("case.none"), t("case.none.next"));
  cases.sort((a, b) => Number(a.state !== "open") - Number(b.state !== "open") || a.name.localeCompare(b.name));
  const note = el("p", { class: "quiet" }, t("case.note")),
    buttons = el("div", { class: "buttons" }, may("cases") && button(t("case.new"), case_open, "main"));
  return [head(t("page.cases"), buttons), cases.length > 0 ? [note, table(t("page.cases"), columns, cases)] : none];
}

// The node sends the first rows of a long list.
function part(title, columns, rows, count, none) {
  const rest = count > rows.length && el("p", { class: "quiet" }, t("case.rest", { count: count - rows.length }));
  return section([title, el("small", {}, number(count))], rows.length > 0 ? long_table(title, columns, rows) : none, rest);
}

function dossier(file, offers, page) {
  const theirs = (row) => link_to({ id: row.object, title: row.object_title, type: row.object.split("--")[0] });
  const meetings = [
    { head: t("case.theirs"), cell: (row) => [theirs(row), status_badges(row), row.new && [" ", badge(t("new"), "info")]] },
    { head: t("case.ours"), cell: (row) => foreign(title_of({ title: row.record_title })) },
    { head: t("case.match"), cell: (row) => t_or("case.match." + row.match, row.match) },
    { head: t("source"), cell: (row) => foreign(row.agency, 60), class: "name" },
    { head: t("time"), cell: (row) => when(row.arrived), class: "tight" },
  ];
  const records = [
    { head: t("case.ours"), cell: (row) => [foreign(title_of(row)), status_badges(row)] },
    { head: t("kind"), cell: (row) => type_name(row.type), class: "tight" },
    { head: t("modified"), cell: (row) => when(row.changed), class: "tight" },
  ];
  const about = facts([
    [t("case.purpose"), file.purpose && foreign(file.purpose)],
    [t("case.basis"), file.legal_basis && foreign(file.legal_basis)],
    [t("case.opened"), [when(file.opened), " · ", person(file.by)]],
    [t("case.until"), file.retain_until && when(file.retain_until)],
    [t("case.offered"), offers.length > 0 && joined(offers.map((each) => foreign(each.agency, 60)))],
  ]);
  return [
    el("div", { class: "title" }, el("p", { class: "eyebrow" }, t("case")), head(foreign(file.name), tlp(file.tlp), state(file))),
    card(file.text && markdown(file.text), about, el("div", { class: "buttons" }, case_buttons(file, offers, page))),
    part(t("case.meetings"), meetings, file.meetings, file.meeting_count, empty(t("case.meetings.none"))),
    part(t("case.records"), records, file.records, file.record_count, empty(t("case.empty"))),
  ];
}

/** @param {import("./app.js").Page} page */
export async function show(page) {
  const { main, fields, signal } = page,
    { name } = fields;
  if (!name) return put(main, list(await told("case list", {}, signal)));
  const file = await told("case show", { name }, signal);
  put(main, dossier(file, (await told("hit offers", { name }, signal)).cases, page));
}
