// ask: questions to the node. Fields go in the body, so that what is searched for stands in no log on the way.
export class Refused extends Error {
  /** @param {number} status @param {Refusal} answer */
  constructor(status, answer) {
    super(answer.text || "HTTP " + status);
    this.status = status;
    this.code = answer.error || "";
    this.id = answer.id || ""; // with `values`: node/refusals/refusal.h
    this.values = answer.values ?? {};
    this.answer = answer;
  }
}

/** @type {{role: string, user: User | null}} */
export const asker = { role: "reader", user: null }; // who asks
// "ended": nobody is logged in any more; "counted": the numbers of matters; "denied": the node has refused something
export const events = new EventTarget();
/** The ends of the ids that the answers for the page in sight have named (following.js). @type {Set<string>} */
export const named = new Set();

/**
 * @template {string} Name
 * @param {Name} name @param {Fields} fields @param {AbortSignal} [signal] @returns {Promise<AnswerTo<Name>>}
 */
export async function ask(name, fields = {}, signal = undefined) {
  try {
    return await once(name, fields, signal);
  } catch (thrown) {
    const error = /** @type {Failure} */ (thrown);
    // Except where a passphrase is sent, this code means that the action lacks a second factor.
    if (error.code !== "ERR_PASSPHRASE" || "passphrase" in fields) throw error;
    if (!(await (await import("./factor.js")).prove())) throw error;
    return once(name, fields, signal);
  }
}

// New credentials bring a new cookie. A question that crosses them is asked again.
/** @type {Promise<unknown> | null} */
let renewal = null,
  renewals = 0;
/** @template T @param {Promise<T>} change */
export function renewing(change) {
  renewal = change.then(() => renewals++).catch(() => {});
  return change;
}

// By these two the node tells a form that is sent again, because its reply was lost, from a new one (web/console_once.h).
sessionStorage.tab ??= crypto.randomUUID();
const seen = () => Number(sessionStorage.seen ?? 0);

/** @param {string} name @param {Fields} fields @param {AbortSignal} [signal] @returns {Promise<never>} */
async function once(name, fields, signal) {
  const known = renewals;
  let response;
  if (name !== "self") early = null; // it may have been a login
  try {
    response = await fetch("api/" + name, {
      method: "POST",
      headers: {
        "Comity-Console": "1",
        "Comity-Tab": sessionStorage.tab,
        "Comity-Seen": String(seen()),
        "Content-Type": "application/x-www-form-urlencoded",
      },
      body: new URLSearchParams(/** @type {Values} */ (fields)),
      cache: "no-store",
      referrerPolicy: "same-origin", // so that every browser names the origin
      signal,
    });
  } catch (thrown) {
    const error = /** @type {Failure} */ (thrown);
    if (error.name === "AbortError") throw error;
    throw new Refused(0, { error: "OFFLINE", text: "" });
  }
  if (response.headers.get("Content-Type") === "application/zip") return /** @type {never} */ (await response.blob());
  const text = await response.text().catch(() => null),
    answer = await new Response(text).json().catch(() => ({}));
  if (signal?.aborted) throw signal.reason;
  if (text === null) throw new Refused(0, { error: "OFFLINE", text: "" });
  sessionStorage.seen = Math.max(seen(), Number(response.headers.get("Comity-Act")));
  if (!["glance", "unread"].includes(name)) for (const [tail] of text.matchAll(/[0-9a-f]{12}(?=")/g)) named.add(tail);
  if (response.status === 403 && name !== "glance") events.dispatchEvent(new Event("denied"));
  if (response.ok) return /** @type {never} */ (answer);
  if (response.status === 401 && !("passphrase" in fields)) await renewal;
  if (response.status === 401 && renewals !== known) return once(name, fields, signal);
  if (response.status === 401) events.dispatchEvent(new Event("ended"));
  // The catalogues are not imported above, for the first question does not wait for them.
  const { refusal_text } = await import("./words.js");
  throw new Refused(response.status, { ...answer, text: refusal_text(answer), said: answer.text });
}

// What waits for somebody: rows, the most pressing first, and counts of all.
/** @param {AbortSignal} signal @param {Fields} fields */
export async function matters(signal, fields = {}) {
  const rows = await ask("matters", fields, signal);
  const counts = /** @type {MatterCounts} */ (rows.pop());
  events.dispatchEvent(new CustomEvent("counted", { detail: counts }));
  return { counts, rows: /** @type {Matter[]} */ (rows) };
}

// Whose session is it? The first time this is asked as soon as this file is there, while the others come.
/** @type {Promise<User | Nobody> | null} */
let early = ask("self");
early.catch(() => {}); // whoever asks is told
export async function self() {
  const asked = early || ask("self");
  early = null;
  const user = await asked;
  return user.name === undefined ? null : user;
}
