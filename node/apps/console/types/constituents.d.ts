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

interface Requests {
  "constituent add": object;
  "constituent confirm": object;
  "constituent edit": object;
  "constituent reject": object;
  "constituent remove": object;
  "constituent unlink": object;
  "constituent disowned": { disowned: Disowned[]; total: number };
  "constituent list": { constituents: Constituent[]; cursor: number; total: number; mailer: string };
}
