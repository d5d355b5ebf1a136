/* comity notify: tells each member of a group about the affected hosts in its own networks. */
#include "node/cmd/cli/command.h"
#include "node/cmd/cli/consent.h"
#include "node/cmd/cli/textfile.h"
#include "node/apps/victims/cmd/notify_verbs.h"
#include "node/apps/victims/cmd/routes.h"
#include "node/cmd/publish/audience.h"
#include "node/formats/reports/findings_file.h"
#include "node/formats/reports/route_file.h"

#define CHOOSING "rows, export, mark"

static const struct command_form forms[] = {
    {NULL, "FILE", "--to group:NAME [--dry-run]"},
    {"send", "FILE", "--to group:NAME [--dry-run]", notify_file},
    {"list", "", "", notify_list, .marks = FORM_LOOKS},
    {"status", "NOTIFICATION", "", notify_status, .marks = FORM_LOOKS, .means = "show"},
    {"rows", "[NOTIFICATION]", "[--about ENTRY] [--search TEXT] [--state STATE]", notify_rows, .marks = FORM_LOOKS,
     .means = "search"},
    {"export", "[NOTIFICATION]", "[--format csv|intelmq] [--out FILE]", notify_export, .marks = FORM_LOOKS},
    {"mark", "NOTIFICATION STATE [ROW...]", "[--about ENTRY]", notify_mark},
    {"hosts", "[PROBLEM]", "[--constituent NAME] [--state STATE]", notify_hosts, .marks = FORM_LOOKS},
    {"wave", "[PROBLEM]", "[--per day|sector|problem] [--csv] [--to group:NAME]", notify_wave, .marks = FORM_LOOKS},
    {"routes", "GROUP [MEMBER]", "", routes_list},
    {"review", "GROUP [MEMBER] [ENTRY...]", "[--accept CODE]", routes_review},
    {"load", "GROUP FILE...", "[--dry-run]", routes_load},
    {"unroute", "GROUP MEMBER [ENTRY...]", "", routes_unroute},
    {0},
};

static const struct command_option options[] = {
    {"to", "group:NAME", "the group whose routing table chooses the recipients; or self, for your constituents alone", "send"},
    {"to", "NAME", "the rows that went to this member", "rows, export"},
    {"to", "group:NAME", "publish this agency's totals to the group, and show all members'", "wave"},
    {"dry-run", NULL, "count each member's rows, and send nothing", "send"},
    {"dry-run", NULL, "show what would change", "load"},
    {"tlp", "LABEL", "the TLP label; TLP:AMBER by default, and never weaker than the file's own", "send"},
    {"valid-for", "SPAN", "how long the findings are kept; 30d by default", "send"},
    {"text", "TEXT", "your words to all recipients", "send"},
    {"source", "NAME", "a source that repeats: all that it gives on one day is one notification", "send"},
    {"again", NULL, "also send the rows that a member has had, and the hosts that it has disowned", "send"},
    {"out", "FILE", "where to write the rows that go nowhere; by default NAME.unsent.csv in the current folder", "send"},
    {"out", "FILE", "write to this file", "export"},
    {"type", "TYPE", "what is wrong, for rows that do not say it: infected-system, vulnerable-system ...", "send"},
    {"type", "TYPE", "the rows of this class or type, such as vulnerable or infected-system", CHOOSING},
    {"column", "NAME=KIND", "read a column as " FINDINGS_COLUMN_WORDS, "send"},
    {"column", "NAME=KIND", "read a column as " ROUTE_FILE_WORDS, "load"},
    {"rows", "KEY", "the key under which JSON has its list, such as data.items", "send, load"},
    {"layout", "NAME", "read by this layout of DIR/layouts, or by this file; by default by the one that fits the header", "send"},
    {"save-layout", "NAME", "save how the table is read, as a layout about victims", "send"},
    {"zone", "ZONE", "the zone of times that name none: UTC, +02:00 or Europe/Vienna", "send"},
    {"seen", "TIME", "when the rows without a time were seen", "send"},
    {"dates", "ORDER", "day-first or month-first: what 01/02/2031 means", "send"},
    ENCODING_OPTION("send, load"),
    {"member", "PATTERN", "the file to take out of an archive", "send"},
    {"max-size", "SIZE", "the most that a packed file may unpack to, such as 20M", "send"},
    {"personal", NULL, "also send rows with accounts, as personal data; needs --purpose and --legal-basis", "send"},
    {"purpose", "NAMES", "purposes, comma-separated", "send"},
    {"legal-basis", "TEXT", "the legal basis", "send"},
    {"exception", "GROUNDS", "send personal data without an agreement this once; the ledger records the grounds", "send"},
    OWN_SOURCE_OPTION("send"),
    {"about", "ENTRY", "the rows in this network, AS, domain or country: 192.0.2.0/24, AS64496, example.org, AT", CHOOSING},
    {"search", "TEXT", "the rows that have this text in any column", CHOOSING},
    {"state", "STATE", "the rows that are open, handled or not-ours", CHOOSING},
    {"state", "STATE", "the hosts that are open, back-again, fixed, no-longer-seen or not-ours", "hosts"},
    {"constituent", "NAME", "the hosts of this constituent", "hosts"},
    {"dry-run", NULL, "show the totals that would leave", "wave"},
    CONSENT_OPTION("wave"),
    {"tlp", "LABEL", "the TLP label of the totals; TLP:AMBER by default", "wave"},
    {"per", "WHAT", "only the table by day, sector or problem", "wave"},
    {"csv", NULL, "print that table as CSV; without --per, the one by day", "wave"},
    {"since", "TIME", "the rows that were seen since then", CHOOSING},
    {"before", "POSITION", "go on where an earlier list ended", "list"},
    {"from", "NAME", "the sender", "status, " CHOOSING},
    {"format", "FORMAT", "csv (the default), or intelmq for IntelMQ's events", "export"},
    {"reason", "TEXT", "the reason for the query, which the ledger records", "list, status, rows, export, hosts, wave"},
    {"accept", "CODE", "route by the claims that the review with this code has shown", "review"},
    {0},
};

static const struct example examples[] = {
    {"See how many hosts of a report each member would get", "notify scan.csv --to group:nightfall --dry-run"},
    {"Route a report to this agency's own constituents", "notify scan.csv --to self"},
    {"List the reported hosts that nobody has handled yet", "notify rows --state open"},
    {},
};

const struct command cmd_notify = {
    .name = "notify",
    .behind = "who",
    .examples = examples,
    .forms = forms,
    .summary = "tell each member about the affected hosts in its own networks",
    .details =
        "FILE is a report of Shadowserver, IntelMQ, n6 or others, or any table of affected hosts or accounts. Each member\n"
        "gets only its own rows, each row once, and nothing is blocked. `status` shows who has acted.\n"
        "Your routing table says who gets which hosts, and `routes` shows it. `review` fills it from the members' profiles.\n"
        "`load` replaces its entries from files: lines such as 192.0.2.0/24,NAME or AT,NAME, and RIRs' delegation files.\n"
        "A recipient reads its rows with `rows` or `export`. `mark` tells the sender that rows are handled or not-ours, or open\n"
        "again; without ROW or an option that chooses, it marks all.\n"
        "`hosts` shows each host and problem once, with its state. `wave` counts the hosts by day, sector and problem. PROBLEM is\n"
        "a CVE number, a malware's name, or a type such as infected-system. `wave` tells the last scan from earlier ones, counts\n"
        "organisations too, and adds the totals that the members of your groups have published.",
    .prints_json = true,
    .options = options,
    .options_of_verbs = true,
    .run = notify_file,
};
