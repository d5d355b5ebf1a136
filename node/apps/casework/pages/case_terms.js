// case_terms: what binds a case and its records: the grounds, and a legal hold. A case that was opened by mistake is deleted here.
import { may, request, told } from "./act.js";
import { area, button, dialog, field, toast } from "./forms.js";
import { el, foreign, put } from "./show.js";
import { hold_words } from "./wholes.js";
import { t } from "./words.js";

const HOLD_CASE = 3; // enum hold_scope

/** @param {Partial<Case>} file */
export const grounds_fields = ({ purpose, legal_basis, retain_until } = {}) => [
  field(t("case.purpose"), { name: "purpose", value: purpose, required: Boolean(purpose), maxlength: 64 }),
  field(t("case.basis"), { name: "legal_basis", value: legal_basis, required: Boolean(legal_basis), maxlength: 64 }),
  field(
    t("case.until"),
    { name: "until", type: "date", value: retain_until?.slice(0, 10), required: Boolean(retain_until) },
    t("case.grounds"),
  ),
];

/** @param {string} until a date, or empty */
export const retention_ms = (until) => (until ? Date.parse(until + "T23:59:59Z") : 0);

/** Resolves to whether they were changed. @param {Case} file @param {string} [why] the node's refusal that leads here */
export function grounds_change(file, why) {
  const fields = [
    why && el("p", { class: "notice" }, why),
    area(t("case.text"), { name: "text", value: file.text, required: Boolean(file.text), rows: 2, maxlength: 1000 }),
    grounds_fields(file),
    el("p", { class: "quiet" }, t("case.change.note")),
  ];
  const submit = (/** @type {Values} */ { until, text, ...texts }) =>
    told("case open", {
      ...texts,
      name: file.name,
      text: text.replaceAll("\r\n", "\n"),
      retain_until_ms: until === file.retain_until?.slice(0, 10) ? 0 : retention_ms(until),
    });
  return dialog(t("case.change"), fields, t("record.save"), submit);
}

/**
 * Adds something to a case. If the node misses the grounds for it, the user is asked for them, and it is added then.
 * @template Result @param {Case} file @param {() => Promise<Result>} add
 */
export const grounded = (file, add) =>
  add().catch(async (error) => {
    if (error.id !== "record.grounds-lacking" || !(await grounds_change(file, t("case.grounds.first")))) throw error;
    return add();
  });

/** @param {Case} file */
async function erase(file) {
  const fields = [
    el("p", {}, el("strong", {}, foreign(file.name))),
    el("p", {}, t("case.erase.note")),
    field(t("act.reason"), { name: "note", required: true, maxlength: 200 }),
  ];
  const submit = (/** @type {Values} */ { note }) => request("case erase", { name: file.name, note });
  if (!(await dialog(t("case.erase"), fields, t("case.erase"), submit, { kind: "danger" }))) return;
  toast(t("case.erased"));
  location.replace("#cases");
}

/** @param {string} name of the case @param {string} id of one of its records; empty: the whole case @param {Page} page */
export function hold_button(name, id, page) {
  const submit = (/** @type {Values} */ { order }) =>
    id
      ? request("evidence hold", { name: `${id}@${name}`, note: order })
      : request("evidence hold standing", { scope: HOLD_CASE, what: name, order });
  const place = async () => {
    const fields = [
      el("p", {}, t(id ? "hold.record.note" : "hold.case.note")),
      field(t("hold.order"), { name: "order", required: true, maxlength: 200 }),
    ];
    if (await dialog(t("deed.hold"), fields, t("deed.hold"), submit)) await page.reload();
  };
  return may("hold") && button(t("deed.hold"), place);
}

/** Shows the holds on a case, and on one of its records; hidden if there is none. @param {string} name @param {Page} page */
export function hold_marks(name, page, id = "") {
  const node = el("div", { hidden: true });
  const draw = (/** @type {Requests["whole holds"]} */ { holds }) => {
    const shown = holds.length > 1 ? holds.filter((each) => each.order) : holds;
    put(
      node,
      shown.map((each) => el("p", { class: "hold" }, hold_words(each))),
    );
    node.hidden = shown.length === 0;
  };
  told("whole holds", { id: name, objects: id ? [id] : [] }, page.signal).then(draw, () => {});
  return node;
}

/** @param {Case} file @param {Page} page */
export const terms_buttons = (file, page) => [
  may("cases") && file.state === "open" && button(t("case.change"), async () => (await grounds_change(file)) && page.reload()),
  hold_button(file.name, "", page),
  may("grounds") && file.record_count === 0 && button(t("case.erase"), () => erase(file), "danger"),
];
