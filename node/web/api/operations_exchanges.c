/* The API's operations for requests for information, and their answers. */
#include "node/control/requests_sharing.h"
#include "node/formats/values/stixid.h"
#include "node/web/api/api_table.h"

#define A_REQUEST  "9c41d7e05b2a4f6e8d13a0c7b5e29f84"
#define REQUEST_ID TEXT("id", "The request's id.", A_REQUEST, IN_PATH)
#define STATE                                                                                                                      \
    TEXT("state",                                                                                                                  \
         "`draft` (it is being sent), `sent`, `acknowledged`, `in-work`, `partly-answered`, `answered`, `refused`, "               \
         "`expired`, `cancel-sent` or `cancelled`.",                                                                               \
         "acknowledged")
#define WORDS(name, about, example, ...) TEXT(name, about, example, .most = INQUIRY_WORD_BYTES_MAX, __VA_ARGS__)

static const struct api_field request_fields[] = {
    TEXT("id", "Its id.", A_REQUEST),
    FLAG("incoming", "The other agency asks this one."),
    TEXT("agency", "The other agency.", "police.example"),
    TEXT("kind", "What is asked for.", "context"),
    TEXT("urgency", "`normal`, `urgent` or `immediate`.", "normal"),
    STATE,
    LABEL("Its label; TLP:AMBER if absent.", OPTIONAL),
    TEXT("about", "The id of an object, or a value.", "evil.example", OPTIONAL),
    TEXT("text", "The question.", "Who else has seen it?", OPTIONAL),
    TEXT("purpose", "What the answer is needed for.", "network-defence", OPTIONAL),
    TEXT("legal_basis", "The asker's legal basis.", "NIS2 Art. 29", OPTIONAL),
    TEXT("conditions", "Its conditions of use, for people.", "purpose: network-defence", OPTIONAL),
    TEXT("attached", "The ids of files that came with it.", "artifact--4b6d1f0e-7c39-5e12-a8d4-3f9b0c6e5a71", MANY),
    TIME("asked", "When it was sent."),
    TIME("deadline", "When the answer is due."),
    TIME("changed", "When its state last changed."),
    TIME("seen", "When a person at the asked agency saw it.", OPTIONAL),
    FLAG("overdue", "It is open, and past its deadline."),
    TEXT("answer", "The words of the answer, refusal or cancellation.", "Two of our members.", OPTIONAL, .engine = "reason"),
    TEXT("objects", "The ids of the objects that answer it.", AN_ID, MANY),
    FLAG("no_record", "The asked agency holds nothing on the subject.", OPTIONAL),
    FLAG("waiting", "This agency's last message about it waits to be sent.", OPTIONAL),
    FLAG("dropped", "It was dropped while it waited, and will not be sent.", OPTIONAL),
    {0},
};
SHAPE(request, "InformationRequest", "A request for information, and its answer.");

static const struct api_field requests_out_fields[] = {
    ITEMS(request, .engine = "requests"),
    NUMBER("total", "How many there are. If `items` has fewer, it was cut at a megabyte; the open matters name those that wait.", 1,
           .engine = "count"),
    {0},
};
SHAPE(requests_out, "InformationRequestPage", "Requests in both directions, oldest first.");

static const struct api_field request_in_fields[] = {
    REQUEST_ID,
    {0},
};
PARAMETERS(request_in);

static const struct api_field send_in_fields[] = {
    TEXT("to", "The agency to ask.", "police.example", .least = 1, .most = NAME_BYTES, .engine = "asked"),
    TEXT("kind", "What is asked for. From `subscriber` on, a request is personal and police data.", "context",
         .word = inquiry_kind_name, .engine = "inquiry.kind"),
    TEXT("about", "The id of an object, or a value.", "evil.example", OPTIONAL, .least = 1, .most = ITEM_VALUE_BYTES_MAX,
         .engine = "inquiry.about_text"),
    TEXT("text", "The question.", "Who else has seen it?", OPTIONAL, .most = INQUIRY_TEXT_BYTES_MAX, .engine = "inquiry.text"),
    TEXT("urgency", "7 days, 3 days or 8 hours from its receipt.", "normal", OPTIONAL, .word = inquiry_urgency_name,
         .usual = INQUIRY_NORMAL, .engine = "inquiry.urgency"),
    TIME("deadline", "A fixed one instead.", OPTIONAL, .engine = "inquiry.deadline_ms"),
    LABEL("Its label.", OPTIONAL, .usual = TLP_AMBER),
    WORDS("purpose", "What the answer is needed for.", "network-defence", OPTIONAL, .engine = "inquiry.purpose"),
    WORDS("legal_basis", "This agency's legal basis.", "NIS2 Art. 29", OPTIONAL, .engine = "inquiry.legal_basis"),
    OWN_SOURCE(),
    {0},
};
SHAPE(send_in, "InformationRequestInput", "A question to one agency.");

static const struct api_field state_out_fields[] = {
    TEXT("id", "The request's id.", A_REQUEST),
    STATE,
    WARNING,
    {0},
};
SHAPE(state_out, "InformationRequestState", "The message is on disk.");

static const struct api_field answer_in_fields[] = {
    REQUEST_ID,
    WORDS("text", "The answer in words.", "Two of our members.", OPTIONAL, .least = 1, .engine = "reason"),
    TEXT("objects", "The ids of objects that answer it. Publish them to the asker first.", AN_ID, OPTIONAL, MANY, .least = 1,
         .most = ITEM_ID_BYTES_MAX, .count_max = INQUIRY_OBJECTS_MAX),
    FLAG("no_record", "This agency holds nothing on the subject.", OPTIONAL),
    FLAG("partly", "More will follow.", OPTIONAL, OWN),
    OWN_SOURCE(),
    {0},
};
SHAPE(answer_in, "AnswerInput", "An answer: words, objects or both, or `no_record`.");

static const struct api_field reason_in_fields[] = {
    REQUEST_ID,
    WORDS("reason", "The other agency reads it.", "not within our remit", .least = 1),
    OWN_SOURCE(),
    {0},
};
SHAPE(reason_in, "ReasonInput", "Why.");

static bool send_more(struct api_call *call, struct json_out *json) {
    const struct bytes about = api_text(call, "about");
    const unsigned kind = stixid_type(about).size > 0 ? INQUIRY_ABOUT_OBJECT : INQUIRY_ABOUT_VALUE;
    json_out_keys(json, KEY_IF(about.size > 0, KEY("inquiry.about", kind)));
    return true;
}

static bool answer_more(struct api_call *call, struct json_out *json) {
    const struct jsontree_node *objects = api_given(call, "objects");
    const bool none = api_flag(call, "no_record");
    json_out_keys(json, KEY("state", (unsigned)(api_flag(call, "partly") ? INQUIRY_PARTLY_ANSWERED : INQUIRY_ANSWERED)));
    return none != (api_given(call, "text") || (objects && objects->child != 0)) ||
           api_refuse(call, MHD_HTTP_UNPROCESSABLE_CONTENT, "api.member-choice", WITH(members, "no_record, and text or objects"));
}

static bool refuse_more(struct api_call *call, struct json_out *json) {
    (void)call;
    json_out_keys(json, KEY("state", (unsigned)INQUIRY_REFUSED));
    return true;
}

static bool cancel_more(struct api_call *call, struct json_out *json) {
    (void)call;
    json_out_keys(json, KEY("state", (unsigned)INQUIRY_CANCEL_SENT));
    return true;
}

#define ASKS .right = RIGHT_REQUESTS, .writes = true, .out = &state_out

static const struct api_operation operations[] = {
    {"list_requests", "GET", "/requests", "List requests for information", .reasoned = true, .out = &requests_out,
     .request = "request list"},
    {"send_request", "POST", "/requests", "Ask a partner for information", NULL, ASKS, .in = &send_in,
     .example = "{\"to\":\"police.example\",\"kind\":\"context\",\"about\":\"evil.example\",\"text\":\"Who else has seen it?\"}",
     .request = "request send", .more = send_more},
    {"get_request", "GET", "/requests/{id}", "Get one request, with its answer",
     "This does not tell the asker that a person has seen it.", .right = RIGHT_REQUESTS, .reasoned = true, .in = &request_in,
     .out = &request, .request = "request show"},
    {"answer_request", "POST", "/requests/{id}/answer", "Answer a partner's request", NULL, ASKS, .in = &answer_in,
     .example = "{\"text\":\"Two of our members.\"}", .request = "request tell", .more = answer_more},
    {"refuse_request", "POST", "/requests/{id}/refusal", "Refuse a partner's request", NULL, ASKS, .in = &reason_in,
     .example = "{\"reason\":\"not within our remit\"}", .request = "request tell", .more = refuse_more},
    {"cancel_request", "POST", "/requests/{id}/cancellation", "Cancel an own request", NULL, ASKS, .in = &reason_in,
     .example = "{\"reason\":\"no longer needed\"}", .request = "request tell", .more = cancel_more},
    {0}};

const struct api_subject api_exchanges = {31, "exchanges", nullptr, operations};
