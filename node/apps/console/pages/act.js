// act: requests in which the user acts. They are the command line's own, and the engine checks right and second factor.
import { ask, asker, Refused } from "./ask.js";
import { choice, dialog, field, toast } from "./forms.js";
import { el, empty, foreign, plain, sure } from "./show.js";
import { t } from "./words.js";

/** Does the user have this right? The answer only decides which buttons are offered. @param {string} right */
export const may = (right) => Boolean(asker.user?.rights?.includes(right));

// A reason holds until the user leaves the page.
let given = "";
addEventListener("hashchange", () => (given = ""));

// The general text for a refusal would hide the rule that the node names.
/** @param {Failure} error */
function explained(error) {
  if (error.code === "ERR_UNCONFIRMED") return new Refused(error.status ?? 0, { error: "SECOND_PERSON" });
  if (error.code !== "ERR_DENIED") return error;
  const text = error.id === "general.denied" ? t("act.refused", { why: sure(error.answer).said }) : error.message;
  return new Refused(error.status ?? 0, { ...error.answer, error: "", text });
}

/**
 * Like ask, but asks the user for a reason if the policy wants one, and for a yes if a file cannot be checked. Names the
 * values that the user's own source has freed.
 * @template {string} Name
 * @param {Name} name @param {Fields} fields @param {AbortSignal} [signal] @returns {Promise<AnswerTo<Name>>}
 */
export async function reasoned(name, fields, signal = undefined) {
  try {
    const answer = await ask(name, fields, signal),
      { freed } = /** @type {Freeing} */ (answer ?? {});
    if (freed && !(name === "share" && fields.step === "check"))
      toast([t("sending.freed"), " ", foreign(freed.join(", "), 4000)], true);
    return answer;
  } catch (thrown) {
    const error = /** @type {Failure} */ (thrown);
    if (error.id === "file.unread") {
      const file = String(error.values?.name),
        note = el("p", {}, t("file.unchecked.note", { name: plain(file, 80) }));
      if (!(await dialog(t("file.unchecked"), note, t("file.unchecked.go"), () => true))) throw explained(error);
      return reasoned(name, { ...fields, unread: (fields.unread ?? "") + "\n" + file }, signal);
    }
    if (fields.reason || error.id !== "reason.needed") throw explained(error);
  }
  const input = field(t("act.reason"), { name: "reason", required: true, maxlength: 150 }, t("act.reason.note"));
  given ||= (await dialog(t("act.reason.title"), input, t("act.reason.go"), (values) => values.reason)) ?? "";
  if (!given) throw new Refused(403, { text: t("act.reason.none") });
  return reasoned(name, { ...fields, reason: given }, signal);
}

/**
 * Makes a request of node/control/requests.h; node/web/request_json.h says how `body` is written.
 * @template {string} Name
 * @param {Name} name @param {Fields} body @param {AbortSignal} [signal]
 */
export const request = (name, body = {}, signal = undefined) =>
  /** @type {Promise<Done<Name>>} */ (reasoned("do", { request: name, body: JSON.stringify(body) }, signal));

/**
 * Like request, for a request that is answered with one document.
 * @template {string} Name
 * @param {Name} name @param {Fields} [body] @param {AbortSignal} [signal]
 */
export const told = async (name, body, signal) => (await request(name, body, signal)).documents[0];

/** The labels from the least to the most restrictive; a request names one by its place, from 1. */
export const labels = ["TLP:CLEAR", "TLP:GREEN", "TLP:AMBER", "TLP:AMBER+STRICT"];

/** A list of the labels that the user may give; TLP:AMBER is chosen if it is among them. @param {string} [chosen] */
export function label_choice(chosen = "TLP:AMBER") {
  const own = labels.slice(0, labels.indexOf(sure(asker.user).label) + 1);
  const options = own.map((label) => [label, label + " – " + t("act.label." + labels.indexOf(label))]);
  return choice(t("act.label"), "tlp", options, own.includes(chosen) ? chosen : own.at(-1));
}

/** Tells a user who lacks a right how to get it. */
export const lacking = () => empty(t("act.lacking"), t("act.lacking.next"));
