// app: the frame around the pages, and the way from one to the next. An address ("#search?value=evil.example") shows the same page
// to whoever opens it.
import { ask, asker, events, self } from "./ask.js";
import { command, copier, el, foreign, problem, tlp, when } from "./show.js";
import { choose, language, languages, t } from "./words.js";

// Pages, and who may open them. Each is a module of its name, which is loaded when it is wanted or nothing else is to do.
const readers = ["reader", "analyst", "officer", "operator"];
const pages = {
  today: readers,
  search: readers,
  work: readers.slice(1),
  feed: readers,
  mesh: readers.slice(1),
  ledger: readers.slice(2),
};
const load = (name) => import("./" + name + ".js");

let user = null;
let shown = null; // {name, stop}

const address = (name, fields = {}) => {
  const query = new URLSearchParams(
    Object.entries(fields).filter(([, value]) => value !== "" && value !== null && value !== undefined),
  ).toString();
  return "#" + name + (query ? "?" + query : "");
};

function where() {
  const [name, query] = location.hash.slice(1).split(/\?(.*)/s);
  return { name: name || "today", fields: Object.fromEntries(new URLSearchParams(query || "")) };
}

// --- the frame ---

function account() {
  const sessions = el(
    "ul",
    { class: "plain" },
    user.sessions.map((each) =>
      el(
        "li",
        {},
        when(each.began),
        " ",
        foreign(each.address),
        " ",
        el("button", { type: "button", class: "link", onclick: () => leave(each.number) }, t("session.end")),
      ),
    ),
  );
  return el(
    "details",
    { class: "who" },
    el("summary", {}, el("bdi", {}, user.name), el("span", { class: "quiet wide" }, " " + t("role." + user.role))),
    el(
      "div",
      {},
      el("p", {}, t("sees"), " ", tlp(user.label)),
      el("div", {}, el("strong", {}, t("sessions")), sessions),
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
      el("button", { type: "button", onclick: () => leave(user.session) }, t("logout")),
    ),
  );
}

async function leave(number) {
  await ask("logout", { number }).catch(() => {});
  start();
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
    if (find.value.trim()) location.hash = address("search", { value: find.value.trim() });
  });
  // The field has one line, so a pasted column is looked up at once, with its lines.
  find.addEventListener("paste", (event) => {
    const value = event.clipboardData.getData("text").trim();
    if (!value.includes("\n")) return;
    event.preventDefault();
    location.hash = address("search", { value });
  });
  const links = Object.keys(pages)
    .filter((name) => pages[name].includes(user.role))
    .map((name) => el("a", { href: "#" + name, "data-page": name }, t("page." + name)));
  document.body.replaceChildren(
    el(
      "a",
      {
        class: "skip",
        href: "#",
        onclick: (event) => {
          event.preventDefault();
          document.querySelector("main").focus();
        },
      },
      t("skip"),
    ),
    el(
      "header",
      { class: "top" },
      el("div", { class: "brand" }, el("img", { src: "icon.svg", alt: "Comity" }), foreign(user.agency, 60)),
      el("nav", { class: "pages", "aria-label": t("pages") }, links),
      form,
      account(),
    ),
    el("main", { tabindex: "-1" }),
    el("footer", { class: "command" }, el("span", {}, t("command")), el("code", {}), el("i", {})),
  );
}

function tell(...words) {
  const text = command(...words),
    footer = document.querySelector("footer.command");
  footer.querySelector("code").textContent = text;
  footer.lastChild.replaceWith(copier(text));
}

// --- what changes while somebody reads ---

const PERIOD = 15000;

// A note above the page: what is new comes when it is wanted.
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
const alike = (a, b) =>
  a.nodeType === b.nodeType &&
  a.nodeName === b.nodeName &&
  (a.nodeType !== 1 ||
    (a.dataset?.key === b.dataset?.key &&
      a.childNodes.length === b.childNodes.length &&
      [...a.childNodes].every((each, at) => alike(each, b.childNodes[at]))));

function patch(a, b) {
  if (a.nodeType === 3 && a.data !== b.data) a.data = b.data;
  if (a.nodeType !== 1) return;
  for (const { name, value } of b.attributes) if (name !== "open" && a.getAttribute(name) !== value) a.setAttribute(name, value);
  a.childNodes.forEach((each, at) => patch(each, b.childNodes[at]));
}

// `load` asks again from time to time; `draw` makes the page of what it answers.
const keeper = (main, signal) => (load, draw) => {
  const turn = async () => {
    if (document.hidden) return;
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

// --- pages ---

async function show() {
  const { name, fields } = where();
  if (name.startsWith("welcome/")) return start();
  if (!user) return;
  const find = document.querySelector(".find input"),
    main = document.querySelector("main");
  if (find && name !== "search") find.value = "";
  if (shown) shown.abort();
  shown = new AbortController();
  const signal = shown.signal;
  for (const link of document.querySelectorAll("nav.pages a"))
    if (link.dataset.page === name) link.setAttribute("aria-current", "page");
    else link.removeAttribute("aria-current");
  document.querySelector(".news")?.remove();
  try {
    const page = await load(pages[name] ? name : "today");
    if (signal.aborted) return;
    await page.show({ main, fields, signal, user, tell, pill, fresh: keeper(main, signal) });
  } catch (error) {
    if (error.name === "AbortError" || signal.aborted || error.status === 401) return;
    main.replaceChildren(el("h1", { tabindex: "-1" }, t("page." + name)), problem(error));
  }
  if (signal.aborted) return;
  const head = main.querySelector("h1");
  document.title = (head ? head.textContent.slice(0, 80) + " – " : "") + "Comity";
  if (!main.contains(document.activeElement) && document.activeElement?.name !== "value") head?.focus({ preventScroll: true });
  scrollTo(0, 0);
}

function alone(...children) {
  document.body.replaceChildren(el("main", { tabindex: "-1" }, ...children));
  document.title = "Comity";
  document.querySelector("[autofocus]")?.focus();
}

async function start() {
  const { name } = where();
  user = null;
  if (pages[name]) load(name).catch(() => {}); // while the node says whose session it is
  if (name.startsWith("welcome/")) {
    const entered = () => {
      history.replaceState(null, "", "#today");
      start();
    };
    const { welcome } = await load("login");
    return alone(await welcome(name.slice(8), entered).catch((error) => problem(error)));
  }
  try {
    user = await self();
  } catch (error) {
    return alone(problem(error), el("button", { type: "button", onclick: start }, t("again")));
  }
  if (!user.name) return enter();
  asker.role = user.role;
  frame();
  await show();
  for (const each of Object.keys(pages)) await load(each).catch(() => {}); // so that the next one is there at once
}

// "/" leads to the search field, unless somebody is typing or has switched it off.
addEventListener("keydown", (event) => {
  if (
    event.key !== "/" ||
    event.ctrlKey ||
    event.metaKey ||
    event.altKey ||
    localStorage.getItem("keys") === "no" ||
    /^(INPUT|SELECT|TEXTAREA)$/.test(event.target.tagName)
  )
    return;
  event.preventDefault();
  document.querySelector(".find input")?.select();
});

async function enter() {
  if (shown) shown.abort();
  user = null;
  const { login } = await load("login");
  alone(login(start));
}
events.addEventListener("ended", enter);

// The menu of the account closes by itself.
function menu_close(event) {
  const menu = document.querySelector("details.who[open]");
  if (!menu || (event.type === "click" && menu.contains(event.target)) || (event.type === "keydown" && event.key !== "Escape"))
    return;
  menu.open = false;
  if (event.type === "keydown") menu.querySelector("summary").focus();
}
for (const type of ["click", "keydown", "hashchange"]) addEventListener(type, menu_close);
addEventListener("hashchange", show);
document.documentElement.lang = language;
start();
