#define _GNU_SOURCE /* needed for strcasestr */
#include "node/cmd/cli/guide.h"

#include "node/cmd/cli/command_help.h"

#include <ctype.h>
#include <stdio.h>
#include <string.h>
#include <strings.h>

/* The tasks that `comity help WORDS` finds, each with its command, in the order of a typical operation. `words`: further search
   terms. tests/e2e/test_guide.py checks the commands. */
static const struct step {
    const char *what, *words, *command;
} STEPS[] = {
    {"get to know a partner, with a code that you read to each other", "first contact trust pin agency meet",
     "comity invite --as police.example"},
    {"answer a partner who reads you a code", "first contact trust pin", "comity join CODE --as police.example"},
    {"link from behind NAT or a firewall: let your partner invite you, and your node dials out", "nat port forwarding unreachable",
     "comity join CODE --as police.example"},
    {"vouch for a partner to other partners", "first contact introduce trust",
     "comity introduce police.example --to court.example"},
    {"see the matters that wait for you, urgent ones first", "morning duty open todo outbox full", "comity status"},
    {"see all matters that wait, and say that you look after one of them", "acknowledge duty", "comity matter list"},
    {"as the second person, confirm an action that a colleague has asked for", "two persons four eyes approve act signature",
     "comity matter confirm ID"},
    {"conclude an agreement", "treaty contract sign terms", "comity agreement propose treaty.yaml"},
    {"sign an agreement that a partner proposes", "treaty contract", "comity agreement sign ID"},
    {"open a case, whose records stay with this agency", "police investigation file own internal private",
     "comity case open K-12 --purpose investigation --legal-basis \"order 7\" --retain-until 2030-12-31"},
    {"keep a suspect, a telephone, an account or a vehicle under a case", "police own record person phone iban wallet plate watch",
     "comity case add K-12 --value \"Anna Example 1980-03-04\" --value \"+43 660 555 0123\""},
    {"keep a table of suspects under a case", "police own record csv excel person", "comity case add K-12 suspects.csv --personal"},
    {"keep a photograph under a case, with the person that it shows", "police own record picture link",
     "comity case add K-12 photo.jpg --file --about \"Anna Example\""},
    {"see a case, and the partners' objects that meet its records", "police own suspect match", "comity case show K-12"},
    {"look for a person or a value in this agency's own records", "police case find search suspect", "comity case find VALUE"},
    {"ask whether any partner knows a person, a telephone or an account, without telling it which",
     "police hit no-hit blind private anonymous secret suspect phone wallet iban",
     "comity hit ask K-12 \"Anna Example 1980-03-04\""},
    {"let partners' blind questions hit the values of a case", "police hit no-hit list wanted",
     "comity hit offer K-12 --to police.example"},
    {"learn whether a partner investigates the same suspect", "police deconfliction hit parallel covert overlap",
     "comity hit deconflict K-12 --to police.example"},
    {"see the hits, each with a drafted request", "police deconfliction no-hit", "comity hit found K-12"},
    {"as a supervisor, check that every blind question belonged to a case", "police hit audit fishing oversight",
     "comity hit audit FILE"},
    {"close a case, or erase it with all its records", "police own end delete", "comity case erase K-12 --reason \"acquitted\""},
    {"begin a joint operation", "group team task force", "comity group create nightfall --purpose \"arrests in two cities\""},
    {"found a community from its members' cards", "group network secretariat admit",
     "comity group add network --cards FOLDER --fingerprints FILE"},
    {"join and follow a community", "group network roster", "comity group join FILE --fingerprint FP --tlp-max amber"},
    {"tell a community whom to call", "group profile contact constituency",
     "comity group profile network --country AT --email ADDRESS"},
    {"find the member that answers for an address", "contact constituency telephone owner", "comity who 192.0.2.7"},
    {"bring agencies into an operation", "group member invite add", "comity group add nightfall police.example"},
    {"agree to take part in an operation", "group member join accept", "comity group join nightfall"},
    {"leave an operation", "group member quit", "comity group leave nightfall"},
    {"link an operation to a case or an agreement", "group file number", "comity group link nightfall --case K-12"},
    {"give somebody a task in an operation", "group assign order plan",
     "comity group task nightfall --text \"Watch the harbour\" --for police.example --deadline 2d"},
    {"set the common time of action", "group raid strike hour plan",
     "comity group task nightfall --text \"All teams enter\" --at 2026-12-31T04:00:00Z"},
    {"see the tasks and times of an operation", "group plan", "comity group plan nightfall"},
    {"see what the end of an operation deletes", "group close finish", "comity group close nightfall --dry-run"},
    {"end an operation: its objects are deleted everywhere", "group close finish", "comity group close nightfall"},
    {"send a file to the members of an operation", "group share publish upload",
     "comity publish FILE --tlp amber --to group:nightfall"},
    {"send a file to one agency", "share publish upload encrypt", "comity publish FILE --tlp amber --to police.example"},
    {"send a table or a list of indicators", "csv excel spreadsheet misp stix ioc feed publish",
     "comity publish findings.csv --tlp green --to-all"},
    {"see how the columns of a table are read, before it is sent", "csv excel spreadsheet check column",
     "comity lint findings.csv"},
    {"see why a partner did not get an object", "missing delivered received recipient", "comity why OBJECT-ID police.example"},
    {"see whether a partner holds the same data as this node", "missing compare", "comity verify --with police.example"},
    {"see beforehand whether something may be sent, and why not", "policy allowed refused",
     "comity lint FILE --tlp amber --to police.example"},
    {"send a photograph, a warrant or another document as a file", "picture image scan attachment upload",
     "comity publish photo.jpg --file --tlp amber --to police.example"},
    {"say how reliable a source and its information are", "grading grade admiralty 4x4 3x5x2 assessment",
     "comity publish FILE --tlp amber --to police.example --grading europol-4x4:B2"},
    {"search for a wanted or missing person among partners", "alert warrant manhunt",
     "comity alert send --kind wanted --tlp amber --to police.example --about RECORD-ID --text \"armed\""},
    {"warn others at once", "alert urgent danger threat bomb",
     "comity alert send --kind imminent-threat --tlp amber --to police.example --text \"He is armed\""},
    {"read an alert", "wanted warning", "comity alert show ALERT-ID"},
    {"see who has received and who has seen your alert", "read receipt delivered", "comity alert status"},
    {"ask another agency about a person, a vehicle, a telephone or a document",
     "request question subscriber record check license plate car passport phone number location",
     "comity request send --to police.example --kind record-check --text \"Jan de Vries\" --purpose investigation --legal-basis "
     "\"order 7\""},
    {"ask urgently: an answer within eight hours", "request question emergency",
     "comity request send --to police.example --kind location --urgency immediate --about NUMBER --purpose investigation "
     "--legal-basis \"order 7\""},
    {"send a copy of a question to your own contact point", "request spoc",
     "comity request send --to police.example --kind context --text \"Whose is it?\" --copy ministry.example"},
    {"see the questions that others ask, and the state of your own", "request answer late overdue", "comity request list"},
    {"read a question, and see what this agency holds on its subject", "police request own record", "comity request show ID"},
    {"answer a question with a file of objects", "request reply", "comity request answer ID FILE --tlp amber"},
    {"answer a question in words", "police request reply sentence", "comity request answer ID --text \"He has moved.\""},
    {"answer that there is no record", "police request reply nothing unknown negative", "comity request answer ID --none"},
    {"answer a question with an own record", "police request reply case suspect", "comity request answer ID --record RECORD"},
    {"answer a question with a letter or a photograph", "police request reply pdf", "comity request answer ID letter.pdf --file"},
    {"say that an answer takes longer", "request extend deadline delay",
     "comity request extend ID --by 2d --reason \"a judge decides first\""},
    {"refuse to answer", "request no", "comity request refuse ID --reason \"no legal ground\""},
    {"look for a name, an address, a number or any other value", "search find person look up ioc indicator observable",
     "comity search VALUE"},
    {"look for a person, however the name is written, and say why you look", "search find reason justification",
     "comity search \"Jan de Vries\" --reason \"case K-12\""},
    {"write a block list for a firewall", "blocklist blacklist denylist export ip address nftables",
     "comity export nftables --out blocked.nft"},
    {"write a block list for a resolver", "blocklist export dns domain rpz bind unbound", "comity export rpz --out zone.rpz"},
    {"keep a name or an address off all block lists",
     "allowlist whitelist warninglist allow white safelist exempt exception unblock", "comity never-block add mail.cert.example"},
    {"give a response team's tool read access", "taxii siem splunk soc feed misp token access",
     "comity token add soc --tlp-max TLP:AMBER"},
    {"change what a tool's token may read or write", "rights permissions restrict edit", "comity token change soc --tlp-max green"},
    {"let a team without a node subscribe to block lists, which its firewall pulls", "subscriber constituent pull lists",
     "comity token add team --tlp-max TLP:GREEN --for firewall"},
    {"let a program subscribe to new objects, with a position that the node keeps", "subscription consumer stream",
     "comity subscription add siem --filter 'type = indicator' --tlp-max green --exit live"},
    {"take in a public feed, and fetch it again on a schedule", "osint download import poll current cron timer interval ioc",
     "comity fetch add drop https://lists.example/drop.txt --every 1h"},
    {"take back an object that was sent by mistake", "recall wrong person delete undo indicator ioc withdraw",
     "comity recall OBJECT-ID --reason \"wrong person\""},
    {"take back a whole publication", "undo bundle event", "comity publication recall OBJECT-ID --reason \"wrong file\""},
    {"correct a mistake in an object, at everybody who has it", "police change edit update fix rectify wrong",
     "comity correct OBJECT-ID --set x_date_of_birth=1980-03-04 --reason \"the digits were swapped\""},
    {"read a partner's correction", "police rectify changed", "comity correct show OBJECT-ID"},
    {"take the indicators out of a report, to review and publish them", "pdf text campaign extract", "comity extract report.pdf"},
    {"read a report, or what is known about an actor", "dossier event campaign malware", "comity show NAME"},
    {"see the values that belong together, such as those of one campaign", "report actor malware pivot", "comity related VALUE"},
    {"tell an author that an indicator is a false positive", "report wrong benign harmless sighting",
     "comity sighting OBJECT-ID --false-positive"},
    {"answer a partner that calls your indicator wrong", "dispute accept decline proposal", "comity objection list"},
    {"see the objects in quarantine, which block nothing until you release them", "held waiting", "comity held list"},
    {"see who has deleted an object that you took back", "recall receipt", "comity recall status OBJECT-ID"},
    {"ask an author whether its information may be passed on", "share court consent third",
     "comity permission ask OBJECT-ID --to court.example"},
    {"allow a partner to pass your information on", "share court consent", "comity permission grant OBJECT-ID"},
    {"pass on an object that a partner sent, with its consent", "share court", "comity share OBJECT-ID --to court.example"},
    {"keep an object for a court, whatever its author does", "evidence hold preserve seize",
     "comity evidence hold OBJECT-ID --order \"court order 12\""},
    {"write evidence that a court can check by itself", "proof signature export", "comity evidence export OBJECT-ID FILE"},
    {"open a photograph that is kept for a court", "police evidence hold held picture file",
     "comity evidence export OBJECT-ID --out photo.jpg"},
    {"answer a citizen in writing", "police person document letter data protection subject",
     "comity ledger subject NAME --answer FILE"},
    {"find the data held about a citizen who asks", "person access right data protection subject gdpr",
     "comity ledger subject NAME"},
    {"erase the data held about a person", "citizen delete right data protection subject gdpr",
     "comity ledger erase VALUE --reason \"court order\""},
    {"show an auditor which data left, to whom and why, from the ledger", "audit inspection disclosure logs trail",
     "comity ledger show --kind out"},
    {"list the objects that a partner got from us",
     "audit auditor officer data protection which object agency get disclosed received sent since",
     "comity ledger show --objects --to police.example --since 2026-12-01"},
    {"prove that the records are intact", "audit inspection tamper ledger", "comity ledger verify"},
    {"give a colleague a login for the console, where she sets up her second factor",
     "user account password passphrase browser 2fa mfa totp two-factor", "comity user add anna --role officer"},
    {"give a user who cannot log in a new passphrase and second factor",
     "lost forgotten password console account 2fa mfa totp two-factor telephone", "comity user reset anna"},
    {"seal the node's keys with another passphrase", "change password", "comity node passphrase"},
    {"go on when the passphrase of the only node is forgotten: `man comity-incidents` has the steps", "lost key password recover",
     "comity root rotate --new-ops --key root-next.key --dir FOLDER"},
    {"replace the root keys, which belong off the node in two places: `man comity-keys`", "rotate safe",
     "comity root rotate --key root-next.key"},
    {"see which nodes are linked, and why the others are not", "partner connecting connection offline unreachable", "comity peers"},
    {"start the node; as a service: `systemctl start comity`", "start launch daemon systemd", "comity run --background"},
    {"stop the node; as a service: `systemctl stop comity`", "halt shutdown kill", "comity stop"},
    {"see this agency's own fingerprint", "my own fingerprint identity", "comity card show"},
    {"see what arrived lately", "recent recently new latest", "comity feed --since 1d"},
    {"show your own entries of the never-block list", "allowlist whitelist show", "comity never-block show"},
    {"publish one value without a file", "single address domain hash",
     "comity publish --value evil.example --tlp green --to police.example"},
    {"show the node's settings; `comity config set NAME VALUE` changes one", "change setting configure configuration edit",
     "comity config show"},
    {"restart the node after a change of its settings: check them, then `systemctl restart comity`", "restart settings port listen",
     "comity check-config"},
    {"put a changed policy, hooks or never-block list in force", "without restart allowlist settings sighup apply",
     "comity reload"},
    {"supply a closed network by files that go one way: `man comity-oneway`",
     "diode air gap airgap offline stick usb guard one-way", "comity parcel key inside --out inside.link"},
    {"dial partners through a SOCKS5 proxy: set it (`man comity-install`), and restart", "proxy socks outbound",
     "comity config set proxy.socks5 proxy.example:1080"},
    {"upgrade: read CHANGELOG in /usr/share/doc/comity, make a backup, then install the new package", "upgrade release",
     "comity backup /var/backups/comity/before-upgrade"},
    {"go back to the earlier release: restore the backup from before the upgrade, as UPGRADES says", "rollback downgrade revert",
     "comity restore /var/backups/comity/before-upgrade --key root.key"},
    {"learn when the promises hold in `man comity-promises`, and check that both sides have the same data", "guarantee limits",
     "comity verify --with police.example"},
    {"probe whether the node is alive; without --alive, whether it accepts publications",
     "liveness readiness health healthz readyz monitor", "comity status --alive"},
    {"watch the metrics; for Prometheus, `comity config set web.metrics HOST:PORT` serves /metrics", "monitor grafana dashboard",
     "comity top"},
    {"run in a container, with the settings apart from the state: `man comity-install`",
     "docker podman kubernetes compose container", "comity run --config /etc/comity"},
    {"read the log with `journalctl -u comity`, or in the file DIR/node.log; for more of it, set its level and restart",
     "logs logging debug syslog", "comity config set log_level debug"},
    {"add a second node to this agency", "another standby redundant failover",
     "comity node add BACKUP --dir NEW --listen tcp://HOST:PORT"},
    {"renew the node's certificate for the mesh", "expired", "comity node renew"},
    {"make a new TLS certificate for the console and tools", "renew https ssl web.crt", "comity node certificate --name HOST"},
    {"keep a copy of this node", "backup save restore disk", "comity backup /var/backups/comity/today"},
    {"let the node back itself up every hour: set its folder, and restart", "schedule cron automatic",
     "comity config set backup.folder /mnt/backup"},
    {"check that the node's own backup restores", "backup drill test", "comity backup --drill"},
    {"make a node from a backup", "restore recover lost broken disk", "comity restore /var/backups/comity --key root.key"},
    {"take a node of this agency out of service for good", "revoke remove retire decommission lost", "comity node revoke NODE"},
    {"shut out a node that was stolen: `comity node revoke --help` explains --stolen", "theft laptop compromised",
     "comity node list"},
    {"end the sharing with a partner", "trust unpin stop remove delete agency", "comity trust remove police.example"},
};

#define STEM_BYTES 32

/* True for stop words, which are ignored in a query. */
static bool is_small(const char *word) {
    static const char *const small[] = {"a",    "an",  "the", "my",  "our", "to",  "of",   "in",   "for",
                                        "from", "how", "do",  "i",   "we",  "can", "what", "with", "is",
                                        "are",  "who", "did", "was", "has", "it",  "and",  "or",   NULL};
    for (size_t i = 0; small[i]; i++)
        if (strcasecmp(word, small[i]) == 0) return true;
    return false;
}

/* Reduces a word to its stem, so that "agencies" matches "agency". Short words are unchanged. */
static void stem(char out[static STEM_BYTES], const char *word) {
    static const char *const ends[] = {"ies", "ing", "es", "ed", "s", "y", "e", NULL};
    size_t size = strlen(word);
    for (size_t i = 0; ends[i]; i++) {
        const size_t end = strlen(ends[i]);
        if (size < end + 4 || strcasecmp(word + size - end, ends[i]) != 0) continue;
        size -= end;
        break;
    }
    snprintf(out, STEM_BYTES, "%.*s", (int)(size < STEM_BYTES ? size : STEM_BYTES - 1), word);
}

static bool begins_word(const char *text, const char *begin) {
    for (const char *at = text; (at = strcasestr(at, begin)) != NULL; at++)
        if (at == text || !isalnum((unsigned char)at[-1])) return true;
    return false;
}

static bool has(const struct step *step, const char *word) {
    char begin[STEM_BYTES];
    stem(begin, word);
    return begins_word(step->what, begin) || begins_word(step->words, begin) || begins_word(step->command, begin);
}

bool guide_knows(const char *word) {
    const size_t size = strlen(word);
    for (size_t i = 0; size > 0 && i < countof(STEPS); i++)
        for (const char *at = STEPS[i].words; *at; at += strspn(at, " ")) {
            const size_t length = strcspn(at, " ");
            if (length == size && strncasecmp(at, word, size) == 0) return true;
            at += length;
        }
    return false;
}

/* Counts how many of the query's words occur in this step of the guide, ignoring stop words. *asked: the number of words in the
   query that are not stop words. */
static int hits(const struct step *step, int count, char **words, int *asked) {
    int found = 0;
    *asked = 0;
    for (int i = 0; i < count; i++) {
        if (is_small(words[i])) continue;
        found += has(step, words[i]);
        ++*asked;
    }
    return found;
}

/* Prints the guide's steps that contain all the search words; or else the steps that contain the most of them, if that is at least
   half. */
bool guide_print(FILE *out, int count, char **words) {
    int best = 0, asked = 0;
    for (size_t i = 0; i < countof(STEPS); i++) {
        const int found = hits(&STEPS[i], count, words, &asked);
        if (found > best) best = found;
    }
    if (count > 0 && (best == 0 || 2 * best < asked)) return false;
    if (best < asked) fprintf(out, "No step has all of these words. The nearest ones:\n\n");
    for (size_t i = 0; i < countof(STEPS); i++) {
        if (hits(&STEPS[i], count, words, &asked) != best) continue;
        help_wrap(out, bytes_of_text(STEPS[i].what), 0, 0);
        help_shell_line(out, "", STEPS[i].command, 4);
    }
    return true;
}
