// bars: a row of bars with their values, for the week and for a wave.
import { style, svg } from "./show.js";

await style("week.css");

/**
 * @typedef {object} Bar
 * @property {number | null} value null: it is not known, which is drawn as a gap
 * @property {string} text the value in words
 * @property {string} label below the bar
 * @property {string} title all that the bar says
 * @property {string} [href]
 * @property {boolean} [now]
 */

/** From left to right. @param {Bar[]} all @param {number} slots at least so many would fit */
export function bars(all, slots = 0) {
  const most = Math.max(...all.map((bar) => Number(bar.value))) || 1,
    width = 40 * Math.max(all.length, slots),
    tall = Math.max(36, width / 7),
    base = tall + 15;
  /** @param {Bar} bar @param {number} at */
  const draw = ({ value, text, label, title, href, now }, at) => {
    const x = at * 40,
      high = value ? Math.max(2, (tall * value) / most) : 0;
    return svg(
      href ? "a" : "g",
      { href, class: now ? "now" : null, role: href ? null : "img" },
      svg("title", {}, title),
      svg("rect", { class: "target", x, y: 0, width: 40, height: base + 15 }),
      svg("rect", { x: x + 7, y: base - high, width: 26, height: high, rx: 2 }),
      svg("text", { x: x + 20, y: base - 4 - high }, text),
      svg("text", { x: x + 20, y: base + 13 }, label),
    );
  };
  const floor = svg("path", { d: `M0 ${base + 0.5}H${width}` });
  return svg("svg", { viewBox: `0 0 ${width} ${base + 15}`, role: "group" }, floor, all.map(draw));
}
