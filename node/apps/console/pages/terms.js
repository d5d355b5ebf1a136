// terms: STIX's and Comity's terms in the user's language, and the small pieces that the pages for reading share.
import { address, badge, el, foreign, icon, last_day, plain, put, sorted_rows, sure, table, table_rows } from "./show.js";
import { has, t, t_or } from "./words.js";

// As title_of_type in node/formats/stix/title.c.
/** @param {string} type */
const type_words = (type) =>
  plain(type, 64)
    .replace(/^(x-)?(comity-)?(misp-)?(mitre-)?(opencti-)?/, "")
    .replaceAll("-", " ")
    .replace(/^[a-z]/, (letter) => letter.toUpperCase());
/** @param {string} type of an object */
export const type_name = (type) => t_or("type." + type, type_words(type));
/** @param {string} kind of a value */
export const kind_name = (kind) => t_or("kind." + kind, type_name(kind));

/** The kinds of values that investigators follow. Each has an icon. */
export const FOLLOWED = ["iban", "wallet", "phone", "handle"];

/** The kind of an account, wallet, telephone or the like. A record of one has it before its title. @param {Kinded} thing */
export const value_kind_of = ({ value_kind, title = "" }) =>
  value_kind || /^(iban|wallet|phone|plate|vin|document):\S+$/.exec(title)?.[1];

/** A thing's kind with its icon. @param {Kinded} thing @param {Content} [otherwise] if it is no account or the like */
export function kind_label(thing, otherwise = undefined) {
  const kind = value_kind_of(thing) ?? thing.kind ?? "";
  if (FOLLOWED.includes(kind)) return el("span", { class: "kind" }, icon(kind), kind_name(kind));
  return value_kind_of(thing) || !otherwise ? kind_name(kind || (thing.type ?? "")) : otherwise;
}

/** Why a value has its verdict. @param {string | undefined} reason @param {Kinded} thing */
export const reason_words = (reason, thing) => t("reason." + (reason === "unblockable" && thing.value_kind ? "followed" : reason));

/**
 * What a thing is called. The node makes each title (node/formats/stix/title.h), and this translates its English parts: a type
 * that stands for an object without words, and the kind before an identifier.
 * @param {Titled} thing a row, or an answer with its `object`
 */
export function title_of({ title = "", object, type = String(Object(object).type ?? "") }) {
  const [, kind, identifier] = /^([a-z]+):(\S+)$/.exec(title) ?? [];
  if (has("person.field." + kind)) return t("person.field." + kind) + " " + identifier;
  return title && title !== type_words(type) ? title : type_name(type);
}

/** A recall's reasons that nobody has typed. Partners get them in English. */
export const USUAL_REASONS = {
  back: "Its author has taken the comment back.",
  ended: "what it is about has ended",
  harmless: "a false positive: its author has accepted a report that it is harmless",
};
/** @param {string} text */
export const recall_reason = (text) =>
  t_or("recall.usual." + Object.entries(USUAL_REASONS).find(([, words]) => words === text)?.[0], text);

/** @type {Values} */
export const verdict_tones = { block: "bad", detect: "warn", harmless: "good", context: "" };

/** @param {Verdict & Kinded} row */
export function verdict_badge({ verdict, verdict_reason, never_block, value_kind }) {
  if (never_block || verdict_reason === "never-block") return badge(t("verdict.never"), "good");
  if (!verdict || verdict === "none") return null;
  const node = badge(t("verdict." + (verdict_reason === "own-benign" ? "own" : verdict)), verdict_tones[verdict]);
  node.title = reason_words(verdict_reason, { value_kind });
  return node;
}

/** A link to a value's page or to a dossier. @param {Titled} thing */
export function link_to(thing, most = 120) {
  const href =
    thing.value || !thing.id ? address("search", { value: thing.value || thing.title }) : address("dossier", { id: thing.id });
  return el("a", { href, class: thing.value && thing.title?.startsWith(thing.value) ? "value" : null }, cut(title_of(thing), most));
}

/** Like `foreign`, without a button: for links. @param {string} text @param {number} most */
export const cut = (text, most) =>
  foreign(Array.from(text.slice(0, 2 * most + 2)).length > most ? plain(text, most) : text, Infinity);

/** @param {Content[]} items */
export const joined = (items, between = ", ") => items.filter(Boolean).map((each, at) => [at > 0 ? between : null, each]);

/** The agencies behind a statement. @param {string[]} names */
export const sources = (names) => el("span", { class: "sources" }, joined(names.map((each) => foreign(each, 60))));

/**
 * A table that shows `step` rows at a time.
 * @template Row
 * @param {string} caption @param {Columns<Row>} columns @param {Row[]} rows
 */
export function long_table(caption, columns, rows, step = 25) {
  let ordered = rows,
    count = rows.length < 1.2 * step ? rows.length : step;
  /** @param {Column<Row>} column @param {boolean} down */
  const sort = (column, down) => {
    ordered = sorted_rows(rows, column, down);
    put(node.tBodies[0], table_rows(columns, ordered.slice(0, count)));
  };
  const further = () => Math.min(rows.length - count, 3 * count, 1000),
    offer = () =>
      count < rows.length ? put(more, t("rows.more", { count: further(), left: rows.length - count })) : more.remove();
  const onclick = () => {
    const lines = table_rows(columns, ordered.slice(count, count + further()));
    count += lines.length;
    node.tBodies[0].append(...lines);
    offer();
    lines[0].querySelector("a")?.focus();
  };
  const node = table(caption, columns, rows.slice(0, count), {}, sort),
    more = el("button", { type: "button", onclick }),
    place = el("div", { class: "long" }, node, more);
  offer();
  return place;
}

/** An object's conditions of use as clauses. @param {Marks} marks */
export const conditions = (marks) =>
  joined(
    [
      ...(marks.handling || []).map((code) => t("condition." + code)),
      marks.handling_text && foreign(marks.handling_text),
      marks.pap && t_or("condition." + marks.pap, marks.pap),
      marks.personal && t("condition.personal"),
      marks.police_data && t("condition.police"),
      ...(marks.levels || []).map((each) =>
        foreign([each.authority, each.level, ...(each.caveats || []), ...(each.releasable_to || [])].join(" ")),
      ),
      ...["purposes", "legal_basis", "case", "gradings", "retain_until", "unknown_marking"]
        .filter((key) => marks[key])
        .map((key) => [
          t("condition." + key),
          " ",
          key === "retain_until" ? last_day(sure(marks.retain_until)) : foreign(flat(marks[key])),
        ]),
    ],
    "; ",
  );
/** @param {unknown} value @returns {string} */
const flat = (value) =>
  typeof value === "object"
    ? Object.values(value ?? {})
        .map(flat)
        .join(", ")
    : String(value);

// A long list of values is no address: it stays in this page's memory.
/** @type {string[]} */
const lists = [];
/** The address that hands a text to a page. @param {string} page @param {string} text @param {number} most in the address itself */
export function text_address(page, text, most) {
  if (text.length <= most) return address(page, { value: text });
  if (lists.length >= 5) lists[lists.length - 5] = "";
  return address(page, { list: lists.push(text) });
}
/** The address that looks this text up. @param {string} text */
export const search_address = (text) => text_address("search", text, 2000);
/** The text of such an address; empty if it is gone. @param {Values} fields */
export const searched = (fields) => (fields.value || lists[Number(fields.list) - 1] || "").trim();

/** A long series of requests may be faster than the node allows. @template Result @param {() => Promise<Result>} work */
export async function patiently(work) {
  for (;;) {
    try {
      return await work();
    } catch (thrown) {
      const error = /** @type {Failure} */ (thrown);
      if (error.status !== 429) throw error;
      await new Promise((resume) => setTimeout(resume, 300));
    }
  }
}

/** The author of what this agency has written for itself alone. Other lists are sources. */
export const OWN_LIST = "list:own";
/** Is the author a list that this agency keeps for itself? @param {{author?: string}} object */
export const is_kept = ({ author }) => Boolean(author?.startsWith("list:"));
