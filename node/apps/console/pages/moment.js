// moment: a field for a time that several agencies agree on. It has a time zone, and shows what the entry comes to.
import { choice, field } from "./forms.js";
import { el, exact, part_of, put, zone } from "./show.js";
import { locale, t } from "./words.js";

const DAY_MS = 24 * 3600 * 1000;
const in_utc = new Intl.DateTimeFormat(locale, {
  weekday: "short",
  hour: "2-digit",
  minute: "2-digit",
  hourCycle: "h23",
  timeZone: "UTC",
});

/** A moment in the reader's zone, and in UTC, which partners in other zones can compare. @param {Time} moment */
export const agreed = (moment) => [
  exact(moment),
  new Date(moment).getTimezoneOffset() !== 0 && el("span", { class: "quiet" }, " (", in_utc.format(new Date(moment)), " UTC)"),
];

// What the clocks of a zone show at a moment, as if that were UTC. Swedish writes it as 2027-01-05 06:00:00.
/** @param {number} ms @param {string} timeZone */
const clock_of = (ms, timeZone) => Date.parse(new Date(ms).toLocaleString("sv-SE", { timeZone }).replace(" ", "T") + "Z");

/**
 * The moment at which the clocks of a zone show `typed`; 0 if that is empty. Throws if they skip or repeat that time.
 * @param {string} typed 2027-01-05T06:00 @param {string} timeZone
 */
function moment_of(typed, timeZone) {
  if (!typed) return 0;
  const clock = Date.parse(typed + "Z");
  if (Number.isNaN(clock)) throw new Error(t("moment.unreadable"));
  const guesses = [clock - DAY_MS, clock + DAY_MS].map((near) => clock - (clock_of(near, timeZone) - near)),
    found = [...new Set(guesses)].filter((each) => clock_of(each, timeZone) === clock);
  if (found.length !== 1) throw new Error(t("moment.changed.clocks"));
  return found[0];
}

/**
 * `value` gives the entry in milliseconds, or 0. It throws unless that is in the future.
 * @param {string} label @param {Props} props of the input @param {string} [note]
 */
export function moment_field(label, props, note = undefined) {
  const zones = [...new Set([zone, "UTC", ...(Intl.supportedValuesOf?.("timeZone") ?? [])])],
    options = zones.map((each) => [each, each.replaceAll("_", " ")]);
  const time = field(label, { type: "datetime-local", ...props }, note),
    place = choice(t("moment.zone"), "zone", options, zone),
    result = el("p", { class: "quiet", role: "status" });
  const value = () => {
    const ms = moment_of(part_of(time, "input").value, part_of(place, "select").value);
    if (ms !== 0 && ms <= Date.now()) throw new Error(t("moment.past"));
    return ms;
  };
  const oninput = () => {
    try {
      put(result, value() !== 0 && [t("moment.here"), " ", agreed(value())]);
    } catch (thrown) {
      const error = /** @type {Failure} */ (thrown);
      put(result, error.message);
    }
  };
  return { node: el("div", { class: "moment", oninput }, el("div", { class: "pair" }, time, place), result), value };
}
