// What goes to partners and comes from them: publications, requests, comments, permissions.

/** The policy's decision. */
interface Ruling {
  may?: boolean;
  rule?: string;
  reason?: string;
}
interface Warned {
  warning?: string;
}
interface Corrected extends Partial<Pick<Api["Corrected"], "id">> {
  recipients: Api["CorrectionRecipient"][];
}

interface SharedRow extends Pick<Api["PublishedEntry"], "line" | "state" | "rule"> {
  value_kind?: string;
  number: number;
  id: string;
  type: string;
  value: string;
  values: number;
  kind?: string;
  tlp?: string;
  reason?: string;
  left_out?: boolean;
  attached?: boolean;
  unmatched?: boolean;
  /** The value of the input, if `value` is its correction. */
  instead_of?: string;
  /** The never-block list that has the value; the page adds it. */
  list?: string;
}
interface TableRead {
  named: boolean;
  refused: boolean;
  layout: string;
  file: string;
  columns: { name: string; kind: string; filled: number }[];
  layouts: string[];
  kinds: string[];
}
interface Untaken {
  kind: string;
  values: string[];
  more: boolean;
}
/** A dry run of api/share, or what it has sent. */
interface Shared extends Offers, Freeing, Pick<Api["Published"], "format" | "accepted" | "known" | "refused" | "withdrawn"> {
  rows: SharedRow[];
  forecast?: Api["Forecast"][];
  torn: boolean;
  drafts: number;
  stale: number;
  prose: boolean;
  victims: boolean;
  kinds?: { tlp: string; type: string; marks: string }[];
  recipients: { name: string; nodes: number; away?: string; guest?: boolean }[];
  table?: TableRead;
  label?: string;
  aside: string[];
  aside_count: number;
  left_out: Api["Omission"][];
  left_out_and_refused?: Api["Omission"][];
  untaken: Untaken[];
  notes: string[];
}

interface PublicationRow extends Pick<Api["Publication"], "id" | "author" | "own" | "by" | "recalled" | "group" | "to" | "to_all"> {
  heading: string;
  label: string;
  time: string;
  cover: string;
  parts: number;
  published: number;
  rough?: boolean;
  types: { type: string; count: number }[];
}
interface PublicationPart {
  id: string;
  type: string;
  heading: string;
  label: string;
}
interface Publication extends PublicationRow {
  objects: PublicationPart[];
  readers: Api["PublicationRecipient"][];
}
interface Publications {
  publications: PublicationRow[];
  cursor: number;
}

interface Reachable {
  agencies: Api["Partner"][];
  groups: { name: string; label: string }[];
}
interface PlannedReach {
  hidden: boolean;
  agencies: (Api["Partner"] & Ruling & { chosen: boolean })[];
}
interface Recipient extends Omit<Api["ObjectRecipient"], "may" | "rule">, Ruling {
  passed_by?: string;
  sent_label?: string;
}
interface ObjectReach extends Partial<Pick<Api["ObjectRecipients"], "recalled" | "reason" | "waiting">> {
  own?: boolean;
  agencies?: Recipient[];
  receipts?: Api["Receipt"][];
}
interface RecalledBlock {
  since: string;
  reason: string;
  waiting: number;
  receipts: Api["Receipt"][];
}

interface WholePart extends Ruling {
  id: string;
  type: string;
  title: string;
  label: string;
  state?: string;
  held: boolean;
  content: boolean;
}
interface WholeAccount {
  count: number;
  known: number;
  left_count: number;
  left_out: { title: string; reason: string }[];
  warning?: string;
  codes_in_force?: string;
}
interface Hold {
  id: string;
  held: number;
  count: number;
  order?: string;
  by?: string;
  since: string;
}
interface Permission {
  id: string;
  title: string;
  objects: string[];
  count: number;
  incoming: boolean;
  agency: string;
  reader: string;
  state: string;
  lapsed?: string;
  reason?: string;
  at: string;
}

/** A request for information. */
interface Inquiry extends Omit<Api["InformationRequest"], "answer" | "about" | "attached"> {
  attached?: string[];
  about: string;
  reason?: string;
  delay?: string;
  follows?: string;
  terms?: Marks;
  standing?: string;
}
interface InquirySent extends Warned {
  id: string;
  asked: string;
  /** Only of a request that names files, which are to follow under these marks and at least this label. */
  marks?: string;
  tlp?: string;
}

interface CommentRow extends Omit<Api["Comment"], "replies_to"> {
  replies_to?: string;
  value_kind?: string;
  by: string;
  title?: string;
  earlier?: boolean;
  files: string[];
}
type ObjectionRow = Api["Objection"] & { title: string };
interface ObjectionList {
  objections: ObjectionRow[];
  more: boolean;
}
interface CommentList {
  comments: CommentRow[];
  more: boolean;
  group?: string;
  passing?: string;
  /** These three are a topic's. */
  topic?: string;
  title?: string;
  tlp?: string;
}
type Posted = Lacking<Api["PostSent"], "warned"> & { group_id: string; marks: string; files_to?: string };
interface CommentHearers {
  readers?: string[];
  unpinned?: number;
  alone_rule?: string;
  alone_reason?: string;
  alone_agency?: string;
}
interface CommentPlan extends CommentHearers {
  group?: string;
  to?: string;
  via?: string;
  refused?: string;
  tlp: string;
}

interface HeldEntry {
  entry: number;
  state: string;
  value: string;
  from: string;
  list?: string;
  reason: string;
  objects: number;
  counted: boolean;
  since: string;
}
