// Sent: this agency's publications, and its recalls. The field `id` shows one publication, or one object and who has it.
import { may } from "./act.js";
import { ask } from "./ask.js";
import { object_buttons } from "./deeds.js";
import { shown, stored_facts } from "./object.js";
import { publication_page, publication_pages, publication_search } from "./publications.js";
import { reach_of, reach_picture, recall_badge, recall_rows } from "./reach.js";
import { address, el, empty, foreign, head, put, section, tlp, when } from "./show.js";
import { is_kept, recall_reason } from "./terms.js";
import { hold_mark } from "./wholes.js";
import { t } from "./words.js";

// The blocks that were recalled within a minute for the same reason are one recall.
/** @param {RecalledBlock[]} blocks */
function recalls(blocks) {
  /** @type {Map<string, RecalledBlock>} */
  const found = new Map();
  for (const block of blocks) {
    const key = block.since.slice(0, 16) + block.reason,
      one = found.get(key) ?? { ...block, waiting: 0, receipts: [] };
    found.set(key, { ...one, waiting: one.waiting + block.waiting, receipts: one.receipts.concat(block.receipts) });
  }
  return [...found.values()].map((one) => {
    const state = recall_badge(one),
      reason = foreign(recall_reason(one.reason), 160);
    const summary = el("summary", {}, state, " ", reason, " ", el("span", { class: "quiet" }, when(one.since)));
    return el(
      "details",
      { class: "one-recall", open: one.waiting > 0 },
      summary,
      reach_picture(t("sent.erased"), recall_rows(one.receipts)),
    );
  });
}

/** @param {Page} page */
async function one(page) {
  const { main, fields, signal, user } = page;
  const { objects } = await ask("search", { value: fields.id }, signal),
    found = objects.find((each) => each.author === user.agency) ?? objects.find(is_kept);
  const object = found && shown(found, user);
  put(
    main,
    el("p", {}, el("a", { href: address("sent") }, t("share.see"))),
    object
      ? head(foreign(object.title, 160), tlp(object.tlp), el("div", { class: "buttons" }, object_buttons(object, page)))
      : head(t("sent.gone")),
    object && hold_mark(object, page),
    found && stored_facts(found),
    reach_of({ id: fields.id, author: found?.author ?? user.agency }, signal),
    object ? el("p", {}, el("a", { href: address("search", { value: object.id }) }, t("sent.open"))) : null,
  );
}

/** @param {Page} page */
export async function show(page) {
  const { id, words } = page.fields;
  if (id) return id.includes("--") ? one(page) : publication_page(page);
  const share = may("share") ? el("a", { href: address("share") }, t("sent.none.next")) : t("act.lacking");
  const [work, list] = await Promise.all([
    ask("work", {}, page.signal),
    publication_pages("own", page, empty(t("sent.none"), share)),
  ]);
  const recalled = work.recalls.length > 0 && !words && section(t("sent.recalls"), recalls(work.recalls)),
    pressing = work.recalls.some((block) => block.waiting > 0);
  put(page.main, head(t("page.sent")), pressing && recalled, publication_search("sent", words), list, !pressing && recalled);
}
