// case_timeline: all that happened in a case, newest first: persons, notes, files, corrections, hits, requests with their answers,
// publications, and the tasks of its groups. The case only keeps the ids of the last three, so each is shown as it stands today,
// and one that has ended leaves a line.
import { may, request, told } from "./act.js";
import { file_line, recorded } from "./attached.js";
import { button, choice, dialog, toast } from "./forms.js";
import { hit_value } from "./hit_grid.js";
import { markdown } from "./markdown.js";
import { is_alert } from "./publications.js";
import { last_change, record_address } from "./record.js";
import { answer_words, is_open, of_us, request_title, state_badge } from "./requests.js";
import { address, badge, deadline, el, foreign, last_day, part_of, person, plain, tlp, when } from "./show.js";
import { group_tasks, task_parts } from "./tasks.js";
import { cut, link_to, patiently, title_of } from "./terms.js";
import { has, sentence, t } from "./words.js";

/** @typedef {{at: string, kind: string, content: Content, theirs?: boolean}} Happening */

const TIES = { request: 1, publication: 2, group: 3 }; // enum case_tie_kind; 0 takes something out
const ALERT = "x-comity-alert";
const SHOWN = 30;
const WARNING_MS = 14 * 24 * 3600 * 1000; // FILED_WARNING_MS

/** @param {PublicationRow} row */
const publication_title = (row) => title_of({ title: row.heading, type: row.types[0]?.type ?? "report" });
/** @param {Failure} error */
const gone = (error) => (error.code === "ERR_NOT_FOUND" ? null : Promise.reject(error));

// --- filing ---

/** Files what was just shared under a case. @param {string} name of the case @param {Shared} answer of api/share */
export async function file_shared(name, answer) {
  const last = answer.rows.filter((row) => row.state === "goes" || row.state === "known").pop();
  for (let left = 20; last; left--) {
    try {
      await request("case tie", { name, kind: TIES.publication, id: last.id });
      return toast(sentence("case.filed", { name: el("a", { href: address("cases", { name, tab: "timeline" }) }, foreign(name)) }));
    } catch (thrown) {
      const error = /** @type {Failure} */ (thrown);
      // It may wait in the outbox for a moment.
      if (error.code !== "ERR_NOT_FOUND" || left === 0) return toast(new Error(t("case.not.filed", { why: error.message })));
      await new Promise((resume) => setTimeout(resume, 250));
    }
  }
}

/** @param {AbortSignal} signal */
async function candidates(signal) {
  const /** @type {{text: string, body: {kind: number, id: string, author: string}}[]} */ found = [],
    add = (/** @type {keyof typeof TIES} */ tie, /** @type {string} */ text, /** @type {string} */ id, author = "") =>
      found.push({ text: t("case.event." + tie) + ": " + text, body: { kind: TIES[tie], id, author } });
  for (const row of (await told("group list", {}, signal)).groups) add("group", plain(row.name, 64), row.id);
  for (const row of (await told("request list", {}, signal)).requests.reverse().slice(0, 200))
    add("request", [row.agency, plain(row.about || row.text, 60)].join(", "), row.id);
  for (const side of ["own", "received"])
    for (const row of (await told("publication list", { side, limit: 100 }, signal)).publications.filter((each) => each.parts > 0))
      add("publication", [row.author, plain(publication_title(row), 60)].join(", "), row.cover || row.id, row.author);
  return found;
}

/** Asks for a request, a publication or a group, and files it under the case. @param {Case} file @param {Page} page */
export async function file_more(file, page) {
  const found = await candidates(page.signal),
    list = choice(
      t("case.tie.what"),
      "what",
      [["", "–"], ...found.map((each, at) => [String(at), each.text])],
      "",
      t("case.tie.note"),
    );
  part_of(list, "select").required = true;
  const submit = async (/** @type {Values} */ { what }) => {
    const { body } = found[Number(what)];
    // A publication is filed by one of its objects.
    if (body.kind === TIES.publication && !body.id.includes("--"))
      body.id = (await told("publication show", { id: body.id, limit: 1 })).objects[0]?.id;
    await request("case tie", { name: file.name, ...body });
  };
  if (await dialog(t("case.tie"), list, t("case.tie.go"), submit)) await page.reload();
}

// --- events ---

/** @param {string} text */
const note_text = (text) => (text.length > 1200 ? el("p", { class: "words" }, foreign(text, 800)) : markdown(text));

/** @param {CaseRecord} record @param {Page} page */
function record_event(record, page) {
  const object = JSON.parse(record.text ?? "{}"),
    is_file = record.type === "file",
    changed = last_change(record);
  const content = [
    is_file
      ? el("p", {}, file_line({ object, tlp: record.tlp }, recorded(record.case, page.signal)))
      : note_text(String(object.description ?? "")),
    el(
      "p",
      { class: "quiet" },
      record.by && [person(record.by), " · "],
      changed && [el("strong", {}, changed), " · "],
      el("a", { href: record_address(record) }, t("record.open")),
    ),
  ];
  return { at: record.entered, kind: is_file ? "file" : "note", content };
}

/** @param {CaseCorrection} row @param {Case} file */
function correction_event(row, file) {
  const title = title_of({ title: row.added ?? row.corrected }),
    link = el("a", { href: record_address({ case: file.name, id: row.id }) }, cut(title, 120));
  return { at: row.entered, kind: row.added ? "person" : "correction", content: el("p", {}, link, " · ", person(row.by)) };
}

/** What has ended, and why. @param {CaseEnd} row */
function end_words({ id, ended, cause, agency }) {
  const key = "case.end." + cause,
    what = t("case.ended." + (id.startsWith(ALERT) ? "alert" : ended));
  return [what, " ", sentence(has(key) ? key : "case.end.unknown", { agency: foreign(agency, 60) })];
}

/** @param {CaseEnd} row */
const end_event = (row) => ({
  at: row.entered,
  kind: "end",
  content: [el("p", {}, end_words(row)), row.reason && el("blockquote", {}, foreign(row.reason, 600))],
});

/** @param {string} until */
function kept_until(until) {
  const soon = Date.parse(until) - Date.now() < WARNING_MS;
  return soon ? badge(t("case.tie.ends", { day: last_day(until) }), "warn") : t("case.tie.until", { day: last_day(until) });
}

/** @param {Inquiry} row @param {Content} take_out */
function request_events(row, take_out) {
  const link = (/** @type {Content[]} */ ...text) => el("a", { href: address("requests", { id: row.id }) }, text),
    agency = () => foreign(row.agency, 60);
  const asked = [
    el("p", {}, link(request_title(row)), " ", tlp(row.tlp ?? "TLP:AMBER"), " ", state_badge(row)),
    el("p", { class: "words" }, foreign(row.text, 300)),
    el(
      "p",
      { class: "quiet" },
      sentence(of_us(row) ? "case.asked.by" : "case.asked.of", { agency: agency() }),
      is_open(row) && [" · ", sentence("due", { when: deadline(row.deadline) })],
      take_out,
    ),
  ];
  /** @type {Happening[]} */
  const events = [{ at: row.asked, kind: "request", content: asked }];
  if (!["answered", "partly-answered", "refused"].includes(row.state)) return events;
  const answer = [
    el(
      "p",
      {},
      link(sentence(of_us(row) ? "case.answered.to" : "case.answered.by", { agency: agency() })),
      " · ",
      request_title(row),
    ),
    answer_words(row),
    row.objects.length > 0 && el("p", { class: "quiet" }, link(t("case.answer.more"))),
  ];
  return [
    ...events,
    { at: row.changed, kind: row.state === "refused" ? "refusal" : "answer", content: answer, theirs: !of_us(row) },
  ];
}

/** @param {PublicationRow} row @param {Content} take_out @param {string} id */
function publication_event(row, take_out, id) {
  const href = row.own ? address("sent", { id: row.id }) : address("publications", { id: row.id, author: row.author }),
    to = row.group || (row.to_all ? t("sending.all") : row.to?.join(", "));
  const content = [
    el(
      "p",
      {},
      el("a", { href }, cut(publication_title(row), 160)),
      !row.cover && row.published > 1 && [" ", t("and.more", { count: row.published - 1 })],
      " ",
      tlp(row.label),
      " ",
      row.recalled && badge(t("publication.recalled"), "warn"),
    ),
    el("p", { class: "quiet" }, row.own && to ? [t("publication.to"), " ", foreign(to, 120)] : foreign(row.author, 60), take_out),
  ];
  return { at: row.time, kind: is_alert(row) || id.startsWith(ALERT) ? "alert" : "publication", content };
}

/**
 * @returns {Promise<Happening[]>} @param {CaseTie} tie @param {Case} file
 * @param {() => Promise<Requests["request list"]>} requests @param {Page} page
 */
async function tie_events(tie, file, requests, page) {
  const untie = () => request("case tie", { name: file.name, kind: 0, id: tie.id }).then(page.reload),
    take_out = [tie.until && [" · ", kept_until(tie.until)], may("cases") && [" · ", button(t("case.untie"), untie, "link")]];
  /** @template {string} Name @param {Name} name @param {Fields} body */
  const show = (name, body) => patiently(() => told(name, body, page.signal)).catch(gone);
  /** @param {Content} text */
  const only = (text) => [{ at: tie.entered, kind: tie.tie, content: el("p", { class: "quiet" }, text, take_out) }];
  if (tie.tie === "publication") {
    const row = await show("publication show", { id: tie.id, author: tie.author === page.user.agency ? "" : tie.author, limit: 1 });
    // The line about its end stands for one of which nothing is left.
    return row && row.parts > 0 ? [publication_event(row, take_out, tie.id)] : tie.gone ? [] : only(t("case.tie.gone"));
  }
  if (page.user.role === "reader") return only(t("case.tie.role"));
  if (tie.tie === "request") {
    const { requests: rows, count } = await requests(),
      row = rows.find((each) => each.id === tie.id);
    return row ? request_events(row, take_out) : only(t(count > rows.length ? "case.tie.unlisted" : "case.tie.gone"));
  }
  const group = await show("group show", { name: tie.id });
  if (!group) return only(t("case.tie.gone"));
  const { tasks, cut: more } = await group_tasks(group, page.signal),
    link = el("a", { href: address("groups", { name: group.id.slice(0, 16) }) }, foreign(group.name));
  return [
    ...only([link, more && [" · ", t("task.cut")]]),
    ...tasks.map((task) => ({ at: task.answer.arrived, kind: "task", content: task_parts(task, page) })),
  ];
}

/** @param {Hit} hit */
const hit_event = (hit) => ({
  at: hit.found,
  kind: "hit",
  content: el("p", {}, sentence("case.hit", { agency: foreign(hit.agency, 60), value: el("strong", {}, hit_value(hit.value)) })),
});

/** @param {Meeting} row */
const meeting_event = (row) => ({
  at: row.arrived,
  kind: "meeting",
  content: el(
    "p",
    {},
    foreign(row.agency, 60),
    ": ",
    link_to({ id: row.object, title: row.object_title, type: row.object.split("--")[0] }),
  ),
});

/** @returns {HTMLElement} @param {Happening[]} events */
function events_list(events, most = SHOWN) {
  const item = (/** @type {Happening} */ { at, kind, content }) =>
    el("li", {}, el("p", { class: "quiet" }, el("strong", {}, t("case.event." + kind)), " ", when(at)), el("div", {}, content));
  /** @type {HTMLElement} */
  const node = el(
    "div",
    { class: "long" },
    el("ol", { class: "story" }, events.slice(0, most).map(item)),
    events.length > most && button(t("act.older"), () => node.replaceWith(events_list(events, 5 * most))),
  );
  return node;
}

/**
 * Also tells how many answers partners have given, and whether something ends soon.
 * @param {Case} file of "case show" @param {Hit[]} hits @param {Page} page
 */
export async function case_timeline(file, hits, page) {
  const { documents, done } = await request("case timeline", { name: file.name }, page.signal);
  let listed = /** @type {Promise<Requests["request list"]> | null} */ (null);
  const requests = () => (listed ??= told("request list", {}, page.signal));
  /** @type {Happening[]} */
  const events = [...hits.map(hit_event), ...file.meetings.map(meeting_event)];
  for (const each of documents) {
    if ("tie" in each) events.push(...(await tie_events(each, file, requests, page)));
    else
      events.push(
        "ended" in each ? end_event(each) : "type" in each ? record_event(each, page) : correction_event(each, file),
      );
  }
  events.push({ at: file.opened, kind: "opened", content: el("p", {}, person(file.by)) });
  events.sort((one, other) => other.at.localeCompare(one.at));
  const rest = done[1] > 0 && el("p", { class: "notice" }, t("case.timeline.cut", { count: done[1] }));
  return {
    nodes: [el("h2", { class: "unseen" }, t("timeline")), events_list(events), rest],
    ending: documents.some((each) => "tie" in each && each.until && Date.parse(each.until) - Date.now() < WARNING_MS),
    answers: events.filter((each) => each.theirs && each.kind === "answer").length,
  };
}
