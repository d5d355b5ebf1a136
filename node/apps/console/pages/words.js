// words: the interface's texts, from the catalogues in ../languages. The browser's language decides until somebody chooses.
/** @param {string} name @returns {Promise<Values>} */
async function load(name) {
  const response = await fetch(name + ".json");
  if (!response.ok) throw new Error(name + ".json: HTTP " + response.status);
  return response.json();
}

/** Each language's own name, by its tag. The Makefile lists them. @type {Values} */
export const languages = await load("languages");

// A browser that asks for de-AT gets that catalogue if there is one, and else de.
const wanted = [localStorage.getItem("language") ?? "", ...(navigator.languages || [])].flatMap((tag) => [tag, tag.split("-")[0]]);
export const language = wanted.find((tag) => Object.hasOwn(languages, tag)) ?? "en";

/** A translator's tool writes an empty text for what is not translated yet. @param {string} tag */
async function catalogue(tag) {
  const texts = new Map(Object.entries(await load(tag)).filter(([, text]) => text));
  return { texts, plural: new Intl.PluralRules(tag) };
}
// These lack no text (tests/rules/languages.py). English stands in for what another translation lacks.
const COMPLETE = ["de", "en"];
const catalogues = await Promise.all((COMPLETE.includes(language) ? [language] : [language, "en"]).map(catalogue));

/** A text that depends on a number has a key for each plural form of its language: news_one, news_other. @param {string} key */
function text_of(key, count = NaN) {
  for (const { texts, plural } of catalogues) {
    const text = texts.get(key + "_" + plural.select(count)) ?? texts.get(key);
    if (text) return text;
  }
  return null;
}

/** @param {string} name */
export function choose(name) {
  localStorage.setItem("language", name);
  location.reload();
}

/** @param {string} key */
export const has = (key) => text_of(key) !== null;

/**
 * t("found", {count: 3}): {count} becomes 3.
 * @param {string} key
 * @param {Fields} values
 * @returns {string}
 */
export const t = (key, values = {}) => filled(text_of(key, Number(values.count)) ?? key, values);

/** @param {string} text @param {Fields} values */
function filled(text, values) {
  return text.replace(/\{(\w+)\}/g, (whole, name) =>
    name in values ? String(typeof values[name] === "number" ? number(values[name]) : values[name]) : whole,
  );
}

/** For a key that is made of a word of the node, which a later version may not have. @param {string} key @param {string} other */
export const t_or = (key, other) => (has(key) ? t(key) : other);

/**
 * Like t, but the values may be elements, such as links or another agency's text.
 * @param {string} key
 * @param {Record<string, Content>} values
 */
export const sentence = (key, values) =>
  t(key, "count" in values ? { count: values.count } : {})
    .split(/\{(\w+)\}/)
    .map((piece, at) => (at % 2 === 0 ? piece : values[piece]));

/**
 * Why the policy refuses. A rule whose sentence is for the command line has a text of its own. Other languages have one for each
 * family of rules.
 * @param {Ruling} verdict
 */
export function ruled({ rule = "", reason = "", may = false }) {
  const family = "rule." + rule.split(".")[0];
  if (may) return reason;
  return t_or("rule." + rule, language === "en" ? reason : t_or(family, reason));
}

/** The node writes its English as for a terminal: in lower case, and without a full stop. @param {string} words */
const printed = (words) =>
  words
    .replace(/'(\{\w+\})'/g, "“$1”")
    .replace("; nothing ", ". Nothing ")
    .replace(/^[a-z](?!\w*[._]\w)/, (first) => first.toUpperCase())
    .replace(/[^.?]$/, "$&.");

/**
 * A refusal of the node (node/refusals/refusal.h), which brings its English. Of a general one, only the node's text says more.
 * @param {Refusal} refusal
 */
export function refusal_text({ id = "", text = "", words = "", values = {} }) {
  const translated = text_of("refusal." + id, Number(values.count));
  if (!words) return translated ? `${translated} (${text})` : text;
  return filled(translated ?? printed(words), values.rule ? { ...values, reason: ruled(values) } : values);
}

// Dates and numbers as the browser has them, if it is in that language.
export const locale = (navigator.languages || []).find((each) => each.startsWith(language)) || language;
const numbers = new Intl.NumberFormat(locale);
/** @param {number} value */
export const number = (value) => numbers.format(value);
