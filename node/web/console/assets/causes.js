// causes: a matter's sentence in the user's language. The node writes it in English, from a format with values in it. This file
// finds the format again, and fills the German one with the same values. A sentence that it does not know stays English.
import { formats } from "./causes.de.js";
import { el, foreign } from "./show.js";
import { language } from "./words.js";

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

function translated(text, depth) {
  const found = depth < 4 && known.find((each) => each.pattern.test(text));
  if (!found) return el("span", { lang: "en" }, foreign(text, 400));
  const values = found.pattern.exec(text).slice(1),
    kinds = found.english.match(/\{\*?\}/g);
  const value = (at) => (kinds[at] === "{*}" ? translated(values[at], depth + 1) : foreign(values[at], 400));
  return found.german.split(/\{(\d)\}/).map((piece, at) => (at % 2 === 0 ? piece : value(Number(piece) - 1)));
}

/** @param {string} text a sentence of the node, of at most a few hundred characters */
export const cause = (text) => translated(text, 0);
