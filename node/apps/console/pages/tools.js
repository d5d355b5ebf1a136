// Tools: the firewalls, SIEMs and other programs that read from this node, each with its token.
import { request } from "./act.js";
import { day_end, explained, groups_of, handover, label_choice, name_props } from "./agency.js";
import { button, choice, dialog, field, progress, toast } from "./forms.js";
import { address, badge, distance, el, empty, foreign, head, part_of, put, section, table, tlp, until, when } from "./show.js";
import { number, sentence, t, t_or } from "./words.js";

// The keys are those of node/access/token_settings.c.
const products = {
  crowdsec: "CrowdSec",
  splunk: "Splunk",
  elastic: "Elastic",
  wazuh: "Wazuh",
  graylog: "Graylog",
  misp2sentinel: "Microsoft Sentinel",
  zeek: "Zeek",
  misp: "MISP",
  opencti: "OpenCTI",
  cortex: "Cortex",
  intelmq: "IntelMQ",
  pymisp: "PyMISP",
};
const base = location.origin + location.pathname.replace(/\/console\/[^/]*$/, "");
/** @template {string} Name @param {Name} name @param {Fields} body @param {AbortSignal} [signal] */
const send = (name, body, signal = undefined) => explained("tools", request(name, body, signal));

/** @param {{tool: string, name: string, token: string, settings: string}} given */
function settings_of({ tool, name, token, settings }) {
  if (tool === "taxii") return [handover(t("tools.address"), base + "/taxii2/"), handover(t("tools.token"), token)];
  if (tool !== "firewall") return handover(t("tools.settings"), settings.trimEnd());
  const lists = ["ipv4", "ipv6", "domain", "url"].map((each) => handover(t("tools.list." + each), `${base}/lists/${each}.txt`));
  const pair = (/** @type {Content[]} */ ...children) => el("div", { class: "pair" }, children);
  return [
    pair(lists.slice(0, 2)),
    pair(lists.slice(2)),
    pair(handover(t("tools.user"), name), handover(t("tools.password"), token)),
  ];
}

/** @param {Page} page */
async function connect({ main, user, reload }) {
  const kinds = [["firewall", t("tools.firewall")], ...Object.entries(products), ["taxii", t("tools.taxii")]];
  const fields = [
    choice(t("tools.kind"), "tool", kinds, "firewall"),
    field(t("name"), { ...name_props, name: "name", required: true }, t("agency.name.note")),
    el(
      "div",
      { class: "pair" },
      label_choice(t("sees"), "TLP:AMBER"),
      field(t("tools.until"), { name: "until", type: "date" }, t("tools.until.note")),
    ),
  ];
  const made = await dialog(t("tools.connect"), fields, t("tools.connect.go"), async ({ tool, name, label, until: last }) => {
    const body = { name, label, tool, collections: user.collections, read: true, expires_ms: day_end(last), address: base };
    return { tool, name, ...(await send("token add", body)).documents[0] };
  });
  if (!made) return;
  await reload();
  const title = el("h2", {}, t("tools.enter", { name: made.name }));
  const note = el(
    "div",
    { class: "card new", tabindex: "-1" },
    title,
    settings_of(made),
    el("p", { class: "quiet" }, t("tools.once")),
  );
  part_of(main, ".head").after(note);
  note.focus();
}

/** @param {Page} page @param {string} name */
async function revoke({ reload }, name) {
  const work = () => send("token remove", { name });
  if (
    !(await dialog(t("tools.revoke.title", { name }), el("p", {}, t("tools.revoke.note")), t("tools.revoke"), work, {
      kind: "danger",
    }))
  )
    return;
  toast(t("tools.revoked", { name }));
  await reload();
}

// --- what a tool's lists leave out ---

/** @param {string} name @param {Progress} bar */
async function reach_count(name, bar) {
  const /** @type {Map<string, number>} */ counts = new Map(),
    add = (/** @type {string} */ reason, /** @type {number} */ count) =>
      count > 0 && counts.set(reason, (counts.get(reason) ?? 0) + count);
  for (let after = 0; ;) {
    const [part] = (await send("token reach", { name, after }, bar.signal)).documents;
    for (const { reason, count } of part.reasons) add(reason, count);
    add("unseen", part.unseen);
    if ((after = part.after) === 0) return counts;
    bar.step(after, part.end);
  }
}

/** @param {HTMLElement} node @param {string} name @param {AbortSignal} signal */
async function reach_fill(node, name, signal) {
  const bar = progress(t("tools.counting"), signal);
  put(node, bar.node);
  const counts = await reach_count(name, bar).catch((error) => (error.name === "AbortError" ? null : Promise.reject(error)));
  if (!counts) return put(node, empty(t("cancelled")));
  const out = [...counts].filter(([reason]) => reason !== "reported").sort((a, b) => b[1] - a[1]);
  /** @type {Columns<[string, number]>} */
  const columns = [
    { head: t("tools.why"), cell: (row) => (row[0] === "unseen" ? t("tools.unseen") : t_or("reason." + row[0], row[0])) },
    { head: t("tools.values"), cell: (row) => number(row[1]), class: "number" },
  ];
  put(
    node,
    el("p", {}, t("tools.included", { count: counts.get("reported") ?? 0 })),
    out.length === 0 ? empty(t("tools.nothing.out")) : table(t("tools.out"), columns, out),
    el("small", {}, t("tools.counted")),
  );
}

// --- the page ---

/** @returns {Columns<Token>} @param {Page} page @param {string} started */
function columns_of(page, started) {
  const used = (/** @type {Token} */ row) =>
    row.used
      ? el("span", { title: row.used }, distance(row.used))
      : el("span", { class: "quiet" }, sentence("tools.unused", { when: when(started) }));
  const ends = (/** @type {Token} */ row) =>
    !row.expires
      ? t("agency.no.end")
      : Date.parse(row.expires) < Date.now()
        ? badge(t("tools.expired"), "bad")
        : until(row.expires);
  const may = (/** @type {Token} */ row) =>
    /** @type {const} */ (["read", "write", "sightings"])
      .flatMap((each) => (row[each] ? [t("tools.may." + each)] : []))
      .concat(row.rights.length ? [`/api/v1 (${row.rights.join(", ")})`] : [])
      .concat(row.about ? [`/findings.csv (${row.about})`] : [])
      .join(", ");
  const actions = (/** @type {Token} */ row) =>
    row.within
      ? [
          row.read ? el("a", { href: address("tools", { name: row.name }) }, t("tools.out")) : null,
          button(t("tools.revoke"), () => revoke(page, row.name), "link"),
        ]
      : el("span", { class: "quiet" }, t("tools.beyond"));
  return [
    { head: t("name"), cell: (row) => el("strong", {}, foreign(row.name)), class: "name" },
    { head: t("tools.used"), cell: used, by: (row) => row.used },
    { head: t("label"), cell: (row) => tlp(row.label) },
    { head: t("agency.groups"), cell: (row) => groups_of(row.collections) },
    { head: t("agency.rights"), cell: may },
    { head: t("valid.until"), cell: ends, by: (row) => row.expires, class: "tight" },
    {
      head: el("span", { class: "unseen" }, t("agency.actions")),
      cell: (row) => el("div", { class: "buttons" }, actions(row)),
      class: "acts tight",
    },
  ];
}

/** @param {Page} page */
export async function show(page) {
  const [{ tokens, started }] = (await request("token list", {}, page.signal)).documents;
  const name = tokens.find((each) => each.within && each.name === page.fields.name)?.name,
    reach = el("div", { class: "card" });
  put(
    page.main,
    head(
      t("page.tools"),
      el(
        "div",
        { class: "buttons" },
        button(t("tools.connect"), () => connect(page), "main"),
      ),
    ),
    tokens.length === 0 ? empty(t("tools.none"), t("tools.none.next")) : table(t("page.tools"), columns_of(page, started), tokens),
    name ? section(t("tools.out.of", { name }), reach) : null,
  );
  if (name) reach_fill(reach, name, page.signal).catch(toast);
}
