// Ledger: who sent, received, looked at and changed what, in sentences, the newest first.
import { may, request } from "./act.js";
import { day_end, explained } from "./agency.js";
import { ask } from "./ask.js";
import { button, choice, field, progress, toast } from "./forms.js";
import { address, badge, card, el, empty, facts, foreign, head, person, put, table, tlp, when } from "./show.js";
import { joined, link_to, title_of, type_name } from "./terms.js";
import { has, number, sentence, t, t_or } from "./words.js";

/** @typedef {Partial<Record<string, string[]>>} Details a row's fields */

/** @param {Content} content */
const strong = (content) => el("strong", {}, content);
/** @param {string} by */
const within = (by) => person(by, true);
const kinds = ["look", "out", "in", "act", "erase"];

// --- a row as a sentence ---

const OBJECT_ID = /([a-z][a-z0-9-]*--[0-9a-f-]{36})/;

// The ledger keeps no content. The node adds the title of a row's first object while that is stored and the user may see it.
/** @param {LedgerRow} row */
function thing(row) {
  const title = title_of(row),
    kind = type_name(row.type);
  return title === kind ? kind : [kind, " ", el("q", {}, link_to({ id: row.object, title, type: row.type }, 80))];
}
/** @param {string} id @param {LedgerRow} row */
const object_name = (id, row) => (id === row.object ? thing(row) : t("ledger.unnamed", { type: type_name(id.split("--")[0]) }));

/** @param {LedgerRow} row */
function grant_subject({ grant = "", subject: name, made_by = [], from_node }) {
  const origin = [
    made_by.length > 0 && sentence("ledger.grant.by", { who: joined(made_by.map(within), ` ${t("ledger.or")} `) }),
    from_node && t("ledger.that.node", { name: from_node }),
  ];
  const named = strong(foreign(name, 80)),
    what = has("ledger.grant." + grant) ? sentence("ledger.grant." + grant, { name: named }) : [foreign(grant), " ", named];
  return joined([what, ...origin]);
}

// What an action was about, without the long ids. The row's details have the node's own text.
/** @param {LedgerRow} row */
function subject(row) {
  if (row.grant) return grant_subject(row);
  const pieces = (row.subject ?? "").split(OBJECT_ID);
  const text = (/** @type {string} */ piece) => foreign(piece.replace(/\b([0-9a-f]{8})[0-9a-f]{24,}\b/g, "$1…"), 160);
  return [
    pieces.slice(0, 7).map((piece, at) => (at % 2 === 1 ? object_name(piece, row) : text(piece))),
    pieces.length > 7 && "…",
    row.asked_by && [", ", sentence("ledger.asked.by", { who: within(row.asked_by) })],
  ];
}

/** @param {Content} who @param {Details} details @param {LedgerRow} row */
function act_sentence(who, { act: [act] = [""], about: [about] = [""] }, row) {
  const values = { who, about: subject(row) };
  if (row.outcome === "unsent") return sentence("ledger.act.hit unsent", values);
  if (act === "request send" && about) return sentence("ledger.act.request to", values);
  if (act === "publish") return sentence("ledger.act.publish", { who, count: row.count ?? 0 });
  if (has("ledger.act." + act)) return sentence("ledger.act." + act, values);
  const asked = has("ledger.asked." + act)
    ? sentence("ledger.asked", { who, deed: t("ledger.asked." + act) })
    : sentence("ledger.act.other", { who, act: foreign(act) });
  return [asked, about ? [": ", values.about] : "."];
}

/** @param {Content} who @param {Details} details @param {LedgerRow} row */
function look_sentence(who, details, row) {
  const command = details.command?.[0] ?? "",
    count = Number(details.shown?.[0] ?? 0),
    key = "ledger.look." + (has("ledger.look." + command) ? command : command.split(" ")[0]);
  if (row.outcome === "ended") return sentence("ledger.look.ended", { who, count });
  const what = has(key) ? sentence(key, { who }) : sentence("ledger.look.other", { who, command: foreign(command, 80) });
  const among = row.object && [" ", sentence("ledger.among", { what: thing(row) })];
  return [what, count > 0 && [" ", t("ledger.shown", { count })], among];
}

/** @param {LedgerRow} row @param {Details} details */
function row_sentence(row, details) {
  const who = strong(person(row.by)),
    count = Number(details.count?.[0] ?? 0),
    names = (/** @type {string} */ key) => strong(foreign((details[key] ?? []).join(", "), 200));
  if (row.fields.length === 0) return el("span", { class: "quiet" }, t(row.hidden ? "ledger.hidden" : "ledger.gone"));
  if (row.kind === "act") return act_sentence(who, details, row);
  if (row.kind === "look") return look_sentence(who, details, row);
  const more = count > 1 && [" ", t("ledger.and.more", { count: count - 1 })],
    what = (row.object || has("type." + row.type)) && [thing(row), more];
  if (row.kind === "in")
    return sentence(what ? "ledger.in.named" : row.type ? "ledger.in.upkeep" : "ledger.in", { from: names("from"), count, what });
  if (row.kind === "erase") return sentence("ledger.erase", { who, reason: foreign(details.reason?.[0], 160) });
  if (row.kind !== "out") return t("ledger.begin");
  // The node's own statements, such as receipts and changes of a group, are no objects.
  const key =
    (details.rules?.some((each) => each === "statement" || each === "recall") ? "ledger.told" : "ledger.out") +
    (details.to?.length ? "" : ".own");
  const named = what && details.to?.length ? "ledger.out.named" : key;
  return [sentence(named, { who, count, what, to: names("to") }), (details.labels ?? []).map((each) => [" ", tlp(each)])];
}

/** @param {LedgerRow} row */
function entry(row) {
  const details = Object.fromEntries(row.fields.map(({ key, values }) => [key, values]));
  const all = row.fields.map(({ key, values }) => [
    t_or("ledger.key." + key, key),
    key === "by" ? person(values[0]) : values.join("") && foreign(values.join(", "), 200),
  ]);
  return [el("p", {}, row_sentence(row, details)), el("details", {}, el("summary", {}, t("details")), facts(all))];
}

/** @type {Column<LedgerRow>[]} */
const columns = [
  { head: t("time"), cell: (row) => when(row.time), class: "tight" },
  { head: "", cell: entry },
  { head: t("number"), cell: (row) => el("span", { class: "quiet" }, number(row.number)), class: "number wide" },
];

/** Each reader once, with the first and the last time. @param {LedgerRow[]} rows the newest first */
function readers(rows) {
  const looks = rows.filter((row) => row.kind === "look");
  /** @type {Column<LedgerRow[]>[]} */
  const heads = [
    { head: t("ledger.person"), cell: ([row]) => strong(person(row.by)) },
    { head: t("ledger.first"), cell: (all) => when(all[all.length - 1].time) },
    { head: t("ledger.last"), cell: ([row]) => when(row.time) },
  ];
  const each = [...new Set(looks.map((row) => row.by))].map((by) => looks.filter((row) => row.by === by));
  return each.length > 0 && table(t("deed.ledger.look"), heads, each, { class: "readers" });
}

// --- verify, export ---

/** @param {HTMLElement} notes @param {AbortSignal} signal */
async function verify(notes, signal) {
  const bar = progress(t("ledger.verifying"), signal);
  put(notes, bar.node);
  const { documents } = await explained("ledger", request("nodes verify", {}, bar.signal)).finally(bar.end);
  const lines = documents.flatMap((node, at) => {
    if (!("answered" in node)) return [];
    const name = node.here ? t("ledger.this.node") : t("ledger.that.node", { name: node.node.slice(0, 8) }),
      result = node.answered ? documents[node.here ? 0 : at + 1] : null;
    if (!result || "answered" in result)
      return el("p", {}, badge(t("ledger.unchecked"), "warn"), " ", name, ": ", foreign(node.why, 600));
    const faults = result.faults.map((each) =>
      el("p", { class: "problem" }, t("ledger.row", { row: each.row }), " ", foreign(each.text, 600)),
    );
    const verdict = result.whole
      ? badge(t("ledger.whole"), "good")
      : badge(t("ledger.faults", { count: result.fault_count }), "bad");
    return [el("p", {}, verdict, " ", name, ": ", t("ledger.checked", { count: result.rows, signed: result.signed_to })), faults];
  });
  put(notes, card(lines));
}

/** @param {HTMLElement} notes @param {AbortSignal} signal @param {{since: number, until: number}} given @param {string} about */
async function download(notes, signal, { since, until }, about) {
  const [end] = (await explained("ledger", request("ledger sign", { name: about }))).done;
  const bar = progress(t("ledger.exporting"), signal),
    /** @type {string[]} */
    texts = [];
  put(notes, bar.node);
  let part = { text: "", next: 0, rows: 0 };
  try {
    do {
      const body = { end, since_ms: since, until_ms: until, next: part.next, rows: part.rows };
      [part] = (await explained("ledger", request("ledger part", body, bar.signal))).documents;
      texts.push(part.text);
      bar.step(part.next, end);
    } while (part.next > 0);
  } finally {
    bar.end();
  }
  const href = URL.createObjectURL(new Blob(texts, { type: "application/x-ndjson" }));
  el("a", { href, download: `ledger-${end}.jsonl` }).click();
  setTimeout(() => URL.revokeObjectURL(href), 60000);
  put(notes, card(el("p", {}, t("ledger.exported", { count: part.rows, signed: end }))));
}

// --- the page ---

/** Who asks about one value or object wants to know of its readers too. @param {Values} fields */
const sought = (fields) => Boolean(fields.value?.trim() || fields.object?.trim());

const unknowable = () =>
  el(
    "div",
    { class: "quiet unknowable" },
    el("p", {}, t("ledger.unknown")),
    el(
      "ul",
      {},
      ["tools", "ended", "cases", "elsewhere"].map((each) => el("li", {}, t("ledger.unknown." + each))),
    ),
  );

/** @param {Values} fields @param {string[]} partners */
function sieve(fields, partners) {
  const any = ["", t("ledger.any")],
    names = [...new Set([...partners, fields.partner].filter(Boolean))].sort();
  const node = el(
    "form",
    { class: "sieve" },
    choice(
      t("kind"),
      "kind",
      [
        ["", sought(fields) ? any[1] : t("ledger.no.looks")],
        ...(sought(fields) ? [] : [["all", any[1]]]),
        ...kinds.map((each) => [each, t("ledger.kind." + each)]),
      ],
      fields.kind,
    ),
    choice(t("ledger.partner"), "partner", [any, ...names.map((each) => [each, each])], fields.partner),
    field(t("ledger.person"), { name: "by", value: fields.by ?? "", autocomplete: "off", spellcheck: "false" }),
    may("evidence") && field(t("ledger.value"), { name: "value", value: fields.value ?? "", autocomplete: "off", class: "value" }),
    field(t("ledger.object"), { name: "object", value: fields.object ?? "", autocomplete: "off", class: "value" }),
    field(t("ledger.from"), { name: "from", type: "date", value: fields.from ?? "" }),
    field(t("ledger.to"), { name: "to", type: "date", value: fields.to ?? "" }),
    el("button", {}, t("filter")),
  );
  node.addEventListener("submit", (event) => {
    event.preventDefault();
    location.hash = address("ledger", Object.fromEntries(new FormData(node)));
  });
  return node;
}

/** @param {Page} page */
export async function show({ main, fields, signal }) {
  const kind = kinds.includes(fields.kind) ? fields.kind : "",
    period = { since: (fields.from && +new Date(fields.from + "T00:00")) || 0, until: day_end(fields.to) || 0 },
    value = (fields.value ?? "").trim(),
    object = (fields.object ?? "").trim(),
    filter = { kind, by: (fields.by ?? "").trim(), partner: fields.partner ?? "", value, object, ...period };
  const notes = el("div", { role: "status", hidden: true }),
    body = el("div", {}),
    who = el("div", {}),
    link = el("a", { href: address("dossier", { id: object }) }, t("ledger.this.object")),
    foot = el("div", { class: "buttons" }),
    /** @type {LedgerRow[]} */
    rows = [];
  let before = 0;
  // The node reads a bounded stretch for each request, so a rare kind of row takes several.
  const more = async () => {
    const bar = progress(t("ledger.searching"), signal),
      wanted = rows.length + (sought(fields) ? 1000 : 50);
    let answered = false;
    put(foot, bar.node);
    try {
      do {
        const answer = await ask("ledger", { before, ...filter }, bar.signal);
        rows.push(...answer.rows.filter((row) => fields.kind || sought(fields) || row.kind !== "look"));
        before = answer.before;
        if (answer.case) link.href = address("cases", { name: answer.case, record: object });
      } while (before > 0 && rows.length < wanted);
      answered = true;
    } finally {
      const nothing = answered && empty(t("ledger.none"), t("ledger.none.next")),
        none = before > 0 || bar.signal.aborted ? empty(t("cancelled")) : nothing;
      const heads = [columns[0], { ...columns[1], head: t("ledger.what") }, columns[2]],
        all = rows.length === 0 ? none : table(t("page.ledger"), heads, rows, { class: "entries" }),
        list = sought(fields) && readers(rows);
      put(who, list, list && before > 0 && el("p", { class: "notice" }, t("ledger.partial")));
      put(body, list && kind === "look" ? el("details", {}, el("summary", {}, t("ledger.rows")), all) : all);
      put(foot, before > 0 ? button(t("ledger.older"), more) : null);
    }
  };
  const noted = (/** @type {() => unknown} */ work) => () => ((notes.hidden = false), work());
  const about = [fields.from && period.since ? "since " + fields.from : "", period.until ? "until " + fields.to : ""]
    .join(" ")
    .trim();
  const buttons = [
    button(
      t("ledger.verify"),
      noted(() => verify(notes, signal)),
    ),
    may("evidence")
      ? button(
          t("ledger.export"),
          noted(() => download(notes, signal, period, about)),
        )
      : null,
  ];
  const partners = (await request("partners", {}, signal)).documents.map((each) => each.agency);
  const note = el(
    "p",
    { class: "quiet" },
    object
      ? sentence("ledger.of.object", { object: link })
      : value
        ? sentence("ledger.of.value", { value: strong(foreign(value, 120)) })
        : t("ledger.hashed"),
  );
  put(
    main,
    head(t("page.ledger"), el("div", { class: "buttons" }, buttons)),
    notes,
    sieve(fields, partners),
    (sought(fields) || kind === "look") && note,
    sought(fields) && [who, unknowable()],
    body,
    foot,
  );
  await more().catch((error) => error.name === "AbortError" || toast(error));
}
