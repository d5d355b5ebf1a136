// kept: sharing and correcting what the agency keeps for itself (node/engine/holdings/objects/originals.h).
import { label_choice, labels, told } from "./act.js";
import { area, check, choice, dialog, field, toast } from "./forms.js";
import { source_fold } from "./own_source.js";
import { counts, sending } from "./sending.js";
import { el, foreign, part_of, plain, put, tlp } from "./show.js";
import { t } from "./words.js";

/** @param {Shown} object */
const heading = (object) => el("p", {}, el("strong", {}, foreign(object.title, 160)));

/** Publishes what may go of it, after the same preview as any sending. @param {Shown} object @param {Page} page */
export async function kept_share(object, page) {
  const open = new AbortController(),
    event = object.type === "x-misp-event",
    unread = check(t("kept.unread"), { name: "unread" }),
    wishes = [...(event ? ["texts", "attachments"] : []).map((name) => check(t("kept." + name), { name })), unread],
    notes = el("div", { class: "quiet" }),
    node = el("dialog", { "aria-labelledby": "kept-share" }, el("h2", { id: "kept-share" }, t("kept.share")), heading(object));
  const content = () => ({
    kept: object.whole ?? object.id,
    author: object.author,
    ...Object.fromEntries(wishes.map((each) => part_of(each, "input")).map((box) => [box.name, box.checked ? "true" : ""])),
  });
  const checked = (/** @type {Shared | null} */ answer) => {
    // The node's reasons name the command's options, for which this dialog has its boxes.
    const line = (/** @type {{count: number, reason: string}} */ { count, reason }) =>
      el("p", {}, t("kept.stays", { count }), " ", foreign(reason.replace(/, which go with --.*/, "")));
    // A released draft is kept under a stricter label than its copies get.
    const leaving = [...new Set(answer?.kinds?.map((each) => each.tlp))].map((label) => [" ", tlp(label)]);
    put(notes, leaving.length > 0 && el("p", {}, t("kept.labels"), leaving), answer?.left_out.map(line));
    unread.hidden = !part_of(unread, "input").checked && !answer?.rows.some((row) => row.rule === "file.unread");
  };
  const sent = (/** @type {Shared} */ answer) => {
    node.close();
    toast(counts(answer, "kept.sent"));
    return page.reload();
  };
  const form = await sending({ content, checked, sent, signal: open.signal, labelled: true, text: t("sending.send") });
  checked(null);
  const close = () => node.close();
  for (const each of wishes) each.addEventListener("change", form.changed);
  form.node.querySelector(":scope > .buttons")?.append(el("button", { type: "button", onclick: close }, t("cancel")));
  node.append(el("div", { class: "fields" }, el("p", {}, t("kept.share.note")), wishes, notes), form.node);
  node.addEventListener("close", () => {
    open.abort();
    node.remove();
  });
  page.signal.addEventListener("abort", close);
  document.body.append(node);
  node.showModal();
}

/** The members of a part of a kept MISP event, as MISP names them; undefined for any other object. @param {Stix} object */
export const misp_part = (object) => Object.values(object.extensions || {}).find((each) => each?.rest);

/** What `--set` can change of it, with the present values. @param {Stix} object @returns {Values} */
function editable(object) {
  const { attribute, rest = {} } = misp_part(object) ?? {};
  if (attribute) return { value: attribute.value ?? "", comment: attribute.comment ?? object.description ?? "" };
  if (object.type === "x-misp-event") return { info: rest.info ?? "" };
  return object.type === "x-misp-report" && "content" in rest ? { content: rest.content } : {};
}

/** In MISP's terms, so that the export shows the correction. @param {Shown} object @param {Stix} before @param {Page} page */
export async function kept_correct(object, before, page) {
  const rest = misp_part(before)?.rest ?? {},
    values = editable(before),
    releases = [
      ["0", "4"].includes(String(rest.distribution)) && "distribution=1",
      object.type === "x-misp-event" && ["false", "0"].includes(String(rest.published)) && "published=true",
    ].filter(Boolean);
  const stricter = [...part_of(label_choice(), "select").options]
    .filter((each) => labels.indexOf(each.value) > labels.indexOf(object.tlp ?? ""))
    .map((each) => [String(labels.indexOf(each.value) + 1), each.text]);
  const fields = [
    Object.entries(values).map(([name, value]) =>
      (name === "content" ? area : field)(t("kept.of." + name), { name, value, required: name !== "comment" }),
    ),
    releases.length > 0 && check(t("kept.release"), { name: "release" }),
    stricter.length > 0 && choice(t("kept.raise"), "tlp", [["0", "–"], ...stricter], "0", t("kept.raise.note")),
    field(t("act.reason"), { name: "reason", required: true, maxlength: 250 }, t("recall.reason.note")),
    source_fold(),
  ];
  const submit = (/** @type {Values} */ typed) => {
    const now = (/** @type {string} */ name) => typed[name].replaceAll("\r\n", "\n"),
      changed = Object.keys(values).filter((name) => now(name) !== values[name].replaceAll("\r\n", "\n"));
    const changes = [...changed.map((name) => name + "=" + now(name)), ...(typed.release ? releases : [])],
      label = Number(typed.tlp ?? 0);
    if (changes.length === 0 && label === 0) throw new Error(t("kept.unchanged"));
    const { reason, own_source } = typed;
    return told("correct", { id: before.id, changes, tlp: label, reason, own_source, version_ms: Date.parse(before.modified) });
  };
  const done = await dialog(t("correct.title", { name: plain(object.title, 60) }), fields, t("correct.send"), submit);
  if (!done) return;
  toast(t(done.recipients.length > 0 ? "correct.done" : "kept.corrected"));
  await page.reload();
}
