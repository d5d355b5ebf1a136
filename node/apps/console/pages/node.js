// This node: how it is, what ends soon, and what it works with. Its settings are changed in the shell.
import { may, request, told } from "./act.js";
import { handover } from "./agency.js";
import { matters } from "./ask.js";
import { fetched } from "./fetched.js";
import { button, dialog, toast } from "./forms.js";
import { matter } from "./matter.js";
import { terms } from "./node_terms.js";
import {
  address,
  badge,
  card,
  date,
  distance,
  el,
  empty,
  facts,
  foreign,
  head,
  put,
  section,
  table,
  tlp,
  until,
  when,
} from "./show.js";
import { number, sentence, t } from "./words.js";

const DISK_FULL_PERCENT = 90;
const ENDING_MS = 30 * 86400e3;
const TOKENS_SHOWN = 8;

/** @param {string} page @param {Content} text */
const link = (page, text) => el("a", { href: address(page) }, text);
/** @param {string} text */
const command = (text) => el("code", { lang: "en" }, text);

/** @param {string} name of a suspended partner or guest */
export const resume = (name) => sentence("node.resume", { command: command("comity trust resume " + name) });

// --- a new node ---

/** The list stays until the node has a partner and a backup. @param {NodeOverview} node @param {Backup} backup */
function first_steps(node, backup) {
  const saved = Boolean(backup.backup_at || backup.backup_other_means);
  /** @type {[string, boolean, Content][]} */
  const steps = [
    ["backup", saved, command("comity config set backup.folder PATH")],
    ["partner", node.partners > 0, (may("pin") || may("join")) && link("partners", t("page.partners"))],
    ["users", node.users > 1, may("accounts") && link("users", t("page.users"))],
    ["tool", node.tokens + node.hooks > 0, may("accounts") && link("tools", t("page.tools"))],
    ["cases", node.shows_cases, command("exits: {console: {own_records: yes}}")],
  ];
  const step = (/** @type {(typeof steps)[0]} */ [name, done, way]) =>
    el(
      "li",
      {},
      el("strong", {}, t("node.step." + name)),
      " ",
      done ? badge(t("node.step.done"), "good") : el("p", {}, t("node.how." + name), " ", way || t("node.step.right")),
    );
  return (!saved || node.partners === 0) && section(t("node.steps"), card(el("ol", { class: "first-steps" }, steps.map(step))));
}

// --- health ---

/** @param {Warning[]} rows @param {Page} page */
function remedies(rows, page) {
  const item = (/** @type {Warning} */ each) => {
    const node = matter(each, page);
    if (each.command) node.append(handover(t("node.remedy"), each.command));
    return node;
  };
  return el("ul", { class: "plain matters remedies" }, rows.map(item));
}

/** @param {NodeOverview} node @param {Matter[]} own @param {number} left_out @param {Page} page */
function health(node, own, left_out, page) {
  if (!node.matters_shown) return section(t("node.health"), empty(t("node.health.hidden")));
  // A warning is no matter yet, so nobody can acknowledge it.
  const early = node.warnings.filter(({ id }) => !own.some((each) => each.id === id)).map((each) => ({ ...each, link: [] })),
    all = [...own, ...early],
    ending = all.filter(({ deadline }) => deadline && Date.parse(deadline) > Date.now()),
    faults = all.filter((each) => !ending.includes(each));
  return [
    section(
      t("node.health"),
      faults.length > 0 ? remedies(faults, page) : left_out === 0 && el("p", {}, badge(t("node.health.well"), "good")),
      left_out > 0 && empty(t("waiting.cut", { count: left_out })),
    ),
    section(t("node.ending"), ending.length > 0 ? remedies(ending, page) : el("p", { class: "quiet" }, t("node.ending.none"))),
  ];
}

/** @param {NodeOverview} node */
function disk({ disk_bytes, disk_percent }) {
  if (!disk_bytes || disk_percent === undefined) return t("node.unknown");
  const text = t("node.disk.used", { percent: disk_percent, size: number(Math.round(disk_bytes / 1e8) / 10) });
  return [el("meter", { max: 100, high: DISK_FULL_PERCENT, optimum: 0, value: disk_percent, "aria-label": text }), " ", text];
}

/** @param {Backup} backup */
function backups({ backup_at, backup_failing, backup_other_means, backup_folder, backup_in_clear, backup_same_disk }) {
  const none = backup_other_means ? t("node.backup.other") : badge(t("node.backup.none"), "bad");
  const flaws = [
    backup_failing && badge(t("backup.failing"), "bad"),
    backup_at && backup_same_disk && badge(t("node.backup.same"), "warn"),
    backup_at && backup_in_clear && [badge(t("node.backup.clear"), "warn"), " ", command("comity node passphrase")],
  ];
  return [
    [t("node.backup"), [backup_at ? distance(backup_at) : none, flaws.filter(Boolean).map((each) => [" ", each])]],
    [t("node.backup.folder"), backup_folder && foreign(backup_folder, 120)],
  ];
}

/** @param {NodeOverview} node @param {Backup} backup */
const overview = (node, backup) =>
  card(
    facts([
      [t("node.version"), node.version],
      [t("node.started"), when(node.started)],
      [t("node.disk"), disk(node)],
      ...backups(backup),
      [t("node.certificate"), node.certificate_ends && date(node.certificate_ends)],
      [t("node.id"), el("span", { class: "value" }, node.node)],
      [t("partners.fingerprint"), el("span", { class: "foreign" }, node.fingerprint)],
    ]),
  );

// --- tools and partners ---

/** Those that were used longest ago come first. @param {NodeOverview} node @param {Token[] | null} tokens */
function tools(node, tokens) {
  const ends = (/** @type {Token} */ { expires }) => {
    if (!expires) return t("agency.no.end");
    const left = Date.parse(expires) - Date.now();
    return left < 0 ? badge(t("tools.expired"), "bad") : left < ENDING_MS ? badge(until(expires), "warn") : until(expires);
  };
  /** @type {Columns<Token>} */
  const columns = [
    { head: t("name"), cell: (row) => el("strong", {}, foreign(row.name)) },
    { head: t("tools.used"), cell: (row) => (row.used ? distance(row.used) : "–") },
    { head: t("valid.until"), cell: ends },
  ];
  const rows = [...(tokens ?? [])].sort((one, other) => (one.used ?? "").localeCompare(other.used ?? "")).slice(0, TOKENS_SHOWN);
  return section(
    t("page.tools"),
    rows.length > 0 && table(t("page.tools"), columns, rows),
    el(
      "p",
      { class: "quiet" },
      tokens ? link("tools", t("node.tokens", { count: node.tokens })) : t("node.tokens", { count: node.tokens }),
      " · ",
      t("node.hooks", { count: node.hooks }),
      node.hooks_failing > 0 && [
        " ",
        badge(t("node.hooks.failing", { count: node.hooks_failing }), "bad"),
        " ",
        command("comity hook list"),
      ],
    ),
  );
}

/** @param {string} name @param {Page} page */
export async function suspend(name, page, note = "node.suspend.note") {
  const notes = [el("p", {}, t(note, { name })), el("p", {}, resume(name))],
    work = () => told("trust suspend", { name });
  const done = await dialog(t("node.suspend.title", { name }), notes, t("node.suspend"), work, { kind: "danger" });
  if (!done) return;
  await page.reload();
  toast(t("node.suspended", { name }));
}

/** @param {PartnerRow[]} rows @param {Page} page */
function partners(rows, page) {
  const action = (/** @type {PartnerRow} */ { agency, suspended, standing }) =>
    !suspended
      ? button(t("node.suspend"), () => suspend(agency, page), "link")
      : standing.includes("suspended") && resume(agency);
  /** @type {Columns<PartnerRow>} */
  const columns = [
    { head: t("agency"), cell: (row) => foreign(row.agency, 80) },
    {
      head: t("partners.standing"),
      cell: (row) => (row.suspended ? badge(t("partners.standing.suspended"), "warn") : t("partners.standing." + row.standing)),
    },
    may("suspend") && { head: el("span", { class: "unseen" }, t("agency.actions")), cell: action },
  ];
  return rows.length > 0 && section(t("page.partners"), table(t("page.partners"), columns, rows));
}

/** @param {NodeOverview} node @param {Page} page */
export function guests(node, page) {
  const action = (/** @type {Guest} */ { name, suspended }) =>
    suspended
      ? [badge(t("partners.standing.suspended"), "warn"), " ", resume(name)]
      : may("suspend") && button(t("node.suspend"), () => suspend(name, page, "node.suspend.guest"), "link");
  /** @type {Columns<Guest>} */
  const columns = [
    { head: t("name"), cell: (row) => el("strong", {}, foreign(row.name)) },
    { head: t("label"), cell: (row) => tlp(row.label) },
    { head: t("tools.used"), cell: (row) => (row.came ? distance(row.came) : "–") },
    { head: el("span", { class: "unseen" }, t("agency.actions")), cell: action },
  ];
  return section(
    t("node.guests"),
    node.guests.length > 0 && table(t("node.guests"), columns, node.guests),
    el("details", {}, el("summary", {}, t("node.guests.add")), command("comity guest add NAME")),
  );
}

/** Others than operators come here for the policy, or to suspend a partner. @param {Page} page */
async function running(page) {
  const { signal } = page;
  const [node, backup, open, lists, tokens] = await Promise.all([
    told("node overview", {}, signal),
    told("backup show", {}, signal),
    matters(signal, { limit: 500 }),
    told("fetch list", {}, signal),
    may("accounts") ? told("token list", {}, signal) : null,
  ]);
  const own = open.rows
      .filter((each) => each.subject === "node" || each.id === "delivery-constituents-mail")
      .filter((each) => each.cause_id !== "agreement.to-sign"),
    left_out = open.counts.matters_open - open.rows.length;
  return {
    main: [first_steps(node, backup), health(node, own, left_out, page), fetched(lists, page)],
    top: overview(node, backup),
    side: tools(node, tokens?.tokens ?? null),
  };
}

/** @param {Page} page */
export async function show(page) {
  if (page.fields.agreements) return put(page.main, head(t("page.node")), await terms(page));
  const [state, agencies, rules] = await Promise.all([
    page.user.role === "operator" ? running(page) : null,
    request("partners", {}, page.signal),
    terms(page),
  ]);
  const column = (/** @type {Content[]} */ ...parts) => el("div", { class: "column" }, parts);
  put(
    page.main,
    head(t("page.node")),
    state?.top,
    el("div", { class: "columns this-node" }, column(state?.main, partners(agencies.documents, page), rules), column(state?.side)),
  );
}
