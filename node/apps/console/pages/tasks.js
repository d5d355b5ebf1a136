// tasks: a group's tasks and its common time of action, as `comity group task`, `done` and `plan` have them.
import { labels, may, reasoned, told } from "./act.js";
import { ask } from "./ask.js";
import { area, button, check, choice, dialog, field } from "./forms.js";
import { agreed, moment_field } from "./moment.js";
import { filter_text } from "./newest.js";
import { source_field } from "./own_source.js";
import { new_object, one_sent } from "./sending.js";
import { address, badge, card, distance, el, empty, foreign, plain, section, style, sure, tlp, when } from "./show.js";
import { conditions, patiently } from "./terms.js";
import { sentence, t } from "./words.js";

await style("act.css");

/** @typedef {ReturnType<typeof task_of>} Task */

const TYPE = "x-comity-task";
const OBJECTS_MAX = 1000;

// A partner may put anything into any property.
/** @param {unknown} value */
const string = (value) => (typeof value === "string" ? value : "");
/** @param {unknown} value */
const time = (value) => Date.parse(string(value)) || 0;

// --- reading ---

/** @param {Stored} answer @param {Stored[]} answers @param {Group} group */
function task_of(answer, answers, group) {
  const { object } = answer,
    assigned = /^[0-9a-f]+$/i.test(string(object.for_id)) && sure(object.for_id).length === group.own_id.length,
    for_id = assigned ? sure(object.for_id).toLowerCase() : "";
  // As task_settled_by: others cannot speak for the agency that a task was given to.
  const reports = answers.filter((each) => each.object.task === object.id),
    done = reports.filter((each) => !assigned || [for_id, answer.agency].includes(each.agency));
  return {
    answer,
    group,
    done,
    text: string(object.description),
    at: time(object.action_at),
    due: time(object.due),
    for_name: assigned && (group.members?.find((each) => each.id === for_id)?.agency ?? string(object.for)),
    ours: for_id === group.own_id,
    may_report:
      (assigned ? done.length === 0 && [for_id, answer.agency].includes(group.own_id) : true) &&
      !reports.some((each) => each.agency === group.own_id),
  };
}

/**
 * The open ones come first, by their times. `cut`: there are older ones.
 * @param {Group} group of "group show" @param {AbortSignal} signal
 */
export async function group_tasks(group, signal) {
  const filter = `type = ${TYPE} and group = ${filter_text(group.name)}`,
    /** @type {Stored[]} */
    answers = [];
  let before = 0;
  do {
    const found = await patiently(() => ask("newest", { filter, before, limit: 200 }, signal));
    answers.push(...found.objects.filter((each) => each.object.revoked !== true));
    before = found.before;
  } while (before !== 0 && answers.length < OBJECTS_MAX);
  const tasks = answers.filter((each) => !each.object.task).map((each) => task_of(each, answers, group)),
    order = (/** @type {Task} */ task) => (task.done.length > 0 && !task.may_report ? 2e15 : 0) + (task.at || task.due || 1e15);
  return { tasks: tasks.sort((one, other) => order(one) - order(other)), cut: before !== 0 };
}

// --- writing ---

/** @param {Group} group @param {Fields} members @param {Fields} marks @param {Page} page */
async function send(group, members, marks, page) {
  const object = { ...new_object(TYPE), ...members };
  const fields = { ...marks, text: JSON.stringify(object), step: "send", to: "group:" + group.name };
  one_sent(await reasoned("share", fields));
  // It may wait in the outbox for a moment, and the page is to show it.
  for (let left = 20; left > 0 && (await ask("search", { value: object.id }, page.signal)).objects.length === 0; left--)
    await new Promise((resume) => setTimeout(resume, 250));
}

// Purpose and retention are those that the members' agreements demand.
/** @param {Group} group @param {Page} page @param {Task | null} task */
async function marks_fields(group, page, task = null) {
  const terms = await told("group terms", { name: group.id }, page.signal),
    given = task?.answer.conditions ?? {};
  const most = Math.min(...[terms.tlp_max, page.user.label].map((each) => (labels.includes(each) ? labels.indexOf(each) : 9))),
    own = labels.slice(task ? Math.min(labels.indexOf(task.answer.tlp), most) : 0, most + 1),
    usual = task?.answer.tlp ?? "TLP:AMBER",
    until = given.retain_until ?? terms.retain_until;
  const more = [
    field(t("sending.purpose"), { name: "purpose", maxlength: 64, value: given.purposes?.join(",") ?? terms.purpose }),
    field(t("sending.basis"), { name: "legal_basis", maxlength: 64, value: given.legal_basis ?? "" }),
    field(t("sending.retain"), { name: "retain", type: "date", value: until?.slice(0, 10) ?? "" }),
    check(t("sending.personal"), { name: "personal", checked: Boolean(given.personal) }),
    source_field(),
  ];
  const options = own.map((each) => [each, each]);
  const node = [
    choice(t("act.label"), "tlp", options, own.includes(usual) ? usual : own.at(-1)),
    el("details", { class: "conditions" }, el("summary", {}, t("sending.conditions")), el("div", { class: "fields" }, more)),
  ];
  const of = (/** @type {Values} */ { tlp: label, purpose, legal_basis, retain, personal = "", own_source }) => {
    const retain_until_ms = !retain ? "" : Date.parse(until?.startsWith(retain) ? until : retain + "T23:59:59Z");
    return { tlp: label, purpose, legal_basis, personal, retain_until_ms, own_source };
  };
  return { node, of };
}

/** @param {Group} group @param {Page} page @param {boolean} common */
async function task_new(group, page, common) {
  const members = (group.members ?? []).filter((each) => each.state === "member"),
    moment = moment_field(t(common ? "task.action" : "task.due"), { name: "time", required: common }),
    marks = await marks_fields(group, page),
    title = t(common ? "task.action.new" : "task.new");
  const whom = [["", t("task.for.any")], ...members.map((each) => [each.id, plain(each.agency, 80)])];
  const fields = [
    area(t(common ? "task.action.text" : "task.text"), { name: "text", required: true, maxlength: 2000 }),
    !common && members.length > 0 && choice(t("task.for"), "for_id", whom),
    moment.node,
    marks.node,
    el("p", { class: "quiet" }, t("task.readers")),
  ];
  const submit = (/** @type {Values} */ values) => {
    const member = members.find((each) => each.id === values.for_id),
      at = moment.value() ? { [common ? "action_at" : "due"]: new Date(moment.value()).toISOString() } : {};
    const said = { state: "open", for: member?.agency, for_id: member?.id, ...at, description: values.text };
    return send(group, said, marks.of(values), page);
  };
  if (await dialog(title, fields, t("task.send"), submit)) await page.reload();
}

/** @param {Task} task @param {Page} page */
async function task_done(task, page) {
  const marks = await marks_fields(task.group, page, task);
  const fields = [
    el("p", { class: "words" }, foreign(task.text, 300)),
    area(t("task.result"), { name: "text", rows: 2, maxlength: 2000 }),
    marks.node,
    el("p", { class: "quiet" }, t("task.readers")),
  ];
  const submit = (/** @type {Values} */ values) => {
    const said = { state: "done", task: task.answer.object.id, description: values.text.trim() || undefined };
    return send(task.group, said, marks.of(values), page);
  };
  if (await dialog(t("task.mark"), fields, t("task.mark"), submit)) await page.reload();
}

// --- showing ---

/** @param {Group} group */
const may_write = (group) => may("share") && group.state !== "over" && (group.membership ?? "member") === "member";

/** @param {Task} task */
function state_badge({ done, due, at }) {
  if (done.length > 0) return badge(t("task.state.done"), "good");
  if (at) return at > Date.now() && badge(distance(at), "warn");
  return due && due < Date.now() ? badge(t("requests.overdue"), "bad") : badge(t("task.state.open"), "info");
}

/** What a task says, and who has done it. @param {Task} task of group_tasks @param {Page} page */
export function task_parts(task, page) {
  const { answer, at, due } = task,
    terms = conditions(answer.conditions ?? {}),
    whom = task.ours ? page.user.agency : task.for_name;
  const title = at ? t("task.action") : whom === false ? t("task.any") : sentence("task.of", { agency: foreign(whom, 60) });
  const report = (/** @type {Stored} */ each) =>
    el(
      "p",
      {},
      sentence("task.done.by", { agency: foreign(each.author, 60), when: when(each.arrived) }),
      string(each.object.description) && [": ", foreign(each.object.description, 600)],
    );
  return [
    el("div", { class: "about" }, el("h3", {}, title), tlp(answer.tlp), state_badge(task) || null),
    at > 0 && el("p", { class: "action-time" }, agreed(at)),
    el("p", { class: "words" }, foreign(task.text, 1000)),
    string(answer.object.about) !== "" &&
      el("p", {}, el("a", { href: address("search", { value: answer.object.about }) }, t("task.about"))),
    due > 0 && el("p", {}, t("task.due"), ": ", el("strong", {}, agreed(due))),
    el(
      "p",
      { class: "quiet" },
      sentence("task.set.by", { agency: foreign(answer.author, 60), group: foreign(task.group.name, 60) }),
      terms.length > 0 && [" · ", terms],
    ),
    task.done.map(report),
    el(
      "div",
      { class: "buttons" },
      task.may_report && may_write(task.group) && button(t("task.mark"), () => task_done(task, page), task.ours ? "main" : ""),
      answer.agency === task.group.own_id && el("a", { href: address("sent", { id: answer.object.id }) }, t("task.reach")),
    ),
  ];
}

/** @param {Task[]} tasks @param {Page} page */
export const task_cards = (tasks, page) =>
  el(
    "div",
    { class: "conversations" },
    tasks.map((task) => card(task_parts(task, page))),
  );

/** The section of a group's page. @param {Group} group @param {Page} page */
export async function group_plan(group, page) {
  const { tasks, cut } = await group_tasks(group, page.signal);
  const buttons = may_write(group) && [
    button(t("task.new"), () => task_new(group, page, false)),
    button(t("task.action.new"), () => task_new(group, page, true)),
  ];
  return section(
    t("task.plan"),
    tasks.length > 0 ? task_cards(tasks, page) : empty(t("task.none")),
    cut && el("p", { class: "notice" }, t("task.cut")),
    el("div", { class: "buttons below" }, buttons),
  );
}
