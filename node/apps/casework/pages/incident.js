// incident: what a case with a constituent has besides: its fields, who owes which step, and the sending of a notice or of the
// whole case (node/apps/casework/engine/reporting/).
import { label_choice, labels, may, reasoned, request, told } from "./act.js";
import { base64url } from "./attached.js";
import { csv, download } from "./files.js";
import { area, button, check, choice, dialog, field, toast } from "./forms.js";
import { source_fold } from "./own_source.js";
import { one_sent } from "./sending.js";
import { address, badge, card, deadline, el, exact, facts, foreign, person, section, table, tlp, zone } from "./show.js";
import { cut, joined, title_of } from "./terms.js";
import { language, t, t_or } from "./words.js";

// In the order of their numbers, from 1.
const KINDS = ["significant", "incident", "threat", "near-miss"],
  CAUSES = ["system-failures", "natural-phenomena", "human-errors", "malicious-actions", "third-party-failures"];
const REFERRAL = 19, // enum inquiry_kind
  NORMAL = 1,
  ABOUT_VALUE = 2,
  TIE_REQUEST = 1;
const HANDED = ["case.zip", "records.json"]; // by enum case_export_form, from 1
const TONES = { waiting: "", owed: "info", overdue: "bad", done: "good", late: "warn" };

const step_name = (/** @type {string} */ step) => t_or("incident.step." + step, step);
const moment = (/** @type {string} */ text) => (text ? new Date(text).getTime() : 0);
/** @param {string} label @param {string} name */
const time_field = (label, name) => field(label, { name, type: "datetime-local" }, t("incident.time.note", { zone }));
/** @param {string} list @param {string[]} words */
const options = (list, words) => [["", "–"], ...words.map((word) => [word, t_or(list + word, word)])];
/** @param {...Content} buttons */
const toolbar = (...buttons) => el("div", { class: "buttons" }, buttons);

// --- acts ---

/** Opens an incident, or changes one. @param {Page} page @param {string} [name] @param {Incident} [old] */
async function incident_edit(page, name, old) {
  const { types, deadlines } = await told("case choices", {}, page.signal),
    regimes = options("incident.deadlines.", [...deadlines, "none"]).slice(1);
  const fields = [
    !name && field(t("case.name"), { name: "name", required: true, maxlength: 64, autocomplete: "off" }),
    field(t("incident.constituent"), { name: "constituent", required: true, value: old?.constituent ?? "" }),
    choice(t("incident.deadlines"), "deadlines", regimes, old && (old.deadlines || "none")),
    time_field(t("incident.step.aware"), "aware"),
    choice(t("incident.kind"), "kind", options("incident.kind.", KINDS), old?.kind),
    choice(t("incident.type"), "type", options("findings.type.", types), old?.type),
    choice(t("incident.cause"), "cause", options("incident.cause.", CAUSES), old?.cause),
    choice(t("incident.abroad"), "abroad", options("incident.abroad.", ["unknown", "no", "possible"]), old?.abroad),
    field(t("incident.countries"), { name: "countries", value: old?.countries ?? "" }, t("incident.countries.note")),
    field(t("incident.sector"), { name: "sector" }, t("incident.sector.note")),
    !name && label_choice(),
  ];
  const submit = (/** @type {Values} */ values) =>
    told("case incident", {
      name: name ?? values.name.trim(),
      tlp: labels.indexOf(values.tlp) + 1,
      constituent: values.constituent.trim(),
      sector: values.sector.trim(),
      type: values.type,
      kind: KINDS.indexOf(values.kind) + 1,
      cause: CAUSES.indexOf(values.cause) + 1,
      // Countries that the form has merely kept give way to a choice.
      abroad: (values.abroad && values.countries === old?.countries ? "" : values.countries.trim()) || values.abroad,
      // Naming them again would copy the rules anew.
      deadlines: old && values.deadlines === (old.deadlines || "none") ? "" : values.deadlines,
      aware_ms: moment(values.aware),
    }).then((changed) => {
      if (moment(changed.aware) < moment(values.aware)) toast(t("incident.aware.earlier"), true);
      return changed;
    });
  const made = await dialog(t(name ? "incident.edit" : "incident.new"), fields, t("record.save"), submit);
  if (made && name) await page.reload();
  else if (made) location.hash = address("cases", { name: made.name });
}

/** @param {Incident} incident @param {Page} page */
async function step_enter({ name, takes, duties }, page) {
  const next = duties.find((duty) => duty.step !== "notice" && (duty.state === "owed" || duty.state === "overdue"));
  const fields = [
    choice(t("incident.step"), "step", options("incident.step.", takes).slice(1), next?.step),
    time_field(t("time"), "at"),
    area(t("incident.text"), { name: "text" }),
    area(t("incident.values"), { name: "values", rows: 2 }, t("incident.values.note")),
    field(t("incident.for"), { name: "countries" }, t("incident.for.note")),
  ];
  const submit = (/** @type {Values} */ { at, values, ...texts }) =>
    told("case step", { name, ...texts, at_ms: moment(at), values: values.split(/\s+/).filter(Boolean) });
  if (await dialog(t("incident.enter"), fields, t("record.save"), submit)) await page.reload();
}

/** @param {Incident} incident @param {Page} page */
async function step_remove({ name, steps }, page) {
  const names = [...new Set(steps.map((row) => row.step))],
    which = choice(t("incident.step"), "step", options("incident.step.", names).slice(1)),
    fields = [el("p", {}, t("incident.remove.note")), which],
    submit = (/** @type {Values} */ { step }) => request("case remove", { name, note: step });
  if (await dialog(t("incident.remove"), fields, t("incident.remove"), submit, { kind: "danger" })) await page.reload();
}

/** The node drafts the notice, and the user sees all of it before it goes. @param {Case} file @param {Page} page */
async function notice_send({ name, records, tlp: label }, page) {
  const { partners } = await told("case choices", {}, page.signal),
    values = records.filter((row) => row.type !== "note" && row.type !== "file");
  /** @param {string} title @param {Content[]} boxes */
  const group = (title, boxes) => boxes.length > 0 && el("fieldset", {}, el("legend", {}, title), boxes);
  const fields = [
    el("p", {}, t("incident.notice.note")),
    group(
      t("incident.to"),
      partners.map(({ agency, country }) =>
        check([foreign(agency, 80), country && ` (${country})`], { name: "to", value: agency }),
      ),
    ),
    field(t("incident.for"), { name: "countries" }, t("incident.for.note")),
    area(t("incident.text"), { name: "text" }),
    group(
      t("incident.values"),
      values.map((row) => check(cut(title_of(row), 80), { name: "record", value: row.id })),
    ),
    label_choice(label),
    source_fold(),
  ];
  /** @param {Values} given @param {HTMLFormElement} form */
  const submit = async ({ text, countries, own_source, tlp: chosen }, form) => {
    const data = new FormData(form),
      to = data.getAll("to").map(String),
      asked = { name, text, countries, to, records: data.getAll("record"), tlp: labels.indexOf(chosen) + 1 },
      draft = await told("case notice", asked);
    const outlook = [
      facts([
        [t("incident.to"), joined(to.map((each) => foreign(each, 80)))],
        [t("act.label"), tlp(draft.tlp)],
        [t("incident.untold"), draft.untold],
      ]),
      el("p", { class: "words" }, foreign(draft.text)),
    ];
    const go = async () => {
      one_sent(await reasoned("share", { step: "send", text: draft.object, tlp: draft.tlp, to: to.join(" + "), own_source }));
      await told("case step", { name, step: "notice", text: `${draft.tlp}\n\n${draft.text}`, to, countries, sent: draft.id });
    };
    if (!(await dialog(t("incident.notice.all"), outlook, t("incident.send"), go))) throw new Error(t("incident.unsent"));
  };
  if (!(await dialog(t("incident.notice"), fields, t("incident.preview"), submit))) return;
  toast(t("incident.sent"));
  await page.reload();
}

/** @param {Incident} incident @param {Page} page */
async function hand_over({ name, constituent }, page) {
  const police = (await told("case choices", {}, page.signal)).partners.filter((each) => each.police);
  if (police.length === 0) throw new Error(t("incident.police.none"));
  const { documents } = await request("case export", { name, own: true }, page.signal),
    sum = /** @type {ExportSum} */ (documents.pop()),
    label = labels[Math.max(labels.indexOf(sum.tlp), labels.indexOf("TLP:AMBER"))];
  const fields = [
    el("p", {}, t("incident.police.note")),
    el("p", {}, t("export.sum", { count: sum.count - sum.left_out, all: sum.count }), " ", tlp(label)),
    choice(t("incident.to"), "asked", police.map(({ agency }) => [agency, agency])),
    field(t("requests.basis"), { name: "basis", required: true, maxlength: 64 }),
    area(t("incident.text"), { name: "text", required: true }),
    source_fold(),
  ];
  const files = HANDED.map((file) => ({ name: file, uuid: crypto.randomUUID(), content: "", sent: false }));
  let sent = /** @type {InquirySent | undefined} */ (undefined);
  // If a file is refused, the form is sent again for the rest.
  const submit = async (/** @type {Values} */ { asked, basis, text, own_source }) => {
    for (const [at, file] of files.entries()) {
      const body = JSON.stringify({ name, form: at + 1, own: true, language: at === 0 ? language : "" });
      file.content ||= await base64url(/** @type {File} */ (await reasoned("case-export", { body }, page.signal)));
    }
    sent ??= await told("request send", {
      asked,
      own_source,
      "tlp": labels.indexOf(label) + 1,
      "inquiry.kind": REFERRAL,
      "inquiry.urgency": NORMAL,
      "inquiry.about": ABOUT_VALUE,
      "inquiry.about_text": constituent,
      "inquiry.text": text,
      "inquiry.purpose": "investigation",
      "inquiry.legal_basis": basis,
      "inquiry.attached": files.map((file) => "file--" + file.uuid),
    });
    await request("case tie", { name, kind: TIE_REQUEST, id: sent.id });
    for (const file of files.filter((each) => !each.sent)) {
      const terms = { to: sent.asked, marks: sent.marks ?? "", tlp: sent.tlp ?? label, own_source };
      await reasoned("file", { ...terms, name: file.name, uuid: file.uuid, content: file.content });
      file.sent = true;
    }
    await told("case step", { name, step: "referral", to: [sent.asked], sent: sent.id });
  };
  if (await dialog(t("incident.police"), fields, t("incident.send"), submit)) await page.reload();
}

/** May the case be closed? Asks if a step is owed. @param {Incident | undefined} incident */
export async function closing_agreed(incident) {
  const owed = incident?.owed ?? [],
    text = t("incident.close.owed", { steps: owed.map(step_name).join(", ") });
  return owed.length === 0 || dialog(t("case.close"), el("p", {}, text), t("case.close"), () => true);
}

async function quarter_save() {
  const now = new Date(),
    value = `${now.getUTCFullYear()}-Q${Math.floor(now.getUTCMonth() / 3) + 1}`;
  const submit = async (/** @type {Values} */ { name }) => {
    const { rows, limit } = await told("case quarter", { name: name.trim() }),
      heads = /** @type {const} */ (["by", "value", "significant", "incident", "threat", "near_miss"]);
    download(`incidents-${name.trim()}.csv`, csv([[...heads], ...rows.map((row) => heads.map((key) => row[key]))]), "text/csv");
    if (limit) toast(t("incident.quarter.limit", { label: limit }), true);
  };
  const which = field(t("incident.quarter.which"), { name: "name", value, required: true });
  await dialog(t("incident.quarter"), which, t("export.go"), submit);
}

/** @param {Page} page */
async function alarm_choose(page) {
  const { communities } = await told("case choices", {}, page.signal),
    boxes = communities.map(({ group, alarm }) => check(foreign(group, 80), { name: "group", value: group, checked: alarm }));
  if (boxes.length === 0) throw new Error(t("incident.alarm.none"));
  /** @param {Values} _ @param {HTMLFormElement} form */
  const submit = async (_, form) => {
    const chosen = new FormData(form).getAll("group");
    for (const { group, alarm } of communities)
      if (chosen.includes(group) !== alarm)
        await (alarm ? request("hit alarm end", { name: group }) : request("hit alarm", { group }));
  };
  await dialog(t("incident.alarm"), [el("p", {}, t("incident.alarm.note")), boxes], t("record.save"), submit);
}

// --- showing ---

/** The buttons above the list of cases. @param {Page} page */
export const incident_buttons = (page) => [
  button(t("incident.new"), () => incident_edit(page)),
  button(t("incident.quarter"), quarter_save),
  may("groups") && button(t("incident.alarm"), () => alarm_choose(page)),
];

/** @param {{due?: string, at_once?: boolean}} duty */
const due = (duty) => (duty.at_once ? t("incident.at-once") : duty.due && deadline(duty.due));
/** @param {{ours: boolean}} duty @param {string} constituent */
const debtor = ({ ours }, constituent) => (ours ? t("incident.we") : foreign(constituent, 60));

/** What is owed, by its deadline. @param {Page} page */
export async function due_section(page) {
  const { incidents, more } = await told("case incidents", { due: true, limit: 50 }, page.signal);
  /** @type {Columns<IncidentRow>} */
  const columns = [
    { head: t("case"), cell: ({ name }) => el("a", { href: address("cases", { name }) }, el("strong", {}, cut(name, 80))) },
    { head: t("incident.step"), cell: (row) => step_name(row.step) },
    { head: t("incident.debtor"), cell: (row) => debtor(row, row.constituent) },
    { head: t("incident.due"), cell: (row) => [due(row), row.overdue && [" ", badge(t("incident.state.overdue"), "bad")]] },
  ];
  const later = more > 0 && el("p", {}, t("and.more", { count: more }));
  return incidents.length > 0 && section(t("incident.owed"), table(t("incident.owed"), columns, incidents), later);
}

/** @param {Incident} incident @param {string} name of the case */
function incident_tables({ duties, steps, receipts, alarms, constituent }, name) {
  /** @type {Columns<IncidentDuty>} */
  const owing = [
    { head: t("incident.step"), cell: (row) => step_name(row.step) },
    { head: t("incident.debtor"), cell: (row) => debtor(row, constituent) },
    { head: t("state"), cell: (row) => badge(t("incident.state." + row.state), TONES[row.state]), class: "tight" },
    { head: t("incident.due"), cell: (row) => (row.done ? !row.at_once && row.due && exact(row.due) : row.due && due(row)) },
  ];
  /** @param {IncidentStep} row */
  const remark = (row) =>
    (row.recalled || row.revised) && [" ", badge(t(row.recalled ? "incident.recalled" : "incident.revised"))];
  /** @type {Columns<IncidentStep>} */
  const entered = [
    { head: t("time"), cell: (row) => exact(row.at), class: "tight" },
    { head: t("incident.step"), cell: (row) => [step_name(row.step), remark(row), " ", foreign(row.to || row.countries || "")] },
    { head: t("incident.text"), cell: (row) => foreign(row.text ?? "", 200) },
    { head: t("incident.by"), cell: (row) => person(row.by) },
  ];
  /** @type {Columns<IncidentReceipt>} */
  const confirmed = [
    { head: t("time"), cell: (row) => exact(row.at), class: "tight" },
    { head: t("incident.to"), cell: (row) => foreign(row.agency, 60) },
    { head: t("state"), cell: (row) => t("incident.receipt." + row.state) },
    {
      head: t("incident.step.notice"),
      cell: (row) => el("a", { href: address("sent", { id: row.sent }) }, t("incident.receipts.open")),
    },
  ];
  /** @type {Columns<IncidentAlarm>} */
  const shared = [
    { head: t("incident.member"), cell: (row) => [foreign(row.agency, 60), row.ended && [" ", badge(t("incident.alarm.ended"))]] },
    { head: t("case.ours"), cell: (row) => el("a", { href: address("cases", { name, record: row.record }) }, cut(row.title, 80)) },
    { head: t("time"), cell: (row) => exact(row.found), class: "tight" },
  ];
  return [
    alarms.length > 0 && section(t("incident.alarms"), table(t("incident.alarms"), shared, alarms)),
    duties.length > 0 && section(t("incident.deadlines"), table(t("incident.deadlines"), owing, duties)),
    section(t("incident.steps"), table(t("incident.steps"), entered, steps)),
    receipts.length > 0 && section(t("incident.receipts"), table(t("incident.receipts"), confirmed, receipts)),
  ];
}

/** @param {Case} file @param {Incident} incident @param {Page} page */
export function incident_tab(file, incident, page) {
  const { kind, type, cause, abroad, countries } = incident,
    unlisted = incident.sector_told === "other";
  const about = facts([
    [t("incident.constituent"), [foreign(incident.constituent), !incident.known && [" ", badge(t("incident.stranger"), "warn")]]],
    [t("incident.sector"), incident.sector && [foreign(incident.sector), unlisted && [" ", badge(t("incident.sector.other"))]]],
    [t("incident.quarter.which"), incident.quarter],
    [t("incident.kind"), t("incident.kind." + kind)],
    [t("incident.type"), type && t_or("findings.type." + type, type)],
    [t("incident.cause"), cause && t_or("incident.cause." + cause, cause)],
    [t("incident.abroad"), countries || t("incident.abroad." + abroad)],
    [t("incident.untold"), incident.untold],
  ]);
  const buttons = file.state === "open" &&
    may("cases") && [
      button(t("incident.enter"), () => step_enter(incident, page), "main"),
      may("share") && button(t("incident.notice"), () => notice_send(file, page)),
      ["share", "requests", "case-export"].every((right) => may(right)) &&
        button(t("incident.police"), () => hand_over(incident, page)),
      button(t("incident.edit"), () => incident_edit(page, file.name, incident)),
      may("amend") && incident.steps.length > 0 && button(t("incident.remove"), () => step_remove(incident, page)),
    ];
  return [toolbar(buttons), card(about), incident_tables(incident, file.name)];
}
