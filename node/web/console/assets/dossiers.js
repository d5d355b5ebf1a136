// Dossiers: reports, actors, campaigns, malware and techniques, the newest first, or those with some words in their names.
import { address, el, empty, head, put } from "./show.js";
import { subject_list, subjects } from "./subjects.js";
import { t } from "./words.js";

const classes = ["report", "actor", "campaign", "malware", "technique", "other"];

/** @param {import("./app.js").Page} page */
export async function show({ main, fields, signal }) {
  const asked = { class: classes.includes(fields.class) ? fields.class : classes[0], words: fields.words || "" };
  const answer = await subjects(asked, signal);
  const tab = (name) =>
    el(
      "a",
      { href: address("dossiers", { ...asked, class: name }), "aria-current": name === asked.class && "true" },
      t("section." + name),
    );
  const words = el("input", {
    type: "search",
    value: asked.words,
    "aria-label": t("dossiers.words"),
    placeholder: t("dossiers.words"),
  });
  const form = el("form", { class: "filter" }, words, el("button", {}, t("filter")));
  form.addEventListener("submit", (event) => {
    event.preventDefault();
    location.hash = address("dossiers", { ...asked, words: words.value.trim() });
  });
  const none = asked.words
    ? empty(t("dossiers.unnamed"), el("a", { href: address("search", { value: asked.words }) }, t("search.names")))
    : empty(t("dossiers.none"), t("dossiers.none.next"));
  put(
    main,
    head(t("page.dossiers")),
    el("div", { class: "tools" }, el("div", { class: "switch", role: "group", "aria-label": t("kind") }, classes.map(tab)), form),
    answer.subjects.length > 0 ? subject_list(answer, asked, signal) : none,
  );
}
