// files: what a page shows, as a file for the user.
import { el } from "./show.js";

/** @param {string} name @param {BlobPart} content */
export function download(name, content, type = "text/plain") {
  const href = URL.createObjectURL(new Blob([content], { type }));
  el("a", { href, download: name }).click();
  setTimeout(() => URL.revokeObjectURL(href), 60000);
}

// A spreadsheet would run a cell that begins like a formula, so such a cell gets an apostrophe.
/** @param {unknown} value */
const cell = (value) =>
  '"' +
  String(value ?? "")
    .replace(/^(?=\s*[=+\-@]|[\t\r])/, "'")
    .replaceAll('"', '""') +
  '"';

/** @param {unknown[][]} rows */
export const csv = (rows) => rows.map((row) => row.map(cell).join(",") + "\r\n").join("");
