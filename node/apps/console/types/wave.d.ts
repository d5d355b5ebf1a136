// The answers to "notify wave" and "notify hosts" (node/apps/victims/requests.h).

interface WaveCounts {
  hosts: number;
  open: number;
  back_again: number;
  fixed: number;
  no_longer_seen: number;
  not_ours: number;
}
interface WaveSector extends WaveCounts {
  sector: string;
  constituents: boolean;
}
interface WaveProblem extends WaveCounts {
  problem: string;
  type: string;
  port?: number;
}
interface Wave extends WaveCounts {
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

interface Requests {
  "notify hosts": { hosts: AffectedHost[]; next: number; complete: boolean };
  "notify wave": Wave;
}
