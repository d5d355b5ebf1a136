// Account: what the user may do, the second factor, the passphrase, and the sessions.
import { groups_of } from "./agency.js";
import { ask, self } from "./ask.js";
import { credentials_change, enrol, normal, passphrase_field, passphrase_fields, passphrase_of } from "./factor.js";
import { button, dialog, toast } from "./forms.js";
import { badge, card, el, facts, foreign, head, put, section, sure, table, tlp, when } from "./show.js";
import { sentence, t, t_or } from "./words.js";

/** @param {string[]} rights */
export const rights_text = (rights) =>
  rights.map((each) => t_or("agency.right." + each, each)).join(", ") || t("agency.rights.none");

/** @param {string} factor */
export const factor_badge = (factor) =>
  factor === "none" ? badge(t("factor.none"), "warn") : badge(t("factor.kind." + factor), "good");

/** @param {User} user @param {Reload} reload */
function credentials(user, reload) {
  /** @param {() => unknown} work @param {string} text */
  const after = (work, text) => async () => {
    if (!(await work())) return;
    toast(text);
    await reload();
  };
  const change = () =>
    dialog(t("passphrase.change"), [passphrase_field(), passphrase_fields(t("passphrase.new"))], t("passphrase.set"), (values) =>
      credentials_change("own-passphrase", { name: user.name, passphrase: normal(values.passphrase), new: passphrase_of(values) }),
    );
  const codes = after(() => enrol(user), t("factor.enrolled"));
  const buttons = [
    user.factor === "none" ? button(t("factor.enrol"), codes, "main") : button(t("factor.replace"), codes),
    button(t("passphrase.change"), after(change, t("passphrase.changed"))),
  ];
  return card(
    el("div", { class: "head" }, el("h2", {}, t("factor.title")), factor_badge(user.factor)),
    el("p", {}, t("factor.note." + user.factor)),
    user.factor_shown && Date.parse(user.factor_shown) > 1
      ? el("p", { class: "quiet" }, sentence("factor.shown", { when: when(user.factor_shown) }))
      : null,
    user.factor === "provider" ? null : el("div", { class: "buttons" }, buttons),
  );
}

/** @param {User} user @param {Reload} reload */
function sessions(user, reload) {
  /** @param {Session} row */
  const end = (row) => button(t("account.end"), () => ask("logout", { number: row.number }).then(reload), "link");
  /** @type {Columns<Session>} */
  const columns = [
    { head: t("account.address"), cell: (row) => el("span", { class: "value" }, foreign(row.address)) },
    { head: t("account.began"), cell: (row) => when(row.began), class: "tight" },
    { head: t("account.asked"), cell: (row) => when(row.asked), class: "tight" },
    {
      head: el("span", { class: "unseen" }, t("agency.actions")),
      cell: (row) => el("div", { class: "buttons" }, row.number === user.session ? badge(t("account.this"), "info") : end(row)),
      class: "acts",
    },
  ];
  return section(t("account.sessions"), table(t("account.sessions"), columns, user.sessions));
}

/** @param {Page} page */
export async function show({ main, reload }) {
  const user = sure(await self());
  const about = facts([
    [t("name"), foreign(user.name)],
    [t("agency.role"), t("role." + user.role)],
    [t("sees"), tlp(user.label)],
    [t("agency.groups"), groups_of(user.collections)],
  ]);
  const may = facts([[t("agency.rights"), rights_text(user.rights)]]);
  may.classList.remove("facts");
  put(
    main,
    head(t("page.account")),
    el("div", { class: "column narrow" }, card(about, may), credentials(user, reload), sessions(user, reload)),
  );
}
