// login: by name, passphrase and one-time code, or through the agency's provider; and, with a link that works once, the choice of a
// passphrase.
import { explained, patient } from "./agency.js";
import { ask, self } from "./ask.js";
import { code_field, enrol, normal, passphrase_fields, passphrase_of, provider_address, PROVED } from "./factor.js";
import { button, field, form } from "./forms.js";
import { el, foreign, part_of, plain, problem, sure } from "./show.js";
import { choose, language, languages, t } from "./words.js";

/** @returns {Promise<Front>} */
const front = () => ask("front").catch(() => ({}));

/** @param {string | undefined} agency @param {string} title @param {...Content} children */
const door = (agency, title, ...children) =>
  el(
    "div",
    { class: "card door" },
    el(
      "header",
      {},
      el("img", { src: "icon.svg", alt: "Comity" }),
      el("p", {}, el("strong", {}, "Comity"), el("span", { class: "quiet" }, foreign(agency, 80))),
    ),
    el("h1", { tabindex: "-1" }, title),
    children,
    el(
      "p",
      {},
      Object.entries(languages)
        .filter(([key]) => key !== language)
        .map(([key, name]) => el("button", { type: "button", class: "link", lang: key, onclick: () => choose(key) }, name)),
    ),
  );

/** @param {Front} front @param {() => void} done @param {boolean} stays */
function provider_button({ provider, console: address }, done, stays) {
  const errors = el("div", { class: "errors" });
  const beside = (/** @type {string} */ url) => {
    const channel = new BroadcastChannel(PROVED);
    channel.onmessage = () => {
      channel.close();
      done();
    };
    localStorage.setItem("sso", JSON.stringify({ ...JSON.parse(localStorage.getItem("sso") ?? "{}"), fresh: true }));
    open(url, "_blank", "popup,noopener,width=520,height=680");
  };
  const leave = async () => {
    // The provider sends the browser back to one address only, and the cookie of this login has to be there.
    if (new URL(sure(address)).origin !== location.origin) return location.assign(address + location.hash);
    await provider_address(false).then(stays ? beside : (url) => location.assign(url), (error) =>
      errors.replaceChildren(problem(error)),
    );
  };
  return [
    el("div", { class: "buttons" }, button(t("login.provider", { name: plain(provider, 64) }), leave, "main")),
    errors,
    el("p", { class: "or" }, t("login.or")),
  ];
}

/**
 * @param {() => void} done
 * @param {Error} [error] of an earlier attempt
 * @param {boolean} [stays] this page keeps what was typed, so the provider gets a window of its own
 */
export async function login(done, error = undefined, stays = false) {
  const offer = await front(),
    code = code_field();
  code.hidden = part_of(code, "input").disabled = true;
  const fields = [
    field(t("name"), {
      name: "name",
      required: true,
      autocomplete: "username",
      autocapitalize: "none",
      autofocus: !offer.provider,
    }),
    field(t("passphrase"), { name: "passphrase", required: true, type: "password", autocomplete: "current-password" }),
    code,
  ];
  const enter = async (/** @type {Values} */ values) => {
    try {
      await explained("login", patient("login", { ...values, name: values.name.trim(), passphrase: normal(values.passphrase) }));
      done();
    } catch (thrown) {
      const refusal = /** @type {Failure} */ (thrown);
      if (refusal.reason !== "ERR_UNCONFIRMED") throw refusal;
      code.hidden = part_of(code, "input").disabled = false;
      part_of(code, "input").focus();
    }
  };
  const own = form(fields, t("login"), enter, { kind: offer.provider ? "" : "main" });
  return door(
    offer.agency,
    t("login"),
    error ? problem(error) : null,
    offer.provider ? provider_button(offer, done, stays) : null,
    own,
  );
}

/** Finishes a login from which the provider has sent the browser back. @param {() => void} done */
export async function returned(done) {
  const fields = Object.fromEntries(new URLSearchParams(location.search)),
    begun = JSON.parse(localStorage.getItem("sso") || "{}");
  history.replaceState(null, "", location.pathname + (begun.state === fields.state ? begun.hash : ""));
  try {
    // Anybody can write a link to this page, so the words count only in the answer to this browser's own login.
    const said = begun.state && begun.state === fields.state ? ` (${fields.error_description || fields.error})` : "";
    if (fields.error) throw new Error(t("sso.refused") + said);
    await explained("sso", patient("sso-finish", fields, 100));
  } catch (error) {
    return login(done, /** @type {Failure} */ (error));
  }
  localStorage.removeItem("sso");
  if (!begun.fresh) return done();
  new BroadcastChannel(PROVED).postMessage("");
  close();
  return door((await front()).agency, t("sso.confirmed"), el("p", {}, t("sso.close")));
}

/** @param {string} link @param {() => void} done */
export async function welcome(link, done) {
  const { agency } = await front();
  let invited;
  try {
    invited = await ask("welcome", { link });
  } catch (error) {
    const enter = el("a", { href: location.pathname }, t("welcome.login"));
    return door(agency, t("welcome.failed"), problem(error), el("p", {}, enter));
  }
  const { name, code } = invited;
  const set = async (/** @type {Values} */ values) => {
    const passphrase = passphrase_of(values);
    await explained("welcome", patient("passphrase", { link, passphrase, code: values.code ?? "" }));
    const user = sure(await self());
    // Somebody who is to act will be asked for codes, and has the passphrase at hand now.
    if (user.factor === "none" && user.factor_needed && user.rights.length > 0) await enrol(user, passphrase);
    done();
  };
  const fields = [
    el("input", { name: "name", value: name, autocomplete: "username", hidden: true }),
    passphrase_fields(t("passphrase"), true),
    code ? code_field() : null,
  ];
  return door(
    agency,
    t("welcome", { name }),
    el("p", { class: "quiet" }, t("welcome.note")),
    form(fields, t("passphrase.set"), set),
  );
}
