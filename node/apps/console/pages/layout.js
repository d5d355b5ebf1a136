// layout: shows how each column of a table is read, and lets the user correct it, or choose one of the node's layouts.
import { download } from "./files.js";
import { el, foreign, plain, table } from "./show.js";
import { t, t_or } from "./words.js";

/** @typedef {TableRead["columns"][0] & {key: number}} Row */

/** @param {string} kind a word of the node's, or several with "+" between them */
const kind_name = (kind) =>
  kind
    .split("+")
    .map((word) => t_or("layout.kind." + word, t_or("kind." + word, t_or("person.field." + word, word.toUpperCase()))))
    .join(", ");

/** @param {string} label @param {string[][]} options [value, text] @param {string} chosen @param {(to: string) => void} choose */
const select = (label, options, chosen, choose) =>
  el(
    "select",
    { "aria-label": label, onchange: (event) => choose(event.target.value) },
    options.map(([value, text]) => el("option", { value, selected: value === chosen }, text)),
  );

/** The corrections of one input. @param {() => void} changed is called after each of them */
export function corrections(changed) {
  const /** @type {Map<number, string>} */ kinds = new Map(),
    node = el("details", { class: "card layout", hidden: true });
  let layout = "",
    key = "",
    drawn = "";
  const key_choose = (/** @type {FieldEvent} */ event) => {
    key = event.target.value.trim();
    kinds.clear();
    changed();
  };
  const key_field = () =>
    el("label", { class: "field" }, el("span", {}, t("layout.rows")), el("input", { value: key, onchange: key_choose }));
  /** @param {number} number @param {string} kind */
  const column_choose = (number, kind) => {
    kinds.set(number, kind);
    changed();
  };
  const layout_choose = (/** @type {string} */ name) => {
    layout = name;
    kinds.clear();
    changed();
  };
  const parts = (/** @type {TableRead} */ read) => {
    const rows = read.columns.map((column, at) => ({ ...column, key: at + 1 }));
    const name = (/** @type {Row} */ row) => row.name || t("layout.number", { number: row.key });
    const options = (/** @type {Row} */ row) => [...new Set([...read.kinds, row.kind])].map((kind) => [kind, kind_name(kind)]);
    /** @type {Columns<Row>} */
    const columns = [
      { head: t("layout.column"), cell: (row) => foreign(name(row), 80) },
      {
        head: t("layout.read"),
        cell: (row) => select(plain(name(row), 80), options(row), row.kind, (kind) => column_choose(row.key, kind)),
      },
    ];
    const layouts = [["", t("layout.by.header")], ...read.layouts.map((each) => [each, each])];
    return [
      read.layouts.length > 0
        ? el("label", { class: "field" }, el("span", {}, t("layout")), select(t("layout"), layouts, layout, layout_choose))
        : "",
      table(t("layout.columns"), columns, rows),
      read.file
        ? el("button", { type: "button", class: "link", onclick: () => download("layout.yaml", read.file) }, t("layout.download"))
        : "",
    ];
  };
  return {
    node,
    fields: () => ({ layout, rows: key, columns: [...kinds].map((pair) => pair.join("=")).join(",") }),
    touched: () => kinds.size > 0 || layout !== "" || key !== "",
    clear() {
      kinds.clear();
      layout = key = "";
    },
    /**
     * Draws the node's answer about the table. Without one, only JSON has something to choose.
     * @param {TableRead | undefined} read @param {boolean} json
     */
    show(read, json) {
      node.hidden = !read && !json;
      if (node.hidden || JSON.stringify([read, layout, json]) === drawn) return;
      drawn = JSON.stringify([read, layout, json]);
      const focused = [...node.querySelectorAll("select")].findIndex((each) => each === document.activeElement);
      node.replaceChildren(el("summary", {}, t("layout.columns")), json ? key_field() : "", ...(read ? parts(read) : []));
      if (!read || read.refused) node.setAttribute("open", "");
      node.querySelectorAll("select")[focused]?.focus();
    },
  };
}
