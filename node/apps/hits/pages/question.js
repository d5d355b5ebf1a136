// Who has seen this? A community's answers to the blind question in the field `id`. It needs the right `ask`, and no case.
import { told } from "./act.js";
import { answers } from "./hits.js";
import { head, plain, put } from "./show.js";
import { t } from "./words.js";

/** @param {Page} page */
export async function show({ main, fields, signal }) {
  const load = () => told("hit answers", { id: fields.id ?? "" }, signal),
    place = await answers(load, ({ group = "" }) => t("hits.community.asked", { group: plain(group, 64) }), signal);
  put(main, head(t("page.question")), place);
}
