// A case's export: node/apps/casework/engine/export/.

/** `name` and `word` are the ids of texts. */
interface ExhibitFact {
  name: string;
  value: string;
  word?: string;
  time?: string;
}
/** One thing that the export can have. */
interface Exhibit {
  key: string;
  kind: string;
  id: string;
  depth: number;
  heading: string;
  title: string;
  text: string;
  facts: ExhibitFact[];
  tlp: string;
  roles: string[];
  goes: boolean;
  reason: "" | "protected" | "names" | "parent" | "earlier" | "chosen" | "unread" | "number";
  number?: string;
  names: string;
  unread: boolean;
}
/** An empty document, which says that the node still works. */
interface Working {
  key?: undefined;
}
interface ExportSum {
  after: number;
  count: number;
  left_out: number;
  file: string;
  mark: string;
  signs: boolean;
  tlp: string;
}
