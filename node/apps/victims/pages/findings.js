// findings: the rows of notifications, with their filter, their export, and a recipient's marks.
import { may, reasoned, told } from "./act.js";
import { download } from "./files.js";
import { button, choice, dialog, field, form, toast } from "./forms.js";
import { address, badge, el, empty, facts, foreign, plain, put, table, tlp } from "./show.js";
import { t, t_or } from "./words.js";

const PAGE = 100;
const FILTERS = ["words", "about", "type", "state", "to"];
// The columns in which reports name the malware or the weakness.
const TELLING = ["tag", "infection", "family", "malware.name", "classification.identifier"];
// A request names a state by its place here, from 1.
const STATES = ["open", "handled", "not-ours"];
/** @type {Values} */
const TONES = { "open": "warn", "handled": "good", "not-ours": "" };

/** A type of the taxonomy. @param {string} type */
export const type_name = (type) => t_or("findings.type." + type, type);

/** @param {Values} fields of the page */
export const filtered = (fields) => FILTERS.some((name) => fields[name]);

/** @param {Page} page @param {string[]} types those that can be chosen */
export function filter_form(page, types) {
  const { id, from, to, words = "", about = "", type, state } = page.fields,
    any = ["", t("findings.any")];
  const fields = [
    field(t("findings.words"), { name: "words", value: words, type: "search" }),
    field(t("findings.about"), { name: "about", value: about, placeholder: "192.0.2.0/24", class: "value" }),
    choice(t("notified.what"), "type", [any, ...types.map((each) => [each, type_name(each)])], type),
    choice(t("findings.state"), "state", [any, ...STATES.map((each) => [each, t("findings.state." + each)])], state),
  ];
  const submit = (/** @type {Values} */ values) => {
    location.hash = address("notifications", { id, from, to, ...values, about: values.about.trim() });
  };
  const all = to && el("a", { href: address("notifications", { id, from }) }, t("findings.only", { name: plain(to, 60) }));
  const node = form(fields, t("findings.filter"), submit, { kind: "", beside: all });
  node.classList.add("finding-filter");
  return node;
}

/** @param {FindingRow} row */
function host(row) {
  const at = row.address && row.port ? `${row.address.includes(":") ? `[${row.address}]` : row.address}:${row.port}` : row.address;
  return [at, row.name, row.account].filter(Boolean);
}

/** @param {FindingRow} row */
function details(row) {
  const all = [
    ["AS", row.asn && String(row.asn)],
    [t("findings.country"), row.country],
    ...row.columns.map((column) => [foreign(column.name, 60), foreign(column.value)]),
  ].filter(([, value]) => value);
  const telling = row.columns.find((column) => TELLING.includes(column.name) && column.value),
    summary = telling ? el("bdi", {}, plain(telling.value, 32)) : t("findings.columns", { count: all.length });
  return all.length > 0 && el("details", {}, el("summary", {}, summary), facts(all));
}

/**
 * @param {Values} which @param {boolean} own this agency sent them
 * @param {false | ((row: FindingRow) => Content)} box
 * @returns {Columns<FindingRow>}
 */
const columns_of = (which, own, box) => [
  {
    head: t("findings.host"),
    cell: (row) => {
      const names = host(row).map((text) => el("div", {}, foreign(text, 120)));
      return el("div", { class: "host" }, box && box(row), el("div", { class: "value" }, names));
    },
  },
  // A dynamic address changes hands within minutes, so the time keeps its seconds.
  { head: t("findings.seen"), cell: (row) => el("time", { datetime: row.seen }, row.seen.slice(0, 19).replace("T", " ")) },
  { head: t("notified.what"), cell: (row) => type_name(row.type) },
  own && { head: t("notified.member"), cell: (row) => foreign(row.to, 60) },
  !which.id && {
    head: t("notified.from"),
    cell: (row) => [
      el("a", { href: address("notifications", { id: row.notification, from: row.agency }) }, foreign(row.agency, 60)),
      " ",
      tlp(row.tlp),
    ],
  },
  { head: t("findings.state"), cell: (row) => badge(t("findings.state." + row.state), TONES[row.state]) },
  { head: t("findings.details"), cell: details, by: false },
];

/** @param {Fields} asked @param {string} format */
async function save(asked, format) {
  const { file, written } = await reasoned("findings", { format, body: JSON.stringify(asked) }),
    [ending, type] = format === "csv" ? [".csv", "text/csv"] : [".jsonl", "application/x-ndjson"];
  download("comity-findings" + ending, file, type);
  toast(t("findings.saved", { count: written }));
}

/** Marks rows of any notifications. Resolves to how many have changed. @param {FindingRow[]} rows @param {string} state */
async function mark_rows(rows, state) {
  let marked = 0;
  for (let rest = rows; rest.length > 0; ) {
    const { notification: id, agency: from } = rest[0],
      same = (/** @type {FindingRow} */ row) => row.notification === id && row.agency === from,
      ids = rest.filter(same).map((row) => row.id);
    marked += (await told("notify mark", { id, from, choice: { rows: ids }, state: STATES.indexOf(state) + 1 })).marked;
    rest = rest.filter((row) => !same(row));
  }
  return marked;
}

/** Marks all that the filter chooses, also rows that are not shown yet. @param {Fields} asked */
async function mark_all(asked) {
  const { matched: count } = await told("notify count", asked);
  const states = STATES.map((each) => [each, t("findings.state." + each)]);
  const submit = (/** @type {Values} */ { state }) => told("notify mark", { ...asked, state: STATES.indexOf(state) + 1 });
  const fields = choice(t("findings.state"), "state", states, "handled", t("findings.mark.note"));
  return dialog(t("findings.mark.count", { count }), fields, t("findings.mark"), submit);
}

/**
 * The rows that the page's filter chooses.
 * @param {Page} page
 * @param {Values} which `id` and `from`; empty: all that came
 * @param {boolean} own this agency sent them
 * @param {() => Promise<void>} changed is called after a mark
 */
export async function findings(page, which, own, changed) {
  const { words, about, type, state, to } = page.fields,
    asked = { ...which, choice: { words, about, type, to, state: STATES.indexOf(state) + 1 } },
    marks = !own && may("share"),
    node = el("div", { class: "findings" }),
    /** @type {Set<FindingRow>} */ ticked = new Set();
  let /** @type {FindingRow[]} */ rows = [],
    next = 0;
  // The node ends a page early when it has searched for a while.
  async function load(/** @type {number} */ count) {
    do {
      const limit = Math.min(count - rows.length, 1000),
        answer = await told("notify rows", { ...asked, after: next, limit }, page.signal);
      rows = [...rows, ...answer.rows];
      next = answer.next;
    } while (next !== 0 && rows.length < count);
    draw();
  }
  async function marked(/** @type {number | undefined} */ count) {
    if (count === undefined) return;
    const shown = Math.max(rows.length, PAGE);
    ticked.clear();
    [rows, next] = [[], 0];
    await load(shown);
    await changed();
    toast(t("findings.marked", { count }));
  }
  const count = el("strong", { role: "status" }),
    deed = (/** @type {string} */ as) => button(t("findings.mark." + as), async () => marked(await mark_rows([...ticked], as))),
    deeds = el("div", { class: "buttons", hidden: true }, count, deed("handled"), deed("not-ours"), deed("open"));
  function counted() {
    deeds.hidden = ticked.size === 0;
    count.textContent = t("selection.count", { count: ticked.size });
  }
  function box(/** @type {FindingRow} */ row) {
    const onchange = (/** @type {FieldEvent} */ event) => {
      ticked[event.target.checked ? "add" : "delete"](row);
      counted();
    };
    const label = t("selection.row", { title: plain(host(row)[0], 80) });
    return el("label", {}, el("input", { type: "checkbox", "aria-label": label, checked: ticked.has(row), onchange }));
  }
  const tools = el(
    "div",
    { class: "buttons" },
    marks && which.id && button(t("findings.mark.all"), async () => marked((await mark_all(asked))?.marked), "main"),
    button(t("findings.csv"), () => save(asked, "csv")),
    button(t("findings.intelmq"), () => save(asked, "intelmq")),
  );
  const list = el("div", {}),
    more = button(t("findings.more"), () => load(2 * rows.length));
  function draw() {
    const columns = columns_of(which, own, marks && box);
    // Sorting a part of the rows would mislead.
    const sort = next === 0 ? undefined : false;
    put(list, rows.length > 0 ? table(t("findings.title"), columns, rows, {}, sort) : empty(t("findings.none")));
    tools.hidden = rows.length === 0;
    more.hidden = next === 0;
    counted();
  }
  put(node, tools, list, more, el("div", { class: "ticked" }, deeds));
  await load(PAGE);
  return node;
}
