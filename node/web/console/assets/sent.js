// Sent: this agency's objects with their sightings, and its recalls. With the field `id`: one object and who has it.
import "./sending.words.js";
import { may } from "./act.js";
import { ask } from "./ask.js";
import { correct, object_buttons, recall } from "./deeds.js";
import { button, check, toast } from "./forms.js";
import { filter_text, newest } from "./newest.js";
import { shown } from "./object.js";
import { reach_of, reach_picture, recall_rows } from "./reach.js";
import { address, badge, el, empty, foreign, head, put, section, table, tlp, when } from "./show.js";
import { type_name } from "./terms.js";
import { t } from "./words.js";

const sightings = (told) =>
  ["seen", "false_positive", "expired"]
    .filter((kind) => told?.[kind] > 0)
    .map((kind) => badge(t("sighting." + kind, { count: told[kind] }), kind === "seen" ? "good" : "warn"));

function list(page, answers, chosen) {
  const acts = may("share");
  const name = (answer) => {
    const object = shown(answer, page.user),
      link = el("a", { href: address("sent", { id: object.id }) }, foreign(object.title, 120));
    const onchange = (event) => (event.target.checked ? chosen.set(object.id, object) : chosen.delete(object.id));
    const box = check(el("span", { class: "unseen" }, t("sent.choose"), " ", foreign(object.title, 60)), {
      onchange,
      checked: chosen.has(object.id),
    });
    return el("div", { class: "chosen" }, acts ? box : null, link);
  };
  const buttons = (answer) => [
    button(t("deed.correct"), () => correct(shown(answer, page.user), page), "link"),
    button(t("deed.recall"), () => recall([shown(answer, page.user)], page), "link"),
  ];
  const columns = [
    { head: t("share.object"), cell: name },
    { head: t("kind"), cell: (answer) => type_name(answer.object.type), class: "wide tight" },
    { head: t("act.label"), cell: (answer) => tlp(answer.tlp), class: "tight" },
    { head: t("reach.step.sent"), cell: (answer) => when(answer.arrived), class: "tight" },
    { head: t("sightings"), cell: (answer) => sightings(answer.sightings) },
    acts && { head: el("span", { class: "unseen" }, t("act.actions")), cell: buttons, class: "tight actions" },
  ];
  const recall_chosen = () => (chosen.size > 0 ? recall([...chosen.values()], page) : toast(t("sent.choose.first")));
  return [
    table(t("page.sent"), columns.filter(Boolean), answers),
    acts ? el("div", { class: "buttons below" }, button(t("sent.recall.chosen"), recall_chosen)) : null,
  ];
}

// The blocks that were recalled within a minute for the same reason are one recall.
function recalls(blocks) {
  const found = new Map();
  for (const block of blocks) {
    const key = block.since.slice(0, 16) + block.reason,
      one = found.get(key) ?? { ...block, waiting: 0, receipts: [] };
    found.set(key, { ...one, waiting: one.waiting + block.waiting, receipts: one.receipts.concat(block.receipts) });
  }
  return [...found.values()].map((one) => {
    const state = one.waiting > 0 ? badge(t("reach.missing", { count: one.waiting }), "bad") : badge(t("reach.complete"), "good");
    const summary = el("summary", {}, state, " ", foreign(one.reason, 160), " ", el("span", { class: "quiet" }, when(one.since)));
    return el(
      "details",
      { class: "one-recall", open: one.waiting > 0 },
      summary,
      reach_picture(t("sent.erased"), recall_rows(one.receipts)),
    );
  });
}

async function one(page) {
  const { main, fields, signal, user } = page;
  const found = (await ask("search", { value: fields.id }, signal)).objects.find((each) => each.author === user.agency);
  const object = found && shown(found, user);
  put(
    main,
    el("p", {}, el("a", { href: address("sent") }, t("share.see"))),
    object
      ? head(foreign(object.title, 160), tlp(object.tlp), el("div", { class: "buttons" }, object_buttons(object, page)))
      : head(t("sent.gone")),
    reach_of({ id: fields.id, author: user.agency }, signal),
    object ? el("p", {}, el("a", { href: address("search", { value: object.id }) }, t("sent.open"))) : null,
  );
}

/** @param {import("./app.js").Page} page */
export async function show(page) {
  if (page.fields.id) return one(page);
  const work = await ask("work", {}, page.signal),
    chosen = new Map(),
    filter = "author = " + filter_text(page.user.agency);
  const share = may("share") ? el("a", { href: address("share") }, t("sent.none.next")) : t("act.lacking");
  const objects = newest(filter, page.signal, (answers) =>
    answers.length > 0 ? list(page, answers, chosen) : empty(t("sent.none"), share),
  );
  const recalled = work.recalls.length > 0 ? section(t("sent.recalls"), recalls(work.recalls)) : null;
  const pressing = work.recalls.some((block) => block.waiting > 0);
  put(page.main, head(t("page.sent")), pressing ? [recalled, section(t("objects"), objects)] : [objects, recalled]);
}
