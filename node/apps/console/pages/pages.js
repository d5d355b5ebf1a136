// pages: the console's pages, in the order of the navigation. The page NAME is the module NAME.js, and its title is
// the text page.NAME.

/**
 * @typedef {object} Entry
 * @property {"read" | "share" | "agency"} [section] its place in the navigation; show.js has an icon of the same name
 * @property {string} [under] the page that the navigation marks while this one is shown
 * @property {boolean} [beside] the navigation lists it below `under`
 * @property {boolean} [heading] it is no page, and leads to the first one under it
 * @property {boolean} [stays] it shows the result of an act, and so is not drawn anew when an object on it ends
 * @property {string[]} [counts] the kinds of matters that the navigation counts for it; empty: all
 * @property {(user: User) => boolean} [may] who is offered the page; the engine decides what it answers
 */

/** @type {(role: string) => (user: User) => boolean} */
const from = (role) => (user) => roles.indexOf(user.role) >= roles.indexOf(role);
const roles = ["reader", "analyst", "officer", "operator"];
const analyst = from("analyst");
/** @type {(right: string) => (user: User) => boolean} */
const holds = (right) => (user) => user.rights.includes(right);

/** @type {Record<string, Entry>} */
export const pages = {
  inbox: { section: "read", counts: [] },
  publications: { under: "inbox" },
  objections: { under: "inbox" },
  topics: { under: "inbox", beside: true },
  notifications: { under: "inbox", beside: true },
  notify: { under: "notifications", stays: true, may: analyst },
  wave: { under: "notifications" },
  routes: { under: "notifications", may: analyst },
  constituents: { under: "inbox", beside: true, may: (user) => analyst(user) && holds("constituents")(user) },
  advisories: { under: "constituents", may: (user) => analyst(user) && holds("advise")(user) },
  week: { section: "read" },
  search: { section: "read" },
  question: { under: "search", may: holds("ask") },
  feed: { under: "search", beside: true },
  dossiers: { section: "read" },
  dossier: { under: "dossiers" },
  cases: { section: "read", may: (user) => ["records", "cases"].some((right) => holds(right)(user)), counts: ["case", "hit"] },
  hits: { under: "cases", beside: true, may: (user) => analyst(user) && holds("records")(user) },

  // Exchange with partners
  share: { section: "share", may: analyst },
  sent: { section: "share", may: analyst },
  requests: { section: "share", may: analyst, counts: ["request", "permission"] },
  alerts: { section: "share", may: analyst, counts: ["alert"] },
  quarantine: { section: "share", may: analyst, counts: ["held"] },

  // This agency
  partners: { section: "agency", may: analyst },
  groups: { under: "partners", beside: true, may: analyst },
  manage: { section: "agency", heading: true },
  node: {
    under: "manage",
    beside: true,
    may: (user) => from("operator")(user) || ["policy", "suspend"].some((right) => holds(right)(user)),
  },
  tools: { under: "manage", beside: true, may: holds("accounts") },
  users: { under: "manage", beside: true, may: holds("accounts") },
  ledger: { under: "manage", beside: true, may: from("officer") },
  privacy: { under: "manage", beside: true, stays: true, may: (user) => from("officer")(user) && holds("privacy")(user) },
  account: {},
};

export const home = "inbox";

/** The manual's page for a page, or for the one that it stands under; the others have console/users.html. @type {Values} */
const manual = {
  inbox: "discussions/comments.html",
  topics: "discussions/topics.html",
  objections: "discussions/objections.html",
  notifications: "victims/notify.html",
  constituents: "victims/constituents.html",
  advisories: "victims/advisories.html",
  wave: "victims/hosts.html",
  week: "console/users.html#the-week",
  search: "console/searching.html",
  question: "hits/communities.html",
  dossiers: "console/users.html#dossiers",
  cases: "casework/files.html",
  hits: "hits/partners.html",
  share: "console/reports.html",
  sent: "PUBLISH.html",
  requests: "casework/cases.html",
  alerts: "casework/cases.html",
  quarantine: "POLICY.html#62-the-quarantine",
  groups: "GROUPS.html",
  tools: "TOOLS.html",
  privacy: "console/data-protection.html",
};
/** @param {string} name */
export const help_of = (name) => "help/" + (manual[name] ?? manual[pages[name]?.under ?? ""] ?? "console/users.html");
