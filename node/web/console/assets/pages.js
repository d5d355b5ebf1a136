// pages: the console's pages, in the order of the navigation. The page NAME is the module NAME.js.

/**
 * @typedef {object} Entry
 * @property {import("./words.js").Texts} title
 * @property {"read" | "share" | "agency"} [section] its place in the navigation; without one, only links lead to it
 * @property {string} [under] the page that the navigation marks while this one is shown
 * @property {(user: any) => boolean} [may] who is offered the page; the engine decides what it answers
 */

const from = (role) => (user) => roles.indexOf(user.role) >= roles.indexOf(role);
const roles = ["reader", "analyst", "officer", "operator"];

/** @type {Record<string, Entry>} */
export const pages = {
  inbox: { section: "read", title: ["Inbox", "Eingang"] },
  search: { section: "read", title: ["Look up", "Nachschlagen"] },
  dossiers: { section: "read", title: ["Dossiers", "Dossiers"] },
  dossier: { title: ["Dossier", "Dossier"], under: "dossiers" },
  cases: { section: "read", may: (user) => user.rights.includes("records"), title: ["Cases", "Vorgänge"] },
  feed: { section: "read", title: ["Feed", "Feed"] },

  // Exchange with partners
  share: { section: "share", may: from("analyst"), title: ["Share", "Teilen"] },
  sent: { section: "share", may: from("analyst"), title: ["Sent", "Gesendet"] },
  requests: { section: "share", may: from("analyst"), title: ["Requests", "Anfragen"] },
  hits: { section: "share", may: (user) => from("analyst")(user) && user.rights.includes("records"), title: ["Hits", "Treffer"] },
  alerts: { section: "share", may: from("analyst"), title: ["Alerts", "Alarme"] },
  quarantine: { section: "share", may: from("analyst"), title: ["Quarantine", "Quarantäne"] },

  // This agency
  partners: { section: "agency", may: from("analyst"), title: ["Partners", "Partner"] },
  groups: { section: "agency", may: from("analyst"), title: ["Groups", "Gruppen"] },
  tools: { section: "agency", may: (user) => user.rights.includes("accounts"), title: ["Tools", "Werkzeuge"] },
  users: { section: "agency", may: (user) => user.rights.includes("accounts"), title: ["Users", "Konten"] },
  ledger: { section: "agency", may: from("officer"), title: ["Ledger", "Protokoll"] },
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
