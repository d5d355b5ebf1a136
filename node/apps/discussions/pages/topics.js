// Topics: a group's threads that are about no object. This page lists those of all groups, and the field `id` shows one.
// A post is plain text.
import { label_choice, labels, may, told } from "./act.js";
import { events } from "./ask.js";
import { file_fields, file_of_id, published } from "./attached.js";
import { area, button, dialog, field, form } from "./forms.js";
import { source_fold } from "./own_source.js";
import { address, badge, card, el, empty, foreign, head, part_of, plain, put, style, table, tlp, when } from "./show.js";
import { mark_read, unread } from "./unread.js";
import { number, t } from "./words.js";

await Promise.all([style("act.css"), style("comments.css")]);

const TEXT_MAX = 2000; // characters, so that they fit COMMENT_TEXT_BYTES_MAX
const TITLE_MAX = 120; // the node refuses more than TITLE_BYTES_MAX bytes
const FILES_MAX = 4; // COMMENT_FILES_MAX

// --- writing ---

/**
 * The fields of a post after its text, and the function that sends it. The node holds a post back until it has accepted all
 * its files. By the key, a form that is sent twice acts once.
 * @param {string} group its name
 */
function posting(group) {
  const files = file_fields({ required: false, most: FILES_MAX }),
    [picking, labelling, , removing] = files.node;
  const key = crypto.randomUUID();
  /** @param {"topic start" | "topic reply"} name @param {Fields} body @param {Values} values */
  const send = async (name, body, { text, own_source }) => {
    const posted = await told(name, { ...body, text: text.replaceAll("\r\n", "\n"), files: files.ids(), own_source, key });
    part_of(labelling, "select").value = posted.tlp;
    if (posted.files_to) await files.send({ to: posted.files_to, marks: posted.marks }, true);
    return posted;
  };
  const fields = [
    el(
      "details",
      { class: "conditions" },
      el("summary", {}, t("topics.files")),
      el("div", { class: "fields" }, picking, removing, el("p", { class: "quiet" }, t("file.label.note"))),
    ),
    source_fold(),
    el("p", { class: "quiet" }, t("topics.note", { group: plain(group, 64) })),
  ];
  return { fields, send };
}

/** Tells the writer of members that do not get the post. @param {Posted | undefined} posted */
async function sent_tell(posted) {
  const names = (posted?.left_out ?? []).map((each) => each.agency).join(", ");
  if (names) await dialog(t("topics.left.out"), el("p", {}, t("sending.left.out"), " ", foreign(names)), t("close"), () => true);
}

/** @param {Group} group */
async function start(group) {
  const { fields, send } = posting(group.name),
    most = labels.indexOf(group.tlp_max);
  const all = [
    field(t("topics.title"), { name: "title", required: true, maxlength: TITLE_MAX }),
    area(t("topics.text"), { name: "text", required: true, maxlength: TEXT_MAX, rows: 6 }),
    label_choice(most >= 0 && most < labels.indexOf("TLP:AMBER") ? group.tlp_max : "TLP:AMBER"),
    fields,
  ];
  const posted = await dialog(t("topics.start"), all, t("topics.send"), (values) =>
    send("topic start", { group: group.id, title: values.title.trim(), tlp: labels.indexOf(values.tlp) + 1 }, values),
  );
  await sent_tell(posted);
  if (posted) location.hash = address("topics", { id: posted.id });
}

// --- a group's topics ---

/** @param {string} id of a group; empty: all groups @param {Page} page */
async function topics_list(id, page) {
  const { topics, more } = await told("topic list", { group: id }, page.signal);
  /** @param {Api["Topic"]} row */
  const title = (row) => [
    el(
      "a",
      { href: address("topics", { id: row.id, author: row.agency }) },
      el(row.unread > 0 ? "strong" : "span", {}, foreign(row.title, 160)),
    ),
    row.unread > 0 && [" ", badge(t("topics.unread", { count: row.unread }), "info")],
  ];
  /** @type {Columns<Requests["topic list"]["topics"][0]>} */
  const columns = [
    { head: t("topics.title"), cell: title, class: "name" },
    !id && { head: t("group"), cell: (row) => foreign(row.group, 64) },
    { head: t("act.label"), cell: (row) => tlp(row.tlp), class: "tight" },
    { head: t("topics.from"), cell: (row) => foreign(row.agency, 80) },
    { head: t("topics.replies"), cell: (row) => number(row.replies), class: "number" },
    { head: t("topics.last"), cell: (row) => when(row.last), class: "tight" },
  ];
  return [
    topics.length === 0 ? empty(t("topics.empty")) : table(t("page.topics"), columns, topics),
    more && empty(t("topics.cut")),
  ];
}

/** @param {Group} group @param {Page} page */
export async function group_topics(group, page) {
  const own = group.members?.find((each) => each.agency === page.user.agency),
    starts = may("share") && group.state === "running" && own?.state === "member";
  return el(
    "section",
    { class: "topics" },
    el(
      "div",
      { class: "bar" },
      el("h2", {}, t("page.topics")),
      starts &&
        el(
          "div",
          { class: "buttons" },
          button(t("topics.start"), () => start(group)),
        ),
    ),
    await topics_list(group.id, page),
  );
}

// --- one topic ---

/** @param {CommentRow} each @param {boolean} first @param {Page} page */
async function take_back(each, first, page) {
  const submit = () => told("recall", { cause: 1, reason: "Its author has taken the post back.", ids: [each.id] });
  const note = el("p", {}, t(first ? "topics.back.whole" : "topics.back.note"));
  if (!(await dialog(t("topics.back"), note, t("topics.back"), submit, { kind: "danger" }))) return;
  if (first) location.hash = "#inbox";
  else await page.reload();
}

/** @param {CommentRow} each @param {Page} page */
const post = (each, page) =>
  el(
    "li",
    { class: each.own ? "message ours" : "message", "data-key": each.id },
    el(
      "p",
      { class: "quiet" },
      el("strong", {}, foreign(each.agency, 80)),
      [" · ", when(each.time), " "],
      !each.readers && badge(t("topics.private")),
      each.own && may("share") && [" ", button(t("topics.back"), () => take_back(each, each.id === each.about, page), "link")],
    ),
    el("p", { class: "words" }, foreign(each.text, 2000)),
    each.files.map((id) => el("p", {}, file_of_id(id, published(each.agency, page.signal)))),
  );

/** @param {string} group @param {{id: string, author: string}} named @param {Page} page */
function reply_form(group, named, page) {
  const { fields, send } = posting(group);
  const words = area(t("topics.reply"), { name: "text", required: true, maxlength: TEXT_MAX });
  const submit = async (/** @type {Values} */ values) => {
    await sent_tell(await send("topic reply", named, values));
    await page.reload();
  };
  return card(form([words, fields], t("topics.send"), submit));
}

/** @param {Page} page */
export async function show(page) {
  if (!page.fields.id) {
    const groups = may("share") && el("div", { class: "buttons" }, el("a", { href: "#groups" }, t("topics.start.where")));
    return put(page.main, head(t("page.topics"), groups), await topics_list("", page));
  }
  const named = { id: page.fields.id, author: page.fields.author ?? "" },
    list = el("ul", { class: "plain" });
  const load = () => told("comment list", named, page.signal),
    thread = await load();
  if (!thread.topic) return put(page.main, head(t("page.topics")), empty(t("topics.none")));
  const { group, topic } = thread,
    home =
      group && page.user.role !== "reader" ? el("a", { href: address("groups", { name: group }) }, foreign(group)) : foreign(group);
  list.append(...thread.comments.map((each) => post(each, page)));
  put(
    page.main,
    head(foreign(thread.title, 240), tlp(thread.tlp), el("span", { class: "quiet" }, home)),
    el("section", { class: "comments" }, thread.more && empty(t("topics.cut.posts")), card(list)),
    group && may("share") && reply_form(group, named, page),
  );
  await mark_read([topic]);
  // New posts appear in place, so that a reply that is being typed stays.
  const look = async () => {
    const shown = new Map([...list.children].map((node) => [node.getAttribute("data-key"), node]));
    const { comments } = await load();
    if (comments.length === shown.size && comments.every((each) => shown.has(each.id))) return;
    list.replaceChildren(...comments.map((each) => shown.get(each.id) ?? post(each, page)));
    await mark_read([topic]);
  };
  events.addEventListener("unread", () => unread() > 0 && !document.hidden && look().catch(() => {}), { signal: page.signal });
}
