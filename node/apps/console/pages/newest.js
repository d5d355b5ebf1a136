// newest: a list of the newest objects that match a filter, which looks further on request.
import { ask } from "./ask.js";
import { button, progress } from "./forms.js";
import { el, problem, put } from "./show.js";
import { t } from "./words.js";

const PAGE = 50;

/** A text as a value of the filter language. @param {string} text */
export const filter_text = (text) => '"' + text.replace(/["\\]/g, "\\$&") + '"';

/**
 * The node reads the store in steps, so the list grows until it has a page of objects.
 * @param {string} filter
 * @param {AbortSignal} signal
 * @param {(objects: Stored[], all: boolean) => Content} draw `all`: the whole store was searched
 */
export function newest(filter, signal, draw) {
  const /** @type {Stored[]} */ objects = [],
    list = el("div", {}),
    foot = el("div", { class: "buttons" });
  let before = 0;
  const further = async () => {
    const bar = progress(t("act.looking"), signal),
      wanted = objects.length + PAGE;
    let all = false;
    put(foot, bar.node);
    try {
      while (!all && objects.length < wanted) {
        const answer = await ask("newest", { filter, before, limit: wanted - objects.length }, bar.signal);
        objects.push(...answer.objects);
        before = answer.before;
        all = before === 0;
        if (all || answer.objects.length > 0) put(list, draw(objects, all));
      }
    } catch (thrown) {
      const error = /** @type {Failure} */ (thrown);
      if (error.name !== "AbortError") return put(foot, problem(error), button(t("again"), further));
    }
    put(foot, all ? null : button(t("act.older"), further));
  };
  further();
  return el("div", { class: "column tight-gap" }, list, foot);
}
