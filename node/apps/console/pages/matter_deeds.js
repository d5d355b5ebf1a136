// matter_deeds: the buttons of an open matter: the way to the page that settles it, acknowledging, and the second person.
import { may, request, told } from "./act.js";
import { cause } from "./causes.js";
import { button, dialog, field, toast } from "./forms.js";
import { address, el, facts, foreign, part_of, person, sure, when } from "./show.js";
import { sentence, t, t_or } from "./words.js";

// The page that settles a matter, by its subject (node/control/matter.h). An empty id opens the page's list.
/** @param {Matter} matter @param {Page} page */
function place_of({ subject, subject_id, agency, cause_id }, page) {
  const id = subject_id || undefined;
  /** @type {Record<string, () => string | false>} */
  const places = {
    alert: () => address("alerts", { id }),
    case: () => (may("records") || may("cases")) && address("cases", { name: id }),
    constituents: () => may("constituents") && address("constituents"),
    group: () => address("groups", { name: id }),
    held: () => address("quarantine", { entry: id }),
    hits: () => may("records") && address("hits"),
    notification: () => address("notifications", { id, from: cause_id === "findings.disowned" ? page.user.agency : agency }),
    object: () => address("dossier", { id }),
    objections: () => address("objections", { about: id }),
    permission: () => address("requests"),
    request: () => address("requests", { id }),
    tasks: () => address("groups", { name: id }),
    value: () => address("search", { value: id }),
  };
  return places[subject]?.() || null;
}

/** @param {Matter} matter */
const shell = ({ command }) =>
  el("span", { class: "quiet" }, t("node.remedy"), command && [": ", el("code", {}, foreign(command))]);

/** @param {Matter} matter @param {string} verb @param {Page} page */
async function second_person(matter, verb, page) {
  const act = await told("matter act", { name: matter.id }),
    { rights_text } = await import("./account.js");
  const described = facts([
    [t("settle.action"), [t_or("settle.act." + act.name, act.name), " ", el("strong", {}, foreign(act.about || act.value))]],
    [t("settle.by"), [person(act.by), ", ", when(act.at)]],
    [t("act.reason"), act.reason && foreign(act.reason)],
  ]);
  const barred = act.stale && act.name.startsWith("user ");
  const fields = [
    described,
    act.stale && el("p", { class: "problem" }, t(barred ? "users.stale" : "privacy.stale")),
    barred && act.text && shell(matter),
    act.goes && (await import("./privacy.js")).what_goes(act.goes),
    act.text && el("p", {}, act.name === "user change" ? rights_text(act.text.split(",")) : foreign(act.text, 4000)),
    verb === "refuse" && el("p", {}, t("settle.refuse.note")),
  ];
  const submit = () => request("matter " + verb, { name: matter.id });
  const asked = dialog(t("settle." + verb), fields, t(verb === "refuse" ? "settle.refuse" : "settle.confirm.go"), submit);
  part_of(document.body, "dialog button.main").toggleAttribute("disabled", Boolean(barred) && verb === "confirm");
  const answer = await asked;
  if (!answer) return;
  if (verb === "confirm") toast(t("settle.confirmed"));
  if (typeof answer.done?.[0] === "string") await (await import("./users.js")).link_show(page, sure(act.about), answer);
  else await page.reload();
}

/** @param {Matter} matter @param {Page} page */
async function acknowledge(matter, page) {
  const note = field(t("settle.note"), { name: "note", maxlength: 120 }, t("settle.note.note"));
  const submit = (/** @type {Values} */ values) => request("matter acknowledge", { name: matter.id, note: values.note });
  const fields = [el("p", {}, cause(matter)), note];
  if (await dialog(t("settle.acknowledge"), fields, t("settle.acknowledge"), submit)) await page.reload();
}

/** An act waits for somebody who may confirm it; whoever asked may take it back. @param {Matter} matter @param {Page} page */
function unconfirmed(matter, page) {
  const own = matter.values?.[0] === "user " + page.user.name,
    withdraw = () => request("matter withdraw", { name: matter.id }).then(page.reload);
  if (may("confirm") && !own)
    return [
      button(t("settle.confirm"), () => second_person(matter, "confirm", page), "main"),
      button(t("settle.refuse"), () => second_person(matter, "refuse", page)),
    ];
  const command = el("code", {}, foreign(matter.command));
  return [own && button(t("settle.withdraw"), withdraw), el("span", { class: "quiet" }, sentence("settle.who", { command }))];
}

/** The page "This node" has the command. @param {Matter} matter @param {Page} page */
function remedy(matter, page) {
  if (page.user.role !== "operator") return el("span", { class: "quiet" }, t("matter.operator"));
  if (matter.subject !== "node") return shell(matter);
  return !location.hash.startsWith(address("node")) && el("a", { href: address("node") }, t("node.remedy"));
}

/** @param {Matter} matter a row of api/matters @param {Page} page */
export function matter_buttons(matter, page) {
  const place = page.user.role === "reader" ? null : place_of(matter, page),
    waits = matter.subject === "act",
    signs = matter.cause_id === "agreement.to-sign",
    claims = page.user.role !== "reader" && matter.cause_id === "routing.claims",
    alert = place && matter.acts.includes("mark-seen") && matter.subject_id;
  const seen = async () => (await import("./alerts.js")).mark_seen(sure(matter.subject_id), page);
  const acknowledges = !alert && may("decide") && matter.acts.includes("acknowledge");
  return [
    // Acknowledging settles nothing, so the user learns who can.
    !waits && !signs && !place_of(matter, page) && remedy(matter, page),
    place && el("a", { href: place }, t("settle.open." + matter.subject)),
    claims && el("a", { href: address("routes", { group: sure(matter.values)[0] }) }, t("page.routes")),
    waits && unconfirmed(matter, page),
    signs &&
      may("policy") &&
      el("a", { href: address("node", { agreements: 1 }) }, t(may("sign") ? "agreement.read" : "partners.agreements")),
    signs && !(may("sign") && may("policy")) && el("span", { class: "quiet" }, t("agreement.who")),
    alert && may("requests") && button(t("settle.seen"), seen),
    acknowledges && button(t("settle.acknowledge"), () => acknowledge(matter, page)),
  ];
}
