/* The API's operations about this node: its status, open matters, partners and groups. */
#include "node/base/clock.h"
#include "node/base/fields.h"
#include "node/base/version.h"
#include "node/control/requests_node.h"
#include "node/engine/serving/matters/acknowledgements.h"
#include "node/web/api/api_table.h"

#include <inttypes.h>
#include <stdio.h>

/* --- matters --- */

#define A_MATTER  "request-17"
#define MATTER_ID TEXT("id", "The matter's id.", A_MATTER, IN_PATH, .engine = "name")

static const struct api_field matters_in_fields[] = {
    TEXT("kind", "Only matters of this kind.", "request", IN_QUERY, .most = 32),
    CURSOR(),
    LIMIT(),
    {0},
};
PARAMETERS(matters_in);

static const struct api_field matter_fields[] = {
    TEXT("id", "It stays the same while the matter is open.", A_MATTER),
    TEXT("kind", "Such as `alert`, `request`, `permission`, `held`, `delivery`, `certificate` or `problem`.", "request"),
    TEXT("cause_id", "The id of its cause.", "alert.unseen", OPTIONAL),
    TEXT("values", "The facts in its cause, in their order.", "police.example", MANY),
    TEXT("cause", "The cause, for people.", "police.example asks for information"),
    TEXT("subject", "What it is about, such as `request`, `alert`, `object`, `group` or `node`.", "request"),
    TEXT("subject_id", "That thing's id or name.", "9c41d7e05b2a4f6e8d13a0c7b5e29f84", OPTIONAL),
    TEXT("acts", "What settles it, such as `answer`, `refuse` or `acknowledge`. Some acts are only for persons.", "answer", MANY),
    TEXT("agency", "The partner that it concerns.", "police.example", OPTIONAL),
    TEXT("text", "The beginning of what the partner wrote.", "Who else has seen it?", OPTIONAL),
    LABEL("The label of what it is about."),
    FLAG("urgent", "It comes before the others."),
    FLAG("due", "Its deadline is near or past."),
    TIME("since", "When it began.", OPTIONAL),
    TIME("deadline", "Its deadline.", OPTIONAL),
    TIME("acknowledged", "When somebody acknowledged it.", OPTIONAL),
    TEXT("acknowledged_by", "Who.", "token soar", OPTIONAL),
    TEXT("note", "With which note.", "ticket 4711", OPTIONAL),
    {0},
};
SHAPE(matter, "Matter", "Something that needs a person at this agency.");

static const struct api_field matters_out_fields[] = {
    ITEMS(matter),
    NEXT,
    {0},
};
SHAPE(matters_out, "MatterPage", "Open matters, the most pressing first.");

static const struct api_field matter_in_fields[] = {
    MATTER_ID,
    {0},
};
PARAMETERS(matter_in);

static const struct api_field acknowledge_in_fields[] = {
    MATTER_ID,
    TEXT("note", "Such as a ticket's number.", "ticket 4711", OPTIONAL, .most = ACKNOWLEDGEMENT_NOTE_BYTES_MAX),
    {0},
};
SHAPE(acknowledge_in, "AcknowledgementInput", "A note for colleagues.");

static const struct api_field acknowledge_out_fields[] = {
    TEXT("id", "The matter's id.", A_MATTER),
    TIME("acknowledged", "When.", OPTIONAL),
    {0},
};
SHAPE(acknowledge_out, "Acknowledged", "The acknowledgement is on disk.");

/* The last document of the reply has the counts. */
static enum err matter_take(void *json, const struct frame *frame) {
    struct pack_reader reader = pack_reader_of(frame->body);
    return document_string(frame->body, "id").size == 0 || document_json(json, &reader) == OK ? OK : ERR_INTERNAL;
}

/* A cursor is a place and an id. */
static void matters_list(struct api_call *call) {
    struct ask_matters ask = {api_text(call, "kind"), api_number(call, "limit"), api_number(call, "cursor"),
                              bytes_of_text(call->cursor)};
    struct told_matters end = {0};
    SCOPED struct buf told = {0};
    struct json_out json = json_out_of(&told);
    char next[API_CURSOR_BYTES];
    (void)fields_split(&ask.id, ' ');
    json_out_object(&json);
    json_out_key(&json, "items");
    json_out_array(&json);
    const bool good =
        api_ask(call, QUESTION_OF(MATTER, ask_matters, &ask, .part = matter_take, .context = &json, TOLD(told_matters, &end)));
    json_out_array_end(&json);
    snprintf(next, sizeof next, "%" PRIu64 " %s", end.place, end.id);
    json_out_keys(&json, KEY_IF(end.more, KEY("cursor", next)));
    json_out_object_end(&json);
    if (good) api_answer(call, bytes_of_buf(&told));
}

/* --- partners and groups --- */

#define GROUP_NAME(...) TEXT("name", "The group's name.", "nightfall", __VA_ARGS__)
#define GROUP                                                                                                                      \
    GROUP_NAME(),                                                                                                                  \
        TEXT("id", "Its id, which all members share.", "c0ffee00c0ffee00c0ffee00c0ffee00c0ffee00c0ffee00c0ffee00c0ffee00"),        \
        TEXT("state", "Whether it is running.", "running", .slug = true),                                                          \
        TEXT("tlp_max", "The strictest label that may go to it.", "TLP:AMBER")

static const struct api_field partner_fields[] = {
    TEXT("agency", "Its name at this node.", "police.example"),
    FLAG("linked", "This node has a link to it now. Always true for a guest."),
    FLAG("guest", "It has no node, and fetches what is addressed to it by name.", OPTIONAL),
    {0},
};
SHAPE(partner, "Partner", "An agency that is trusted here.");

static const struct api_field partners_out_fields[] = {
    ITEMS(partner, .engine = "agencies"),
    {0},
};
SHAPE(partners_out, "PartnerPage", "All partners.");

static const struct api_field group_fields[] = {
    GROUP,
    TEXT("membership", "Whether this agency is a member.", "member", .slug = true),
    {0},
};
SHAPE(group, "Group", "A group of agencies.");

static const struct api_field groups_out_fields[] = {
    ITEMS(group, .engine = "groups"),
    {0},
};
SHAPE(groups_out, "GroupPage", "The groups that this token may see.");

static const struct api_field group_in_fields[] = {
    GROUP_NAME(IN_PATH),
    {0},
};
PARAMETERS(group_in);

static const struct api_field member_fields[] = {
    TEXT("agency", "Its name, or its id if it is not trusted here.", "police.example"),
    TEXT("state", "Such as `member`, `leaving` or `removed`.", "member", .slug = true),
    TIME("since", "When it was added.", OPTIONAL),
    TIME("removed", "When it was removed.", OPTIONAL),
    {0},
};
SHAPE(member, "GroupMember", "A present or former member.");

static const struct api_field group_out_fields[] = {
    GROUP,
    TEXT("purpose", "What it is for.", "Invoice phishing", OPTIONAL),
    TIME("starts", "When it starts.", OPTIONAL),
    TIME("ends", "When it ends.", OPTIONAL),
    FLAG("hidden", "Only its admins know its members."),
    TEXT("admins", "The agencies that run it.", AN_AGENCY, MANY),
    RECORD("members", "As far as this agency knows them.", member, MANY),
    {0},
};
SHAPE(group_out, "GroupDetails", "A group with its members.");

static const struct api_field who_in_fields[] = {
    TEXT("value", "An address, network, AS number, domain or country code.", "198.51.100.7", .least = 1,
         .most = ITEM_VALUE_BYTES_MAX, .engine = "name"),
    {0},
};
SHAPE(who_in, "ContactInput", "What to find the responsible agency for.");

static const struct api_field contact_fields[] = {
    TEXT("agency", "Its name.", AN_AGENCY),
    TEXT("claim", "What it claims.", "198.51.100.0/24"),
    TEXT("group", "The group in which it says so.", "nightfall"),
    TEXT("team", "The team's name.", "Example CERT", OPTIONAL, .engine = "name"),
    TEXT("country", "Its country.", "DE", OPTIONAL),
    TEXT("email", "Its duty address.", "duty@cert.example", OPTIONAL),
    TEXT("phone", "Its duty number.", "+49 30 23125000", OPTIONAL),
    TIME("signed", "When it said so.", OPTIONAL),
    {0},
};
SHAPE(contact, "Contact", "A member of a group that says it is responsible. Nobody has checked that.");

static const struct api_field who_out_fields[] = {
    ITEMS(contact, .engine = "claims"),
    FLAG("understood", "The value is of a kind that can be claimed."),
    FLAG("overlap", "Several agencies claim it."),
    {0},
};
SHAPE(who_out, "ContactPage", "Those who claim the value, the narrowest claim first.");

/* --- status --- */

static const struct api_field status_out_fields[] = {
    TEXT("agency", "This agency's name.", AN_AGENCY),
    TEXT("version", "The node's release.", "0.8.0"),
    TIME("time", "Its clock."),
    NUMBER("partners", "Trusted agencies.", 12),
    NUMBER("partners_linked", "Those with a link now.", 11),
    NUMBER("matters_open", "Open matters. Those about the node itself, such as a full disk, are TLP:AMBER+STRICT.", 2),
    NUMBER("matters_urgent", "The urgent ones.", 0),
    NUMBER("matters_due", "Those whose deadline is near or past.", 1),
    TEXT("token", "The token's name.", "soar"),
    TEXT("rights", "Its rights.", "query", MANY),
    TEXT("tlp_max", "The strictest label that it may see and send.", "TLP:AMBER", .word = api_label_word),
    {0},
};
SHAPE(status_out, "Status", "This node, as far as this token may know it.");

struct partner_counts {
    uint64_t all, linked;
};

static void partner_count(void *context, struct bytes row) {
    struct partner_counts *counts = context;
    if (document_flag(row, "guest")) return;
    counts->all++;
    counts->linked += document_flag(row, "linked");
}

static void status_get(struct api_call *call) {
    const struct token *token = &call->request->user.token;
    SCOPED struct buf told = {0}, ignored = {0};
    struct json_out json = json_out_of(&told), others = json_out_of(&ignored);
    struct partner_counts partners = {};
    bool good = api_ask_documents(call, QUESTION(REACH, ask_verb, asked_text("partners")), &others);
    document_each(bytes_of_buf(&call->document), "agencies", partner_count, &partners);
    good = good && api_ask_documents(call, QUESTION(MATTER, ask_matters, .limit = 1), &others);
    const struct bytes counts = bytes_of_buf(&call->document);
    json_out_object(&json);
    json_out_keys(&json, KEY("agency", call->request->web->settings.agency_name), KEY("version", COMITY_VERSION),
                  KEY_MOMENT("time", clock_wall_ms()), KEY("partners", partners.all), KEY("partners_linked", partners.linked),
                  KEY("matters_open", document_number(counts, "matters_open")),
                  KEY("matters_urgent", document_number(counts, "matters_urgent")),
                  KEY("matters_due", document_number(counts, "matters_due")), KEY("token", token->name),
                  KEY("tlp_max", tlp_name(token->label_max)));
    json_out_key(&json, "rights");
    json_out_array(&json);
    for (size_t i = 0; token_right_name(token, i); i++) json_out_text(&json, token_right_name(token, i));
    json_out_array_end(&json);
    json_out_object_end(&json);
    if (good) api_answer(call, bytes_of_buf(&told));
}

static const struct api_operation operations[] = {
    {"get_status", "GET", "/status", "See the node's health, and this token's rights", .out = &status_out, .make = status_get},
    {"list_matters", "GET", "/matters", "List what needs a person", .in = &matters_in, .out = &matters_out, .make = matters_list},
    {"get_matter", "GET", "/matters/{id}", "Get one open matter", .in = &matter_in, .out = &matter, .request = "matter show"},
    {"acknowledge_matter", "POST", "/matters/{id}/acknowledgement", "Note that somebody sees to a matter", .right = RIGHT_DECIDE,
     .writes = true, .in = &acknowledge_in, .out = &acknowledge_out, .example = "{\"note\":\"ticket 4711\"}",
     .request = "matter acknowledge"},
    {0}};

const struct api_subject api_node = {90, "node", "Status, open matters, news, partners and groups.", operations};

static const struct api_operation partner_operations[] = {
    {"list_partners", "GET", "/partners", "List the partners", .out = &partners_out, .request = "reach partners"},
    {"list_groups", "GET", "/groups", "List the groups", .out = &groups_out, .request = "group list"},
    {"get_group", "GET", "/groups/{name}", "Get a group with its members", .in = &group_in, .out = &group_out,
     .request = "group show"},
    {"find_contacts", "POST", "/contacts", "Find who is responsible for an address or a domain",
     "As `comity who` does, from the profiles in this agency's groups.", .in = &who_in, .out = &who_out,
     .example = "{\"value\":\"198.51.100.7\"}", .request = "who"},
    {0}};

const struct api_subject api_partners = {92, "node", nullptr, partner_operations};
