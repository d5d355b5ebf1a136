// agency: what the pages about the agency's own people, tools and partners have in common.
import { ask, asker } from "./ask.js";
import { choice } from "./forms.js";
import { copier, el, foreign, style, sure, svg } from "./show.js";
import { has, t } from "./words.js";

await style("agency.css");

/** In the order of enum tlp, which begins at 1. */
export const labels = ["TLP:CLEAR", "TLP:GREEN", "TLP:AMBER", "TLP:AMBER+STRICT"];

/** A choice among the labels up to the user's own. @param {string} text @param {string} chosen @param {string} [note] */
export function label_choice(text, chosen, note = undefined) {
  const own = labels.slice(0, labels.indexOf(sure(asker.user).label) + 1),
    options = own.map((each) => [each, each]);
  return choice(text, "label", options, own.includes(chosen) ? chosen : own.at(-1), note);
}

/** The properties of a field for the name of a user, token, partner or group. */
export const name_props = { pattern: "[A-Za-z0-9._\\-]{1,64}", autocomplete: "off", autocapitalize: "none", spellcheck: "false" };

/**
 * Gives a refusal the words PREFIX.CODE, for one code means different things in different forms. Without such words, the text
 * for its id is shown.
 * @template Result
 * @param {string} prefix @param {Promise<Result>} work @returns {Promise<Result>}
 */
export const explained = (prefix, work) =>
  work.catch((error) => {
    const key = prefix + "." + error.code;
    error.reason = error.code;
    if (has(key)) error.message = t(key, { count: error.values?.seconds, text: error.values?.why ?? error.message });
    else if (error.id === "general.denied") error.message = t("agency.denied", { text: sure(error.answer).said });
    else if (!["ERR_DENIED", "ERR_EXPIRED"].includes(error.code ?? "")) throw error;
    error.code = "";
    throw error;
  });

/** The groups in a user's or token's collections. @param {string} [collections] undefined: the asker may not know them */
export function groups_of(collections) {
  if (collections === undefined) return t("agency.groups.others");
  const names = group_names(collections);
  return collections === "*" ? t("agency.groups.all") : names.length > 0 ? foreign(names.join(", ")) : t("agency.groups.none");
}

/** @param {string} collections */
export const group_names = (collections) =>
  collections
    .split(",")
    .filter((each) => each.startsWith("group:"))
    .map((each) => each.slice(6));

/** A text to be copied to somewhere else. @param {string} name @param {string} text */
export const handover = (name, text) =>
  el("div", { class: "handover" }, el("div", {}, el("strong", {}, name), copier(text)), el("pre", {}, text));

/** The end of a day that a date field names, in milliseconds; 0 for an empty field. @param {string} day */
export const day_end = (day) => (day ? +new Date(day + "T23:59:59.999") + 1 : 0);

/** A QR code. @param {string} text @param {string} name */
export async function qr(text, name) {
  const rows = await ask("qr", { text }),
    size = rows.length + 8;
  const dark = rows.flatMap((row, y) =>
    [...row.matchAll(/1+/g)].map((run) => `M${run.index + 4} ${y + 4}h${run[0].length}v1H${run.index + 4}z`),
  );
  return svg(
    "svg",
    { class: "qr", viewBox: `0 0 ${size} ${size}`, role: "img", "aria-label": name },
    svg("path", { d: dark.join("") }),
  );
}

/** Repeats a request while the node is busy with it, or with somebody else's. @param {string} name @param {Fields} fields */
export async function patient(name, fields, tries = 8) {
  for (; ; tries--) {
    try {
      return await ask(name, fields);
    } catch (thrown) {
      const error = /** @type {Failure} */ (thrown);
      if (error.code !== "ERR_BUSY" || tries === 0) throw error;
      await new Promise((done) => setTimeout(done, 200 + 400 * Math.random()));
    }
  }
}
