// sending: the part that every page shares which publishes something: label and recipients, the preview of who gets it, and the
// button. What the preview shows is the node's dry run of exactly what the button sends.
import { label_choice, reasoned, told } from "./act.js";
import { check, choice, field } from "./forms.js";
import { source_field } from "./own_source.js";
import { patch } from "./patch.js";
import { planned_rows, reach_picture, redraw } from "./reach.js";
import { el, empty, foreign, part_of, plain, problem, put, sure, tlp } from "./show.js";
import { type_name } from "./terms.js";
import { ruled, t } from "./words.js";

const PAUSE_MS = 300; // after the last change, before the node is asked
const FILTER_FROM = 12; // so many partners get a search field

/** @param {Reachable} partners @param {string[]} chosen @param {boolean} keeps may it stay with this agency alone? */
function recipients_choice(partners, chosen, keeps) {
  /** @param {string} value @param {...Content} text */
  const box = (value, ...text) => check(text, { name: "to", value, checked: chosen.includes(value) });
  const agencies = partners.agencies.map((each) =>
    box(
      each.agency,
      foreign(each.agency, 80),
      each.guest ? el("small", {}, " ", t("sending.guest")) : each.linked ? null : el("small", {}, " ", t("sending.offline")),
    ),
  );
  // A group's label is its limit, and TLP:RED limits nothing.
  /** @param {{label: string}} given */
  const limit = ({ label }) => !["none", "TLP:RED"].includes(label) && el("small", {}, " ", t("sending.up.to"), " ", tlp(label));
  const groups = partners.groups.map((each) => box("group:" + each.name, t("group"), " ", foreign(each.name, 80), limit(each)));
  const boxes = [...groups, ...agencies];
  const narrow = (/** @type {FieldEvent} */ event) => {
    event.stopPropagation();
    for (const each of boxes) each.hidden = !each.textContent.toLowerCase().includes(event.target.value.toLowerCase());
  };
  return el(
    "fieldset",
    { class: "recipients" },
    el("legend", {}, t("sending.recipients")),
    boxes.length >= FILTER_FROM ? el("input", { type: "search", "aria-label": t("sending.find"), oninput: narrow }) : null,
    boxes.length === 0 ? empty(t("sending.no.partner")) : null,
    el("div", {}, agencies.length > 1 ? box("all", t("sending.all")) : null, boxes, keeps && box("self", t("sending.self"))),
  );
}

const conditions = () =>
  el(
    "details",
    { class: "conditions" },
    el("summary", {}, t("sending.conditions")),
    el(
      "div",
      { class: "fields" },
      choice(t("sending.pap"), "pap", [
        ["", "–"],
        ...["CLEAR", "GREEN", "AMBER", "RED"].map((pap) => ["PAP:" + pap, "PAP:" + pap]),
      ]),
      field(t("sending.purpose"), { name: "purpose", maxlength: 64 }),
      field(t("sending.basis"), { name: "legal_basis", maxlength: 64 }),
      field(t("sending.retain"), { name: "retain", type: "date" }),
      check(t("sending.personal"), { name: "personal" }),
      source_field(),
    ),
  );

// Two questions appear when the dry run gives cause, and stay while they are answered.
function questions() {
  const recalled = check(t("sending.recalled.too"), { name: "recalled_too" }),
    earlier = choice(
      t("sending.earlier"),
      "earlier",
      [["", "–"], ...["recall", "keep"].map((word) => [word, t("sending.earlier." + word)])],
      "",
    );
  /** @param {Shared | null} answer */
  const show = (answer) => {
    const has = (/** @type {string} */ rule) => Boolean(answer?.rows.some((row) => row.rule === rule));
    recalled.hidden = !has("recalled") && !part_of(recalled, "input").checked;
    earlier.hidden = !has("label.raised") && !part_of(earlier, "select").value;
  };
  show(null);
  return { node: [recalled, earlier], show };
}

/**
 * @typedef {object} Plan
 * @property {() => Values | null} content the fields of api/share that say what is sent; null: nothing yet
 * @property {(answer: Shared | null, signal: AbortSignal) => unknown} [checked] is shown each dry run (null: none); true: check
 * again
 * @property {(answer: Shared) => string} [barred] why it must not be sent although the node would take it, if so
 * @property {ReturnType<typeof import("./attached.js").file_fields>} [files] that go with it
 * @property {(answer: Shared, fields: Fields) => unknown} sent
 * @property {AbortSignal} signal
 * @property {string[]} [to] recipients that are chosen at first
 * @property {string} [label]
 * @property {boolean} [labelled] the content has its labels already
 * @property {string} [text] of the button, for an alert or an answer; those are only for partners
 */

/** Call `changed` whenever the content changes. @param {Plan} plan */
export async function sending(plan) {
  const partners = await told("reach partners", {}, plan.signal);
  const preview = el("div", { class: "preview" }),
    status = el("div", { role: "status", class: "outcome" }),
    send = el("button", { class: "main", disabled: true }, plan.text ?? t("sending.send"));
  const asked = questions();
  const label = !plan.labelled && label_choice(plan.label),
    choices = [label, recipients_choice(partners, plan.to ?? [], !plan.text), conditions()];
  const node = el(
    "form",
    { class: "fields sending", method: "post" },
    choices,
    preview,
    status,
    asked.node,
    el("div", { class: "buttons" }, send),
  );
  let timer = 0,
    running = new AbortController(),
    drawn = "", // what the preview shows
    passed = "", // the files whose content may go, with their terms
    approved = /** @type {Values | null} */ (null); // the fields of the dry run in sight

  const fields_now = () => {
    const data = new FormData(node),
      content = plan.content();
    const { retain, ...given } = Object.fromEntries([...data].filter(([, value]) => value !== ""));
    /** @type {Values} */
    const until = retain ? { retain_until_ms: String(Date.parse(retain + "T23:59:59Z")) } : {};
    return content && { ...given, ...until, to: data.getAll("to").join(" + "), ...content };
  };

  /**
   * The node reads the content of files only when all else may go, and not again while their terms stay the same. Send asks about
   * a file that it cannot read.
   * @param {Values} fields @param {AbortSignal} signal
   */
  async function check(fields, signal) {
    const files = (await plan.files?.lines(false)) ?? "",
      answer = await reasoned("share", { ...fields, files, step: fields.to ? "check" : "read" }, signal),
      terms = JSON.stringify([files, [...new FormData(node)], answer.kinds]);
    if (!files || !fields.to || !acts(answer) || terms === passed) return answer;
    const content = await sure(plan.files).lines(true),
      whole = await reasoned("share", { ...fields, files: content, unread: "true", step: "check" }, signal);
    if (acts(whole)) passed = terms;
    return whole;
  }

  /** @param {AbortSignal} signal */
  async function dry_run(signal) {
    const fields = fields_now();
    if (fields && "personal" in fields) part_of(node, "details").open = true; // purpose, legal basis and last day are needed
    const answer = fields && (await check(fields, signal));
    if ((await plan.checked?.(answer, signal)) === true) return dry_run(signal);
    /** @type {PlannedReach[]} */
    const answers = [];
    for (const kind of fields?.to === "self" ? [] : (answer?.kinds ?? [])) {
      const tlp = ["TLP:CLEAR", "TLP:GREEN", "TLP:AMBER", "TLP:AMBER+STRICT", "TLP:RED"].indexOf(kind.tlp) + 1;
      const body = { recipients: sure(fields).to, tlp, type: kind.type, marks: { hex: kind.marks } };
      if (tlp > 0) answers.push(await told("reach planned", body, signal));
    }
    if (signal.aborted) return;
    const rows = answers.length > 0 ? planned_rows(answers, acts(sure(answer))) : [];
    const strangers = (answer?.recipients ?? []).filter((each) => each.nodes === 0 && !each.away && !each.guest);
    const facts = JSON.stringify([answers, answer && acts(answer), strangers]);
    if (facts !== drawn)
      redraw(
        preview,
        rows.length > 0 ? reach_picture(t("sending.preview"), rows) : null,
        answers[0]?.hidden ? el("p", { class: "quiet" }, t("sending.hidden")) : null,
        strangers.map((each) => el("p", { class: "quiet" }, foreign(each.name))),
      );
    drawn = facts;
    const barred = answer && plan.barred?.(answer);
    patch(status, barred ? el("p", { class: "problem" }, barred) : outcome(answer, fields, rows));
    asked.show(answer);
    approved = !barred && fields?.to && acts(sure(answer)) ? fields : null;
    send.disabled = !approved;
  }

  function changed() {
    running.abort();
    running = new AbortController();
    const { signal } = running;
    approved = null;
    send.disabled = true;
    node.setAttribute("data-checking", "");
    clearTimeout(timer);
    timer = setTimeout(async () => {
      if (plan.signal.aborted) return;
      await dry_run(signal).catch((error) => {
        if (signal.aborted) return;
        drawn = "";
        put(preview);
        put(status, problem(error));
      });
      if (!signal.aborted) node.removeAttribute("data-checking");
    }, PAUSE_MS);
  }

  node.addEventListener("input", changed);
  plan.files?.picker.addEventListener("change", changed);
  node.addEventListener("submit", async (event) => {
    event.preventDefault();
    const fields = approved;
    if (!fields) return;
    approved = null;
    send.setAttribute("aria-busy", "true");
    put(status, el("p", {}, t("sending.going")));
    try {
      const files = (await plan.files?.lines(true)) ?? "";
      await plan.sent(await reasoned("share", { ...fields, files, step: "send" }), fields);
    } catch (error) {
      approved = fields; // sending it again creates no duplicates
      put(status, problem(error));
    }
    send.removeAttribute("aria-busy");
  });
  plan.signal.addEventListener("abort", () => running.abort());
  changed();
  return { node, changed };
}

// What is known may still be sent: it answers a request, or is filed under a case.
/** @param {Shared} answer */
const acts = (answer) => !answer.torn && answer.accepted + answer.known + answer.withdrawn > 0;

/** An object without a value is named by its id. @param {string} name */
export const without_id = (name) => name.replace(/^([a-z0-9-]+)--[0-9a-f-]{36}$/, (_, type) => type_name(type));

/** What an agency has already, and would lose. @param {Api["Forecast"]} each */
const losses = (each) =>
  /** @type {const} */ (["replaced", "recalled"])
    .filter((fate) => each[fate] > 0)
    .map((fate) => {
      const names = (each[`${fate}_named`] ?? []).map(without_id),
        text = t("sending." + fate, { count: each[fate], agency: plain(each.agency, 80) });
      return el("p", { class: "notice" }, text, " ", foreign(names.join(", "), 400), each[fate] > names.length && " …");
    });

/** @param {Shared | null} answer @param {Values | null} fields @param {import("./reach.js").Row[]} rows */
function outcome(answer, fields, rows) {
  if (!answer) return null;
  if (!sure(fields).to) return el("p", { class: "quiet" }, t("sending.choose"));
  // A group's member that the policy excludes stops nothing: the dry run then refuses no object by that member's rule.
  const rules = new Set(answer.rows.filter((row) => row.state === "refused").map((row) => row.rule));
  const stops = (/** @type {import("./reach.js").Row} */ row) => answer.accepted + answer.known === 0 || rules.has(row.rule ?? "");
  const excluded = rows.filter((row) => row.state === "refused"),
    refused = excluded.filter(stops).map((row) => row.agency),
    left_out = excluded.filter((row) => !stops(row)).map((row) => row.agency);
  const reasons = [...new Set(answer.rows.filter((row) => row.state === "refused" && row.rule !== "input").map(ruled))];
  return [
    el("p", {}, el("strong", {}, counts(answer, sure(fields).to === "self" ? "sending.will.kept" : "sending.will"))),
    answer.torn ? el("p", { class: "problem" }, t("report.whole")) : null,
    answer.forecast?.flatMap(losses),
    left_out.length > 0 ? el("p", { class: "problem" }, t("sending.left.out"), " ", foreign(left_out.join(", "))) : null,
    refused.length > 0
      ? el("p", { class: "problem" }, t("sending.all.or.none"), " ", foreign(refused.join(", ")))
      : reasons.slice(0, 3).map((reason) => el("p", { class: "problem" }, foreign(reason, 600))),
  ];
}

/** The rows that only repeat an earlier one of the same text. @param {SharedRow[]} rows */
export function repeats(rows) {
  const going = new Set(rows.filter((row) => row.state === "goes").map((row) => row.id));
  return new Set(rows.filter((row) => row.state === "known" && going.has(row.id)));
}

/** "3 objects will be sent. One is refused." @param {Shared} answer of api/share @param {string} key of the first sentence */
export function counts(answer, key) {
  const refused = answer.refused - answer.rows.filter((row) => row.left_out).length,
    known = answer.known - repeats(answer.rows).size;
  return [
    t(answer.accepted > 0 ? key : key + ".none", { count: answer.accepted }),
    known > 0 ? t(key.endsWith(".kept") ? "sending.known.kept" : "sending.known", { count: known }) : "",
    refused > 0 ? t("sending.refused", { count: refused }) : "",
  ]
    .filter(Boolean)
    .join(" ");
}

/** The members with which every STIX object begins. @param {string} type */
export function new_object(type) {
  const now = new Date().toISOString();
  return { type, spec_version: "2.1", id: type + "--" + crypto.randomUUID(), created: now, modified: now };
}

/** Throws unless the node took all that was sent. @param {Shared} answer of api/share */
export function one_sent(answer) {
  const refused = answer.rows.find((row) => row.state === "refused" && row.rule !== "report.whole");
  if (answer.refused > 0) throw new Error(ruled(sure(refused)));
}
