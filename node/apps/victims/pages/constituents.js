// Constituents: the table of the organisations that this agency warns, and the hosts that they call not theirs. The field `search`
// chooses rows.
import { may, reasoned, told } from "./act.js";
import { off_note } from "./advisories.js";
import { area, button, check, choice, dialog, field, form, toast } from "./forms.js";
import { address, badge, copier, el, empty, foreign, head, put, section, style, table, when } from "./show.js";
import { table_upload } from "./table_upload.js";
import { long_table } from "./terms.js";
import { number, t } from "./words.js";

/** @param {Constituent | null} row null: a new one @param {string} off */
function edit(row, off) {
  const lists = /** @type {const} */ (["networks", "asns", "domains"]),
    languages = [
      ["", t("constituents.both")],
      ["en", "English"],
      ["de", "Deutsch"],
    ];
  const fields = [
    !row && field(t("constituents.name"), { name: "name", required: true }),
    lists.map((name) => area(t("constituents." + name), { name, rows: 2, value: row?.[name] ?? "" })),
    field(t("constituents.sector"), { name: "sector", value: row?.sector ?? "" }),
    field(t("constituents.contact"), { name: "contact", value: row?.contact ?? "" }, !off && t("constituents.contact.note")),
    off_note(off),
    choice(t("constituents.language"), "language", languages, row?.language),
  ];
  return dialog(row ? foreign(row.name) : t("constituents.add"), fields, t("constituents.save"), (values) =>
    told(row ? "constituent edit" : "constituent add", { name: row?.id, ...values }),
  );
}

/** @param {ConstituentsLoaded} answer */
function understood(answer) {
  if ("problems" in answer) {
    const lines = answer.problems.trimEnd().split("\n");
    return el("ul", { class: "problem" }, lines.map((line) => el("li", {}, foreign(line, 500))));
  }
  /** @type {Columns<UnderstoodConstituent>} */
  const columns = [
    { head: t("constituents.name"), cell: (row) => [foreign(row.name), row.joined && [" ", badge(t("upload.joined"), "warn")]] },
    { head: t("constituents.claims"), cell: (row) => foreign(row.claims, 200) },
    { head: t("upload.addresses"), cell: (row) => number(row.addresses), class: "number", by: (row) => row.addresses },
    { head: t("constituents.contact"), cell: (row) => foreign(row.contact, 200) },
    { head: t("constituents.sector"), cell: (row) => foreign(row.sector) },
  ];
  const { added, changed, removed, unchanged } = answer,
    names = (/** @type {{name: string}[]} */ rows) => foreign(rows.map((row) => row.name).join("; "), 2000),
    gone = answer.changes.filter((row) => row.change === "removed");
  return [
    el("p", {}, el("strong", {}, t("upload.changes", { added, changed, removed, unchanged }))),
    removed > 0 && el("p", { class: "notice" }, t("upload.removes"), " ", names(gone)),
    answer.joined > 0 && [
      el("p", { class: "notice" }, t("upload.joins"), " ", names(answer.joins)),
      check(t("upload.join"), { name: "join", required: true }),
    ],
    answer.unread && el("p", { class: "quiet" }, t("upload.unread"), " ", foreign(answer.unread)),
    answer.notes.map((note) => el("p", { class: "quiet" }, foreign(note.text))),
    long_table(t("page.constituents"), columns, answer.constituents),
  ];
}

function load() {
  const words = { title: t("constituents.load"), note: t("constituents.load.note"), multiple: false };
  return table_upload(
    words,
    (fields) => reasoned("constituents", fields),
    understood,
    (answer, { join }) => {
      if ("problems" in answer) throw new Error(t("upload.mend"));
      return { removals: answer.removed, joins: join ? answer.joined : 0 };
    },
  );
}

/** @param {Constituent} row */
async function link_show(row) {
  const { link } = await told("constituent link", { name: row.id }),
    open = el("a", { href: link, target: "_blank", rel: "noreferrer" }, t("constituents.link.open"));
  const content = [
    el("p", {}, t("constituents.link.note")),
    el("p", { class: "value" }, link),
    el("p", {}, open, " ", copier(link)),
  ];
  await dialog(foreign(row.name), content, t("close"), () => {});
}

/**
 * A button that asks, and then makes the request.
 * @param {string} verb @param {string} id @param {string} name @param {Reload} reload
 */
function deed(verb, id, name, reload) {
  const press = async () => {
    const note = el("p", {}, t("constituents." + verb + ".note"));
    if (!(await dialog(foreign(name), note, t("constituents." + verb), () => told("constituent " + verb, { name: id })))) return;
    toast(t("constituents.done"));
    await reload();
  };
  return button(t("constituents." + verb), press, "link");
}
/** @param {string[]} verbs @param {string} id @param {string} name @param {Reload} reload */
const deeds = (verbs, id, name, reload) => verbs.map((verb) => [deed(verb, id, name, reload), " "]);

/** @param {Requests["constituent disowned"]} waiting @param {Reload} reload */
function answers({ disowned }, reload) {
  /** @type {Columns<Disowned>} */
  const columns = [
    { head: t("constituents.host"), cell: (row) => el("span", { class: "value" }, foreign(row.host)) },
    { head: t("constituents.name"), cell: (row) => foreign(row.constituent, 60) },
    { head: t("constituents.since"), cell: (row) => when(row.since) },
    { head: t("constituents.deeds"), cell: (row) => deeds(["confirm", "reject"], row.id, row.host, reload), class: "tight" },
  ];
  return disowned.length > 0 && section(t("constituents.disowned"), long_table(t("constituents.disowned"), columns, disowned));
}

/** @param {Constituent} row */
const claims = (row) => foreign([row.networks, row.asns, row.domains].filter(Boolean).join(", "), 80);
/** @param {Constituent} row */
const mailed = (row) => [when(row.mailed ?? undefined), row.mail_failed && [" ", badge(t("constituents.failed"), "bad")]];

/** @param {Requests["constituent list"]} first @param {Fields} asked @param {Reload} reload */
function listing(first, asked, reload) {
  /** @type {Columns<Constituent>} */
  const columns = [
    {
      head: t("constituents.name"),
      cell: (row) => button(foreign(row.name), async () => (await edit(row, first.off)) && reload(), "link"),
      class: "constituent",
    },
    { head: t("constituents.sector"), cell: (row) => foreign(row.sector), class: "constituent" },
    { head: t("constituents.claims"), cell: claims },
    { head: t("constituents.contact"), cell: (row) => foreign(row.contact, 80) },
    { head: t("constituents.mailed"), cell: mailed },
    {
      head: t("constituents.deeds"),
      cell: (row) => [
        may("advise") && [
          el("a", { href: address("advisories", { to: "constituent:" + row.name }) }, t("constituents.write")),
          " ",
          first.off !== "page" && [button(t("constituents.link"), () => link_show(row), "link"), " "],
        ],
        deeds(["unlink", "remove"], row.id, row.name, reload),
      ],
    },
  ];
  let { constituents: rows, cursor } = first;
  const list = el("div", {});
  const more = button(t("findings.more"), async () => {
    const next = await told("constituent list", { ...asked, from: cursor });
    [rows, cursor] = [[...rows, ...next.constituents], next.cursor];
    draw();
  });
  const none = asked.search ? t("constituents.none") : t("constituents.empty");
  function draw() {
    put(list, rows.length > 0 ? table(t("page.constituents"), columns, rows, {}, false) : empty(none));
    more.hidden = cursor === 0;
  }
  draw();
  return [list, more];
}

/** @param {Page} page */
export async function show({ main, fields, signal, reload }) {
  await style("notifications.css");
  const asked = { search: fields.search ?? "", limit: 200 },
    first = await told("constituent list", asked, signal),
    waiting = await told("constituent disowned", {}, signal);
  const filter = form(
    field(t("constituents.search"), { name: "search", value: asked.search }),
    t("findings.filter"),
    (values) => (location.hash = address("constituents", { search: values.search.trim() })),
    { kind: "" },
  );
  filter.classList.add("finding-filter");
  put(
    main,
    head(
      t("page.constituents"),
      el(
        "div",
        { class: "buttons" },
        may("advise") && el("a", { href: "#advisories" }, t("page.advisories")),
        may("tables") && button(t("constituents.load"), async () => (await load()) && reload()),
        button(t("constituents.add"), async () => (await edit(null, first.off)) && reload(), "main"),
      ),
    ),
    first.mailer === "elsewhere" && el("p", { class: "quiet" }, t("constituents.elsewhere")),
    off_note(first.off),
    answers(waiting, reload),
    filter,
    listing(first, asked, reload),
  );
}
