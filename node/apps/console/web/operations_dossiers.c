/* The API's operations that look up values and read dossiers. */
#include "node/apps/console/requests.h"
#include "node/apps/hits/requests.h"
#include "node/apps/console/dossier/dossier.h"
#include "node/formats/values/observable.h"
#include "node/formats/values/within.h"
#include "node/web/api/api_objects.h"
#include "node/web/api/api_table.h"

#define LOOKUP_VALUES_MAX 1000

static const char *verdict_word(uint64_t number) {
    return number <= VERDICT_BLOCK ? verdict_word_name((enum verdict_word)number) : NULL;
}

#define VERDICT                                                                                                                    \
    TEXT("verdict", "What to do about the value. `none`: nobody reports it, as far as this token may know.", "block",              \
         .word = verdict_word)
#define SCORE     NUMBER("score", "From 0 to 100: how many reliable agencies report it, and how recently.", 72)
#define KIND(...) TEXT("kind", "What the value was read as, such as `ipv4`, `domain`, `url` or `sha256`.", "domain", __VA_ARGS__)
#define FOUND     NUMBER("objects", "How many stored objects have the value.", 2, .engine = "found")
#define AUTHORS   TEXT("authors", "Up to 16 of the agencies that wrote them.", AN_AGENCY, MANY, .pick = "agency")

static const struct api_field lookup_in_fields[] = {
    TEXT("values", "Addresses, domains, URLs, hashes and others; they may be defanged.", "evil.example", MANY, .least = 1,
         .most = ITEM_VALUE_BYTES_MAX, .count_max = LOOKUP_VALUES_MAX),
    TEXT("ask",
         "Also asks this group's members whether they have seen the values, without telling them which. It needs the right `ask`.",
         "group:certs", OPTIONAL, .least = 1, .most = NAME_BYTES),
    {0},
};
SHAPE(lookup_in, "LookupInput", "Values to look up.");

static const struct api_field lead_fields[] = {
    TEXT("id", "The id of its dossier.", "report--0c7b5b88-8ff7-4a4d-aa9d-feb398cd0061"),
    TEXT("type", "Its STIX type.", "report"),
    TEXT("title", "Its name.", "Invoice phishing"),
    {0},
};
SHAPE(lead, "Lead", "A report, actor, campaign or malware that a value belongs to.");

static const struct api_field match_fields[] = {
    TEXT("value", "That value.", "evil.example"), KIND(), VERDICT, SCORE, FOUND, AUTHORS, {0},
};
SHAPE(match, "Match", "Another reported value that the given one contains, such as a domain above a link's host.");

static const struct api_field value_finding_fields[] = {
    TEXT("type", "Its type in the taxonomy.", "infected-system"),
    TEXT("problem", "A CVE number or a malware's name.", "avalanche", OPTIONAL),
    NUMBER("port", "Of a vulnerable service.", 443, OPTIONAL),
    TEXT("state", "`open`, `back-again`, `no-longer-seen`, `fixed` or `not-ours`.", "open"),
    TIME("seen", "When it was last seen."),
    TEXT("agency", "The agency that sent it.", AN_AGENCY),
    TEXT("to", "The agency that got it.", AN_AGENCY),
    TEXT("notification", "The id of its notification.", "5f0c2a9e41d7b386"),
    LABEL("Its label."),
    {0},
};
SHAPE(value_finding, "LookupFinding", "A problem of the host, name or account. It is a victim, and not to be blocked for that.");

static const struct api_field owner_fields[] = {
    TEXT("name", "Its name.", "City clinic"),
    TEXT("sector", "Its sector.", "health", OPTIONAL),
    TEXT("contact", "Its e-mail addresses, with commas between.", "it@clinic.example", OPTIONAL),
    {0},
};
SHAPE(owner, "LookupConstituent", "The constituent with the narrowest claim on the value.");

static const struct api_field value_record_fields[] = {
    TEXT("case", "The case's name.", "K-17"),
    TEXT("id", "The record's id.", AN_ID),
    TEXT("title", "What it is called.", "evil.example", OPTIONAL),
    LABEL("Its label."),
    {0},
};
SHAPE(value_record, "LookupRecord", "An own record of a case that has the value.");

static const struct api_field value_fields[] = {
    TEXT("value", "The value as it was sent.", "evil.example"),
    KIND(OPTIONAL),
    VERDICT,
    SCORE,
    TEXT("reasons",
         "Why, the deciding reason first: `reported`, `benign`, `never-block`, `expired`, `pap`, `quarantine` and others.",
         "reported", MANY, .engine = "verdict_reasons"),
    TEXT("detail", "The list or rule behind the deciding reason.", "popular-domains", OPTIONAL, .engine = "verdict_detail"),
    TEXT("never_block", "The never-block list that has the value, even if nobody reports it.", "popular-domains", OPTIONAL),
    FOUND,
    AUTHORS,
    RECORD("dossiers", "Up to three.", lead, MANY),
    RECORD("matches", "Up to 16.", match, MANY, .engine = "matched"),
    FLAG("matches_incomplete", "The search for matches stopped early.", OPTIONAL, .engine = "matched_cut"),
    RECORD("findings", "Up to 16, with the right `findings`.", value_finding, MANY, OPTIONAL),
    RECORD("constituents", "One or none, with the right `constituents`.", owner, MANY, OPTIONAL),
    RECORD("cases", "Up to 16, with the right `records`. Absent if the policy wants a reason for looking.", value_record, MANY,
           OPTIONAL),
    RECORD("tags", "With the right `tags`. Absent if the policy wants a reason for looking.", api_tag, MANY, OPTIONAL),
    FLAG("facts_incomplete", "There may be more findings or records.", OPTIONAL, .engine = "facts_cut"),
    {0},
};
SHAPE(value, "Lookup", "What this node knows about one value.");

static const struct api_field asked_fields[] = {
    TEXT("value", "In its normal form.", "evil.example"),
    TEXT("yes", "The members that offer exactly this value.", AN_AGENCY, MANY),
    NUMBER("no", "How many members have answered, and do not offer it.", 24),
    {0},
};
SHAPE(asked, "AskedValue", "What the members say about one value.");

static const struct api_field member_fields[] = {
    TEXT("agency", "Its name.", AN_AGENCY),
    TEXT("result", "`hit` if it has any of the values; else `waiting`, `not-answered` or `no-hit`.", "hit"),
    FLAG("complete", "It has answered about every value."),
    LABEL("The label of its answers.", OPTIONAL),
    {0},
};
SHAPE(member, "AskedMember", "One member of the group.");

static const struct api_field unanswered_fields[] = {
    TEXT("agency", "The member.", AN_AGENCY),
    NUMBER("first", "The index of the first of these values.", 0),
    NUMBER("count", "How many there are.", 1, .engine = "values"),
    TEXT("reason", "Such as `waiting`, `offline`, `no-offer`, `not-ready`, `budget-spent` or `older-release`.", "offline"),
    {0},
};
SHAPE(unanswered, "Unanswered", "Values about which a member has said neither yes nor no.");

#define A_QUESTION "5f0c2a9e41d7b386"
static const struct api_field inquiry_fields[] = {
    TEXT("id", "For `/questions/{id}`.", A_QUESTION),
    TEXT("group", "The group that was asked.", "certs"),
    FLAG("waiting", "Answers are still to come, for a minute at most."),
    RECORD("values", "Each value once, sorted by kind and text.", asked, MANY),
    RECORD("members", "All but this agency.", member, MANY, .engine = "partners"),
    RECORD("unanswered", "What is missing, and why.", unanswered, MANY),
    TEXT("skipped", "Values that were not asked, because no member offers their kind. Only the look-up lists them.",
         "anna@example.org", MANY, .pick = "value"),
    {0},
};
SHAPE(inquiry, "Question", "A blind question to a community, with the answers so far.");

static const struct api_field question_in_fields[] = {
    TEXT("id", "The question's id.", A_QUESTION, IN_PATH),
    {0},
};
PARAMETERS(question_in);

static const struct api_field lookup_out_fields[] = {
    ITEMS(value),
    RECORD("question", "With `ask`. The call does not wait for the members.", inquiry, OPTIONAL),
    {0},
};
SHAPE(lookup_out, "LookupPage", "One item for each value, in their order.");

static void community_put(struct api_call *call, struct json_out *json) {
    SCOPED struct buf texts = {0};
    uint32_t count = 0;
    for (uint32_t each = api_given(call, "values")->child; each != 0; each = jsontree_at(&call->input, each)->next, count++)
        pack_write_str(&texts, jsontree_at(&call->input, each)->text);
    json_out_key(json, "question");
    (void)api_ask_documents(call, QUESTION(HIT, ask_community, api_text(call, "ask"), {count, bytes_of_buf(&texts)}), json);
}

static void look_up(struct api_call *call) {
    struct buf told = {0}, texts = {0};
    struct json_out json = json_out_of(&told);
    for (uint32_t each = api_given(call, "values")->child; each != 0; each = jsontree_at(&call->input, each)->next)
        if (within_mistyped(jsontree_at(&call->input, each)->text)) {
            (void)api_failed(call, &(struct link_end){.err = ERR_FORMAT, .why = WITHIN_MISTYPED});
            return;
        }
    json_out_object(&json);
    json_out_key(&json, "items");
    json_out_array(&json);
    for (uint32_t each = api_given(call, "values")->child; each != 0 && call->status == 0;) {
        uint32_t count = 0;
        buf_clear(&texts);
        for (; each != 0 && count < DOSSIER_ASKED_MAX; each = jsontree_at(&call->input, each)->next, count++)
            pack_write_str(&texts, jsontree_at(&call->input, each)->text);
        (void)api_ask_documents(call, QUESTION(DOSSIER, ask_texts, {count, bytes_of_buf(&texts)}), &json);
    }
    json_out_array_end(&json);
    if (call->status == 0 && api_text(call, "ask").size > 0) community_put(call, &json);
    json_out_object_end(&json);
    if (call->status == 0) api_answer(call, bytes_of_buf(&told));
    buf_free(&told);
    buf_free(&texts);
}

/* --- dossiers --- */

static const char *class_word(uint64_t number) {
    static const char *const words[] = {"report", "actor", "campaign", "malware", "technique", "other"};
    return number < countof(words) ? words[number] : NULL;
}

#define A_REPORT "report--0c7b5b88-8ff7-4a4d-aa9d-feb398cd0061"

static const struct api_field id_in_fields[] = {
    OBJECT_ID(),
    {0},
};
PARAMETERS(id_in);

static const struct api_field dossiers_in_fields[] = {
    TEXT("words", "Words that are all in the subject's names.", "invoice", IN_QUERY, .most = 1024),
    TEXT("category", "Only such subjects. Without this and `words`, reports are listed.", "report", IN_QUERY, .word = class_word,
         .spelled = true, .engine = "class"),
    CURSOR(.engine = "before"),
    LIMIT(),
    {0},
};
PARAMETERS(dossiers_in);

static const struct api_field subject_fields[] = {
    TEXT("id", "The id of its dossier.", A_REPORT),
    TEXT("type", "Its STIX type.", "report"),
    TEXT("category", "`report`, `actor`, `campaign`, `malware`, `technique` or `other`.", "report", .engine = "class"),
    TEXT("title", "Its name.", "Invoice phishing"),
    TEXT("author", "The agency that wrote it.", AN_AGENCY),
    LABEL("Its label."),
    TIME("arrived", "When it arrived at this node."),
    TIME("date", "The date that it gives itself.", OPTIONAL),
    NUMBER("indicators", "How many indicators it lists.", 12),
    FLAG("revoked", "Its author has revoked it."),
    {0},
};
SHAPE(subject, "DossierSubject", "A report, MISP event, actor, campaign, malware or technique.");

static const struct api_field dossiers_out_fields[] = {
    ITEMS(subject, .engine = "subjects"),
    NEXT,
    {0},
};
SHAPE(dossiers_out, "DossierPage", "Subjects, newest first, at most 50.");

static const struct api_field head_fields[] = {
    TEXT("id", "Its STIX id.", A_REPORT),
    TEXT("type", "Its STIX type.", "report"),
    TEXT("title", "Its name.", "Invoice phishing"),
    TEXT("author", "The agency that wrote it.", AN_AGENCY),
    LABEL("Its label."),
    TIME("modified", "The date of this version.", OPTIONAL),
    FLAG("revoked", "Its author has revoked it."),
    TEXT("text", "Its description.", "Mails with a false invoice.", OPTIONAL),
    {0},
};
SHAPE(head, "DossierHead", "One agency's object about the dossier's subject.");

static const struct api_field part_fields[] = {
    TEXT("section", "Such as `subject`, `actor`, `malware`, `technique`, `value`, `file` or `remark`.", "value"),
    TEXT("id", "The STIX id of one of its objects.", AN_ID, OPTIONAL),
    TEXT("type", "Its STIX type.", "indicator"),
    TEXT("title", "Its name.", "evil.example"),
    LABEL("The strictest label of its objects."),
    TEXT("value", "Its value, if it has exactly one.", "evil.example", OPTIONAL),
    KIND(OPTIONAL),
    TEXT("verdict", "As in a look-up.", "block", OPTIONAL),
    TEXT("code", "A technique's number.", "T1566", OPTIONAL),
    TEXT("text", "The beginning of its description.", "The sender's domain.", OPTIONAL),
    FLAG("revoked", "Its author has revoked it.", OPTIONAL),
    TEXT("authors", "The agencies that say so.", AN_AGENCY, MANY, .engine = "sources"),
    {0},
};
SHAPE(part, "DossierPart", "What the subject lists or is related to, merged across agencies.");

static const struct api_field relationship_fields[] = {
    NUMBER("source", "The index of a part.", 1, .engine = "from"),
    TEXT("verb", "Its STIX relationship type.", "indicates"),
    NUMBER("target", "The index of a part.", 0, .engine = "to"),
    TEXT("authors", "The agencies that say so.", AN_AGENCY, MANY, .engine = "sources"),
    {0},
};
SHAPE(relationship, "DossierRelationship", "A relationship between two parts.");

static const struct api_field dossier_out_fields[] = {
    TEXT("id", "The subject's id.", A_REPORT),
    TEXT("type", "Its STIX type.", "report"),
    TEXT("title", "Its name.", "Invoice phishing"),
    FLAG("incomplete", "It has more than 20,000 objects, of which these are the newest.", .engine = "cut"),
    NUMBER("missing", "Objects that it refers to, and that are not here or not for this token.", 0),
    RECORD("heads", "The objects that it is about.", head, MANY),
    RECORD("parts", "The first is the subject.", part, MANY),
    RECORD("relationships", "Between the parts.", relationship, MANY),
    {0},
};
SHAPE(dossier_out, "Dossier", "All that this node has about one subject.");

static bool dossier_part_ask(void *call, const struct link_question *question) { return api_ask(call, question); }

static void dossier_get(struct api_call *call) {
    struct dossier dossier = {0};
    SCOPED struct buf told = {0};
    const enum err err = dossier_gather(&dossier, api_text(call, "id"), dossier_part_ask, call);
    for (size_t i = 0; i < dossier.count; i++) dossier.entries[i].json = bytes_of(NULL, 0); /* no field has the stored JSON */
    if (err == OK) dossier_json(&told, &dossier);
    if (err == OK) api_answer(call, bytes_of_buf(&told));
    if (err == ERR_NOT_FOUND && call->status == 0)
        (void)api_refuse(call, MHD_HTTP_NOT_FOUND, "object.unknown", WITH(id, api_text(call, "id")));
    if (err != OK && call->status == 0) (void)api_failed(call, &(struct link_end){.err = err});
    dossier_free(&dossier);
}

static const struct api_operation lookups[] = {
    {"look_up", "POST", "/lookups", "Look up as many as 1,000 values",
     "Gives each value's verdict, score and reasons. An address in a reported network has that network's verdict, and a name or "
     "URL that of a reported domain above it. Findings, the constituent, cases and tags come with their rights, and change no "
     "verdict.",
     .in = &lookup_in, .out = &lookup_out, .example = "{\"values\":[\"evil.example\",\"198.51.100.7\"]}", .make = look_up},
    {"get_question", "GET", "/questions/{id}", "Get a community's answers to a look-up",
     "Only the token that has asked gets them. Call it until `waiting` is false. To ask a member for more, send a request.",
     .right = RIGHT_ASK, .in = &question_in, .out = &inquiry, .request = "hit answers"},
    {0}};

const struct api_subject api_lookups = {
    10, "reading",
    "Values, objects and dossiers. A node that lacks objects of its agency answers 203 in place of 200, and 503 in place of 404.",
    lookups};

static const struct api_operation dossiers[] = {
    {"list_dossiers", "GET", "/dossiers", "Find reports, actors, campaigns and malware", .in = &dossiers_in, .out = &dossiers_out,
     .request = "dossier list"},
    {"get_dossier", "GET", "/dossiers/{id}", "Get all about one subject", .in = &id_in, .out = &dossier_out, .make = dossier_get},
    {0}};

const struct api_subject api_dossiers = {12, "reading", nullptr, dossiers};
