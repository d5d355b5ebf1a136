// table: prints the types of the console's answers as JSON, for check.js. Runs in node/apps/console, with its TypeScript.
// `questions` and `requests` have a place in `types` for each name.
const { readdirSync } = require("node:fs");
const ts = require(require.resolve("typescript", { paths: ["."] }));

const files = readdirSync("types").map((name) => "types/" + name);
const program = ts.createProgram(files, { strict: true, lib: ["lib.es2022.d.ts"], types: [] });
const checker = program.getTypeChecker();
const types = [],
  places = new Map();

function place_of(type) {
  if (!places.has(type)) {
    const place = types.push(null) - 1; // first, because a type may contain itself
    places.set(type, place);
    types[place] = described(type);
  }
  return places.get(type);
}

function members_of(type, describe) {
  return Object.fromEntries(type.getProperties().map((member) => [member.name, describe(member, checker.getTypeOfSymbol(member))]));
}

function described(type) {
  const is = (flags) => (type.flags & flags) !== 0,
    { TypeFlags } = ts;
  if (is(TypeFlags.Unknown)) return {};
  if (is(TypeFlags.String | TypeFlags.Number | TypeFlags.Boolean)) return { kind: checker.typeToString(type) };
  if (is(TypeFlags.Null | TypeFlags.Undefined)) return { kind: "null" };
  if (is(TypeFlags.BooleanLiteral)) return { value: checker.typeToString(type) === "true" };
  if (type.isLiteral()) return { value: type.value };
  if (type.isUnion()) return { either: type.types.map(place_of) };
  if (type.symbol?.name === "Stix") return { kind: "object", members: {} }; // a partner wrote it, and not the node
  if (type.symbol?.name === "Set") return { kind: "a member that the page adds" };
  if (checker.isArrayType(type)) return { kind: "array", each: place_of(checker.getTypeArguments(type)[0]) };
  if (checker.isTupleType(type)) {
    const [each, last, more] = checker.getTypeArguments(type);
    if (type.target.elementFlags[0] === ts.ElementFlags.Rest && !more)
      return { kind: "array", each: place_of(each), last: place_of(last) };
  } else if (is(TypeFlags.Object | TypeFlags.Intersection | TypeFlags.NonPrimitive)) {
    const others = type.getStringIndexType();
    const members = members_of(type, (member, its) => [place_of(its), (member.flags & ts.SymbolFlags.Optional) !== 0]);
    return { kind: "object", members, others: others && place_of(others) };
  }
  throw new Error(`an answer cannot be checked against the type ${checker.typeToString(type)}`);
}

function answers(name) {
  const declared = checker.getDeclaredTypeOfSymbol(checker.resolveName(name, undefined, ts.SymbolFlags.Type, false));
  return members_of(declared, (_, type) => place_of(type));
}
console.log(JSON.stringify({ questions: answers("Questions"), requests: answers("Requests"), types }));
