// The engine's answers about constituents (node/control/requests_constituents.h).

interface Constituent {
  id: string;
  name: string;
  sector: string;
  contact: string;
  language: string;
  networks: string;
  asns: string;
  domains: string;
  mailed?: Time | null;
  mail_failed: boolean;
}

interface Disowned {
  id: string;
  constituent: string;
  host: string;
  since: Time;
}

interface UnderstoodConstituent {
  name: string;
  sector: string;
  contact: string;
  language: string;
  claims: string;
  addresses: number;
  joined: boolean;
}
interface ConstituentsCompared extends Record<"added" | "changed" | "removed" | "unchanged" | "joined", number> {
  loaded: boolean;
  off: string;
  unread: string;
  changes: { name: string; change: string }[];
  joins: { name: string }[];
  notes: { text: string }[];
  constituents: UnderstoodConstituent[];
}
type ConstituentsLoaded = ConstituentsCompared | { problems: string };
interface RoutesLoaded {
  loaded: boolean;
  left_out: number;
  ties: number;
  members: { agency: string; source: string; entries: number; added: number; removed: number }[];
}

interface Bulletin extends Record<"constituents" | "mailed" | "failed" | "waiting" | "without_contact" | "opened", number> {
  id: string;
  title: string;
  to: string;
  tlp: string;
  urgent: boolean;
  sent: Time;
  until: Time;
  counted: boolean;
}
interface BulletinTold {
  name: string;
  mail: string;
  mailed: Time | null;
  opened: Time | null;
}
interface Bulletins {
  mailer: string;
  off: string;
  alerts: Bulletin[];
  text?: string;
  cursor?: number;
  constituents?: BulletinTold[];
}
interface BulletinTerms {
  mail: string;
  off: string;
  tlp: string;
  until: Time;
}

interface Requests {
  "constituent alert": BulletinTerms & { id: string };
  "constituent alerts": Bulletins;
  "constituent audience": BulletinTerms & { constituents: number; without_contact: number };
  "constituent link": { link: string; until: Time };
  "constituent add": object;
  "constituent confirm": object;
  "constituent edit": object;
  "constituent reject": object;
  "constituent remove": object;
  "constituent unlink": object;
  "constituent disowned": { disowned: Disowned[]; total: number };
  "constituent list": { constituents: Constituent[]; cursor: number; total: number; mailer: string; off: string };
}
