// Share: paste or drop something, review what was read, choose label and recipients, see who gets it, and send. A title makes it a
// report, to which report.js adds context. With the field `answer`, the objects answer that request for information; `id`
// continues that report; `case` files what was sent, and `records` has the ids of that case's records to begin with.
import { lacking, may, reasoned, request, told } from "./act.js";
import { base64url, file_fields } from "./attached.js";
import { area, button, check, choice, dialog, field, toast, values_of } from "./forms.js";
import { corrections } from "./layout.js";
import { never_block_note } from "./lookup.js";
import { patch } from "./patch.js";
import { publication_reach } from "./reach.js";
import { particulars_of, role_badges } from "./record.js";
import { earlier_load, report_part } from "./report.js";
import { counts, repeats, sending } from "./sending.js";
import { address, badge, card, el, empty, facts, foreign, head, part_of, plain, put, section, sure, table, tlp } from "./show.js";
import { offered } from "./statement.js";
import { FOLLOWED, kind_label, patiently, searched, title_of, type_name } from "./terms.js";
import { ruled, t, t_or } from "./words.js";

/** @typedef {Map<string, CaseRecord>} Persons the ticked records that are persons or have a role, by their ids */

const FILE_BYTES_MAX = 4 * 1024 * 1024;
const ROWS_SHOWN = 100;
const ANSWERED = 5, // enum inquiry_state
  ANSWER_OBJECTS_MAX = 256;
/** @type {Values} */
const TONES = { goes: "good", refused: "bad" };

// The node knows further ones, which programs can name.
const ENCODINGS = `windows-1250 windows-1251 windows-1252 windows-1253 windows-1254 windows-1255 windows-1256 windows-1257
  ISO-8859-2 ISO-8859-5 ISO-8859-7 ISO-8859-15 KOI8-R KOI8-U IBM850 IBM852 IBM866 macintosh Shift_JIS EUC-KR GB18030
  Big5`.split(/\s+/);

// --- files ---

// Only the node reads a file. The page asks for its encoding if it is not UTF-8, has no byte order mark, and is no document.
/** @param {File} file */
async function content_of(file) {
  if (file.size > FILE_BYTES_MAX) throw new Error(t("share.file.large"));
  const bytes = new Uint8Array(await file.arrayBuffer()),
    marked = bytes[0] + bytes[1] === 0xff + 0xfe || /\.(xlsx|docx|pdf)$/i.test(file.name);
  return { content: await base64url(file), coded: !marked && new TextDecoder().decode(bytes).includes("\ufffd") };
}

// The field for the text. A file takes its place, because a text area is slow with megabytes.
/** @param {string} label @param {string} first @param {(file: File) => void} attach @param {() => void} changed */
function source(label, first, attach, changed) {
  const props = { rows: 7, class: "value", spellcheck: "false", placeholder: t("share.hint"), value: first, oninput: changed };
  const pasted = area(label, props),
    named = el("div", { class: "buttons" }),
    names = [["", t("share.encoding.none")], ...ENCODINGS.map((each) => [each, each])],
    encoding = choice(t("share.encoding"), "encoding", names, "", t("share.encoding.note")),
    encoded = el("div", { onchange: changed });
  let content = /** @type {Awaited<ReturnType<typeof content_of>> | null} */ (null),
    name = "";
  const take = async (/** @type {File | null} */ file) => {
    content = file ? await content_of(file) : null;
    name = file?.name ?? "";
    pasted.hidden = Boolean(file);
    part_of(encoding, "select").value = "";
    put(encoded, content?.coded ? encoding : null);
    put(named, file ? [el("strong", {}, foreign(file.name, 80)), button(t("share.file.drop"), () => take(null), "link")] : null);
    changed();
  };
  // Beside pasted values, a file may be meant to go with them.
  const offer = async (/** @type {File | undefined} */ file) => {
    if (!file) return;
    const ways = ["attach", "read"].map((way) => [way, t("share.file." + way)]),
      question = choice(plain(file.name, 80), "way", ways),
      beside = !content && part_of(pasted, "textarea").value.trim(),
      way = beside ? await dialog(t("share.file.how"), question, t("act.reason.go"), (values) => values.way) : "read";
    if (way === "attach") attach(file);
    if (way === "read") await take(file);
    picker.value = "";
  };
  const picker = el("input", { type: "file", onchange: (event) => offer(event.target.files?.[0]).catch(toast) });
  const node = card(pasted, named, encoded, el("label", { class: "file" }, el("span", {}, t("share.file")), picker));
  node.addEventListener("dragover", (event) => sure(event.dataTransfer).types.includes("Files") && event.preventDefault());
  node.addEventListener("drop", (event) => {
    if (sure(event.dataTransfer).files.length === 0) return;
    event.preventDefault();
    offer(sure(event.dataTransfer).files[0]).catch(toast);
  });
  const replace = (/** @type {string} */ text) => {
    part_of(pasted, "textarea").value = text;
    return take(null);
  };
  const text = () => content?.content ?? part_of(pasted, "textarea").value,
    sent = () => ({ [content ? "content" : "text"]: text(), encoding: content ? part_of(encoding, "select").value : "" });
  return { node, take, replace, name: () => name, text, sent };
}

// With a title, the node adds a report that names all the objects.
/** @param {Stix | undefined} earlier @param {Content} files @param {() => void} changed */
function about(earlier, files, changed) {
  const fields = [
    field(t("share.title"), { name: "title", autocomplete: "off", value: earlier?.name }, t("share.title.note")),
    area(t("share.summary"), { name: "summary", rows: 3, value: earlier?.description }, t("report.summary.note")),
    field(t("share.source"), { name: "source", autocomplete: "off", placeholder: t("share.source.hint") }),
    files,
  ];
  const node = el("form", { class: "card fields", oninput: changed, onsubmit: (event) => event.preventDefault() }, fields);
  const words = () =>
    Object.fromEntries(Object.entries(values_of(node)).map(([key, text]) => [key, text.replaceAll("\r\n", "\n").trim()]));
  return { node, words };
}

// --- the review ---

/** @param {SharedRow} row */
const name_of = (row) => row.value || (row.type && type_name(row.type)) || t("share.line", { line: row.line });

// This button can stay through a patch.
/** @param {string} text @param {(event: MouseEvent) => void} onclick */
const link = (text, onclick) => Object.assign(el("button", { type: "button", class: "link" }, text), { onclick });

/**
 * @param {SharedRow[]} rows
 * @param {{toggle?: (number: number, taken: boolean) => void, most?: number, persons?: Persons, torn?: boolean,
 *   kept?: boolean}} view
 * `toggle` leaves an object out or takes it back in; without it the list is final. Of a `torn` report, a line that cannot be read
 * can be left out too. `most` rows are shown; it grows when the user asks for more, so pass the same view each time.
 */
function review(rows, view = {}) {
  const { toggle, most = ROWS_SHOWN } = view,
    twice = repeats(rows);
  // Rows that are refused for the same reason follow each other, and only the first one gives it.
  /** @type {Map<string | undefined, SharedRow[]>} */
  const refusals = new Map();
  for (const row of rows.filter((each) => each.state === "refused")) {
    if (!refusals.has(row.reason)) refusals.set(row.reason, []);
    sure(refusals.get(row.reason)).push(row);
  }
  const others = rows.filter((row) => row.state !== "refused").sort((a, b) => Number(!a.list) - Number(!b.list)),
    ordered = [...refusals.values(), others].flat().slice(0, most);
  const refusal = (/** @type {SharedRow} */ row) => {
    const same = refusals.get(row.reason),
      text = foreign(ruled(row));
    if (sure(same)[0].number !== row.number) return null;
    return el("small", {}, sure(same).length > 1 && [t("share.same", { count: sure(same).length - 1 }), " "], text);
  };
  const optional = (/** @type {SharedRow} */ row) => !row.attached && (row.type || view.torn || row.state === "left");
  const name = (/** @type {SharedRow} */ row) => {
    const record = view.persons?.get(row.id);
    const value = [
      row.values > 0 ? el("span", { class: "value" }, foreign(row.value, 120)) : foreign(name_of(row), 120),
      row.values > 1 ? el("span", { class: "quiet" }, " ", t("share.values", { count: row.values - 1 })) : null,
      row.value && row.type !== "indicator" ? el("span", { class: "quiet" }, " · ", type_name(row.type)) : null,
      row.value_kind && [" ", el("small", {}, kind_label(row))],
    ];
    const text = record ? [el("strong", {}, foreign(title_of(record), 120)), role_badges(record)] : value;
    const onchange = (/** @type {FieldEvent} */ event) => toggle?.(row.number, event.target.checked);
    return [
      toggle && optional(row)
        ? check(text, { checked: row.state !== "left", onchange })
        : [toggle && el("span", { class: "ticking" }), text],
      record && facts(particulars_of(record, (each) => foreign(each, 200))),
      row.list ? el("small", {}, badge(t("share.never"), "warn"), " ", foreign(row.list, 60)) : null,
      row.state === "refused" && refusal(row),
    ];
  };
  const state = (/** @type {SharedRow} */ row) => {
    const shown = row.left_out ? "left" : row.state,
      done = shown === "goes" && !toggle && (view.kept ? "share.state.kept" : "reach.sent");
    return badge(t(done || (twice.has(row) ? "share.state.twice" : "share.state." + shown)), TONES[shown]);
  };
  /** @type {Columns<SharedRow>} */
  const columns = [
    { head: t("share.object"), cell: name },
    { head: t("act.label"), cell: (row) => (row.tlp ? tlp(row.tlp) : ""), class: "tight" },
    { head: t("state"), cell: state, class: "tight" },
  ];
  const keyed = ordered.map((row) => ({ ...row, key: row.number }));
  /** @param {Event} given */
  const more = ({ target }) =>
    patch(sure(/** @type {Element} */ (target).parentElement), [...review(rows, Object.assign(view, { most: most * 5 })).children]);
  return el(
    "div",
    { class: "review" },
    table(t("share.review"), columns, keyed, {}, false),
    rows.length > most ? link(t("share.more", { count: rows.length - most }), more) : null,
  );
}

/** @param {Untaken} untaken */
const untaken_kind = ({ kind, values, more }) =>
  el("li", {}, t_or("share.untaken." + kind, kind), ": ", foreign(values.join(", "), 400), more && " …");

// What the text says about itself, and what was left out of it.
/** @param {Shared} shared @param {Content} choose */
const text_notes = ({ label, aside, aside_count, left_out, left_out_and_refused = [], untaken, notes }, choose) =>
  el(
    "div",
    {},
    label ? el("p", { class: "notice", role: "status" }, t("share.label", { label: plain(label, 200) })) : null,
    untaken.length > 0 &&
      el("div", { class: "notice untaken" }, el("p", {}, t("share.untaken")), el("ul", {}, untaken.map(untaken_kind)), choose),
    aside_count > 0 ? el("p", {}, t("share.aside", { count: aside_count }), " ", foreign(aside.join(", "), 4000)) : null,
    [...left_out, ...left_out_and_refused].map(({ count, reason }) =>
      el("p", {}, t("share.left.out", { count }), " ", foreign(reason, 300)),
    ),
    notes.map((note) => el("p", { class: "quiet" }, foreign(note, 400))),
  );

// Gives each row the never-block `list` that has its value. Returns the warning, if there is one.
/**
 * @param {SharedRow[]} rows @param {Map<string, string>} lists @param {(number: number, taken: boolean) => void} toggle
 * @param {AbortSignal} signal
 */
async function never_block(rows, lists, toggle, signal) {
  const valued = rows.filter((row) => row.values > 0);
  try {
    await never_block_note(
      valued.map((row) => row.value),
      lists,
      signal,
    );
  } catch {
    return el("p", { class: "notice" }, t("share.never.unknown"));
  }
  for (const row of valued) row.list = lists.get(row.value);
  const listed = valued.filter((row) => row.list && row.state !== "left"),
    count = listed.length;
  const all_out = link(t("share.never.leave", { count }), () => {
    for (const row of listed) toggle(row.number, false);
    /** @type {HTMLElement} */ (document.querySelector(`.review [data-key="${listed[0].number}"] input`))?.focus();
  });
  return count > 0 && el("p", { class: "notice", role: "status" }, t("share.never.count", { count }), " ", all_out);
}

/** @param {SharedRow[]} rows @param {Persons} persons */
function protected_warning(rows, persons) {
  const going = rows.flatMap((row) => (row.state !== "left" && persons.get(row.id)) || []).filter((each) => each.roles.length > 0),
    names = going.map((each) => plain(title_of(each), 80)).join(", ");
  return going.length > 0 && el("p", { class: "problem", role: "status" }, t("share.protected", { names }));
}

// --- after sending ---

/** @param {string} id @param {string} asker @param {Shared} answer */
async function answer_tell(id, asker, answer) {
  const ids = answer.rows.filter((row) => row.state === "goes" || row.state === "known").map((row) => row.id);
  if (answer.refused > 0 || !answer.recipients.some((each) => each.name === asker)) return t("share.answer.open");
  await request("request tell", { id, state: ANSWERED, objects: ids.slice(0, ANSWER_OBJECTS_MAX) });
  return t("share.answered");
}

/** @param {Page} page @param {Shared} answer @param {Content} note @param {boolean} kept it stays with this agency */
function result(page, answer, note, kept) {
  const first = answer.rows.filter((row) => row.state === "goes").pop() ?? answer.rows.find((row) => row.state === "known");
  const next = [
    button(t("share.again"), () => (page.fields.answer ? (location.hash = "#share") : page.reload())),
    first && el("a", { href: address("publications", { id: first.id }) }, t("share.open")),
  ];
  put(
    page.main,
    head(counts(answer, kept ? "sending.done.kept" : "sending.done"), el("div", { class: "buttons" }, next)),
    note ? el("p", {}, note) : null,
    answer.withdrawn > 0 ? el("p", {}, t("share.withdrawn.done", { count: answer.withdrawn })) : null,
    first ? publication_reach(first.id, page.signal) : null,
    section(t("share.review"), review(answer.rows.filter((row) => row.state !== "left"), { kept })),
  );
  part_of(page.main, "h1").focus();
}

// --- the page ---

// The node gets a file's name, so this one has nothing of the case.
/** @param {Values} fields @param {Persons} persons is filled @param {AbortSignal} signal */
async function records_file(fields, persons, signal) {
  const { file, written } = await reasoned(
    "bundle",
    { case: fields.case, ids: fields.records, answer: fields.answer ?? "" },
    signal,
  );
  if (written < fields.records.split(",").length) throw new Error(t("record.gone"));
  for (const { id, type, x_comity_roles } of JSON.parse(file).objects)
    if (fields.records.includes(id) && (type === "identity" || x_comity_roles))
      persons.set(id, await patiently(() => told("case record", { name: fields.case, note: id }, signal)));
  return new File([file], t("share.records", { count: written }));
}

// The text or file, how it is read, and what the user has left out of it.
/**
 * @param {string} label @param {string} first @param {ReturnType<typeof report_part>} report
 * @param {ReturnType<typeof file_fields>} files @param {() => void} changed
 */
function reading(label, first, report, files, changed) {
  /** @type {Set<number>} */
  const left = new Set();
  /** @type {Map<string, string>} */
  const lists = new Map();
  const reviewed = el("div", { class: "column" });
  let prose = /** @type {boolean | null} */ (null); // null: not decided for this text
  let drafts = false,
    again = /** @type {string[]} */ ([]);
  const anew = (/** @type {boolean | null} */ as_prose) => {
    left.clear();
    prose = as_prose;
    changed();
  };
  const columns = corrections(() => anew(false));
  const input = source(label, first, files.add, () => {
    columns.clear();
    drafts = false;
    again = [];
    anew(null);
  });
  /** @param {number} number @param {boolean} taken */
  const toggle = (number, taken) => {
    left[taken ? "delete" : "add"](number);
    changed();
  };
  const view = { toggle, torn: false, persons: /** @type {Persons} */ (new Map()) };
  const choose = (/** @type {Shared} */ answer) => {
    const { node, list } = offered(answer),
      note = el("p", {}, t("offers.replace"));
    // They stay a list, even while most of them are refused for want of the mark "personal data".
    return dialog(t("offers.choose"), [note, node], t("offers.take"), () => input.replace(list()).then(() => anew(false)));
  };
  /** Shows a dry run. True: it must be repeated. @param {Shared | null} answer @param {AbortSignal} running */
  const checked = async (answer, running) => {
    const all = answer?.rows ?? [],
      rows = report.wanted() ? report.pasted(all) : all;
    // A table is corrected, and never searched as prose. Nor is a file, unless the user asks for that.
    const is_table = answer?.victims || (answer?.table?.named && answer.table.columns.length > 1),
      running_text = answer && answer.format !== "stix" && answer.format !== "misp" && !is_table && (prose || !answer.prose),
      unread = rows.filter((row) => row.rule === "input").length;
    const lines = rows.filter((row) => !row.attached).length;
    if (running_text && prose === null && !input.name() && 2 * unread > lines) return (prose = true);
    view.torn = Boolean(answer?.torn);
    if (report.wanted() && report.take(all)) return true;
    // The number of the report that a title has made may have passed to a part of the context, which nobody has left out.
    if (all.some((row) => row.state === "left" && !rows.includes(row) && left.delete(row.number))) return true;
    const warning = await never_block(rows, lists, toggle, running);
    if (running.aborted) return false;
    const json = answer?.format === "csv" && (/^\s*[[{]/.test(input.text()) || /\.(nd)?jsonl?$/i.test(input.name()));
    if (answer || !columns.touched()) columns.show(answer?.table, json);
    const refused = report.wanted() ? all.filter((row) => row.state === "refused" && !rows.includes(row)) : [],
      onchange = (/** @type {FieldEvent} */ event) => anew(event.target.checked);
    const vouch = (/** @type {FieldEvent} */ event) => {
      drafts = event.target.checked;
      changed();
    };
    const corrected = rows.filter((row) => row.instead_of).map((row) => row.id),
      insist = (/** @type {FieldEvent} */ event) => {
        again = event.target.checked ? corrected : [];
        changed();
      };
    const parts = answer &&
      (input.text().trim() || files.any()) && [
        running_text && (prose !== null || unread > 0) && check(t("share.prose"), { checked: prose, onchange }),
        (drafts || answer.drafts > 0) && check(t("share.drafts"), { checked: drafts, onchange: vouch }),
        again.length + corrected.length > 0 && check(t("share.corrected"), { checked: again.length > 0, onchange: insist }),
        answer.withdrawn > 0 && el("p", { class: "notice" }, t("share.withdrawn", { count: answer.withdrawn })),
        text_notes(
          answer,
          answer.offers?.some((each) => FOLLOWED.includes(each.kind)) && link(t("offers.choose"), () => choose(answer)),
        ),
        warning,
        protected_warning(rows, view.persons),
        rows.length === 0 ? empty(t("share.nothing")) : review(rows, view),
      ];
    patch(
      reviewed,
      (parts || refused.length > 0) && section(t("share.review"), parts || null, refused.length > 0 && review(refused)),
    );
    return false;
  };
  const fields = () => ({
    ...input.sent(),
    name: input.name(),
    ...columns.fields(),
    prose: prose ? "yes" : "",
    drafts: drafts ? "yes" : "",
    again: again.join(","),
    leave: [...left].join(","),
  });
  return { input, nodes: [input.node, columns.node], reviewed, checked, fields, persons: view.persons };
}

/** @param {Page} page */
export async function show(page) {
  const { main, fields, signal } = page;
  if (!may("share")) return put(main, head(t("page.share")), lacking());
  const asked = fields.answer ? await told("request asker", { id: fields.answer }, signal) : null,
    earlier = fields.id ? await earlier_load(fields.id, page) : null;
  if (fields.id && !earlier) return put(main, head(t("report.continue")), empty(t("report.not.own")));
  let touched = false,
    form = /** @type {Awaited<ReturnType<typeof sending>> | null} */ (null);
  const changed = () => {
    touched = true;
    form?.changed();
  };
  const report = report_part(earlier, page, changed),
    files = file_fields({ required: false, within: true }),
    read = reading(t(earlier ? "report.values.more" : "share.text"), searched(fields), report, files, changed),
    { input } = read,
    cover = about(earlier?.object, files.node, changed);
  /** @returns {Values | null} */
  const content = () => {
    const words = report.wanted() ? report.content(cover.words()) : cover.words();
    const any = input.text().trim() || files.any() || "context" in words;
    return any ? { ...read.fields(), ...words, marks: asked?.marks ?? "" } : null;
  };
  /** @param {Shared | null} answer @param {AbortSignal} running */
  const checked = async (answer, running) => {
    if (running.aborted) return false;
    if (await read.checked(answer, running)) return true;
    if (!running.aborted) report.show(answer, cover.words(), form?.node.tlp.value);
    return false;
  };
  const sent = async (/** @type {Shared} */ answer, /** @type {Fields} */ { to }) => {
    const refused = answer.torn && answer.rows.find((row) => row.state === "refused" && row.rule !== "report.whole");
    if (refused) throw new Error(`${t("report.whole")} ${plain(name_of(refused), 120)}: ${ruled(refused)}`);
    page.draft(null);
    if (report.wanted() && !asked) location.hash = address("dossier", { id: report.id });
    else result(page, answer, asked && (await answer_tell(asked.id, asked.asker, answer)), to === "self");
    if (fields.case) await (await import("./case_timeline.js")).file_shared(fields.case, answer);
  };
  const text = asked ? t("share.answer.send") : undefined,
    to = asked ? [asked.asker] : earlier?.to;
  form = await sending({ content, files, checked, sent, signal, to, label: earlier?.tlp, text });
  const title = asked ? t("share.answer", { agency: plain(asked.asker, 60) }) : t(earlier ? "report.continue" : "page.share"),
    notes = earlier && [t("report.earlier"), earlier.missing > 0 && " " + t("report.missing", { count: earlier.missing })];
  put(
    main,
    head(title, el("div", { class: "buttons" }, button(t("share.discard"), page.reload, "link"))),
    el(
      "div",
      { class: "columns even" },
      el("div", { class: "column" }, section(t("share.what"), read.nodes, cover.node, report.fields), read.reviewed),
      el(
        "div",
        { class: "column" },
        section(t("share.whom"), notes && el("p", { class: "quiet" }, notes), report.warned, form.node),
      ),
    ),
    report.previewed,
  );
  if (fields.case && fields.records) await input.take(await records_file(fields, read.persons, signal));
  const filled = () => report.wanted() || files.any() || [input.text().trim(), ...Object.values(cover.words())].some(Boolean);
  page.draft({ begun: () => (earlier ? touched : filled()), resumed: form.changed });
}
