// following: an open page learns that something on it was recalled, or that its user has other rights now. The node does not count
// the question as activity, so an idle session still ends.
import { ask, asker, events, named } from "./ask.js";

const PERIOD = 20000;

/** @param {User} user */
export const standing = ({ role, label, collections, rights }) => JSON.stringify([role, label, collections, rights]);

/**
 * @typedef {object} Follower
 * @property {(user: User) => void} user is told who is logged in now
 * @property {() => void} ended something that the page was told of has ended
 * @property {() => void} doubt more has ended than the node remembers
 */

/** @param {Follower} follower */
export function following(follower) {
  let since = 0,
    page = 0;
  async function glance(fresh = false) {
    const asked = page;
    if (!asker.user || !document.querySelector("nav.pages")) return;
    const { ended, mark, more, ...user } = await ask("glance", { since: fresh ? 0 : since });
    if (asked !== page) return;
    since = mark;
    follower.user(user);
    if (ended.some((each) => named.has(each))) follower.ended();
    else if (more && named.size > 0) follower.doubt();
  }
  const look = () => void glance().catch(() => {});
  setInterval(look, PERIOD);
  addEventListener("focus", look);
  events.addEventListener("denied", look);
  /** Call when a page begins to load. */
  return () => {
    page++;
    named.clear();
    glance(true).catch(() => {});
  };
}
