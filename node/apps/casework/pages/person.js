// person: the dossier of a person's record: who it is, what is in force about them, and where this agency has met them.
import { may, request, told } from "./act.js";
import { person_of, shown, status_badges, stored_facts } from "./object.js";
import { photographs } from "./photograph.js";
import { address, badge, card, el, empty, facts, foreign, head, section, sure, table, tlp, when } from "./show.js";
import { slots } from "./slots.js";
import { joined, title_of } from "./terms.js";
import { t, t_or } from "./words.js";

/** @param {PersonNotice} row */
function notice(row) {
  if (row.type === "more") return el("li", { class: "notice" }, t("person.more"));
  const alert = row.type !== "request",
    kind = t_or((alert ? "alert.kind." : "request.kind.") + row.kind, t("person." + row.type));
  const about = [
    foreign(row.author, 60),
    t_or("person.tie." + row.tie, row.tie),
    row.until && [t("person.until"), " ", when(row.until)],
  ];
  return el(
    "li",
    { class: "matter" + (row.type === "alert" && !row.possibly ? " urgent" : " due") },
    el(
      "p",
      { class: "cause" },
      row.possibly && t("person.possibly") + " ",
      el("a", { href: address(alert ? "alerts" : "requests", { id: row.id }) }, kind),
      row.urgent && [" ", badge(t("matter.urgent"), "bad")],
      row.standing && [" ", badge(t("sender.is." + row.standing), "bad")],
    ),
    row.text && el("p", {}, foreign(row.text, 400)),
    el("p", { class: "quiet" }, tlp(row.tlp), " ", joined(about, " · ")),
  );
}

// Own records with this name and date of birth, or with one of the identifiers.
/** @param {string[]} values @param {AbortSignal} signal */
async function own_records(values, signal) {
  /** @type {Map<string, CaseRecord>} */
  const found = new Map();
  for (const value of values)
    for (let after = 0, more = true; more; more = after !== 0) {
      const { documents, done } = await request("case records", { value, after }, signal);
      for (const each of documents) found.set(each.case + each.id, each);
      after = done[1];
    }
  /** @type {Columns<CaseRecord>} */
  const columns = [
    { head: t("case"), cell: (row) => el("a", { href: address("cases", { name: row.case }) }, foreign(row.case, 80)) },
    { head: t("case.ours"), cell: (row) => foreign(title_of(row)) },
    { head: t("case.label"), cell: (row) => tlp(row.tlp), class: "tight" },
  ];
  return found.size > 0 ? table(t("page.cases"), columns, [...found.values()]) : empty(t("person.no.case"));
}

/**
 * @param {Stored} answer of api/search, for which person_of is not null
 * @param {DossierPart[]} files the parts of its dossier that are files
 * @param {Page} page
 */
export async function person_page(answer, files, page) {
  const { names, births } = sure(person_of(answer)),
    object = { ...shown(answer, page.user), title: names[0] },
    status = await told("person status", { id: object.id, author: object.author }, page.signal),
    identifiers = [
      ...new Map(
        sure(answer.particulars)
          .filter((each) => each.field !== "name")
          .map((each) => [each.value, each]),
      ).values(),
    ];
  /** @param {Particular} each */
  const value = (each) => el("a", { class: "value", href: address("search", { value: each.value }) }, foreign(each.value, 80));
  const typed = (/** @type {Particular} */ each) => (each.field === "passport" ? "document" : each.field) + ":" + each.value;
  const sought = [[names[0], births[0]].filter(Boolean).join(", "), ...identifiers.slice(0, 8).map(typed)],
    notices = [...status.alerts, ...status.tasks_and_requests];
  // Where the policy asks for a reason, the user may decline to give one.
  const cases = may("records") && (await own_records(sought, page.signal).catch((error) => empty(error.message)));
  const hit = may("records") && may("requests") && el("a", { href: address("hits", { value: sought.join("\n") }) }, t("deed.hit"));
  const alert = may("share") && el("a", { href: address("alerts", { about: object.id, kind: "wanted" }) }, t("alerts.start"));
  return [
    el("div", { class: "title" }, el("p", { class: "eyebrow" }, t("person")), head(foreign(names[0], 200), status_badges(status))),
    notices.length > 0 ? el("ul", { class: "plain matters" }, notices.map(notice)) : empty(t("person.no.alert")),
    card(
      el(
        "p",
        { class: "byline" },
        el("strong", {}, foreign(answer.author, 80)),
        el("span", { class: "quiet" }, when(answer.arrived)),
        tlp(answer.tlp),
      ),
      facts([
        [t("aliases"), names.length > 1 && foreign(names.slice(1).join("; "))],
        ...identifiers.map((each) => [t_or("person.field." + each.field, each.field), value(each)]),
      ]),
      typeof answer.object.description === "string" && el("p", {}, foreign(answer.object.description, 900)),
      stored_facts(answer),
      el("div", { class: "buttons" }, slots.object?.(object, page), hit, alert),
    ),
    files.length > 0 && section(t("person.files"), photographs(files, page.signal)),
    cases && section(t("person.cases"), cases),
    slots.reach?.(object, page),
  ];
}
