// causes: a matter's sentence in the user's language. The node sends it in English, and beside it the sentence's id and values.
// In a sentence of causes.de.js, {2} is the second value: the format's conversions count first, then each matter_value.
// {2:day}, {2:by}, {2:often} and {2:en} show it as `kinds` says; {2:request.kind} as the word "request.kind.VALUE".
import "./matter_deeds.words.js";
import "./requests.words.js";
import { often, sentences } from "./causes.de.js";
import { date, el, foreign, person } from "./show.js";
import { has, language, sentence, t } from "./words.js";

// The node puts a command between backticks.
const with_commands = (text, draw) =>
  text.split(/`(comity [^`]*)`/).map((piece, at) => (at % 2 === 0 ? draw(piece) : el("code", {}, draw(piece))));
const as_it_is = (text) => foreign(text, 400);
const english = (text) => el("span", { lang: "en" }, with_commands(text, as_it_is));

const kinds = {
  day: (days) => date(Number(days) * 86400e3), // since 1970
  by: person,
  often: (step) => often[step],
  en: english, // a technical detail that the node has only in English
};

function shown(value = "", kind = "") {
  if (kind in kinds) return kinds[kind](value);
  return has(kind + "." + value) ? t(kind + "." + value) : as_it_is(value);
}

/** @param {{cause: string, cause_id?: string, values?: string[]}} matter a row of api/matters */
export function cause({ cause, cause_id, values }) {
  if (language === "en" && cause_id === "act.waits") return [person(values[0]), english(cause.slice(values[0].length))];
  // The node's sentence names a command, where the console has a button.
  if (language === "en" && cause_id === "group.joined")
    return sentence("settle.joined", { by: as_it_is(values[0]), group: as_it_is(values[1]) });
  if (language !== "de" || !Object.hasOwn(sentences, cause_id)) return english(cause);
  const filled = (text) =>
    text.split(/\{([^}]+)\}/).map((piece, at) => {
      const [number, kind] = piece.split(":");
      return at % 2 === 0 ? piece : shown(values[Number(number) - 1], kind);
    });
  return with_commands(sentences[cause_id], filled);
}
