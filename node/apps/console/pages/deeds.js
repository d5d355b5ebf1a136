// deeds: what a user does to one object or value: correct, recall, report a sighting; and all its buttons.
import { may, request, told } from "./act.js";
import { ask } from "./ask.js";
import { dispute_button } from "./comments.js";
import { area, button, check, choice, dialog, field, toast } from "./forms.js";
import { kept_correct, kept_share, misp_part } from "./kept.js";
import { source_fold } from "./own_source.js";
import { pages } from "./pages.js";
import { CONTAINERS, object_rows, reach_picture, reader_rows } from "./reach.js";
import { address, el, foreign, plain, problem, put, table } from "./show.js";
import { is_kept, text_address } from "./terms.js";
import { evidence, hold, pass_on } from "./wholes.js";
import { t, t_or } from "./words.js";

const RECALL_BY_AUTHOR = 1; // enum recall_cause
const SIGHTINGS = ["seen", "false_positive", "expired"]; // in the order of enum sighting_kind
const PERSON_EXTENSION = "extension-definition--c41e6b92-8d37-4a55-b0f3-6e19a7d2c580";
const ONE_VALUE = /^(\[[a-z0-9-]+:[A-Za-z0-9_.'-]+ = ')((?:[^'\\]|\\.)*)('\])$/;

/** @param {string} text */
const unescaped = (text) => text.replace(/\\(.)/g, "$1");
/** @param {Shown} object @param {Page} page */
const reach_told = (object, page) => told("reach object", { name: object.id, note: object.author }, page.signal);
/** @param {ObjectReach} answer */
const holders = (answer) => object_rows(answer).filter((row) => !["unsent", "erased", "guest: never fetched"].includes(row.state));

/** @param {Page} page @param {string} place */
function go(page, place) {
  if (location.hash === place) return page.reload();
  location.hash = place;
}

const reason_field = () =>
  field(t("act.reason"), { name: "reason", required: true, maxlength: 250, autofocus: true }, t("recall.reason.note"));

/** The newest version. @param {Pick<Shown, "id" | "author">} object @param {Page} page @returns {Promise<Stored | undefined>} */
export const newest_of = async ({ id, author }, page) =>
  (await ask("search", { value: id }, page.signal)).objects
    .filter((each) => each.author === author && each.object.id === id)
    .sort((a, b) => Date.parse(b.object.modified) - Date.parse(a.object.modified))[0];

// The record that went with an alert ends with it, unless another of our alerts needs it. One that was sent apart is only offered.
/** @param {Shown} alert @param {Page} page */
async function record_box(alert, page) {
  const { author } = alert,
    id = (await newest_of(alert, page))?.object.about,
    record = id?.startsWith("identity--") && (await newest_of({ id, author }, page));
  if (!record) return null;
  const { alerts } = await told("person status", { id, author }, page.signal),
    { objects } = await told("publication show", { id: alert.id }, page.signal),
    name = plain(record.title, 80);
  return alerts.some((each) => each.tie === "id" && each.author === author && each.id !== alert.id)
    ? el("p", { class: "notice" }, t("recall.record.stays", { name }))
    : check(t("recall.record", { name }), { name: "record", value: id, checked: objects.some((each) => each.id === id) });
}

/** Recalls this object alone, or an alert with its record. @param {Shown} object @param {Page} page */
export async function recall(object, page) {
  const alert = object.type === "x-comity-alert";
  const fields = [
    el("p", {}, el("strong", {}, foreign(object.title, 160))),
    el("p", {}, t("recall.note")),
    is_kept(object) && el("p", {}, t(object.type === "x-misp-event" ? "kept.recall.event" : "kept.recall")),
    CONTAINERS.includes(object.type) && object.type !== "x-misp-event" && el("p", { class: "problem" }, t("recall.parts")),
    reach_picture(t("reach"), holders(await reach_told(object, page))),
    alert && (await record_box(object, page).catch(problem)),
    reason_field(),
  ];
  /** @param {Values} values */
  const submit = ({ reason, record }) =>
    request("recall", { cause: RECALL_BY_AUTHOR, reason, ids: [object.id, record].filter(Boolean) });
  if (await dialog(t(alert ? "alerts.end" : "recall.title"), fields, t("deed.recall"), submit, { kind: "danger" }))
    await go(page, address("sent", { id: object.id }));
}

/** Recalls a publication with all its parts. @param {Publication} whole an answer of "publication show" @param {Page} page */
export async function whole_recall(whole, page) {
  const { parts, kept } = await told("publication recall", { id: whole.id, dry_run: true }, page.signal);
  const fields = [
    el("p", {}, el("strong", {}, foreign(whole.heading, 160))),
    el("p", {}, t("publication.recall.parts", { count: parts }), " ", t("recall.note")),
    el("p", {}, t("publication.recall.all")),
    kept > 0 && el("p", { class: "notice" }, t("publication.recall.kept", { count: kept })),
    reach_picture(t("reach"), reader_rows(whole)),
    reason_field(),
  ];
  const submit = (/** @type {Values} */ values) => told("publication recall", { id: whole.id, reason: values.reason });
  const done = await dialog(t("publication.recall.title"), fields, t("deed.recall"), submit, { kind: "danger" });
  if (done) await go(page, address("sent", { id: done.id }));
}

// --- corrections ---

/** @param {Stix} before @param {Values} values */
function corrected(before, values) {
  const parts = ONE_VALUE.exec(before.pattern ?? ""),
    after = { ...before };
  for (const name of ["name", "description", "confidence"]) {
    if (!(name in values)) continue;
    if (values[name] === "") delete after[name];
    else after[name] = name === "confidence" ? Number(values[name]) : values[name].replaceAll("\r\n", "\n");
  }
  if (!parts || values.value === undefined) return after;
  if (after.name === unescaped(parts[2])) after.name = values.value.trim();
  return { ...after, pattern: parts[1] + values.value.trim().replace(/['\\]/g, "\\$&") + parts[3] };
}

/** The fields of a person from a table, a case or MISP; none for another object. @param {Stix} object @returns {Values} */
export const person_values = (object) =>
  Object.fromEntries(
    Object.entries(object.extensions?.[PERSON_EXTENSION] ?? {}).flatMap(([key, all]) =>
      Array.isArray(all) ? [[key, all.join("; ")]] : [],
    ),
  );

// What the dialog's fields hold for a version.
/** @param {Stix} object @returns {Values} */
const editable = (object) => ({
  value: unescaped(ONE_VALUE.exec(object.pattern ?? "")?.[2] ?? ""),
  name: object.name ?? "",
  description: object.description ?? "",
  confidence: String(object.confidence ?? ""),
  ...person_values(object),
});

/** @param {Stix} before @param {Stix} now */
function difference(before, now) {
  /** @param {unknown} value */
  const text = (value) => (value === undefined ? "–" : foreign(typeof value === "string" ? value : JSON.stringify(value), 200));
  const names = Object.keys({ ...before, ...now }).filter(
    (name) => !["modified", "x_comity_corrected"].includes(name) && JSON.stringify(before[name]) !== JSON.stringify(now[name]),
  );
  /** @type {Columns<string>} */
  const columns = [
    { head: t("correct.property"), cell: (name) => t_or("correct.of." + name, plain(name, 40)) },
    { head: t("correct.then"), cell: (name) => text(before[name]) },
    { head: t("correct.now"), cell: (name) => el("strong", {}, text(now[name])) },
  ];
  return table(t("correct.difference"), columns, names);
}

/** @param {Shown} object @param {Page} page @param {Values} [right] a person's fields, as the case has them */
export async function correct(object, page, right) {
  const current = async () => (await newest_of(object, page))?.object,
    [first, reach] = await Promise.all([current(), reach_told(object, page)]);
  if (!first?.modified) throw new Error(t("correct.no.versions"));
  let before = first;
  if (misp_part(before)) return kept_correct(object, before, page);
  const { value, name, description, confidence } = editable(before),
    to = holders(reach).map((row) => row.agency),
    changes = el("div", { class: "changes" }),
    sent = person_values(before),
    person = Object.keys(sent).length > 0 ? (await import("./record.js")).person_inputs(right ?? sent, Object.keys(sent)) : null;
  const fields = [
    value ? field(t("correct.value"), { name: "value", value, required: true, class: "value" }) : null,
    person?.inputs ?? field(t("name"), { name: "name", value: name }),
    area(t("correct.description"), { name: "description", value: description }),
    field(t("correct.confidence"), { name: "confidence", type: "number", min: 0, max: 100, value: confidence }),
    field(t("act.reason"), { name: "reason", required: true, maxlength: 250 }, t("recall.reason.note")),
    to.length > 0 && el("p", {}, t("correct.to"), " ", el("strong", {}, foreign(to.join(", ")))),
    source_fold(),
    changes,
  ];
  // Somebody else was first. The fields that the user has not touched take the new version's values.
  /** @param {Stix} now @param {HTMLFormElement} form */
  const overtaken = (now, form) => {
    for (const [key, text] of Object.entries(editable(before))) {
      const input = /** @type {HTMLInputElement | null} */ (form.elements.namedItem(key));
      if (input?.value === text) input.value = editable(now)[key];
    }
    put(changes, difference(before, now));
    before = now;
    return new Error(t("correct.stale"));
  };
  /** @param {Values} values @param {HTMLFormElement} form */
  const submit = (values, form) =>
    told("correct", {
      id: object.id,
      reason: values.reason,
      text: JSON.stringify(corrected(before, values)),
      changes: person?.names
        .filter((key) => values[key] !== (person_values(before)[key] ?? ""))
        .map((key) => `${key}=${values[key].trim() && JSON.stringify(values[key].split(";"))}`),
      own_source: values.own_source,
      version_ms: Date.parse(before.modified),
    }).catch(async (error) => {
      const now = error.code === "ERR_EXISTS" && (await current());
      throw now && now.modified !== before.modified ? overtaken(now, form) : error;
    });
  const done = await dialog(t("correct.title", { name: plain(object.title, 60) }), fields, t("correct.send"), submit);
  if (!done) return;
  const recalled = done.recipients.filter((each) => each.gets === "recall").map((each) => each.agency);
  toast(recalled.length > 0 ? new Error(t("correct.recalled", { agencies: recalled.join(", ") })) : t("correct.done"));
  await go(page, address("sent", { id: object.id }));
}

// --- sightings ---

/** @param {Shown[]} objects that report the same thing @param {Page} page */
export async function sight(objects, page, value = "") {
  /** @param {Shown} object @param {number} at */
  const box = (object, at) =>
    check([foreign(object.author, 60), ": ", foreign(object.title, 80)], { name: "object" + at, checked: true });
  const kinds = SIGHTINGS.map((kind, number) => [String(number), t("sight." + kind)]);
  const fields = [
    choice(t("sight.what"), "kind", kinds),
    field(t("sight.count"), { name: "count", type: "number", min: 1, max: 1e9, value: 1, required: true }),
    el("fieldset", { class: "recipients" }, el("legend", {}, t("sight.objects")), el("div", {}, objects.map(box))),
    el("p", { class: "quiet" }, t("sight.note")),
  ];
  /** @type {Set<Shown>} */
  const reported = new Set(); // a second try must not count these again
  const submit = async (/** @type {Values} */ values) => {
    const chosen = objects.filter((object, at) => values["object" + at]);
    if (chosen.length === 0) throw new Error(t("sight.choose"));
    for (const object of chosen.filter((each) => !reported.has(each))) {
      const { still_reported } = await told("sighting", {
        object: object.id,
        author: object.author,
        kind: Number(values.kind),
        count: Number(values.count),
      });
      reported.add(object);
      // The report names no value, so an internal dispute says which of several is harmless.
      const said = { id: object.id, author: object.author, disputes: true, inside: true, text: t("sight.false_positive") };
      if (still_reported && value) await told("comment add", { ...said, harmless: value });
    }
  };
  if (!(await dialog(t("deed.sight"), fields, t("sight.send"), submit))) return;
  toast(t("sight.done"));
  await page.reload();
}

// --- buttons ---

/** A report or a MISP event stands for its whole publication. @param {Shown} object @param {Page} page */
export function object_buttons(object, page) {
  const kept = is_kept(object),
    covers = CONTAINERS.includes(object.type) && !kept,
    // Only an event that has a head is an object. Otherwise its id here is that of an attribute.
    stored = object.type !== "x-misp-event" || (kept && object.id.startsWith(object.type));
  const take_back = async () =>
    covers ? whole_recall(await told("publication show", { id: object.id, limit: 1 }, page.signal), page) : recall(object, page);
  return [
    may("share") && [
      kept && button(t("kept.share"), () => kept_share(object, page)),
      object.own && stored && button(t("deed.correct"), () => correct(object, page)),
      (kept ? stored : object.own) && button(t("deed.recall"), take_back, "danger"),
      (kept || !object.own) && object.type === "indicator" && button(t("deed.sight"), () => sight([object], page)),
    ],
    may("pass-on") && !object.own && !kept && button(t("deed.pass"), () => pass_on(object, page)),
    may("hold") && button(t("deed.hold"), () => hold(object, page)),
    may("evidence") && button(t("deed.evidence"), () => evidence(object, page)),
    pages.ledger.may?.(page.user) &&
      ["look", "out"].map((kind) => leads(t("deed.ledger." + kind), "ledger", { object: object.id, kind })),
    !kept &&
      el("a", { href: address("publications", { id: object.id, author: object.own ? "" : object.author }) }, t("publication.open")),
  ];
}

/** @param {string} text @param {string} name @param {Values} fields */
const leads = (text, name, fields) => button(text, () => (location.hash = address(name, fields)));

/** @param {{value: string, objects: Shown[]}} found @param {Page} page */
export function value_buttons({ value, objects }, page) {
  const indicators = objects.filter((object) => object.type === "indicator" && (!object.own || is_kept(object))).slice(0, 20),
    theirs = indicators.filter((object) => !is_kept(object));
  return [
    may("share") &&
      indicators.length > 0 && [
        button(t("deed.sight"), () => sight(indicators, page, value)),
        theirs.length > 0 && dispute_button(theirs, value, page),
      ],
    may("share") && leads(t("page.share"), "share", { value }),
    may("requests") && leads(t("deed.ask"), "requests", { about: value }),
    may("requests") && may("records") && leads(t("deed.hit"), "hits", { value }),
    may("share") && leads(t("deed.alert"), "alerts", { about: value }),
    may("evidence") && pages.ledger.may?.(page.user) && leads(t("deed.lookers"), "ledger", { value }),
  ];
}

/** @param {{unknown: string[]}} found */
export function values_buttons({ unknown }) {
  const press = () => (location.hash = text_address("share", unknown.join("\n"), 0));
  return may("share") && unknown.length > 0 && button(t("deed.share.unknown", { count: unknown.length }), press);
}
