// object: one object as it stands in a list of results, with the way to "why may X read this".
import { ask, asker } from "./ask.js";
import { command, el, foreign, problem, tlp, when } from "./show.js";
import { t } from "./words.js";

// What a pattern is about, where it has no name: the values in it.
export const quoted = (pattern) =>
  [...String(pattern || "").matchAll(/'((?:[^'\\]|\\.)*)'/g)].map((match) => match[1].replace(/\\(.)/g, "$1"));
export const values = (pattern) => [...new Set(quoted(pattern))].join(", ");
export const title = (object) =>
  object.name || object.value || values(object.pattern) || object.pattern || object.abstract || object.id;
const address = (object) => "#search?value=" + encodeURIComponent(object.id);

function why(id, agency) {
  const place = el("div", { class: "why" }, t("wait"));
  ask("why", { id, to: agency })
    .then((told) =>
      place.replaceChildren(
        ...told.decisions.map((each) =>
          el(
            "div",
            {},
            el("p", {}, el("strong", {}, each.allow ? t("may") : t("may.not")), " – ", foreign(each.reason)),
            el("p", { class: "quiet" }, t("rule"), " ", el("code", {}, each.rule)),
            el(
              "dl",
              { class: "inputs" },
              each.inputs.map((input) => el("div", {}, el("dt", {}, input.name), el("dd", {}, foreign(input.value)))),
            ),
          ),
        ),
        el("p", { class: "quiet" }, el("code", {}, command("why", id, agency))),
      ),
    )
    .catch((error) => place.replaceChildren(problem(error)));
  return place;
}

function readers(id) {
  const place = el("div", { class: "readers" }, t("wait"));
  const row = (each) => {
    const detail = el(
      "details",
      { class: "reader" },
      el(
        "summary",
        {},
        el(
          "span",
          { class: each.allow ? "yes" : "no" },
          each.rule === "author" ? t("its.author") : each.allow ? t("yes") : t("no"),
        ),
        foreign(each.agency, 80),
        el("span", { class: "quiet" }, foreign(each.reason, 160)),
      ),
    );
    detail.addEventListener("toggle", () => detail.open && detail.children.length === 1 && detail.append(why(id, each.agency)));
    return detail;
  };
  ask("readers", { id })
    .then((told) =>
      place.replaceChildren(
        ...told.decisions.map((each) =>
          el(
            "div",
            {},
            told.decisions.length > 1 ? el("p", {}, t("version.of"), " ", foreign(each.author, 80)) : null,
            each.readers.length === 0
              ? t("nobody.pinned")
              : each.readers.sort((a, b) => a.allow - b.allow || a.agency.localeCompare(b.agency)).map(row),
          ),
        ),
      ),
    )
    .catch((error) => place.replaceChildren(problem(error)));
  return place;
}

const fact = (name, content) => (content ? el("div", {}, el("dt", {}, name), el("dd", {}, content)) : null);

function sightings(told) {
  if (!told) return null;
  const names = (told.by || told.agencies_named || []).map((each) => each.agency).filter(Boolean);
  const counts = ["seen", "false_positive", "expired"]
    .filter((each) => told[each] > 0)
    .map((each) => t("sighting." + each, { count: told[each] }));
  return counts.length > 0 ? [counts.join(", "), names.length > 0 ? [" (", foreign(names.join(", ")), ")"] : ""] : null;
}

export function object(answer, open = false) {
  const said = answer.object,
    labels = [...(said.indicator_types || []), ...(said.malware_types || []), ...(said.labels || [])];
  const body = el(
    "div",
    { class: "body" },
    answer.problem ? el("p", { class: "problem" }, foreign(answer.problem)) : null,
    said.description ? el("p", {}, foreign(said.description)) : null,
    el(
      "dl",
      {},
      fact(t("pattern"), said.pattern ? el("span", { class: "value" }, foreign(said.pattern)) : null),
      fact(t("labels"), labels.length ? foreign(labels.join(", ")) : null),
      fact(t("modified"), when(said.modified || said.created)),
      fact(t("valid.until"), said.valid_until ? when(said.valid_until) : null),
      fact(t("sightings"), sightings(answer.sightings)),
      fact(
        t("conditions"),
        answer.conditions
          ? foreign(
              typeof answer.conditions === "string"
                ? answer.conditions
                : Object.entries(answer.conditions)
                    .map(([key, value]) => key + ": " + (typeof value === "object" ? JSON.stringify(value) : value))
                    .join(", "),
            )
          : null,
      ),
      fact(t("passed.on"), answer.via ? foreign(answer.via) : null),
      fact(t("id"), el("a", { class: "value", href: address(said) }, foreign(said.id))),
    ),
  );
  if (asker.role !== "reader") {
    const who = el("details", { class: "who-reads" }, el("summary", {}, t("who.reads")));
    who.addEventListener("toggle", () => who.open && who.children.length === 1 && who.append(readers(said.id)));
    body.append(who);
  }
  return el(
    "article",
    { class: "object", "data-key": answer.cursor },
    el("h3", {}, el("span", { class: said.name ? "" : "value" }, foreign(title(said), 240))),
    el(
      "p",
      { class: "meta" },
      tlp(answer.tlp),
      " ",
      el("strong", {}, foreign(answer.author, 80)),
      " · ",
      foreign(said.type, 60),
      " · ",
      when(answer.arrived),
    ),
    body,
  );
}
