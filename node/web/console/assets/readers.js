// readers: whether each partner may read an object, and why.
import { ask } from "./ask.js";
import { command, el, foreign, problem } from "./show.js";
import { t } from "./words.js";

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

/** @param {import("./slots.js").Shown} object @param {import("./app.js").Page} page */
export function who_reads({ id }, { user }) {
  if (user.role === "reader") return null;
  const who = el("details", { class: "who-reads" }, el("summary", {}, t("who.reads")));
  who.addEventListener("toggle", () => who.open && who.children.length === 1 && who.append(readers(id)));
  return who;
}
