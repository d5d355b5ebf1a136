// Ledger: who saw, sent and requested what, the newest first.
import "./ledger.words.js";
import { ask } from "./ask.js";
import { el, empty, foreign, table, when } from "./show.js";
import { number, t } from "./words.js";

const kinds = ["", "look", "out", "in", "act", "erase"];
// "command=search questions=2": what the other columns say already is left out.
const hidden = ["by", "pid", "uid"];
const said = (text) =>
  el(
    "dl",
    { class: "inputs" },
    [...text.matchAll(/([a-z_]+)=(.*?)(?= [a-z_]+=|$)/gs)]
      .filter(([, key, value]) => value !== "" && !hidden.includes(key))
      .map(([, key, value]) => el("div", {}, el("dt", {}, key), el("dd", {}, foreign(value, 160)))),
  );

export async function show({ main, fields, signal, tell }) {
  const kind = kinds.includes(fields.kind) ? fields.kind : "",
    by = fields.by || "",
    body = el("div", {}),
    more = el("button", { type: "button" }, t("older"));
  const choice = el(
    "select",
    { name: "kind", "aria-label": t("kind") },
    kinds.map((each) => el("option", { value: each, selected: each === kind }, t("ledger." + (each || "all")))),
  );
  const who = el("input", { name: "by", value: by, "aria-label": t("by"), placeholder: t("by.hint"), spellcheck: "false" });
  const form = el("form", { class: "filter" }, choice, who, el("button", {}, t("filter")));
  form.addEventListener("submit", (event) => {
    event.preventDefault();
    location.hash = "#ledger?" + new URLSearchParams({ kind: choice.value, by: who.value.trim() });
  });
  let before = 0;
  const rows = [];
  const load = async () => {
    more.disabled = true;
    const answer = await ask("ledger", { before, kind, by }, signal);
    before = answer.before;
    rows.push(...answer.rows);
    body.replaceChildren(
      rows.length === 0
        ? empty(t("nothing.found"))
        : table(
            t("page.ledger"),
            [
              { head: t("number"), cell: (row) => number(row.number), class: "number wide" },
              { head: t("time"), cell: (row) => when(row.time), class: "tight" },
              { head: t("by"), cell: (row) => foreign(row.by || "–", 80), class: "name" },
              {
                head: t("kind"),
                cell: (row) => (t("ledger." + row.kind).startsWith("ledger.") ? row.kind : t("ledger." + row.kind)),
                class: "tight wide",
              },
              { head: t("details"), cell: (row) => (row.text ? said(row.text) : t("details.gone")) },
            ],
            rows.map((each) => ({ ...each, key: each.number })),
            { class: "ledger" },
          ),
    );
    more.hidden = before === 0;
    more.disabled = false;
  };
  main.replaceChildren(el("div", { class: "head" }, el("h1", { tabindex: "-1" }, t("page.ledger"))), form, body, more);
  more.addEventListener("click", () => load().catch(() => {}));
  tell("ledger", "show", kind ? "--kind" : null, kind || null);
  await load();
}
