/* The API's operations for the table of constituents, and for their answers. */
#include "node/formats/affected/constituent.h"
#include "node/web/api/api_table.h"

#define A_NAME "City clinic"
#define AN_HEX "5e2a8d7b60013f1d"

#define CELLS(...)                                                                                                                 \
    TEXT("networks", "Its addresses, networks and ranges, with commas between.", "192.0.2.0/24", __VA_ARGS__),                     \
        TEXT("asns", "Its AS numbers, with commas between.", "AS64496", __VA_ARGS__),                                              \
        TEXT("domains", "Its domains, with commas between. Each covers the names below it.", "clinic.example", __VA_ARGS__),       \
        TEXT("sector", "Any short text.", "health", __VA_ARGS__),                                                                  \
        TEXT("contact", "The e-mail addresses that get its link, with commas between.", "it@clinic.example", __VA_ARGS__),         \
        TEXT("language", "Of its mail: `en` or `de`. Without one, the mail has both.", "en", __VA_ARGS__)
#define CELLS_IN       CELLS(OPTIONAL, .most = CONSTITUENT_CLAIMS_BYTES_MAX)
#define CONSTITUENT_ID TEXT("id", "The constituent's id.", AN_HEX, IN_PATH, .engine = "name")

static const struct api_field constituent_fields[] = {
    TEXT("id", "Its id, which follows from its name.", AN_HEX),
    TEXT("name", "Its name.", A_NAME),
    CELLS(UNKEPT),
    TIME("mailed", "When this node last mailed it.", OPTIONAL),
    FLAG("mail_failed", "The hook could not send that mail."),
    {0},
};
SHAPE(constituent, "Constituent", "An organisation that this agency warns.");

static const struct api_field list_in_fields[] = {
    TEXT("search", "Words of a name, sector or contact; or an address, AS number or domain, which finds its owner.", "192.0.2.17",
         IN_QUERY, .most = NAME_BYTES),
    CURSOR(.engine = "from"),
    LIMIT(),
    {0},
};
PARAMETERS(list_in);

static const struct api_field list_out_fields[] = {
    ITEMS(constituent, .engine = "constituents"),
    NEXT,
    {0},
};
SHAPE(list_out, "ConstituentPage", "Constituents, in the order of their names.");

static const struct api_field add_in_fields[] = {
    TEXT("name", "A name that no other has.", A_NAME, .least = 1, .most = CONSTITUENT_NAME_BYTES_MAX),
    CELLS_IN,
    {0},
};
SHAPE(add_in, "ConstituentInput", "A new constituent.");

static const struct api_field edit_in_fields[] = {CONSTITUENT_ID, CELLS_IN, {0}};
SHAPE(edit_in, "ConstituentReplacement", "All that a constituent shall have. What is left out becomes empty.");

static const struct api_field id_in_fields[] = {CONSTITUENT_ID, {0}};
PARAMETERS(id_in);

static const struct api_field ended_fields[] = {TEXT("name", "The constituent's name.", A_NAME), {0}};
SHAPE(ended, "ConstituentChanged", "The change is on disk.");

/* --- "not ours" --- */

static const struct api_field disowned_fields[] = {
    TEXT("id", "The answer's id at this node.", AN_HEX),
    TEXT("constituent", "The name of the constituent that has answered.", A_NAME),
    TEXT("host", "The address, or else the name.", "192.0.2.17"),
    TIME("since", "When it answered."),
    {0},
};
SHAPE(disowned, "DisownedHost", "A host that a constituent calls not theirs.");

static const struct api_field disowned_out_fields[] = {
    ITEMS(disowned, .engine = "disowned"),
    NUMBER("total", "How many wait. The list has at most 1,000; further ones move up as these are decided.", 1),
    {0},
};
SHAPE(disowned_out, "DisownedHostPage", "The answers that wait at this node.");

static const struct api_field answer_in_fields[] = {TEXT("id", "The answer's id.", AN_HEX, IN_PATH, .engine = "name"), {0}};
PARAMETERS(answer_in);

static const struct api_field decided_fields[] = {TEXT("id", "The answer's id.", AN_HEX), {0}};
SHAPE(decided, "DisownedHostDecided", "The answer waits no longer.");

#define CHANGE .right = RIGHT_CONSTITUENTS, .writes = true

static const struct api_operation operations[] = {
    {"list_constituents", "GET", "/constituents", "List or search constituents", .right = RIGHT_CONSTITUENTS, .in = &list_in,
     .out = &list_out, .request = "constituent list"},
    {"add_constituent", "POST", "/constituents", "Add a constituent", "A claim that another constituent has is refused.", CHANGE,
     .in = &add_in, .out = &constituent, .example = "{\"name\":\"" A_NAME "\",\"networks\":\"192.0.2.0/24\"}",
     .request = "constituent add"},
    {"replace_constituent", "POST", "/constituents/{id}", "Replace all but a constituent's name", "Another contact ends its links.",
     CHANGE, .in = &edit_in, .out = &constituent, .example = "{\"networks\":\"192.0.2.0/24\",\"contact\":\"it@clinic.example\"}",
     .request = "constituent edit"},
    {"remove_constituent", "POST", "/constituents/{id}/removal", "Remove a constituent", NULL, CHANGE, .in = &id_in, .out = &ended,
     .request = "constituent remove"},
    {"end_constituent_links", "POST", "/constituents/{id}/unlinking", "End all links that a constituent was given", NULL, CHANGE,
     .in = &id_in, .out = &ended, .request = "constituent unlink"},
    {"list_disowned_hosts", "GET", "/disowned-hosts", "List the hosts that constituents call not theirs",
     "They wait at the node that serves the constituents' page.", .right = RIGHT_CONSTITUENTS, .reasoned = true,
     .out = &disowned_out, .request = "constituent disowned"},
    {"confirm_disowned_host", "POST", "/disowned-hosts/{id}/confirmation", "Tell the senders that the host is not this agency's",
     NULL, CHANGE, .reasoned = true, .in = &answer_in, .out = &decided, .request = "constituent confirm"},
    {"reject_disowned_host", "POST", "/disowned-hosts/{id}/rejection", "Show the host to the constituent again", NULL, CHANGE,
     .in = &answer_in, .out = &decided, .request = "constituent reject"},
    {0}};

const struct api_subject api_constituents = {
    70, "constituents", "The organisations that this agency warns. The token must see TLP:AMBER in all groups.", operations};
