// pages: the console's pages, in the order of the navigation. The page NAME is the module NAME.js.

/**
 * @typedef {object} Entry
 * @property {import("./words.js").Texts} title
 * @property {"read" | "share" | "agency"} [section] its place in the navigation; without one, only links lead to it
 * @property {(user: any) => boolean} [may] who is offered the page; the engine decides what it answers
 */

const from = (role) => (user) => roles.indexOf(user.role) >= roles.indexOf(role);
const roles = ["reader", "analyst", "officer", "operator"];

/** @type {Record<string, Entry>} */
export const pages = {
  today: { section: "read", title: ["Today", "Heute"] },
  search: { section: "read", title: ["Search", "Suche"] },
  feed: { section: "read", title: ["Feed", "Feed"] },

  // Exchange with partners
  work: { section: "share", may: from("analyst"), title: ["Work", "Aufgaben"] },

  // This agency
  mesh: { section: "agency", may: from("analyst"), title: ["Mesh", "Netz"] },
  ledger: { section: "agency", may: from("officer"), title: ["Ledger", "Protokoll"] },
};

/** Addresses of earlier versions, and the pages that they lead to. @type {Record<string, string>} */
export const moved = {};

export const home = "today";
