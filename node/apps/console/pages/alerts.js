// Alerts: those that nobody here has seen, and then all others. The field `id` shows one; `new` or `about` begins a new one, and
// `case` with `record` one about that person.
import { may, reasoned, request, told } from "./act.js";
import { ask, matters } from "./ask.js";
import { file_fields } from "./attached.js";
import { comments } from "./comments.js";
import { recall } from "./deeds.js";
import { area, button, check, choice, field, toast, values_of } from "./forms.js";
import { markdown } from "./markdown.js";
import { newest } from "./newest.js";
import { object_link, shown } from "./object.js";
import { photographs } from "./photograph.js";
import { reach_of } from "./reach.js";
import { particulars_of, role_badges } from "./record.js";
import { new_object, one_sent, sending } from "./sending.js";
import { address, badge, card, el, empty, facts, foreign, head, plain, problem, put, section, tlp, when } from "./show.js";
import { group_tasks, task_cards } from "./tasks.js";
import { conditions, title_of } from "./terms.js";
import { t, t_or } from "./words.js";

const TYPE = "x-comity-alert";
const FILES_MAX = 20;
const OF_PERSONS = ["wanted", "missing", "identify", "unidentified-remains"];
const KINDS = ["warning", "imminent-threat", "modus-operandi", "wanted", "missing", "identify", "unidentified-remains", "assets"];

/** A person's record of a case, which goes with the alert. @param {Page} page */
async function record_load({ fields, signal }) {
  const record = await told("case record", { name: fields.case, note: fields.record }, signal),
    { file } = await reasoned("bundle", { case: fields.case, ids: record.id }, signal);
  const node = el(
    "div",
    { class: "holdings" },
    el("p", {}, el("strong", {}, foreign(title_of(record), 120)), " ", tlp(record.tlp), role_badges(record)),
    facts(particulars_of(record, (each) => foreign(each, 200))),
    record.roles.length > 0
      ? el("p", { class: "problem" }, t("alerts.record.protected"))
      : el("p", { class: "quiet" }, t("alerts.record.note")),
  );
  return { id: record.id, tlp: record.tlp, file, node };
}

/** @param {Page} page */
async function compose(page) {
  const { fields, signal } = page,
    kinds = KINDS.map((kind) => [kind, t("alert.kind." + kind)]),
    begun = new_object(TYPE),
    record = fields.record ? await record_load(page) : null,
    files = file_fields({ required: false, within: true }),
    answers = ["", "yes", "no"].map((word) => [word, word ? t("alerts.person." + word) : "–"]),
    person = choice(t("alerts.person"), "person", answers, "", t("alerts.person.note")),
    unmatched = el("p", { class: "notice", role: "status", hidden: true }, t("alerts.unmatched"));
  const what = el(
    "form",
    { class: "fields", onsubmit: (event) => event.preventDefault(), oninput: () => form.changed() },
    choice(t("kind"), "kind", kinds, record ? "wanted" : fields.kind),
    person,
    area(t("alerts.text"), { name: "text", rows: 7, required: true, maxlength: 16000 }),
    record?.node ?? field(t("alerts.about"), { name: "about", value: fields.about ?? "", class: "value" }, t("alerts.about.note")),
    unmatched,
    files.node,
    field(t("alerts.until"), { name: "until", type: "datetime-local" }),
    check(t("alerts.is.urgent"), { name: "urgent" }),
  );
  /** @returns {Values | null} */
  const content = () => {
    const { kind, text, about, until, urgent, person: said } = values_of(what);
    person.hidden = kind !== "warning" || Boolean(record);
    const personal = OF_PERSONS.includes(kind) || (!person.hidden && said === "yes");
    const alert = JSON.stringify({
      ...begun,
      alert_kind: kind,
      valid_until: until ? new Date(until).toISOString() : undefined,
      about_person: !person.hidden && said ? personal : undefined,
      urgent: urgent ? true : undefined,
      about: record?.id ?? (about.trim() || undefined),
      description: text,
      file_refs: files.any() ? files.ids() : undefined,
    });
    // As the context of a record, the alert gets that record's label and conditions (node/apps/console/web/console_report.h).
    if (!text.trim()) return null;
    if (record) return { text: record.file, linked: record.id, context: alert };
    return personal ? { text: alert, personal: "on" } : { text: alert };
  };
  const checked = (/** @type {Shared | null} */ answer) => void (unmatched.hidden = !answer?.rows.some((row) => row.unmatched));
  const sent = async (/** @type {Shared} */ answer) => {
    one_sent(answer);
    page.draft(null);
    toast(t("alerts.sent"));
    if (record) await (await import("./case_timeline.js")).file_shared(fields.case, answer);
    location.hash = address("alerts", { id: begun.id });
  };
  // A changed record ends at those whom its new version leaves out.
  const barred = (/** @type {Shared} */ { forecast = [] }) => {
    const agencies = forecast.flatMap((each) => (each.recalled > 0 ? plain(each.agency, 80) : [])).join(", ");
    return record && agencies ? t("alerts.record.lost", { agencies }) : "";
  };
  const form = await sending({ content, files, checked, barred, sent, signal, label: record?.tlp, text: t("alerts.send") });
  /** @param {string} title @param {Content} node */
  const column = (title, node) => el("div", { class: "column" }, section(title, node));
  put(
    page.main,
    head(t("alerts.new"), el("div", { class: "buttons" }, button(t("share.discard"), page.reload, "link"))),
    el("div", { class: "columns even" }, column(t("alerts.what"), card(what)), column(t("share.whom"), form.node)),
  );
  page.draft({ begun: () => Boolean(values_of(what).text.trim()) || files.any(), resumed: form.changed, alone: true });
}

/** Photographs are shown on the alert's own page. @param {Stored} answer @param {Page} page */
function alert_files({ object, author, tlp: label }, page) {
  const ids = [object.file_refs ?? []].flat().filter((id) => String(id).startsWith("file--")),
    part = (/** @type {string} */ id) => ({ id, type: "file", title: "", section: "file", sources: [author], tlp: label });
  if (ids.length === 0) return null;
  if (page.fields.id) return photographs(ids.slice(0, FILES_MAX).map(part), page.signal);
  return el("p", {}, el("a", { href: address("alerts", { id: object.id }) }, t("alerts.files", { count: ids.length })));
}

/** Tells the author that a person has seen the alert. @param {string} id @param {Page} page */
export async function mark_seen(id, page) {
  await request("alert seen", { id });
  toast(t("alerts.marked"));
  await page.reload();
}

/** @param {Stored} answer @param {boolean} unseen @param {Page} page */
function alert_card(answer, unseen, page) {
  const alert = answer.object,
    own = answer.author === page.user.agency;
  const kind = t_or("alert.kind." + alert.alert_kind, t("matter.alert"));
  const terms = conditions(answer.conditions ?? {}),
    text = typeof alert.description === "string" ? alert.description : "";
  const about = (/** @type {string} */ id) =>
    /^[a-z0-9-]+--[0-9a-f-]{36}$/.test(id)
      ? object_link(id, unseen || page.fields.id, page.signal)
      : el("a", { href: address("search", { value: id }) }, foreign(id));
  return card(
    el(
      "div",
      { class: "about" },
      el("h3", {}, el("a", { href: address("alerts", { id: alert.id }) }, kind), " · ", foreign(answer.author, 80)),
      tlp(answer.tlp),
      answer.standing && badge(t("sender.is." + answer.standing), "bad"),
      alert.urgent === true || alert.alert_kind === "imminent-threat" ? badge(t("alerts.urgent"), "bad") : null,
      unseen ? badge(t("alerts.unseen"), "warn") : null,
      el("span", { class: "quiet" }, when(answer.arrived)),
    ),
    text.length > 2000 ? el("p", { class: "words" }, foreign(text, 2000)) : markdown(text),
    typeof alert.about === "string" && el("p", {}, t("alerts.about"), ": ", about(alert.about)),
    alert_files(answer, page),
    alert.valid_until && el("p", { class: "quiet" }, t("alerts.until"), " ", when(alert.valid_until)),
    terms.length > 0 && el("p", {}, el("small", {}, t("conditions"), ": ", terms)),
    el(
      "div",
      { class: "buttons" },
      unseen && may("requests") && button(t("alerts.mark"), () => mark_seen(alert.id, page), "main"),
      own && page.fields.id && may("share") && button(t("alerts.end"), () => recall(shown(answer, page.user), page), "danger"),
      !page.fields.id && el("a", { href: address("alerts", { id: alert.id }) }, t(own ? "alerts.who" : "comments.title")),
    ),
  );
}

// The navigation counts a group's tasks with the alerts. Their matters are called "alert-CURSOR".
/** @param {Matter[]} waiting @param {Page} page */
async function waiting_tasks(waiting, page) {
  const of_tasks = waiting.filter((matter) => matter.subject === "tasks" && matter.subject_id),
    /** @type {import("./tasks.js").Task[]} */
    found = [];
  for (const name of new Set(of_tasks.map((matter) => matter.subject_id))) {
    const { tasks } = await group_tasks(await told("group show", { name }, page.signal), page.signal);
    found.push(...tasks.filter((task) => of_tasks.some((matter) => matter.id === "alert-" + task.answer.cursor)));
  }
  return found.length > 0 && section(t("task.plan"), task_cards(found, page));
}

/** @param {Page} page */
export async function show(page) {
  const { main, fields, signal } = page;
  if (("new" in fields || fields.about || fields.record) && may("share")) return compose(page);
  const waiting = (await matters(signal, { kind: "alert" })).rows;
  const unseen = waiting
    .filter((matter) => matter.subject === "alert" && matter.acts.includes("mark-seen"))
    .flatMap((matter) => matter.subject_id || []);
  /** @param {string} id */
  const stored = async (id) => (await ask("search", { value: id }, signal)).objects.filter((each) => each.object.id === id);
  const cards = (/** @type {Stored[]} */ answers) =>
    el(
      "div",
      { class: "conversations" },
      answers.map((each) => alert_card(each, unseen.includes(each.object.id), page)),
    );
  const fresh = may("share") && button(t("alerts.new"), () => (location.hash = "#alerts?new"), fields.id ? "" : "main");
  const theirs = may("advise") && el("a", { href: "#advisories" }, t("page.advisories"));
  const top = head(
    t("page.alerts"),
    el("div", { class: "buttons" }, fields.id && el("a", { href: "#alerts" }, t("alerts.all")), theirs, fresh),
  );
  if (fields.id) {
    const answers = await stored(fields.id),
      own = answers.some((each) => each.author === page.user.agency);
    const reach = own && reach_of({ id: fields.id, author: page.user.agency }, signal, t("alerts.who"));
    const talk = answers.length > 0 && (await comments([{ id: fields.id, author: answers[0].author }], page));
    return put(main, top, answers.length > 0 ? section(t("alerts.what"), cards(answers)) : empty(t("alerts.gone")), talk, reach);
  }
  /** @type {Stored[]} */
  const first = [];
  for (const id of unseen) first.push(...(await stored(id)));
  const others = newest("type = " + TYPE, signal, (answers, all) => {
    const rest = answers.filter((each) => !unseen.includes(each.object.id));
    return rest.length > 0 || !all ? cards(rest) : empty(t("alerts.none"), t("alerts.none.next"));
  });
  const tasks = await waiting_tasks(waiting, page).catch(problem);
  put(main, top, first.length > 0 && section(t("alerts.waiting"), cards(first)), tasks, section(t("alerts.earlier"), others));
}
