// Feed: what comes, the newest first, with the filter language of `comity feed`. Only the rows in sight are in the page.
import { ask } from "./ask.js";
import { object } from "./object.js";
import { el, empty, line, problem, style, tlp, when } from "./show.js";
import { title_of, type_name } from "./terms.js";
import { t } from "./words.js";

await style("feed.css");

const HIGH = 36; // of a row, as feed.css has it
const HIGHEST = 30000000; // pixels of the list: browsers draw nothing beyond 33 millions
const MANY = 50; // new ones that are told one by one

// What a row needs.
const slim = ({ cursor, author, tlp: label, arrived, title, object: said }) => ({
  cursor,
  author,
  label,
  arrived,
  type: String(said.type),
  id: said.id,
  title: title_of({ title, object: said }),
});

const headings = () =>
  el(
    "p",
    { class: "headings", "aria-hidden": "true" },
    ["time", "feed.label", "name", "kind", "agency"].map((key) => el("span", {}, t(key))),
  );

// How deep in a list of any length somebody has scrolled, in pixels. A browser's scrollbar ends at HIGHEST: drawn far it leads to
// its part of the list, and short ways are as long as they are.
function scroller(box, space) {
  let top = 0,
    last = 0,
    high = 0;
  const deepest = () => Math.max(0, high - box.clientHeight),
    range = () => Math.max(1, box.scrollHeight - box.clientHeight);
  return {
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
    place: (pixels) => pixels - top + last + "px",
  };
}

export async function show(page) {
  const { main, fields, signal, pill } = page;
  const filter = fields.filter || "";
  // `rows` are those from number `base` on. Without a filter the list is about as long as the newest one's cursor says, so that the
  // scrollbar leads anywhere.
  let rows = [],
    base = 0,
    total = 0,
    newest = 0,
    before = 0,
    all = false,
    busy = false;
  const entry = el("input", {
    name: "filter",
    value: filter,
    "aria-label": t("filter"),
    placeholder: "kind = domain and tlp <= green",
    spellcheck: "false",
    autocapitalize: "none",
    class: "value",
  });
  const form = el("form", { class: "filter" }, entry, el("button", {}, t("filter")));
  form.addEventListener("submit", (event) => {
    event.preventDefault();
    location.hash = entry.value.trim() ? "#feed?filter=" + encodeURIComponent(entry.value.trim()) : "#feed";
  });
  const status = el("p", { class: "quiet", role: "status" }),
    space = el("ol", { class: "rows" }),
    box = el("div", { class: "scroll", tabindex: "0", role: "region", "aria-label": t("page.feed") }, space),
    detail = el("div", { class: "detail" }, el("p", { class: "empty wide" }, t("choose")));
  const way = scroller(box, space),
    seen = () => Math.ceil(box.clientHeight / HIGH);
  main.replaceChildren(
    el("div", { class: "head" }, el("h1", { tabindex: "-1" }, t("page.feed")), status),
    form,
    el("div", { class: "split" }, el("div", {}, headings(), box), detail),
  );

  const open = async (row) => {
    for (const each of space.children) each.classList.toggle("chosen", each.getAttribute("data-key") === String(row.cursor));
    const answer = await ask("search", { value: row.id }, signal);
    detail.replaceChildren(...answer.objects.map((each) => object(each, page)));
    if (matchMedia("(max-width: 900px)").matches) detail.scrollIntoView({ behavior: "smooth" });
  };
  const draw = () => {
    const first = Math.max(0, Math.floor(way.top() / HIGH) - 10 - base),
      last = Math.max(0, Math.floor(way.top() / HIGH) + seen() + 10 - base);
    const drawn = /** @type {HTMLElement[]} */ ([...space.children]),
      kept = new Map(drawn.map((each) => [each.dataset.key, each]));
    const wanted = rows.slice(first, last).map((row, at) => {
      const node =
        kept.get(String(row.cursor)) ||
        el(
          "li",
          { "data-key": row.cursor },
          el(
            "button",
            { type: "button", onclick: () => open(row).catch((error) => detail.replaceChildren(problem(error))) },
            el("span", { class: "time" }, when(row.arrived)),
            tlp(row.label),
            line(row.title),
            el("span", { class: "quiet wide" }, line(type_name(row.type))),
            el("span", { class: "quiet" }, line(row.author)),
          ),
        );
      node.style.top = way.place((base + first + at) * HIGH);
      return node;
    });
    for (const node of kept.values()) if (!wanted.includes(node)) node.remove();
    wanted.forEach((node, at) => space.children[at] !== node && space.insertBefore(node, space.children[at] || null));
  };

  const begin = (from) => {
    ((rows = []), (base = from), (all = false), (before = from === 0 ? 0 : Math.max(1, newest - from + 1)));
  };
  // Are there too few rows for what is in sight? Somewhere else they begin anew.
  const short = () => {
    const first = Math.floor(way.top() / HIGH);
    if (first < base || (first > base + rows.length && !all)) begin(Math.max(0, first - 3 * seen()));
    return !all && first + 3 * seen() > base + rows.length;
  };
  const load = async () => {
    if (busy) return;
    busy = true;
    try {
      while (short()) {
        const into = rows,
          answer = await ask("newest", { filter, before, limit: 200 }, signal);
        if (into !== rows) continue; // they began anew meanwhile
        if (base === 0 && rows.length === 0) newest = answer.objects[0]?.cursor || 0;
        ((before = answer.before), (all = before === 0));
        rows.push(...answer.objects.map(slim));
        total = all || filter ? base + rows.length : Math.max(newest, base + rows.length);
        way.long(total * HIGH);
        status.textContent = t(all && base === 0 ? "rows.all" : filter ? "rows" : "rows.about", { count: total });
        if (all && total === 0) space.replaceChildren(el("li", {}, empty(t("nothing.found"))));
        else draw();
      }
    } finally {
      busy = false;
    }
  };
  const quietly = (promise) => promise.catch((error) => signal.aborted || (status.textContent = error.message));
  box.addEventListener(
    "scroll",
    () => {
      way.moved();
      draw();
      quietly(load());
    },
    { passive: true },
  );
  addEventListener("resize", draw, { signal });
  await load();

  // What is new waits above until it is wanted: nothing moves below the reader's eyes.
  let many = false;
  const take = () => {
    many = false;
    begin(0);
    box.scrollTop = 0;
    way.moved();
    quietly(load());
  };
  const watch = async () => {
    const { objects } = await ask("newest", { filter, after: newest, limit: MANY }, signal);
    many = objects.length === MANY; // there is nothing more to tell until somebody wants to see them
    if (objects.length > 0) pill(many ? t("news.many") : t("news", { count: objects.length }), take);
  };
  const timer = setInterval(() => document.hidden || many || quietly(watch()), 5000);
  signal.addEventListener("abort", () => clearInterval(timer));
}
