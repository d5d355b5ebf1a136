// markdown: another agency's text, formatted: paragraphs, headings, lists, quotations, tables, code and emphasis. HTML stays
// text, no picture is loaded, and no link leads out of the console: the addresses in a threat report are often the threat.
import { address, el, foreign, plain, sure } from "./show.js";

const LINES_MOST = 3000; // further lines are shown as they are
const DEPTH_MOST = 4;

/** @param {string} piece */
const text = (piece) => (piece ? foreign(piece, Infinity) : null);

// Every repetition is bounded, so the time grows only with the text's length.
const marks = new RegExp(
  [
    /\\(?<escaped>[\\`*_[\]()#|<>-])/,
    /`(?<code>[^`\n]{1,500})`|<code>(?<tagged>[^<\n]{1,500})<\/code>/,
    / ?(?<citation>(?:\(Citation: [^()\n]{1,200}\) ?){0,20}\(Citation: [^()\n]{1,200}\))/,
    /!?\[(?<label>[^[\]\n]{1,200})\]\((?<target>[^()\s]{1,500})\)/,
    /\*\*(?<strong>[^*\s][^*\n]{0,500})\*\*/,
    /(?<![\w*/.])\*(?<emphasis>[\p{L}\p{N}][^*\n]{0,200}[^*\s])\*(?![\w*])/u,
  ]
    .map((each) => each.source)
    .join("|"),
  "gu",
);

// A link into ATT&CK leads to the dossier of that number. Any other shows its address.
/** @param {string} label @param {string} target */
function link(label, target) {
  const found = /^https:\/\/attack\.mitre\.org\/[a-z]+\/([A-Z]{1,2}\d{4})(?:\/(\d{3}))?\/?$/.exec(target);
  if (found) return el("a", { href: address("search", { value: found[2] ? found[1] + "." + found[2] : found[1] }) }, text(label));
  return [text(label), label === target ? null : [" ", el("span", { class: "quiet" }, "(", text(target), ")")]];
}

/** @returns {Content} @param {string} source */
function inline(source, nested = false) {
  /** @type {Content[]} */
  const pieces = [];
  let at = 0;
  for (const match of source.matchAll(marks)) {
    const { escaped, code, tagged, citation, label, target, strong, emphasis } = sure(match.groups);
    pieces.push(text(source.slice(at, match.index)));
    at = match.index + match[0].length;
    if (escaped) pieces.push(escaped);
    else if (code || tagged) pieces.push(el("code", {}, text(code || tagged)));
    else if (citation) pieces.push(el("sup", { class: "quiet", title: plain(citation) }, "†"));
    else if (label) pieces.push(link(label, target));
    else pieces.push(el(strong ? "strong" : "em", {}, nested ? text(strong || emphasis) : inline(strong || emphasis, true)));
  }
  return [...pieces, text(source.slice(at))];
}

const bullet = /^ {0,3}(?:[-*+]|(\d{1,9})[.)]) +/,
  fence = /^ {0,3}(```|~~~)/,
  heading = /^#{1,6} +/,
  quote = /^ {0,3}> ?/,
  rule = /^ {0,3}(?:-{3,}|\*{3,}|={3,}) *$/;
/** @param {string} line */
const begins = (line) => [bullet, fence, heading, quote, rule].some((each) => each.test(line));
const ruled = (line = "") => line.includes("|") && line.includes("-") && /^[ |:-]+$/.test(line);

/** @param {string[]} given */
function grid([top, , ...rows]) {
  const cells = (/** @type {string} */ line) =>
    line
      .trim()
      .replace(/^\||\|$/g, "")
      .split("|", 30);
  /** @param {string} line @param {"th" | "td"} tag */
  const row = (line, tag) =>
    el(
      "tr",
      {},
      cells(line).map((each) => el(tag, {}, inline(each.trim()))),
    );
  return el(
    "table",
    {},
    el("thead", {}, row(top, "th")),
    el(
      "tbody",
      {},
      rows.map((each) => row(each, "td")),
    ),
  );
}

/** @returns {Content} @param {string[]} lines @param {number} depth */
function list(lines, depth) {
  const /** @type {string[][]} */ items = [],
    start = sure(bullet.exec(lines[0]))[1];
  for (const line of lines)
    if (bullet.test(line) && (items.length === 0 || !line.startsWith("  "))) items.push([line.replace(bullet, "")]);
    else sure(items.at(-1)).push(line.replace(/^ {1,4}/, ""));
  return el(
    start ? "ol" : "ul",
    { start },
    items.map((each) => el("li", {}, blocks(each, depth + 1))),
  );
}

/** @returns {Content} @param {string[]} lines @param {number} depth */
function blocks(lines, depth) {
  if (depth > DEPTH_MOST) return [el("p", {}, text(lines.join("\n")))];
  /** @type {Content[]} */
  const found = [];
  for (let at = 0; at < lines.length;) {
    const line = lines[at];
    // This line, and those after it for which `goes_on` holds.
    const take = (/** @type {(line: string, at: number) => unknown} */ goes_on) => {
      const first = at++;
      while (at < lines.length && goes_on(lines[at], at)) at++;
      return lines.slice(first, at);
    };
    if (!line.trim() || rule.test(line)) at++;
    else if (fence.test(line)) {
      found.push(
        el(
          "pre",
          {},
          text(
            take((each) => !fence.test(each))
              .slice(1)
              .join("\n"),
          ),
        ),
      );
      at++;
    } else if (heading.test(line)) found.push(el("p", { class: "heading" }, inline(lines[at++].replace(heading, ""))));
    else if (quote.test(line))
      found.push(
        el(
          "blockquote",
          {},
          blocks(
            take((each) => quote.test(each)).map((each) => each.replace(quote, "")),
            depth + 1,
          ),
        ),
      );
    else if (bullet.test(line))
      found.push(
        list(
          take((each) => bullet.test(each) || /^ +\S/.test(each)),
          depth,
        ),
      );
    else if (line.includes("|") && ruled(lines[at + 1])) found.push(grid(take((each) => each.includes("|"))));
    else found.push(el("p", {}, inline(take((each, next) => each.trim() && !begins(each) && !ruled(lines[next + 1])).join("\n"))));
  }
  return found;
}

/** @param {string} source */
export function markdown(source) {
  const lines = source.split(/\r?\n/),
    rest = lines.slice(LINES_MOST).join("\n");
  return el("div", { class: "markdown" }, blocks(lines.slice(0, LINES_MOST), 0), rest ? el("p", {}, foreign(rest)) : null);
}
