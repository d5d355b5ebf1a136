// fetched: the lists that the node fetches. Only the command line sets them.
import { may, request, told } from "./act.js";
import { button, toast } from "./forms.js";
import { badge, distance, el, foreign, section, table, tlp } from "./show.js";
import { number, t, t_or } from "./words.js";

const RETRY_LOOKS = 30; // one a second

// What a feed or partner has brought. In a large store the first three counts are estimates.
/** @param {Worth | undefined} source */
export function worth(source) {
  if (!source || source.values + source.seen_here + source.false_here === 0) return "–";
  const { values, had_alone, had_first, seen_here, false_here, sample } = source;
  const line = (/** @type {string} */ key, /** @type {number} */ count, rough = false) =>
    rough && count === 0 ? null : el("p", {}, el("small", {}, rough ? "≈ " : "", t("worth." + key, { count })));
  return [
    Object.entries({ values, had_alone, had_first }).map(([key, count]) => line(key, count, sample > 1)),
    Object.entries({ seen_here, false_here }).map(([key, count]) => line(key, count)),
  ];
}

/** @param {{lists: FetchedList[], worth?: (Worth & {name: string})[]}} told @param {Page} page */
export function fetched({ lists, worth: counts = [] }, page) {
  /** @type {Values} */
  const tones = { current: "good", failing: "bad" };
  const state = (/** @type {FetchedList} */ row) => [
    badge(t_or("fetched." + row.state, row.state), tones[row.state]),
    row.error && el("p", { class: "quiet note", lang: "en" }, foreign(row.error, 200)),
    retries && row.state === "failing" && button(t("fetched.retry"), () => retry(row.name)),
  ];
  const retry = async (/** @type {string} */ name) => {
    await request("fetch retry", { name });
    toast(t("fetched.retried", { name }));
    // The node fetches by itself, so the page waits for the list's state to change.
    const before = lists.find((row) => row.name === name)?.failures;
    for (let left = RETRY_LOOKS; left > 0; left--) {
      await new Promise((resume) => setTimeout(resume, 1000));
      const now = (await told("fetch list", {}, page.signal)).lists.find((row) => row.name === name);
      if (now?.state !== "fetching" && now?.failures !== before) break;
    }
    await page.reload();
  };
  const retries = page.user.role === "operator" && may("decide");
  /** @type {Columns<FetchedList>} */
  const columns = [
    {
      head: t("name"),
      cell: (row) => [
        el("strong", {}, foreign(row.name, 64)),
        el("p", { class: "quiet note origin" }, foreign(row.url + (row.url_cut ? "/…" : ""), 80)),
      ],
    },
    { head: t("state"), cell: state },
    {
      head: t("fetched.checked"),
      cell: (row) => (row.checked ? distance(row.checked) : "–"),
      by: (row) => row.checked,
      class: "tight",
    },
    { head: t("objects"), cell: (row) => number(row.objects), class: "number" },
    { head: t("worth"), cell: (row) => worth(counts.find((each) => each.name === row.name)) },
    { head: t("fetched.to"), cell: (row) => [tlp(row.label), " ", row.to === "self" ? t("fetched.self") : foreign(row.to, 80)] },
  ];
  return (
    lists.length > 0 &&
    section(t("fetched"), table(t("fetched"), columns, lists), el("p", { class: "quiet note" }, t("fetched.note")))
  );
}
