// Cases: the list, and each case as a workplace: its own records, what partners know of them, and its timeline. The field `name`
// shows one case, `tab` one of its tabs, and `record` one of its records.
import { label_choice, labels, may, request, told } from "./act.js";
import { grounds_fields, hold_marks, retention_ms, terms_buttons } from "./case_terms.js";
import { case_timeline, file_more } from "./case_timeline.js";
import { area, button, check, dialog, field, tabs, toast } from "./forms.js";
import { hits_table } from "./hits.js";
import { closing_agreed, due_section, incident_buttons, incident_tab } from "./incident.js";
import { markdown } from "./markdown.js";
import { status_badges } from "./object.js";
import { adding_buttons, record_address, record_kind, record_page, role_badges } from "./record.js";
import { ask_partner } from "./requests.js";
import {
  address,
  badge,
  card,
  el,
  empty,
  facts,
  foreign,
  head,
  last_day,
  person,
  plain,
  put,
  section,
  table,
  tlp,
  when,
} from "./show.js";
import { cut, joined, link_to, long_table, patiently, title_of } from "./terms.js";
import { number, t, t_or } from "./words.js";

const NOT_LISTED = 0, // enum listing_mode
  OFFERED = 1;

/** @param {{state: string}} file */
const state = (file) => badge(t_or("case." + file.state, file.state), file.state === "open" ? "info" : "");

/** The page keeps this tab when it is drawn anew. @param {Case} file @param {string} tab */
const tab_note = (file, tab) => history.replaceState(null, "", address("cases", { name: file.name, tab }));

// --- acts ---

async function case_open() {
  const fields = [
    field(t("case.name"), { name: "name", required: true, maxlength: 64, autocomplete: "off" }),
    area(t("case.text"), { name: "text", rows: 2, maxlength: 1000 }),
    label_choice(),
    grounds_fields(),
  ];
  const submit = (/** @type {Values} */ { until, tlp: label, name, ...texts }) =>
    told("case open", {
      ...texts,
      name: name.trim(),
      tlp: labels.indexOf(label) + 1,
      retain_until_ms: retention_ms(until),
    });
  const made = await dialog(t("case.new"), fields, t("case.new"), submit);
  if (made) location.hash = address("cases", { name: made.name });
}

/** @param {Case} file @param {Page} page */
async function assign(file, page) {
  const input = field(
      t("case.owner"),
      { name: "note", value: page.user.name, required: true, maxlength: 64 },
      t("case.owner.note"),
    ),
    submit = (/** @type {Values} */ { note }) => request("case assign", { name: file.name, note: note.trim() });
  if (await dialog(t("case.assign"), input, t("record.save"), submit)) await page.reload();
}

/** @param {Case} file @param {Page} page */
async function ask_for(file, page) {
  const { name, purpose, legal_basis, tlp: label } = file;
  if (!(await ask_partner({ case: name, purpose, legal_basis, tlp: label }))) return;
  tab_note(file, "timeline");
  toast(t("requests.sent"));
  await page.reload();
}

// Partners for which the command line has set more than an offer are left as they are.
/** @param {Case} file @param {Offer[]} offers @param {Page} page */
async function offer(file, offers, page) {
  const { agencies } = await told("reach partners", {}, page.signal),
    mode = (/** @type {string} */ name) => offers.find((each) => each.agency === name)?.mode,
    names = agencies.map((each) => each.agency).filter((name) => !mode(name) || mode(name) === "offered");
  const boxes = names.map((name) => check(foreign(name, 80), { name: "partner", value: name, checked: Boolean(mode(name)) }));
  /** @param {Values} _ @param {HTMLFormElement} form */
  const submit = async (_, form) => {
    const chosen = new FormData(form).getAll("partner"),
      ended = names.filter((name) => mode(name) && !chosen.includes(name));
    if (chosen.length > 0) await request("hit list", { case_name: file.name, mode: OFFERED, partners: chosen });
    if (ended.length > 0) await request("hit list", { case_name: file.name, mode: NOT_LISTED, partners: ended });
  };
  if (await dialog(t("case.offer"), [el("p", {}, t("case.offer.note")), boxes], t("case.offer.go"), submit)) await page.reload();
}

/** @param {Case} file @param {Page} page */
const exported = async (file, page) => (await import("./case_export.js")).case_export(file.name, page);

/** @param {...Content} buttons */
const toolbar = (...buttons) => el("div", { class: "buttons" }, buttons);

/** The buttons of each tab; the first is its main action. @param {Case} file @param {Offer[]} offers @param {Page} page */
function case_buttons(file, offers, page) {
  const open = file.state === "open",
    works = open && may("cases"),
    adding = adding_buttons(file, page),
    switched = async () =>
      (!open || (await closing_agreed(file.incident))) &&
      request(open ? "case close" : "case open", { name: file.name }).then(page.reload);
  return {
    records: works && adding.records,
    timeline: works && [adding.timeline, button(t("case.tie"), () => file_more(file, page), "link")],
    partners: open && [
      works && may("requests") && button(t("case.request"), () => ask_for(file, page), "main"),
      may("requests") && button(t("case.ask"), () => (location.hash = address("hits", { case: file.name }))),
      works && button(t("case.offer"), () => offer(file, offers, page)),
    ],
    details: may("cases") && [
      button(t("case.assign"), () => assign(file, page)),
      button(t(open ? "case.close" : "case.reopen"), switched),
    ],
  };
}

// --- the pages ---

/** @param {{cases: CaseRow[]}} given @param {boolean} all false: only incidents @param {Content} due @param {Page} page */
function list({ cases }, all, due, page) {
  /** @param {{name: string}} row */
  const link = (row) => el("a", { href: address("cases", { name: row.name }) }, el("strong", {}, cut(row.name, 80)));
  /** @type {Columns<CaseRow>} */
  const columns = [
    { head: t("case"), cell: link },
    { head: t("state"), cell: state, class: "tight" },
    { head: t("case.label"), cell: (row) => tlp(row.tlp), class: "tight" },
    { head: t("case.owner"), cell: (row) => person(row.owner) },
    { head: t("case.records"), cell: (row) => number(row.records), class: "number" },
    { head: t("case.until"), cell: (row) => (row.retain_until ? last_day(row.retain_until) : t("case.no.end")), class: "tight" },
  ];
  const none = all ? empty(t("case.none"), t("case.none.next")) : empty(t("case.policy"), t("policy.operator"));
  cases.sort((a, b) => Number(a.state !== "open") - Number(b.state !== "open") || a.name.localeCompare(b.name));
  const note = el("p", { class: "quiet" }, t("case.note")),
    buttons = toolbar(may("cases") && [all && button(t("case.new"), case_open, "main"), incident_buttons(page)]);
  return [head(t("page.cases"), buttons), due, cases.length > 0 ? [note, table(t("page.cases"), columns, cases)] : none];
}

// "case show" has the first records only.
/** @param {string} name @param {AbortSignal} signal */
async function all_records(name, signal) {
  /** @type {RecordRow[]} */
  const rows = [];
  for (let after = 0, more = true; more; more = after !== 0) {
    const { documents, done } = await patiently(() => request("case records", { name, after }, signal));
    rows.push(...documents.filter((each) => each.type !== "artifact"));
    after = done[1];
  }
  return rows;
}

/** The records, of which the ticked ones are shared. @param {Case} file @param {Content} adding buttons @param {Page} page */
function records_tab(file, adding, page) {
  const /** @type {Set<string>} */ ticked = new Set(),
    shares = file.state === "open" && may("cases") && may("share"),
    list = el("div", { class: "long" });
  const share = button(
    t("case.share"),
    () => (location.hash = address("share", { case: file.name, records: [...ticked].join(",") })),
  );
  /** @param {string} id @param {boolean} on */
  const tick = (id, on) => {
    ticked[on ? "add" : "delete"](id);
    put(share, t("case.share"), ticked.size > 0 && ` (${number(ticked.size)})`);
  };
  // A file goes with a request, where it gets its own label.
  const box = (/** @type {RecordRow} */ row) =>
    row.type !== "file" &&
    el("input", {
      "type": "checkbox",
      "aria-label": t("case.tick", { title: plain(title_of(row), 120) }),
      "checked": ticked.has(row.id),
      "onchange": (event) => tick(row.id, event.target.checked),
    });
  const link = (/** @type {RecordRow} */ row) => el("a", { href: record_address(row) }, cut(title_of(row), 120));
  /** @type {Columns<RecordRow>} */
  const columns = [
    {
      head: t("case.ours"),
      cell: (row) => [
        shares && el("label", { class: "ticking" }, box(row)),
        link(row),
        role_badges(row),
        status_badges(row),
        row.particulars && [" ", el("small", {}, foreign(row.particulars))],
      ],
    },
    { head: t("kind"), cell: record_kind, class: "tight" },
    { head: t("modified"), cell: (row) => when(row.changed), class: "tight" },
  ];
  /** @param {RecordRow[]} rows @returns {void} */
  const draw = (rows) =>
    put(
      list,
      rows.length > 0 ? long_table(t("case.records"), columns, rows) : empty(t("case.empty")),
      rows === file.records &&
        file.record_count > rows.length &&
        button(t("case.all", { count: file.record_count }), async () => draw(await all_records(file.name, page.signal))),
    );
  draw(file.records);
  return [
    toolbar(adding, shares && share),
    shares && file.records.length > 0 && el("p", { class: "quiet" }, t("case.tick.note")),
    list,
  ];
}

/** @param {Case} file @param {Pick<Hits, "hits" | "more">} hits @param {number} answers */
function partners_section(file, { hits, more }, answers) {
  /** @param {Meeting} row */
  const theirs = (row) => link_to({ id: row.object, title: row.object_title, type: row.object.split("--")[0] });
  const ours = (/** @type {Meeting} */ row) =>
    el("a", { href: record_address({ case: file.name, id: row.record }) }, cut(title_of({ title: row.record_title }), 80));
  /** @type {Columns<Meeting>} */
  const columns = [
    { head: t("case.theirs"), cell: (row) => [theirs(row), status_badges(row), row.new && [" ", badge(t("new"), "info")]] },
    { head: t("case.ours"), cell: ours },
    { head: t("case.match"), cell: (row) => t_or("case.match." + row.match, row.match) },
    { head: t("source"), cell: (row) => foreign(row.agency, 60), class: "name" },
    { head: t("time"), cell: (row) => when(row.arrived), class: "tight" },
  ];
  const count = file.meeting_count + hits.length + more + answers,
    rest = file.meeting_count - file.meetings.length + more;
  const node = section(
    t("case.meetings"),
    count === 0 && empty(t("case.meetings.none")),
    file.meetings.length > 0 && long_table(t("case.meetings"), columns, file.meetings),
    hits.length > 0 && hits_table(hits, false),
    answers > 0 && el("p", { class: "below" }, t("case.answers", { count: answers })),
    rest > 0 && el("p", { class: "quiet" }, t("case.rest", { count: rest })),
  );
  return { node, count };
}

/** Without `records`, or if the policy hides cases, a user sees only incidents. @param {AbortSignal} signal */
const sees_all = async (signal) => may("records") && (await told("known limits", {}, signal)).cases !== "policy";

/** @param {Page} page */
async function case_page(page) {
  const { signal } = page,
    { name } = page.fields;
  const file = await told("case show", { name }, signal),
    compared = !file.incident || (await sees_all(signal)),
    offers = compared ? (await told("hit offers", { name }, signal)).cases : [],
    found = compared ? await told("hit found", { name }, signal) : { hits: [], more: 0 },
    timeline = await case_timeline(file, found.hits, page);
  const about = facts([
    [t("case.owner"), person(file.owner)],
    [t("case.purpose"), file.purpose && foreign(file.purpose)],
    [t("case.basis"), file.legal_basis && foreign(file.legal_basis)],
    [t("case.until"), file.retain_until && last_day(file.retain_until)],
  ]);
  const buttons = case_buttons(file, offers, page),
    known = partners_section(file, found, timeline.answers),
    offered = offers.length > 0 && facts([[t("case.offered"), joined(offers.map((each) => foreign(each.agency, 60)))]]),
    fresh = file.meetings.some((each) => each.new);
  /** @param {string} key @param {Content} beside @param {...Content} content */
  const tab = (key, beside, ...content) => ({ name: key, title: [t("case.tab." + key), beside && [" ", beside]], content });
  const all = [
    ...(file.incident ? [tab("incident", null, incident_tab(file, file.incident, page))] : []),
    tab("records", el("small", {}, number(file.record_count)), records_tab(file, buttons.records, page)),
    tab("timeline", timeline.ending && badge(t("case.ending"), "warn"), toolbar(buttons.timeline), timeline.nodes),
    tab(
      "partners",
      fresh ? badge(t("new"), "info") : el("small", {}, number(known.count)),
      toolbar(buttons.partners),
      offered,
      known.node,
    ),
    tab("details", null, card(about, toolbar(buttons.details, terms_buttons(file, page)))),
  ];
  const exporting = may("case-export") && toolbar(button(t("case.export"), () => exported(file, page)));
  // Opening the case has marked its new matches as seen, so they come first.
  const first = page.fields.tab ?? (fresh ? "partners" : all[0].name);
  put(
    page.main,
    el(
      "div",
      { class: "title" },
      el("p", { class: "eyebrow" }, t("case")),
      head(foreign(file.name), tlp(file.tlp), state(file), exporting),
    ),
    hold_marks(file.name, page),
    file.text && markdown(file.text),
    tabs(t("case"), all, first, (chosen) => tab_note(file, chosen)),
  );
}

/** @param {Page} page */
export async function show(page) {
  if (page.fields.name) return page.fields.record ? record_page(page) : case_page(page);
  const { signal } = page,
    [cases, all, due] = await Promise.all([told("case list", {}, signal), sees_all(signal), may("cases") && due_section(page)]);
  put(page.main, list(cases, all, due, page));
}
