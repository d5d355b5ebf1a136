"""The operations of /api/v1, and the types of their answers. generate.py writes this file."""
from __future__ import annotations

from datetime import datetime
from typing import TYPE_CHECKING, Any, Iterator, Literal, TypedDict

from .connection import Connection

if TYPE_CHECKING:
    from typing_extensions import NotRequired


class LookupPage(TypedDict):
    """One item for each value, in their order."""
    items: list[Lookup]
    question: NotRequired[Question]


class Question(TypedDict):
    """A blind question to a community, with the answers so far."""
    id: str
    group: str
    waiting: bool
    values: list[AskedValue]
    members: list[AskedMember]
    unanswered: list[Unanswered]
    skipped: list[str]


class ObjectPage(TypedDict):
    """Stored objects, newest first."""
    items: list[StoredObject]
    next: NotRequired[str]
    incomplete: NotRequired[bool]


class DossierPage(TypedDict):
    """Subjects, newest first, at most 50."""
    items: list[DossierSubject]
    next: NotRequired[str]


class Dossier(TypedDict):
    """All that this node has about one subject."""
    id: str
    type: str
    title: str
    incomplete: bool
    missing: int
    heads: list[DossierHead]
    parts: list[DossierPart]
    relationships: list[DossierRelationship]


class Published(TypedDict):
    """What was published. It is on disk, and will reach the recipients."""
    id: NotRequired[str]
    dry_run: bool
    format: str
    accepted: int
    known: int
    refused: int
    withdrawn: int
    stale: NotRequired[int]
    missing_kept: int
    set_aside: int
    warned: bool
    warning: NotRequired[str]
    freed: NotRequired[list[str]]
    recipients: NotRequired[list[Addressee]]
    forecast: NotRequired[list[Forecast]]
    entries: NotRequired[list[PublishedEntry]]
    left_out: NotRequired[list[Omission]]
    notes: NotRequired[list[str]]


class PublicationPage(TypedDict):
    """Publications, newest first."""
    items: list[Publication]
    next: NotRequired[str]


class PublicationDetails(TypedDict):
    """A publication, and who has it."""
    id: str
    title: NotRequired[str]
    author: str
    own: bool
    by: NotRequired[str]
    tlp: Literal["TLP:CLEAR", "TLP:GREEN", "TLP:AMBER", "TLP:AMBER+STRICT"]
    time: NotRequired[str]
    recalled: NotRequired[str]
    group: NotRequired[str]
    to: list[str]
    to_all: bool
    report: NotRequired[str]
    objects: int
    recipients: list[PublicationRecipient]


class PublicationObjectPage(TypedDict):
    """The objects of a publication."""
    items: list[PublicationObject]
    next: NotRequired[str]


class PublicationRecalled(TypedDict):
    """This node no longer shows the objects. The publication's recipients have the receipts."""
    id: str
    dry_run: bool
    recalled: int
    kept: int


class ObjectRecipients(TypedDict):
    """Who has an object, and who has answered its recall."""
    recipients: list[ObjectRecipient]
    recalled: NotRequired[str]
    reason: NotRequired[str]
    receipts: list[Receipt]
    waiting: int


class ObjectRecalled(TypedDict):
    """This node no longer shows the object. Its recipients have the receipts."""
    dry_run: bool
    objects: int
    versions: int


class Corrected(TypedDict):
    """The correction is on disk."""
    id: str
    modified: str
    recipients: NotRequired[list[CorrectionRecipient]]
    warned: bool
    warning: NotRequired[str]
    freed: NotRequired[list[str]]


class AlertSent(TypedDict):
    """The alert is on disk. It is an object like any other, so it has recipients and can be recalled."""
    id: str
    dry_run: bool
    refused: int
    rule: NotRequired[str]
    reason: NotRequired[str]
    warned: bool
    warning: NotRequired[str]
    freed: NotRequired[list[str]]
    recipients: NotRequired[list[Addressee]]


class Sighting(TypedDict):
    """The sighting is on disk."""
    object: str
    author: str
    kind: str
    total: int
    to: NotRequired[str]
    still_reported: NotRequired[int]


class CommentPage(TypedDict):
    """Comments, oldest first. Internal ones are left out."""
    items: list[Comment]
    incomplete: bool


class CommentSent(TypedDict):
    """The comment is on disk."""
    id: str
    tlp: Literal["TLP:CLEAR", "TLP:GREEN", "TLP:AMBER", "TLP:AMBER+STRICT"]
    to: str
    readers: NotRequired[list[str]]
    still_reported: NotRequired[int]
    alone_rule: NotRequired[str]
    alone_agency: NotRequired[str]
    warned: bool
    warning: NotRequired[str]
    freed: NotRequired[list[str]]


class CommentsClosed(TypedDict):
    """Comments stay with this agency from now on."""
    id: str


class ObjectionPage(TypedDict):
    """Objections and proposals. They end with their object."""
    items: list[Objection]
    incomplete: bool


class Acceptance(TypedDict):
    """What was done. It is on disk."""
    recalled: NotRequired[list[str]]
    added: NotRequired[list[str]]
    corrected: NotRequired[str]
    left: NotRequired[list[str]]
    incomplete: bool
    warned: bool
    warning: NotRequired[str]
    freed: NotRequired[list[str]]


class Declines(TypedDict):
    """What was declined. It is on disk."""
    declined: NotRequired[list[Declined]]
    incomplete: bool


class InformationRequestPage(TypedDict):
    """Requests in both directions, oldest first."""
    items: list[InformationRequest]
    total: int


class InformationRequestState(TypedDict):
    """The message is on disk."""
    id: str
    state: str
    warned: bool
    warning: NotRequired[str]
    freed: NotRequired[list[str]]


class InformationRequest(TypedDict):
    """A request for information, and its answer."""
    id: str
    incoming: bool
    agency: str
    kind: str
    urgency: str
    state: str
    tlp: NotRequired[Literal["TLP:CLEAR", "TLP:GREEN", "TLP:AMBER", "TLP:AMBER+STRICT"]]
    about: NotRequired[str]
    text: NotRequired[str]
    purpose: NotRequired[str]
    legal_basis: NotRequired[str]
    conditions: NotRequired[str]
    attached: list[str]
    asked: str
    deadline: str
    changed: str
    seen: NotRequired[str]
    overdue: bool
    answer: NotRequired[str]
    objects: list[str]
    no_record: NotRequired[bool]
    waiting: NotRequired[bool]
    dropped: NotRequired[bool]


class TopicPage(TypedDict):
    """Topics: first those with unread posts, then by their newest post."""
    items: list[Topic]
    incomplete: bool


class PostSent(TypedDict):
    """The post is on disk."""
    id: str
    topic: str
    tlp: Literal["TLP:CLEAR", "TLP:GREEN", "TLP:AMBER", "TLP:AMBER+STRICT"]
    to: NotRequired[list[str]]
    left_out: NotRequired[list[PostExclusion]]
    warned: bool
    warning: NotRequired[str]
    freed: NotRequired[list[str]]


class PostPage(TypedDict):
    """A topic's posts, oldest first."""
    title: NotRequired[str]
    items: list[Post]
    incomplete: bool


class TagsChanged(TypedDict):
    """The change is on disk."""
    changed: int
    found: int
    unknown: NotRequired[list[str]]


class TagPage(TypedDict):
    """The tags of a value and its objects, or of an object and its values."""
    items: list[Tag]


class NotificationPage(TypedDict):
    """Notifications in both directions, newest first."""
    items: list[Notification]
    incomplete: bool
    next: NotRequired[str]


class NotificationSent(TypedDict):
    """What has become of each row."""
    id: NotRequired[str]
    dry_run: bool
    tlp: Literal["TLP:CLEAR", "TLP:GREEN", "TLP:AMBER", "TLP:AMBER+STRICT"]
    until: str
    sent: int
    repeated: int
    unrouted: int
    tied: int
    personal: int
    stricter: int
    refused: int
    unread: NotRequired[int]
    disowned: NotRequired[int]
    future: NotRequired[int]
    columns_left_out: NotRequired[str]
    others_left_out: NotRequired[int]
    cells_left_out: int
    harmless: NotRequired[int]
    unreadable: int
    unreadable_why: NotRequired[str]
    unsent: NotRequired[str]
    members: NotRequired[list[MemberShare]]
    warned: bool
    warning: NotRequired[str]
    freed: NotRequired[list[str]]


class NotificationStatus(TypedDict):
    """A notification, and who has acted."""
    id: str
    agency: str
    own: bool
    group: NotRequired[str]
    text: NotRequired[str]
    types: list[str]
    tlp: Literal["TLP:CLEAR", "TLP:GREEN", "TLP:AMBER", "TLP:AMBER+STRICT"]
    time: str
    until: NotRequired[str]
    rows: int
    handled: int
    not_ours: int
    open: int
    members: list[NotifiedMember]


class Marked(TypedDict):
    """The marks are on disk, and on their way to the sender."""
    matched: int
    marked: int


class FindingPage(TypedDict):
    """Findings in the order of their arrival."""
    items: list[Finding]
    next: NotRequired[str]


class AffectedHostPage(TypedDict):
    """Each host and problem once, in no useful order."""
    items: list[AffectedHost]
    complete: bool
    next: NotRequired[str]


class Wave(TypedDict):
    """This agency's affected hosts, by day, sector and problem."""
    problem: NotRequired[str]
    complete: bool
    scan: NotRequired[str]
    hosts: int
    open: int
    back_again: int
    fixed: int
    no_longer_seen: int
    not_ours: int
    last_scan: NotRequired[int]
    earlier: NotRequired[int]
    organisations: NotRequired[int]
    organisations_last_scan: NotRequired[int]
    organisations_earlier: NotRequired[int]
    organisations_no_longer_seen: NotRequired[int]
    organisations_fixed: NotRequired[int]
    days: list[WaveDay]
    sectors: list[WaveSector]
    problems: list[WaveProblem]
    more_problems: bool


class ConstituentPage(TypedDict):
    """Constituents, in the order of their names."""
    items: list[Constituent]
    next: NotRequired[str]


class Constituent(TypedDict):
    """An organisation that this agency warns."""
    id: str
    name: str
    networks: NotRequired[str]
    asns: NotRequired[str]
    domains: NotRequired[str]
    sector: NotRequired[str]
    contact: NotRequired[str]
    language: NotRequired[str]
    mailed: NotRequired[str]
    mail_failed: bool


class ConstituentChanged(TypedDict):
    """The change is on disk."""
    name: str


class DisownedHostPage(TypedDict):
    """The answers that wait at this node."""
    items: list[DisownedHost]
    total: int


class DisownedHostDecided(TypedDict):
    """The answer waits no longer."""
    id: str


class Flaw(TypedDict):
    """Whether a vulnerability is exploited, and what cures it."""
    cve: str
    exploited: NotRequired[str]
    sources: list[FlawSource]
    more: bool


class ConstituentAlertPage(TypedDict):
    """The alerts that are in force, the newest first."""
    items: list[ConstituentAlert]
    off: NotRequired[str]


class ConstituentAlertSent(TypedDict):
    """The alert is on disk."""
    id: str
    mail: str
    off: NotRequired[str]
    tlp: Literal["TLP:CLEAR", "TLP:GREEN", "TLP:AMBER", "TLP:AMBER+STRICT"]
    until: str


class WaveTotals(TypedDict):
    """A wave in this agency's groups."""
    problem: NotRequired[str]
    groups: list[GroupTotals]


class WaveTotalsPublished(TypedDict):
    """What has left."""
    id: str
    problem: NotRequired[str]
    tlp: Literal["TLP:CLEAR", "TLP:GREEN", "TLP:AMBER", "TLP:AMBER+STRICT"]
    scan: str
    organisations_least: NotRequired[int]
    organisations_most: NotRequired[int]
    earlier_least: NotRequired[int]
    earlier_most: NotRequired[int]
    fixed_least: NotRequired[int]
    fixed_most: NotRequired[int]
    hosts_least: NotRequired[int]
    hosts_most: NotRequired[int]


class IncidentPage(TypedDict):
    """Incidents, the newest first."""
    items: list[IncidentSummary]
    next: NotRequired[str]


class Incident(TypedDict):
    """A case with a constituent and deadlines."""
    name: str
    state: str
    tlp: Literal["TLP:CLEAR", "TLP:GREEN", "TLP:AMBER", "TLP:AMBER+STRICT"]
    constituent: NotRequired[str]
    sector: NotRequired[str]
    kind: Literal["significant", "incident", "threat", "near-miss"]
    type: NotRequired[str]
    cause: NotRequired[Literal["system-failures", "natural-phenomena", "human-errors", "malicious-actions", "third-party-failures"]]
    abroad: str
    countries: NotRequired[str]
    deadlines: NotRequired[str]
    aware: str
    opened: str
    duties: list[IncidentDuty]
    steps: list[IncidentStep]


class IncidentClosed(TypedDict):
    """The incident is closed."""
    name: str
    owed: NotRequired[list[str]]


class CasePreview(TypedDict):
    """What an export would have."""
    items: list[CaseItem]
    count: int
    left_out: int
    mark: str
    tlp: NotRequired[Literal["TLP:CLEAR", "TLP:GREEN", "TLP:AMBER", "TLP:AMBER+STRICT"]]
    after: int


class CaseExport(TypedDict):
    """A case with a signed index."""
    archive: str
    file: str
    count: int
    left_out: int
    mark: str
    tlp: NotRequired[Literal["TLP:CLEAR", "TLP:GREEN", "TLP:AMBER", "TLP:AMBER+STRICT"]]


class Status(TypedDict):
    """This node, as far as this token may know it."""
    agency: str
    version: str
    time: str
    partners: int
    partners_linked: int
    matters_open: int
    matters_urgent: int
    matters_due: int
    token: str
    rights: list[str]
    tlp_max: Literal["TLP:CLEAR", "TLP:GREEN", "TLP:AMBER", "TLP:AMBER+STRICT"]


class MatterPage(TypedDict):
    """Open matters, the most pressing first."""
    items: list[Matter]
    next: NotRequired[str]


class Matter(TypedDict):
    """Something that needs a person at this agency."""
    id: str
    kind: str
    cause_id: NotRequired[str]
    values: list[str]
    cause: str
    subject: str
    subject_id: NotRequired[str]
    acts: list[str]
    agency: NotRequired[str]
    text: NotRequired[str]
    tlp: Literal["TLP:CLEAR", "TLP:GREEN", "TLP:AMBER", "TLP:AMBER+STRICT"]
    urgent: bool
    due: bool
    since: NotRequired[str]
    deadline: NotRequired[str]
    acknowledged: NotRequired[str]
    acknowledged_by: NotRequired[str]
    note: NotRequired[str]


class Acknowledged(TypedDict):
    """The acknowledgement is on disk."""
    id: str
    acknowledged: NotRequired[str]


class NewsPage(TypedDict):
    """What this token has not marked as read, newest first."""
    items: list[News]
    incomplete: bool


class NewsRead(TypedDict):
    """They are no longer listed for this token. People still see them."""
    read: int


class PartnerPage(TypedDict):
    """All partners."""
    items: list[Partner]


class GroupPage(TypedDict):
    """The groups that this token may see."""
    items: list[Group]


class GroupDetails(TypedDict):
    """A group with its members."""
    name: str
    id: str
    state: str
    tlp_max: str
    purpose: NotRequired[str]
    starts: NotRequired[str]
    ends: NotRequired[str]
    hidden: bool
    admins: list[str]
    members: list[GroupMember]


class ContactPage(TypedDict):
    """Those who claim the value, the narrowest claim first."""
    items: list[Contact]
    understood: bool
    overlap: bool


class Lookup(TypedDict):
    """What this node knows about one value."""
    value: str
    kind: NotRequired[str]
    verdict: Literal["none", "context", "harmless", "detect", "block"]
    score: int
    reasons: list[str]
    detail: NotRequired[str]
    never_block: NotRequired[str]
    objects: int
    authors: list[str]
    dossiers: list[Lead]
    matches: list[Match]
    matches_incomplete: NotRequired[bool]
    findings: NotRequired[list[LookupFinding]]
    constituents: NotRequired[list[LookupConstituent]]
    cases: NotRequired[list[LookupRecord]]
    tags: NotRequired[list[Tag]]
    facts_incomplete: NotRequired[bool]


class AskedValue(TypedDict):
    """What the members say about one value."""
    value: str
    yes: list[str]
    no: int


class AskedMember(TypedDict):
    """One member of the group."""
    agency: str
    result: str
    complete: bool
    tlp: NotRequired[Literal["TLP:CLEAR", "TLP:GREEN", "TLP:AMBER", "TLP:AMBER+STRICT"]]


class Unanswered(TypedDict):
    """Values about which a member has said neither yes nor no."""
    agency: str
    first: int
    count: int
    reason: str


class StoredObject(TypedDict):
    """The current version of one agency's object."""
    id: str
    type: str
    title: str
    author: str
    tlp: Literal["TLP:CLEAR", "TLP:GREEN", "TLP:AMBER", "TLP:AMBER+STRICT"]
    arrived: str
    via: NotRequired[str]
    conditions: NotRequired[dict[str, Any]]
    verdict: NotRequired[str]
    sightings: NotRequired[SightingCounts]
    problem: NotRequired[str]
    stix: NotRequired[dict[str, Any]]


class DossierSubject(TypedDict):
    """A report, MISP event, actor, campaign, malware or technique."""
    id: str
    type: str
    category: str
    title: str
    author: str
    tlp: Literal["TLP:CLEAR", "TLP:GREEN", "TLP:AMBER", "TLP:AMBER+STRICT"]
    arrived: str
    date: NotRequired[str]
    indicators: int
    revoked: bool


class DossierHead(TypedDict):
    """One agency's object about the dossier's subject."""
    id: str
    type: str
    title: str
    author: str
    tlp: Literal["TLP:CLEAR", "TLP:GREEN", "TLP:AMBER", "TLP:AMBER+STRICT"]
    modified: NotRequired[str]
    revoked: bool
    text: NotRequired[str]


class DossierPart(TypedDict):
    """What the subject lists or is related to, merged across agencies."""
    section: str
    id: NotRequired[str]
    type: str
    title: str
    tlp: Literal["TLP:CLEAR", "TLP:GREEN", "TLP:AMBER", "TLP:AMBER+STRICT"]
    value: NotRequired[str]
    kind: NotRequired[str]
    verdict: NotRequired[str]
    code: NotRequired[str]
    text: NotRequired[str]
    revoked: NotRequired[bool]
    authors: list[str]


class DossierRelationship(TypedDict):
    """A relationship between two parts."""
    source: int
    verb: str
    target: int
    authors: list[str]


class Addressee(TypedDict):
    """An agency that a publication goes to."""
    agency: str
    nodes: int
    guest: NotRequired[bool]
    away: NotRequired[str]


class Forecast(TypedDict):
    """What would happen at one agency. One that is no recipient is listed if it would get a recall."""
    agency: str
    goes: int
    goes_named: list[str]
    replaced: int
    replaced_named: list[str]
    recalled: int
    recalled_named: list[str]
    refused: int
    refused_named: list[str]
    passed_over: int
    passed_over_named: list[str]
    known: int
    known_named: list[str]


class PublishedEntry(TypedDict):
    """What became of one entry of the input."""
    id: NotRequired[str]
    type: NotRequired[str]
    value: NotRequired[str]
    line: int
    state: str
    rule: NotRequired[str]
    reason: NotRequired[str]


class Omission(TypedDict):
    """Entries of the input that became no object."""
    reason: str
    count: int


class Publication(TypedDict):
    """What was published in one go."""
    id: str
    title: NotRequired[str]
    author: str
    own: bool
    by: NotRequired[str]
    tlp: Literal["TLP:CLEAR", "TLP:GREEN", "TLP:AMBER", "TLP:AMBER+STRICT"]
    time: NotRequired[str]
    recalled: NotRequired[str]
    group: NotRequired[str]
    to: list[str]
    to_all: bool
    report: NotRequired[str]
    objects: int


class PublicationRecipient(TypedDict):
    """An agency that has an own publication, or had it."""
    agency: str
    state: str
    arrival: NotRequired[str]
    received: bool
    seen: bool
    linked: bool
    through: NotRequired[str]


class PublicationObject(TypedDict):
    """An object of a publication."""
    id: str
    type: str
    title: str
    tlp: Literal["TLP:CLEAR", "TLP:GREEN", "TLP:AMBER", "TLP:AMBER+STRICT"]


class ObjectRecipient(TypedDict):
    """Whether one partner has an object."""
    agency: str
    sent: str
    arrival: NotRequired[str]
    received: bool
    seen: NotRequired[str]
    sightings: int
    linked: bool
    may: bool
    rule: str


class Receipt(TypedDict):
    """One recipient's answer to a recall."""
    agency: str
    state: str
    withdrawn: NotRequired[str]
    erased: NotRequired[str]
    through: NotRequired[str]


class CorrectionRecipient(TypedDict):
    """An agency that had the wrong version."""
    agency: str
    gets: str
    note: NotRequired[str]


class Comment(TypedDict):
    """What one agency said to another about an object."""
    id: str
    about: str
    agency: str
    own: bool
    to: NotRequired[str]
    kind: str
    text: str
    value: NotRequired[str]
    accepted: bool
    replies_to: NotRequired[str]
    readers: NotRequired[str]
    tlp: Literal["TLP:CLEAR", "TLP:GREEN", "TLP:AMBER", "TLP:AMBER+STRICT"]
    time: str


class Objection(TypedDict):
    """A reader says that an object is wrong, or proposes a further value."""
    id: str
    kind: str
    state: str
    about: str
    author: str
    publication: NotRequired[str]
    agency: str
    own: bool
    former_member: bool
    claims: NotRequired[str]
    text: NotRequired[str]
    value: NotRequired[str]
    harmless: NotRequired[str]
    comment: NotRequired[str]
    effect: NotRequired[str]
    answer: NotRequired[str]
    tlp: Literal["TLP:CLEAR", "TLP:GREEN", "TLP:AMBER", "TLP:AMBER+STRICT"]
    time: str


class Declined(TypedDict):
    """One objection that was declined."""
    id: str
    agency: str
    untold: NotRequired[str]


class Topic(TypedDict):
    """A thread of a group that is about no object."""
    id: str
    title: str
    agency: str
    tlp: Literal["TLP:CLEAR", "TLP:GREEN", "TLP:AMBER", "TLP:AMBER+STRICT"]
    replies: int
    unread: int
    time: str
    last: str


class PostExclusion(TypedDict):
    """A member that does not get a post."""
    agency: str
    rule: str
    reason: str


class Post(TypedDict):
    """What one member has written in a topic."""
    id: str
    agency: str
    text: str
    files: list[str]
    time: str


class Tag(TypedDict):
    """A private tag."""
    tag: str
    subject: str
    by: str
    time: str
    tlp: Literal["TLP:CLEAR", "TLP:GREEN", "TLP:AMBER", "TLP:AMBER+STRICT"]


class Notification(TypedDict):
    """Findings that were sent together."""
    id: str
    agency: str
    own: bool
    group: NotRequired[str]
    text: NotRequired[str]
    types: list[str]
    tlp: Literal["TLP:CLEAR", "TLP:GREEN", "TLP:AMBER", "TLP:AMBER+STRICT"]
    time: str
    until: NotRequired[str]
    rows: int
    handled: int
    not_ours: int
    open: int


class MemberShare(TypedDict):
    """One member's part of a report."""
    agency: str
    sent: int
    repeated: int
    refused: int
    why: NotRequired[str]
    earlier_release: bool


class NotifiedMember(TypedDict):
    """What one member has done."""
    agency: str
    sent: int
    received: int
    handled: int
    not_ours: int
    silent: int
    earlier_release: bool


class Finding(TypedDict):
    """A host, name or account that is affected. Never block it."""
    id: str
    notification: str
    sender: NotRequired[str]
    to: str
    tlp: Literal["TLP:CLEAR", "TLP:GREEN", "TLP:AMBER", "TLP:AMBER+STRICT"]
    state: str
    seen: str
    received: str
    taxonomy: str
    type: str
    address: NotRequired[str]
    port: NotRequired[int]
    name: NotRequired[str]
    account: NotRequired[str]
    asn: NotRequired[int]
    country: NotRequired[str]
    columns: list[FindingColumn]


class AffectedHost(TypedDict):
    """A host with one of its problems. Never block it."""
    host: str
    problem: NotRequired[str]
    type: str
    port: NotRequired[int]
    state: str
    since: str
    seen: str
    notification: str
    constituent: NotRequired[str]
    sector: NotRequired[str]


class WaveDay(TypedDict):
    """One day of a wave."""
    day: str
    hosts: NotRequired[int]


class WaveSector(TypedDict):
    """The hosts of one sector."""
    sector: NotRequired[str]
    constituents: bool
    hosts: int
    open: int
    back_again: int
    fixed: int
    no_longer_seen: int
    not_ours: int
    last_scan: NotRequired[int]
    earlier: NotRequired[int]
    organisations: NotRequired[int]
    organisations_last_scan: NotRequired[int]
    organisations_earlier: NotRequired[int]
    organisations_no_longer_seen: NotRequired[int]
    organisations_fixed: NotRequired[int]


class WaveProblem(TypedDict):
    """The hosts with one problem."""
    problem: NotRequired[str]
    type: str
    port: NotRequired[int]
    hosts: int
    open: int
    back_again: int
    fixed: int
    no_longer_seen: int
    not_ours: int
    last_scan: NotRequired[int]
    earlier: NotRequired[int]


class DisownedHost(TypedDict):
    """A host that a constituent calls not theirs."""
    id: str
    constituent: str
    host: str
    since: str


class FlawSource(TypedDict):
    """What one list or advisory says of a vulnerability."""
    agency: str
    id: str
    tlp: Literal["TLP:CLEAR", "TLP:GREEN", "TLP:AMBER", "TLP:AMBER+STRICT"]
    title: NotRequired[str]
    exploited: NotRequired[str]
    patched: NotRequired[str]
    fix: NotRequired[str]
    url: NotRequired[str]
    patch: bool


class ConstituentAlert(TypedDict):
    """An alert to constituents, and the fate of its mail."""
    id: str
    title: str
    to: str
    tlp: Literal["TLP:CLEAR", "TLP:GREEN", "TLP:AMBER", "TLP:AMBER+STRICT"]
    urgent: bool
    sent: str
    until: str
    counted: bool
    constituents: int
    mailed: int
    failed: int
    waiting: int
    without_contact: int
    opened: int


class GroupTotals(TypedDict):
    """The sum of a group's totals. An organisation that two members serve counts twice."""
    group: str
    tlp: Literal["TLP:CLEAR", "TLP:GREEN", "TLP:AMBER", "TLP:AMBER+STRICT"]
    silent: int
    organisations_least: NotRequired[int]
    organisations_most: NotRequired[int]
    earlier_least: NotRequired[int]
    earlier_most: NotRequired[int]
    fixed_least: NotRequired[int]
    fixed_most: NotRequired[int]
    hosts_least: NotRequired[int]
    hosts_most: NotRequired[int]
    members: list[MemberTotals]


class IncidentSummary(TypedDict):
    """An incident, and what is due next."""
    name: str
    state: str
    tlp: Literal["TLP:CLEAR", "TLP:GREEN", "TLP:AMBER", "TLP:AMBER+STRICT"]
    constituent: str
    opened: str
    step: NotRequired[str]
    due: NotRequired[str]
    ours: bool


class IncidentDuty(TypedDict):
    """Who owes a step by when."""
    step: str
    ours: bool
    state: str
    due: NotRequired[str]
    at_once: bool
    done: NotRequired[str]


class IncidentStep(TypedDict):
    """One step that was entered."""
    step: str
    at: str
    entered: str
    revised: bool
    recalled: bool
    text: NotRequired[str]


class CaseItem(TypedDict):
    """One thing that an export can have."""
    key: str
    kind: str
    depth: int
    title: NotRequired[str]
    text: NotRequired[str]
    tlp: NotRequired[Literal["TLP:CLEAR", "TLP:GREEN", "TLP:AMBER", "TLP:AMBER+STRICT"]]
    goes: bool
    reason: NotRequired[str]
    number: NotRequired[str]
    unread: bool


class News(TypedDict):
    """A partner's reaction: an answer, a comment, a false positive or a decision."""
    id: str
    kind: str
    agency: str
    about: NotRequired[str]
    request: NotRequired[str]
    comment: NotRequired[str]
    title: NotRequired[str]
    text: NotRequired[str]
    value: NotRequired[str]
    tlp: Literal["TLP:CLEAR", "TLP:GREEN", "TLP:AMBER", "TLP:AMBER+STRICT"]
    time: str


class Partner(TypedDict):
    """An agency that is trusted here."""
    agency: str
    linked: bool
    guest: NotRequired[bool]


class Group(TypedDict):
    """A group of agencies."""
    name: str
    id: str
    state: str
    tlp_max: str
    membership: str


class GroupMember(TypedDict):
    """A present or former member."""
    agency: str
    state: str
    since: NotRequired[str]
    removed: NotRequired[str]


class Contact(TypedDict):
    """A member of a group that says it is responsible. Nobody has checked that."""
    agency: str
    claim: str
    group: str
    team: NotRequired[str]
    country: NotRequired[str]
    email: NotRequired[str]
    phone: NotRequired[str]
    signed: NotRequired[str]


class Lead(TypedDict):
    """A report, actor, campaign or malware that a value belongs to."""
    id: str
    type: str
    title: str


class Match(TypedDict):
    """Another reported value that the given one contains, such as a domain above a link's host."""
    value: str
    kind: str
    verdict: Literal["none", "context", "harmless", "detect", "block"]
    score: int
    objects: int
    authors: list[str]


class LookupFinding(TypedDict):
    """A problem of the host, name or account. It is a victim, and not to be blocked for that."""
    type: str
    problem: NotRequired[str]
    port: NotRequired[int]
    state: str
    seen: str
    agency: str
    to: str
    notification: str
    tlp: Literal["TLP:CLEAR", "TLP:GREEN", "TLP:AMBER", "TLP:AMBER+STRICT"]


class LookupConstituent(TypedDict):
    """The constituent with the narrowest claim on the value."""
    name: str
    sector: NotRequired[str]
    contact: NotRequired[str]


class LookupRecord(TypedDict):
    """An own record of a case that has the value."""
    case: str
    id: str
    title: NotRequired[str]
    tlp: Literal["TLP:CLEAR", "TLP:GREEN", "TLP:AMBER", "TLP:AMBER+STRICT"]


class SightingCounts(TypedDict):
    """What the object's readers have reported."""
    seen: int
    false_positive: int
    expired: int
    agencies: int


class FindingColumn(TypedDict):
    """A further cell of a row."""
    name: str
    value: str


class MemberTotals(TypedDict):
    """One member's totals of a wave. Counts from 1 to 4 are not told apart."""
    agency: str
    own: bool
    figures: bool
    id: NotRequired[str]
    scan: NotRequired[str]
    counted: NotRequired[str]
    organisations_least: NotRequired[int]
    organisations_most: NotRequired[int]
    earlier_least: NotRequired[int]
    earlier_most: NotRequired[int]
    fixed_least: NotRequired[int]
    fixed_most: NotRequired[int]
    hosts_least: NotRequired[int]
    hosts_most: NotRequired[int]


class Client(Connection):
    """A node, as one token may use it."""

    def look_up(self, *, values: list[str], ask: str | None = None) -> LookupPage:
        """Look up as many as 1,000 values. Gives each value's verdict, score and reasons. An address in a reported network has
        that network's verdict, and a name or URL that of a reported domain above it. Findings, the constituent, cases and tags
        come with their rights, and change no verdict."""
        answer: LookupPage = self._call("POST", "/lookups", "", {}, {"values": values, "ask": ask}, {})
        return answer

    def get_question(self, id: str) -> Question:
        """Get a community's answers to a look-up. Only the token that has asked gets them. Call it until `waiting` is false. To
        ask a member for more, send a request."""
        answer: Question = self._call("GET", "/questions/{}", id, {}, None, {})
        return answer

    def search(self, *, value: str) -> ObjectPage:
        """Find the objects that have a value. Lists at most 200. The value stands in the body, and so in no proxy's log."""
        answer: ObjectPage = self._call("POST", "/searches", "", {}, {"value": value}, {})
        return answer

    def list_objects(self, *, words: str | None = None, filter: str | None = None, cursor: str | None = None,
            limit: int | None = None) -> ObjectPage:
        """List objects, by words or a filter. To keep a copy current, follow `/feed`: it also tells of recalls."""
        answer: ObjectPage = self._call("GET", "/objects", "", {"words": words, "filter": filter, "cursor": cursor,
            "limit": limit}, None, {})
        return answer

    def iter_objects(self, *, words: str | None = None, filter: str | None = None,
            limit: int | None = None) -> Iterator[StoredObject]:
        """The items of all pages of list_objects."""
        return self._items("/objects", "", {"words": words, "filter": filter, "limit": limit}, {})

    def get_object(self, id: str) -> ObjectPage:
        """Get an object by its id. Has one item for each agency that has published this id."""
        answer: ObjectPage = self._call("GET", "/objects/{}", id, {}, None, {})
        return answer

    def list_dossiers(self, *, words: str | None = None, category: str | None = None, cursor: str | None = None,
            limit: int | None = None) -> DossierPage:
        """Find reports, actors, campaigns and malware."""
        answer: DossierPage = self._call("GET", "/dossiers", "", {"words": words, "category": category, "cursor": cursor,
            "limit": limit}, None, {})
        return answer

    def iter_dossiers(self, *, words: str | None = None, category: str | None = None,
            limit: int | None = None) -> Iterator[DossierSubject]:
        """The items of all pages of list_dossiers."""
        return self._items("/dossiers", "", {"words": words, "category": category, "limit": limit}, {})

    def get_dossier(self, id: str) -> Dossier:
        """Get all about one subject."""
        answer: Dossier = self._call("GET", "/dossiers/{}", id, {}, None, {})
        return answer

    def publish(self, *, values: list[str] | None = None, content: str | None = None, content_base64: str | None = None,
            encoding: str | None = None, unread: bool | None = None, drafts: bool | None = None, name: str | None = None,
            columns: list[str] | None = None, rows: str | None = None, layout: str | None = None, dates: str | None = None,
            format: str | None = None, tlp: str | None = None, title: str | None = None, summary: str | None = None,
            source: str | None = None, to: list[str] | None = None, to_all: bool | None = None, pap: str | None = None,
            purposes: list[str] | None = None, legal_basis: str | None = None, retain_until: str | datetime | None = None,
            personal: bool | None = None, own_source: str | None = None, dry_run: bool | None = None,
            idempotency_key: str | None = None) -> Published:
        """Publish values or a file. Entries that are refused do not stop the others, so look at `refused`. If all are refused, or
        one part of a report, the answer is 422. A long list that stops midway gets `publish.midway`; the same request, also with
        the same Idempotency-Key, completes it."""
        answer: Published = self._call("POST", "/publications", "", {}, {"values": values, "content": content,
            "content_base64": content_base64, "encoding": encoding, "unread": unread, "drafts": drafts, "name": name,
            "columns": columns, "rows": rows, "layout": layout, "dates": dates, "format": format, "tlp": tlp, "title": title,
            "summary": summary, "source": source, "to": to, "to_all": to_all, "pap": pap, "purposes": purposes,
            "legal_basis": legal_basis, "retain_until": retain_until, "personal": personal, "own_source": own_source,
            "dry_run": dry_run}, {"Idempotency-Key": idempotency_key})
        return answer

    def list_publications(self, *, side: str | None = None, words: str | None = None, cursor: str | None = None,
            limit: int | None = None) -> PublicationPage:
        """List own or received publications."""
        answer: PublicationPage = self._call("GET", "/publications", "", {"side": side, "words": words, "cursor": cursor,
            "limit": limit}, None, {})
        return answer

    def iter_publications(self, *, side: str | None = None, words: str | None = None,
            limit: int | None = None) -> Iterator[Publication]:
        """The items of all pages of list_publications."""
        return self._items("/publications", "", {"side": side, "words": words, "limit": limit}, {})

    def get_publication(self, id: str, *, author: str | None = None) -> PublicationDetails:
        """See who has a publication, or has answered its recall."""
        answer: PublicationDetails = self._call("GET", "/publications/{}", id, {"author": author}, None, {})
        return answer

    def list_publication_objects(self, id: str, *, author: str | None = None, cursor: str | None = None,
            limit: int | None = None) -> PublicationObjectPage:
        """List the objects of a publication."""
        answer: PublicationObjectPage = self._call("GET", "/publications/{}/objects", id, {"author": author, "cursor": cursor,
            "limit": limit}, None, {})
        return answer

    def iter_publication_objects(self, id: str, *, author: str | None = None,
            limit: int | None = None) -> Iterator[PublicationObject]:
        """The items of all pages of list_publication_objects."""
        return self._items("/publications/{}/objects", id, {"author": author, "limit": limit}, {})

    def recall_publication(self, id: str, *, reason: str, dry_run: bool | None = None,
            idempotency_key: str | None = None) -> PublicationRecalled:
        """Recall a whole publication."""
        answer: PublicationRecalled = self._call("POST", "/publications/{}/recall", id, {}, {"reason": reason,
            "dry_run": dry_run}, {"Idempotency-Key": idempotency_key})
        return answer

    def get_object_recipients(self, id: str, *, author: str | None = None) -> ObjectRecipients:
        """See who has an object, or has answered its recall."""
        answer: ObjectRecipients = self._call("GET", "/objects/{}/recipients", id, {"author": author}, None, {})
        return answer

    def share_object(self, id: str, *, texts: bool | None = None, files: bool | None = None, alone: bool | None = None,
            unread: bool | None = None, to: list[str] | None = None, to_all: bool | None = None, pap: str | None = None,
            purposes: list[str] | None = None, legal_basis: str | None = None, retain_until: str | datetime | None = None,
            personal: bool | None = None, own_source: str | None = None, dry_run: bool | None = None, author: str | None = None,
            idempotency_key: str | None = None) -> Published:
        """Share an object that this agency keeps. Publishes it as the agency's own. The id `x-misp-event--UUID` stands for a
        whole event. Parts that MISP restricts are refused, and the others still go, so look at `refused`."""
        answer: Published = self._call("POST", "/objects/{}/share", id, {"author": author}, {"texts": texts, "files": files,
            "alone": alone, "unread": unread, "to": to, "to_all": to_all, "pap": pap, "purposes": purposes,
            "legal_basis": legal_basis, "retain_until": retain_until, "personal": personal, "own_source": own_source,
            "dry_run": dry_run}, {"Idempotency-Key": idempotency_key})
        return answer

    def recall_object(self, id: str, *, reason: str, dry_run: bool | None = None,
            idempotency_key: str | None = None) -> ObjectRecalled:
        """Recall one object. Recalls all its versions. A report's indicators stay: recall its publication to end them too."""
        answer: ObjectRecalled = self._call("POST", "/objects/{}/recall", id, {}, {"reason": reason, "dry_run": dry_run},
            {"Idempotency-Key": idempotency_key})
        return answer

    def correct_object(self, id: str, *, reason: str, changes: list[str] | None = None, content: str | None = None,
            tlp: str | None = None, modified: str | datetime | None = None, own_source: str | None = None,
            idempotency_key: str | None = None) -> Corrected:
        """Correct an own object. Everybody who has the wrong version is told."""
        answer: Corrected = self._call("POST", "/objects/{}/corrections", id, {}, {"reason": reason, "changes": changes,
            "content": content, "tlp": tlp, "modified": modified, "own_source": own_source}, {"Idempotency-Key": idempotency_key})
        return answer

    def list_alerts(self, *, cursor: str | None = None, limit: int | None = None) -> ObjectPage:
        """List alerts. Reading an alert here does not tell its author that a person has seen it."""
        answer: ObjectPage = self._call("GET", "/alerts", "", {"cursor": cursor, "limit": limit}, None, {})
        return answer

    def iter_alerts(self, *, limit: int | None = None) -> Iterator[StoredObject]:
        """The items of all pages of list_alerts."""
        return self._items("/alerts", "", {"limit": limit}, {})

    def send_alert(self, *, kind: str, text: str, tlp: str, about: str | None = None, no_person: bool | None = None,
            urgent: bool | None = None, valid_until: str | datetime | None = None, to: list[str] | None = None,
            to_all: bool | None = None, pap: str | None = None, purposes: list[str] | None = None, legal_basis: str | None = None,
            retain_until: str | datetime | None = None, personal: bool | None = None, own_source: str | None = None,
            dry_run: bool | None = None, idempotency_key: str | None = None) -> AlertSent:
        """Send an alert."""
        answer: AlertSent = self._call("POST", "/alerts", "", {}, {"kind": kind, "text": text, "tlp": tlp, "about": about,
            "no_person": no_person, "urgent": urgent, "valid_until": valid_until, "to": to, "to_all": to_all, "pap": pap,
            "purposes": purposes, "legal_basis": legal_basis, "retain_until": retain_until, "personal": personal,
            "own_source": own_source, "dry_run": dry_run}, {"Idempotency-Key": idempotency_key})
        return answer

    def report_sighting(self, id: str, *, kind: str | None = None, count: int | None = None, author: str | None = None,
            idempotency_key: str | None = None) -> Sighting:
        """Report a sighting or a false positive. It goes to the object's author, who must be among the token's recipients unless
        the object is a group's."""
        answer: Sighting = self._call("POST", "/objects/{}/sightings", id, {"author": author}, {"kind": kind, "count": count},
            {"Idempotency-Key": idempotency_key})
        return answer

    def list_comments(self, id: str, *, author: str | None = None) -> CommentPage:
        """List the comments on an object or request."""
        answer: CommentPage = self._call("GET", "/objects/{}/comments", id, {"author": author}, None, {})
        return answer

    def add_comment(self, id: str, *, text: str, value: str | None = None, disputes: bool | None = None,
            readers: bool | None = None, harmless: str | None = None, unblock: bool | None = None, own_source: str | None = None,
            author: str | None = None, idempotency_key: str | None = None, reason: str | None = None) -> CommentSent:
        """Comment on an object, or reply to a comment. It goes to one agency: the object's author, or that of the comment. With
        `readers` the author's node passes it on."""
        answer: CommentSent = self._call("POST", "/objects/{}/comments", id, {"author": author}, {"text": text, "value": value,
            "disputes": disputes, "readers": readers, "harmless": harmless, "unblock": unblock, "own_source": own_source},
            {"Idempotency-Key": idempotency_key, "Comity-Reason": reason})
        return answer

    def close_comments(self, id: str, *, idempotency_key: str | None = None) -> CommentsClosed:
        """Pass no further comment on an own publication on to its readers. It holds for every publication to a group that has
        this object, and cannot be undone."""
        answer: CommentsClosed = self._call("POST", "/objects/{}/comments/closing", id, {}, None,
            {"Idempotency-Key": idempotency_key})
        return answer

    def list_objections(self, *, about: str | None = None) -> ObjectionPage:
        """List objections and proposals. A comment with `disputes` or a `value`, and a sighting of the kind `false-positive`,
        make one."""
        answer: ObjectionPage = self._call("GET", "/objections", "", {"about": about}, None, {})
        return answer

    def accept_objection(self, id: str, *, proposals: bool | None = None, own_source: str | None = None,
            reason: str | None = None, idempotency_key: str | None = None) -> Acceptance:
        """Accept objections or proposals. It recalls the object, corrects its value, or publishes the proposed values. All who
        have the object must be among the token's recipients, unless it is a group's."""
        answer: Acceptance = self._call("POST", "/objections/{}/acceptance", id, {}, {"proposals": proposals,
            "own_source": own_source, "reason": reason}, {"Idempotency-Key": idempotency_key})
        return answer

    def decline_objection(self, id: str, *, proposals: bool | None = None, own_source: str | None = None, reason: str,
            idempotency_key: str | None = None) -> Declines:
        """Decline objections or proposals. The reason goes to the objector, who must be among the token's recipients unless the
        object is a group's."""
        answer: Declines = self._call("POST", "/objections/{}/refusal", id, {}, {"proposals": proposals, "own_source": own_source,
            "reason": reason}, {"Idempotency-Key": idempotency_key})
        return answer

    def list_requests(self, *, reason: str | None = None) -> InformationRequestPage:
        """List requests for information."""
        answer: InformationRequestPage = self._call("GET", "/requests", "", {}, None, {"Comity-Reason": reason})
        return answer

    def send_request(self, *, to: str, kind: str, about: str | None = None, text: str | None = None, urgency: str | None = None,
            deadline: str | datetime | None = None, tlp: str | None = None, purpose: str | None = None,
            legal_basis: str | None = None, own_source: str | None = None,
            idempotency_key: str | None = None) -> InformationRequestState:
        """Ask a partner for information."""
        answer: InformationRequestState = self._call("POST", "/requests", "", {}, {"to": to, "kind": kind, "about": about,
            "text": text, "urgency": urgency, "deadline": deadline, "tlp": tlp, "purpose": purpose, "legal_basis": legal_basis,
            "own_source": own_source}, {"Idempotency-Key": idempotency_key})
        return answer

    def get_request(self, id: str, *, reason: str | None = None) -> InformationRequest:
        """Get one request, with its answer. This does not tell the asker that a person has seen it."""
        answer: InformationRequest = self._call("GET", "/requests/{}", id, {}, None, {"Comity-Reason": reason})
        return answer

    def answer_request(self, id: str, *, text: str | None = None, objects: list[str] | None = None, no_record: bool | None = None,
            partly: bool | None = None, own_source: str | None = None,
            idempotency_key: str | None = None) -> InformationRequestState:
        """Answer a partner's request."""
        answer: InformationRequestState = self._call("POST", "/requests/{}/answer", id, {}, {"text": text, "objects": objects,
            "no_record": no_record, "partly": partly, "own_source": own_source}, {"Idempotency-Key": idempotency_key})
        return answer

    def refuse_request(self, id: str, *, reason: str, own_source: str | None = None,
            idempotency_key: str | None = None) -> InformationRequestState:
        """Refuse a partner's request."""
        answer: InformationRequestState = self._call("POST", "/requests/{}/refusal", id, {}, {"reason": reason,
            "own_source": own_source}, {"Idempotency-Key": idempotency_key})
        return answer

    def cancel_request(self, id: str, *, reason: str, own_source: str | None = None,
            idempotency_key: str | None = None) -> InformationRequestState:
        """Cancel an own request."""
        answer: InformationRequestState = self._call("POST", "/requests/{}/cancellation", id, {}, {"reason": reason,
            "own_source": own_source}, {"Idempotency-Key": idempotency_key})
        return answer

    def list_topics(self, name: str) -> TopicPage:
        """List a group's topics."""
        answer: TopicPage = self._call("GET", "/groups/{}/topics", name, {}, None, {})
        return answer

    def start_topic(self, name: str, *, title: str, tlp: str, text: str, files: list[str] | None = None,
            own_source: str | None = None, idempotency_key: str | None = None, reason: str | None = None) -> PostSent:
        """Start a topic. It goes to all members that the policy allows. A hidden group has no topics."""
        answer: PostSent = self._call("POST", "/groups/{}/topics", name, {}, {"title": title, "tlp": tlp, "text": text,
            "files": files, "own_source": own_source}, {"Idempotency-Key": idempotency_key, "Comity-Reason": reason})
        return answer

    def list_posts(self, id: str, *, author: str | None = None) -> PostPage:
        """Read a topic."""
        answer: PostPage = self._call("GET", "/topics/{}/posts", id, {"author": author}, None, {})
        return answer

    def add_post(self, id: str, *, text: str, files: list[str] | None = None, own_source: str | None = None,
            author: str | None = None, idempotency_key: str | None = None, reason: str | None = None) -> PostSent:
        """Reply in a topic. It goes to all members that the policy allows, under the topic's label."""
        answer: PostSent = self._call("POST", "/topics/{}/posts", id, {"author": author}, {"text": text, "files": files,
            "own_source": own_source}, {"Idempotency-Key": idempotency_key, "Comity-Reason": reason})
        return answer

    def add_tags(self, *, tags: list[str], subjects: list[str], idempotency_key: str | None = None,
            reason: str | None = None) -> TagsChanged:
        """Tag values and objects. A value needs no object. Without one, its tag is TLP:AMBER+STRICT, or as strict as the token
        reads."""
        answer: TagsChanged = self._call("POST", "/tags", "", {}, {"tags": tags, "subjects": subjects},
            {"Idempotency-Key": idempotency_key, "Comity-Reason": reason})
        return answer

    def find_tags(self, *, subject: str, reason: str | None = None) -> TagPage:
        """Get the tags of a value or an object. To find objects by a tag, list them with a filter such as `private = lockbit`."""
        answer: TagPage = self._call("POST", "/tags/searches", "", {}, {"subject": subject}, {"Comity-Reason": reason})
        return answer

    def remove_tags(self, *, tags: list[str], subjects: list[str], idempotency_key: str | None = None,
            reason: str | None = None) -> TagsChanged:
        """Remove tags. A name removes the tag whatever its value is."""
        answer: TagsChanged = self._call("POST", "/tags/removals", "", {}, {"tags": tags, "subjects": subjects},
            {"Idempotency-Key": idempotency_key, "Comity-Reason": reason})
        return answer

    def list_notifications(self, *, cursor: str | None = None, reason: str | None = None) -> NotificationPage:
        """List the notifications that were sent and received."""
        answer: NotificationPage = self._call("GET", "/notifications", "", {"cursor": cursor}, None, {"Comity-Reason": reason})
        return answer

    def iter_notifications(self, *, reason: str | None = None) -> Iterator[Notification]:
        """The items of all pages of list_notifications."""
        return self._items("/notifications", "", {}, {"Comity-Reason": reason})

    def send_notification(self, *, report: str, file_name: str | None = None, group: str, tlp: str | None = None,
            type: str | None = None, columns: list[str] | None = None, rows: str | None = None, layout: str | None = None,
            dates: str | None = None, zone: str | None = None, text: str | None = None, source: str | None = None,
            until: str | datetime | None = None, personal: bool | None = None, purpose: str | None = None,
            legal_basis: str | None = None, dry_run: bool | None = None, own_source: str | None = None,
            idempotency_key: str | None = None) -> NotificationSent:
        """Send each member of a group the rows of a report that are about its hosts. The node's routing table chooses the
        recipients. No member gets a row twice."""
        answer: NotificationSent = self._call("POST", "/notifications", "", {}, {"report": report, "file_name": file_name,
            "group": group, "tlp": tlp, "type": type, "columns": columns, "rows": rows, "layout": layout, "dates": dates,
            "zone": zone, "text": text, "source": source, "until": until, "personal": personal, "purpose": purpose,
            "legal_basis": legal_basis, "dry_run": dry_run, "own_source": own_source}, {"Idempotency-Key": idempotency_key})
        return answer

    def get_notification(self, id: str, *, author: str | None = None, reason: str | None = None) -> NotificationStatus:
        """Get one notification, with what each member has done."""
        answer: NotificationStatus = self._call("GET", "/notifications/{}", id, {"author": author}, None,
            {"Comity-Reason": reason})
        return answer

    def mark_findings(self, id: str, *, mark: str, rows: list[str] | None = None, about: str | None = None,
            search: str | None = None, type: str | None = None, state: str | None = None, since: str | datetime | None = None,
            author: str | None = None, idempotency_key: str | None = None, reason: str | None = None) -> Marked:
        """Tell the sender that rows are handled, not ours, or open again."""
        answer: Marked = self._call("POST", "/notifications/{}/marks", id, {"author": author}, {"mark": mark, "rows": rows,
            "about": about, "search": search, "type": type, "state": state, "since": since}, {"Idempotency-Key": idempotency_key,
            "Comity-Reason": reason})
        return answer

    def list_findings(self, *, notification: str | None = None, sender: str | None = None, to: str | None = None,
            about: str | None = None, search: str | None = None, type: str | None = None, state: str | None = None,
            since: str | datetime | None = None, cursor: str | None = None, limit: int | None = None,
            reason: str | None = None) -> FindingPage:
        """List or search findings. A constituent's token needs no rights for it, and gets the rows about its own networks and
        domains. `/findings.csv`, beside this API, gives all pages as one table."""
        answer: FindingPage = self._call("GET", "/findings", "", {"notification": notification, "sender": sender, "to": to,
            "about": about, "search": search, "type": type, "state": state, "since": since, "cursor": cursor, "limit": limit},
            None, {"Comity-Reason": reason})
        return answer

    def iter_findings(self, *, notification: str | None = None, sender: str | None = None, to: str | None = None,
            about: str | None = None, search: str | None = None, type: str | None = None, state: str | None = None,
            since: str | datetime | None = None, limit: int | None = None, reason: str | None = None) -> Iterator[Finding]:
        """The items of all pages of list_findings."""
        return self._items("/findings", "", {"notification": notification, "sender": sender, "to": to, "about": about,
            "search": search, "type": type, "state": state, "since": since, "limit": limit}, {"Comity-Reason": reason})

    def list_affected_hosts(self, *, problem: str | None = None, constituent: str | None = None, state: str | None = None,
            cursor: str | None = None, limit: int | None = None, reason: str | None = None) -> AffectedHostPage:
        """List this agency's affected hosts, each problem once, with its state."""
        answer: AffectedHostPage = self._call("GET", "/findings/hosts", "", {"problem": problem, "constituent": constituent,
            "state": state, "cursor": cursor, "limit": limit}, None, {"Comity-Reason": reason})
        return answer

    def iter_affected_hosts(self, *, problem: str | None = None, constituent: str | None = None, state: str | None = None,
            limit: int | None = None, reason: str | None = None) -> Iterator[AffectedHost]:
        """The items of all pages of list_affected_hosts."""
        return self._items("/findings/hosts", "", {"problem": problem, "constituent": constituent, "state": state,
            "limit": limit}, {"Comity-Reason": reason})

    def get_wave(self, *, problem: str | None = None, reason: str | None = None) -> Wave:
        """Count the affected hosts by day, sector and problem."""
        answer: Wave = self._call("GET", "/findings/wave", "", {"problem": problem}, None, {"Comity-Reason": reason})
        return answer

    def list_constituents(self, *, search: str | None = None, cursor: str | None = None,
            limit: int | None = None) -> ConstituentPage:
        """List or search constituents."""
        answer: ConstituentPage = self._call("GET", "/constituents", "", {"search": search, "cursor": cursor, "limit": limit},
            None, {})
        return answer

    def iter_constituents(self, *, search: str | None = None, limit: int | None = None) -> Iterator[Constituent]:
        """The items of all pages of list_constituents."""
        return self._items("/constituents", "", {"search": search, "limit": limit}, {})

    def add_constituent(self, *, name: str, networks: str | None = None, asns: str | None = None, domains: str | None = None,
            sector: str | None = None, contact: str | None = None, language: str | None = None,
            idempotency_key: str | None = None) -> Constituent:
        """Add a constituent. A claim that another constituent has is refused."""
        answer: Constituent = self._call("POST", "/constituents", "", {}, {"name": name, "networks": networks, "asns": asns,
            "domains": domains, "sector": sector, "contact": contact, "language": language}, {"Idempotency-Key": idempotency_key})
        return answer

    def replace_constituent(self, id: str, *, networks: str | None = None, asns: str | None = None, domains: str | None = None,
            sector: str | None = None, contact: str | None = None, language: str | None = None,
            idempotency_key: str | None = None) -> Constituent:
        """Replace all but a constituent's name. Another contact ends its links."""
        answer: Constituent = self._call("POST", "/constituents/{}", id, {}, {"networks": networks, "asns": asns,
            "domains": domains, "sector": sector, "contact": contact, "language": language}, {"Idempotency-Key": idempotency_key})
        return answer

    def remove_constituent(self, id: str, *, idempotency_key: str | None = None) -> ConstituentChanged:
        """Remove a constituent."""
        answer: ConstituentChanged = self._call("POST", "/constituents/{}/removal", id, {}, None,
            {"Idempotency-Key": idempotency_key})
        return answer

    def end_constituent_links(self, id: str, *, idempotency_key: str | None = None) -> ConstituentChanged:
        """End all links that a constituent was given."""
        answer: ConstituentChanged = self._call("POST", "/constituents/{}/unlinking", id, {}, None,
            {"Idempotency-Key": idempotency_key})
        return answer

    def list_disowned_hosts(self, *, reason: str | None = None) -> DisownedHostPage:
        """List the hosts that constituents call not theirs. They wait at the node that serves the constituents' page."""
        answer: DisownedHostPage = self._call("GET", "/disowned-hosts", "", {}, None, {"Comity-Reason": reason})
        return answer

    def confirm_disowned_host(self, id: str, *, idempotency_key: str | None = None,
            reason: str | None = None) -> DisownedHostDecided:
        """Tell the senders that the host is not this agency's."""
        answer: DisownedHostDecided = self._call("POST", "/disowned-hosts/{}/confirmation", id, {}, None,
            {"Idempotency-Key": idempotency_key, "Comity-Reason": reason})
        return answer

    def reject_disowned_host(self, id: str, *, idempotency_key: str | None = None) -> DisownedHostDecided:
        """Show the host to the constituent again."""
        answer: DisownedHostDecided = self._call("POST", "/disowned-hosts/{}/rejection", id, {}, None,
            {"Idempotency-Key": idempotency_key})
        return answer

    def get_flaw(self, cve: str, *, reason: str | None = None) -> Flaw:
        """Get whether a vulnerability is exploited, and what cures it."""
        answer: Flaw = self._call("GET", "/flaws/{}", cve, {}, None, {"Comity-Reason": reason})
        return answer

    def list_constituent_alerts(self, *, reason: str | None = None) -> ConstituentAlertPage:
        """List the alerts to constituents, with who was mailed."""
        answer: ConstituentAlertPage = self._call("GET", "/constituent-alerts", "", {}, None, {"Comity-Reason": reason})
        return answer

    def send_constituent_alert(self, *, text: str, to: str | None = None, tlp: str | None = None,
            until: str | datetime | None = None, urgent: bool | None = None, corrects: str | None = None,
            own_source: str | None = None, idempotency_key: str | None = None) -> ConstituentAlertSent:
        """Write to constituents, on their page and by mail. The text is judged as if it left the agency."""
        answer: ConstituentAlertSent = self._call("POST", "/constituent-alerts", "", {}, {"text": text, "to": to, "tlp": tlp,
            "until": until, "urgent": urgent, "corrects": corrects, "own_source": own_source},
            {"Idempotency-Key": idempotency_key})
        return answer

    def get_wave_totals(self, *, problem: str | None = None, reason: str | None = None) -> WaveTotals:
        """Get the members' totals of a wave."""
        answer: WaveTotals = self._call("GET", "/wave-totals", "", {"problem": problem}, None, {"Comity-Reason": reason})
        return answer

    def publish_wave_totals(self, *, problem: str, group: str, tlp: str | None = None, idempotency_key: str | None = None,
            reason: str | None = None) -> WaveTotalsPublished:
        """Publish this agency's totals of a wave to a group. It also needs the right `findings`. The node renews them daily."""
        answer: WaveTotalsPublished = self._call("POST", "/wave-totals", "", {}, {"problem": problem, "group": group, "tlp": tlp},
            {"Idempotency-Key": idempotency_key, "Comity-Reason": reason})
        return answer

    def list_incidents(self, *, cursor: str | None = None, limit: int | None = None, reason: str | None = None) -> IncidentPage:
        """List incidents."""
        answer: IncidentPage = self._call("GET", "/incidents", "", {"cursor": cursor, "limit": limit}, None,
            {"Comity-Reason": reason})
        return answer

    def iter_incidents(self, *, limit: int | None = None, reason: str | None = None) -> Iterator[IncidentSummary]:
        """The items of all pages of list_incidents."""
        return self._items("/incidents", "", {"limit": limit}, {"Comity-Reason": reason})

    def report_incident(self, *, name: str, constituent: str | None = None, tlp: str | None = None, text: str | None = None,
            sector: str | None = None, kind: str | None = None, type: str | None = None, cause: str | None = None,
            abroad: str | None = None, deadlines: str | None = None, aware: str | datetime | None = None,
            idempotency_key: str | None = None) -> Incident:
        """Open an incident, or change its fields. A repeated call adds nothing. A portal changes neither the constituent nor the
        deadlines, and takes no country away."""
        answer: Incident = self._call("POST", "/incidents", "", {}, {"name": name, "constituent": constituent, "tlp": tlp,
            "text": text, "sector": sector, "kind": kind, "type": type, "cause": cause, "abroad": abroad, "deadlines": deadlines,
            "aware": aware}, {"Idempotency-Key": idempotency_key})
        return answer

    def get_incident(self, name: str, *, reason: str | None = None) -> Incident:
        """Read an incident with its deadlines."""
        answer: Incident = self._call("GET", "/incidents/{}", name, {}, None, {"Comity-Reason": reason})
        return answer

    def add_incident_step(self, name: str, *, step: str | None = None, at: str | datetime | None = None, text: str | None = None,
            values: list[str] | None = None, idempotency_key: str | None = None) -> Incident:
        """Add a report, a note or values. A repeated call adds nothing, and a revised step restarts no deadline. A portal cannot
        enter a step that the team owes."""
        answer: Incident = self._call("POST", "/incidents/{}/steps", name, {}, {"step": step, "at": at, "text": text,
            "values": values}, {"Idempotency-Key": idempotency_key})
        return answer

    def close_incident(self, name: str, *, idempotency_key: str | None = None) -> IncidentClosed:
        """Close an incident. A portal cannot while a step is owed."""
        answer: IncidentClosed = self._call("POST", "/incidents/{}/closure", name, {}, None, {"Idempotency-Key": idempotency_key})
        return answer

    def preview_case_export(self, *, case: str, include: list[str] | None = None, without: list[str] | None = None,
            earlier: bool | None = None, after: int | None = None, reason: str | None = None) -> CasePreview:
        """List what a case's export would have. It also needs the right `records`, and `own_records: yes` for the policy's exit
        `taxii`."""
        answer: CasePreview = self._call("POST", "/cases/previews", "", {}, {"case": case, "include": include, "without": without,
            "earlier": earlier, "after": after}, {"Comity-Reason": reason})
        return answer

    def export_case(self, *, case: str, include: list[str] | None = None, without: list[str] | None = None,
            earlier: bool | None = None, mark: str | None = None, language: str | None = None,
            reason: str | None = None) -> CaseExport:
        """Export a case. Witnesses, victims and minors, and all that names them, go only if `include` has them. The archive has
        up to 32 MiB."""
        answer: CaseExport = self._call("POST", "/cases/exports", "", {}, {"case": case, "include": include, "without": without,
            "earlier": earlier, "mark": mark, "language": language}, {"Comity-Reason": reason})
        return answer

    def get_status(self) -> Status:
        """See the node's health, and this token's rights."""
        answer: Status = self._call("GET", "/status", "", {}, None, {})
        return answer

    def list_matters(self, *, kind: str | None = None, cursor: str | None = None, limit: int | None = None) -> MatterPage:
        """List what needs a person."""
        answer: MatterPage = self._call("GET", "/matters", "", {"kind": kind, "cursor": cursor, "limit": limit}, None, {})
        return answer

    def iter_matters(self, *, kind: str | None = None, limit: int | None = None) -> Iterator[Matter]:
        """The items of all pages of list_matters."""
        return self._items("/matters", "", {"kind": kind, "limit": limit}, {})

    def get_matter(self, id: str) -> Matter:
        """Get one open matter."""
        answer: Matter = self._call("GET", "/matters/{}", id, {}, None, {})
        return answer

    def acknowledge_matter(self, id: str, *, note: str | None = None, idempotency_key: str | None = None) -> Acknowledged:
        """Note that somebody sees to a matter."""
        answer: Acknowledged = self._call("POST", "/matters/{}/acknowledgement", id, {}, {"note": note},
            {"Idempotency-Key": idempotency_key})
        return answer

    def list_news(self) -> NewsPage:
        """List partners' reactions."""
        answer: NewsPage = self._call("GET", "/news", "", {}, None, {})
        return answer

    def mark_news_read(self, *, ids: list[str], idempotency_key: str | None = None) -> NewsRead:
        """Mark news as read."""
        answer: NewsRead = self._call("POST", "/news/read", "", {}, {"ids": ids}, {"Idempotency-Key": idempotency_key})
        return answer

    def list_partners(self) -> PartnerPage:
        """List the partners."""
        answer: PartnerPage = self._call("GET", "/partners", "", {}, None, {})
        return answer

    def list_groups(self) -> GroupPage:
        """List the groups."""
        answer: GroupPage = self._call("GET", "/groups", "", {}, None, {})
        return answer

    def get_group(self, name: str) -> GroupDetails:
        """Get a group with its members."""
        answer: GroupDetails = self._call("GET", "/groups/{}", name, {}, None, {})
        return answer

    def find_contacts(self, *, value: str) -> ContactPage:
        """Find who is responsible for an address or a domain. As `comity who` does, from the profiles in this agency's groups."""
        answer: ContactPage = self._call("POST", "/contacts", "", {}, {"value": value}, {})
        return answer
