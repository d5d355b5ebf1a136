// Quarantine: one table of what waits for a decision before it may block. The field `entry` puts one entry first.
import { may, request, told } from "./act.js";
import { button, check, choice, dialog, field, progress, toast } from "./forms.js";
import { address, badge, el, empty, foreign, head, line, plain, problem, put, style, when } from "./show.js";
import { cut, joined, long_table, patiently } from "./terms.js";
import { sentence, t, t_or } from "./words.js";

await Promise.all([style("act.css"), style("agency.css")]);

const VALUES_SHOWN = 1000;

/** @param {HeldEntry} entry @param {string[]} values */
function values_list(entry, values) {
  const list = el("ul", { class: "plain held-values", tabindex: "0", "aria-label": t("held.values", { count: values.length }) }),
    rest = el("p", { class: "quiet" });
  const draw = (/** @type {string} */ part) => {
    const matching = values.filter((value) => value.includes(part));
    /** @param {string} value */
    const item = (value) => el("li", {}, el("a", { class: "value", href: address("search", { value }) }, line(value)));
    put(list, matching.slice(0, VALUES_SHOWN).map(item));
    put(rest, matching.length > VALUES_SHOWN && t("held.more", { count: matching.length - VALUES_SHOWN }));
  };
  const download = () => {
    const href = URL.createObjectURL(new Blob([values.join("\n") + "\n"], { type: "text/plain" }));
    el("a", { href, download: `quarantine-${entry.entry}.txt` }).click();
    setTimeout(() => URL.revokeObjectURL(href), 60000);
  };
  const oninput = (/** @type {FieldEvent} */ event) => draw(event.target.value.trim());
  const find = el("input", { type: "search", "aria-label": t("held.find"), placeholder: t("held.find"), oninput });
  const count = el("strong", {}, t("held.values", { count: values.length }));
  draw("");
  return [
    el("div", { class: "buttons" }, count, values.length > 12 && [find, button(t("held.download"), download, "link")]),
    list,
    rest,
  ];
}

/** @param {HeldEntry} entry @param {HTMLElement} place @param {AbortSignal} signal */
async function values_load(entry, place, signal) {
  const bar = progress(t("act.looking"), signal),
    /** @type {string[]} */
    values = [];
  put(place, bar.node);
  try {
    for (let after = 0, objects = 0, more = true; more; more = after !== 0) {
      const answer = await told("held values", { number: entry.entry, after }, bar.signal);
      for (const object of answer.objects) values.push(...object.values);
      bar.step((objects += answer.objects.length), entry.objects);
      after = answer.cursor;
    }
    put(place, values_list(entry, [...new Set(values)]));
  } catch (thrown) {
    const error = /** @type {Failure} */ (thrown);
    put(
      place,
      error.name !== "AbortError" && problem(error),
      el(
        "p",
        {},
        button(t("held.show"), () => values_load(entry, place, signal)),
      ),
    );
  }
}

/** @param {HeldEntry} entry */
const why = (entry) =>
  entry.list ? sentence("held.by.list", { list: foreign(entry.list, 64) }) : t_or("held.why." + entry.reason, entry.reason);

// An entry has one flagged value, or else all that a partner sent in some time.
/** @param {HeldEntry} entry @param {boolean} opened @param {AbortSignal} signal */
function content(entry, opened, signal) {
  if (entry.value) return el("a", { class: "value", href: address("search", { value: entry.value }) }, cut(entry.value, 120));
  const place = el("div", { class: "fields" }),
    count = t(entry.counted ? "found" : "found.least", { count: entry.objects }),
    node = el("details", { open: opened }, el("summary", {}, count), place);
  node.addEventListener("toggle", () => values_load(entry, place, signal), { once: true });
  return node;
}

// Each entry is a decision of its own in the ledger. Those that the node refuses stay, and are counted.
/** @param {string} verb @param {HeldEntry[]} entries @param {Page} page */
async function decide(verb, entries, page) {
  const objects = entries.reduce((sum, entry) => sum + entry.objects, 0),
    place = el("div", {}),
    /** @type {Failure[]} */
    refusals = [];
  const submit = async () => {
    const bar = progress(t("held.deciding"), page.signal);
    put(place, bar.node);
    for (const [at, entry] of entries.entries()) {
      if (bar.signal.aborted || !place.isConnected) break;
      await patiently(() => request("held " + verb, { number: entry.entry })).catch((error) => refusals.push(error));
      bar.step(at + 1, entries.length);
    }
  };
  const names = entries.slice(0, 5).map((entry) => foreign(entry.value || entry.from, 80));
  const fields = [
    el("p", {}, el("strong", {}, t("found", { count: objects })), ": ", joined(names), entries.length > 5 && " …"),
    el("p", {}, t(`held.${verb}.note`)),
    place,
  ];
  await dialog(t("held." + verb), fields, t("held." + verb), submit);
  if (!place.hasChildNodes()) return;
  if (refusals.length > 0) toast(new Error(t("held.refused", { count: refusals.length }) + " " + refusals[0].message));
  else toast(t(verb === "undo" ? "held.undo.note" : "held.done"));
  await page.reload();
}

/** @param {HeldEntry[]} entries @param {Values} fields @param {() => void} changed */
function sieve(entries, fields, changed) {
  const any = ["", t("held.any")],
    among = (/** @type {"state" | "from" | "list"} */ key) =>
      [...new Set(entries.map((entry) => entry[key]).filter(Boolean))].sort();
  const states = among("state").map((state) => [state, t_or("held.state." + state, state)]),
    first = entries.find((entry) => String(entry.entry) === fields.entry)?.state ?? "waits";
  const node = el(
    "form",
    { class: "sieve", oninput: changed, onsubmit: (event) => event.preventDefault() },
    field(t("held.contains"), { name: "part", type: "search", autocomplete: "off", spellcheck: "false" }),
    choice(t("source"), "from", [any, ...among("from").map((name) => [name, plain(name, 60)])]),
    choice(t("held.list"), "list", [any, ...among("list").map((name) => [name, plain(name, 60)])]),
    choice(t("state"), "state", [any, ...states], first),
  );
  const fits = () => {
    const { part, ...exact } = Object.fromEntries(new FormData(node)),
      wanted = String(part).trim().toLowerCase();
    return entries.filter(
      (entry) =>
        entry.value.toLowerCase().includes(wanted) &&
        Object.entries(exact).every(([key, value]) => !value || entry[/** @type {"state" | "from" | "list"} */ (key)] === value),
    );
  };
  return { node, fits };
}

/** @param {HeldEntry[]} entries @param {Page} page */
function listing(entries, page) {
  const place = el("div", { class: "held" }),
    buttons = el("div", { class: "buttons" }),
    /** @type {Set<HeldEntry>} */
    chosen = new Set(),
    filter = sieve(entries, page.fields, () => draw());
  const waiting = entries.filter((entry) => entry.state === "waits"),
    opened = (/** @type {HeldEntry} */ entry) =>
      String(entry.entry) === page.fields.entry || (waiting.length === 1 && entry === waiting[0]);
  // The buttons decide on what is ticked, or else on all that the filter shows.
  const offer = () => {
    const shown = filter.fits(),
      ticked = shown.filter((entry) => chosen.has(entry));
    const one = (/** @type {string} */ verb, kind = "") => {
      const some = (ticked.length > 0 ? ticked : shown).filter((entry) => (entry.state === "waits") !== (verb === "undo")),
        which = t(ticked.length > 0 ? "held.ticked" : "held.shown", { count: some.length });
      return some.length > 0 && button([t("held." + verb), " ", which], () => decide(verb, some, page), kind);
    };
    put(buttons, may("decide") && [one("release", ticked.length > 0 ? "main" : ""), one("refuse"), one("undo")]);
  };
  const box = (/** @type {HeldEntry} */ entry) =>
    check(el("span", { class: "unseen" }, t("held.tick"), " ", foreign(entry.value || entry.from, 60)), {
      checked: chosen.has(entry),
      onchange: (event) => {
        chosen[event.target.checked ? "add" : "delete"](entry);
        offer();
      },
    });
  /** @param {HeldEntry} entry */
  const state = (entry) => badge(t_or("held.state." + entry.state, entry.state), entry.state === "waits" ? "warn" : "");
  /** @type {Columns<HeldEntry>} */
  const columns = [
    {
      head: t("held.what"),
      cell: (entry) => el("div", { class: "chosen" }, may("decide") && box(entry), content(entry, opened(entry), page.signal)),
    },
    { head: t("source"), cell: (entry) => foreign(entry.from, 80), class: "party" },
    { head: t("act.reason"), cell: why, class: "party" },
    { head: t("state"), cell: state, class: "tight" },
    { head: t("time"), cell: (entry) => when(entry.since), class: "tight" },
  ];
  const draw = () => {
    const shown = filter.fits();
    put(place, shown.length > 0 ? long_table(t("page.quarantine"), columns, shown, 100) : empty(t("held.no.match")));
    offer();
  };
  draw();
  return [el("p", { class: "quiet" }, t("held.note")), filter.node, buttons, place];
}

/** @param {Page} page */
export async function show(page) {
  /** @type {HeldEntry[]} */
  const entries = [];
  for (let number = 0, more = true; more;) {
    const { documents, done } = await request("held list", { number }, page.signal);
    entries.push(...documents);
    [number, more] = [done[0], Boolean(done[1])];
  }
  const chosen = (/** @type {HeldEntry} */ entry) => String(entry.entry) === page.fields.entry;
  const rank = (/** @type {HeldEntry} */ entry) => (chosen(entry) ? 0 : entry.state === "waits" ? 1 : 2);
  entries.sort((one, other) => rank(one) - rank(other) || other.entry - one.entry);
  put(
    page.main,
    head(t("page.quarantine")),
    entries.length === 0 ? empty(t("held.none"), t("held.none.next")) : listing(entries, page),
  );
}
