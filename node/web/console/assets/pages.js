// pages: the console's pages, in the order of the navigation. The page NAME is the module NAME.js.

/**
 * @typedef {object} Entry
 * @property {import("./words.js").Texts} title
 * @property {"read" | "share" | "agency"} [section] its place in the navigation; show.js has an icon of the same name
 * @property {string} [under] the page that the navigation marks while this one is shown
 * @property {boolean} [beside] the navigation offers it while `under` or one of its other pages is shown
 * @property {boolean} [heading] it is no page, and leads to the first one under it
 * @property {string[]} [counts] the kinds of matters that the navigation counts for it; empty: all
 * @property {(user: any) => boolean} [may] who is offered the page; the engine decides what it answers
 */

const from = (role) => (user) => roles.indexOf(user.role) >= roles.indexOf(role);
const roles = ["reader", "analyst", "officer", "operator"];
const analyst = from("analyst");
const holds = (right) => (user) => user.rights.includes(right);

/** @type {Record<string, Entry>} */
export const pages = {
  inbox: { section: "read", counts: [], title: ["Inbox", "Eingang"] },
  publications: { under: "inbox", title: ["All that arrived", "Alles Eingegangene"] },
  week: { section: "read", title: ["The week", "Die Woche"] },
  search: { section: "read", title: ["Look up", "Nachschlagen"] },
  feed: { under: "search", beside: true, title: ["Feed", "Feed"] },
  dossiers: { section: "read", title: ["Dossiers", "Dossiers"] },
  dossier: { under: "dossiers", title: ["Dossier", "Dossier"] },
  cases: { section: "read", may: holds("records"), counts: ["case", "hit"], title: ["Cases", "Vorgänge"] },
  hits: { under: "cases", beside: true, may: (user) => analyst(user) && holds("records")(user), title: ["Hits", "Treffer"] },

  // Exchange with partners
  share: { section: "share", may: analyst, title: ["Share", "Teilen"] },
  sent: { section: "share", may: analyst, title: ["Sent", "Gesendet"] },
  requests: { section: "share", may: analyst, counts: ["request", "permission"], title: ["Requests", "Anfragen"] },
  alerts: { section: "share", may: analyst, counts: ["alert"], title: ["Alerts", "Alarme"] },
  quarantine: { section: "share", may: analyst, counts: ["held"], title: ["Quarantine", "Quarantäne"] },

  // This agency
  partners: { section: "agency", may: analyst, title: ["Partners", "Partner"] },
  groups: { under: "partners", beside: true, may: analyst, title: ["Groups", "Gruppen"] },
  manage: { section: "agency", heading: true, title: ["Administration", "Verwaltung"] },
  tools: { under: "manage", beside: true, may: holds("accounts"), title: ["Tools", "Werkzeuge"] },
  users: { under: "manage", beside: true, may: holds("accounts"), title: ["Users", "Konten"] },
  ledger: { under: "manage", beside: true, may: from("officer"), title: ["Ledger", "Protokoll"] },
  account: { title: ["Your account", "Ihr Konto"] },
};

/** Addresses of earlier versions, and the pages that they lead to. @type {Record<string, string>} */
export const moved = {
  today: "inbox",
  work: "inbox",
  value: "search",
  lookup: "search",
  mesh: "partners",
};

export const home = "inbox";
