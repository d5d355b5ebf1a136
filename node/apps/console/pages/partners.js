// Partners: each pinned agency with its link, reliability, agreements and groups; the mesh; invitations.
import { may, request, told } from "./act.js";
import "./agency.js";
import { ask } from "./ask.js";
import { fetched, worth } from "./fetched.js";
import { button } from "./forms.js";
import { invitations } from "./invite.js";
import { joining } from "./join.js";
import { guests, resume, suspend } from "./node.js";
import { oneway } from "./oneway.js";
import {
  address,
  badge,
  card,
  distance,
  el,
  empty,
  facts,
  foreign,
  head,
  picture,
  plain,
  put,
  svg,
  svg_text,
  table,
} from "./show.js";
import { number, t, t_or } from "./words.js";

/** @typedef {PartnerRow & {key: string, nodes: MeshNode[], open: MeshLink[], reasons: Unlinked[]}} Partner */

const RATED_LEAST = 10; // judged reports, below which a percentage would mislead

/** @param {User} user */
const is_officer = (user) => ["officer", "operator"].includes(user.role);

/** @param {Partner} partner */
const is_well = (partner) => ["linked", "well"].includes(partner.state);

/** @param {AbortSignal} signal */
async function load(signal) {
  const [{ documents }, { peers, links }] = await Promise.all([request("partners", {}, signal), ask("mesh", {}, signal)]);
  const partners = documents.map((partner) => {
    /** @template {Author} Row @param {Row[]} rows */
    const own = (rows) => rows.filter((each) => each.agency === partner.agency);
    const nodes = own(peers.nodes).filter((each) => each.state !== "revoked"),
      open = own(peers.links).filter((each) => each.state === "open");
    return {
      ...partner,
      key: partner.agency,
      contact: partner.heard ?? partner.contact,
      nodes,
      open,
      reasons: own(links.unlinked).filter((each) => each.cause !== "revoked"),
    };
  });
  return partners.sort((a, b) => Number(is_well(a)) - Number(is_well(b)) || a.agency.localeCompare(b.agency));
}

/** A suspended partner may be linked too. @param {Partner[]} all */
const linked_text = (all) => t("partners.linked", { count: all.filter((each) => each.open.length > 0).length, all: all.length });

// --- one partner ---

/** @param {Partner} partner */
function state_badge(partner) {
  const tone = is_well(partner) ? "good" : ["indirect", "linking"].includes(partner.state) ? "warn" : "bad";
  return badge(t("partners.state." + partner.state), tone);
}

/** @param {Partner} partner */
function contact({ open, nodes, contact: last }) {
  if (open.length === 0) return last ? distance(last) : t("partners.contact.none");
  const now = t("partners.contact.now", { delay: number(Math.min(...open.map((each) => each.rtt_ms))) });
  return nodes.length > 1
    ? [now, el("p", { class: "quiet" }, t("partners.nodes", { count: open.length, all: nodes.length }))]
    : now;
}

// A link's round trip; without one, how long the partner has been silent.
/** @param {Partner} partner */
const lag = ({ open, contact: last }) =>
  open.length > 0 ? number(Math.min(...open.map((each) => each.rtt_ms))) + " ms" : last ? distance(last) : t("partners.state.cut");
/** @param {Partner} partner */
const standing = (partner) => (partner.suspended ? "suspended" : partner.standing);

/** @param {Partner} partner */
function reliability({ trust, confirmed, contradicted, taken_back }) {
  if (confirmed + contradicted + taken_back === 0) return t("partners.unrated");
  const counts = Object.entries({ confirmed, contradicted, taken_back }).filter(([, count]) => count > 0);
  return [
    confirmed + contradicted + taken_back < RATED_LEAST ? t("partners.few") : number(trust) + " %",
    counts.map(([key, count]) => el("p", {}, el("small", {}, t("partners." + key, { count })))),
  ];
}

/** @template Row @param {Row[]} rows @param {(row: Row) => Content} draw */
const list = (rows, draw) => (rows.length === 0 ? t("partners.nothing") : rows.map((each) => el("p", {}, draw(each))));
/** @param {Agreement} agreement */
const agreement = ({ title, state }) => [
  foreign(title, 80),
  state === "in-force" ? null : [" ", badge(t_or("partners.agreement." + state, state))],
];

/** @param {Unlinked} each */
const reason = (each) =>
  el(
    "details",
    {},
    el("summary", {}, t_or("partners.cause." + each.cause, t("partners.cause.other"))),
    el("p", { class: "quiet", lang: "en" }, foreign(each.why, 600)),
  );

/** @param {Partner} partner @param {DirectoryRow | undefined} profile @param {Page} page */
function partner_card(partner, profile, page) {
  const { user } = page,
    press = () => suspend(partner.agency, page),
    action = may("suspend") ? button(t("node.suspend"), press, "link") : el("small", {}, t("partners.suspend.who"));
  const ledger = is_officer(user) ? el("a", { href: address("ledger", { partner: partner.agency }) }, t("page.ledger")) : null;
  const node = card(
    el(
      "div",
      { class: "head" },
      el("h2", {}, foreign(partner.agency, 80)),
      partner.title === partner.agency ? null : el("span", { class: "quiet" }, foreign(partner.title, 80)),
      state_badge(partner),
      standing(partner) === "third-country" && badge(t("partners.standing.third-country"), "warn"),
      el("div", { class: "buttons" }, ledger, !partner.suspended && action),
    ),
    facts([
      [t("partners.contact"), contact(partner)],
      [t("partners.country"), profile?.country && foreign(profile.country, 40)],
      [t("partners.phone"), profile?.phone && foreign(profile.phone, 60)],
      [t("partners.email"), profile?.email && foreign(profile.email, 128)],
      [t("partners.reliability"), reliability(partner)],
      [t("worth"), worth(partner)],
      partner.agreements ? [t("partners.agreements"), list(partner.agreements, agreement)] : null,
      [t("agency.groups"), list(partner.groups, (name) => el("a", { href: address("groups", { name }) }, foreign(name)))],
    ]),
    partner.standing.includes("suspended") && el("p", {}, resume(partner.agency)),
    is_well(partner) ? null : partner.reasons.map(reason),
    el("small", {}, t("partners.fingerprint"), " ", el("span", { class: "foreign" }, partner.fingerprint)),
  );
  node.dataset.key = partner.key;
  return node;
}

// --- the mesh: all agencies are equals on a ring ---

const WIDTH = 440,
  HEIGHT = 360,
  RADIUS = 122,
  NAMED_MAX = 12,
  DRAWN_MAX = 60;

/** @param {string} own @param {Partner[]} all */
function ring(own, all) {
  const partners = all.slice(0, DRAWN_MAX),
    names = partners.map((each) => each.agency),
    named = partners.length <= NAMED_MAX,
    angle = (/** @type {number} */ at) => (2 * Math.PI * at) / (partners.length + 1) - Math.PI / 2;
  const place = (/** @type {number} */ at) => [WIDTH / 2 + RADIUS * Math.cos(angle(at)), HEIGHT / 2 + RADIUS * Math.sin(angle(at))];
  /** @param {number} from @param {number} to @param {string} kind */
  const edge = (from, to, kind) =>
    svg("line", { class: kind, x1: place(from)[0], y1: place(from)[1], x2: place(to)[0], y2: place(to)[1] });
  /** @param {number} at @param {string} name @param {string} kind */
  const dot = (at, name, kind, below = "") => {
    const [x, y] = place(at),
      label = {
        x: x + 22 * Math.cos(angle(at)),
        y: y + (Math.sin(angle(at)) > -0.01 ? 27 : below ? -30 : -17),
        "text-anchor": "middle",
      };
    return [
      svg("circle", { class: kind, cx: x, cy: y, r: 11 }, svg("title", {}, plain(name))),
      (at === 0 || named) && svg_text({ ...label, class: kind }, name, 20),
      named && below && svg("text", { ...label, y: label.y + 14, class: "below" }, below),
    ];
  };
  /** @param {Partner} each @param {number} at */
  const lag_text = (each, at) => {
    const [x, y] = place(at + 1).map((end, axis) => 0.62 * end + 0.38 * place(0)[axis]);
    return named && svg("text", { class: "below", x, y, "text-anchor": "middle" }, lag(each));
  };
  const others = partners.flatMap((each, at) =>
    each.carriers.filter((name) => names.includes(name)).map((name) => edge(at + 1, names.indexOf(name) + 1, "")),
  );
  const kind = (/** @type {Partner} */ each) => (each.state === "linked" ? "linked" : "cut");
  return svg(
    "svg",
    { viewBox: `0 0 ${WIDTH} ${HEIGHT}`, role: "img", "aria-label": linked_text(all) },
    others,
    partners.map((each, at) => edge(0, at + 1, kind(each))),
    partners.map(lag_text),
    partners.map((each, at) =>
      dot(at + 1, each.agency, kind(each) + " " + standing(each), t("partners.standing." + standing(each))),
    ),
    dot(0, own, "own"),
  );
}

/** @param {string} own @param {Partner[]} partners */
function mesh(own, partners) {
  const sample = (/** @type {string} */ kind) =>
    svg("svg", { viewBox: "0 0 26 8", "aria-hidden": "true" }, svg("line", { class: kind, x1: 0, y1: 4, x2: 26, y2: 4 }));
  const legend = el(
    "div",
    { class: "legend" },
    ["linked", "cut", "others"].map((kind) => el("p", {}, sample(kind), t("partners.legend." + kind))),
    partners.length > DRAWN_MAX ? el("p", {}, t("partners.undrawn", { count: partners.length - DRAWN_MAX })) : null,
  );
  /** @type {Columns<Partner>} */
  const columns = [
    { head: t("agency"), cell: (row) => foreign(row.agency, 80) },
    { head: t("state"), cell: state_badge },
    {
      head: t("partners.lag"),
      cell: lag,
      by: (row) => (row.open.length > 0 ? Math.min(...row.open.map((each) => each.rtt_ms)) : undefined),
    },
    { head: t("partners.standing"), cell: (row) => t("partners.standing." + standing(row)) },
    { head: t("partners.carriers"), cell: (row) => foreign(row.carriers.join(", ") || "–") },
  ];
  const node = picture(
    t("partners.mesh"),
    el("div", {}, ring(own, partners), legend),
    table(t("partners.mesh"), columns, partners),
  );
  node.classList.add("mesh");
  return node;
}

// An agency tells its country and contacts to the communities that it is in.
/** @param {Partner[]} partners @param {AbortSignal} signal */
async function profiles_of(partners, signal) {
  const groups = [...new Set(partners.flatMap((each) => each.groups))].slice(0, 10),
    answers = await Promise.all(groups.map((name) => told("group directory", { name }, signal).catch(() => null)));
  const rows = answers.flatMap((each) => each?.directory ?? []).filter((row) => row.country || row.phone || row.email);
  return new Map(rows.map((row) => [row.agency, row]));
}

/** @param {Page} page */
export async function show(page) {
  const { main, signal, user } = page;
  const [partners, invite, join, sources, links, node] = await Promise.all([
    load(signal),
    may("pin") ? invitations(page) : null,
    may("join") ? joining(page) : null,
    is_officer(user) ? told("fetch list", {}, signal) : null,
    user.role === "operator" ? told("parcel status", {}, signal) : null,
    user.role === "operator" ? told("node overview", {}, signal) : null,
  ]);
  const profiles = await profiles_of(partners, signal);
  const cards = el(
    "div",
    { class: "partners" },
    partners.map((each) => partner_card(each, profiles.get(each.agency), page)),
  );
  put(
    main,
    head(
      t("page.partners"),
      partners.length > 0 ? el("span", { class: "quiet" }, linked_text(partners)) : null,
      el("div", { class: "buttons" }, join?.button, invite?.button),
    ),
    invite?.cards,
    join?.cards,
    partners.length === 0
      ? empty(t("partners.none"), t(invite ? "partners.none.invite" : join ? "partners.none.join" : "partners.none.ask"))
      : el("div", { class: "columns" }, cards, mesh(user.agency, partners)),
    node?.matters_shown && guests(node, page),
    links && oneway(links),
    sources && fetched(sources, page),
  );
  const states = (/** @type {Partner[]} */ rows) => rows.map((each) => each.agency + each.state).join();
  const look = async () =>
    !document.hidden && states(await load(signal)) !== states(partners) && page.pill(t("news.page"), page.reload);
  const timer = setInterval(() => look().catch(() => {}), 15000);
  signal.addEventListener("abort", () => clearInterval(timer));
}
