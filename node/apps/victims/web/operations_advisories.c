/* The API's operations for exploited flaws, alerts to constituents, and the totals of a wave. */
#include "node/apps/victims/requests.h"
#include "node/web/api/api_table.h"

#define A_CVE    "CVE-2024-3400"
#define AN_ALERT "x-comity-alert--8e2e2d2b-17d4-4cbf-938f-98ee46b3cd3f"
#define A_WAVE   "x-comity-wave--8e2e2d2b-17d4-4cbf-938f-98ee46b3cd3f"

/* --- a flaw --- */

static const struct api_field flaw_in_fields[] = {TEXT("cve", "The CVE number.", A_CVE, IN_PATH), {0}};
PARAMETERS(flaw_in);

static const struct api_field source_fields[] = {
    TEXT("agency", "The agency or list that says so.", "kev"),
    TEXT("id", "Its object.", "vulnerability--8e2e2d2b-17d4-4cbf-938f-98ee46b3cd3f"),
    LABEL("The object's label."),
    TEXT("title", "The advisory's title, or the list's description.", "Command injection in a gateway", OPTIONAL),
    TIME("exploited", "Since when it is exploited.", OPTIONAL),
    TIME("patched", "Since when there is a patch.", OPTIONAL),
    TEXT("fix", "What to do.", "Update to 11.1.2-h3", OPTIONAL),
    TEXT("url", "Where to read more.", "https://vendor.example/advisory", OPTIONAL),
    FLAG("patch", "The vendor has a patch. Otherwise `fix` is a workaround or general advice."),
    {0},
};
SHAPE(source, "FlawSource", "What one list or advisory says of a vulnerability.");

static const struct api_field flaw_fields[] = {
    TEXT("cve", "The number.", A_CVE),
    TIME("exploited", "The earliest date of its sources.", OPTIONAL),
    RECORD("sources", "Those that call it exploited come first.", source, MANY),
    FLAG("more", "There are more than these."),
    {0},
};
SHAPE(flaw, "Flaw", "Whether a vulnerability is exploited, and what cures it.");

/* --- alerts --- */

#define OFF TEXT("off", "What this node lacks for a mail: `page` or `hook`.", "hook", OPTIONAL)

static const struct api_field alert_in_fields[] = {
    TEXT("text", "Plain text. Its first line is the title.", "Patch your gateways", .least = 1, .most = BULLETIN_TEXT_BYTES_MAX),
    TEXT("to", "`affected:PROBLEM`, `sector:NAME`, `sector:all` or `constituent:NAME`. Not with `corrects`.", "sector:all",
         OPTIONAL, .most = NAME_BYTES),
    LABEL("At most TLP:AMBER. Not with `corrects`.", OPTIONAL),
    TIME("until", "When it leaves their pages; in 30 days by default.", OPTIONAL, .engine = "until_ms"),
    FLAG("urgent", "The mail says so, and goes before others.", OPTIONAL),
    TEXT("corrects", "The alert that gets this text. Nobody is mailed again.", AN_ALERT, OPTIONAL, .most = NAME_BYTES),
    OWN_SOURCE(),
    {0},
};
SHAPE(alert_in, "ConstituentAlertInput", "The agency's own words to its constituents.");

static const struct api_field sent_fields[] = {
    TEXT("id", "The alert's id.", AN_ALERT),
    TEXT("mail", "What its mail has: `text` or `link`.", "link"),
    OFF,
    LABEL("Its label."),
    TIME("until", "When it ends."),
    {0},
};
SHAPE(sent, "ConstituentAlertSent", "The alert is on disk.");

static const struct api_field alert_fields[] = {
    TEXT("id", "The alert's id.", AN_ALERT),
    TEXT("title", "Its first line.", "Patch your gateways"),
    TEXT("to", "Its audience.", "sector:all"),
    LABEL("Its label."),
    FLAG("urgent", "It is urgent."),
    TIME("sent", "When it was written."),
    TIME("until", "When it ends."),
    FLAG("counted", "This node has begun to mail it. Otherwise the counts say nothing."),
    NUMBER("constituents", "Its audience when the mail began.", 89),
    NUMBER("mailed", "Those whose mails the relay has taken.", 87),
    NUMBER("failed", "Those with a refused mail, which is tried again.", 0),
    NUMBER("waiting", "Those whose mail is still to go.", 0),
    NUMBER("without_contact", "Those without a contact.", 2),
    NUMBER("opened", "Those whose page was opened with the alert on it.", 40),
    {0},
};
SHAPE(alert, "ConstituentAlert", "An alert to constituents, and the fate of its mail.");

static const struct api_field alerts_fields[] = {ITEMS(alert, .engine = "alerts"), OFF, {0}};
SHAPE(alerts, "ConstituentAlertPage", "The alerts that are in force, the newest first.");

/* --- totals --- */

#define FIGURE(name, about)                                                                                                        \
    NUMBER(name "_least", "At least so many " about, 1, OPTIONAL), NUMBER(name "_most", "At most so many.", 4, OPTIONAL)
#define FIGURES                                                                                                                    \
    FIGURE("organisations", "organisations have an open host in the last scan."),                                                  \
        FIGURE("earlier", "have one only in an earlier scan."), FIGURE("fixed", "have fixed all their hosts."),                    \
        FIGURE("hosts", "hosts are open in the last scan.")
#define PROBLEM(...) TEXT("problem", "A CVE number, a malware's name, or a type.", A_CVE, __VA_ARGS__)

static const struct api_field member_fields[] = {
    TEXT("agency", "The member.", AN_AGENCY),
    FLAG("own", "It is this agency."),
    FLAG("figures", "It has published totals. A member without them is not zero."),
    TEXT("id", "Their object.", A_WAVE, OPTIONAL),
    TIME("scan", "The day of its last scan.", OPTIONAL),
    TIME("counted", "When it counted.", OPTIONAL),
    FIGURES,
    {0},
};
SHAPE(member, "MemberTotals", "One member's totals of a wave. Counts from 1 to 4 are not told apart.");

static const struct api_field group_fields[] = {
    TEXT("group", "The group.", "teams"),
    LABEL("The strictest label of its figures."),
    NUMBER("silent", "The members without figures.", 1),
    FIGURES,
    RECORD("members", "All members.", member, MANY),
    {0},
};
SHAPE(group, "GroupTotals", "The sum of a group's totals. An organisation that two members serve counts twice.");

static const struct api_field totals_in_fields[] = {PROBLEM(IN_QUERY, .least = 1, .most = NAME_BYTES), {0}};
PARAMETERS(totals_in);

static const struct api_field totals_fields[] = {
    PROBLEM(OPTIONAL), RECORD("groups", "Those in which a member has published totals.", group, MANY), {0}};
SHAPE(totals, "WaveTotals", "A wave in this agency's groups.");

static const struct api_field tell_in_fields[] = {
    PROBLEM(.least = 1, .most = NAME_BYTES),
    TEXT("group", "The group that gets them.", "teams", .least = 1, .most = NAME_BYTES),
    LABEL("TLP:AMBER by default.", OPTIONAL),
    {0},
};
SHAPE(tell_in, "WaveTotalsInput", "Which totals to publish.");

static const struct api_field told_fields[] = {
    TEXT("id", "Their object.", A_WAVE),       PROBLEM(OPTIONAL), LABEL("Its label."),
    TIME("scan", "The day of the last scan."), FIGURES,           {0},
};
SHAPE(told, "WaveTotalsPublished", "What has left.");

static const struct api_operation operations[] = {
    {"get_flaw", "GET", "/flaws/{cve}", "Get whether a vulnerability is exploited, and what cures it", .reasoned = true,
     .in = &flaw_in, .out = &flaw, .request = "notify flaw"},
    {"list_constituent_alerts", "GET", "/constituent-alerts", "List the alerts to constituents, with who was mailed",
     .right = RIGHT_ADVISE, .reasoned = true, .out = &alerts, .request = "constituent alerts"},
    {"send_constituent_alert", "POST", "/constituent-alerts", "Write to constituents, on their page and by mail",
     "The text is judged as if it left the agency.", .right = RIGHT_ADVISE, .writes = true, .in = &alert_in, .out = &sent,
     .example = "{\"text\":\"Patch your gateways\",\"to\":\"sector:all\",\"tlp\":\"TLP:GREEN\"}", .request = "constituent alert"},
    {"get_wave_totals", "GET", "/wave-totals", "Get the members' totals of a wave", .reasoned = true, .in = &totals_in,
     .out = &totals, .request = "notify totals"},
    {"publish_wave_totals", "POST", "/wave-totals", "Publish this agency's totals of a wave to a group",
     "It also needs the right `findings`. The node renews them daily.", .right = RIGHT_SHARE, .writes = true, .reasoned = true,
     .in = &tell_in, .out = &told, .example = "{\"problem\":\"" A_CVE "\",\"group\":\"teams\"}", .request = "notify tell"},
    {0}};

const struct api_subject api_advisories = {75, "advisories", "What is exploited, what constituents are told, and a group's totals.",
                                           operations};
