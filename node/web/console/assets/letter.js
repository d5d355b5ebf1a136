// letter: the node's letter to a person, in the console's language. The node writes it in English, and marks its own words
// (node/engine/privacy/plain_words.h). What is stored about the person stays as it is.
import { has, keys_by_english, language, t } from "./words.js";

const keys = keys_by_english("letter.");
const LISTS = ["person.field.", "person.role.", "request.kind.", "alert.kind."];

// The names of fields, roles and kinds have their texts already. An English letter keeps the node's words.
function listed_key(words) {
  const code = (gap) => words.toLowerCase().replaceAll(" ", gap);
  return language === "en" ? undefined : LISTS.flatMap((list) => [list + code("_"), list + code("-")]).find(has);
}

/** Replaces each phrase that a catalogue has. @param {string} text @param {(words: string) => string} safe */
export const translated = (text, safe = (words) => words) =>
  text.replace(/\x02([^\x02\x03]*)\x03/g, (_, phrase) => {
    const [before, value, after] = phrase.split("\x01"),
      words = value === undefined ? before : before + "{value}" + after,
      key = keys.get(words) ?? listed_key(words);
    return key ? safe(t(key)).replace("{value}", () => value) : phrase.replaceAll("\x01", "");
  });

const escaped = (words) => words.replaceAll("&", "&amp;").replaceAll("<", "&lt;");

/** @param {string} html */
export const letter_of = (html) => translated(html, escaped).replace('<html lang="en">', `<html lang="${language}">`);
