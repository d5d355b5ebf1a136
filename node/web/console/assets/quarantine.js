// Quarantine: what waits for a decision before it may block, with every value. The field `entry` opens one entry's values.
import "./quarantine.words.js";
import { may, request, told } from "./act.js";
import { button, dialog, progress, toast } from "./forms.js";
import { address, badge, card, el, empty, foreign, head, line, problem, put, style, when } from "./show.js";
import { has, sentence, t, t_or } from "./words.js";

await style("act.css");

const VALUES_SHOWN = 1000;

function values_list(entry, values) {
  const list = el("ul", { class: "plain held-values", tabindex: "0", "aria-label": t("held.values", { count: values.length }) }),
    rest = el("p", { class: "quiet" });
  const draw = (part) => {
    const matching = values.filter((value) => value.includes(part));
    const item = (value) => el("li", {}, el("a", { class: "value", href: address("search", { value }) }, line(value)));
    put(list, matching.slice(0, VALUES_SHOWN).map(item));
    put(rest, matching.length > VALUES_SHOWN && t("held.more", { count: matching.length - VALUES_SHOWN }));
  };
  const download = () => {
    const href = URL.createObjectURL(new Blob([values.join("\n") + "\n"], { type: "text/plain" }));
    el("a", { href, download: `quarantine-${entry.entry}.txt` }).click();
    setTimeout(() => URL.revokeObjectURL(href), 60000);
  };
  const oninput = (event) => draw(event.target.value.trim());
  const find = el("input", { type: "search", "aria-label": t("held.find"), placeholder: t("held.find"), oninput });
  const count = el("strong", {}, t("held.values", { count: values.length }));
  draw("");
  return [
    el("div", { class: "buttons" }, count, values.length > 12 && [find, button(t("held.download"), download, "link")]),
    list,
    rest,
  ];
}

async function values_load(entry, place, signal) {
  const bar = progress(t("act.looking"), signal),
    values = [];
  put(place, bar.node);
  try {
    for (let after = 0, objects = 0, more = true; more; more = after !== 0) {
      const answer = await told("held values", { number: entry.entry, after }, bar.signal);
      for (const object of answer.objects) values.push(...object.values);
      bar.step((objects += answer.objects.length), entry.objects);
      after = answer.cursor;
    }
    put(place, values_list(entry, values));
  } catch (error) {
    put(
      place,
      error.name !== "AbortError" && problem(error),
      el(
        "p",
        {},
        button(t("held.show"), () => values_load(entry, place, signal)),
      ),
    );
  }
}

function entry_card(entry, open, page) {
  const place = el("div", { class: "fields" }),
    key = "held.why." + entry.reason;
  const title = () =>
    has(key) ? sentence(key, { agency: foreign(entry.from, 80), list: foreign(entry.list, 64) }) : foreign(entry.from);
  const count = t(entry.counted ? "found" : "found.least", { count: entry.objects });
  const decides = (verb, kind = undefined) => {
    const note = () => [el("p", {}, title(), " (", count, ")."), el("p", {}, t(`held.${verb}.note`))];
    const press = async () => {
      if (!(await dialog(t("held." + verb), note(), t("held." + verb), () => request("held " + verb, { number: entry.entry }))))
        return;
      toast(t("held.done"));
      await page.reload();
    };
    return button(t("held." + verb), press, kind);
  };
  if (open) values_load(entry, place, page.signal);
  else
    put(
      place,
      el(
        "p",
        {},
        button(t("held.show"), () => values_load(entry, place, page.signal), "link"),
      ),
    );
  return card(
    el(
      "div",
      { class: "about" },
      el("h2", {}, title()),
      badge(t_or("held.state." + entry.state, entry.state), entry.state === "waits" ? "warn" : ""),
      el("span", { class: "quiet" }, count, " · ", when(entry.since)),
    ),
    place,
    may("decide") &&
      el("div", { class: "buttons" }, entry.state === "waits" ? [decides("release", "main"), decides("refuse")] : decides("undo")),
  );
}

/** @param {import("./app.js").Page} page */
export async function show(page) {
  const entries = [];
  for (let number = 0, more = true; more;) {
    const { documents, done } = await request("held list", { number }, page.signal);
    entries.push(...documents);
    [number, more] = done;
  }
  const chosen = (entry) => String(entry.entry) === page.fields.entry;
  const rank = (entry) => (chosen(entry) ? 0 : entry.state === "waits" ? 1 : 2);
  entries.sort((one, other) => rank(one) - rank(other) || other.entry - one.entry);
  const cards = entries.map((entry, at) => entry_card(entry, at === 0 && rank(entry) < 2, page));
  put(
    page.main,
    head(t("page.quarantine")),
    entries.length === 0 ? empty(t("held.none"), t("held.none.next")) : [el("p", { class: "quiet" }, t("held.note")), cards],
  );
}
