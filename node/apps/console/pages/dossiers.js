// Dossiers: reports, actors, campaigns, malware and techniques, sorted and filtered as the address says.
import { choices, chosen, listed, narrows } from "./choices.js";
import { button } from "./forms.js";
import { selection } from "./selection.js";
import { address, el, empty, head, problem, put, sure } from "./show.js";
import { item, merged } from "./subjects.js";
import { t } from "./words.js";

const classes = ["report", "actor", "campaign", "malware", "technique", "other"];
const sorts = ["-arrived", "arrived", "-date", "date", "name", "-name", "author", "-author", "-label", "label"];

/** @param {Page} page */
export async function show({ main, fields, signal }) {
  const kind = classes.includes(fields.class) ? fields.class : classes[0],
    /** @type {import("./choices.js").List & {request: "dossier sorted"}} */
    list = { page: "dossiers", request: "dossier sorted", always: { kind }, sorts, utc: true };
  const now = { class: kind, words: fields.words || "", ...chosen(list, fields) };
  const tabs = el("div", { "class": "switch", "role": "group", "aria-label": t("kind") }),
    place = el("div", { class: "long" }),
    status = el("p", { class: "quiet", role: "status" });
  let /** @type {SubjectRow[]} */ rows = [],
    running = new AbortController();
  // Sorted by author or label, each agency's row stands at its own place.
  const shown = () => merged(rows, /author|label/.test(now.sort));
  const selected = selection("dossiers", () => [...new Set(shown().map((row) => row.id))], place);
  const none = () =>
    now.words && !narrows(now)
      ? empty(t("dossiers.unnamed"), el("a", { href: address("search", { value: now.words }) }, t("search.names")))
      : narrows(now)
        ? empty(t("list.none"))
        : empty(t("dossiers.none"), t("dossiers.none.next"));
  const load = async (/** @type {Fields} */ more) => {
    const own = running,
      known = shown().length;
    const answer = await listed(list, now, more, own.signal, (text) => (status.textContent = text));
    if (own.signal.aborted) return;
    rows.push(...answer.rows);
    const items = shown().map((row) => item(row, selected.box(row.id, row.title), now.sort.endsWith("date") || now.from || now.to));
    put(
      place,
      rows.length > 0 ? el("ul", { class: "plain subjects ticked" }, items) : none(),
      answer.more && button(t("list.more"), () => load(sure(answer.more))),
    );
    status.textContent = answer.damaged ? t("list.damaged") : "";
    selected.draw();
    if (known > 0) place.querySelectorAll("a")[known]?.focus();
  };
  const begin = () => {
    running.abort();
    running = new AbortController();
    rows = [];
    selected.clear();
    const tab = (/** @type {string} */ name) =>
      el(
        "a",
        { "href": address("dossiers", { ...now, class: name }), "aria-current": name === kind && "true" },
        t("section." + name),
      );
    put(tabs, classes.map(tab));
    return load({ words: now.words }).catch((error) => error.name === "AbortError" || put(place, problem(error)));
  };
  signal.addEventListener("abort", () => running.abort());
  const words = el("input", {
    "type": "search",
    "value": now.words,
    "aria-label": t("dossiers.words"),
    "placeholder": t("dossiers.words"),
  });
  const onsubmit = (/** @type {Event} */ event) => {
    event.preventDefault();
    location.hash = address("dossiers", { ...now, words: words.value.trim() });
  };
  put(
    main,
    head(t("page.dossiers"), status),
    el("div", { class: "tools" }, tabs, el("form", { class: "filter", onsubmit }, words, el("button", {}, t("filter")))),
    el("div", { class: "long" }, choices(list, now, begin, signal), selected.node, place),
  );
  await begin();
}
