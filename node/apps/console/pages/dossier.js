// Dossier: all that the agencies say about one report, event, actor, campaign, malware or other object, with the source of each
// statement. node/apps/console/dossier/dossier.h explains heads and parts.
import { may } from "./act.js";
import { ask } from "./ask.js";
import { attachments } from "./attached.js";
import { attack } from "./attack.js";
import { csv, download } from "./files.js";
import { comments } from "./comments.js";
import { button, toast } from "./forms.js";
import { graph } from "./graph.js";
import { markdown } from "./markdown.js";
import { news_load, news_section } from "./news.js";
import { person_of, stored_facts } from "./object.js";
import { person_page } from "./person.js";
import { CONTAINERS } from "./reach.js";
import { address, badge, card, el, empty, foreign, head, put, section, style, sure, tlp, when } from "./show.js";
import { slots } from "./slots.js";
import { strictest } from "./subjects.js";
import { cut, joined, kind_label, link_to, long_table, OWN_LIST, sources, title_of, type_name, verdict_badge } from "./terms.js";
import { has, number, sentence, t } from "./words.js";

await style("dossier.css");

/** @typedef {Relationship & {froms: Set<DossierPart>, tos: Set<DossierPart>}} Sentence */

const TEXT_SHOWN = 900; // characters of a text that are shown without a click
const NAMED_MOST = 8; // things that one sentence names

// --- what each agency says ---

/** @param {string} source */
function folded(source) {
  const text = markdown(source);
  if (source.length <= TEXT_SHOWN) return text;
  const more = el("button", { type: "button", class: "link", "aria-expanded": "false" }, t("text.whole"));
  const unfold = (/** @type {boolean} */ open) => {
    text.classList.toggle("folded", !open);
    more.setAttribute("aria-expanded", String(open));
    more.textContent = t(open ? "text.less" : "text.whole");
  };
  more.addEventListener("click", () => unfold(text.classList.contains("folded")));
  text.addEventListener("focusin", () => unfold(true));
  unfold(false);
  return [text, more];
}

/** @param {{type: string}} each */
const is_event = (each) => each.type === "x-misp-event";
/** @param {DossierHead} each */
const is_ours = (each) => each.own || each.author === OWN_LIST;
/** @param {DossierHead} each */
const acted_on = (each) => ({ ...each, own: is_ours(each), whole: each.id, id: each.stored.object.id, title: title_of(each) });

/** @param {DossierHead} head */
const continuation = ({ own, type, id, revoked }) =>
  own &&
  type === "report" &&
  !revoked &&
  may("share") &&
  button(t("report.continue"), () => (location.hash = address("share", { id })));

/** @param {DossierHead} each @param {Dossier} dossier @param {Page} page */
function statement(each, dossier, page) {
  const line = [
    each.title !== dossier.title && each.type !== "relationship" && sentence("known.as", { name: foreign(each.title, 80) }),
    when(each.modified),
  ];
  return card(
    el(
      "p",
      { class: "byline" },
      el("strong", {}, foreign(each.author, 80)),
      el("span", { class: "quiet" }, joined(line, " · ")),
      each.revoked && badge(t("revoked"), "warn"),
      tlp(each.tlp),
    ),
    each.text && folded(each.text),
    stored_facts(each.stored, is_event(each)),
    el("div", { class: "buttons" }, continuation(each), slots.object?.(acted_on(each), page)),
  );
}

// Each report has an object of its own for an actor that it names. Those that say no more than the name need no card each.
/** @param {DossierHead[]} heads */
function telling(heads) {
  const said = (/** @type {DossierHead} */ { author, title, text, tlp: label, revoked, stored: { object } }) =>
    JSON.stringify([author, title, text, label, revoked, { ...object, id: 0, created: 0, modified: 0 }]);
  const seen = new Set();
  return heads.filter((each) => !seen.has(said(each)) && seen.add(said(each)));
}

// --- the parts ---

/** @param {Outline} dossier @param {...string} names */
const of = (dossier, ...names) => dossier.parts.filter((each) => names.includes(each.section));

/** @param {Outline} dossier */
function involved(dossier) {
  const several = new Set(dossier.parts.flatMap((each) => (each.section === "remark" ? [] : each.sources))).size > 1;
  const group = (/** @type {string} */ name) => {
    const parts = of(dossier, name),
      row = (/** @type {DossierPart} */ each) =>
        el("li", {}, link_to(each, 70), several && [" ", el("small", {}, sources(each.sources))]),
      first = parts.slice(0, parts.length > 6 ? 5 : 6),
      rest = parts.slice(first.length);
    if (parts.length === 0) return null;
    return section(
      [t("section." + name), el("small", {}, number(parts.length))],
      el("ul", { class: "plain names" }, first.map(row)),
      rest.length > 0 &&
        el(
          "details",
          {},
          el("summary", {}, t("and.more", { count: rest.length })),
          el("ul", { class: "plain names" }, rest.map(row)),
        ),
    );
  };
  return ["actor", "campaign", "malware", "report", "mention"].map(group).filter(Boolean);
}

/** @param {DossierPart} row */
const sighted = (row) =>
  joined([
    row.seen && t("sighting.seen", { count: row.seen }),
    row.false_positive && t("sighting.false_positive", { count: row.false_positive }),
  ]);

/** @param {DossierPart} row */
const named = (row) => [link_to(row), row.revoked && [" ", badge(t("revoked"))]];
/** @param {DossierPart} row */
const comment = (row) => row.text && row.text !== row.title && foreign(row.text, 90);

// A file of the page is an export like one from the list: the policy's exit must let all of it out, and the ledger records it.
// The dossier is read again, since parts may have been recalled while the page was open.
/** @param {Outline} dossier @param {string} format */
async function leaving({ id }, format) {
  const now = await ask("dossier", { id });
  if (now.heads.length === 0) throw new Error(t("dossier.gone"));
  const withheld = async (/** @type {string} */ said) => (await ask("export", { dossiers: id, format, said })).withheld;
  const talked = format === "stix" && of(now, "remark", "mention").length > 0;
  if (talked && (await withheld("yes")) === 0) return now;
  const count = await withheld("");
  if (count > 0) throw new Error(t("selection.withheld", { count }) + " " + t("dossier.export.rest"));
  if (talked) toast(t("dossier.export.unsaid"));
  const parts = now.parts.filter((each) => !["remark", "mention"].includes(each.section)),
    places = new Map(parts.map((each, at) => [each, at]));
  /** @param {Relationship} each */
  const moved = (each) => ({ ...each, from: places.get(now.parts[each.from]) ?? -1, to: places.get(now.parts[each.to]) ?? -1 });
  return { ...now, parts, relationships: now.relationships.map(moved).filter((each) => each.from >= 0 && each.to >= 0) };
}

/** @param {DossierPart[]} parts */
function sorted(parts) {
  const order = (/** @type {DossierPart} */ row) => ["block", "detect", "context", "harmless"].indexOf(row.verdict ?? "") >>> 0;
  return parts.sort((a, b) => order(a) - order(b) || (a.kind || "").localeCompare(b.kind || ""));
}

/** @param {Outline} dossier @param {string} name */
function values(dossier, name) {
  const rows = sorted(of(dossier, name));
  if (rows.length === 0) return null;
  /** @type {Columns<DossierPart>} */
  const columns = [
    { head: t({ file: "type.file", value: "pasted.value" }[name] ?? "name"), cell: named },
    { head: t("kind"), cell: (row) => kind_label(row), class: "tight" },
    rows.some((row) => row.verdict) && { head: t("verdict"), cell: verdict_badge, class: "tight" },
    rows.some((row) => row.seen || row.false_positive) && { head: t("sightings"), cell: sighted, class: "tight" },
    rows.some(comment) && { head: t("comment"), cell: comment, class: "comment quiet note" },
    { head: t("source"), cell: (row) => sources(row.sources), class: "name" },
  ];
  const title = t("section." + name),
    place = el("div", {}, long_table(title, columns, rows));
  const filter = el("input", { type: "search", "aria-label": t("values.filter"), placeholder: t("values.filter") });
  filter.addEventListener("input", () => {
    const wanted = filter.value.trim().toLowerCase(),
      found = rows.filter((row) => (row.title + " " + (row.text || "")).toLowerCase().includes(wanted));
    put(place, found.length > 0 ? long_table(title, columns, found) : empty(t("values.none")));
  });
  /** @param {DossierPart} row */
  const line = (row) =>
    [row.value ?? row.title, row.value_kind ?? row.kind, row.verdict, row.tlp, row.sources.join(" "), row.text];
  const save = async () => {
    const lines = sorted(of(await leaving(dossier, "csv"), name)).map(line);
    download("indicators.csv", csv([["value", "kind", "verdict", "tlp", "sources", "comment"], ...lines]), "text/csv");
  };
  const tools = el("div", { class: "buttons" }, rows.length > 25 && filter, name === "value" && button(t("download.csv"), save));
  const bar = el("div", { class: "bar" }, el("h2", {}, title, " ", el("small", {}, number(rows.length))), tools);
  return el("section", { id: "part-" + name }, bar, place);
}

/** @param {DossierPart[]} parts */
function list(parts) {
  const links = parts.map((each) => link_to(each, 60));
  if (links.length <= NAMED_MOST) return joined(links);
  const more = button(t("and.more", { count: links.length - NAMED_MOST }), () => put(node, joined(links)), "link");
  const node = el("span", {}, joined(links.slice(0, NAMED_MOST)), " ", more);
  return node;
}

// "Sandworm uses A, B and C": the relationships that share a verb, their sources and one end make one sentence.
/** @param {Outline} dossier */
function relationships({ parts, relationships: all }) {
  /** @type {Map<string, Sentence>} */
  const groups = new Map();
  for (const each of all) {
    const plural = each.to === 0 || parts[each.from].section === "value",
      key = JSON.stringify([
        plural,
        plural ? each.to : each.from,
        each.verb,
        each.sources,
        parts[plural ? each.from : each.to].section,
      ]);
    const group = groups.get(key) || { ...each, froms: new Set(), tos: new Set() };
    groups.set(key, group);
    group.froms.add(parts[each.from]);
    group.tos.add(parts[each.to]);
  }
  const rows = [...groups.values()].sort((a, b) => +(parts[a.from].section === "value") - +(parts[b.from].section === "value"));
  /** @param {Set<DossierPart>} set */
  const ends = (set) => (set.size === 1 && set.has(parts[0]) ? el("strong", {}, cut(title_of(parts[0]), 60)) : list([...set]));
  const words = (/** @type {Sentence} */ row) => [
    sentence(has("verb." + row.verb) ? "verb." + row.verb : "verb.other", {
      count: row.froms.size,
      from: ends(row.froms),
      to: ends(row.tos),
      verb: foreign(row.verb.replaceAll("-", " "), 40),
    }),
    row.text && row.froms.size + row.tos.size === 2 && el("div", { class: "quiet note" }, markdown(row.text)),
  ];
  /** @type {Columns<Sentence>} */
  const columns = [
    { head: t("statement"), cell: words },
    { head: t("source"), cell: (row) => sources(row.sources), class: "name" },
  ];
  return rows.length > 0 && section(t("section.relationship"), long_table(t("section.relationship"), columns, rows, 12));
}

/** @param {DossierPart[]} parts */
function remarks(parts) {
  const remark = (/** @type {DossierPart} */ each) =>
    card(
      el(
        "p",
        { class: "byline" },
        el("strong", {}, sources(each.sources)),
        el(
          "span",
          { class: "quiet" },
          joined([type_name(each.type), each.title && foreign(each.title, 120), when(each.modified)], " · "),
        ),
        tlp(each.tlp),
      ),
      each.text && folded(each.text),
    );
  const rest = parts.slice(5),
    /** @type {Columns<DossierPart>} */
    columns = [
      { head: t("kind"), cell: named },
      { head: t("comment"), cell: comment },
      { head: t("time"), cell: (row) => when(row.modified), class: "tight" },
      { head: t("source"), cell: (row) => sources(row.sources), class: "name" },
    ];
  const title = t("section.remark");
  return parts.length > 0 && section(title, parts.slice(0, 5).map(remark), rest.length > 0 && long_table(title, columns, rest, 10));
}

// --- the page ---

/** @param {Dossier} dossier @param {Awaited<ReturnType<typeof comments>>} talk */
function top(dossier, talk) {
  const subject = dossier.parts[0],
    kind = kind_label(subject, type_name(dossier.type)),
    blocked = of(dossier, "value", "file").filter((each) => each.verdict === "block").length;
  /** @param {string} name @param {string} key */
  const jump = (name, key) => {
    const count = of(dossier, name).length;
    return count > 0 && button(t(key, { count }), () => sure(document.getElementById("part-" + name)).scrollIntoView(), "link");
  };
  const save = async () => download("dossier.json", JSON.stringify(await leaving(dossier, "stix"), null, 1), "application/json");
  return el(
    "div",
    { class: "title" },
    el("p", { class: "eyebrow" }, joined([kind, subject.code && foreign(subject.code)], " · ")),
    head(foreign(title_of(dossier), 200), el("div", { class: "buttons" }, button(t("download.json"), save))),
    el(
      "p",
      { class: "figures" },
      tlp(strictest([...dossier.heads, ...dossier.parts].map((each) => each.tlp))),
      subject.value && el("a", { href: address("search", { value: subject.value }) }, t("value.page")),
      verdict_badge(subject),
      talk.objections > 0 && button(t("objection.count", { count: talk.objections }), () => talk.scrollIntoView(), "link"),
      el("span", {}, sources(subject.sources)),
      jump("value", "count.indicators"),
      blocked > 0 && badge(t("count.blocked", { count: blocked }), "bad"),
      jump("technique", "count.techniques"),
      jump("file", "count.files"),
      talk.ids.size > 0 && button(t("comments.count", { count: talk.ids.size }), () => talk.scrollIntoView(), "link"),
    ),
  );
}

/** @param {Outline} dossier @param {HTMLElement} statements */
function opening(dossier, statements) {
  const beside = involved(dossier);
  return beside.length > 0 ? el("div", { class: "columns" }, statements, el("div", { class: "column" }, beside)) : statements;
}

/** @param {Outline} dossier @param {number} room */
const contents = (dossier, room) => [
  graph(dossier, room),
  attack(of(dossier, "technique"), is_event(dossier)),
  values(dossier, "value"),
  values(dossier, "file"),
  relationships(dossier),
  values(dossier, "other"),
];

/**
 * A dossier that the node does not have yet, so its links lead nowhere.
 * @param {Outline} dossier @param {number} room for the graph
 */
export function preview(dossier, room) {
  const [{ author, text, tlp: label }] = dossier.heads;
  const byline = el("p", { class: "byline" }, el("strong", {}, foreign(author, 80)), tlp(label));
  const node = el(
    "div",
    { class: "column", onclick: (event) => event.target.closest("a") && event.preventDefault() },
    dossier.title && el("h3", {}, foreign(dossier.title, 200)),
    opening(dossier, card(byline, text && folded(text))),
    contents(dossier, room),
  );
  node.querySelector("#part-value .bar > .buttons")?.remove();
  return node;
}

// Only a report's author has its values, so only there can they be disputed.
/** @param {Dossier} dossier @param {Page} page */
function talk_of(dossier, page) {
  const [{ author, type }] = dossier.heads,
    listed = ["report", "x-misp-event"].includes(type) ? dossier.parts.slice(1) : [];
  const parts = listed
    .filter((each) => each.id && each.sources.includes(author))
    .map((each) => ({ ...each, id: sure(each.id), author }));
  const subjects = dossier.heads.map((each) => ({ ...acted_on(each), id: each.id }));
  return comments(subjects, page, parts);
}

/** The hosts that have a vulnerability. @param {Dossier} dossier @param {Page} page */
async function wave_of(dossier, page) {
  const names = dossier.type === "vulnerability" ? [dossier.parts[0]?.code, dossier.title] : [],
    cve = names.find((name) => /^CVE-\d{4}-\d{4,}$/i.test(name ?? ""));
  return cve ? (await import("./wave.js")).wave_section(cve, page) : null;
}

/** The user's news says who has ended it, and why. @param {string} id @param {Page} page */
async function absent(id, page) {
  const news = (await news_load(page.signal)).news.filter((each) => id && each.about === id);
  put(
    page.main,
    head(t("dossier.unknown")),
    news_section({ news, more: false }, page),
    await slots.kept?.(id, page),
    empty(t("dossier.gone"), el("a", { href: "#dossiers" }, t("dossier.gone.next"))),
  );
}

/** @param {Page} page */
export async function show(page) {
  const { main, fields, signal } = page;
  const dossier = await ask("dossier", { id: fields.id || "" }, signal);
  if (dossier.heads.length === 0) return absent(fields.id || "", page);
  const talk = await talk_of(dossier, page),
    said = of(dossier, "remark").filter((each) => !talk.ids.has(each.id));
  const found = ["identity", "threat-actor"].includes(dossier.type) && (await ask("search", { value: fields.id }, signal)).objects;
  const records = found ? found.filter((each) => each.object.id === fields.id && person_of(each)) : [];
  // A record of a person is never merged with another agency's: each has a page of its own, one below the other.
  if (records.length > 0) {
    const pages = await Promise.all(records.map((each) => person_page(each, of(dossier, "file"), page)));
    const others = dossier.relationships.filter((each) => dossier.parts[each.from].section !== "file");
    return put(main, pages, relationships({ ...dossier, relationships: others }), talk, remarks(said));
  }
  const statements = el(
      "div",
      { class: "statements" },
      telling(dossier.heads).map((each) => statement(each, dossier, page)),
    ),
    first = dossier.heads.find(is_ours) || dossier.heads[0],
    attached = await attachments(dossier.type === "file" ? dossier.parts.slice(0, 1) : of(dossier, "file"), signal);
  put(
    main,
    top(dossier, talk),
    dossier.cut && el("p", { class: "notice" }, t("dossier.cut")),
    opening(dossier, statements),
    await wave_of(dossier, page),
    attached,
    slots.reach?.(acted_on(first), page),
    contents(dossier, main.clientWidth - 84),
    talk,
    remarks(said),
    dossier.missing > 0 && el("p", { class: "quiet" }, t("dossier.missing", { count: dossier.missing })),
    CONTAINERS.includes(dossier.type) && el("p", { class: "quiet" }, t("count.rule")),
  );
}
