// Notifications of affected hosts, and the routing table (node/control/).

interface Notified {
  id: string;
  agency: string;
  own: boolean;
  group: string;
  text: string;
  types: string[];
  tlp: string;
  time: Time;
  until: Time;
  rows: number;
  handled: number;
  not_ours: number;
  open: number;
}

interface NotifiedMember {
  agency: string;
  sent: number;
  received: number;
  handled: number;
  not_ours: number;
  silent: number;
  earlier_release: boolean;
}

interface FindingRow {
  id: string;
  notification: string;
  agency: string;
  to: string;
  tlp: string;
  state: string;
  seen: string;
  class: string;
  type: string;
  address?: string;
  port?: number;
  name?: string;
  account?: string;
  asn?: number;
  country?: string;
  columns: { name: string; value: string }[];
}

interface Routes {
  members: { agency: string; claim: number; file: number; registry: number; waiting: number; member: boolean }[];
  entries: { agency: string; entry: string; source: string }[];
  next: number;
}

interface RouteReview {
  claims: { agency: string; claim: string; other: string; other_entry: string; overlap: string; overlaps: number }[];
  too_wide: { agency: string; claim: string }[];
  more: number;
  code: string;
}

/** A dry run of api/notify, or what it has sent. */
interface NotifySent
  extends Freeing,
    Record<"sent" | "repeated" | "unrouted" | "tied" | "personal" | "stricter" | "refused" | "unread", number>,
    Record<"disowned" | "future", number> {
  id: string;
  dry_run: boolean;
  group: string;
  tlp: string;
  until: string;
  members: { agency: string; sent: number; repeated: number; refused: number; why?: string; earlier_release: boolean }[];
  claims_waiting: number;
  cells_left_out: number;
  others_left_out: number;
  undetermined: number;
  harmless: number;
  unreadable: number;
  unreadable_line: number;
  unreadable_why: string;
  unsent: string;
  withheld: string;
}

interface Requests {
  "notify accept": RouteReview;
  "notify list": { notifications: Notified[]; more: boolean; cursor: number };
  "notify count": { matched: number };
  "notify mark": { marked: number; matched: number };
  "notify review": RouteReview;
  "notify routes": Routes;
  "notify rows": { rows: FindingRow[]; next: number };
  "notify status": Notified & { members: NotifiedMember[] };
}

interface Questions {
  "notify": NotifySent;
  "constituents": ConstituentsLoaded;
  "routes": RoutesLoaded;
  "findings": { file: string; written: number };
}
