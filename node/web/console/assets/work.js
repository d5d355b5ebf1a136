// Work: what waits for somebody, groups, and recalls with whoever was not reached.
import "./work.words.js";
import { ask, matters } from "./ask.js";
import { distance, el, empty, foreign, section, table, tlp, when } from "./show.js";
import { matter } from "./matter.js";
import { t } from "./words.js";

// null: all others
const kinds = [["request", "permission", "alert", "seen", "case", "hit", "correction"], ["signature", "agreement", "held"], null];

// Blocks that were recalled together are one recall.
function together(rows) {
  const found = new Map();
  for (const each of rows) {
    const key = each.since.slice(0, 16) + each.reason,
      one = found.get(key) || { ...each, key, waiting: 0, receipts: [] };
    one.waiting += each.waiting;
    one.receipts = one.receipts.concat(each.receipts);
    found.set(key, one);
  }
  return [...found.values()];
}

// Whoever has not erased yet stands first.
const order = [
  "not reached",
  "withdrawn",
  "revoked: may still have it",
  "not pinned: may still have it",
  "kept: court order",
  "erased",
];

function recalls(rows) {
  if (rows.length === 0) return empty(t("recalls.none"));
  return el(
    "div",
    {},
    together(rows).map((each) =>
      el(
        "details",
        { class: "recall", "data-key": each.key, open: each.waiting > 0 },
        el(
          "summary",
          {},
          el(
            "span",
            { class: each.waiting > 0 ? "no" : "yes" },
            each.waiting > 0 ? t("missing", { count: each.waiting }) : t("complete"),
          ),
          foreign(each.reason, 160),
          el("span", { class: "quiet" }, when(each.since)),
        ),
        table(
          t("recalls"),
          [
            { head: t("agency"), cell: (row) => foreign(row.agency, 80) },
            {
              head: t("state"),
              cell: (row) => el("span", { class: row.state === "erased" ? "yes" : "no" }, t("state." + row.state)),
            },
            { head: t("withdrawn"), cell: (row) => when(row.withdrawn), class: "tight wide" },
            { head: t("erased"), cell: (row) => when(row.erased), class: "tight" },
          ],
          each.receipts.sort((a, b) => order.indexOf(a.state) - order.indexOf(b.state)),
        ),
      ),
    ),
  );
}

const groups = (rows) =>
  rows.length === 0
    ? empty(t("groups.none"))
    : table(
        t("groups"),
        [
          {
            head: t("group"),
            cell: (row) =>
              el("a", { href: "#feed?filter=" + encodeURIComponent('group = "' + row.name + '"') }, foreign(row.name, 80)),
          },
          { head: t("members"), cell: (row) => row.members || "–", class: "number" },
          { head: t("label"), cell: (row) => (row.label === "none" ? "–" : tlp(row.label)), class: "tight" },
          {
            head: t("ends"),
            cell: (row) => (row.ends ? [when(row.ends), el("small", {}, " " + distance(row.ends))] : t("open")),
            class: "tight",
          },
        ],
        rows,
      );

function draw([waiting, work], page) {
  const item = (each) => matter(each, page);
  const of = (names) => waiting.rows.filter((each) => (names ? names.includes(each.kind) : !kinds.flat().includes(each.kind)));
  return [
    el(
      "div",
      { class: "head" },
      el("h1", { tabindex: "-1" }, t("page.work")),
      el("span", { class: "quiet" }, t("open.count", { count: waiting.counts.matters_open })),
    ),
    el(
      "div",
      { class: "columns" },
      el(
        "div",
        { class: "column" },
        kinds.map((names, at) =>
          section(
            t("work." + at),
            of(names).length === 0 ? empty(t("waiting.none")) : el("ul", { class: "plain matters" }, of(names).map(item)),
          ),
        ),
      ),
      el("div", { class: "column" }, section(t("recalls"), recalls(work.recalls)), section(t("groups"), groups(work.groups))),
    ),
  ];
}

export async function show(page) {
  const { main, signal, tell, fresh } = page;
  const load = () => Promise.all([matters(signal, { limit: 500 }), ask("work", {}, signal)]);
  main.replaceChildren(...draw(await load(), page));
  tell("matter");
  fresh(load, (answers) => draw(answers, page));
}
