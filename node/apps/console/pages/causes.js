// causes: a matter's sentence in the user's language. The node sends the sentence's id and values, and the command line's sentence.
// In the text cause.ID, {2} is the second value: the conversions of matter_cause's format count first, then each matter_value.
// {2:day}, {2:by} and {2:en} show it as `kinds` says; {2:request.kind} as the text "request.kind.VALUE".
import { date, el, foreign, person, sure } from "./show.js";
import { has, t } from "./words.js";

/** @param {string} text */
const as_it_is = (text) => foreign(text, 400);
/** @param {string} text */
const english = (text) => el("span", { lang: "en" }, as_it_is(text));

/** @type {Record<string, (value: string) => Content>} */
const kinds = {
  day: (days) => date(Number(days) * 86400e3), // since 1970
  by: person,
  en: english, // a technical detail that the node has only in English
};

function shown(value = "", kind = "") {
  if (kind in kinds) return kinds[kind](value);
  return has(kind + "." + value) ? t(kind + "." + value) : as_it_is(value);
}

/** @param {{cause: string, cause_id?: string, values?: string[]}} matter a row of api/matters */
export function cause({ cause, cause_id, values }) {
  if (!has("cause." + cause_id)) return english(cause);
  return t("cause." + cause_id)
    .split(/\{([^}]+)\}/)
    .map((piece, at) => {
      const [number, kind] = piece.split(":");
      return at % 2 === 0 ? piece : shown(sure(values)[Number(number) - 1], kind);
    });
}
