// Several pasted values: a row for each, with the number of objects that have it and who reports it.
import { ask } from "./ask.js";
import { el, foreign, table } from "./show.js";
import { number, t } from "./words.js";

const INSIDE_MOST = 1000; // objects that are counted inside one network

// The node's index knows the networks around a value. What lies inside one takes a pass over all objects.
async function inside(row, signal) {
  let before = 0;
  do {
    const answer = await patiently("newest", { within: row.value, before, limit: 200 }, signal);
    before = answer.before;
    row.found += answer.objects.length;
    row.authors.push(...answer.objects.map((each) => each.author));
  } while (before !== 0 && row.found < INSIDE_MOST);
  row.more = before !== 0;
}

// A long list may ask faster than the node allows.
async function patiently(name, fields, signal) {
  for (;;) {
    try {
      return await ask(name, fields, signal);
    } catch (error) {
      if (error.status !== 429) throw error;
      await new Promise((resume) => setTimeout(resume, 500));
    }
  }
}

function authors(row) {
  const names = [...new Set(row.authors)];
  return [
    names.slice(0, 6).map((each, at) => [at > 0 ? ", " : "", foreign(each, 60)]),
    names.length > 6 ? " " + t("and.more", { count: names.length - 6 }) : "",
  ];
}

const link = (row) => el("a", { href: "#search?value=" + encodeURIComponent(row.value), class: "value" }, foreign(row.value, 200));

// Fills the page; known values come first. `more` is put below them if the text also has other words.
export async function pasted(main, value, more, signal) {
  const status = el("span", { role: "status", class: "quiet" }),
    place = el("div", {}),
    rows = [];
  main.replaceChildren(el("div", { class: "head" }, el("h1", { tabindex: "-1" }, t("page.search")), status), place);
  let answer = { next: 0 };
  do {
    answer = await patiently("pasted", { value, from: answer.next }, signal);
    for (const row of answer.values) {
      if (row.network) await inside(row, signal);
      rows.push(row);
      status.textContent = t("pasted.going", { count: rows.length, all: number(answer.count) });
    }
  } while (answer.next < answer.count);
  const known = rows.filter((row) => row.found > 0);
  status.textContent = t("pasted.known", { count: known.length, all: number(rows.length) });
  place.append(
    table(
      t("page.search"),
      [
        { head: t("pasted.value"), cell: link },
        { head: t("objects"), cell: (row) => number(row.found) + (row.more ? "+" : "") },
        { head: t("reported.by"), cell: authors },
      ],
      [...known, ...rows.filter((row) => row.found === 0)],
    ),
    el("p", { class: "quiet" }, t(answer.words ? "pasted.left.words" : "pasted.left")),
    answer.words ? more : "",
  );
}
