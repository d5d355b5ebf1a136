// Users: the people who use the console. What goes beyond a user's own account waits for a second person.
import { factor_badge, rights_text } from "./account.js";
import { request } from "./act.js";
import { explained, group_names, groups_of, handover, label_choice, labels, name_props } from "./agency.js";
import { matters } from "./ask.js";
import { button, check, choice, dialog, field, toast } from "./forms.js";
import { badge, el, foreign, head, part_of, put, table, tlp } from "./show.js";
import { t, t_or } from "./words.js";

/** @typedef {Omit<AccountRow, "rights"> & Account} Colleague */

const roles = ["reader", "analyst", "officer", "operator"];
/** The node lists them with the users. @type {Job[]} */
let jobs = [];

/** @param {string} name @param {Fields} body */
const send = (name, body) => explained("users", request(name, body));

/** @param {User} me @param {Pick<Account, "rights">} account */
function rights_fields(me, account) {
  // Only the command line gives the right to confirm; here it can be taken away.
  const known = new Set([...me.rights, ...account.rights, ...jobs.flatMap((job) => job.rights)]),
    offered = [...known].filter((each) => each !== "confirm" || account.rights.includes(each));
  return el(
    "fieldset",
    { class: "ticks" },
    el("legend", {}, t("users.rights")),
    offered.map((each) =>
      check(t_or("agency.right." + each, each), { name: "may." + each, checked: account.rights.includes(each) }),
    ),
  );
}

/** @param {User} me */
const roles_of = (me) => roles.slice(0, roles.indexOf(me.role) + 1);

/** @param {User} me @param {string} role */
function role_choice(me, role) {
  const own = roles_of(me).map((each) => [each, t("role." + each) + ": " + t("users.role." + each)]);
  return choice(t("agency.role"), "role", own, role);
}

/** @param {Pick<Account, "label" | "collections">} account */
function sight_fields({ label, collections }) {
  const groups = collections === "*" ? "*" : group_names(collections).join(", ");
  return el(
    "div",
    { class: "pair" },
    label_choice(t("sees"), label),
    field(t("agency.groups"), { name: "groups", value: groups, autocomplete: "off" }, t("users.groups.note")),
  );
}

/** @param {User} me @param {Colleague} account */
function fields_of(me, account) {
  if (!account.within) return [el("p", { class: "quiet" }, t("users.second")), rights_fields(me, account)];
  if (account.factor === "provider") return [el("p", { class: "quiet" }, t("users.provided")), rights_fields(me, account)];
  return job_fields(me, account);
}

/** A job only fills in the form, and never raises an existing account's label. @param {User} me @param {Colleague} [account] */
function job_fields(me, account = undefined) {
  const single = el("div", { class: "fields" }),
    sight = sight_fields(account ?? { label: "TLP:AMBER", collections: me.collections }),
    label = /** @type {HTMLSelectElement} */ (part_of(sight, "select")),
    lacking = el("p", { class: "quiet", role: "status" });
  let label_chosen = false;
  label.addEventListener("change", () => (label_chosen = true));
  const take = (/** @type {Job} */ job) => {
    const rights = job.rights.filter((each) => each !== "confirm"),
      beyond = rights.filter((each) => !me.rights.includes(each));
    put(single, role_choice(me, job.role), rights_fields(me, { rights }));
    put(
      lacking,
      beyond.length > 0 && t("users.job.beyond", { rights: rights_text(beyond) }),
      rights.length < job.rights.length && [" ", t("users.job.confirm")],
    );
    if (!label_chosen) label.value = labels[Math.min(labels.indexOf(job.label), labels.indexOf((account ?? me).label))];
  };
  const option = (/** @type {Job} */ job) => {
    const props = { type: "radio", name: "job", value: job.name, checked: !account && job === jobs[0], onchange: () => take(job) };
    return check([t("users.job." + job.name), el("small", {}, t("users.duties." + job.name))], props);
  };
  const offered = jobs.filter((job) => roles_of(me).includes(job.role)).map(option),
    list = el("fieldset", { class: "ticks jobs" }, el("legend", {}, t("users.job")), offered);
  // With another role or other rights, it is none of these jobs.
  single.addEventListener("change", () => list.querySelectorAll("input").forEach((each) => (each.checked = false)));
  if (account) put(single, role_choice(me, account.role), rights_fields(me, account));
  else take(jobs[0]);
  return [list, lacking, sight, el("details", { open: Boolean(account) }, el("summary", {}, t("users.more")), single)];
}

// The node does what the user may give at once. All the ticked rights are then asked for by themselves, for a second person.
/** @param {string} verb @param {string} name @param {Values} values @param {User} me */
async function account_save(verb, name, values, me) {
  const rights = Object.keys(values).flatMap((key) => (key.startsWith("may.") ? [key.slice(4)] : [])),
    own = rights.filter((each) => me.rights.includes(each)),
    body = (/** @type {string[]} */ some) => ({ name, rights: some.join(",") || "none" });
  if (!values.role) return { answer: await send("user change", body(rights)), rest: null };
  const groups = values.groups.split(/[\s,]+/).filter(Boolean);
  const collections = groups.includes("*") ? "*" : ["all", ...groups.map((each) => "group:" + each)].join(",");
  const answer = await send(verb, { ...body(own), role: values.role, label: values.label, collections });
  const waits = (/** @type {Failure} */ error) => (error.code === "SECOND_PERSON" ? t("users.waits", { name }) : error);
  return { answer, rest: own.length < rights.length ? await send("user change", body(rights)).then(() => null, waits) : null };
}

/** @param {Page} page @param {string} name @param {Done<string>} answer */
export async function link_show({ main, reload }, name, answer) {
  await reload();
  const link = location.origin + location.pathname + "#welcome/" + answer.done[0];
  const note = el(
    "div",
    { class: "card new", tabindex: "-1" },
    handover(t("users.link.of", { name }), link),
    el("p", {}, t("users.link.note")),
  );
  part_of(main, ".head").after(note);
  note.focus();
}

/** @param {Page} page */
async function add(page) {
  const fields = [field(t("name"), { ...name_props, name: "name", required: true }, t("agency.name.note")), job_fields(page.user)];
  const made = await dialog(t("users.add"), fields, t("users.add.go"), async (values) => ({
    name: values.name,
    ...(await account_save("user add", values.name, values, page.user)),
  }));
  if (made?.rest) toast(made.rest);
  if (made) await link_show(page, made.name, made.answer);
}

/** @param {Page} page @param {Colleague} account */
function actions(page, account) {
  const { name } = account;
  const change = async () => {
    const save = (/** @type {Values} */ values) => account_save("user change", name, values, page.user);
    const saved = await dialog(t("users.change.title", { name }), fields_of(page.user, account), t("users.save"), save);
    if (!saved) return;
    toast(saved.rest ?? t("users.changed", { name }));
    await page.reload();
  };
  const access = async () => {
    const ways = ["link", "reset", "lock", "end"].filter((each) => account.factor !== "provider" || each === "end");
    const options = ways.map((each, at) =>
      check(t("users.way." + each), { type: "radio", name: "way", value: each, checked: at === 0 }),
    );
    const note = !account.within && el("p", { class: "quiet" }, t("users.second.link"));
    const answer = await dialog(t("users.access.title", { name }), [options, note], t("users.access.go"), ({ way }) =>
      send("user " + way, { name }),
    );
    if (typeof answer?.done[0] === "string") await link_show(page, name, answer);
    else if (answer) await page.reload();
  };
  const remove = async () => {
    const note = el("p", {}, account.factor === "provider" ? t("users.remove.provided") : t("users.remove.note"));
    const work = () => send("user remove", { name });
    if (await dialog(t("users.remove.title", { name }), note, t("agency.remove"), work, { kind: "danger" })) await page.reload();
  };
  const own = name === page.user.name;
  return [
    button(t("users.change"), change, "link"),
    own ? null : [button(t("users.access"), access, "link"), button(t("agency.remove"), remove, "link")],
  ];
}

/** @param {Colleague} row */
const login_of = (row) =>
  row.passphrase ? factor_badge(row.factor) : row.link_ends ? badge(t("users.invited"), "info") : badge(t("users.locked"), "bad");

/** @param {Page} page */
export async function show(page) {
  const [listed] = (await request("user list", {}, page.signal)).documents;
  jobs = listed.jobs;
  const open = (await matters(page.signal, { limit: 500 })).rows;
  const waiting = open.filter((each) => each.subject === "act" && each.values?.[1] === "user change");
  const users = listed.users.map((user) => ({ ...user, rights: user.rights === "none" ? [] : user.rights.split(",") }));
  const name = (/** @type {Colleague} */ row) => [
    el("strong", {}, foreign(row.name)),
    row.sessions > 0 ? el("p", { class: "quiet" }, t("users.online")) : null,
  ];
  const rights = (/** @type {Colleague} */ row) => [
    rights_text(row.rights),
    waiting.some((each) => each.values?.[3] === row.name) && el("p", {}, badge(t("users.waiting"), "warn")),
  ];
  /** @type {Columns<Colleague>} */
  const columns = [
    { head: t("name"), cell: name, class: "name" },
    { head: t("agency.role"), cell: (row) => t("role." + row.role), class: "tight" },
    { head: t("label"), cell: (row) => tlp(row.label) },
    { head: t("agency.groups"), cell: (row) => groups_of(row.collections), class: "name" },
    { head: t("agency.rights"), cell: rights },
    { head: t("factor.title"), cell: login_of },
    {
      head: el("span", { class: "unseen" }, t("agency.actions")),
      cell: (row) => el("div", { class: "buttons" }, actions(page, row)),
      class: "acts tight",
    },
  ];
  const buttons = el(
    "div",
    { class: "buttons" },
    button(t("users.add"), () => add(page), "main"),
  );
  const commands = waiting.map((each) => handover(`${t("node.remedy")} (${t("users.waiting")})`, each.command ?? ""));
  put(page.main, head(t("page.users"), buttons), commands, table(t("page.users"), columns, users));
}
