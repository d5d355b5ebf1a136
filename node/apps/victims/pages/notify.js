// Notify: a table of affected hosts is uploaded, previewed by member, and sent. The preview is the node's dry run of exactly what
// the button sends; node/apps/victims/pages/console_notify.c has the fields.
import { label_choice, lacking, may, reasoned, told } from "./act.js";
import { base64url, size_check } from "./attached.js";
import { download } from "./files.js";
import { type_name } from "./findings.js";
import { area, button, check, choice, field, toast, values_of } from "./forms.js";
import { source_field } from "./own_source.js";
import { group_words } from "./routes.js";
import {
  address,
  card,
  el,
  facts,
  foreign,
  head,
  last_day,
  part_of,
  plain,
  problem,
  put,
  section,
  style,
  table,
  tlp,
} from "./show.js";
import { number, t } from "./words.js";

const PAUSE_MS = 400; // after the last change, before the node is asked
const FATES = /** @type {const} */ (["unrouted", "tied", "personal", "stricter", "refused", "unread", "disowned", "future"]);
const TYPES = `infected-system vulnerable-system potentially-unwanted-accessible ddos-amplifier weak-crypto information-disclosure
  system-compromise application-compromise unprivileged-account-compromise data-leak c2-server malware-distribution phishing
  scanner brute-force spam other`.split(/\s+/);

/** @param {string} title @param {...Content} fields */
const fold = (title, ...fields) =>
  el("details", { class: "conditions" }, el("summary", {}, title), el("div", { class: "fields" }, fields));

function reading_fields() {
  const none = ["", "–"];
  return fold(
    t("notify.reading"),
    choice(t("notify.type"), "type", [none, ...TYPES.map((each) => [each, type_name(each)])], "", t("notify.type.note")),
    field(t("notify.zone"), { name: "zone", autocomplete: "off" }, t("notify.zone.note")),
    field(t("notify.seen"), { name: "seen", type: "datetime-local" }, t("notify.seen.note")),
    choice(t("notify.dates"), "dates", [none, ...["day-first", "month-first"].map((each) => [each, t("notify." + each)])], ""),
    area(t("notify.column"), { name: "columns", rows: 2, class: "value", placeholder: "Target=ip" }, t("notify.column.note")),
    field(t("notify.encoding"), { name: "encoding", placeholder: "UTF-8", autocomplete: "off" }),
  );
}

const condition_fields = () =>
  fold(
    t("sending.conditions"),
    field(t("notified.until"), { name: "until", type: "date" }, t("notify.until.note")),
    check(t("notify.again"), { name: "again" }),
    check(t("notify.personal"), { name: "personal" }),
    field(t("sending.purpose"), { name: "purpose", maxlength: 64 }),
    field(t("sending.basis"), { name: "legal_basis", maxlength: 64 }),
    source_field(),
  );

/** What becomes of the rows. @param {NotifySent} answer @param {string} name of the file */
function outcome(answer, name) {
  /** @param {string} key @param {"sent" | "repeated" | "refused"} of @returns {Column<NotifySent["members"][0]>} */
  const count = (key, of) => ({ head: t(key), class: "number", cell: (row) => number(row[of]) });
  /** @param {NotifySent["members"][0]} row */
  const member = (row) => [
    foreign(row.agency, 60),
    (row.earlier_release || row.why) &&
      el("div", { class: "quiet" }, row.earlier_release ? t("notified.earlier") : foreign(row.why)),
  ];
  const columns = [
    { head: t("notified.member"), cell: member },
    count(answer.dry_run ? "notify.gets" : "notified.sent", "sent"),
    count("notify.had", "repeated"),
    answer.refused > 0 && count("notify.barred", "refused"),
  ];
  const routes = el("a", { href: address("routes", { group: answer.group }) }, t("page.routes")),
    cells = answer.cells_left_out + answer.others_left_out;
  const notes = [
    ...FATES.map((fate) => answer[fate] > 0 && t("notify.fate." + fate, { count: answer[fate] })),
    answer.unreadable > 0 && [
      t("notify.unreadable", { count: answer.unreadable, line: answer.unreadable_line }),
      " ",
      foreign(answer.unreadable_why, 400),
    ],
    answer.harmless > 0 && t("notify.harmless", { count: answer.harmless }),
    answer.undetermined > 0 && t("notify.undetermined", { count: answer.undetermined }),
    cells > 0 && t("notify.cells", { count: cells }),
    answer.claims_waiting > 0 && [t("notify.claims"), " ", routes],
  ];
  const save = () => download(name.replace(/\.[^.]*$/, "") + ".unsent.csv", answer.unsent, "text/csv");
  return [
    answer.members.length > 0 && table(t("sending.preview"), columns, answer.members),
    notes.filter(Boolean).map((note) => el("p", { class: "notice" }, note)),
    facts([
      [t("act.label"), tlp(answer.tlp)],
      [t("notified.until"), last_day(answer.until)],
      [t("notify.withheld"), answer.withheld && foreign(answer.withheld)],
    ]),
    answer.unsent && el("div", { class: "buttons" }, button(t("notify.unsent"), save)),
  ];
}

// The rows that went nowhere exist only in this answer, so the page stays for them.
/** @param {NotifySent} answer @param {Page} page */
function finish(answer, page, name = "") {
  const status = address("notifications", { id: answer.id, from: page.user.agency }),
    done = t("notify.done", { count: answer.sent });
  page.draft(null);
  if (answer.id && !answer.unsent) {
    toast(done);
    return (location.hash = status);
  }
  const next = answer.id && el("a", { href: status }, t("notified.answers"));
  put(page.main, head(done, next), el("div", { class: "outcome" }, outcome(answer, name)));
  part_of(page.main, "h1").focus();
}

/** @param {HTMLFormElement} node @param {File} file */
async function fields_of(node, file) {
  const { seen, until, ...values } = values_of(node);
  size_check([file]);
  return {
    ...values,
    name: file.name,
    content: await base64url(file),
    text: values.text.replaceAll("\r\n", "\n"),
    columns: values.columns.replaceAll("\r", ""),
    seen_ms: seen ? +new Date(seen) : 0,
    until_ms: until ? Date.parse(until + "T23:59:59Z") : 0,
  };
}

/** @param {Page} page */
export async function show(page) {
  await style("act.css");
  if (!may("share")) return put(page.main, head(t("page.notify")), lacking());
  const groups = group_words((await told("group list", {}, page.signal)).groups).map((word) => [word, plain(word, 64)]);
  groups.push(["", t("notify.self")]);
  const picking = field(t("notify.file"), { type: "file" }, t("notify.file.note")),
    picker = part_of(picking, "input"),
    reading = reading_fields(),
    status = el("div", { class: "outcome", role: "status" }),
    send = el("button", { class: "main", disabled: true }, t("sending.send"));
  const what = card(el("div", { class: "fields" }, picking, area(t("notify.text"), { name: "text", rows: 3 }), reading)),
    whom = [choice(t("notified.group"), "group", groups, page.fields.group), label_choice(), condition_fields()];
  const node = el(
    "form",
    { class: "columns even", method: "post" },
    section(t("share.what"), what),
    section(t("share.whom"), el("div", { class: "fields sending" }, whom, status, el("div", { class: "buttons" }, send))),
  );
  let timer = 0,
    running = new AbortController(),
    approved = /** @type {Awaited<ReturnType<typeof fields_of>> | null} */ (null); // the fields of the dry run in sight
  /** @param {AbortSignal} signal */
  const dry_run = async (signal) => {
    const [file] = picker.files ?? [];
    if (!file) return put(status, el("p", { class: "quiet" }, t("notify.choose")));
    const fields = await fields_of(node, file),
      answer = await reasoned("notify", fields, signal);
    if (signal.aborted) return;
    const will = t(answer.sent > 0 ? "notify.will" : "notify.will.none", { count: answer.sent });
    put(status, outcome(answer, file.name), el("p", {}, el("strong", {}, will)));
    reading.open ||= answer.unreadable + answer.undetermined > 0;
    approved = answer.sent > 0 ? fields : null;
    send.disabled = !approved;
  };
  const refused = (/** @type {Failure} */ error) => {
    put(status, problem(error));
    reading.open ||= error.status === 400;
  };
  const changed = () => {
    running.abort();
    const { signal } = (running = new AbortController());
    approved = null;
    send.disabled = true;
    clearTimeout(timer);
    timer = setTimeout(() => page.signal.aborted || dry_run(signal).catch((error) => signal.aborted || refused(error)), PAUSE_MS);
  };
  node.addEventListener("input", changed);
  node.addEventListener("submit", async (event) => {
    const fields = approved;
    event.preventDefault();
    if (!fields) return;
    approved = null;
    send.setAttribute("aria-busy", "true");
    try {
      finish(await reasoned("notify", { ...fields, step: "send" }), page, fields.name);
    } catch (error) {
      approved = fields; // no member gets a row twice
      refused(/** @type {Failure} */ (error));
    }
    send.removeAttribute("aria-busy");
  });
  put(page.main, head(t("page.notify"), el("div", { class: "buttons" }, button(t("share.discard"), page.reload, "link"))), node);
  page.draft({ begun: () => Boolean(picker.value || values_of(node).text), resumed: changed });
  changed();
}
