// check: runs in the browser before each page, and holds each answer of api/ against its declared type (table.cjs). It logs each
// mismatch, and Browser.close fails on them. A type names what scripts read, so an answer may have more members. The node writes
// "none" as null, which counts as a missing member.

const kind_of = (value) => (value === null || value === undefined ? "null" : Array.isArray(value) ? "array" : typeof value);

// The mismatches of this value, as "PATH: what is wrong".
function faults(types, place, value, path) {
  const type = types[place],
    kind = kind_of(value);
  if (type.either) {
    const of_kind = ({ kind: its, value: literal }) => (literal === undefined ? (its ?? kind) : kind_of(literal)) === kind;
    const tried = type.either.filter((each) => of_kind(types[each])).map((each) => faults(types, each, value, path));
    return tried.sort((one, other) => one.length - other.length)[0] ?? [`${path}: ${kind}, which is not declared`];
  }
  if ("value" in type) return value === type.value ? [] : [`${path}: ${JSON.stringify(value)} is not declared`];
  if (!type.kind) return [];
  if (kind !== type.kind) return [`${path}: ${value === undefined ? "missing" : kind}, but declared as ${type.kind}`];
  if (kind === "array")
    return value.flatMap((each, at) => faults(types, (at === value.length - 1 && type.last) || type.each, each, path + "[]"));
  if (kind !== "object") return [];
  const others = type.others === undefined ? [] : Object.keys(value).filter((name) => !Object.hasOwn(type.members, name));
  return [
    ...Object.entries(type.members).flatMap(([name, [its, optional]]) =>
      optional && kind_of(value[name]) === "null" ? [] : faults(types, its, value[name], `${path}.${name}`),
    ),
    ...others.flatMap((name) => faults(types, type.others, value[name], path + ".*")),
  ];
}

// An empty answer has nothing to declare.
function answer_faults({ questions, requests, types }, question, request, answer) {
  const against = (table, name, value, path) => {
    if (Object.hasOwn(table, name)) return faults(types, table[name], value, path);
    return Object.keys(value).length > 0 ? [`${path}: declare its type in node/apps/console/types/`] : [];
  };
  const whole = against(questions, question, answer, `ask("${question}")`);
  if (question !== "do" || whole.length > 0) return whole;
  return answer.documents.flatMap((each) => against(requests, request, each, `request("${request}")`));
}

function watch(table) {
  const real = fetch;
  window.fetch = async (address, options) => {
    const response = await real(address, options);
    if (!response.ok || !String(address).startsWith("api/")) return response;
    const read = response.json.bind(response);
    response.json = async () => {
      const answer = await read();
      const request = new URLSearchParams(options.body).get("request");
      for (const fault of new Set(answer_faults(table, address.slice(4), request, answer))) console.info("mismatch", fault);
      return answer;
    };
    return response;
  };
}
