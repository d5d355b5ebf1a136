// oneway: the state of the node's one-way links, as sections of the partners page.
import { badge, distance, el, foreign, section, table } from "./show.js";
import { number, t, t_or } from "./words.js";

const TONES = { complete: "good", open: "good", lacking: "bad", silent: "bad", stale: "bad" };

const name = {
  head: t("name"),
  cell: (row) => [el("strong", {}, foreign(row.link, 64)), row.agency && el("p", { class: "quiet note" }, foreign(row.agency, 64))],
};
const state = { head: t("state"), cell: (row) => badge(t_or("oneway.state." + row.state, row.state), TONES[row.state]) };
const count = (head, key) => ({ head, cell: (row) => number(row[key]), class: "number" });
const last = (key) => ({ head: t("oneway.last"), cell: (row) => (row[key] ? distance(row[key]) : "–"), class: "tight" });

const part = (title, note, columns, rows) =>
  rows.length > 0 && section(title, table(title, [name, state, ...columns], rows), el("p", { class: "quiet note" }, note));

/** @param {any} status the answer to "parcel status" */
export function oneway(status) {
  const objects = count(t("objects"), "objects");
  const missing = { head: t("oneway.missing"), cell: (row) => row.missing_numbers || "–" };
  const inward = [objects, count(t("oneway.lacking"), "lacking"), missing, last("written")];
  const outward = [objects, count(t("oneway.unconfirmed"), "removals_unconfirmed"), last("written")];
  return [
    part(t("oneway.in"), t("oneway.in.note"), inward, status.oneway_in),
    part(t("oneway.out"), t("oneway.out.note"), outward, status.oneway_out),
  ];
}
