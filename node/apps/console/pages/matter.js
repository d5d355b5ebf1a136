// matter: something that waits for a person, with its text and its buttons.
import { cause } from "./causes.js";
import { markdown } from "./markdown.js";
import { badge, deadline, el, foreign, icon, person, tlp, when } from "./show.js";
import { slots } from "./slots.js";
import { joined } from "./terms.js";
import { sentence, t, t_or } from "./words.js";

/**
 * A row of api/matters; or a page's own row, with `said` for its cause and a `link` for its buttons.
 * @typedef {Partial<Omit<Matter, "tlp" | "kind">> & {id: string, kind: string, tlp: string, said?: Content, link?: Content}}
 * Waiting
 */

const LONG = 160; // characters from which a cause is a paragraph, and no heading

/** @param {Waiting} each @param {Page} page */
export function matter(each, page) {
  const buttons = el("div", { class: "buttons" }, each.link ?? slots.matter?.(/** @type {Matter} */ (each), page)),
    seen = each.acknowledged_by,
    immediate = each.kind === "request" && each.values?.at(-1) === "immediate";
  const notes = [
    each.subject !== "act" && t_or("matter." + each.kind, each.kind),
    each.deadline ? el("strong", {}, sentence("due", { when: deadline(each.deadline) })) : each.since && when(each.since),
    seen && [sentence("matter.acknowledged", { name: person(seen) }), each.note && [": ", foreign(each.note, 200)]],
  ];
  return el(
    "li",
    {
      class: "matter" + (seen ? " seen" : each.urgent ? " urgent" : each.due ? " due" : ""),
      "data-key": each.id + (seen ? "!" : ""),
    },
    el(
      "p",
      { class: (each.cause ?? "").length > LONG ? null : "cause" },
      each.urgent && !seen && icon("alerts"),
      each.said ?? cause(/** @type {Matter} */ (each)),
    ),
    each.text && el("blockquote", {}, each.text.length > 400 ? foreign(each.text, 400) : markdown(each.text)),
    el(
      "p",
      { class: "quiet" },
      each.tlp.startsWith("TLP:") && each.tlp !== "TLP:NONE" && [tlp(each.tlp), " "],
      each.urgent && !seen && [badge(t(immediate ? "request.pressing.immediate" : "matter.urgent"), "bad"), " "],
      joined(notes.filter(Boolean), " · "),
    ),
    buttons,
  );
}
