// Look up: decides what a text is, and shows the page for it: an id's dossier, a value's page, a table of many values, or the
// dossiers with this name. Each page also has what known.js finds in the agency's cases and requests.
import { may } from "./act.js";
import { ask } from "./ask.js";
import { earlier_hits } from "./earlier.js";
import { area, button, form, progress } from "./forms.js";
import { known, known_sections } from "./known.js";
import { lookup, match_badge, match_link } from "./lookup.js";
import { object, person_of } from "./object.js";
import { address, card, el, empty, foreign, head, part_of, problem, put, section, table, when } from "./show.js";
import { slots } from "./slots.js";
import { subject_list, subjects } from "./subjects.js";
import { tags_like } from "./tags.js";
import { kind_label, search_address, searched, sources } from "./terms.js";
import { affected, claimants, value_page, verdict } from "./value.js";
import { sentence, t } from "./words.js";

const VALUE_LONGEST = 2000;
const NAME_LONGEST = 250;
const SCANNED_MOST = 200; // objects that a scan shows

// Beside a hit in a case, "nothing" must not stand out.
const none_shared = () => el("p", { class: "quiet" }, t("search.unshared"));

// What the index does not know takes a pass over all objects: what is found is shown at once, and the pass can be cancelled.
/** @param {string} title @param {Values} fields @param {HTMLElement} place @param {Page} page */
async function scan(title, fields, place, page) {
  const persons = el("div", { class: "objects" }),
    list = el("div", { class: "objects" }, persons),
    bar = progress(t("loading"), page.signal);
  put(place, section(title, bar.node, list));
  const listed = new Set();
  let before = 0,
    looked = 0,
    found = 0;
  try {
    do {
      const answer = await ask("newest", { ...fields, before, limit: 50 }, bar.signal);
      before = answer.before;
      looked += answer.looked;
      // An event is found again by each step that meets one of its parts.
      const fresh = answer.objects.filter((each) => !listed.has(each.cursor) && listed.add(each.cursor));
      found += fresh.length;
      // Whoever looks up a name wants the person's record before the texts that mention it.
      for (const each of fresh)
        if (fields.words && person_of(each)) persons.append(object(each, page));
        else list.append(object(each, page));
      bar.step(looked, looked + before, t("looked", { count: found, looked }));
    } while (before !== 0 && found < SCANNED_MOST);
  } catch (thrown) {
    const error = /** @type {Failure} */ (thrown);
    if (error.name !== "AbortError") list.append(problem(error));
    before = -1;
  }
  bar.end();
  if (before !== 0) list.append(empty(t("scan.cut")));
  else if (found === 0 && page.main.querySelector(".known section")) list.append(none_shared());
  else if (found === 0) list.append(empty(t("nothing.found"), fields.words && t("search.unnamed.next")));
}

// A scan that begins at once, or at the press of a button.
/** @param {boolean} now @param {string} label @param {string} title @param {Values} fields @param {Page} page */
function offer(now, label, title, fields, page) {
  const place = el("div", {}),
    begin = () => scan(title, fields, place, page);
  if (now) begin();
  else place.append(button(label, begin));
  return place;
}

/** @param {Page} page */
function blank({ main, fields }) {
  const props = {
    name: "text",
    rows: 12,
    required: true,
    class: "value",
    spellcheck: "false",
    placeholder: "evil[.]example\n203.0.113.7",
  };
  const look = (/** @type {Values} */ values) => (location.hash = search_address(values.text.trim()));
  const node = form(area(t("search.paste"), props, t("search.paste.note")), t("search.go"), look);
  node.addEventListener("keydown", (event) => event.key === "Enter" && (event.ctrlKey || event.metaKey) && node.requestSubmit());
  const earlier = may("ask") && el("div", { class: "buttons" }, el("a", { href: "#question" }, t("hits.earlier"))),
    cleaning = fields.recalled && el("p", { class: "notice" }, t("search.cleaning"));
  put(main, head(t("page.search"), earlier), el("div", { class: "narrow" }, cleaning, card(node)));
  part_of(node, "textarea").focus();
}

/** @param {Value} value */
function matches({ matched }) {
  /** @type {Columns<Match>} */
  const columns = [
    { head: t("pasted.value"), cell: match_link },
    { head: t("kind"), cell: (each) => !each.record && kind_label(each), class: "tight" },
    { head: t("verdict"), cell: match_badge, class: "tight" },
    { head: t("source"), cell: (each) => sources(each.authors.map((one) => one.agency)), class: "name" },
  ];
  return matched.length > 0 && section(t("search.matched"), table(t("search.matched"), columns, matched));
}

// No object has the text as a value. A text that is plainly no name gets no scan unless the user asks.
/** @param {Value} told @param {Subjects} named @param {HTMLElement} own @param {Page} page */
function unknown(told, named, own, page) {
  const valued = told.kind !== "text" && told.kind !== "",
    buttons = valued && slots.value?.({ value: told.value, verdict: "none", objects: [] }, page);
  return [
    told.value_kind && el("p", { class: "eyebrow" }, kind_label(told)),
    head(el("span", { class: valued ? "value" : null }, foreign(told.value, 200)), el("div", { class: "buttons" }, buttons)),
    told.never_block && verdict(told, null),
    told.recalled &&
      el("p", { class: "notice" }, sentence("search.recalled", { who: foreign(told.recalled_by, 80), when: when(told.recalled) })),
    affected(told),
    own,
    told.matched.length > 0 && el("p", { class: "notice" }, t("search.matched.note")),
    named.subjects.length + told.matched.length === 0 &&
      told.kind !== "text" && // then the scan below tells
      (own.querySelector("section") || told.findings?.length || told.constituents?.length || told.tags?.length
        ? none_shared()
        : empty(t(valued ? "search.unknown" : "search.unnamed"), t(valued ? "search.unknown.next" : "search.unnamed.next"))),
  ];
}

/** @param {Page} page */
export async function show(page) {
  const { main, fields, signal } = page,
    value = searched(fields),
    one = value.length <= VALUE_LONGEST && !value.includes("\n");
  /** @type {HTMLInputElement} */ (document.querySelector(".find input")).value = one ? value : "";
  if (!value) return blank(page);
  if (/^[a-z0-9-]+--[0-9a-f-]{36}$/i.test(value)) return location.replace(address("dossier", { id: value }));
  const none = { subjects: [], cursor: 0 };
  const [told, search, named] = await Promise.all([
    one && ask("value", { value }, signal),
    one && ask("search", { value }, signal),
    one && value.length <= NAME_LONGEST ? subjects({ words: value }, signal) : none,
  ]);
  const texts = (/** @type {boolean} */ now) => offer(now, t("search.names"), t("in.names"), { words: value }, page);
  if (!told || !search || (told.found === 0 && named.subjects.length === 0 && search.parts > 0)) {
    return lookup(await ask("pasted", { text: value }, signal), one && texts(false), page);
  }
  const own = known_sections(await known([value], signal), [value], page),
    network = search.outer === "network",
    host = told.kind === "url" && /^\w+:\/\/(?:[^/@]*@)?([^/:?#]*[a-z])(?:[/:?#]|$)/i.exec(value)?.[1];
  put(
    main,
    told.found > 0
      ? value_page(told, search, [own, matches(told)], page)
      : [unknown(told, named, own, page), claimants(value, page), earlier_hits(told.value, page), matches(told)],
    told.kind === "text" && tags_like(value, page),
    named.subjects.length > 0 && section(t("search.dossiers"), subject_list(named, { words: value }, signal)),
    el(
      "div",
      { class: "scans" },
      search.outer &&
        offer(!!told.network, t("search.below"), t(network ? "in.network" : "in.domain"), { within: value }, page),
      host && offer(false, t("search.host"), t("in.domain"), { within: host }, page),
      texts(named.subjects.length === 0 && told.kind === "text" && !(told.value_kind && told.found > 0)),
    ),
  );
}
