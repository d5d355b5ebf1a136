// letter: the node's letter to a person, in the console's language. The node sends a template, which names its own texts by ids
// (node/engine/law/privacy/letter_words.h). What is stored about the person stays as it is.
import { has, language, t } from "./words.js";

// The names of fields, roles and kinds have their texts already. An English letter keeps the node's words for them.
/** @param {string} id */
const worded = (id) => has(id) && (id.startsWith("letter.") || language !== "en");

/** @param {string} template @param {(words: string) => string} safe */
export const filled = (template, safe = (words) => words) =>
  template.replace(/\{([a-z0-9._-]+)(?:\|([^{}]*))?\}/g, (_, id, value = "") =>
    worded(id) ? safe(t(id)).replace("{value}", () => value) : value,
  );

/** @param {string} words */
const escaped = (words) => words.replaceAll("&", "&amp;").replaceAll("<", "&lt;");

/** @param {string} html */
export const letter_of = (html) => filled(html, escaped).replace('<html lang="en">', `<html lang="${language}">`);
