// login: a name and a passphrase; and, with a link that works once, the choice of a passphrase.
import "./login.words.js";
import { ask } from "./ask.js";
import { el, problem } from "./show.js";
import { t } from "./words.js";

const field = (label, props, note) =>
  el("label", {}, el("span", {}, label), el("input", { required: true, ...props }), note ? el("small", {}, note) : null);

function form(title, note, fields, button, submit) {
  const said = el("div", { "aria-live": "polite" });
  const send = el("button", { class: "main" }, button);
  const node = el(
    "form",
    { class: "login", method: "post" },
    el("h1", { tabindex: "-1" }, title),
    note ? el("p", { class: "quiet" }, note) : null,
    fields,
    said,
    send,
  );
  node.addEventListener("submit", async (event) => {
    event.preventDefault();
    said.replaceChildren();
    send.disabled = true;
    try {
      await submit(Object.fromEntries(new FormData(node)));
    } catch (error) {
      said.replaceChildren(problem(error));
    }
    send.disabled = false;
  });
  return node;
}

// One login is computed at a time: another one waits for its turn.
async function patient(name, fields) {
  for (let left = 8; ; left--) {
    try {
      return await ask(name, fields);
    } catch (error) {
      if (error.code !== "ERR_BUSY" || left === 0) throw error;
      await new Promise((done) => setTimeout(done, 200 + 400 * Math.random()));
    }
  }
}

const plain = (text) => text.normalize("NFKC");

export function login(done) {
  return form(
    t("login"),
    null,
    [
      field(t("name"), { name: "name", autocomplete: "username", autocapitalize: "none", spellcheck: "false", autofocus: true }),
      field(t("passphrase"), { name: "passphrase", type: "password", autocomplete: "current-password" }),
    ],
    t("login"),
    async (values) => {
      await patient("login", { name: values.name.trim(), passphrase: plain(values.passphrase) });
      done();
    },
  );
}

export async function welcome(link, done) {
  const { name } = await ask("welcome", { link });
  return form(
    t("welcome", { name }),
    t("welcome.note"),
    [
      el("input", { name: "name", value: name, autocomplete: "username", hidden: true }),
      field(
        t("passphrase"),
        { name: "passphrase", type: "password", autocomplete: "new-password", minlength: "12", autofocus: true },
        t("passphrase.note"),
      ),
      field(t("passphrase.again"), { name: "again", type: "password", autocomplete: "new-password" }),
    ],
    t("passphrase.set"),
    async (values) => {
      if (values.passphrase !== values.again) throw Object.assign(new Error(t("passphrase.differs")), { code: "" });
      await patient("passphrase", { link, passphrase: plain(values.passphrase) });
      done();
    },
  );
}
