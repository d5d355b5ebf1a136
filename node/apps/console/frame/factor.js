// factor: the second factor. Dialogs that set up one-time codes and ask for a fresh one, and the way to the agency's provider.
import { explained, handover, patient, qr } from "./agency.js";
import { ask, asker, renewing, self } from "./ask.js";
import { dialog, field } from "./forms.js";
import { el, sure } from "./show.js";
import { t } from "./words.js";

/** The channel on which the provider's window says that it is done. */
export const PROVED = "comity-proved";

/** Makes all ways to type a passphrase the same bytes. @param {string} text */
export const normal = (text) => text.normalize("NFKC");

const CODE = { name: "code", class: "code", required: true, inputmode: "numeric", autocomplete: "one-time-code", maxlength: 8 };
export const code_field = () => field(t("factor.code"), CODE, t("factor.code.note"));

/** The fields for a new passphrase, which passphrase_of reads. @param {string} text @param {boolean} autofocus */
export function passphrase_fields(text, autofocus = false) {
  const props = { type: "password", required: true, autocomplete: "new-password" };
  return [
    field(text, { ...props, name: "new", minlength: "12", autofocus }, t("passphrase.note")),
    field(t("passphrase.again"), { ...props, name: "again" }),
  ];
}

/** @param {Values} values */
export function passphrase_of(values) {
  if (values.new !== values.again) throw new Error(t("passphrase.differs"));
  return normal(values.new);
}

export const passphrase_field = () =>
  field(t("passphrase.yours"), { name: "passphrase", type: "password", required: true, autocomplete: "current-password" });

/** @template {string} Name @param {Name} name @param {Fields} body */
const request = (name, body) => /** @type {Promise<Done<Name>>} */ (ask("do", { request: name, body: JSON.stringify(body) }));
const refresh = async () => Object.assign(asker.user ?? {}, await self());

/** @param {string} note */
const code_dialog = (note) =>
  dialog(t("factor.confirm"), [el("p", {}, note), code_field()], t("factor.go"), ({ code }) =>
    explained("login", request("factor show", { name: code })),
  );

/** Changes a credential. A user who has codes is first asked for one, unless the last is fresh. @param {string} name */
export async function credentials_change(name, /** @type {Fields} */ fields) {
  const change = () => explained("credentials", renewing(patient(name, fields)));
  await change().catch(async (error) => {
    if (error.reason !== "ERR_UNCONFIRMED" || !(await code_dialog(t("factor.former")))) throw error;
    await change();
  });
  await refresh();
}

/** Sets up one-time codes. False: the user cancelled. @param {User} user @param {string} [known] the passphrase, if just typed */
export async function enrol(user, known = undefined) {
  const [{ key, uri }] = (await request("factor offer", {})).documents;
  const how = el("div", {}, el("p", {}, t("factor.scan")), handover(t("factor.key"), sure(key.match(/.{4}/g)).join(" ")));
  const fields = [
    el("p", {}, user.factor === "code" ? t("factor.replace.why") : t("factor.why")),
    el("div", { class: "scan" }, await qr(uri, t("factor.qr")), how),
    known ? null : passphrase_field(),
    code_field(),
  ];
  const enrolled = dialog(t("factor.enrol"), fields, t("factor.enrol.go"), (values) =>
    credentials_change("enrol", { name: user.name, passphrase: known ?? normal(values.passphrase), code: values.code }),
  );
  /** @type {HTMLElement} */ (document.querySelector("dialog[open]:last-of-type input"))?.focus();
  return Boolean(await enrolled);
}

/** Begins a login at the provider, and returns where the browser has to go. @param {boolean} fresh */
export async function provider_address(fresh) {
  const { url } = await explained("sso", ask("sso-begin", { fresh: Number(fresh) }));
  localStorage.setItem("sso", JSON.stringify({ state: new URL(url).searchParams.get("state"), hash: location.hash, fresh }));
  return url;
}

// The provider gets a window of its own, so that this page keeps what was typed.
/** @param {User} user */
async function provider_dialog(user) {
  const url = await provider_address(true),
    channel = new BroadcastChannel(PROVED);
  const proved = await dialog(t("factor.confirm"), el("p", {}, t("sso.again")), t("sso.open"), () => {
    open(url, "_blank", "popup,noopener,width=520,height=680");
    return new Promise((done) => (channel.onmessage = () => done(true)));
  });
  channel.close();
  if (!proved || (await self())?.name === user.name) return proved;
  location.reload(); // somebody else has logged in there, and must not inherit the action
  return false;
}

/** @type {Promise<boolean> | null} */
let proving = null;

/** Has the user show a second factor now, or set one up. False: the user cancelled. @returns {Promise<boolean>} */
export function prove() {
  const by_kind = async () => {
    const user = sure(await self());
    if (user.factor === "none") return enrol(user);
    return Boolean(await (user.factor === "code" ? code_dialog(t("factor.fresh")) : provider_dialog(user)));
  };
  proving ??= by_kind().finally(() => (proving = null));
  return proving;
}
