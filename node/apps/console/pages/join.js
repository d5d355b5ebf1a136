// join: this agency uses a partner's invitation code, from the page Partners. The node calls the partner; the page follows it.
import { request, told } from "./act.js";
import { explained, handover, name_props } from "./agency.js";
import { button, check, dialog, field, toast } from "./forms.js";
import { follow, identity } from "./invite.js";
import { el, foreign, part_of, plain } from "./show.js";
import { sentence, t, t_or } from "./words.js";

/** @param {string} name */
const send = (name, body = {}) => explained("join", request(name, body));
let awaited = false; // the page has shown an exchange under way, and so says that it succeeded

/** @param {Reload} reload */
async function begin(reload) {
  const fields = [
    el("p", {}, t("join.how")),
    field(
      t("join.code"),
      { name: "code", required: true, maxlength: 400, autocomplete: "off", spellcheck: "false" },
      t("join.like"),
    ),
    field(t("invite.as"), { ...name_props, name: "as" }, t("invite.as.note")),
  ];
  // The inviting side may have sent the whole command.
  const submit = (/** @type {Values} */ { code, as }) => send("join", { code: code.replace(/^\s*comity\s+join\s/, ""), as });
  if (await dialog(t("join.begin"), fields, t("join.go"), submit)) await reload();
}

/** @param {Joining} state @param {Reload} reload */
function card(state, reload) {
  const end = (/** @type {string} */ text) => button(t(text), () => send("join end").then(reload)),
    address = foreign(state.address.replace("tcp://", ""), 120);
  if (state.step === "calling")
    return [el("h2", {}, sentence("join.calling", { address })), el("div", { class: "buttons" }, end("cancel"))];
  if (state.step === "failed")
    return [
      el("h2", {}, sentence("join.failed", { address })),
      el("p", {}, t_or("join.cause." + state.cause, t("join.cause.other"))),
      state.cause !== "address" && el("p", { class: "quiet note", lang: "en" }, foreign(state.problem, 512)),
      el("div", { class: "buttons" }, end("close")),
    ];
  const who = [el("h2", {}, t("join.came")), identity(state.title, state.name, state.fingerprint)],
    own = handover(t("join.own"), state.own);
  if (state.step === "agreed") return [who, own, el("p", {}, t("invite.accepted")), el("div", { class: "buttons" }, end("cancel"))];
  const others = check(t("join.others", { count: state.others.length }), { checked: true }),
    other = (/** @type {Joining["others"][0]} */ each) =>
      el("li", {}, foreign(each.title, 120), " ", el("small", { class: "foreign" }, each.fingerprint));
  const accept = () =>
    send("join accept", { fingerprint: state.fingerprint, alone: !part_of(others, "input").checked }).then(reload);
  return [
    who,
    state.removed && el("p", { class: "notice" }, t("join.removed")),
    el("p", {}, t("invite.check")),
    own,
    state.others.length > 0 && [others, el("ul", {}, state.others.map(other))],
    el("div", { class: "buttons" }, button(t("invite.pin"), accept, "main"), end("invite.decline")),
  ];
}

/** The button for the page's head, and a card for what is under way. @param {Page} page */
export async function joining(page) {
  const look = () => told("join show", {}, page.signal),
    state = await look(),
    busy = ["calling", "review", "agreed"].includes(state.step);
  if (busy) follow(look, state, ["step"], page);
  if (awaited && state.step === "done")
    toast([
      t("invite.done", { name: plain(state.name) }),
      state.introduced > 0 && " " + t("join.introduced", { count: state.introduced }),
      state.problem && [" ", foreign(state.problem, 512)],
    ]);
  awaited = busy;
  return {
    button: !busy && button(t("join.begin"), () => begin(page.reload)),
    cards: (busy || state.step === "failed") && el("div", { class: "card new", role: "status" }, card(state, page.reload)),
  };
}
