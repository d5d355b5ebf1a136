// causes: a matter's sentence in the user's language. The node writes it in English, from a format with values in it. This file
// finds the format again, and fills the German one with the same values. A sentence that it does not know stays English.
import { formats } from "./causes.de.js";
import { el, foreign } from "./show.js";
import { language, t } from "./words.js";

// "{}" stands for a value, such as a name; "{*}" for a clause that is translated as well.
const matcher = (format) =>
  new RegExp(
    "^" +
      format
        .split(/\{\*?\}/)
        .map((piece) => piece.replace(/[\\^$.*+?()[\]{}|]/g, "\\$&"))
        .join("(.*?)") +
      "$",
    "s",
  );
const known = language === "de" ? formats.map(([english, german]) => ({ english, german, pattern: matcher(english) })) : [];

// The node puts a command between backticks.
const with_commands = (text, draw) =>
  text.split(/`(comity [^`]*)`/).map((piece, at) => (at % 2 === 0 ? draw(piece) : el("code", {}, draw(piece))));

function translated(text, depth) {
  const found = depth < 4 && known.find((each) => each.pattern.test(text));
  const as_it_is = (piece) => foreign(piece, 400);
  if (!found) return el("span", { lang: "en" }, with_commands(text, as_it_is));
  const values = found.pattern.exec(text).slice(1),
    kinds = found.english.match(/\{\*?\}/g);
  const value = (at) => (kinds[at] === "{*}" ? translated(values[at], depth + 1) : as_it_is(values[at]));
  const filled = (format) => format.split(/\{(\d)\}/).map((piece, at) => (at % 2 === 0 ? piece : value(Number(piece) - 1)));
  return with_commands(found.german, filled);
}

/** @param {string} text a sentence of the node, of at most a few hundred characters */
export function cause(text) {
  const named = text.replace(/^login (\d+)(?= asks for ")/, (_, name) => t("by.login", { name }));
  return translated(named, 0);
}
