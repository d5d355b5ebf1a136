// table_upload: the dialog that loads a table from files. It shows what the node has understood, and loads exactly that.
// node/apps/victims/pages/console_tables.c has the fields.
import { base64url, size_check } from "./attached.js";
import { area, dialog, field, values_of } from "./forms.js";
import { el, part_of, problem, put } from "./show.js";
import { t } from "./words.js";

/**
 * Resolves to the answer of the load; to undefined if the user cancels.
 * @template {object} Answer
 * @param {{title: string, note: string, multiple: boolean}} words
 * @param {(fields: Fields) => Promise<Answer>} ask
 * @param {(answer: Answer) => Content} shown
 * @param {(answer: Answer, values: Values) => Fields} allowed the further fields of the load; throws if there is to be none
 */
export function table_upload({ title, note, multiple }, ask, shown, allowed) {
  const picking = field(t("notify.file"), { type: "file", multiple, required: true }, note),
    status = el("div", { class: "outcome", role: "status" });
  const reading = el(
    "details",
    { class: "conditions" },
    el("summary", {}, t("notify.reading")),
    area(t("notify.column"), { name: "columns", rows: 2, class: "value" }, t("upload.columns.note")),
    field(t("notify.encoding"), { name: "encoding", placeholder: "UTF-8", autocomplete: "off" }),
  );
  const inputs = el("div", { class: "fields" }, picking, reading);
  let /** @type {{fields: Fields, answer: Answer} | null} */ compared = null,
    turn = 0;
  async function compare() {
    const files = [...(part_of(picking, "input").files ?? [])],
      mine = ++turn,
      node = inputs.closest("form");
    compared = null;
    put(status);
    if (files.length === 0 || !node) return;
    try {
      size_check(files);
      const { columns, encoding } = values_of(node),
        content = (await Promise.all(files.map(base64url))).join("\n"),
        fields = { content, encoding, columns: columns.replaceAll("\r", "") },
        answer = await ask(fields);
      if (mine !== turn) return;
      compared = { fields, answer };
      put(status, shown(answer));
    } catch (error) {
      if (mine === turn) put(status, problem(/** @type {Failure} */ (error)));
    }
  }
  inputs.addEventListener("change", compare);
  return dialog(title, el("div", { class: "upload" }, inputs, status), t("upload.load"), (values) => {
    if (!compared) throw new Error(t("upload.first"));
    return ask({ ...compared.fields, ...allowed(compared.answer, values), step: "load" });
  });
}
