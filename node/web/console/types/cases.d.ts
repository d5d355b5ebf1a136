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
  records: CaseRecord[];
  record_count: number;
  meetings: Meeting[];
  meeting_count: number;
}
interface CaseRecord extends Grounded {
  case: string;
  id: string;
  type: string;
  title: string;
  tlp: string;
  text?: string;
  role?: string;
  personal?: boolean;
  fields: Particular[];
  alerts?: InForce[];
  by?: string;
  entered: string;
  changed: string;
  changes: RecordChange[];
  change_count: number;
}
/** Without a title, the earlier text is not kept. */
interface RecordChange extends Partial<Pick<CaseRecord, "title" | "text" | "role" | "fields">> {
  at: string;
  by: string;
  confirmed_by: string;
}
interface CaseCorrection {
  corrected: string;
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
interface HitQuestion {
  id: string;
  group?: string;
  case: string;
  asked: string;
  waiting: boolean;
  values: { value: string; file?: string; hit_at: number[] }[];
  partners: HitPartner[];
  hits: Hit[];
  skipped: { value: string; reason: string }[];
  skipped_more: number;
  unanswered: { agency: string; first: number; values: number; reason: string }[];
}

/** A record, a request or a correction that has a text. `sought` has the places of the texts. */
interface KnownRow {
  value_kind?: string;
  sought: number[];
  id: string;
  title: string;
  tlp?: string;
  case: string;
  role?: string;
  match?: string;
  kind: string;
  about?: string;
  answer?: boolean;
  incoming: boolean;
  agency: string;
  state: string;
  asked: string;
  author: string;
  at: string;
  reason?: string;
}
interface KnownStep {
  rows: KnownRow[];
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
  earlier?: boolean;
  type: string;
  title: string;
  label: string;
  text?: string;
  author?: string;
  case?: string;
  particulars: string[];
  others: string[];
  held?: boolean;
  chosen?: boolean;
  mark: string;
  closeness: string;
  cursors: number[];
  records: string[];
  given_to?: string;
  since: string;
  kept?: boolean;
  node?: string;
}
interface Holdings {
  found: Holding[];
  label?: string;
  records: boolean;
  police: boolean;
  all_groups: boolean;
  silent: string[];
  siblings: number;
  more: boolean;
  gone_to?: string;
  letter?: string;
  neutral?: string;
}
