// selection: the rows that a user has ticked in a list, and what can be done with them together.
import { may, reasoned, told } from "./act.js";
import { download } from "./files.js";
import { button, choice, dialog } from "./forms.js";
import { address, el, foreign, plain, put, sure } from "./show.js";
import { patiently } from "./terms.js";
import { t } from "./words.js";

const CASE_VALUES = 100; // that one request adds to a case

// What did not get into a file.
/** @param {Exported} exported */
const omissions = ({ withheld, gone, cut, left_out }) => {
  const valueless = left_out.filter((each) => ["other-type", "no-value"].includes(each.reason));
  const count = valueless.reduce((sum, each) => sum + each.count, 0);
  return [
    withheld > 0 && t("selection.withheld", { count: withheld }),
    gone > 0 && t("selection.gone", { count: gone }),
    cut && t("dossier.cut"),
    count > 0 && t("selection.valueless", { count }),
    ...left_out.filter((each) => !valueless.includes(each)).map((each) => t("selection.left", each)),
  ]
    .filter(Boolean)
    .map((text) => [" ", text]);
};

/** @param {string} format @param {Values} fields */
async function exported(format, fields) {
  const answer = await reasoned("export", { ...fields, format });
  const [name, type] = format === "csv" ? ["comity-export.csv", "text/csv"] : ["comity-export.json", "application/json"];
  if (answer.written > 0) download(name, answer.file, type);
  return [
    answer.written > 0 ? t("selection.saved." + format, { count: answer.written }) : t("selection.nothing"),
    omissions(answer),
  ];
}

// The values go by way of the exported table, so they keep their labels and conditions.
/** @param {Values} fields */
async function into_case(fields) {
  const cases = (await told("case list")).cases.filter((each) => each.state === "open");
  if (cases.length === 0) return [t("selection.no.case"), " ", el("a", { href: "#cases" }, t("case.new"))];
  const submit = async (/** @type {Values} */ { name }) => {
    const answer = await reasoned("export", { ...fields, format: "csv" }),
      [heading, ...rows] = sure(answer.file.match(/(?:[^"\r\n]|"[^"]*")+/g));
    const sum = { count: 0, known: 0 },
      tlp = sure(cases.find((each) => each.name === name)).tlp;
    for (let at = 0; at < rows.length; at += CASE_VALUES) {
      const text = [heading, ...rows.slice(at, at + CASE_VALUES)].join("\r\n");
      const done = await patiently(() => reasoned("records", { case: name, tlp, text })).catch((error) => {
        throw at > 0 ? new Error(t("case.added", sum) + " " + error.message) : error;
      });
      sum.count += done.added ?? 0;
      sum.known += done.known ?? 0;
    }
    return [el("a", { href: address("cases", { name }) }, foreign(name, 80)), ": ", t("case.added", sum), omissions(answer)];
  };
  const names = cases.map((each) => [each.name, plain(each.name, 64)]);
  return dialog(
    t("selection.case"),
    choice(t("selection.which"), "name", names, "", t("selection.case.note")),
    t("case.add"),
    submit,
  );
}

/**
 * @param {"cursors" | "dossiers"} by what a row's key is
 * @param {() => string[]} listed the keys of the rows that the page has
 * @param {HTMLElement} within has the rows' boxes
 * @param {[string, (keys: string[]) => Promise<Content>][]} further the page's own buttons
 */
export function selection(by, listed, within, further = []) {
  const /** @type {Set<string>} */ keys = new Set(),
    count = el("strong", {}),
    outcome = el("p", { role: "status" });
  /** @param {string} text @param {(fields: Values) => Promise<Content>} work */
  const act = (text, work) =>
    button(text, async () => {
      put(outcome);
      put(outcome, await work({ [by]: [...keys].join(",") }));
    });
  const deeds = el(
    "div",
    { class: "buttons" },
    count,
    further.map(([text, work]) => act(text, () => work([...keys]))),
    act(t("selection.csv"), (fields) => exported("csv", fields)),
    act(t("selection.stix"), (fields) => exported("stix", fields)),
    may("cases") && may("records") && act(t("selection.case"), into_case),
  );
  const all = el("input", { type: "checkbox", onchange: (event) => tick(listed(), event.target.checked) }),
    text = el("span", {});
  /** @param {string[]} which @param {boolean} ticked */
  function tick(which, ticked) {
    if (which.length > 1 && !ticked) keys.clear();
    for (const key of which) keys[ticked ? "add" : "delete"](key);
    draw();
  }
  function draw() {
    const rows = listed();
    for (const box of within.querySelectorAll("input")) if (box.matches(".tick")) box.checked = keys.has(box.value);
    all.checked = rows.length > 0 && rows.every((key) => keys.has(key));
    all.indeterminate = keys.size > 0 && !all.checked;
    text.textContent = t("selection.all", { count: rows.length });
    count.textContent = t("selection.count", { count: keys.size });
    deeds.hidden = keys.size === 0;
    node.hidden = rows.length === 0;
  }
  const node = el("div", { class: "selection", hidden: true }, el("label", { class: "check" }, all, text), deeds, outcome);
  return {
    node,
    keys,
    draw,
    /** A row's box. @param {string} key @param {string} title */
    box(key, title) {
      const onchange = (/** @type {FieldEvent} */ event) => tick([key], event.target.checked),
        props = { type: "checkbox", class: "tick", value: key, checked: keys.has(key), onchange };
      return el(
        "label",
        { class: "tick" },
        el("input", { ...props, "aria-label": t("selection.row", { title: plain(title, 80) }) }),
      );
    },
    /** Rows that another choice hides must not stay selected. */
    clear() {
      keys.clear();
      put(outcome);
    },
  };
}
