// Search and value: who reports it, how sure that is, and who may read it.
import { ask } from "./ask.js";
import { object, quoted } from "./object.js";
import { pasted } from "./pasted.js";
import { el, empty, foreign, line, problem, section, when } from "./show.js";
import { number, t } from "./words.js";

const MOST = 1024; // objects that the node looks at for one value

// Other values in the patterns of the same objects.
function related(objects, value) {
  const found = new Map(),
    same = value.toLowerCase();
  for (const each of objects)
    for (const text of quoted(each.object.pattern)) if (text.toLowerCase() !== same) found.set(text, (found.get(text) || 0) + 1);
  return [...found]
    .sort((a, b) => b[1] - a[1])
    .slice(0, 12)
    .map(([text]) => text);
}

const words = {
  counts: "score.counts",
  copy: "score.copy",
  expired: "score.expired",
  harmless: "score.harmless",
  mention: "score.mention",
  retracted: "score.retracted",
  "well-known": "score.known",
};

function summary(answer, value) {
  const objects = answer.objects,
    authors = [...new Set(objects.map((each) => each.author))],
    more = related(objects, value);
  const times = objects
    .map((each) => each.object.modified || each.object.created || each.arrived)
    .filter(Boolean)
    .sort();
  const seen = Math.max(0, ...objects.map((each) => each.sightings?.seen || 0)),
    alarms = Math.max(0, ...objects.map((each) => each.sightings?.false_positive || 0));
  const fact = (name, ...content) => el("div", {}, el("dt", {}, name), el("dd", {}, content));
  return el(
    "div",
    { class: "summary" },
    answer.score
      ? el(
          "details",
          { class: "score" },
          el("summary", {}, el("strong", {}, number(answer.score.points)), el("span", {}, t("score"))),
          el(
            "ul",
            { class: "plain" },
            answer.score.reports.map((each) =>
              el(
                "li",
                {},
                foreign(each.author, 60),
                ": ",
                t(words[each.counts] || "score.counts"),
                each.confidence === null ? "" : ", " + t("confidence", { count: each.confidence }),
                " → " + each.percent + " %",
              ),
            ),
            answer.score.seen_by ? el("li", {}, t("score.seen", { count: answer.score.seen_by })) : null,
            answer.score.false_positive_for ? el("li", {}, t("score.false", { count: answer.score.false_positive_for })) : null,
          ),
        )
      : null,
    el(
      "dl",
      {},
      answer.verdict
        ? fact(
            t("verdict"),
            el("strong", { id: "verdict" }, t("verdict." + answer.verdict)),
            ": " + t("reason." + answer.verdict_reason),
            answer.verdict_detail ? [" (", foreign(answer.verdict_detail, 80), ")"] : "",
          )
        : null,
      fact(
        t("reported.by"),
        authors.slice(0, 6).map((each, at) => [at > 0 ? ", " : "", foreign(each, 60)]),
        authors.length > 6 ? " " + t("and.more", { count: authors.length - 6 }) : "",
      ),
      fact(t("said"), when(times[0]), times.length > 1 && times.at(-1) !== times[0] ? [" – ", when(times.at(-1))] : ""),
      fact(
        t("seen"),
        seen ? t("times", { count: seen }) : t("seen.never"),
        alarms ? [" · ", t("false.alarms", { count: alarms })] : "",
      ),
      more.length > 0
        ? el(
            "div",
            { class: "row" },
            el("dt", {}, t("related")),
            el(
              "dd",
              {},
              el(
                "span",
                { class: "chips" },
                more.map((each) => el("a", { href: "#search?value=" + encodeURIComponent(each), class: "chip value" }, line(each))),
              ),
            ),
          )
        : null,
    ),
  );
}

// What the index does not know takes longer: what is found is shown at once, and the search can be ended.
async function scan(title, fields, place, signal) {
  const list = el("div", { class: "objects" }),
    status = el("span", { role: "status" }),
    own = new AbortController();
  const stop = el("button", { type: "button", onclick: () => own.abort() }, t("stop"));
  place.replaceChildren(section([title, " ", el("small", {}, status), " ", stop], list));
  signal.addEventListener("abort", () => own.abort());
  let before = 0,
    looked = 0,
    found = 0;
  try {
    do {
      const answer = await ask("newest", { ...fields, before, limit: 50 }, own.signal);
      ((before = answer.before), (looked += answer.looked), (found += answer.objects.length));
      list.append(...answer.objects.map((each) => object(each)));
      status.textContent = t("looked", { count: found, looked });
    } while (before !== 0 && found < 200);
  } catch (error) {
    if (error.name !== "AbortError") list.append(problem(error));
    before = -1;
  }
  stop.remove();
  if (before !== 0) list.append(empty(t("scan.cut")));
  else if (found === 0) list.append(empty(t("nothing.found")));
}

// A scan that begins at once, or at the press of a button.
function offer(now, label, title, fields, signal) {
  const place = el("div", {}),
    begin = () => scan(title, fields, place, signal);
  if (now) begin();
  else place.append(el("button", { type: "button", onclick: begin }, label));
  return place;
}

export async function show({ main, fields, signal, tell }) {
  const value = (fields.value || "").trim(),
    field = /** @type {HTMLInputElement} */ (document.querySelector(".find input"));
  if (field) field.value = value.replace(/\s*\n\s*/g, " ");
  if (!value) {
    main.replaceChildren(el("h1", { tabindex: "-1" }, t("page.search")), empty(t("search.help")));
    field?.focus();
    return tell("search", "VALUE");
  }
  const id = /^[a-z0-9-]+--[0-9a-f-]{36}$/i.test(value);
  const answer = await ask("search", { value }, signal);
  const names = (now) => offer(now, t("search.names"), t("in.names"), { words: value }, signal);
  if (answer.found === 0 && answer.parts > 0) {
    tell("search", "--stdin");
    return pasted(main, value, value.includes("\n") ? "" : names(false), signal);
  }
  const network = answer.outer === "network",
    inner = network ? t("in.network") : t("in.domain"),
    counted = answer.found >= MOST ? "found.least" : network ? "found.around" : "found";
  main.replaceChildren(
    el(
      "div",
      { class: "head" },
      el("h1", { tabindex: "-1", class: "value" }, foreign(value, 200)),
      el("span", { class: "quiet" }, t(counted, { count: answer.found })),
    ),
    answer.found > 0 && !id ? summary(answer, value) : "",
    answer.found > 0
      ? section(
          t("objects"),
          el(
            "div",
            { class: "objects" },
            answer.objects.map((each) => object(each, answer.found === 1)),
          ),
        )
      : "",
    answer.outer ? offer(network, t("search.below"), inner, { within: value }, signal) : "",
    answer.found === 0 || !id ? names(answer.found === 0 && !network) : "",
  );
  tell(id ? "get" : "search", value);
}
