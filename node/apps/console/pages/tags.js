// tags: the agency's private tags on values and objects, and working through the feed with them.
import { may, told } from "./act.js";
import { asker } from "./ask.js";
import { button, dialog, field, toast } from "./forms.js";
import { unreasoned } from "./known.js";
import { patiently } from "./terms.js";
import { address, badge, el, empty, foreign, plain, problem, put, section, sure } from "./show.js";
import { number, t } from "./words.js";

const AT_ONCE = 1000; // objects in one request
const REVIEWED = "reviewed";
const LIST_STEPS = 20; // requests for the list of all tags
const changes = new EventTarget(); // a page may show the tags of one value in several places
const mine = () => "owner=" + sure(asker.user).name;
const writes = () => may("tags") && sure(asker.user).role !== "reader";
/** @param {string} tag */
const name_of = (tag) => tag.split("=")[0].toLowerCase();
/** @param {string} tag */
const fitting = (tag) => `private = "${tag.replace(/["\\]/g, "\\$&")}"`;

/** Asks for one tag. @param {(tag: string) => Promise<Content>} write */
const asked = (write) =>
  dialog(
    t("tags.add"),
    field(t("tags.tag"), { name: "tag", required: true, maxlength: 200, autocapitalize: "none" }, t("tags.note")),
    t("tags.save"),
    (values) => write(values.tag.trim()),
  );

/** The tags of a value or an object. They are asked for when they come into sight. @param {string} subject @param {Page} page */
export function tags_of(subject, page, author = "") {
  if (!may("tags")) return false;
  const list = el("span", { class: "tags" });
  /** @param {string} verb @param {string} tag */
  const change = async (verb, tag) => {
    await told("tag " + verb, { tags: [tag], subjects: [subject], author });
    await load();
    changes.dispatchEvent(new CustomEvent("changed", { detail: list }));
    node.querySelector("button")?.focus();
    return true;
  };
  /** @param {Api["Tag"]} each */
  const chip = ({ tag }) => {
    const remove = writes() && button("×", () => change("remove", tag), "link");
    if (remove) remove.ariaLabel = t("tags.remove", { tag: plain(tag, 80) });
    return badge([el("a", { href: address("feed", { filter: fitting(tag) }) }, foreign(tag)), remove]);
  };
  /** A value without objects and tags is unknown to the node. @param {Failure} error */
  const untagged = (error) => (error.id === "tag.unknown" ? { tags: [] } : Promise.reject(error));
  const load = async () => put(list, (await told("tag show", { subject, author }, page.signal).catch(untagged)).tags.map(chip));
  const node = el("span", { class: "tags" }, writes() && button(t("tags.add"), () => asked((tag) => change("add", tag))), list);
  const show = () => load().catch((error) => page.signal.aborted || put(list, error.message));
  const watcher = new IntersectionObserver((entries) => {
    if (!entries.some((each) => each.isIntersecting)) return;
    watcher.disconnect();
    show();
  });
  watcher.observe(node);
  const stale = (/** @type {Event} */ event) => /** @type {CustomEvent} */ (event).detail === list || watcher.observe(node);
  changes.addEventListener("changed", stale, { signal: page.signal });
  page.signal.addEventListener("abort", () => watcher.disconnect());
  return node;
}

/** Each tag that has these letters, the most used first. @param {string} letters @param {AbortSignal} [signal] */
async function tag_links(letters, signal) {
  /** @type {Map<string, number>} */
  const counts = new Map();
  let cursor = 0;
  for (let step = 0; step === 0 || (cursor !== 0 && step < LIST_STEPS); step++) {
    const [answer] = (await patiently(() => unreasoned("tag list", { number: cursor }, signal))).documents;
    for (const { tag } of answer.tags) counts.set(tag, (counts.get(tag) ?? 0) + 1);
    cursor = answer.cursor;
  }
  const link = (/** @type {[string, number]} */ [tag, count]) =>
    badge([el("a", { href: address("feed", { filter: fitting(tag) }) }, foreign(tag, 80)), " ", number(count)]);
  const found = [...counts].filter(([tag]) => tag.toLowerCase().includes(letters.toLowerCase())).sort((a, b) => b[1] - a[1]);
  const cut = cursor !== 0 && el("span", { class: "quiet" }, t("tags.cut"));
  return (found.length > 0 || cut) && el("p", { class: "tags" }, found.slice(0, 500).map(link), cut);
}

/** For Look up. It stays empty unless a tag has the text. @param {string} text @param {Page} page */
export function tags_like(text, { signal }) {
  const place = el("div", {}),
    fill = async () => {
      const links = await tag_links(text, signal);
      put(place, links && section(t("tags.all"), links));
    };
  if (may("tags")) fill().catch(() => {}); // the feed's list says why
  return place;
}

export function all_tags() {
  const node = el("details", { class: "typed" }, el("summary", {}, t("tags.all"))),
    place = node.appendChild(el("div", {}));
  const fill = async () => put(place, (await tag_links("").catch(problem)) || empty(t("tags.none")));
  node.addEventListener("toggle", () => node.open && fill());
  return may("tags") && node;
}

/** @param {ObjectRow} row */
const tags_in = (row) => (row.tags ?? "").split("\n").filter(Boolean);
/** @param {ObjectRow} row */
export const row_tags = (row) =>
  el(
    "span",
    { class: "tags" },
    tags_in(row).map((tag) => badge(plain(tag, 40))),
  );

/** Links that narrow the feed to what is left to do. @param {Values} now the feed's choices */
export function stages(now) {
  if (!may("tags")) return false;
  const filters = { all: "", new: "not " + fitting(REVIEWED), mine: fitting(mine()) };
  const link = (/** @type {string[]} */ [name, filter]) => {
    const onclick = (/** @type {Event} */ event) => {
      event.preventDefault();
      location.hash = address("feed", { ...now, filter });
    };
    const props = { "href": address("feed", { filter }), onclick, "aria-current": now.filter === filter ? "true" : null };
    return el("a", props, t("tags.stage." + name));
  };
  const keys = writes() && localStorage.getItem("keys") !== "no" && el("span", { class: "quiet" }, t("tags.keys"));
  return el("p", { class: "stages" }, Object.entries(filters).map(link), keys);
}

/**
 * The buttons and keys that mark rows of the feed. A marked row stays in its place until the list is read again.
 * @param {HTMLElement} space has the rows that are drawn @param {() => ObjectRow[]} listed @param {AbortSignal} signal
 */
export function marking(space, listed, signal) {
  /** @param {string[]} keys @param {string} tag */
  const mark = async (keys, tag) => {
    let count = 0;
    for (let at = 0; at < keys.length; at += AT_ONCE)
      count += (await told("tag add", { tags: [tag], cursors: keys.slice(at, at + AT_ONCE).map(Number) })).subjects;
    const marked = new Set(keys);
    for (const row of listed().filter((each) => marked.has(String(each.cursor)))) {
      row.tags = [tag, ...tags_in(row).filter((each) => name_of(each) !== name_of(tag))].join("\n");
      space.querySelector(`[data-key="${row.cursor}"] .tags`)?.replaceWith(row_tags(row));
    }
    return t("tags.marked", { count, tag: plain(tag, 80) });
  };
  /** @param {Element | null | undefined} row */
  const enter = (row) => row?.querySelector("button")?.focus();
  return {
    /** @type {[string, (keys: string[]) => Promise<Content>][]} */
    deeds: writes()
      ? [
          [t("tags.reviewed"), (keys) => mark(keys, REVIEWED)],
          [t("tags.mine"), (keys) => mark(keys, mine())],
          [t("tags.add"), (keys) => asked((tag) => mark(keys, tag))],
        ]
      : [],
    /** @param {{keys: Set<string>, clear: () => void, draw: () => void}} selected */
    listen(selected) {
      const pressed = async (/** @type {KeyboardEvent} */ event) => {
        const typing = document.activeElement?.matches("input:not([type=checkbox]), select, textarea, dialog *");
        if (event.ctrlKey || event.metaKey || event.altKey || typing || localStorage.getItem("keys") === "no") return;
        const row = space.querySelector("li:focus-within"),
          tag = { r: REVIEWED, m: mine() }[event.key],
          ticked = [...selected.keys];
        if (event.key === "j") enter(row ? row.nextElementSibling : space.firstElementChild);
        if (event.key === "k") enter(row?.previousElementSibling);
        if (event.key === "x") row?.querySelector("input")?.click();
        if (!tag || event.repeat || (!row && ticked.length === 0)) return;
        if (ticked.length === 0) enter(row?.nextElementSibling);
        toast(await mark(ticked.length > 0 ? ticked : [sure(row?.getAttribute("data-key"))], tag));
        for (const key of ticked) selected.keys.delete(key); // only now, so that a failure leaves them ticked
        selected.draw();
      };
      if (writes()) addEventListener("keydown", (event) => pressed(event).catch(toast), { signal });
    },
  };
}
