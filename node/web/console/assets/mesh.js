// Mesh: nodes and links as a map and a table, with the reason where something is behind.
import "./mesh.words.js";
import { ask } from "./ask.js";
import { el, empty, foreign, section, style, svg, table, when } from "./show.js";
import { number, t } from "./words.js";

await style("mesh.css");

const SIZE = 420;

// This node in the middle, agencies around it; a line is a link, a dashed one is missing.
function map(nodes) {
  const others = nodes.filter((each) => each.state !== "this node"),
    middle = SIZE / 2,
    own = nodes.find((each) => each.state === "this node");
  const place = (at) => {
    const angle = (2 * Math.PI * at) / others.length - Math.PI / 2,
      far = others.length > 24 && at % 2 ? 0.62 : 0.8;
    return [middle + middle * far * Math.cos(angle), middle + middle * far * Math.sin(angle)];
  };
  const name = (x, y, text) => {
    const node = svg("text", { x, y: y + 19, "text-anchor": "middle" });
    node.textContent = String(text)
      .replace(/[\u0000-\u001f\u200b-\u200f\u202a-\u202e\u2060-\u206f]/g, "·")
      .slice(0, 22);
    return node;
  };
  const text = t("map", { count: others.length, linked: others.filter((each) => each.state === "linked").length });
  return svg(
    "svg",
    { class: "map", viewBox: `0 0 ${SIZE} ${SIZE}`, role: "img", "aria-label": text },
    others.map((each, at) =>
      svg("line", { class: each.state === "linked" ? "" : "cut", x1: middle, y1: middle, x2: place(at)[0], y2: place(at)[1] }),
    ),
    others.map((each, at) =>
      svg(
        "g",
        { class: each.state === "linked" ? "" : "cut" },
        svg("circle", { cx: place(at)[0], cy: place(at)[1], r: 6 }),
        others.length <= 30 ? name(...place(at), each.agency) : null,
      ),
    ),
    svg("circle", { class: "own", cx: middle, cy: middle, r: 9 }),
    own ? name(middle, middle + 3, own.agency) : null,
  );
}

const seconds = (value) =>
  value >= 172800
    ? t("days", { count: Math.round(value / 86400) })
    : value >= 7200
      ? t("hours", { count: Math.round(value / 3600) })
      : t("minutes", { count: Math.round(value / 60) });

function draw({ peers, links }) {
  const link = new Map(peers.links.map((each) => [each.node, each])),
    reasons = new Map(links.unlinked.map((each) => [each.node, each]));
  const rows = peers.nodes
    .filter((each) => each.state !== "this node")
    .map((each) => ({ ...each, key: each.node, link: link.get(each.node), missing: reasons.get(each.node) }))
    .sort((a, b) => +(a.state === "linked") - +(b.state === "linked") || a.agency.localeCompare(b.agency));
  const reason = (row) => row.missing?.why || row.misdeed || "";
  return [
    el(
      "div",
      { class: "head" },
      el("h1", { tabindex: "-1" }, t("page.mesh")),
      el(
        "span",
        { class: "quiet" },
        t("linked.count", { count: rows.filter((each) => each.state === "linked").length, all: rows.length }),
      ),
    ),
    rows.length === 0
      ? empty(t("mesh.none"))
      : el(
          "div",
          { class: "columns mesh" },
          section(
            t("nodes"),
            table(
              t("nodes"),
              [
                { head: t("agency"), cell: (row) => el("strong", {}, foreign(row.agency, 80)), class: "name" },
                {
                  head: t("state"),
                  cell: (row) => [
                    el(
                      "span",
                      { class: row.state === "linked" ? "yes" : "no" },
                      t("node." + row.state).startsWith("node.") ? row.state : t("node." + row.state),
                    ),
                    reason(row) ? el("p", { class: "quiet" }, foreign(reason(row))) : null,
                  ],
                },
                { head: t("delay"), cell: (row) => (row.link ? number(row.link.rtt_ms) + " ms" : "–"), class: "number" },
                { head: t("since"), cell: (row) => (row.link ? seconds(row.link.since_s) : "–"), class: "number wide" },
                { head: t("certificate"), cell: (row) => when(row.valid_until), class: "tight wide" },
              ],
              rows,
            ),
          ),
          section(t("map.title"), map(peers.nodes)),
        ),
  ];
}

export async function show({ main, signal, tell, fresh }) {
  const load = () => ask("mesh", {}, signal);
  main.replaceChildren(...draw(await load()));
  tell("peers");
  fresh(load, draw);
}
