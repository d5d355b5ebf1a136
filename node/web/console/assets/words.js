// words: the interface's texts, one file a language. The browser's language decides until somebody chooses another.
export const languages = { en: "English", de: "Deutsch" };

const chosen = localStorage.getItem("language");
export const language = languages[chosen]
  ? chosen
  : (navigator.languages || ["en"]).map((each) => each.slice(0, 2)).find((each) => languages[each]) || "en";

const { default: texts } = await import("./words." + language + ".js");

export function choose(name) {
  localStorage.setItem("language", name);
  location.reload();
}

// t("found", {count: 3}): {count} becomes 3. A text may be a pair: for one, and for all other numbers.
export function t(key, values = {}) {
  let text = texts[key] ?? key;
  if (Array.isArray(text)) text = text[Number(values.count) === 1 ? 0 : 1];
  return text.replace(/\{(\w+)\}/g, (whole, name) =>
    name in values ? String(typeof values[name] === "number" ? number(values[name]) : values[name]) : whole,
  );
}

// Dates and numbers as the browser has them, if it is in that language.
export const locale = (navigator.languages || []).find((each) => each.startsWith(language)) || language;
const numbers = new Intl.NumberFormat(locale);
export const number = (value) => numbers.format(value);
