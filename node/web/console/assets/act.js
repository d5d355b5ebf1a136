// act: requests in which the user acts. They are the command line's own, and the engine checks right and second factor.
import "./act.words.js";
import { ask, asker, Refused } from "./ask.js";
import { dialog, field } from "./forms.js";
import { t } from "./words.js";

/** Does the user have this right? The answer only decides which buttons are offered. @param {string} right */
export const may = (right) => Boolean(asker.user?.rights?.includes(right));

// A reason holds until the user leaves the page.
let given = "";
addEventListener("hashchange", () => (given = ""));

// The general text for a refusal would hide the rule that the node names.
function explained(error) {
  if (error.code === "ERR_UNCONFIRMED") return new Refused(error.status, { error: "SECOND_PERSON" });
  return error.code === "ERR_DENIED" ? new Refused(error.status, { text: t("act.refused", { why: error.message }) }) : error;
}

/**
 * Like ask, but asks the user for a reason if the policy wants one.
 * @param {string} name @param {Record<string, any>} fields @param {AbortSignal} [signal] @returns {Promise<any>}
 */
export async function reasoned(name, fields, signal = undefined) {
  try {
    return await ask(name, fields, signal);
  } catch (error) {
    if (fields.reason || !error.message.includes("(reason_for_looking: yes)")) throw explained(error);
  }
  const input = field(t("act.reason"), { name: "reason", required: true, maxlength: 150 }, t("act.reason.note"));
  given ||= (await dialog(t("act.reason.title"), input, t("act.reason.go"), (values) => values.reason)) ?? "";
  if (!given) throw new Refused(403, { text: t("act.reason.none") });
  return reasoned(name, { ...fields, reason: given }, signal);
}

/**
 * Makes a request of node/control/requests.h; node/control/request_json.h says how `body` is written.
 * @param {string} name @param {Record<string, any>} body @param {AbortSignal} [signal]
 * @returns {Promise<{documents: any[], done: any}>}
 */
export const request = (name, body = {}, signal = undefined) =>
  reasoned("do", { request: name, body: JSON.stringify(body) }, signal);
