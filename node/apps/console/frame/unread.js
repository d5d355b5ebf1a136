// unread: how much news the user has not read. The tab's title says it, also while the tab is hidden. The node does not count this
// question as activity, so an idle session still ends.
import { ask, events } from "./ask.js";
import { sure } from "./show.js";
import { number, t } from "./words.js";

const PERIOD = 20000;

/** The ids of the unread news; null before the first answer. @type {string[] | null} */
let ids = null;
let more = false,
  title = "Comity",
  timer = 0;

export const unread = () => ids?.length ?? 0;

/** Sets the page's part of the tab's title, and returns the one before. @param {string} text */
export function entitle(text = title) {
  const before = title;
  title = text;
  document.title = (unread() > 0 ? `(${number(unread())}${more ? "+" : ""}) ` : "") + title;
  return before;
}

export const notices = {
  offered: () => "Notification" in window,
  wanted: () => notices.offered() && localStorage.getItem("notices") === "yes" && Notification.permission === "granted",
  /** Resolves to whether they are on. @param {boolean} on */
  async want(on) {
    localStorage.setItem("notices", on && (await Notification.requestPermission()) === "granted" ? "yes" : "no");
    return notices.wanted();
  },
};

// A notice may stand on a locked screen, so it says neither who nor what. Its tag makes one of those from several tabs.
function notify() {
  const notice = new Notification("Comity", { body: t("news.notice"), tag: "comity-news" });
  notice.addEventListener("click", () => {
    focus();
    location.hash = "#inbox";
  });
}

/** @param {string[] | null} now @param {boolean} cut */
function take(now, cut) {
  const fresh = ids && now?.some((id) => !sure(ids).includes(id));
  [ids, more] = [now, cut];
  entitle();
  events.dispatchEvent(new Event("unread"));
  if (fresh && !document.hasFocus() && notices.wanted()) notify();
}

export async function recount() {
  const answer = await ask("unread");
  if (timer) take(answer.unread, answer.more);
}

/** Marks news as read, by its own id or that of what it is about. @param {string[]} named */
export async function mark_read(named) {
  if (named.length === 0) return;
  await ask("do", { request: "news read", body: JSON.stringify({ ids: named }) });
  await recount();
}

/** @param {boolean} on false when nobody is logged in */
export function watch(on) {
  clearInterval(timer);
  timer = on ? setInterval(() => recount().catch(() => {}), PERIOD) : 0;
  if (!on) take(null, false);
}
