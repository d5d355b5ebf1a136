// words: the interface's texts. Each page brings its own in NAME.words.js. The browser's language decides until somebody chooses.
export const languages = { en: "English", de: "Deutsch" };

/** @typedef {string | [one: string, others: string]} Text A pair is for the number one, and for all other numbers. */
/** @typedef {[english: Text, german: Text]} Texts */

const chosen = localStorage.getItem("language");
export const language = Object.keys(languages).includes(chosen)
  ? chosen
  : (navigator.languages || ["en"]).map((each) => each.slice(0, 2)).find((each) => languages[each]) || "en";

/** @type {Map<string, Text>} */
const texts = new Map();

/** Adds texts. Their keys are shared by all pages. @param {Record<string, Texts>} more */
export function words(more) {
  const at = Object.keys(languages).indexOf(language);
  for (const [key, both] of Object.entries(more)) texts.set(key, both[at]);
}

/** @param {string} name */
export function choose(name) {
  localStorage.setItem("language", name);
  location.reload();
}

/** @param {string} key */
export const has = (key) => texts.has(key);

/**
 * t("found", {count: 3}): {count} becomes 3.
 * @param {string} key
 * @param {Record<string, any>} values
 */
export function t(key, values = {}) {
  let text = texts.get(key) ?? key;
  if (Array.isArray(text)) text = text[Number(values.count) === 1 ? 0 : 1];
  return text.replace(/\{(\w+)\}/g, (whole, name) =>
    name in values ? String(typeof values[name] === "number" ? number(values[name]) : values[name]) : whole,
  );
}

/** For a key that is made of a word of the node, which a later version may not have. @param {string} key @param {string} other */
export const t_or = (key, other) => (has(key) ? t(key) : other);

/**
 * Like t, but the values may be elements, such as links or another agency's text.
 * @param {string} key
 * @param {Record<string, any>} values
 */
export const sentence = (key, values) =>
  t(key, "count" in values ? { count: values.count } : {})
    .split(/\{(\w+)\}/)
    .map((piece, at) => (at % 2 === 0 ? piece : values[piece]));

// Dates and numbers as the browser has them, if it is in that language.
export const locale = (navigator.languages || []).find((each) => each.startsWith(language)) || language;
const numbers = new Intl.NumberFormat(locale);
/** @param {number} value */
export const number = (value) => numbers.format(value);
