// The agency's own records: cases, hits, and what it holds on a person.

interface CaseRow {
  name: string;
  state: string;
  tlp: string;
  owner: string;
  records: number;
  retain_until?: string;
}
interface Case extends Omit<CaseRow, "records"> {
  text?: string;
  purpose?: string;
  legal_basis?: string;
  opened: string;
  by: string;
  records: RecordRow[];
  record_count: number;
  meetings: Meeting[];
  meeting_count: number;
  incident?: Incident;
}
/** A record as its case lists it. */
interface RecordRow {
  case: string;
  id: string;
  type: string;
  title: string;
  tlp: string;
  roles: string[];
  particulars?: string;
  alerts?: InForce[];
  changed: string;
}
interface CaseRecord extends RecordRow {
  terms: Marks;
  text?: string;
  personal?: boolean;
  fields: Particular[];
  by?: string;
  entered: string;
  changes: RecordChange[];
  change_count: number;
}
/** Without a title, the earlier text is not kept. */
interface RecordChange extends Partial<Pick<CaseRecord, "title" | "text" | "roles" | "fields">> {
  at: string;
  by: string;
  confirmed_by: string;
}
/** A record was corrected, or a person added. */
interface CaseCorrection {
  corrected?: string;
  added?: string;
  id: string;
  by: string;
  entered: string;
}
/** Something that was filed has ended. `id` is that of its tie. */
interface CaseEnd {
  ended: "request" | "publication" | "answer" | "object";
  id: string;
  cause: string;
  agency: string;
  reason: string;
  entered: string;
}
/** A request, a publication or a group that is filed under a case. */
interface CaseTie {
  tie: "request" | "publication" | "group";
  id: string;
  author: string;
  entered: string;
  until?: string;
  gone?: boolean;
}
/** A partner's object that matches a record. */
interface Meeting {
  object: string;
  object_title: string;
  record: string;
  record_title: string;
  agency: string;
  match: string;
  arrived: string;
  new?: boolean;
  alerts?: InForce[];
}

interface Offer {
  agency: string;
  mode: string;
}
interface Hit {
  value: string;
  agency: string;
  case: string;
  grade: string;
  found: string;
  request_kind: string;
}
interface Hits {
  hits: Hit[];
  more: number;
  partners: { agency: string }[];
}
interface HitPartner {
  tlp?: string;
  agency: string;
  result: string;
  complete: boolean;
}
interface HitQuestions {
  questions: { id: string; group: string; asked: string; values: number }[];
  budgets: { kind: string; budget: number; used: number }[];
}
interface HitQuestion {
  id: string;
  group?: string;
  case: string;
  asked: string;
  waiting: boolean;
  outdated?: boolean;
  values: { value: string; file?: string; hit_at: number[] }[];
  partners: HitPartner[];
  hits: Hit[];
  skipped: { value: string; reason: string }[];
  skipped_more: number;
  unanswered: { agency: string; first: number; values: number; reason: string }[];
}

/** A case whose name or description has a sought text. */
interface KnownCase {
  id?: undefined;
  case: string;
  title: string;
  tlp: string;
}
interface KnownRecord extends Omit<KnownCase, "id"> {
  id: string;
  match: string;
  roles: string[];
}
interface KnownRequest extends Pick<Inquiry, "id" | "kind" | "about" | "incoming" | "agency" | "state" | "asked" | "tlp"> {
  /** Only the answer has the text. */
  answer: boolean;
}
interface KnownCorrection {
  id: string;
  title: string;
  author: string;
  at: string;
  reason?: string;
}
/** `sought` is the place of the row's text among those that were asked for. A request's row has the places of all its texts. */
interface KnownStep<Row, Places = number> {
  rows: (Row & { sought: Places })[];
  after: number;
}

interface PersonNotice extends InForce {
  id: string;
  type: string;
  author: string;
  tie: string;
  tlp: string;
  text?: string;
  until?: string;
  urgent?: boolean;
  standing?: string;
}
interface PersonStatus {
  alerts: PersonNotice[];
  tasks_and_requests: PersonNotice[];
}

/** One thing that the agency holds on a person. */
interface Holding {
  id: string;
  earlier: boolean;
  type: string;
  title: string;
  label: string;
  text: string;
  author: string;
  case: string;
  particulars: string[];
  others: string[];
  held: boolean;
}
/** As a search finds it. `cursors` and `records` have the versions that can be erased at this node. */
interface FoundHolding extends Holding {
  closeness: string;
  cursors: number[];
  records: number[];
  given_to: string;
  given_earlier: string;
  since: string;
  kept: boolean;
  node: string;
  remedy: string;
}
/** As an erasure would take it. */
interface GoingHolding extends Holding {
  chosen: boolean;
  mark: string;
}
interface Holdings {
  found: FoundHolding[];
  label?: string;
  records: boolean;
  police: boolean;
  all_groups: boolean;
  /** A template, as the letter is. */
  missed: string;
  silent: string[];
  siblings: number;
  more: boolean;
  gone_to?: string;
  letter?: string;
  neutral?: string;
}

/** A case with a constituent. */
interface Incident {
  name: string;
  constituent: string;
  known: boolean;
  sector?: string;
  kind: string;
  type?: string;
  cause?: string;
  abroad: string;
  countries?: string;
  untold?: string;
  deadlines?: string;
  aware: string;
  quarter: string;
  sector_told?: string;
  takes: string[];
  owed: string[];
  receipts: IncidentReceipt[];
  duties: IncidentDuty[];
  steps: IncidentStep[];
  alarms: IncidentAlarm[];
}
interface IncidentDuty {
  step: string;
  state: "waiting" | "owed" | "overdue" | "done" | "late";
  ours: boolean;
  at_once?: boolean;
  due?: string;
  done?: string;
}
interface IncidentStep {
  step: string;
  at: string;
  by: string;
  text?: string;
  to?: string;
  countries?: string;
  revised: boolean;
  recalled: boolean;
}
interface IncidentReceipt {
  agency: string;
  at: string;
  sent: string;
  state: "seen" | "received" | "awaited" | "slow" | "never";
}
interface IncidentAlarm {
  agency: string;
  record: string;
  title: string;
  found: string;
  ended?: string;
}
interface IncidentRow extends Pick<IncidentDuty, "step" | "ours" | "at_once" | "due"> {
  name: string;
  constituent: string;
  overdue: boolean;
}
interface IncidentChoices {
  communities: { group: string; alarm: boolean }[];
  deadlines: string[];
  partners: { agency: string; country?: string; police: boolean }[];
  types: string[];
}
interface IncidentQuarter {
  limit?: string;
  rows: { by: string; value: string; significant: number; incident: number; threat: number; near_miss: number }[];
}
