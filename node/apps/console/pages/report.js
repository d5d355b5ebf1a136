// report: the part of the form Share that makes a report of the values: its context, and the preview of its dossier. It also
// continues an earlier report as a new version. node/apps/console/web/console_report.h says what the node does with it.
import { labels, told } from "./act.js";
import { ask } from "./ask.js";
import { catalogued, context, sections, sources_of } from "./context.js";
import { preview } from "./dossier.js";
import { check } from "./forms.js";
import { quoted } from "./object.js";
import { new_object } from "./sending.js";
import { el, plain, put, section, sure } from "./show.js";
import { strictest } from "./subjects.js";
import { title_of } from "./terms.js";
import { t } from "./words.js";

/** @typedef {import("./context.js").Thing} Thing */
/**
 * @typedef {object} Written the report, as far as it has come
 * @property {string} id
 * @property {Awaited<ReturnType<typeof earlier_load>>} earlier
 * @property {Thing[]} things
 * @property {import("./context.js").Link[]} links
 * @property {Thing[]} values
 * @property {Map<string, string>} ids of the new relationships
 */

const PARTS_MOST = 10000; // COVER_PARTS_MAX

// --- the earlier version ---

/**
 * This agency's report with this id, with its parts and recipients; null if there is none.
 * @param {string} id @param {Page} page
 */
export async function earlier_load(id, { user, signal }) {
  const stored = (await ask("objects", { ids: id }, signal)).find((each) => each.author === user.agency);
  if (stored?.object.type !== "report" || stored.object.revoked) return null;
  const ids = [...new Set(stored.object.object_refs)],
    /** @type {Map<string, Stored>} */
    parts = new Map();
  for (const each of await ask("objects", { ids: ids.join(",") }, signal))
    if (!parts.has(each.object.id) || each.author === user.agency) parts.set(each.object.id, each);
  const whole = await told("publication show", { id, limit: 1 }, signal).catch(() => null);
  const to = whole?.group ? ["group:" + whole.group] : whole?.to_all ? ["all"] : (whole?.to ?? []);
  const objects = ids.filter((each) => parts.has(each)).map((each) => sure(parts.get(each)).object);
  return { ...stored, objects, to, missing: ids.length - objects.length };
}

// The relationships from values to one thing make one link.
/** @param {Written} report @param {Stix[]} objects */
function earlier_take(report, objects) {
  const ids = new Set(objects.map((each) => each.id)),
    /** @type {Map<string, import("./context.js").Link>} */
    links = new Map();
  for (const object of /** @type {StixRelationship[]} */ (objects)) {
    const { id, type, source_ref, target_ref: to, relationship_type: verb } = object;
    if (type === "relationship" && ids.has(source_ref) && ids.has(to)) {
      const from = sure(source_ref).startsWith("indicator--") ? "kept" : source_ref,
        key = [from, verb, to].join(" ");
      if (!links.has(key)) links.set(key, { from, verb, to, kept: [] });
      sure(sure(links.get(key)).kept).push(object);
    } else {
      const title = title_of({ title: String(object.name ?? object.value ?? ""), type });
      const thing = { id, type, title, text: object.description, ...catalogued(object), kept: true };
      if (type === "indicator") report.values.push({ ...thing, title: quoted(object.pattern).join(", ") || thing.title });
      else report.things.push(thing);
    }
  }
  report.links = [...links.values()];
}

// --- STIX ---

/** @param {Thing} thing */
function thing_object({ id, type, title: name, code, tactics, text }) {
  const source_name = type === "vulnerability" ? "cve" : code?.startsWith("CAPEC") ? "capec" : "mitre-attack";
  const phase = (/** @type {string} */ phase_name) => ({ kill_chain_name: "mitre-attack", phase_name });
  return {
    ...new_object(type),
    id,
    name,
    description: text || undefined,
    is_family: type === "malware" || undefined,
    external_references: code ? [{ source_name, external_id: code }] : undefined,
    kill_chain_phases: tactics ? tactics.split(" ").map(phase) : undefined,
  };
}

// Each relationship once: those of the earlier version as they are, and the new ones, which keep their ids between dry runs.
/** @param {Written} report */
function relationships(report) {
  const /** @type {Map<string, StixRelationship>} */ found = new Map(),
    all = [...report.things, ...report.values],
    ids = new Set(all.map((each) => each.id));
  for (const each of report.links.flatMap((link) => link.kept ?? []))
    if (ids.has(each.source_ref)) found.set([each.source_ref, each.relationship_type, each.target_ref].join(" "), each);
  const kept = [...found.values()];
  for (const link of report.links.filter((each) => !each.kept))
    for (const { id: source_ref } of sources_of(link, all)) {
      const key = [source_ref, link.verb, link.to].join(" "),
        object = { ...new_object("relationship"), relationship_type: link.verb, source_ref, target_ref: link.to };
      if (!report.ids.has(key)) report.ids.set(key, object.id);
      if (!found.has(key)) found.set(key, { ...object, id: sure(report.ids.get(key)) });
    }
  return { kept, fresh: [...found.values()].slice(kept.length) };
}

/** @param {Written} report @param {Values} words @param {string[]} object_refs */
function report_object(report, words, object_refs) {
  const fresh = new_object("report"),
    before = report.earlier?.object ?? { ...fresh, id: report.id, published: fresh.created };
  const sources = [...(before.external_references ?? [])];
  if (words.source && !sources.some((each) => each.source_name === words.source))
    sources.push({ source_name: words.source, [/^https?:\/\/\S+$/.test(words.source) ? "url" : "description"]: words.source });
  return {
    ...before,
    // A version must be later than the one before, also if this browser's clock is behind.
    modified: report.earlier ? new Date(Math.max(Date.now(), Date.parse(before.modified) + 1)).toISOString() : fresh.created,
    name: words.title,
    description: words.summary || undefined,
    external_references: sources.length > 0 ? sources : undefined,
    object_refs,
    x_comity_correction: undefined,
  };
}

// The fields that api/share gets beside the text. Without a title or a part there is no report yet, and only the values are read.
/** @param {Written} report @param {Values} words */
function fields_make(report, words) {
  const { kept, fresh } = relationships(report),
    named = [...report.things, ...report.values],
    parts = [...named, ...kept, ...fresh].map((each) => each.id);
  const objects = [...report.things.filter((each) => !each.kept).map(thing_object), ...fresh];
  const whole = words.title && parts.length > 0 && parts.length <= PARTS_MOST,
    bundle = { type: "bundle", id: "bundle--" + crypto.randomUUID(), objects: [...objects, report_object(report, words, parts)] };
  const keep = [...named.filter((each) => each.kept), ...kept].map((each) => each.id).join(",");
  return {
    ...(whole && { context: JSON.stringify(bundle) }),
    ...(whole && report.earlier && { continues: report.id, modified: report.earlier.object.modified, keep }),
  };
}

// --- the preview ---

// The report as node/apps/console/dossier/ will give it.
/** @param {Written} report @param {Values} words @param {string} agency @param {string} label */
function dossier_make(report, words, agency, label) {
  const named = [...report.things, ...report.values],
    { kept, fresh } = relationships(report);
  const places = new Map(named.map((each, at) => [each.id, at + 1])),
    common = { sources: [agency], tlp: label };
  /** @param {Thing} each */
  const part = (each) => ({ ...each, ...common, section: each.type === "indicator" ? "value" : (sections[each.type] ?? "other") });
  const line = (/** @type {StixRelationship} */ each) => ({
    ...common,
    from: places.get(each.source_ref) ?? 0,
    verb: each.relationship_type,
    to: places.get(each.target_ref) ?? 0,
  });
  return {
    type: "report",
    title: words.title,
    heads: [{ author: agency, text: words.summary, tlp: label }],
    parts: [{ ...common, section: "subject", type: "report", title: words.title }, ...named.map(part)],
    relationships: [...kept, ...fresh].map(line).filter((each) => each.from && each.to),
  };
}

// What keeps the report from being sent, or deserves a second look.
/** @param {Written} report @param {Values} words @param {string} label @param {string} chosen */
function notices(report, words, label, chosen) {
  const parts = report.things.length + report.values.length;
  const guarded = report.things.filter(({ known }) => known && labels.indexOf(known.tlp) > labels.indexOf(label)),
    named = new Set([...report.things, ...report.values, ...relationships(report).kept].map((each) => each.id)),
    dropped = report.earlier?.objects.filter((each) => !named.has(each.id)).length ?? 0;
  return [
    !words.title && t("report.needs.title"),
    parts === 0 && t("report.needs.part"),
    words.title && parts > 0 && !fields_make(report, words).context && t("report.large", { count: PARTS_MOST }),
    ...guarded.map(({ title: name, known }) => t("report.stricter", { name: plain(name, 80), label: sure(known).tlp })),
    report.earlier && labels.indexOf(chosen) > labels.indexOf(report.earlier.tlp) && t("report.raised"),
    dropped > 0 && t("report.dropped", { count: dropped }),
  ]
    .filter(Boolean)
    .map((text) => el("p", { class: "notice" }, text));
}

// Takes the pasted values, and the kinds of the kept ones, from a dry run. True: the report's parts have changed.
/** @param {Written} report @param {SharedRow[]} rows @param {Values | null} fields */
function values_take(report, rows, fields) {
  const others = new Set([
    ...(fields?.keep?.split(",") ?? []),
    ...report.things.map((each) => each.id),
    ...report.ids.values(),
    report.id,
  ]);
  const values = new Map(report.values.filter((each) => each.kept).map((each) => [each.id, each])),
    listed = () => report.values.map((each) => each.id + each.kind).join(),
    before = listed();
  for (const { id, type, value, state, ...row } of rows) {
    const kind = row.value_kind ?? row.kind;
    if (values.has(id)) Object.assign(sure(values.get(id)), { kind, value });
    else if (id && type && state !== "left" && !others.has(id)) values.set(id, { id, type, title: value, value, kind });
  }
  report.values = [...values.values()];
  return listed() !== before;
}

// --- in the form ---

// The values of the earlier version, each with a box that takes it out of the new one.
/** @param {Written} report @param {() => void} changed */
function kept_values(report, changed) {
  const kept = [...report.values];
  /** @param {Thing} value @param {boolean} stays */
  const toggle = (value, stays) => {
    report.values = report.values.filter((each) => each.id !== value.id).concat(stays ? [value] : []);
    changed();
  };
  const box = (/** @type {Thing} */ value) =>
    check(plain(value.title, 120), { checked: true, onchange: (event) => toggle(value, event.target.checked) });
  const list = el("div", { class: "kept" });
  const ontoggle = () => list.childElementCount === 0 && put(list, kept.map(box));
  return kept.length > 0 && el("details", { ontoggle }, el("summary", {}, t("report.kept", { count: kept.length })), list);
}

/**
 * `wanted` says whether there is any context. Until then the form needs nothing of this but `fields`.
 * @param {Written["earlier"]} earlier @param {Page} page @param {() => void} changed
 */
export function report_part(earlier, { main, signal, user }, changed) {
  const id = earlier?.object.id ?? "report--" + crypto.randomUUID();
  /** @type {Written} */
  const report = { id, earlier, things: [], links: [], values: [], ids: new Map() };
  if (earlier) earlier_take(report, earlier.objects);
  const editor = context(report, changed, signal),
    warned = el("div", { class: "long", role: "status" }),
    drawn = el("div", { class: "draft" }),
    previewed = section(t("report.preview"), drawn);
  const wanted = () => Boolean(earlier) || report.things.length > 0,
    own = () => new Set([id, ...report.ids.values(), ...[...report.things, ...relationships(report).kept].map((each) => each.id)]);
  const redraw = () => {
    editor.draw();
    changed();
  };
  const folded = el("details", { class: "context", open: wanted() }, el("summary", {}, t("report.context")), editor.nodes);
  let asked = /** @type {Values} */ ({}); // for the last dry run
  previewed.hidden = true;
  return {
    id,
    wanted,
    fields: [kept_values(report, redraw), folded],
    warned,
    previewed,
    /** What api/share gets in place of title, summary and source. @param {Values} words */
    content: (words) => (asked = fields_make(report, words)),
    /** The rows that come from the text. @param {SharedRow[]} rows */
    pasted(rows) {
      const made = own(),
        kept = new Set(report.values.filter((each) => each.kept).map((each) => each.id));
      return rows.filter((row) => !made.has(row.id) && !(kept.has(row.id) && row.line === 0));
    },
    /** True: the dry run has changed the report's values, and must be repeated. @param {SharedRow[]} rows */
    take(rows) {
      if (!values_take(report, rows, asked)) return false;
      editor.draw();
      return true;
    },
    /** Shows a dry run. @param {Shared | null} answer @param {Values} words @param {string} chosen the label */
    show(answer, words, chosen) {
      const rows = answer?.rows ?? [],
        label = strictest([chosen, ...rows.map((row) => row.state !== "left" && row.tlp).filter(Boolean)]),
        unadded = editor.unadded() && el("p", { class: "notice" }, t("report.unadded", { name: plain(editor.unadded(), 80) }));
      put(warned, wanted() && notices(report, words, label, chosen), unadded || null);
      previewed.hidden = !wanted();
      put(drawn, wanted() && preview(dossier_make(report, words, user.agency, label), main.clientWidth - 124));
      // Without its context the values would go alone, and the button follows these counts.
      if (answer && wanted() && !asked.context) Object.assign(answer, { accepted: 0, known: 0, withdrawn: 0 });
    },
  };
}
