// photograph: a published file as a picture. The node sends only JPEG and PNG, which are painted on a canvas: the picture has no
// address, and so stands in no cache or history.
import { ask } from "./ask.js";
import { file_of_id, published } from "./attached.js";
import { button } from "./forms.js";
import { el, foreign, plain, put, sure, tlp } from "./show.js";
import { link_to, title_of } from "./terms.js";
import { t } from "./words.js";

const SHOWN_AT_ONCE = 4; // each further one takes a click
const SIDE_MAX = 1600; // pixels that are kept

/** @param {Photograph} photograph @param {string} name */
async function painted({ content, type }, name) {
  const bytes = Uint8Array.from(atob(content), (each) => each.charCodeAt(0)),
    bitmap = await createImageBitmap(new Blob([bytes], { type })),
    scale = Math.min(1, SIDE_MAX / Math.max(bitmap.width, bitmap.height)),
    [width, height] = [bitmap.width, bitmap.height].map((side) => Math.max(1, Math.round(side * scale)));
  const canvas = el("canvas", { width, height, role: "img", "aria-label": t("photograph.of", { name: plain(name) }) });
  sure(canvas.getContext("2d")).drawImage(bitmap, 0, 0, width, height);
  bitmap.close();
  return canvas;
}

/** @param {DossierPart} file @param {AbortSignal} signal */
function figure(file, signal) {
  const place = el("div", { class: "frame" }),
    source = el("small", {}, foreign(file.sources.join(", "), 80), " ", tlp(file.tlp)),
    node = el("figure", {}, place, el("figcaption", {}, link_to({ ...file, value: "" }, 60), source));
  const say = (/** @type {string} */ text) => put(place, el("p", { class: "quiet" }, text));
  const load = async () => {
    const answer = await ask("photograph", { id: file.id, author: file.sources.length === 1 ? file.sources[0] : "" }, signal);
    if (["other", "large"].includes(answer.state))
      source.replaceWith(file_of_id(sure(file.id), published(file.sources.length === 1 ? file.sources[0] : "", signal)));
    if (answer.state !== "shown") return say(t("photograph." + answer.state));
    const canvas = await painted(answer, title_of(file)).catch(() => null);
    if (!canvas) return say(t("photograph.damaged"));
    const zoom = el("button", { type: "button", "aria-pressed": "false", "aria-label": t("photograph.enlarge") }, canvas);
    zoom.addEventListener("click", () => zoom.setAttribute("aria-pressed", String(node.classList.toggle("large"))));
    put(place, zoom);
    put(source, foreign(answer.author, 80), " ", tlp(answer.tlp));
  };
  put(place, button(t("photograph.show"), load));
  return { node, load: () => load().catch((error) => say(error.message)) };
}

/** @param {DossierPart[]} files parts of a dossier @param {AbortSignal} signal */
export function photographs(files, signal) {
  const figures = files.map((each) => figure(each, signal));
  // One after the other, because each holds one of the node's few threads for the web.
  figures.slice(0, SHOWN_AT_ONCE).reduce((before, each) => before.then(each.load), Promise.resolve());
  return el(
    "div",
    { class: "photographs" },
    figures.map((each) => each.node),
  );
}
