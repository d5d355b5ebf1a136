// app: the frame around the pages, and the way from one to the next. An address ("#search?value=evil.example") shows the same page
// to whoever opens it.
import { ask, asker, events, matters, self } from "./ask.js";
import { unsent, visits } from "./drafts.js";
import { following, standing } from "./following.js";
import { help_of, home, pages } from "./pages.js";
import { el, empty, foreign, head, icon, part_of, problem, put, sure, tlp } from "./show.js";
import { search_address } from "./terms.js";
import { entitle, mark_read, notices, recount, unread, watch } from "./unread.js";
import { choose, language, languages, number, t } from "./words.js";

/**
 * What a page's function `show` gets.
 * @typedef {object} Page
 * @property {HTMLElement} main to be filled
 * @property {Values} fields of the address
 * @property {AbortSignal} signal aborts when the user leaves the page
 * @property {User} user
 * @property {(draft: Draft | null) => void} draft keeps the page while the user is elsewhere; null: no longer
 * @property {(text: string, take: () => void) => void} pill offers news above the page
 * @property {<Answer>(load: () => Promise<Answer>, draw: (answer: Answer) => Content[]) => void} fresh keeps the page up to date
 * @property {() => Promise<void>} reload shows the page anew, in its place
 */

/** @typedef {import("./drafts.js").Draft} Draft */
/** @typedef {import("./drafts.js").Visit} Visit */

/** @param {string} name */
const load = (name) => import("./" + name + ".js");
/** @param {string} name */
const offered = (name) =>
  Object.keys(pages).includes(name) && !pages[name].heading && (!pages[name].may || (user !== null && pages[name].may(user)));
const finder = () => /** @type {HTMLInputElement | null} */ (document.querySelector(".find input"));

/** @type {User | null} */
let user = null;
/** @type {Visit | null} */
let shown = null;

/** All that was in sight when the session ended. @type {{nodes: ChildNode[], title: string} | null} */
let parked = null;
let forgetting = false;

function forget() {
  forgetting = true;
  location.reload();
}
addEventListener("beforeunload", (event) => {
  if (!forgetting && (unsent() || shown?.draft?.begun())) event.preventDefault();
});

function where() {
  const [name, query] = location.hash.slice(1).split(/\?(.*)/s);
  const fields = Object.fromEntries(new URLSearchParams(query || ""));
  return { name: name || home, fields };
}

// --- the frame ---

/** @param {FieldEvent} event */
async function notices_choose({ target }) {
  const wanted = target.checked;
  target.checked = await notices.want(wanted);
  if (wanted && !target.checked) (await load("forms")).toast(new Error(t("news.notices.refused")));
}

function account() {
  return el(
    "details",
    { class: "who" },
    el("summary", {}, el("bdi", {}, sure(user).name), el("span", { class: "quiet wide" }, " " + t("role." + sure(user).role))),
    el(
      "div",
      {},
      el("p", {}, t("sees"), " ", tlp(sure(user).label)),
      el("a", { href: "#account" }, t("page.account")),
      el(
        "label",
        {},
        el("span", {}, t("language")),
        el(
          "select",
          { onchange: (event) => choose(event.target.value) },
          Object.entries(languages).map(([key, name]) => el("option", { value: key, selected: key === language }, name)),
        ),
      ),
      el(
        "label",
        { class: "check" },
        el("input", {
          type: "checkbox",
          checked: localStorage.getItem("keys") !== "no",
          onchange: (event) => localStorage.setItem("keys", event.target.checked ? "yes" : "no"),
        }),
        el("span", {}, t("keys")),
      ),
      notices.offered() &&
        el(
          "label",
          { class: "check" },
          el("input", { type: "checkbox", checked: notices.wanted(), onchange: notices_choose }),
          el("span", {}, t("news.notices")),
        ),
      el("button", { type: "button", onclick: () => leave(sure(user).session) }, t("logout")),
    ),
  );
}

/** @param {number} session */
async function leave(session) {
  try {
    await ask("logout", { number: session });
  } catch (error) {
    // Whoever walks away now leaves an open session behind.
    if (/** @type {Failure} */ (error).status !== 401) return (await load("forms")).toast(new Error(t("logout.failed")));
  }
  forget();
}

/** @param {string} name */
function entry(name) {
  const beside = Object.keys(pages).filter((each) => pages[each].under === name && pages[each].beside && offered(each)),
    first = pages[name].heading ? beside[0] : offered(name) && name;
  /** @param {string} page @param {string} target @param {...Content} more */
  const link = (page, target, ...more) => el("a", { href: "#" + target, "data-page": page }, more[0], t("page." + page), more[1]);
  const count = pages[name].counts && el("b", { class: "count" });
  return (
    first &&
    el(
      "div",
      { "data-family": name },
      link(name, first, icon(name), count),
      beside.map((each) => link(each, each)),
    )
  );
}

/** @param {string} section */
function links(section) {
  const entries = Object.keys(pages)
    .filter((name) => pages[name].section === section)
    .map(entry)
    .filter(Boolean);
  return entries.length > 0 && el("div", {}, section === "read" ? null : el("p", {}, t("section." + section)), entries);
}

/** @param {string} name */
function navigation_mark(name) {
  const family = pages[name]?.under ?? name,
    current = pages[name]?.beside ? name : family;
  for (const link of document.querySelectorAll("nav.pages a"))
    if (link.getAttribute("data-page") === current) link.setAttribute("aria-current", "page");
    else link.removeAttribute("aria-current");
  part_of(document, "a.help").setAttribute("href", help_of(name));
}

// Every answer about matters has their counts. The inbox counts the news too.
/** @type {MatterCounts} */
let counted = { matters_kinds: {}, matters_open: 0, matters_urgent: 0 };
events.addEventListener("unread", () => counts_show(counted));
events.addEventListener("counted", (event) => counts_show((counted = /** @type {CustomEvent<MatterCounts>} */ (event).detail)));

/** @param {MatterCounts} detail */
function counts_show(detail) {
  for (const node of document.querySelectorAll(".side .count")) {
    const { counts = [] } = pages[sure(node.parentElement?.dataset.page)],
      kinds = counts.length > 0 ? counts : Object.keys(detail.matters_kinds);
    // The inbox has one matter for the whole quarantine.
    /** @param {string} kind */
    const of = (kind) => Math.min(detail.matters_kinds[kind] ?? 0, counts.length === 0 && kind === "held" ? 1 : Infinity);
    const sum = kinds.reduce((all, kind) => all + of(kind), counts.length === 0 ? unread() : 0);
    node.textContent = sum > 0 ? number(sum) : "";
    node.classList.toggle("urgent", counts.length === 0 && detail.matters_urgent > 0);
  }
}

function frame() {
  const find = el("input", {
    type: "search",
    name: "value",
    "aria-label": t("search.label"),
    placeholder: t("search.hint"),
    autocomplete: "off",
    spellcheck: "false",
    autocapitalize: "none",
  });
  const form = el("form", { class: "find", role: "search" }, find);
  form.addEventListener("submit", (event) => {
    event.preventDefault();
    if (find.value.trim()) location.hash = search_address(find.value.trim());
  });
  // The field has one line, so a pasted column is looked up at once, with its lines.
  find.addEventListener("paste", (event) => {
    const value = sure(event.clipboardData).getData("text").trim();
    if (!value.includes("\n")) return;
    event.preventDefault();
    location.hash = search_address(value);
  });
  // A phone hides the navigation, so its button has the inbox's count.
  const props = { type: "button", class: "menu", "aria-expanded": "false", "aria-controls": "pages", "data-page": home };
  const menu = el("button", props, t("menu"), el("b", { class: "count" }));
  menu.addEventListener("click", () => menu.setAttribute("aria-expanded", String(menu.getAttribute("aria-expanded") !== "true")));
  document.body.replaceChildren(
    el(
      "a",
      {
        class: "skip",
        href: "#",
        onclick: (event) => {
          event.preventDefault();
          part_of(document, "main").focus();
        },
      },
      t("skip"),
    ),
    el(
      "div",
      { class: "side" },
      el("a", { class: "brand", href: "#" + home }, el("img", { src: "icon.svg", alt: "Comity" }), foreign(sure(user).agency, 60)),
      menu,
      el("nav", { class: "pages", id: "pages", "aria-label": t("pages") }, ["read", "share", "agency"].map(links)),
    ),
    el("header", { class: "top" }, form, el("a", { class: "help", target: "manual" }, t("help")), account()),
    el("main", { tabindex: "-1" }),
    document.querySelector(".toasts") ?? el("div", { class: "toasts", role: "status" }),
  );
  lacking_show(sure(user));
}

// Every page of an incomplete node may say "none" of what the agency has.
/** @param {User} now */
function lacking_show({ incomplete }) {
  const notice = document.querySelector(".node-lacks");
  if (!incomplete) notice?.remove();
  else if (!notice)
    document.querySelector("header.top")?.after(el("p", { class: "notice node-lacks", role: "status" }, t("node.incomplete")));
}

// --- what changes while somebody reads ---

const PERIOD = 15000;

// A note above the page: what is new comes when it is wanted.
/** @param {string} text @param {() => void} take */
function pill(text, take) {
  document.querySelector(".news")?.remove();
  const button = el("button", { type: "button", class: "news" }, text);
  button.addEventListener("click", () => {
    button.remove();
    take();
  });
  document.body.append(el("div", { role: "status" }, button));
}

// The same pieces in the same order? Then only numbers and words differ, and nothing moves when they change in their places.
/** @type {(a: Node, b: Node) => boolean} */
const alike = (a, b) =>
  a.nodeType === b.nodeType &&
  a.nodeName === b.nodeName &&
  (a.nodeType !== 1 ||
    (Object(a).dataset?.key === Object(b).dataset?.key &&
      a.childNodes.length === b.childNodes.length &&
      [...a.childNodes].every((each, at) => alike(each, b.childNodes[at]))));

/** @param {Node} a @param {Node} b */
function patch(a, b) {
  if (a instanceof Text && a.data !== b.nodeValue) a.nodeValue = b.nodeValue;
  if (!(a instanceof Element && b instanceof Element)) return;
  for (const { name, value } of b.attributes) if (name !== "open" && a.getAttribute(name) !== value) a.setAttribute(name, value);
  a.childNodes.forEach((each, at) => patch(each, b.childNodes[at]));
}

// `load` asks again from time to time; `draw` makes the page of what it answers.
/** @type {(main: HTMLElement, signal: AbortSignal) => Page["fresh"]} */
const keeper = (main, signal) => (load, draw) => {
  const turn = async () => {
    if (document.hidden || parked) return;
    const next = el("main", {}, ...draw(await load()));
    if (signal.aborted) return;
    const now = [...main.childNodes],
      then = [...next.childNodes];
    if (now.length === then.length && now.every((each, at) => alike(each, then[at])))
      now.forEach((each, at) => patch(each, then[at]));
    else pill(t("news.page"), () => main.replaceChildren(...then));
  };
  const timer = setInterval(() => turn().catch(() => {}), PERIOD);
  signal.addEventListener("abort", () => clearInterval(timer));
};

// A dialog holds on to its page, so the page waits for it.
/** @param {() => unknown} work */
function when_free(work) {
  const dialog = document.querySelector("dialog[open]");
  if (dialog) dialog.addEventListener("close", () => setTimeout(when_free, 500, work), { once: true });
  else if (user) work();
}

/** Draws the navigation and the page anew, if these rights are new. @param {User} now */
async function rights_take(now) {
  lacking_show(now);
  if (!user || standing(now) === standing(user)) return;
  Object.assign(asker, { role: now.role, user: (user = now) });
  step_aside(true);
  shown = null;
  frame();
  await show();
  (await load("forms")).toast(t("rights.changed"));
}

const follow = following({
  // Somebody else may have logged in in another tab.
  user: (now) => (now.name === asker.user?.name ? when_free(() => rights_take(now)) : forget()),
  ended() {
    const visit = shown;
    when_free(() => visit && visit === shown && !visit.draft?.begun() && !pages[visit.name]?.stays && show(true));
  },
  doubt: () => shown?.draft?.begun() || pill(t("news.page"), () => show(true)),
});

// --- pages ---

const unknown = () => [head(t("page.unknown")), empty(t("page.unknown.next"), el("a", { href: "#" + home }, t("page." + home)))];

// Ends the visit of the page in sight, or sets it aside with its draft. Returns the `main` for the next one.
/** @param {boolean} keeps */
function step_aside(keeps) {
  const main = document.querySelector("main");
  if (keeps && shown?.draft?.begun()) {
    visits.set(shown.address, shown);
    sure(main).replaceWith(el("main", { tabindex: "-1" }));
  } else shown?.life.abort();
  return part_of(document, "main");
}

/** @returns {Promise<void>} */
async function show(in_place = false) {
  const { name, fields } = where();
  if (name.startsWith("welcome/")) return start();
  if (!user) return;
  // A dead link leads home, and says so.
  if (!Object.keys(pages).includes(name)) {
    history.replaceState(null, "", "#" + home);
    await show();
    return (await load("forms")).toast(t("page.unknown"));
  }
  const main = step_aside(!in_place);
  if (name !== "search") sure(finder()).value = "";
  // The navigation leads to a page's latest draft.
  const own = [...visits.values()].filter((each) => each.name === name && !each.draft?.alone),
    latest = Object.keys(fields).length === 0 ? own.pop() : null,
    kept = in_place || !offered(name) ? null : (visits.get(location.hash) ?? latest),
    /** @type {Visit} */
    visit = kept ?? { name, address: location.hash, main, life: new AbortController() },
    { signal } = visit.life;
  shown = visit;
  follow();
  navigation_mark(name);
  if (name !== home) matters(signal, { limit: 0 }).catch(() => {}); // for the counts
  part_of(document, "button.menu").setAttribute("aria-expanded", "false");
  document.querySelector(".news")?.remove();
  if (kept) {
    visits.delete(kept.address);
    history.replaceState(null, "", kept.address);
    sure(main).replaceWith(kept.main);
    kept.draft?.resumed();
    return arrive(kept.main, false);
  }
  sure(main).setAttribute("aria-busy", "true");
  const recounted = recount().catch(() => {});
  try {
    const page = offered(name) ? await load(name) : { show: () => put(main, unknown()) };
    if (signal.aborted) return;
    const draft = (/** @type {Draft | null} */ given) => (visit.draft = given);
    await page.show({ main, fields, signal, user, draft, pill, fresh: keeper(main, signal), reload: () => show(true) });
    // Opening what news is about reads it.
    if (fields.id) recounted.then(() => mark_read(unread() > 0 ? [fields.id] : [])).catch(() => {});
  } catch (thrown) {
    const error = /** @type {Failure} */ (thrown);
    if (error.name === "AbortError" || signal.aborted || error.status === 401) return;
    const again = el("button", { type: "button", onclick: () => show() }, t("again"));
    put(main, head(t("page." + name)), problem(error), el("div", { class: "buttons" }, again));
  }
  if (!signal.aborted) arrive(main, in_place);
}

/** @param {HTMLElement} main @param {boolean} in_place */
function arrive(main, in_place) {
  main.removeAttribute("aria-busy");
  const title = main.querySelector("h1");
  entitle((title ? title.textContent.slice(0, 80) + " – " : "") + "Comity");
  if (!main.contains(document.activeElement) && document.activeElement !== finder()) title?.focus({ preventScroll: true });
  if (!in_place) scrollTo(0, 0);
}

/** @param {...(Node | string)} children */
function alone(...children) {
  document.body.replaceChildren(el("main", { tabindex: "-1", class: "alone" }, ...children));
  entitle("Comity");
  /** @type {HTMLElement} */ (document.querySelector("[autofocus]"))?.focus();
}

/** @returns {Promise<void>} */
async function start() {
  const { name } = where();
  user = null;
  if (Object.keys(pages).includes(name)) load(name).catch(() => {}); // while the node says whose session it is
  if (new URLSearchParams(location.search).has("state")) {
    const page = await (await load("login")).returned(start);
    return page instanceof Node ? alone(page) : undefined;
  }
  if (name.startsWith("welcome/")) {
    const entered = () => {
      history.replaceState(null, "", "#" + home);
      return asker.user ? forget() : start();
    };
    const { welcome } = await load("login");
    return alone(await welcome(name.slice(8), entered));
  }
  try {
    user = await self();
  } catch (error) {
    return alone(problem(error), el("button", { type: "button", onclick: start }, t("again")));
  }
  if (!user) return enter();
  if (asker.user && asker.user.name !== user.name) return forget();
  const [before, now] = [asker.user, user];
  Object.assign(asker, { role: user.role, user });
  watch(true);
  if (parked) {
    if (before && standing(before) !== standing(now)) user = before; // for whom that page was drawn
    await resume();
    return when_free(() => rights_take(now));
  }
  frame();
  await show();
  for (const each of Object.keys(pages).filter(offered)) await load(each).catch(() => {}); // so that the next one is there at once
}

// "/" leads to the search field, unless somebody is typing or has switched it off.
addEventListener("keydown", (event) => {
  if (
    event.key !== "/" ||
    event.ctrlKey ||
    event.metaKey ||
    event.altKey ||
    localStorage.getItem("keys") === "no" ||
    document.activeElement?.matches("input, select, textarea")
  )
    return;
  event.preventDefault();
  finder()?.select();
});

async function enter() {
  user = null;
  const { login } = await load("login");
  alone(await login(start, parked ? new Error(t("session.ended")) : undefined, Boolean(parked)));
}

// The page waits out of sight, with all its forms and dialogs, until the same user is back.
events.addEventListener("ended", () => {
  if (!user) return;
  watch(false);
  parked = { nodes: [...document.body.childNodes], title: entitle("Comity") };
  document.body.replaceChildren();
  enter();
});

function resume() {
  document.body.replaceChildren(...sure(parked).nodes);
  entitle(sure(parked).title);
  parked = null;
  for (const dialog of document.querySelectorAll("dialog[open]")) {
    dialog.removeAttribute("open"); // leaving the document has ended its modal state
    /** @type {HTMLDialogElement} */ (dialog).showModal();
  }
  if (sure(shown).address !== location.hash || sure(shown).main.hasAttribute("aria-busy")) return show();
  sure(shown).draft?.resumed();
}

// The menu of the account closes by itself.
/** @param {Event} event */
function menu_close(event) {
  /** @type {HTMLDetailsElement | null} */
  const menu = document.querySelector("details.who[open]");
  if (
    !menu ||
    (event.type === "click" && event.composedPath().includes(menu)) ||
    (event instanceof KeyboardEvent && event.key !== "Escape")
  )
    return;
  menu.open = false;
  if (event.type === "keydown") part_of(menu, "summary").focus();
}
for (const type of ["click", "keydown", "hashchange"]) addEventListener(type, menu_close);
addEventListener("hashchange", () => show());
// The link to the page in sight changes no address, so the browser would do nothing.
addEventListener("click", ({ target }) => {
  if (target instanceof Element && target.closest("nav.pages a")?.getAttribute("href") === location.hash) show();
});
document.documentElement.lang = language;
start();
