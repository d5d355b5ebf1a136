// graph: a dossier's relationships in fixed columns. Indicators are bundled by kind, and what does not fit a column by count.
import "./dossier.words.js";
import { address, picture, plain, svg, svg_text } from "./show.js";
import { cut, kind_name, link_to, long_table, sources, title_of, type_name } from "./terms.js";
import { has, number, t } from "./words.js";

const COLUMNS = ["actor", "campaign", "malware", "value", "other"];
const COLUMN_MOST = 10; // boxes, so that the picture has at most 50
const HIGH = 38,
  GAP = 10,
  PASSAGE = 2, // the height of a place where lines cross a column
  TOP = 28,
  ARC = 30; // room at the left for lines within the first column

const classes = {
  "threat-actor": "actor",
  "intrusion-set": "actor",
  campaign: "campaign",
  incident: "campaign",
  malware: "malware",
};
function column_of(part) {
  if (part.section === "subject") return part.kind ? "value" : part.type === "tool" ? "malware" : classes[part.type] || "other";
  return part.section === "file" ? "value" : COLUMNS.includes(part.section) ? part.section : "other";
}

// The columns' boxes, and the box of each part that has a relationship. Those with the most relationships get a box of their own.
function boxes_make({ parts, relationships }) {
  const degree = new Map(),
    box_of = new Map(),
    columns = new Map(COLUMNS.map((name) => [name, new Map()]));
  for (const { from, to } of relationships) for (const at of [from, to]) degree.set(at, (degree.get(at) || 0) + 1);
  for (const at of [...degree.keys()].sort((a, b) => +(b === 0) - +(a === 0) || degree.get(b) - degree.get(a) || a - b)) {
    const part = parts[at],
      name = column_of(part),
      boxes = columns.get(name);
    let key =
      at === 0
        ? "#0"
        : name === "value"
          ? "kind:" + (part.kind || part.type)
          : part.section === "technique"
            ? "technique"
            : "#" + at;
    if (!boxes.has(key) && boxes.size >= COLUMN_MOST - 1) key = "rest";
    if (!boxes.has(key)) boxes.set(key, { key, column: name, parts: [], lines: [] });
    boxes.get(key).parts.push(part);
    box_of.set(at, boxes.get(key));
  }
  return { box_of, columns: [...columns.values()].map((each) => [...each.values()]).filter((each) => each.length > 0) };
}

const verb_name = (verb) =>
  has("verb." + verb)
    ? t("verb." + verb, { count: 1, from: "", to: "…" })
        .replace(/…$/, "")
        .trim()
    : plain(verb, 30);

function lines_make({ relationships }, box_of) {
  const lines = [];
  for (const each of relationships) {
    const from = box_of.get(each.from),
      to = box_of.get(each.to);
    let line = from.lines.find((known) => known.from === from && known.to === to);
    if (!line) {
      lines.push((line = { from, to, count: 0, node: null, way: [], verbs: new Set(), sources: new Set() }));
      from.lines.push(line);
      to.lines.push(line);
    }
    line.count++;
    line.verbs.add(verb_name(each.verb));
    for (const name of each.sources) line.sources.add(name);
  }
  return lines;
}

// A line that ran behind a box would seem to end there. So each gets a passage through the columns on its way, which it shares
// with the other lines of its left box. Its `way` is its stops from left to right.
function ways_make(columns, lines) {
  columns.forEach((boxes, at) => boxes.forEach((box) => Object.assign(box, { at, high: HIGH, passages: [], beside: [] })));
  for (const line of lines) {
    const [left, right] = line.from.at <= line.to.at ? [line.from, line.to] : [line.to, line.from];
    for (let at = left.at + left.passages.length + 1; at < right.at; at++) {
      left.passages.push({ at, high: PASSAGE, beside: [] });
      columns[at].push(left.passages.at(-1));
    }
    line.way = [left, ...left.passages.filter((each) => each.at < right.at), right];
    line.way.forEach((stop, at) => left.at < right.at && stop.beside.push(...[line.way[at - 1], line.way[at + 1]].filter(Boolean)));
  }
}

// Each stop moves towards the mean height of its neighbours, which removes most crossings. Returns the picture's height.
function arrange(columns) {
  const need = (stops) => stops.reduce((sum, stop) => sum + stop.high + GAP, -GAP),
    height = Math.max(...columns.map(need));
  const settle = (stops) => {
    let y = TOP + (height - need(stops)) / 2;
    for (const stop of stops) [stop.y, y] = [y + stop.high / 2, y + stop.high + GAP];
  };
  const mean = (stop) =>
    stop.beside.length > 0 ? stop.beside.reduce((sum, other) => sum + other.y, 0) / stop.beside.length : stop.y;
  // A passage takes the gap between two boxes that is nearest to its way.
  const order = (stops) => {
    stops.sort((a, b) => +(a.key === "rest") - +(b.key === "rest") || mean(a) - mean(b));
    const boxes = stops.filter((stop) => stop.parts),
      passages = stops.filter((stop) => !stop.parts);
    let y = TOP + (height - need(stops)) / 2;
    for (let at = 0; at < stops.length; y += stops[at++].high + GAP) {
      const passes = passages.length > 0 && (boxes.length === 0 || mean(passages[0]) < y + (HIGH + GAP) / 2);
      stops[at] = (passes ? passages : boxes).shift();
    }
    settle(stops);
  };
  columns.forEach(settle);
  [...columns, ...[...columns].reverse(), ...columns, ...columns].forEach(order);
  return TOP + height + 2;
}

function label(box) {
  const [part] = box.parts,
    count = box.parts.length;
  if (count === 1) return [title_of(part), box.column === "value" ? kind_name(part.kind || part.type) : type_name(part.type)];
  if (box.key === "rest") return [t("graph.more", { count }), t("section." + box.column)];
  if (box.key === "technique") return [t("count.techniques", { count }), "ATT&CK"];
  return [t("count.indicators", { count }), kind_name(part.kind || part.type)];
}

function path(line, wide) {
  const [first, ...stops] = line.way;
  if (stops[0].at === first.at) {
    const bow = first.x - Math.min(ARC + 6, 12 + Math.abs(stops[0].y - first.y) / 8);
    return `M${first.x} ${first.y}C${bow} ${first.y} ${bow} ${stops[0].y} ${first.x} ${stops[0].y}`;
  }
  const step = (stop, at) => {
    const before = stops[at - 1] || first,
      middle = (before.x + wide + stop.x) / 2;
    return `H${before.x + wide}C${middle} ${before.y} ${middle} ${stop.y} ${stop.x} ${stop.y}`;
  };
  return `M${first.x + wide} ${first.y}` + stops.map(step).join("");
}

function box_draw(box, wide, subject) {
  const [title, below] = label(box),
    [part] = box.parts,
    letters = Math.floor((wide - 18) / 7.7),
    top = box.y - HIGH / 2;
  const shape = [
    svg("rect", { x: box.x, y: top, width: wide, height: HIGH, rx: 6 }),
    svg("rect", { class: "mark", x: box.x + 1, y: top + 7, width: 3, height: HIGH - 14, rx: 1.5 }),
    svg_text({ x: box.x + 12, y: top + 16, class: "name" }, title, letters),
    svg_text({ x: box.x + 12, y: top + 30, class: "below" }, below, letters),
  ];
  const props = { class: ["box", box.column, part === subject ? "subject" : "", box.parts.length > 1 ? "bundle" : ""].join(" ") };
  const href = part.value ? address("search", { value: part.value }) : address("dossier", { id: part.id });
  const node = box.parts.length > 1 || part === subject ? svg("g", props, shape) : svg("a", { ...props, href }, shape);
  for (const type of ["pointerenter", "pointerleave", "focusin", "focusout"])
    node.addEventListener(type, () => box.lines.forEach((line) => line.node?.classList.toggle("lit", /enter|in$/.test(type))));
  return node;
}

/** @param {any} dossier @param {number} room pixels that the picture may fill; it scrolls if it needs more */
export function graph(dossier, room) {
  if (dossier.relationships.length < 2) return null;
  const { box_of, columns } = boxes_make(dossier),
    lines = lines_make(dossier, box_of);
  const boxes = columns.flat(),
    width = Math.min(Math.max(room, 176 * columns.length), 340 * columns.length),
    wide = Math.min(210, ((width - ARC) / columns.length) * 0.78),
    names = columns.map(([box]) => t("graph." + box.column));
  ways_make(columns, lines);
  const height = arrange(columns);
  for (const stop of columns.flat()) stop.x = ARC + (stop.at * (width - ARC - wide - 2)) / Math.max(1, columns.length - 1);
  for (const line of lines.filter((each) => each.from !== each.to)) {
    const said = [label(line.from)[0], [...line.verbs].join(", "), label(line.to)[0]].join(" · ");
    line.node = svg(
      "path",
      { d: path(line, wide), "stroke-width": 1.2 + Math.min(4, Math.log2(line.count) / 1.5) },
      svg("title", {}, plain(said)),
    );
  }
  const drawing = svg(
    "svg",
    { class: "graph", width, height, viewBox: `0 0 ${width} ${height}`, role: "group", "aria-label": t("graph") },
    columns.map(([stop], at) => svg("text", { x: stop.x, y: 12, class: "heading" }, names[at])),
    lines.map((line) => line.node),
    boxes.map((box) => box_draw(box, wide, dossier.parts[0])),
  );
  const end = (box) => (box.parts.length === 1 ? link_to(box.parts[0], 60) : cut(label(box).join(": "), 80));
  const table = [
    { head: t("graph.from"), cell: (line) => end(line.from) },
    { head: t("type.relationship"), cell: (line) => [...line.verbs].join(", ") },
    { head: t("graph.to"), cell: (line) => end(line.to) },
    { head: t("graph.count"), cell: (line) => number(line.count), class: "number" },
    { head: t("source"), cell: (line) => sources([...line.sources]), class: "name" },
  ];
  return picture(t("graph"), drawing, long_table(t("graph"), table, lines));
}
