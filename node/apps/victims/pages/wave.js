// A wave: the affected hosts with one problem, by day, sector and problem. The field `problem` is a CVE number, a malware's name or
// a type; without it, all hosts count. A vulnerability's dossier shows the same.
import { told } from "./act.js";
import { bars } from "./bars.js";
import { csv, download } from "./files.js";
import { type_name } from "./findings.js";
import { button, field, form } from "./forms.js";
import { address, el, empty, foreign, head, put, section, style, when } from "./show.js";
import { long_table } from "./terms.js";
import { locale, number, t } from "./words.js";

await style("notifications.css");

const DAYS_DRAWN = 31,
  HOSTS_SHOWN = 500;
const COUNTS = /** @type {const} */ (["hosts", "open", "back_again", "fixed", "no_longer_seen", "not_ours"]);
const short = new Intl.DateTimeFormat(locale, { day: "numeric", month: "numeric", timeZone: "UTC" });
const compact = new Intl.NumberFormat("en", { notation: "compact" });

/** @type {Column<WaveCounts>[]} */
const counts = COUNTS.map((key) => ({
  head: t("wave." + key),
  class: "number",
  cell: (row) => number(row[key]),
  by: (row) => row[key],
}));

/** @param {WaveSector} row */
const sector_name = (row) => row.sector || t(row.constituents ? "wave.sector.none" : "wave.sector.others");

/** @param {Wave} wave */
function chart(wave) {
  const days = wave.days.slice(-DAYS_DRAWN).map(({ day, hosts }) => {
    const label = short.format(new Date(day));
    return {
      value: hosts ?? null,
      text: hosts ? (hosts < 10000 ? number(hosts) : compact.format(hosts)) : "–",
      label,
      title: label + ": " + (hosts ? t("wave.seen", { count: hosts }) : t("wave.gap")),
      now: true,
    };
  });
  return el("div", { class: "card figure wave", tabindex: "0" }, bars(days, 16), el("small", {}, t("wave.days.note")));
}

/** @param {string} by @param {(string | number)[][]} rows */
const saving = (by, rows) =>
  button(t("wave.csv." + by), () => download(`comity-wave-${by}.csv`, csv(rows.map((row) => row.map(String))), "text/csv"));

/** @param {Wave} wave */
const files = (wave) =>
  el(
    "div",
    { class: "buttons" },
    saving("day", [["day", "hosts"], ...wave.days.map((row) => [row.day.slice(0, 10), row.hosts ?? ""])]),
    saving("sector", [["sector", ...COUNTS], ...wave.sectors.map((row) => [sector_name(row), ...COUNTS.map((key) => row[key])])]),
  );

/** @param {Wave} wave */
function picture(wave) {
  /** @type {Columns<WaveSector>} */
  const columns = [{ head: t("wave.sector"), cell: (row) => foreign(sector_name(row), 60) }, ...counts];
  return [
    !wave.complete && el("p", { class: "notice" }, t("wave.incomplete")),
    el("p", {}, t("wave.sum", Object.fromEntries(COUNTS.map((key) => [key, wave[key]])))),
    wave.days.length > 0 && chart(wave),
    wave.sectors.length > 0 && long_table(t("wave.sectors"), columns, wave.sectors),
  ];
}

/** @param {Wave} wave */
function problems(wave) {
  /** @param {WaveProblem} row */
  const link = (row) =>
    el("a", { href: address("wave", { problem: row.problem || row.type }) }, row.problem || type_name(row.type));
  /** @type {Columns<WaveProblem>} */
  const columns = [
    { head: t("wave.problem"), cell: link },
    { head: t("notified.what"), cell: (row) => type_name(row.type) },
    { head: t("wave.port"), cell: (row) => row.port && String(row.port), class: "number" },
    ...counts,
  ];
  const more = wave.more_problems && el("p", { class: "quiet" }, t("wave.problems.more"));
  return section(t("wave.problems"), long_table(t("wave.problems"), columns, wave.problems), more);
}

/** The first page of the hosts. @param {string} problem @param {Page} page */
async function hosts_of(problem, page) {
  const { hosts, next } = await told("notify hosts", { problem, limit: HOSTS_SHOWN }, page.signal);
  /** @param {AffectedHost} row */
  const host = (row) =>
    el("a", { href: address("notifications", { id: row.notification, words: row.host }) }, foreign(row.host, 80));
  /** @type {Columns<AffectedHost>} */
  const columns = [
    { head: t("findings.host"), cell: host, by: (row) => row.host },
    { head: t("wave.problem"), cell: (row) => row.problem || type_name(row.type) },
    { head: t("wave.port"), cell: (row) => row.port && String(row.port), class: "number" },
    { head: t("findings.state"), cell: (row) => t("wave." + row.state.replaceAll("-", "_")), by: (row) => row.state },
    { head: t("wave.constituent"), cell: (row) => row.constituent && foreign(row.constituent, 60), by: (row) => row.constituent },
    { head: t("wave.last"), cell: (row) => when(row.seen), by: (row) => row.seen },
  ];
  const more = next !== 0 && el("p", { class: "quiet" }, t("wave.hosts.more"));
  return section(t("wave.hosts"), long_table(t("wave.hosts"), columns, hosts), more);
}

/** For a dossier. Null: no host has the problem. @param {string} problem @param {Page} page */
export async function wave_section(problem, page) {
  const wave = await told("notify wave", { problem }, page.signal),
    whole = el("p", {}, el("a", { href: address("wave", { problem }) }, t("wave.whole")));
  return wave.hosts > 0 || !wave.complete ? section(t("page.notifications"), picture(wave), whole) : null;
}

/** @param {Page} page */
export async function show(page) {
  const { problem = "" } = page.fields,
    wave = await told("notify wave", { problem }, page.signal);
  const choose = form(
    [field(t("wave.choose"), { name: "problem", value: problem, type: "search", placeholder: "CVE-2024-21887", maxlength: 64 })],
    t("findings.filter"),
    (values) => void (location.hash = address("wave", { problem: values.problem.trim() })),
    { kind: "" },
  );
  choose.classList.add("finding-filter");
  put(
    page.main,
    el("p", {}, el("a", { href: "#notifications" }, t("notified.all"))),
    head(t("page.wave"), el("span", { class: "quiet" }, wave.problem), wave.hosts > 0 && files(wave)),
    el("p", { class: "quiet" }, t("wave.ours")),
    choose,
    wave.hosts > 0
      ? [picture(wave), problems(wave), problem && (await hosts_of(problem, page))]
      : empty(t(wave.complete ? "wave.none" : "wave.incomplete")),
  );
}
