// statement: the values that a pasted text names, to be ticked. None is ticked at first, for a victim's own account is among them.
import { button, check } from "./forms.js";
import { el, foreign, style } from "./show.js";
import { kind_label } from "./terms.js";
import { t } from "./words.js";

await style("act.css");

/** `list` gives the ticked values as lines, below the label that the text gives itself. @param {Offers} given */
export function offered({ offers = [], offers_more, label }) {
  const boxes = offers.map((each) =>
      check([el("span", { class: "value" }, foreign(each.value, 130)), " ", el("small", {}, kind_label(each))], {}),
    ),
    inputs = boxes.map((each) => /** @type {HTMLInputElement} */ (each.control));
  const node = el(
    "fieldset",
    { class: "recipients offers" },
    el("legend", {}, t("offers", { count: offers.length })),
    offers.length > 1 && button(t("offers.all"), () => inputs.forEach((each) => (each.checked = true)), "link"),
    el("div", {}, boxes),
    offers_more && el("p", { class: "notice" }, t("offers.more")),
    el("small", {}, t("offers.note")),
  );
  const list = () => {
    const values = offers.filter((_, at) => inputs[at].checked).map((each) => each.value);
    if (values.length === 0) throw new Error(t("offers.none"));
    return [label, ...values].filter(Boolean).join("\n");
  };
  return { node, list };
}
