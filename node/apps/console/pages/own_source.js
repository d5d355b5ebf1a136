// own_source: what every form shares that sends something to a partner (node/engine/sharing/publish/stricter.h).
import { field } from "./forms.js";
import { el } from "./show.js";
import { t } from "./words.js";

/** The field `own_source`. */
export const source_field = () => field(t("sending.source"), { name: "own_source", maxlength: 200 }, t("sending.source.note"));

/** The same, folded away, for a form that has no conditions of use. */
export const source_fold = () =>
  el("details", { class: "conditions" }, el("summary", {}, t("sending.source")), el("div", { class: "fields" }, source_field()));
