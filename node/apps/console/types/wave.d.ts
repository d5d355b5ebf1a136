// The answers to "notify wave" and "notify hosts" (node/apps/victims/requests.h).

interface WaveCounts {
  hosts: number;
  open: number;
  back_again: number;
  fixed: number;
  no_longer_seen: number;
  not_ours: number;
  last_scan: number;
  earlier: number;
}
interface WaveOrganisations {
  organisations?: number;
  organisations_last_scan?: number;
  organisations_earlier?: number;
  organisations_no_longer_seen?: number;
  organisations_fixed?: number;
}
interface WaveSector extends WaveCounts, WaveOrganisations {
  sector: string;
  constituents: boolean;
}
interface WaveProblem extends WaveCounts {
  problem: string;
  type: string;
  port?: number;
}
interface Wave extends WaveCounts, WaveOrganisations {
  scan: string | null;
  problem: string;
  complete: boolean;
  days: { day: string; hosts?: number }[];
  sectors: WaveSector[];
  problems: WaveProblem[];
  more_problems: boolean;
}

interface AffectedHost {
  host: string;
  port?: number;
  type: string;
  problem: string;
  state: string;
  since: string;
  seen: string;
  notification: string;
  constituent: string;
  sector: string;
}

interface FlawSource {
  agency: string;
  id: string;
  tlp: string;
  title: string;
  exploited: string | null;
  patched: string | null;
  fix: string;
  url: string;
  patch: boolean;
}

type Figures = Partial<Record<`${"organisations" | "earlier" | "fixed" | "hosts"}_${"least" | "most"}`, number>>;
interface MemberTotals extends Figures {
  agency: string;
  own: boolean;
  figures: boolean;
  id?: string;
  scan?: string;
  counted?: string;
}
interface GroupTotals extends Figures {
  group: string;
  tlp: string;
  silent: number;
  members: MemberTotals[];
}
interface OwnTotals extends Figures {
  id: string;
  group: string;
  problem: string;
  tlp: string;
  scan: string;
  sent: boolean;
}

interface Requests {
  "notify flaw": { cve: string; exploited: string | null; more: boolean; sources: FlawSource[] };
  "notify preview": OwnTotals;
  "notify tell": OwnTotals;
  "notify totals": { problem: string; groups: GroupTotals[] };
  "notify hosts": { hosts: AffectedHost[]; next: number; complete: boolean };
  "notify wave": Wave;
}
