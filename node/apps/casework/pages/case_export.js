// case_export: the dialog for a case's archive. The node says which items go, and makes the file
// (node/apps/casework/engine/export/).
import { reasoned, request } from "./act.js";
import { download } from "./files.js";
import { button, check, dialog, toast } from "./forms.js";
import { role_badges } from "./record.js";
import { badge, el, exact, facts, foreign, put, style, tlp } from "./show.js";
import { has, language, sentence, t } from "./words.js";

await style("privacy.css");

const ARCHIVE = 1; // enum case_export_form

/** An id without a text stands for its value, or for its last word. @param {string} id */
const word = (id, value = "") =>
  has(id) ? sentence(id, { agency: foreign(value), name: foreign(value) }) : foreign(value || id.split(".").pop());

/** @param {ExhibitFact} fact */
const fact_row = ({ name, value, word: id, time }) => [
  word(name),
  [id ? word(id, value) : foreign(value), time && [(id || value) && " · ", exact(time)]],
];

/** @param {Exhibit} item @param {(key: string, goes: boolean) => void} choose */
function item_row(item, choose) {
  const title = [el("strong", {}, word(item.heading), item.title && [": ", foreign(item.title, 120)]), role_badges(item)],
    why = item.names
      ? sentence("export.why.person", { name: foreign(item.names, 80) })
      : item.reason && sentence("export.why." + item.reason, { number: foreign(item.number, 80) }),
    warns = item.goes || item.names || item.number || item.roles.length > 0,
    onchange = (/** @type {{target: HTMLInputElement}} */ event) => choose(item.key, event.target.checked);
  return el(
    "li",
    { class: "exhibit depth" + item.depth },
    el("div", { class: "byline" }, check(title, { value: item.key, checked: item.goes, onchange }), item.tlp && tlp(item.tlp)),
    item.text && el("p", { class: "words" }, foreign(item.text, 200)),
    why && item.reason !== "chosen" && el("p", { class: warns ? "why" : "quiet" }, why),
    item.unread && item.goes && el("p", {}, badge(t("export.unread"), "warn")),
    item.facts.length > 0 && el("details", {}, el("summary", {}, t("export.details")), facts(item.facts.map(fact_row))),
  );
}

/** @param {string} name of the case @param {Page} page */
export async function case_export(name, page) {
  const /** @type {Map<string, boolean>} */ chosen = new Map(),
    list = el("ul", { "class": "plain exhibits", "aria-label": t("export.items") }),
    sum = el("p", { role: "status" });
  const keys = (/** @type {boolean} */ goes) => [...chosen].filter((each) => each[1] === goes).map(([key]) => key),
    choice = () => ({ name, records: keys(true), without: keys(false), earlier });
  let earlier = false,
    pages = 1;
  const load = async () => {
    const /** @type {Exhibit[]} */ items = [];
    let last = /** @type {ExportSum} */ ({ after: 0 });
    for (let left = pages; left > 0 && (left === pages || last.after > 0); left--) {
      const { documents } = await request("case export", { ...choice(), after: last.after }, page.signal);
      last = /** @type {ExportSum} */ (documents.pop());
      items.push(.../** @type {Exhibit[]} */ (documents.filter((each) => "key" in each)));
    }
    return { items, last };
  };
  let shown = load();
  const draw = async (mine = shown) => {
    const { items, last } = await mine,
      focused = list.contains(document.activeElement) && document.activeElement?.getAttribute("value");
    if (mine !== shown) return;
    const more = last.after > 0 && el("li", {}, button(t("case.all", { count: last.count }), () => ((pages *= 10), anew())));
    put(list, items.map((item) => item_row(item, choose)), more);
    put(sum, t("export.sum", { count: last.count - last.left_out, all: last.count }), !last.signs && [" ", t("export.unsigned")]);
    list.removeAttribute("aria-busy");
    for (const box of list.querySelectorAll("input")) if (box.value === focused) box.focus({ preventScroll: true });
  };
  const anew = () => {
    list.setAttribute("aria-busy", "true");
    return draw((shown = load()));
  };
  // A second click takes the first one back, so the node decides about that item again.
  /** @param {string} key @param {boolean} goes */
  const choose = (key, goes) => {
    if (!chosen.delete(key)) chosen.set(key, goes);
    anew().catch(toast);
  };
  await draw();
  const onchange = (/** @type {{target: HTMLInputElement}} */ event) => {
    earlier = event.target.checked;
    anew().catch(toast);
  };
  const fields = [el("p", {}, t("export.note")), list, check(t("export.earlier.all"), { onchange }), sum];
  const submit = async () => {
    const { last } = await shown,
      body = JSON.stringify({ ...choice(), form: ARCHIVE, mark: last.mark, language });
    try {
      download(last.file, /** @type {Blob} */ (await reasoned("case-export", { body }, page.signal)), "application/zip");
    } catch (thrown) {
      if (/** @type {Failure} */ (thrown).id === "export.changed") await anew();
      throw thrown;
    }
  };
  if (await dialog(t("case.export"), fields, t("export.go"), submit)) toast(t("export.done"));
}
