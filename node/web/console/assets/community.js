// community: the button that asks a community "has anyone seen this?". hits.js shows the answers.
import { may, told } from "./act.js";
import { button, toast } from "./forms.js";
import { address, el, plain, put } from "./show.js";
import { t } from "./words.js";

/** @param {string} group @param {string[]} values */
async function send(group, values) {
  const { id, skipped } = await told("hit community", { group, values });
  if (skipped.length > 0) toast(t("hits.community.skipped", { count: skipped.length }));
  location.hash = address("hits", { question: id });
}

/** In several groups, the button gives way to one for each. @param {string[]} values */
export function community_button(values) {
  if (!may("ask") || values.length === 0) return false;
  const place = el("span", { class: "buttons" });
  const press = async () => {
    const { groups } = await told("reach partners");
    if (groups.length === 0) throw new Error(t("hits.community.none"));
    if (groups.length === 1) return send(groups[0].name, values);
    const each = groups.map(({ name }) => button(t("hits.community.one", { group: plain(name, 64) }), () => send(name, values)));
    put(place, each);
    each[0].focus();
  };
  place.append(button(t("hits.community"), press));
  return place;
}
