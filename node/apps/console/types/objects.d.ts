// Stored objects, and what the node makes of them: values, dossiers and lists.

/** The members that the scripts read. A partner may put anything into any of them, so a script checks before it relies on one. */
interface Stix {
  [member: string]: unknown;
  id: string;
  type: string;
  modified: string;
  name?: string;
  description?: string;
  pattern?: string;
  published?: string;
  about?: string;
  for_id?: string;
  alert_kind?: string;
  valid_until?: string;
  object_refs?: string[];
  file_refs?: string[];
  external_references?: Values[];
  kill_chain_phases?: Values[];
  extensions?: Record<string, { event?: Values; attribute?: Values; rest?: Values }>;
  hashes?: Values;
  size?: number;
  payload_bin?: string;
  x_comity_parts?: string[];
  x_comity_correction?: string;
}
interface StixRelationship extends Stix {
  source_ref: string;
  target_ref: string;
  relationship_type: string;
}

/** Conditions of use. */
interface Marks {
  [clause: string]: unknown;
  handling?: string[];
  handling_text?: string;
  pap?: string;
  personal?: boolean;
  police_data?: boolean;
  purposes?: string[];
  legal_basis?: string;
  retain_until?: string;
  levels?: { authority: string; level: string; caveats?: string[]; releasable_to?: string[] }[];
}

interface Particular {
  field: string;
  value: string;
  born?: number;
}
/** An alert that is in force about a person. */
interface InForce {
  kind: string;
  possibly: boolean;
}
interface Stored extends Pick<Api["StoredObject"], "title" | "author" | "tlp" | "arrived" | "via" | "problem"> {
  value_kind?: string;
  object: Stix;
  cursor: number;
  /** The author's id. */
  agency: string;
  standing?: string;
  link?: string;
  conditions?: Marks;
  particulars?: Particular[];
  alerts?: InForce[];
  sightings?: Lacking<Api["SightingCounts"], "false_positive"> & { by: Author[] };
}
interface Author {
  agency: string;
}
/** What has a title, or stands for an object that has one. */
/** What says of which kind a thing is. */
interface Kinded {
  value_kind?: string;
  kind?: string;
  type?: string;
  title?: string;
}
/** The values that a pasted text names. */
interface Offers {
  offers?: { value: string; kind: string }[];
  offers_more?: boolean;
  label?: string;
}
interface Titled {
  id?: string;
  title?: string;
  type?: string;
  value?: string;
  object?: { type: string } | string;
}

interface Verdict {
  value_kind?: string;
  verdict?: string;
  verdict_reason?: string;
  never_block?: string;
}
interface ScoreTerms {
  reports: { author: string; counts: string; confidence: number | null }[];
  seen_by: number;
  false_positive_for: number;
}
interface Search {
  objects: Stored[];
  found: number;
  parts: number;
  outer?: string;
  score?: ScoreTerms;
  verdict_reasons?: string[];
  verdict_lacking?: string;
}
interface Judged extends Verdict {
  value: string;
  kind: string;
  verdict: string;
  score: number;
  authors: Author[];
  doubt?: string;
  record?: boolean;
}
interface Match extends Judged {
  id: string;
  doubt: string;
}
interface Value extends Judged {
  recalled?: string;
  recalled_by?: string;
  normal?: string;
  found: number;
  never_block: string;
  verdict_detail?: string;
  network?: boolean;
  matched: Match[];
  matched_cut?: boolean;
  dossiers: Api["Lead"][];
  events: { what: string; at: string; until?: string; agency: string; count: number }[];
  events_cut?: boolean;
  scores: { at: string; points: number }[];
  findings?: Api["LookupFinding"][];
  constituents?: Api["LookupConstituent"][];
  cases?: Api["LookupRecord"][];
  tags?: Api["Tag"][];
  facts_cut?: boolean;
}
/** With what the page Look up adds. */
interface ValueRow extends Omit<Value, "events" | "scores"> {
  inside?: number;
  searched?: boolean;
  line?: boolean;
  alerts?: InForce[];
  own?: Set<string>;
}
interface Pasted {
  values: string[];
  lines: { text: string; valued: boolean }[];
  words: boolean;
}

interface DossierHead extends Pick<Api["DossierHead"], keyof Api["DossierHead"]> {
  own: boolean;
  stored: Stored;
}
interface DossierPart extends Omit<Api["DossierPart"], "authors" | "section" | "tlp"> {
  value_kind?: string;
  section: string;
  tlp: string;
  sources: string[];
  modified?: string;
  tactics?: string;
  template?: string;
  in_object?: boolean;
  seen?: number;
  false_positive?: number;
}
interface Relationship {
  from: number;
  verb: string;
  to: number;
  sources: string[];
  text?: string;
}
interface Dossier extends Pick<Api["Dossier"], "id" | "type" | "title" | "missing"> {
  cut: boolean;
  heads: DossierHead[];
  parts: DossierPart[];
  relationships: Relationship[];
}
/** What is drawn of a dossier. A report that is being written has no more. */
interface Outline extends Pick<Dossier, "type" | "title" | "parts" | "relationships"> {
  id?: string;
  heads: { author: string; text?: string; tlp: string }[];
}
interface Photograph {
  state: string;
  content: string;
  type: string;
  author: string;
  tlp: string;
}

interface ListedRow extends Omit<Api["DossierSubject"], "category" | "indicators" | "revoked"> {
  value_kind?: string;
  cut?: boolean;
  tags?: string; // one on each line
}
interface ObjectRow extends ListedRow {
  kind: string;
  cursor: number;
}
interface SubjectRow extends ListedRow, Pick<Api["DossierSubject"], "indicators" | "revoked"> {
  class: string;
  code: string;
  techniques: number;
  concerns: number;
}
interface Subjects {
  subjects: SubjectRow[];
  cursor: number;
}
interface Listed<Row> {
  rows: Row[];
  authors: { name: string }[];
  upto: number;
  place?: unknown;
  waiting: number;
  damaged?: boolean;
}
interface Exported {
  file: string;
  written: number;
  withheld: number;
  gone: number;
  cut: boolean;
  left_out: Api["Omission"][];
}

interface Concern {
  id: string;
  value: string;
  tlp: string;
  agency: string;
  list?: string;
  seen_last?: string;
  since: string;
}
interface Arrivals {
  agency: string;
  kind: string;
  now: number;
  before: number;
}
interface Today {
  hours: number;
  until: string;
  now: number;
  before: number;
  own_now: number;
  counting: boolean;
  concerns: Concern[];
  concerns_more: number;
  sources: Arrivals[];
}
interface WeekSum {
  figure: string;
  week: number;
  agency: string;
  count: number;
  hours?: number;
}
interface WeekObject {
  id: string;
  type: string;
  title: string;
  valued: boolean;
  agency: string;
  tlp: string;
  at: string;
}
