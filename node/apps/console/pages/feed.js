// Feed: all objects, sorted and filtered as the address says, also in the filter language of `comity feed`. Only the rows in sight
// are in the page.
import { ask } from "./ask.js";
import { choices, chosen, listed, narrows } from "./choices.js";
import { object } from "./object.js";
import { selection } from "./selection.js";
import { address, el, empty, head, line, problem, put, tlp, when } from "./show.js";
import { all_tags, marking, row_tags, stages } from "./tags.js";
import { kind_label, title_of, type_name } from "./terms.js";
import { t } from "./words.js";

const HIGH = 36; // of a row, as feed.css has it
const HIGHEST = 30000000; // pixels of the list: browsers draw nothing beyond 33 millions
const MANY = 50; // new ones that are told one by one

const kinds = "domain ip url email hash report actor campaign malware technique relationship remark other".split(" "),
  sorts = ["-arrived", "arrived", "author", "-author", "-label", "label", "kind"];
/** @type {import("./choices.js").List & {request: "dossier objects"}} */
const list = { page: "feed", request: "dossier objects", always: {}, sorts, kinds, headed: true };

// An indicator is known by the kind of its value.
/** @param {ObjectRow} row */
const kind_of = ({ type, kind, value_kind }) =>
  value_kind
    ? kind_label({ value_kind })
    : line(["domain", "ip", "url", "email", "hash"].includes(kind) ? t("list.kind." + kind) : type_name(type));

/** The heads of the columns, each with the orders that it takes in turn. @type {[string, string[]][]} */
const HEADS = [
  ["time", ["-arrived", "arrived"]],
  ["feed.label", ["-label", "label"]],
  ["name", []],
  ["kind", ["kind"]],
  ["agency", ["author", "-author"]],
];

/** @param {HTMLFormElement} form of `choices`, which has the order in a hidden field */
function headings(form) {
  const order = () => form.sort.value || sorts[0];
  const mark = () =>
    heads.forEach((node, at) => {
      const [key, orders] = HEADS[at],
        chosen_now = orders.includes(order());
      node.setAttribute("data-sort", !chosen_now ? "" : order().startsWith("-") ? "descending" : "ascending");
      if (orders.length > 0) node.ariaLabel = t(key) + (chosen_now ? ": " + t("list.sort." + order()) : "");
    });
  const choose = (/** @type {string[]} */ orders) => {
    form.sort.value = orders[(orders.indexOf(order()) + 1) % orders.length];
    form.dispatchEvent(new Event("change"));
    mark();
  };
  /** @type {HTMLElement[]} */
  const heads = HEADS.map(([key, orders]) =>
    orders.length > 0
      ? el("button", { type: "button", class: "sort", onclick: () => choose(orders) }, t(key))
      : el("span", {}, t(key)),
  );
  mark();
  return el("div", { class: "headings", role: "group", "aria-label": t("list.sort") }, heads);
}

// How deep in a list of any length somebody has scrolled, in pixels. A browser's scrollbar ends at HIGHEST: drawn far it leads to
// its part of the list, and short ways are as long as they are.
/** @param {HTMLElement} box @param {HTMLElement} space */
function scroller(box, space) {
  let top = 0,
    last = 0,
    high = 0;
  const deepest = () => Math.max(0, high - box.clientHeight),
    range = () => Math.max(1, box.scrollHeight - box.clientHeight);
  return {
    /** @param {number} pixels */
    long(pixels) {
      high = pixels;
      space.style.height = Math.min(high, HIGHEST) + "px";
    },
    moved() {
      const now = box.scrollTop,
        way = now - last;
      last = now;
      if (high <= HIGHEST) return (top = now);
      if (Math.abs(way) > 3 * box.clientHeight) return (top = (now / range()) * deepest());
      top = Math.min(deepest(), Math.max(0, top + way));
      if ((now <= 0 && top > 0) || (now >= range() && top < deepest()))
        box.scrollTop = last = Math.round((top / deepest()) * range());
      return top;
    },
    top: () => top,
    place: (/** @type {number} */ pixels) => pixels - top + last + "px",
  };
}

/** @param {ObjectRow} row @param {(key: string, title: string) => Content} box @param {(row: ObjectRow) => unknown} open */
function row_draw(row, box, open) {
  const title = title_of(row);
  return el(
    "li",
    { "data-key": row.cursor },
    box(String(row.cursor), title),
    el(
      "button",
      { type: "button", onclick: () => open(row) },
      el("span", { class: "time" }, when(row.arrived)),
      tlp(row.tlp),
      el("span", { class: "named" }, line(title), row_tags(row)),
      el("span", { class: "quiet wide" }, kind_of(row)),
      el("span", { class: "quiet" }, line(row.author)),
    ),
  );
}

/** @param {Values} now */
function typed_filter(now) {
  const props = { name: "filter", value: now.filter, spellcheck: "false", autocapitalize: "none", class: "value" };
  const entry = el("input", {
    ...props,
    "aria-label": t("feed.typed"),
    "placeholder": "confidence >= 70 and value = *.example.com",
  });
  const onsubmit = (/** @type {Event} */ event) => {
    event.preventDefault();
    location.hash = address("feed", { ...now, filter: entry.value.trim() });
  };
  const form = el("form", { class: "filter", onsubmit }, entry, el("button", {}, t("filter")));
  return el("details", { class: "typed", open: now.filter !== "" }, el("summary", {}, t("feed.typed")), form);
}

/** @param {Page} page */
export async function show(page) {
  const { main, fields, signal, pill } = page;
  const now = { ...chosen(list, fields), filter: fields.filter || "" },
    whole = () => !narrows(now) && !now.filter && !now.sort;
  // `rows` are those from number `base` on. The whole list, the newest first, is about as long as the newest one's cursor says, so
  // that the scrollbar leads anywhere. `more` is null at its end.
  let /** @type {ObjectRow[]} */ rows = [],
    base = 0,
    newest = 0,
    /** @type {Fields | null} */
    more = {},
    running = new AbortController(),
    busy = false,
    many = false;
  const status = el("p", { class: "quiet", role: "status" }),
    space = el("ol", { class: "rows" }),
    box = el("div", { "class": "scroll", "tabindex": "0", "role": "region", "aria-label": t("page.feed") }, space),
    detail = el("div", { class: "detail" }, el("p", { class: "empty wide" }, t("choose")));
  const way = scroller(box, space),
    seen = () => Math.ceil(box.clientHeight / HIGH),
    marks = marking(space, () => rows, signal),
    selected = selection("cursors", () => rows.map((row) => String(row.cursor)), space, marks.deeds);
  marks.listen(selected);

  const open = async (/** @type {ObjectRow} */ row) => {
    for (const each of space.children) each.classList.toggle("chosen", each.getAttribute("data-key") === String(row.cursor));
    try {
      put(
        detail,
        (await ask("search", { value: row.id }, signal)).objects.map((each) => object(each, page)),
      );
    } catch (error) {
      put(detail, problem(error));
    }
    if (matchMedia("(max-width: 900px)").matches) detail.scrollIntoView({ behavior: "smooth" });
  };
  const draw = () => {
    const first = Math.max(0, Math.floor(way.top() / HIGH) - 10 - base),
      last = Math.max(0, Math.floor(way.top() / HIGH) + seen() + 10 - base);
    if (!more && base + rows.length === 0) return put(space, el("li", {}, empty(t(narrows(now) ? "list.none" : "nothing.found"))));
    const drawn = /** @type {HTMLElement[]} */ ([...space.children]),
      kept = new Map(drawn.map((each) => [each.dataset.key, each]));
    const wanted = rows.slice(first, last).map((row, at) => {
      const node = kept.get(String(row.cursor)) || row_draw(row, selected.box, open);
      node.style.top = way.place((base + first + at) * HIGH);
      return node;
    });
    for (const node of kept.values()) if (!wanted.includes(node)) node.remove();
    wanted.forEach((node, at) => space.children[at] !== node && space.insertBefore(node, space.children[at] || null));
  };

  const begin = (/** @type {number} */ from) => {
    running.abort();
    [rows, base, running] = [[], from, new AbortController()];
    more = from === 0 ? {} : { upto: Math.max(1, newest - from) };
  };
  // Are there too few rows for what is in sight? Somewhere else they begin anew.
  const short = () => {
    const first = Math.floor(way.top() / HIGH);
    if (whole() && (first < base || (first > base + rows.length && more))) begin(Math.max(0, first - 3 * seen()));
    return more && first + 3 * seen() > base + rows.length;
  };
  const further = async () => {
    const own = running,
      waits = (/** @type {string} */ text) => (status.textContent = text);
    const answer = await listed(list, now, { filter: now.filter, ...more }, own.signal, waits).catch((error) => {
      if (!own.signal.aborted) throw error;
    });
    if (!answer || own.signal.aborted) return;
    if (base === 0 && rows.length === 0) newest = answer.upto;
    more = answer.more;
    rows.push(...answer.rows);
    const count = more && whole() ? Math.max(newest, base + rows.length) : base + rows.length;
    way.long(count * HIGH);
    status.textContent = t(!more && base === 0 ? "rows.all" : whole() ? "rows.about" : "rows", { count });
    if (answer.damaged) status.append(". ", t("list.damaged"));
    draw();
    selected.draw();
  };
  const load = async () => {
    if (busy) return;
    busy = true;
    try {
      while (!signal.aborted && short()) await further();
    } finally {
      busy = false;
    }
  };
  /** @param {Promise<unknown>} promise */
  const quietly = (promise) => promise.catch((error) => signal.aborted || (status.textContent = error.message));
  const take = () => {
    many = false;
    begin(0);
    box.scrollTop = 0;
    way.moved();
    quietly(load());
  };
  const choose = () => {
    selected.clear();
    put(space);
    take();
    selected.draw();
  };
  const controls = choices(list, now, choose, signal);
  put(
    main,
    head(t("page.feed"), status),
    el("div", { class: "long" }, controls, stages(now), typed_filter(now), all_tags(), selected.node),
    el("div", { class: "split" }, el("div", {}, headings(controls), box), detail),
  );
  const scrolled = () => {
    way.moved();
    draw();
    quietly(load());
  };
  box.addEventListener("scroll", scrolled, { passive: true });
  addEventListener("resize", draw, { signal });
  signal.addEventListener("abort", () => running.abort());
  await load();

  // What is new waits above until it is wanted: nothing moves below the reader's eyes.
  const watch = async () => {
    /** @type {{cursor: number}[]} */
    let news = (await ask("newest", { filter: now.filter, after: newest, limit: MANY }, signal)).objects;
    if (news.length > 0 && narrows(now))
      news = (await listed(list, { ...now, sort: "" }, { filter: now.filter, limit: MANY }, signal)).rows;
    const count = news.filter((each) => each.cursor > newest).length;
    many = count === MANY; // there is nothing more to tell until somebody wants to see them
    if (count > 0) pill(many ? t("news.many") : t("news", { count }), take);
  };
  const timer = setInterval(() => document.hidden || many || quietly(watch()), 5000);
  signal.addEventListener("abort", () => clearInterval(timer));
}
