// graph: a dossier's relationships in fixed columns. Indicators are bundled by kind, and what does not fit a column by count. A
// click takes some boxes out of a bundle.
import { button } from "./forms.js";
import { el, part_of, picture, plain, put, section, sure, svg, svg_text } from "./show.js";
import { cut, kind_name, link_to, long_table, sources, title_of, type_name } from "./terms.js";
import { has, number, t } from "./words.js";

/**
 * A box, or a passage through its column. `at` is the column's place, and `y` the height of its middle.
 * @typedef {{at: number, x: number, y: number, high: number, beside: Stop[], key?: string, parts?:
 * DossierPart[]}} Stop
 * @typedef {Stop & {key: string, column: string, parts: DossierPart[], name: string[], lines: Line[]}} Box
 * @typedef {{from: Box, to: Box, count: number, node: Element | null, verbs: Set<string>, sources: Set<string>} & Course} Line
 * @typedef {{way: Stop[], heights: number[]}} Course a line's stops from left to right, and where it meets each
 * @typedef {{from: number, to: number, y: number}} Span the room that a verb takes
 */

const COLUMNS = ["actor", "campaign", "misp", "malware", "file", "value", "other"];
const COLUMN_MOST = 10; // boxes, so that the picture begins with at most 50
const OPENED = 12; // boxes that one click takes out of a bundle
const HIGH = 38,
  GAP = 10,
  PASSAGE = 0, // the height of a place where a line crosses a column
  PORT = 12, // between the ends of two lines at one box
  TOP = 28,
  LINE = 14, // of a name
  VERB = 92, // room between columns
  WIDE_LEAST = 124,
  SCALE_LEAST = 0.85,
  ARC = 30; // room at the left for lines within the first column

/** @type {Values} */
const classes = {
  "threat-actor": "actor",
  "intrusion-set": "actor",
  "campaign": "campaign",
  "incident": "campaign",
  "malware": "malware",
};
/** @param {number} at @param {number} high @returns {Stop} */
const stop_at = (at, high) => ({ at, high, x: 0, y: 0, beside: [] });

/** @param {DossierPart} part */
function column_of(part) {
  if (part.type === "x-misp-event") return "misp";
  if (part.section === "object") return part.code === "file" ? "file" : "value";
  if (part.section === "subject") return part.kind ? "value" : part.type === "tool" ? "malware" : classes[part.type] || "other";
  return part.section === "file" ? "value" : COLUMNS.includes(part.section) ? part.section : "other";
}

// The columns' boxes, and the box of each part that has a relationship. Those with the most relationships get a box of their own.
/** @param {Outline} dossier @param {Set<DossierPart>} opened */
function boxes_make({ parts, relationships }, opened) {
  const /** @type {Map<number, number>} */ degree = new Map(),
    /** @type {Map<number, Box>} */
    box_of = new Map(),
    /** @type {Map<string, Map<string, Box>>} */
    columns = new Map(COLUMNS.map((name) => [name, new Map()]));
  for (const { from, to } of relationships) for (const at of [from, to]) degree.set(at, (degree.get(at) || 0) + 1);
  for (const at of [...degree.keys()].sort(
    (a, b) => +(b === 0) - +(a === 0) || sure(degree.get(b)) - sure(degree.get(a)) || a - b,
  )) {
    const part = parts[at],
      name = column_of(part),
      boxes = sure(columns.get(name));
    let key =
      at === 0
        ? "#0"
        : name === "value" || name === "file"
          ? "kind:" + (part.template || part.value_kind || part.kind || part.type)
          : part.section === "technique"
            ? "technique"
            : "#" + at;
    if (opened.has(part)) key = "#" + at;
    else if (!boxes.has(key) && [...boxes.values()].filter((box) => !opened.has(box.parts[0])).length >= COLUMN_MOST - 1)
      key = "rest";
    if (!boxes.has(key)) boxes.set(key, { key, column: name, parts: [], name: [], lines: [], ...stop_at(0, HIGH) });
    sure(boxes.get(key)).parts.push(part);
    box_of.set(at, sure(boxes.get(key)));
  }
  return { box_of, columns: [...columns.values()].map((each) => [...each.values()]).filter((each) => each.length > 0) };
}

/** @param {string} verb */
export const verb_name = (verb, count = 1) =>
  has("verb." + verb)
    ? t("verb." + verb, { count, from: "", to: "…" })
        .replace(/…$/, "")
        .trim()
    : plain(verb, 30);

/** @param {Outline} dossier @param {Map<number, Box>} box_of */
function lines_make({ relationships }, box_of) {
  /** @type {Line[]} */
  const lines = [];
  for (const each of relationships) {
    const from = sure(box_of.get(each.from)),
      to = sure(box_of.get(each.to));
    let line = from.lines.find((known) => known.from === from && known.to === to);
    if (!line) {
      lines.push((line = { from, to, count: 0, node: null, way: [], heights: [], verbs: new Set(), sources: new Set() }));
      from.lines.push(line);
      to.lines.push(line);
    }
    line.count++;
    line.verbs.add(verb_name(each.verb));
    for (const name of each.sources) line.sources.add(name);
  }
  return lines;
}

/** The ends of the lines at one side of a box, each with the stop that it leads to. @param {Box} box @param {boolean} right */
const ends_at = (box, right) =>
  box.lines
    .filter((line) => line.from !== line.to)
    .map((line) =>
      line.way[0] === box ? { line, at: 0, next: line.way[1] } : { line, at: line.way.length - 1, next: sure(line.way.at(-2)) },
    )
    .filter(({ next }) => next.at > box.at === right);

// A line that ran behind a box would seem to end there. So each gets a passage of its own through the columns on its way. A box
// is high enough for the ends of its lines.
/** @param {Box[][]} boxes @param {Line[]} lines @returns {Stop[][]} */
function ways_make(boxes, lines) {
  const columns = boxes.map((some, at) => some.map((box) => /** @type {Stop} */ (Object.assign(box, { at }))));
  for (const line of lines) {
    const [left, right] = line.from.at <= line.to.at ? [line.from, line.to] : [line.to, line.from];
    const passages = columns.slice(left.at + 1, right.at).map((_, at) => stop_at(left.at + 1 + at, PASSAGE));
    for (const each of passages) columns[each.at].push(each);
    line.way = [left, ...passages, right];
    line.way.forEach((stop, at) => left.at < right.at && stop.beside.push(...[line.way[at - 1], line.way[at + 1]].filter(Boolean)));
  }
  for (const box of boxes.flat()) {
    const ends = Math.max(ends_at(box, false).length, ends_at(box, true).length);
    box.high = Math.max(HIGH + LINE * (box.name.length - 1), PORT * ends + 4);
  }
  return columns;
}

// The lines meet a box one below the other, in the order of the heights that they come from.
/** @param {Box[]} boxes @param {Line[]} lines */
function ends_spread(boxes, lines) {
  for (const line of lines) line.heights = line.way.map((stop) => stop.y);
  for (const box of boxes)
    for (const right of [false, true])
      ends_at(box, right)
        .sort((a, b) => a.next.y - b.next.y)
        .forEach(({ line, at }, place, all) => (line.heights[at] = box.y + PORT * (place - (all.length - 1) / 2)));
}

// Each stop moves towards the mean height of its neighbours, which removes most crossings. Returns the picture's height.
/** @param {Stop[][]} columns */
function arrange(columns) {
  const need = (/** @type {Stop[]} */ stops) => stops.reduce((sum, stop) => sum + stop.high + GAP, -GAP),
    height = Math.max(...columns.map(need));
  const settle = (/** @type {Stop[]} */ stops) => {
    let y = TOP + (height - need(stops)) / 2;
    for (const stop of stops) [stop.y, y] = [y + stop.high / 2, y + stop.high + GAP];
  };
  const mean = (/** @type {Stop} */ stop) =>
    stop.beside.length > 0 ? stop.beside.reduce((sum, other) => sum + other.y, 0) / stop.beside.length : stop.y;
  // A passage takes the gap between two boxes that is nearest to its way.
  const order = (/** @type {Stop[]} */ stops) => {
    stops.sort((a, b) => +(a.key === "rest") - +(b.key === "rest") || mean(a) - mean(b));
    const boxes = stops.filter((stop) => stop.parts),
      passages = stops.filter((stop) => !stop.parts);
    let y = TOP + (height - need(stops)) / 2;
    for (let at = 0; at < stops.length; y += stops[at++].high + GAP) {
      const passes = passages.length > 0 && (boxes.length === 0 || mean(passages[0]) < y + (HIGH + GAP) / 2);
      stops[at] = sure((passes ? passages : boxes).shift());
    }
    settle(stops);
  };
  columns.forEach(settle);
  [...columns, ...[...columns].reverse(), ...columns, ...columns].forEach(order);
  return TOP + height + 2;
}

/** @param {Box} box */
function label(box) {
  const [part] = box.parts,
    count = box.parts.length;
  if (part.template && box.key !== "rest") return [count === 1 ? title_of(part) : t("graph.objects", { count }), part.template];
  const kind = kind_name(part.value_kind || part.kind || part.type);
  if (count === 1) return [title_of(part), box.column === "value" ? kind : type_name(part.type)];
  if (box.key === "rest") return [t("graph.more", { count }), t("section." + box.column)];
  if (box.key === "technique") return [t("count.techniques", { count }), "ATT&CK"];
  return [t("count.indicators", { count }), kind];
}

/** @param {Line} line @param {number} wide */
function path({ way, heights }, wide) {
  const [first, ...stops] = way;
  if (stops[0].at === first.at) {
    const bow = first.x - Math.min(ARC + 6, 16 + Math.abs(heights[1] - heights[0]) / 8);
    return `M${first.x} ${heights[0]}C${bow} ${heights[0]} ${bow} ${heights[1]} ${first.x} ${heights[1]}`;
  }
  // The last pixels at both ends are level, for the arrow's tip.
  /** @param {Stop} stop @param {number} at */
  const step = (stop, at) => {
    const middle = (way[at].x + wide + stop.x) / 2,
      y = heights[at + 1];
    return `H${way[at].x + wide + 8}C${middle} ${heights[at]} ${middle} ${y} ${stop.x - 8} ${y}H${stop.x}`;
  };
  return `M${first.x + wide} ${heights[0]}` + stops.map(step).join("");
}

// A name in lines of so many letters. A long word breaks behind a punctuation mark if it has one.
/** @param {string} text @param {number} letters */
function wrapped(text, letters) {
  const lines = [""];
  for (const piece of plain(text, 8 * letters).match(new RegExp(`[^\\s./-]{1,${letters - 1}}[\\s./-]?|.`, "gsu")) ?? []) {
    if ((lines.at(-1) + piece).trimEnd().length > letters) lines.push("");
    lines[lines.length - 1] += piece;
  }
  return lines;
}

/** @param {Box} box @param {number} wide @param {DossierPart} subject @param {(box: Box) => void} open */
function box_draw(box, wide, subject, open) {
  const [part] = box.parts,
    bundle = box.parts.length > 1,
    top = box.y - box.high / 2,
    half = (HIGH + LINE * (box.name.length - 1)) / 2; // of its text
  const shape = [
    svg("rect", { x: box.x, y: top, width: wide, height: box.high, rx: 6 }),
    svg("rect", { class: "mark", x: box.x + 1, y: top + 7, width: 3, height: box.high - 14, rx: 1.5 }),
    box.name.map((text, at) => svg("text", { x: box.x + 12, y: box.y - half + 16 + LINE * at, class: "name" }, text)),
    svg_text({ x: box.x + 12, y: box.y + half - 8, class: "below" }, label(box)[1], Math.floor((wide - 30) / 6)),
    bundle && svg("path", { class: "plus", d: `M${box.x + wide - 17} ${box.y + half - 12}h10m-5 -5v10` }),
  ];
  const props = { class: ["box", box.column, part === subject ? "subject" : "", bundle ? "bundle" : ""].join(" ") };
  const href = link_to(part).getAttribute("href");
  const onkeydown = (/** @type {KeyboardEvent} */ event) => {
    if (event.key !== "Enter" && event.key !== " ") return;
    event.preventDefault();
    open(box);
  };
  const node = bundle
    ? svg(
        "g",
        { ...props, "role": "button", "tabindex": "0", "aria-expanded": "false", "onclick": () => open(box), onkeydown },
        shape,
      )
    : svg(part === subject ? "g" : "a", { ...props, href: part !== subject && href }, shape);
  for (const type of ["pointerenter", "pointerleave", "focusin", "focusout"])
    node.addEventListener(type, () => box.lines.forEach((line) => line.node?.classList.toggle("lit", /enter|in$/.test(type))));
  return node;
}

// The verb stands beside the end that has fewer lines, unless another one stands there already; then at the other, or below.
/** @param {Line} line @param {number} wide @param {Set<Span>} taken */
function line_draw(line, wide, taken) {
  const [left, right] = line.way[0] === line.from ? [line.from, line.to] : [line.to, line.from],
    level = left.at === right.at,
    verbs = [...line.verbs].join(", ");
  const y_at = (/** @type {Stop} */ box) => line.heights[line.way.indexOf(box)];
  const tip = (/** @type {Stop} */ box) => {
    const [x, back] = box === left && !level ? [box.x + wide, 8] : [box.x, -8];
    return `M${x} ${y_at(box)}l${back} -4v8z`;
  };
  const places = [
    { "x": right.x - 10, "y": y_at(right) - 4, "text-anchor": "end" },
    { "x": left.x + wide + 10, "y": y_at(left) - 4, "text-anchor": "start" },
  ];
  if (left.lines.length < right.lines.length) places.reverse();
  const long = plain(verbs, 17).length * 5.4,
    span = (/** @type {{x: number, y: number, "text-anchor": string}} */ { x, y, "text-anchor": anchor }) => ({
      from: anchor === "end" ? x - long : x,
      to: anchor === "end" ? x : x + long,
      y,
    });
  const free = (/** @type {Span} */ one) =>
    ![...taken].some((other) => Math.abs(one.y - other.y) < 11 && one.from < other.to + 4 && other.from < one.to + 4);
  const place = [...places, ...places.map((each) => ({ ...each, y: each.y + 15 }))].find((each) => free(span(each)));
  if (place && !level) taken.add(span(place));
  return svg(
    "g",
    { class: "line" },
    svg("title", {}, plain([label(line.from)[0], verbs, label(line.to)[0]].join(" · "))),
    svg("path", { "d": path(line, wide), "stroke-width": 1.2 + Math.min(2, Math.log2(line.count) / 2) }),
    svg("path", { class: "tip", d: tip(line.to) }),
    place && !level && svg("text", place, plain(verbs, 17)),
  );
}

/** @param {Outline} dossier @param {number} room @param {Set<DossierPart>} opened @param {(box: Box) => void} open */
function drawn(dossier, room, opened, open) {
  const { box_of, columns } = boxes_make(dossier, opened),
    lines = lines_make(dossier, box_of);
  const boxes = columns.flat(),
    gaps = columns.length - 1,
    wide = Math.min(230, Math.max(WIDE_LEAST, (room - ARC - 2 - VERB * gaps) / columns.length)),
    between = Math.min(180, Math.max(VERB, (room - ARC - 2 - wide * columns.length) / Math.max(1, gaps))),
    width = ARC + 2 + wide * columns.length + between * gaps,
    names = columns.map(([box]) => t("graph." + box.column));
  for (const box of boxes) box.name = wrapped(label(box)[0], Math.floor((wide - 18) / 7.7));
  const stops = ways_make(columns, lines),
    height = arrange(stops),
    /** @type {Set<Span>} */
    taken = new Set();
  for (const stop of stops.flat()) stop.x = ARC + stop.at * (wide + between);
  ends_spread(boxes, lines);
  for (const line of lines.filter((each) => each.from !== each.to)) line.node = line_draw(line, wide, taken);
  const scale = Math.min(1, Math.max(SCALE_LEAST, room / width)),
    size = { width: Math.floor(width * scale), height: Math.ceil(height * scale) };
  const drawing = svg(
    "svg",
    { "class": "graph", ...size, "viewBox": `0 0 ${width} ${height}`, "role": "group", "aria-label": t("graph") },
    columns.map(([stop], at) => svg("text", { x: stop.x, y: 12, class: "heading" }, names[at])),
    lines.map((line) => line.node),
    boxes.map((box) => box_draw(box, wide, dossier.parts[0], open)),
  );
  const end = (/** @type {Box} */ box) => (box.parts.length === 1 ? link_to(box.parts[0], 60) : cut(label(box).join(": "), 80));
  /** @type {Columns<Line>} */
  const table = [
    { head: t("graph.from"), cell: (line) => end(line.from) },
    { head: t("type.relationship"), cell: (line) => [...line.verbs].join(", ") },
    { head: t("graph.to"), cell: (line) => end(line.to) },
    { head: t("graph.count"), cell: (line) => number(line.count), class: "number" },
    { head: t("source"), cell: (line) => sources([...line.sources]), class: "name" },
  ];
  const rows = long_table(t("graph"), table, lines);
  return size.width > 2 * room ? section(t("graph"), rows) : picture(t("graph"), drawing, rows);
}

// A MISP event states no relationships of its own: it names what its tags name, and contains its objects and loose attributes.
/** @param {Outline} dossier */
function event_lines({ parts, relationships }) {
  const verb = (/** @type {DossierPart} */ { section, in_object }) =>
    ["actor", "malware", "technique"].includes(section)
      ? "names"
      : ["object", "value"].includes(section) && !in_object
        ? "contains"
        : "";
  const own = parts.map((part, to) => ({ from: 0, verb: verb(part), to, sources: part.sources })).filter((each) => each.verb);
  return [...relationships, ...own];
}

/** @param {Outline} dossier @param {number} room pixels that the picture may fill; it scrolls if it needs more */
export function graph(dossier, room) {
  if (dossier.type === "x-misp-event") dossier = { ...dossier, relationships: event_lines(dossier) };
  if (dossier.relationships.length < (dossier.type === "report" ? 1 : 2)) return null;
  const node = el("div", { class: "long" }),
    /** @type {Set<DossierPart>} */
    opened = new Set();
  const change = (/** @type {DossierPart[]} */ parts) => {
    const { scrollLeft } = part_of(node, ".drawing");
    if (parts.length === 0) opened.clear();
    for (const part of parts) opened.add(part);
    draw();
    Object.assign(part_of(node, ".drawing"), { scrollLeft });
    part_of(node, ".drawing").focus({ preventScroll: true });
  };
  const draw = () =>
    put(
      node,
      drawn(dossier, room, opened, (box) => change(box.parts.slice(0, OPENED))),
      opened.size > 0 && button(t("graph.fold"), () => change([])),
    );
  draw();
  return node;
}
