// Advisories: the alerts to this agency's constituents, with who was mailed and who has opened the page. The field `id` shows one;
// `to` or `new` begins a new one.
import { label_choice, may, told } from "./act.js";
import { area, button, check, choice, dialog, field, form, toast } from "./forms.js";
import { source_field } from "./own_source.js";
import { address, badge, card, el, empty, facts, foreign, head, last_day, part_of, put, style, tlp, when } from "./show.js";
import { long_table } from "./terms.js";
import { number, t } from "./words.js";

const KINDS = ["affected", "sector", "constituent", "all"];
const COUNTS = /** @type {const} */ (["mailed", "failed", "waiting", "without_contact", "opened"]);

/** Says what this node lacks for a mail. @param {string} off */
export function off_note(off) {
  const how = el("a", { href: "help/victims/constituents.html" }, t("constituents.off.how"));
  return off && el("p", { class: "notice" }, t("constituents.off." + off), " ", how);
}

/** @param {string} to such as "sector:health" */
function audience(to) {
  const [kind, ...rest] = to.split(":");
  return to.toLowerCase() === "sector:all" ? { kind: "all", name: "" } : { kind, name: rest.join(":") };
}

/** @param {string} to */
function audience_words(to) {
  const { kind, name } = audience(to);
  return [t("advisories.to." + kind), name && [": ", foreign(name, 120)]];
}

/** @param {Values} values */
async function send({ kind, name, text, tlp: label, until, urgent, own_source }) {
  const asked = {
    to: kind === "all" ? "sector:all" : kind + ":" + name.trim(),
    text,
    tlp: ["TLP:CLEAR", "TLP:GREEN", "TLP:AMBER", "TLP:AMBER+STRICT"].indexOf(label) + 1,
    until_ms: until ? Date.parse(until + "T23:59:59Z") : 0,
    urgent: Boolean(urgent),
    own_source,
  };
  const counted = await told("constituent audience", asked);
  const outlook = [
    el("p", {}, t("advisories.reach", { count: counted.constituents, without: counted.without_contact })),
    el("p", {}, t("advisories.mail." + counted.mail)),
    off_note(counted.off),
  ];
  return dialog(t("advisories.send"), outlook, t("sending.send"), () => told("constituent alert", asked));
}

/** @param {Page} page */
function compose(page) {
  const { kind, name } = audience(page.fields.to || "affected:"),
    kinds = choice(t("advisories.to"), "kind", KINDS.map((each) => [each, t("advisories.to." + each)]), kind),
    named = field(t("advisories.name"), { name: "name", value: name }, t("advisories.name.note")),
    label = label_choice();
  const chosen = () => void (named.hidden = part_of(kinds, "select").value === "all");
  kinds.addEventListener("change", chosen);
  chosen();
  label.querySelector('[value="TLP:AMBER+STRICT"]')?.remove();
  const fields = [
    kinds,
    named,
    area(t("alerts.text"), { name: "text", rows: 10, required: true, maxlength: 16000 }, t("advisories.text.note")),
    label,
    field(t("alerts.until"), { name: "until", type: "date" }, t("advisories.until.note")),
    check(t("alerts.is.urgent"), { name: "urgent" }),
    source_field(),
  ];
  const node = form(fields, t("advisories.check"), async (values) => {
    const sent = await send(values);
    if (!sent) return;
    toast(t("alerts.sent"));
    location.hash = address("advisories", { id: sent.id });
  });
  put(page.main, el("p", {}, el("a", { href: "#advisories" }, t("page.advisories"))), head(t("advisories.new")), card(node));
}

/** @param {Bulletins} answer */
const notes = (answer) => [
  off_note(answer.off),
  answer.mailer === "elsewhere" && el("p", { class: "quiet" }, t("advisories.elsewhere")),
];

/** @param {string} id @param {Page} page */
async function one(id, page) {
  const answer = await told("constituent alerts", { id }, page.signal),
    [alert] = answer.alerts,
    rows = answer.constituents ?? [];
  for (let from = answer.cursor; from; ) {
    const next = await told("constituent alerts", { id, from }, page.signal);
    rows.push(...(next.constituents ?? []));
    from = next.cursor;
  }
  /** @type {Columns<BulletinTold>} */
  const columns = [
    { head: t("constituents.name"), cell: (row) => foreign(row.name), by: (row) => row.name },
    { head: t("advisories.mail"), cell: (row) => badge(t("advisories.fate." + row.mail), row.mail === "failed" ? "bad" : "") },
    { head: t("advisories.mailed"), cell: (row) => when(row.mailed ?? undefined), by: (row) => row.mailed ?? "" },
    { head: t("advisories.opened"), cell: (row) => when(row.opened ?? undefined), by: (row) => row.opened ?? "" },
  ];
  const correct = async () => {
    const note = t("advisories.correct.note"),
      text = area(t("alerts.text"), { name: "text", rows: 10, required: true, value: answer.text }, note),
      save = (/** @type {Values} */ values) => told("constituent alert", { ...values, corrects: id });
    if (await dialog(t("advisories.correct"), [text, source_field()], t("constituents.save"), save)) await page.reload();
  };
  const deeds = [
    button(t("advisories.again"), page.reload),
    button(t("advisories.correct"), correct),
    may("share") && el("a", { href: address("dossier", { id }) }, t("advisories.object")),
  ];
  put(
    page.main,
    el("p", {}, el("a", { href: "#advisories" }, t("page.advisories"))),
    head(foreign(alert.title), el("div", { class: "buttons" }, deeds)),
    notes(answer),
    card(el("p", { class: "words" }, foreign(answer.text ?? "", 16000))),
    facts([
      [t("advisories.to"), audience_words(alert.to)],
      [t("act.label"), [tlp(alert.tlp), alert.urgent && [" ", badge(t("alerts.urgent"), "bad")]]],
      [t("alerts.until"), last_day(alert.until)],
      ...COUNTS.map((key) => [t("advisories." + key), alert.counted && number(alert[key])]),
    ]),
    !alert.counted && el("p", { class: "quiet" }, t("advisories.unmailed")),
    rows.length > 0 && long_table(t("page.constituents"), columns, rows),
  );
}

/** @param {Page} page */
export async function show(page) {
  await style("notifications.css");
  if (page.fields.id) return one(page.fields.id, page);
  if ("new" in page.fields || page.fields.to) return compose(page);
  const answer = await told("constituent alerts", {}, page.signal);
  /** @type {Columns<Bulletin>} */
  const columns = [
    {
      head: t("advisories.title"),
      cell: (row) => el("a", { href: address("advisories", { id: row.id }) }, foreign(row.title, 120)),
    },
    { head: t("advisories.to"), cell: (row) => audience_words(row.to) },
    { head: t("advisories.sent"), cell: (row) => [tlp(row.tlp), " ", when(row.sent)], by: (row) => row.sent },
    ...COUNTS.map((key) => ({
      head: t("advisories." + key),
      class: "number",
      cell: (/** @type {Bulletin} */ row) => (row.counted ? number(row[key]) : "–"),
    })),
  ];
  put(
    page.main,
    el("p", {}, el("a", { href: "#constituents" }, t("page.constituents"))),
    head(t("page.advisories"), button(t("advisories.new"), () => (location.hash = "#advisories?new"), "main")),
    notes(answer),
    answer.alerts.length > 0 ? long_table(t("page.advisories"), columns, answer.alerts) : empty(t("advisories.none")),
  );
}
