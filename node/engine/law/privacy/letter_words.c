#include "node/engine/law/privacy/letter_words.h"

#include <ctype.h>
#include <stdio.h>
#include <string.h>

#define ID_BYTES   96
#define ID_LETTERS "abcdefghijklmnopqrstuvwxyz0123456789._-"
#define VALUE      "{value}"

/* tests/rules/languages.py holds these against the console's English catalogue. */
static const char *const TEXTS[][2] = {
    {"letter.advice", "Marked passages may have to be withheld (Directive (EU) 2016/680, article 15): decide about each, delete it "
                      "or its mark, and record why. The node only guesses who else is named: read the texts."},
    {"letter.authority", "(its name and address)"},
    {"letter.gone", "Data that we no longer hold"},
    {"letter.heading", "Answer to a request for access to personal data"},
    {"letter.line.about", "about"},
    {"letter.line.action", "time of action"},
    {"letter.line.alert", "kind of alert"},
    {"letter.line.asked", "asked about"},
    {"letter.line.basis", "legal basis"},
    {"letter.line.case", "case"},
    {"letter.line.contact", "contact details"},
    {"letter.line.content", "content"},
    {"letter.line.correction", "corrected because"},
    {"letter.line.created", "recorded on"},
    {"letter.line.date", "date"},
    {"letter.line.due", "to be done by"},
    {"letter.line.earlier", "earlier:"},
    {"letter.line.from", "from"},
    {"letter.line.given", "given to"},
    {"letter.line.given.earlier", "an earlier version was given to"},
    {"letter.line.labels", "keywords"},
    {"letter.line.modified", "last changed on"},
    {"letter.line.others", "may also name"},
    {"letter.line.passed", "passed on to"},
    {"letter.line.pattern", "looks for"},
    {"letter.line.purpose", "held for"},
    {"letter.line.question", "question"},
    {"letter.line.request", "kind of request"},
    {"letter.line.roles", "recorded as"},
    {"letter.line.searched", "searched"},
    {"letter.line.since", "held since"},
    {"letter.line.size", "size in bytes"},
    {"letter.line.text", "text"},
    {"letter.line.until", "held until"},
    {"letter.missed", "Not searched:"},
    {"letter.missed.agencies", "the cards, profiles and introductions that agencies have signed"},
    {"letter.missed.exports", "files that were exported, and backups"},
    {"letter.missed.files", "the content of files that are pictures or unread, or that only other nodes have"},
    {"letter.missed.gone", "objects that are gone, if they were sent before version 0.3.0 or named the person only in prose"},
    {"letter.missed.hashes", "hashes and ids that were computed from values"},
    {"letter.missed.hidden", "what you may not see, or the policy keeps from the console"},
    {"letter.missed.hits", "values typed into blind questions (the audit of hit/no-hit lists them, and an erasure removes them)"},
    {"letter.missed.holds", "the wording of legal holds"},
    {"letter.missed.logs", "the node's own log, and its copies of fetched lists"},
    {"letter.missed.node", "node {value} of this agency, which did not answer"},
    {"letter.missed.outbox", "the outbox"},
    {"letter.missed.partners", "what partners hold"},
    {"letter.missed.posts", "status reports of clients' posts (an erasure removes the value from them)"},
    {"letter.missed.reasons", "reasons of permissions and recalls"},
    {"letter.missed.settings",
     "other settings (policy, hooks, fetched lists, routing, offers, quarantine, a never-block list behind a link), removed "
     "settings, and the messages by which this agency's nodes have shared settings"},
    {"letter.missed.staff", "the accounts of this agency's staff and tools, and the records of who did what"},
    {"letter.missed.titles", "names of cases, and titles of groups and agreements"},
    {"letter.missed.waiting", "acts that wait for a second person, and erasures that another node has asked for"},
    {"letter.more", "More was found than is listed here."},
    {"letter.neutral", "We can neither confirm nor deny that we hold data about you. This answer does not mean that we do, nor "
                       "that we do not. The law allows it:"},
    {"letter.neutral.court", "You may also go to court."},
    {"letter.neutral.law", "(name the provision)"},
    {"letter.neutral.rights", "You may ask the supervisory authority to check for you whether data about you are handled lawfully, "
                              "and you may complain to it:"},
    {"letter.no.data", "No data about you were found."},
    {"letter.officer", "For the responsible officer; this frame is not printed."},
    {"letter.rights",
     "You may ask for your data to be corrected, erased or restricted. You may complain to the supervisory authority:"},
    {"letter.searched", "Searched:"},
    {"letter.searched.all", "objects, alerts, requests and their answers"},
    {"letter.searched.groups", "not the data of all groups"},
    {"letter.searched.label", "data labelled up to {value}"},
    {"letter.searched.nothing", "nothing"},
    {"letter.searched.police", "no police data"},
    {"letter.searched.records", "not the agency's own case records"},
    {"letter.similar", "Not part of the answer"},
    {"letter.similar.none", "None."},
    {"letter.similar.note", "These have a name like the one asked about, or are files that could not be "
                            "searched. If one is about this person, it belongs above."},
    {"letter.title", "Answer to a request for access"},
    {"letter.type.account", "An account"},
    {"letter.type.actor", "A record about a suspected person or group"},
    {"letter.type.alert", "An alert to other agencies"},
    {"letter.type.case", "The description of a case"},
    {"letter.type.constituent", "An entry in the table of constituents"},
    {"letter.type.contact", "A contact in the table of constituents"},
    {"letter.type.copy", "The copy of a request between agencies"},
    {"letter.type.file", "A photograph or document"},
    {"letter.type.indicator", "A warning about an address, number or file"},
    {"letter.type.matter", "A note on an open matter"},
    {"letter.type.note", "A note"},
    {"letter.type.number", "A telephone number, account or other number"},
    {"letter.type.person", "A record about a person"},
    {"letter.type.protected", "An entry in the never-block list"},
    {"letter.type.protected.note", "A note in the never-block list"},
    {"letter.type.reply", "A reply to a request between agencies"},
    {"letter.type.report", "A report"},
    {"letter.type.request", "A request between agencies"},
    {"letter.type.seen", "A value that was seen in the agency's own logs, with the first and last day"},
    {"letter.type.subscription", "The name and filter of a subscription"},
    {"letter.type.task", "A task in a joint operation"},
    {"letter.type.unknown", "Other information"},
    {"letter.type.withdrawal", "The withdrawal of a request between agencies"},
    {"letter.value.basis", "(name it)"},
    {"letter.value.court", "a court lifts its order to keep it as evidence"},
    {"letter.value.end", "(say when, or by which rule)"},
    {"letter.value.former", "a former partner"},
    {"letter.value.members", "the members of a joint operation, if its leaders forward to them"},
    {"letter.value.nobody", "nobody"},
    {"letter.value.permitted", "by {value}, with our permission"},
    {"letter.value.purpose", "(say why)"},
    {"letter.value.record", "another record"},
    {"letter.value.unknown", "not known: its recipients may pass it on without asking us"},
    {"letter.why.answers", "it answers a request about this person: is it about this person too?"},
    {"letter.why.basis", "no legal basis is recorded"},
    {"letter.why.case", "it concerns an investigation"},
    {"letter.why.classified", "classified"},
    {"letter.why.end", "no end date is recorded"},
    {"letter.why.earlier", "the text of a case's record before it was corrected: could disclosure harm the investigation?"},
    {"letter.why.foreign", "another agency's: ask it first"},
    {"letter.why.gone", "the data's marks and onward recipients are no longer known"},
    {"letter.why.label", "its label restricts who may read it"},
    {"letter.why.linked",
     "it has this person's record or number, part of the name, or the name within a file: is it about this person?"},
    {"letter.why.operation", "it concerns an operation"},
    {"letter.why.others", "it may name other persons"},
    {"letter.why.police", "police data: could disclosure harm an investigation, a prosecution or somebody's safety?"},
    {"letter.why.purpose", "no purpose is recorded"},
    {"letter.why.record", "an own record of a case: could disclosure harm the investigation?"},
    {"letter.why.undated", "it has the name, and not the date of birth: is it about this person?"},
    {"letter.why.unread", "its content could not be searched: read it. Is it about this person?"},
    {"letter.withhold", "withhold?"},
};

const char *letter_words(const char *id) {
    for (size_t i = 0; i < countof(TEXTS); i++)
        if (strcmp(id, TEXTS[i][0]) == 0) return TEXTS[i][1];
    return "";
}

/* --- writing a template --- */

static void html_put(struct buf *out, struct bytes text, bool own) {
    for (size_t i = 0; i < text.size; i++) {
        const uint8_t byte = text.data[i];
        const char *safe = byte == '<' ? "&lt;" : byte == '>' ? "&gt;" : byte == '&' ? "&amp;" : byte == '"' ? "&quot;" : NULL;
        if (safe)
            buf_put_text(out, safe);
        else if (!own && (byte == '{' || byte == '}'))
            buf_put_format(out, "&#%d;", byte);
        else
            buf_put_u8(out, byte < ' ' ? ' ' : byte);
    }
}

void letter_text_put(struct buf *out, struct bytes text) { html_put(out, text, false); }

void letter_own_put(struct buf *out, struct bytes text) { html_put(out, text, true); }

void letter_code_put(struct buf *out, const char *list, struct bytes code, struct bytes words) {
    char id[ID_BYTES / 2] = "";
    for (size_t i = 0; i < code.size && code.size < sizeof id; i++)
        id[i] = (char)(code.data[i] == ' ' ? '-' : tolower(code.data[i]));
    const bool listed = code.size > 0 && strspn(id, ID_LETTERS) == code.size;
    if (listed) buf_put_format(out, "{%s%s|", list, id);
    letter_text_put(out, words);
    if (listed) buf_put_u8(out, '}');
}

/* --- filling it --- */

/* Appends the text for the id at `open`, and returns what follows the id. Other braces, such as those of the style, stay. */
static const char *id_fill(struct buf *out, const char *open) {
    const size_t size = strspn(open + 1, ID_LETTERS);
    const char *after = open + 1 + size, *close = strchr(after, '}');
    char id[ID_BYTES];
    if (!close || (*after != '}' && *after != '|')) {
        buf_put_u8(out, '{');
        return open + 1;
    }
    snprintf(id, sizeof id, "%.*s", (int)size, open + 1);
    const struct bytes value = bytes_of(after + 1, *after == '|' ? (size_t)(close - after - 1) : 0);
    const char *text = letter_words(id)[0] ? letter_words(id) : VALUE, *place = strstr(text, VALUE);
    buf_put(out, bytes_of(text, place ? (size_t)(place - text) : strlen(text)));
    if (place) buf_put(out, value);
    if (place) buf_put_text(out, place + strlen(VALUE));
    return close + 1;
}

void letter_english(struct buf *letter) {
    struct buf filled = {0};
    buf_put_u8(letter, 0);
    if (letter->failed) return;
    const char *at = (const char *)letter->data;
    for (const char *open; (open = strchr(at, '{')) != NULL; at = id_fill(&filled, open))
        buf_put(&filled, bytes_of(at, (size_t)(open - at)));
    buf_put_text(&filled, at);
    buf_free(letter);
    *letter = filled;
}
