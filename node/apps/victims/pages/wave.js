// A wave: the affected hosts with one problem, by day, sector and problem. The field `problem` is a CVE number, a malware's name or
// a type; without it, all hosts count. A vulnerability's dossier shows the same.
import { may, told } from "./act.js";
import { bars } from "./bars.js";
import { csv, download } from "./files.js";
import { type_name } from "./findings.js";
import { button, field, form } from "./forms.js";
import { address, el, empty, foreign, head, put, section, style, table, when } from "./show.js";
import { long_table } from "./terms.js";
import { day, flaw_section, totals_section } from "./wave_beyond.js";
import { locale, number, t } from "./words.js";

await style("notifications.css");

const DAYS_DRAWN = 31,
  HOSTS_SHOWN = 500;
const COUNTS = /** @type {const} */ (["hosts", "last_scan", "earlier", "fixed", "no_longer_seen", "not_ours"]);
const SAVED = /** @type {const} */ (["hosts", "open", "back_again", "fixed", "no_longer_seen", "not_ours", "last_scan", "earlier"]);
const ORGANISATIONS = /** @type {const} */ ([
  "organisations",
  "organisations_last_scan",
  "organisations_earlier",
  "organisations_fixed",
]);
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
  const days = wave.days.slice(-DAYS_DRAWN).map(({ day: at, hosts }) => {
    const label = short.format(new Date(at));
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
    saving("sector", [
      ["sector", ...SAVED, ...ORGANISATIONS],
      ...wave.sectors.map((row) => [sector_name(row), ...[...SAVED, ...ORGANISATIONS].map((key) => row[key] ?? 0)]),
    ]),
  );

/** @param {Wave} wave */
function summary(wave) {
  const rows = [
    {
      name: t("wave.row.last_scan", { day: day(wave.scan ?? "") }),
      hosts: wave.last_scan,
      organisations: wave.organisations_last_scan,
    },
    { name: t("wave.row.earlier"), hosts: wave.earlier, organisations: wave.organisations_earlier },
    { name: t("wave.fixed"), hosts: wave.fixed, organisations: wave.organisations_fixed },
    { name: t("wave.no_longer_seen"), hosts: wave.no_longer_seen, organisations: wave.organisations_no_longer_seen },
  ];
  /** @type {Columns<typeof rows[0]>} */
  const columns = [
    { head: t("findings.state"), cell: (row) => row.name },
    wave.organisations !== undefined && {
      head: t("wave.organisations"),
      cell: (row) => number(row.organisations ?? 0),
      class: "number",
    },
    { head: t("wave.hosts"), cell: (row) => number(row.hosts), class: "number" },
  ];
  const href = address("advisories", { to: "affected:" + wave.problem }),
    write = may("advise") && wave.problem && el("a", { href }, t("wave.write")),
    sum = t("wave.sum", { hosts: wave.hosts, back_again: wave.back_again, not_ours: wave.not_ours });
  return [table(t("page.wave"), columns, rows, {}, false), el("p", {}, sum, " ", write)];
}

/** @param {Wave} wave */
function picture(wave) {
  /** @type {Columns<WaveSector>} */
  const columns = [
    { head: t("wave.sector"), cell: (row) => foreign(sector_name(row), 60) },
    { head: t("wave.organisations"), cell: (row) => row.constituents && number(row.organisations ?? 0), class: "number" },
    {
      head: t("totals.organisations"),
      cell: (row) => row.constituents && number(row.organisations_last_scan ?? 0),
      class: "number",
    },
    ...counts,
  ];
  return [
    !wave.complete && el("p", { class: "notice" }, t("wave.incomplete")),
    wave.hosts > 0 && summary(wave),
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
  const host = ({ host: name, notification: id }) => {
    const chosen = /^[\d.]+$|^[\da-f]*:[\da-f:.]+$/.test(name) ? { about: name } : { words: name };
    return el("a", { href: address("notifications", { id, ...chosen }) }, foreign(name, 80));
  };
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

/** For a dossier. @param {string} problem @param {Page} page */
export async function wave_section(problem, page) {
  const wave = await told("notify wave", { problem }, page.signal),
    whole = el("p", {}, el("a", { href: address("wave", { problem }) }, t("wave.whole")));
  const ours = (wave.hosts > 0 || !wave.complete) && section(t("page.notifications"), picture(wave), whole);
  return [await flaw_section(problem, page), ours, await totals_section(wave, page)];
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
    wave.hosts > 0 ? picture(wave) : empty(t(wave.complete ? "wave.none" : "wave.incomplete")),
    await flaw_section(wave.problem, page),
    await totals_section(wave, page),
    wave.hosts > 0 && [problems(wave), problem && (await hosts_of(problem, page))],
  );
}
