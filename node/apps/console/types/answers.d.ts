// The node's answers, by the names under which they are asked for. A new question or request gets a line here, or in the same interface
// of a file beside this one. The types name what the scripts read, and build on the API's schemas. The browser tests hold each
// answer against its type (tests/e2e/answers/check.js): a member that can be missing or null needs a `?`.

/** The schemas of deploy/api/openapi.json. `npm run api` generates them. */
type Api = import("./openapi.js").components["schemas"];

/** node/refusals/refusal.h. `said` is the node's English, and `words` the English for a page, with its {names}. */
interface Refusal {
  error?: string;
  id?: string;
  text?: string;
  said?: string;
  words?: string;
  values?: Record<string, string | number>;
}

/** The type with these members optional: the API always writes them, and the engine only if it has something to say. */
type Lacking<Type, Names extends keyof Type> = Omit<Type, Names> & Partial<Pick<Type, Names>>;

/** ask(NAME) */
interface Questions {
  "agreement": { hex: string };
  "dossier": Dossier;
  "bundle": { file: string; written: number };
  "evidence": { file: string; versions: number; objects: number; unproved: number; cut: boolean };
  "export": Exported;
  "file": Freeing & { id: string; checked: "" | "text" | "strings" | "unread" };
  "glance": User & { ended: string[]; mark: number; more: boolean };
  "front": Front;
  "ledger": { rows: LedgerRow[]; before: number; case: string };
  "matters": [...Matter[], MatterCounts];
  "mesh": Mesh;
  "newest": { objects: Stored[]; before: number; looked: number };
  "objects": Stored[];
  "pasted": Pasted;
  "photograph": Photograph;
  "qr": string[];
  "records": Offers & { problem?: string; id?: string; added?: number; known?: number };
  "search": Search;
  "self": User | Nobody;
  "share": Shared;
  "sso-begin": { url: string };
  "subjects": Subjects;
  "today": Today;
  "unread": { unread: string[]; more: boolean };
  "value": Value;
  "values": ValueRow[];
  "welcome": { name: string; code?: boolean };
  "why": { decisions: { author: string; inputs: { name: string; value: string }[] }[] };
  "work": { recalls: RecalledBlock[] };
  "do": { documents: unknown[]; done?: unknown[] };
}
type AnswerTo<Name extends string> = Name extends keyof Questions ? Questions[Name] : unknown;

/** request(NAME) and told(NAME): one document of the answer. */
interface Requests {
  "agreement list": { agreements: AgreementRow[] };
  "agreement propose": AgreementTerms;
  "agreement show": AgreementTerms;
  "agreement sign": AgreementTerms;
  "agreement terminate": AgreementTerms;
  "backup show": Backup;
  "case choices": IncidentChoices;
  "case export": Exhibit | ExportSum | Working;
  "case having": { cases: { name: string }[] };
  "case incident": Incident;
  "case incidents": { incidents: IncidentRow[]; more: number };
  "case list": { cases: CaseRow[] };
  "case notice": { id: string; object: string; text: string; tlp: string; untold?: string };
  "case open": Pick<CaseRow, "name" | "state">;
  "case quarter": IncidentQuarter;
  "case record": CaseRecord;
  "case records": CaseRecord;
  "case show": Case;
  "case step": Incident;
  "case timeline": CaseRecord | CaseTie | CaseCorrection | CaseEnd;
  "comment add": Lacking<Api["CommentSent"], "warned"> & CommentHearers;
  "comment list": CommentList;
  "comment plan": CommentPlan;
  "correct": Corrected;
  "dossier objects": Listed<ObjectRow>;
  "dossier sorted": Listed<SubjectRow>;
  "factor offer": { key: string; uri: string };
  "fetch list": { lists: FetchedList[] };
  "group create": Group;
  "group directory": Directory;
  "group list": { groups: GroupRow[] };
  "group show": Group;
  "sighting": Api["Sighting"];
  "group terms": { tlp_max: string; purpose: string; retain_until?: string };
  "held list": HeldEntry;
  "held values": { objects: { values: string[] }[]; cursor: number };
  "hit answers": HitQuestion;
  "hit ask": HitQuestion;
  "hit community": HitQuestion;
  "hit found": Hits;
  "hit offers": { cases: Offer[] };
  "hit questions": HitQuestions;
  "hit show": HitQuestion;
  "introduced": { introductions: Introduction[] };
  "invite show": Invitation;
  "join show": Joining;
  "known cases": KnownStep<KnownCase | KnownRecord>;
  "known corrections": KnownStep<KnownCorrection>;
  "known limits": { cases: string; requests: boolean; police_hidden: boolean };
  "known requests": KnownStep<KnownRequest, number[]>;
  "ledger part": { text: string; next: number; rows: number };
  "matter act": WaitingAct;
  "news list": NewsList;
  "node overview": NodeOverview;
  "nodes verify": Verified;
  "objection accept": Partial<Corrected> & { left?: { id: string; why: string }[] };
  "objection decline": { declined: Api["Declined"][] };
  "objection list": ObjectionList;
  "parcel status": { oneway_in: OnewayLink[]; oneway_out: OnewayLink[] };
  "partners": PartnerRow;
  "person status": PersonStatus;
  "policy text": PolicyText;
  "privacy find": Holdings;
  "privacy preview": { goes: GoingHolding[]; label: number };
  "publication list": Publications;
  "publication recall": { id: string; parts: number; kept: number };
  "publication show": Publication;
  "reach object": ObjectReach;
  "reach partners": Reachable;
  "reach planned": PlannedReach;
  "request asker": { id: string; asker: string; copy: string; tlp?: string; marks: string };
  "request extend": Warned;
  "request list": { requests: Inquiry[]; count: number };
  "request send": InquirySent;
  "request tell": Warned;
  "token add": { token: string; settings: string };
  "token list": { tokens: Token[]; started: string };
  "token reach": { reasons: Api["Omission"][]; unseen: number; after: number; end: number };
  "tag add": { subjects: number };
  "tag list": { tags: { tag: string }[]; cursor: number };
  "tag show": { tags: Api["Tag"][] };
  "topic list": { topics: (Api["Topic"] & { group?: string })[]; more: boolean };
  "topic reply": Posted;
  "topic start": Posted;
  "user list": { users: AccountRow[]; jobs: Job[] };
  "week": { sums: WeekSum[]; objects: WeekObject[]; cursor: number };
  "who": { claims: Api["Contact"][] };
  "whole ask": WholeAccount;
  "whole grant": WholeAccount;
  "whole hold": WholeAccount;
  "whole holds": { holds: Hold[] };
  "whole permissions": Permission;
  "whole share": WholeAccount;
  "whole show": WholePart;
}
type DocumentOf<Name extends string> = Name extends keyof Requests ? Requests[Name] : unknown;

/** The answer to an act that sends something. `freed` has the restricted values that go only by the user's own source. */
interface Freeing {
  freed?: string[];
}

/** `done` has the values with which the request ends, such as a cursor. */
interface Done<Name extends string> extends Freeing {
  documents: DocumentOf<Name>[];
  done: number[];
}
