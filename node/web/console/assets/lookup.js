// lookup: many values in one table: known, never to be blocked, unknown.
import "./search.words.js";
import { ask } from "./ask.js";
import { csv, download } from "./files.js";
import { button, progress } from "./forms.js";
import { address, badge, el, empty, head, put } from "./show.js";
import { slots } from "./slots.js";
import { cut, joined, kind_name, link_to, long_table, sources, verdict_badge } from "./terms.js";
import { number, t } from "./words.js";

const PIECE = 500; // values in one request
const INSIDE_MOST = 1000; // objects that are counted inside one network

// A long list may ask faster than the node allows.
async function patiently(name, fields, signal) {
  for (;;) {
    try {
      return await ask(name, fields, signal);
    } catch (error) {
      if (error.status !== 429) throw error;
      await new Promise((resume) => setTimeout(resume, 300));
    }
  }
}

/**
 * Notes in `lists` which never-block list has each value; "" if none. Values that it already has are not asked for again.
 * @param {string[]} values @param {Map<string, string>} lists @param {AbortSignal} signal
 */
export async function never_block_note(values, lists, signal) {
  const open = [...new Set(values)].filter((value) => !lists.has(value) && !value.includes("\n"));
  for (let at = 0; at < open.length; at += PIECE)
    for (const row of await patiently("values", { values: open.slice(at, at + PIECE).join("\n") }, signal))
      lists.set(row.value, row.never_block);
}

// The node's index knows the networks around a value. What lies inside one takes a pass over all objects.
async function inside(row, signal) {
  let before = 0;
  do {
    const answer = await patiently("newest", { within: row.value, before, limit: 200 }, signal);
    before = answer.before;
    row.inside = (row.inside || 0) + answer.objects.length;
    row.authors.push(...answer.objects.map((each) => ({ agency: each.author })));
  } while (before !== 0 && row.inside < INSIDE_MOST);
  row.searched = true;
}

// Two requests are under way at a time, so that the node does not wait for the browser.
async function look(values, rows, bar) {
  const pieces = [];
  let next = 0,
    done = 0;
  const work = async () => {
    while (next * PIECE < values.length) {
      const at = next++;
      pieces[at] = await patiently("values", { values: values.slice(at * PIECE, (at + 1) * PIECE).join("\n") }, bar.signal);
      done += pieces[at].length;
      bar.step(done, values.length, t("pasted.going", { count: done, all: values.length }));
    }
  };
  await Promise.all([work(), work()]).finally(() => pieces.flat().forEach((row) => rows.push(row)));
  const networks = rows.filter((row) => row.network);
  for (const [at, row] of networks.entries()) {
    bar.step(at, networks.length, t("pasted.networks", { count: networks.length }));
    await inside(row, bar.signal);
  }
}

const known = (row) => row.found > 0 || row.inside > 0;
const group_of = (row) => (row.never_block ? "never" : known(row) ? "known" : row.network && !row.searched ? "open" : "unknown");
const agencies = (row) => [...new Set(row.authors.map((each) => each.agency))];

function state(row) {
  const inner =
    row.inside > 0 && badge(t(row.inside >= INSIDE_MOST ? "pasted.inside.least" : "pasted.inside", { count: row.inside }), "info");
  return verdict_badge(row) || inner
    ? joined([verdict_badge(row), inner], " ")
    : el("span", { class: "quiet" }, t("pasted." + group_of(row) + ".one"));
}

function results(rows, page) {
  const rank = (row) => (row.verdict === "block" ? 0 : 1 + ["known", "never", "open", "unknown"].indexOf(group_of(row)));
  rows.sort((a, b) => rank(a) - rank(b) || b.score - a.score);
  const columns = [
    {
      head: t("pasted.value"),
      cell: (row) => el("a", { href: address("search", { value: row.value }), class: "value" }, cut(row.value, 130)),
    },
    { head: t("kind"), cell: (row) => kind_name(row.kind), class: "tight wide" },
    { head: t("verdict"), cell: state, class: "tight" },
    { head: t("pasted.score"), cell: (row) => row.found > 0 && number(row.score), class: "number" },
    { head: t("source"), cell: (row) => known(row) && sources(agencies(row)), class: "name" },
    { head: t("page.dossiers"), cell: (row) => joined(row.dossiers.map((each) => link_to(each, 40))) },
  ];
  const of = (name) => rows.filter((row) => name === "all" || (name === "known" ? known(row) : group_of(row) === name)),
    place = el("div", {});
  const choose = (name) => {
    tabs.forEach((tab) => tab.setAttribute("aria-pressed", String(tab.value === name)));
    put(place, of(name).length > 0 ? long_table(t("page.search"), columns, of(name), 250) : empty(t("pasted.none")));
  };
  const tabs = ["all", "known", "never", "unknown"].map((name) =>
    el(
      "button",
      { type: "button", value: name, onclick: () => choose(name) },
      t("pasted.tab." + name),
      " ",
      number(of(name).length),
    ),
  );
  choose("all");
  const line = (row) => [row.value, row.kind, group_of(row), row.verdict, row.verdict_reason, row.score, row.never_block];
  const lines = () => rows.map((row) => [...line(row), agencies(row).join(" "), row.dossiers.map((each) => each.title).join("; ")]);
  const heads = ["value", "kind", "state", "verdict", "reason", "score", "never_block", "sources", "dossiers"];
  const found = { known: of("known").map((row) => row.value), unknown: of("unknown").map((row) => row.value) };
  const save = button(t("download.csv"), () => download("values.csv", csv([heads, ...lines()]), "text/csv"));
  const group = el("div", { class: "switch", role: "group", "aria-label": t("filter") }, tabs);
  return [el("div", { class: "tools" }, group, el("div", { class: "buttons" }, slots.values?.(found, page), save)), place];
}

/**
 * Fills the page.
 * @param {{values: string[], words: boolean}} pasted
 * @param {import("./show.js").Content} more is put below the table if the text also has other words
 * @param {import("./app.js").Page} page
 */
export async function lookup({ values, words }, more, page) {
  const status = el("span", { role: "status", class: "quiet" }),
    bar = progress(t("pasted.going", { count: 0, all: values.length }), page.signal),
    rows = [];
  put(
    page.main,
    head(t("page.search"), status, el("div", { class: "buttons" }, el("a", { href: "#search" }, t("pasted.again")))),
    bar.node,
  );
  await look(values, rows, bar).catch((error) => {
    if (error.name !== "AbortError" || page.signal.aborted) throw error;
  });
  bar.end();
  status.textContent = t("pasted.known", { count: rows.filter(known).length, all: rows.length });
  const cancelled =
    bar.signal.aborted && el("p", { class: "notice" }, t("pasted.cancelled", { count: rows.length, all: values.length }));
  const left = el("p", { class: "quiet" }, t(words ? "pasted.left.words" : "pasted.left"));
  put(page.main, page.main.firstChild, cancelled, results(rows, page), left, words && more);
}
