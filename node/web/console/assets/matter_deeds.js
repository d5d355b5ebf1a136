// matter_deeds: the buttons of an open matter: the way to the page that settles it, acknowledging, and the second person.
import { may, request, told } from "./act.js";
import { cause } from "./causes.js";
import { button, dialog, field, toast } from "./forms.js";
import { address, el, facts, foreign, person, when } from "./show.js";
import { t, t_or } from "./words.js";

/** @typedef {import("./app.js").Page} Page */

// A matter names its subject in the command that settles it: "comity request answer ID FILE", "comity case show 'A NAME'".
function place_of(matter) {
  const [, command, verb, id] = matter.command.split(" ");
  if (command === "group" && ["join", "plan"].includes(verb)) return address("groups", { name: id });
  if (command === "search") return address("search", { value: matter.command.split(" ").slice(2).join(" ") });
  if (command !== matter.kind) return null;
  if (command === "request") return address("requests", { id });
  if (command === "alert") return address("alerts", { id });
  if (command === "held") return address("quarantine", { entry: id });
  if (command === "case") return may("records") ? address("cases", { name: matter.command.split("'")[1] ?? id }) : null;
  if (command === "hit") return may("records") ? address("hits") : null;
  return command === "permission" ? address("requests") : null;
}

async function second_person(matter, verb, page) {
  const act = await told("matter act", { name: matter.id });
  const described = facts([
    [t("settle.action"), [t_or("settle.act." + act.name, act.name), " ", el("strong", {}, foreign(act.about || act.value))]],
    [t("settle.by"), [person(act.by), ", ", when(act.at)]],
    [t("act.reason"), act.reason && foreign(act.reason)],
  ]);
  const fields = [
    described,
    act.stale && el("p", { class: "problem" }, t("privacy.stale")),
    act.goes && (await import("./privacy.js")).what_goes(act.goes),
    act.text && el("p", {}, foreign(act.text, 4000)),
    verb === "refuse" && el("p", {}, t("settle.refuse.note")),
  ];
  const submit = () => request("matter " + verb, { name: matter.id });
  if (!(await dialog(t("settle." + verb), fields, t(verb === "refuse" ? "settle.refuse" : "settle.confirm.go"), submit))) return;
  if (verb === "confirm") toast(t("settle.confirmed"));
  await page.reload();
}

async function acknowledge(matter, page) {
  const note = field(t("settle.note"), { name: "note", maxlength: 120 }, t("settle.note.note"));
  const submit = (values) => request("matter acknowledge", { name: matter.id, note: values.note });
  const fields = [el("p", {}, cause(matter)), note];
  if (await dialog(t("settle.acknowledge"), fields, t("settle.acknowledge"), submit)) await page.reload();
}

/** @param {any} matter a row of api/matters @param {Page} page */
export function matter_buttons(matter, page) {
  const place = page.user.role === "reader" ? null : place_of(matter),
    waits = matter.id.startsWith("signature-act-"),
    alert = place && matter.command.startsWith("comity alert ") && matter.command.split(" ")[3];
  const seen = async () => (await import("./alerts.js")).mark_seen(alert, page);
  const acknowledges = !alert && !waits && may("decide") && !matter.acknowledged_by;
  return [
    // Acknowledging settles nothing, so the user learns who can.
    !waits && matter.command && !place_of(matter) && el("span", { class: "quiet" }, t("matter.operator")),
    place && el("a", { href: place }, t("settle.open." + matter.command.split(" ")[1])),
    waits &&
      may("confirm") && [
        button(t("settle.confirm"), () => second_person(matter, "confirm", page), "main"),
        button(t("settle.refuse"), () => second_person(matter, "refuse", page)),
      ],
    alert && may("requests") && button(t("settle.seen"), seen),
    acknowledges && button(t("settle.acknowledge"), () => acknowledge(matter, page)),
  ];
}
