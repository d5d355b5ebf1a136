// attached: any file as it is, such as a PDF. The user chooses its label, and the node checks its text. A file that is stored
// here is only ever saved to the user's disk: no page shows it.
import { labels, reasoned, told } from "./act.js";
import { ask, asker } from "./ask.js";
import { download } from "./files.js";
import { button, choice, field, toast } from "./forms.js";
import { card, el, foreign, part_of, plain, put, section, sure, tlp } from "./show.js";
import { patiently } from "./terms.js";
import { locale, t } from "./words.js";

const BYTES_MAX = 32 * 1024 * 1024; // FILE_PARTS_BYTES_MAX
const WITHIN_BYTES_MAX = 24 * 1024 * 1024; // so that they fit CONSOLE_FILE_BODY_BYTES_MAX beside a text
const LOOKED_MAX = 500; // files of a dossier
const PARTS_MAX = 256; // FILE_OBJECT_PARTS_MAX

// --- attaching ---

/** @param {File} file */
export function base64url(file) {
  const reader = new FileReader();
  reader.readAsDataURL(new Blob([file]));
  return new Promise((resolve, reject) => {
    reader.onerror = () => reject(new Error(t("file.unreadable", { name: plain(file.name, 80) })));
    reader.onload = () => {
      const text = String(reader.result).split(",")[1];
      resolve(text.replaceAll("+", "-").replaceAll("/", "_").replaceAll("=", ""));
    };
  });
}

/** Spares the user an upload that the node would refuse. @param {File[]} files */
export function size_check(files) {
  for (const file of files)
    if (file.size === 0 || file.size > BYTES_MAX)
      throw new Error(t(file.size === 0 ? "file.empty" : "file.large", { name: plain(file.name, 80) }));
}

/**
 * Fields for files and their label, of which none is chosen at first. `ids` checks the files and gives their ids beforehand.
 *
 * With a request, a reply, a post or a case, `send` sends those that have not gone yet, so that a form can be sent again after a
 * refusal. With a report or an alert they go `within` its publication and under its label, as the `lines` of api/share.
 * @param {{required?: boolean, most?: number, least?: string, within?: boolean}} options `least`: the least restrictive label that
 * is offered
 */
export function file_fields({ required = true, most = 20, least = labels[0], within = false } = {}) {
  const own = labels.slice(labels.indexOf(least), labels.indexOf(sure(asker.user).label) + 1),
    options = own.map((label) => [label, label + " – " + t("act.label." + labels.indexOf(label))]);
  const note = t(within ? "file.within.note" : "file.choose.note", { count: most }),
    picking = field(t(within ? "file.within" : "file.choose"), { type: "file", multiple: true, required }, note),
    labelling = choice(t("file.label"), "file_tlp", [["", "–"], ...options], "", t("file.label.note")),
    naming = field(t("file.about"), { name: "file_about", maxlength: 120, autocomplete: "off" }, t("file.about.note")),
    unread = el("p", { class: "quiet" }, t("file.label.note"));
  const picker = part_of(picking, "input"),
    label = part_of(labelling, "select");
  /** @type {{file: File, uuid: string, sent: boolean}[]} */
  let files = [];
  /** @param {File[]} chosen */
  const choose = (chosen) => {
    const list = new DataTransfer();
    for (const each of chosen) list.items.add(each);
    picker.files = list.files;
    for (const type of ["input", "change"]) picker.dispatchEvent(new Event(type, { bubbles: true }));
  };
  const removing = el("div", {}, button(t("file.remove"), () => choose([]), "link"));
  const changed = () => {
    files = [...sure(picker.files)].map((file) => ({ file, uuid: crypto.randomUUID(), sent: false }));
    label.required = required || files.length > 0;
    labelling.hidden = naming.hidden = !label.required;
    unread.hidden = removing.hidden = files.length === 0;
  };
  picker.addEventListener("change", changed);
  changed();
  const ids = () => {
    if (files.length > most) throw new Error(t("file.too.many", { count: most }));
    size_check(files.map((each) => each.file));
    if (within && files.reduce((sum, each) => sum + each.file.size, 0) > WITHIN_BYTES_MAX) throw new Error(t("file.within.large"));
    return files.map((each) => "file--" + each.uuid);
  };
  /**
   * The source that the user names in the form holds for its files too.
   * @param {Values} where the further fields of api/file; its label counts if it is stricter than the chosen one
   * @param {boolean} anew the node has dropped the files of an earlier try, so all are sent
   */
  const send = async (where, anew = false) => {
    const all = ids(),
      tlp = labels.indexOf(where.tlp) > labels.indexOf(label.value) ? where.tlp : label.value,
      terms = { tlp, about: part_of(naming, "input").value.trim(), own_source: picker.form?.own_source?.value ?? "" };
    for (const each of files.filter((one) => anew || !one.sent)) {
      const { file, uuid } = each;
      const { checked } = await reasoned("file", { ...where, ...terms, name: file.name, uuid, content: await base64url(file) });
      if (checked === "strings") toast(t("file.strings", { name: plain(file.name, 80) }));
      each.sent = true;
    }
    return all;
  };
  /** @param {boolean} whole false: without their content, for a dry run */
  const lines = async (whole) => {
    const line = async (/** @type {typeof files[0]} */ { file, uuid }) =>
      [uuid, whole ? await base64url(file) : "", file.name.replaceAll("\n", " ")].join(" ");
    return ids().length > 0 ? (await Promise.all(files.map(line))).join("\n") : "";
  };
  const add = (/** @type {File} */ file) => choose([...sure(picker.files), file]),
    node = within ? [picking, unread, removing] : [picking, labelling, naming, removing];
  return { node, picker, ids, send, lines, add, any: () => files.length > 0 };
}

// --- saving ---

/** @typedef {(id: string) => Promise<{object: Stix, tlp: string} | undefined>} Reader gets a file object, or one of its parts */

/** Reads what this author has published. @param {string} author empty: any @param {AbortSignal} signal */
export const published = (author, signal) => async (/** @type {string} */ id) => {
  const { objects } = await patiently(() => ask("search", { value: id }, signal)),
    found = objects.find((each) => each.object.id === id && (!author || each.author === author));
  author ||= found?.author ?? "";
  return found;
};

/** Reads the records of a case. @param {string} name @param {AbortSignal} signal @returns {Reader} */
export const recorded = (name, signal) => (/** @type {string} */ id) =>
  patiently(() => told("case record", { name, note: id }, signal)).then(
    (record) => ({ object: JSON.parse(sure(record.text)), tlp: record.tlp }),
    (error) => (error.code === "ERR_NOT_FOUND" ? undefined : Promise.reject(error)),
  );

/** Has this file object a content, or does it only describe a file, such as a malware sample? @param {Stix} object */
export const has_content = (object) => Array.isArray(object.x_comity_parts) && object.x_comity_parts.length > 0;

// Uint8Array.from is too slow for megabytes.
/** @param {string} base64 */
function decoded(base64) {
  const text = atob(base64),
    bytes = new Uint8Array(text.length);
  for (let at = 0; at < text.length; at++) bytes[at] = text.charCodeAt(at);
  return bytes;
}

/** In hexadecimal. @param {Uint8Array<ArrayBuffer>} bytes */
export const sha256 = async (bytes) =>
  Array.from(new Uint8Array(await crypto.subtle.digest("SHA-256", bytes)), (each) => each.toString(16).padStart(2, "0")).join("");

/** A file's bytes, checked against its hash. @param {Stix} object @param {Reader} read */
export async function content_of(object, read) {
  /** @type {Uint8Array<ArrayBuffer>[]} */
  const parts = [];
  let size = 0;
  for (const id of sure(object.x_comity_parts).slice(0, PARTS_MAX)) {
    const part = String(id).startsWith("artifact--") && (await read(id));
    if (!part) throw new Error(t("file.incomplete"));
    try {
      parts.push(decoded(sure(part.object.payload_bin)));
    } catch {
      throw new Error(t("file.damaged"));
    }
    if ((size += sure(parts.at(-1)).length) > BYTES_MAX) throw new Error(t("file.damaged"));
  }
  const content = new Uint8Array(await new Blob(parts).arrayBuffer());
  if ((await sha256(content)) !== object.hashes?.["SHA-256"]) throw new Error(t("file.damaged"));
  return content;
}

/** @param {number} bytes */
function size_text(bytes) {
  const [unit, each] = bytes < 1e6 ? ["kilobyte", 1e3] : ["megabyte", 1e6];
  return new Intl.NumberFormat(locale, { style: "unit", unit, maximumFractionDigits: 1 }).format(Math.max(0.1, bytes / each));
}

/** A file's name, size and label, with the button that saves it. @param {{object: Stix, tlp: string}} file @param {Reader} read */
export function file_line({ object, tlp: label }, read) {
  const save = async () => download(plain(object.name, 255) || "file", await content_of(object, read), "application/octet-stream"),
    saves = has_content(object) && button(t("file.download"), save);
  if (saves) saves.ariaLabel = t("file.download") + ": " + plain(object.name, 120);
  return el(
    "span",
    { class: "attached" },
    el("strong", {}, foreign(object.name ?? t("type.file"), 120)),
    Number.isFinite(object.size) && el("span", { class: "quiet" }, size_text(Number(object.size))),
    tlp(label),
    saves,
  );
}

/** Those of a dossier's files that have a content. @param {DossierPart[]} parts @param {AbortSignal} signal */
export async function attachments(parts, signal) {
  const ids = parts.flatMap((each) => (each.id?.startsWith("file--") ? each.id : [])).slice(0, LOOKED_MAX),
    found = ids.length > 0 ? await ask("objects", { ids: ids.join(",") }, signal) : [];
  const lines = found
    .filter((each) => has_content(each.object))
    .map((each) => el("p", {}, file_line(each, published(each.author, signal))));
  return lines.length > 0 && section(t("file.within"), card(lines));
}

/** A file's line, if only its id is known. @param {string} id @param {Reader} read */
export function file_of_id(id, read) {
  const node = el("span", {}, t("type.file")),
    again = () => button(t("again"), load, "link");
  const load = () =>
    read(id).then(
      (file) => put(node, file ? file_line(file, read) : [t("file.absent"), " ", again()]),
      () => put(node, t("file.unread"), " ", again()),
    );
  load();
  return node;
}
