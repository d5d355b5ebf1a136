// Groups: joint operations of several agencies, with their members.
import { may, request, told } from "./act.js";
import { day_end, explained, label_choice, labels, name_props } from "./agency.js";
import { asker } from "./ask.js";
import { button, check, dialog, field, toast } from "./forms.js";
import { filter_text } from "./newest.js";
import {
  address,
  badge,
  card,
  distance,
  el,
  empty,
  facts,
  foreign,
  head,
  plain,
  problem,
  put,
  section,
  sure,
  table,
  tlp,
  until,
  when,
} from "./show.js";
import { group_plan } from "./tasks.js";
import { group_topics } from "./topics.js";
import { sentence, t, t_or } from "./words.js";

/** @template {string} Name @param {Name} name @param {Fields} body */
const send = async (name, body) => (await explained("groups", request(name, body))).documents[0];
const partner_names = async () => (await request("partners")).documents.map((each) => each.agency).sort();

/** @param {string} legend @param {string[]} names */
const ticks = (legend, names) =>
  el(
    "fieldset",
    { class: "ticks" },
    el("legend", {}, legend),
    names.map((name) => check(foreign(name), { name: "agency", value: name })),
  );
/** @param {HTMLFormElement} form */
const ticked = (form) => new FormData(form).getAll("agency");

/** @param {Group | GroupRow} group */
const objects_link = (group) =>
  el("a", { href: address("feed", { filter: "group = " + filter_text(group.name) }) }, t("groups.objects"));

/** @param {Group | GroupRow} group */
function state_badge(group) {
  const { state, membership } = group,
    own = "members" in group && group.members?.find((each) => each.agency === sure(asker.user).agency);
  if (state === "over") return badge(t("groups.state.over"));
  if (("standing" in group && group.standing === "left") || (own && ["left", "removed"].includes(own.state)))
    return badge(t("groups.state.removed"));
  if (membership && membership !== "member") return badge(t("groups.state." + membership), membership === "invited" ? "warn" : "");
  return badge(t("groups.state." + state), state === "running" ? "good" : "info");
}

// --- all groups ---

async function create() {
  const partners = await partner_names();
  const fields = [
    field(t("name"), { ...name_props, name: "name", required: true }, t("agency.name.note")),
    field(t("groups.purpose"), { name: "purpose", maxlength: 200 }),
    el(
      "div",
      { class: "pair" },
      label_choice(t("label"), "TLP:AMBER"),
      field(t("groups.last.day"), { name: "until", type: "date" }, t("groups.last.note")),
    ),
    partners.length > 0 && [ticks(t("groups.members"), partners), el("p", { class: "quiet" }, t("groups.add.history.none"))],
    check(t("groups.hidden.choice"), { name: "hidden" }),
    check(t("groups.history.choice"), { name: "history" }),
  ];
  const made = await dialog(t("groups.create"), fields, t("groups.create.go"), async (values, form) => {
    const { name, purpose, label, hidden, history } = values;
    const body = { name, purpose, ceiling: labels.indexOf(label) + 1, ends_ms: day_end(values.until), threshold: 1 };
    const group = await send("group create", { ...body, hidden: Boolean(hidden), history: history ? 1 : 0 });
    // The group exists by now, so the form must not be sent again, whatever becomes of its members.
    if (ticked(form).length > 0) await send("group add", { name, agencies: ticked(form) }).catch(toast);
    return group;
  });
  if (made) location.hash = address("groups", { name: made.id.slice(0, 16) });
}

/** @param {Page} page */
async function all_show({ main, signal, user }) {
  const [{ groups }] = (await request("group list", {}, signal)).documents;
  const creates = may("groups") && user.collections === "*";
  /** @param {GroupRow} row */
  const link = (row) => el("a", { href: address("groups", { name: row.id.slice(0, 16) }) }, el("strong", {}, foreign(row.name)));
  /** @type {Columns<GroupRow>} */
  const columns = [
    { head: t("name"), cell: link, class: "name" },
    { head: t("state"), cell: state_badge },
    { head: t("label"), cell: (row) => tlp(row.tlp_max) },
    { head: el("span", { class: "unseen" }, t("objects")), cell: objects_link, class: "number" },
  ];
  groups.sort((a, b) => Number(a.state === "over") - Number(b.state === "over") || a.name.localeCompare(b.name));
  put(
    main,
    head(t("page.groups"), el("div", { class: "buttons" }, creates ? button(t("groups.create"), create, "main") : null)),
    groups.length === 0
      ? empty(t("groups.empty"), creates ? t("groups.empty.create") : t("groups.empty.ask"))
      : table(t("page.groups"), columns, groups),
  );
}

// --- one group ---

// Only a pinned member has a name that the node knows.
/** @param {DirectoryRow} row */
const by_name = (row) => !["no", "removed"].includes(row.pinned);

/** @param {Group} group */
async function cases_warning(group) {
  const { cases } = may("records") ? await told("case having", { name: group.id }) : { cases: [] };
  const link = (/** @type {string} */ name) => el("a", { href: address("cases", { name }) }, foreign(name, 64));
  return cases.map(({ name }) => el("p", { class: "notice" }, sentence("groups.close.case", { name: link(name) })));
}

/** @param {Group} group @param {string} name @param {Page} page */
function changes(group, name, { user, reload }) {
  const within = labels.includes(group.tlp_max) && labels.indexOf(group.tlp_max) <= labels.indexOf(user.label),
    open = may("groups") && group.state !== "over";
  const after = (/** @type {() => unknown} */ work) => async () => (await work()) && reload();
  /** @param {string} verb @param {Fields} body */
  const confirmed = (verb, body, shown = group.name) =>
    after(async () =>
      dialog(
        t(`groups.${verb}.title`, { name: plain(shown) }),
        [el("p", {}, t(`groups.${verb}.note`)), verb === "close" && (await cases_warning(group))],
        t("groups." + verb),
        () => send("group " + verb, body),
        { kind: "danger" },
      ),
    );
  const add = after(async () => {
    if (!within) throw new Error(t("groups.add.beyond", { label: group.tlp_max }));
    const names = (await partner_names()).filter(
      (each) => !sure(group.members).some((one) => one.agency === each && one.state === "member"),
    );
    if (names.length === 0) return toast(t("groups.all.in"));
    const fields = [ticks(t("page.partners"), names), el("p", { class: "quiet" }, t("groups.add.history." + group.history))];
    return dialog(t("groups.add"), fields, t("groups.add.go"), (_, form) => {
      if (ticked(form).length === 0) throw new Error(t("groups.add.none"));
      return send("group add", { name, agencies: ticked(form) });
    });
  });
  const leads = open && group.admins.includes(user.agency),
    own = group.members?.find((each) => each.agency === user.agency);
  const leaves = open && !leads && !["removed", "reader"].includes(own?.state ?? group.membership ?? "");
  const joins = open && (group.membership === "invited" || (!leads && own?.state === "member" && !own.agreed));
  return {
    buttons: [
      joins
        ? button(
            t("groups.join"),
            after(() => send("group join", { name })),
            "main",
          )
        : null,
      leads ? [button(t("groups.add"), add, "main"), button(t("groups.close"), confirmed("close", { name }))] : null,
      leaves ? button(t("groups.leave"), confirmed("leave", { name })) : null,
    ],
    remove: (/** @type {DirectoryRow} */ row) =>
      leads && row.state === "member" && row.pinned !== "self"
        ? button(
            t("groups.remove"),
            confirmed("remove", { name, agencies: [by_name(row) ? row.agency : row.id] }, row.agency),
            "link",
          )
        : null,
  };
}

/** @param {DirectoryRow} row */
const plain_state = (row) => (row.agreed || row.admin ? "groups.member.member" : "groups.member.invited");

// Who is who. A community's members have profiles, and its page also says who is there.
/** @param {Directory} directory @param {(row: DirectoryRow) => Content} remove */
function members({ directory: rows, community }, remove) {
  if (!rows) return empty(t("groups.members.hidden"));
  const small = (/** @type {string | undefined} */ text) => (text ? el("p", { class: "quiet" }, foreign(text, 128)) : null),
    mark = (/** @type {boolean} */ shown, /** @type {string} */ key, tone = "") =>
      shown ? [" ", badge(t_or(key, key), tone)] : null;
  const state = (/** @type {DirectoryRow} */ row) => [
    mark(row.state !== "member", "groups.member." + row.standing, "warn"),
    mark(row.state === "member" && !by_name(row), "groups.unpinned", "bad"),
    mark(row.suspended, "groups.suspended", "bad"),
  ];
  const name = (/** @type {DirectoryRow} */ row) => [
    el("strong", {}, foreign(row.agency)),
    mark(row.admin, "groups.admin"),
    community && state(row),
    small(row.name),
  ];
  const heard = (/** @type {DirectoryRow} */ row) =>
    !row.health ? "" : row.health === "linked" ? t("groups.heard.now") : row.heard ? distance(row.heard) : t("groups.heard.never");
  const admits = (/** @type {DirectoryRow} */ row) =>
    !row.direct
      ? badge(t("groups.indirect"))
      : row.admits_us && badge(t("groups.admits." + row.admits_us), { yes: "good", no: "bad" }[row.admits_us]);
  /** @type {Columns<DirectoryRow>} */
  const plain_columns = [
    {
      head: t("state"),
      cell: (row) => [state(row).some(Boolean) ? state(row) : t(plain_state(row)), by_name(row) && small(row.unreachable)],
    },
    { head: t("groups.since"), cell: (row) => when(row.removed ?? row.since), class: "tight" },
  ];
  /** @type {Columns<DirectoryRow>} */
  const profile_columns = [
    { head: t("groups.country"), cell: (row) => foreign(row.country), class: "tight" },
    { head: t("groups.contact"), cell: (row) => [foreign(row.email, 128), small(row.phone)] },
    { head: t("groups.heard"), cell: heard, by: (row) => (row.health === "linked" ? "now" : row.heard), class: "tight" },
    { head: t("groups.release"), cell: (row) => foreign(row.release, 20), class: "tight" },
    { head: t("groups.admits"), cell: admits, class: "tight" },
  ];
  /** @type {Columns<DirectoryRow>} */
  const columns = [
    { head: t("agency"), cell: name, class: "name" },
    ...(community ? profile_columns : plain_columns),
    {
      head: el("span", { class: "unseen" }, t("agency.actions")),
      cell: (row) => el("div", { class: "buttons" }, remove(row)),
      class: "acts",
    },
  ];
  return table(t("groups.members"), columns, rows);
}

/** @param {Page} page */
async function one_show(page) {
  const [group] = (await explained("groups.one", request("group show", { name: page.fields.name }, page.signal))).documents;
  // The ledger records a group as it was named, so the id is used only where the name fits another group too.
  const namesake = await send("group show", { name: group.name }).catch(() => null);
  const twins = (await send("group list", {})).groups.filter((each) => each.name === group.name).length > 1;
  const { buttons, remove } = changes(group, namesake?.id === group.id && !twins ? group.name : group.id, page);
  const community = await send("group directory", { name: group.id });
  const plan = await group_plan(group, page).catch(problem);
  const topics = !group.hidden && (await group_topics(group, page).catch(problem));
  const about = facts([
    [t("label"), tlp(group.tlp_max)],
    [t("groups.starts"), when(group.starts)],
    [t("groups.ends"), group.ends ? until(group.ends) : t("agency.no.end")],
    [t("groups.admins"), foreign(group.admins.join(", "))],
    [t("groups.known"), group.hidden ? t("groups.known.admins") : t("groups.known.all")],
    [t("groups.history"), group.history && t("groups.history." + group.history)],
    [t("groups.followed"), community.followed_up_to && tlp(community.followed_up_to)],
    [t("groups.case"), group.case && foreign(group.case)],
  ]);
  put(
    page.main,
    head(foreign(group.name), state_badge(group), el("div", { class: "buttons" }, buttons)),
    card(
      group.purpose ? el("p", {}, foreign(group.purpose)) : null,
      about,
      group.change_waiting ? el("p", {}, badge(t("groups.waiting"), "warn")) : null,
    ),
    topics,
    plan,
    section(t("groups.members"), members(community, remove)),
    el("p", {}, objects_link(group)),
  );
}

/** @param {Page} page */
export const show = (page) => (page.fields.name ? one_show(page) : all_show(page));
