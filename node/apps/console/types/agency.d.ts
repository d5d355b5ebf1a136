// The agency itself: its users and tools, what waits for them, its partners and groups, and its ledger.

interface Session {
  number: number;
  address: string;
  began: string;
  asked: string;
}
interface Account {
  name: string;
  role: string;
  label: string;
  collections: string;
  rights: string[];
  factor: string;
}
/** Who is logged in. */
interface User extends Account {
  agency: string;
  factor_shown?: string;
  factor_needed: boolean;
  /** The node lacks objects that its agency has. */
  incomplete?: boolean;
  session: number;
  sessions: Session[];
}
/** Nobody is logged in. */
interface Nobody {
  name?: undefined;
}
interface Job {
  name: string;
  role: string;
  label: string;
  rights: string[];
}
interface AccountRow extends Omit<Account, "rights"> {
  rights: string;
  sessions: number;
  within: boolean;
  passphrase: boolean;
  link_ends?: string;
}
interface Front {
  agency?: string;
  provider?: string;
  console?: string;
}
interface Token {
  about?: string;
  name: string;
  label: string;
  collections?: string;
  rights: string[];
  read: boolean;
  write: boolean;
  sightings: boolean;
  used?: string;
  expires?: string;
  within: boolean;
}

type Matter = Api["Matter"] & { command?: string };
interface MatterCounts extends Pick<Api["Status"], "matters_open" | "matters_urgent"> {
  matters_kinds: Record<string, number>;
}
/** An act that waits for a second person. */
interface WaitingAct {
  name: string;
  about?: string;
  value?: string;
  by: string;
  at: string;
  reason?: string;
  text?: string;
  stale?: boolean;
  goes?: GoingHolding[];
}
interface NewsRow extends Omit<Api["News"], "about" | "text"> {
  about: string;
  text: string;
  cut?: boolean;
  no_record?: boolean;
  further: number;
  case: string;
  group: string;
  type: string;
}
interface NewsList {
  news: NewsRow[];
  more: boolean;
}
interface Backup {
  backup_at?: string;
  backup_failing?: boolean;
  backup_other_means?: boolean;
  backup_folder?: string;
  backup_in_clear?: boolean;
  backup_same_disk?: boolean;
}
type Warning = Pick<Matter, "id" | "kind" | "tlp" | "cause" | "cause_id" | "values" | "command" | "deadline">;
interface Guest {
  name: string;
  label: string;
  came?: string;
  suspended: boolean;
}
interface NodeOverview {
  guests: Guest[];
  warnings: Warning[];
  version: string;
  node: string;
  fingerprint: string;
  started: string;
  certificate_ends?: string;
  disk_bytes?: number;
  disk_percent?: number;
  hooks: number;
  hooks_failing: number;
  partners: number;
  tokens: number;
  users: number;
  matters_shown: boolean;
  shows_cases: boolean;
}
interface PolicyText {
  text: string;
  changed: boolean;
}
interface AgreementRow {
  id: string;
  title: string;
  state: string;
}
interface Clause extends Record<"from" | "to" | "label_max" | "kinds" | "purposes" | "reshare", string> {
  retention_hours: number;
}
interface Budget {
  kind: string;
  budget: number;
  policy: { agency: string; budget: number }[];
}
interface AgreementTerms extends AgreementRow {
  budgets: Budget[];
  budgets_set: boolean;
  from?: string;
  until?: string;
  hit_no_hit: string;
  parties: { agency: string; signed?: string }[];
  clauses: Clause[];
  equivalences: Record<"authority" | "level" | "counts_as_authority" | "counts_as_level", string>[];
}

interface MeshNode {
  agency: string;
  node: string;
  state: string;
}
interface MeshLink {
  agency: string;
  state: string;
  rtt_ms: number;
}
interface Unlinked {
  agency: string;
  node: string;
  cause: string;
  why: string;
}
interface Mesh {
  peers: { nodes: MeshNode[]; links: MeshLink[] };
  links: { unlinked: Unlinked[] };
}
interface Agreement {
  title: string;
  state: string;
}
interface Worth {
  values: number;
  had_alone: number;
  had_first: number;
  seen_here: number;
  false_here: number;
  sample: number;
}
interface PartnerRow extends Worth {
  id: string;
  agency: string;
  title: string;
  fingerprint: string;
  health: string;
  state: string;
  standing: string;
  direct: boolean;
  suspended: boolean;
  heard?: string;
  contact?: string;
  trust: number;
  confirmed: number;
  contradicted: number;
  taken_back: number;
  agreements?: Agreement[];
  groups: string[];
  carriers: string[];
}
interface Introduction {
  agency: string;
  introduced_by: string;
  fingerprint: string;
  note?: string;
}
interface Invitation {
  open: boolean;
  code?: string;
  ends?: string;
  name?: string;
  title?: string;
  fingerprint?: string;
  accepted?: boolean;
  used?: boolean;
  problem?: string;
}
interface Joining {
  step: string;
  address: string;
  cause?: string;
  problem?: string;
  name: string;
  title: string;
  fingerprint: string;
  own: string;
  removed?: boolean;
  introduced: number;
  others: { title: string; fingerprint: string }[];
}
interface FetchedList {
  name: string;
  url: string;
  url_cut?: boolean;
  failures: number;
  state: string;
  error?: string;
  checked?: string;
  objects: number;
  label: string;
  to: string;
}
interface OnewayLink {
  link: string;
  agency?: string;
  state: string;
  objects: number;
  lacking: number;
  removals_unconfirmed: number;
  missing_numbers?: string;
  written?: string;
}

interface Member extends Pick<Api["GroupMember"], "agency" | "state" | "since" | "removed"> {
  id: string;
  standing: string;
  agreed?: string;
  unreachable?: string;
}
interface GroupRow extends Pick<Api["GroupDetails"], "id" | "name" | "state" | "tlp_max" | "hidden"> {
  standing: string;
  membership: string;
}
interface Group extends Omit<Api["GroupDetails"], "members"> {
  own_id: string;
  membership?: string;
  members?: Member[];
  history?: string;
  case?: string;
  change_waiting?: string;
}
interface DirectoryRow extends Member, Pick<Api["Contact"], "country" | "email" | "phone"> {
  name?: string;
  pinned: string;
  admin: boolean;
  suspended: boolean;
  direct: boolean;
  health?: string;
  heard?: string;
  release?: string;
  admits_us?: "yes" | "no" | "";
}
interface Directory {
  community: boolean;
  directory: DirectoryRow[];
  followed_up_to?: string;
}

interface LedgerRow {
  number: number;
  time: string;
  kind: string;
  by: string;
  object?: string;
  type: string;
  title?: string;
  hidden?: boolean;
  outcome: "unsent" | "ended" | "";
  fields: { key: string; values: string[] }[];
  /** These are an act's (ledger_details_facts). */
  subject?: string;
  asked_by?: string;
  grant?: string;
  made_by?: string[];
  from_node?: string;
  count?: number;
}
/** A node of the agency, or the result of the node before it. */
type Verified = { node: string; here: boolean; answered: boolean; why?: string } | LedgerVerdict;
interface LedgerVerdict {
  whole: boolean;
  rows: number;
  signed_to: number;
  fault_count: number;
  faults: { row: number; text: string }[];
}
