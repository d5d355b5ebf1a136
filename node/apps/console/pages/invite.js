// invite: the ways by which a new partner is pinned from the page Partners: a code of this agency, or a partner's introduction.
import { request } from "./act.js";
import { explained, handover, name_props } from "./agency.js";
import { button, dialog, field, toast } from "./forms.js";
import { el, facts, foreign, plain, sure, when } from "./show.js";
import { sentence, t } from "./words.js";

const LOOK_MS = 1500;
let awaited = false; // the page has shown an open invitation, and so says how it ends
/** @template {string} Name @param {Name} name @param {Fields} body */
const send = async (name, body = {}) => (await explained("invite", request(name, body))).documents[0];
/** @param {AbortSignal} signal @returns {Promise<Invitation>} */
const state_of = (signal) =>
  request("invite show", {}, signal).then(
    ({ documents }) => documents[0],
    (error) => (error.code === "ERR_NOT_FOUND" ? { open: false } : Promise.reject(error)),
  );

/** @param {Reload} reload */
async function make(reload) {
  const fields = [
    el("p", {}, t("invite.how")),
    field(t("invite.as"), { ...name_props, name: "as" }, t("invite.as.note")),
    field(t("invite.address"), { name: "address", autocomplete: "off", spellcheck: "false" }, t("invite.address.note")),
  ];
  if (await dialog(t("invite.make"), fields, t("invite.make.go"), (values) => send("invite", values))) await reload();
}

/** @param {string | undefined} title @param {string | undefined} name @param {string} fingerprint */
export const identity = (title, name, fingerprint) => [
  facts([
    [t("invite.calls"), foreign(title, 120)],
    [t("invite.pinned.as"), foreign(name)],
  ]),
  handover(t("partners.fingerprint"), fingerprint),
];

/** @param {Invitation} invitation @param {Reload} reload */
function open_card(invitation, reload) {
  const act = (/** @type {string} */ name) => () => send(name).then(reload),
    end = button(invitation.name ? t("invite.decline") : t("invite.end"), act("invite end"));
  const steps = !invitation.name
    ? [
        el("h2", {}, t("invite.open")),
        invitation.code ? handover(t("invite.types"), invitation.code) : null,
        el("p", {}, t("invite.where")),
        el("p", { class: "quiet" }, sentence("invite.waits", { when: when(invitation.ends) })),
        el("div", { class: "buttons" }, end),
      ]
    : [
        el("h2", {}, t("invite.came")),
        identity(invitation.title, invitation.name, sure(invitation.fingerprint)),
        el("p", {}, invitation.accepted ? t("invite.accepted") : t("invite.check")),
        el("div", { class: "buttons" }, invitation.accepted ? null : button(t("invite.pin"), act("invite accept"), "main"), end),
      ];
  return el("div", { class: "card new", role: "status" }, steps);
}

/** @param {Introduction} each @param {Reload} reload */
function introduced_card(each, reload) {
  const pin = () => send("trust accept", { name: each.agency }).then(reload);
  return el(
    "div",
    { class: "card narrow" },
    el("h2", {}, sentence("invite.introduces", { by: foreign(each.introduced_by), name: foreign(each.agency) })),
    each.note ? el("p", {}, foreign(each.note, 600)) : null,
    handover(t("partners.fingerprint"), each.fingerprint),
    el("p", { class: "quiet" }, t("invite.introduced.note")),
    el("div", { class: "buttons" }, button(t("invite.pin"), pin)),
  );
}

/**
 * Shows the page anew when one of these keys of an exchange's state has changed: the other side has moved.
 * @template State
 * @param {() => Promise<State>} look @param {State} state @param {(keyof State)[]} keys @param {Page} page
 */
export function follow(look, state, keys, { signal, reload }) {
  const timer = setInterval(async () => {
    const now = await look().catch(() => state);
    if (signal.aborted || keys.every((key) => now[key] === state[key])) return;
    await reload();
  }, LOOK_MS);
  signal.addEventListener("abort", () => clearInterval(timer));
}

/** The button for the page's head, and cards for what is under way. @param {Page} page */
export async function invitations(page) {
  const [invitation, { documents }] = await Promise.all([state_of(page.signal), request("introduced", {}, page.signal)]);
  if (invitation.open) follow(() => state_of(page.signal), invitation, ["open", "name", "accepted"], page);
  else if (awaited && invitation.used) toast(t("invite.done", { name: plain(invitation.name) }));
  else if (awaited) toast(t("invite.failed", { text: plain(invitation.problem) }));
  awaited = invitation.open;
  return {
    button: invitation.open ? null : button(t("invite.make"), () => make(page.reload), "main"),
    cards: [
      invitation.open ? open_card(invitation, page.reload) : null,
      documents[0].introductions.map((each) => introduced_card(each, page.reload)),
    ],
  };
}
