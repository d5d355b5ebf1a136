// oneway: the state of the node's one-way links, as sections of the partners page.
import { badge, distance, el, foreign, section, table } from "./show.js";
import { number, t, t_or } from "./words.js";

/** @type {Values} */
const TONES = { complete: "good", open: "good", lacking: "bad", silent: "bad", stale: "bad" };

const name = {
  head: t("name"),
  cell: (/** @type {OnewayLink} */ row) => [
    el("strong", {}, foreign(row.link, 64)),
    row.agency && el("p", { class: "quiet note" }, foreign(row.agency, 64)),
  ],
};
const state = {
  head: t("state"),
  cell: (/** @type {OnewayLink} */ row) => badge(t_or("oneway.state." + row.state, row.state), TONES[row.state]),
};
/** @param {string} head @param {"objects" | "lacking" | "removals_unconfirmed"} key */
const count = (head, key) => ({ head, cell: (/** @type {OnewayLink} */ row) => number(row[key]), class: "number" });
/** @param {"written"} key */
const last = (key) => ({
  head: t("oneway.last"),
  cell: (/** @type {OnewayLink} */ row) => (row[key] ? distance(row[key]) : "–"),
  by: (/** @type {OnewayLink} */ row) => row[key],
  class: "tight",
});

/** @param {string} title @param {string} note @param {Columns<OnewayLink>} columns @param {OnewayLink[]} rows */
const part = (title, note, columns, rows) =>
  rows.length > 0 && section(title, table(title, [name, state, ...columns], rows), el("p", { class: "quiet note" }, note));

/** @param {Requests["parcel status"]} status the answer to "parcel status" */
export function oneway(status) {
  const objects = count(t("objects"), "objects");
  const missing = { head: t("oneway.missing"), cell: (/** @type {OnewayLink} */ row) => row.missing_numbers || "–" };
  const inward = [objects, count(t("oneway.lacking"), "lacking"), missing, last("written")];
  const outward = [objects, count(t("oneway.unconfirmed"), "removals_unconfirmed"), last("written")];
  return [
    part(t("oneway.in"), t("oneway.in.note"), inward, status.oneway_in),
    part(t("oneway.out"), t("oneway.out.note"), outward, status.oneway_out),
  ];
}
