/* The API's operations that publish, correct and recall, and say who has what. */
#include "gossip/statements/alert.h"
#include "node/formats/stix/about.h"
#include "node/base/clock.h"
#include "node/engine/holdings/objects/recall_text.h"
#include "node/formats/cover.h"
#include "node/formats/intake.h"
#include "node/formats/stix/correction.h"
#include "node/formats/text/encoding.h"
#include "node/formats/text/uuid.h"
#include "node/web/api/api_objects.h"
#include "node/web/api/api_share.h"
#include "node/web/api/api_table.h"

#include <sodium.h>
#include <stdio.h>

#define A_PUBLICATION "5f1c0b7e9a3d4c21"

/* --- publishing --- */

static const char *format_word(uint64_t number) {
    if (number == INTAKE_FORMAT_LAST + 1) return "text";
    return number <= INTAKE_FORMAT_LAST ? intake_format_name((enum intake_format)number) : NULL;
}

static const char *pap_word(uint64_t number) {
    return number >= PAP_CLEAR && number <= PAP_RED ? pap_name((enum pap)number) : NULL;
}

#define DRY_RUN FLAG("dry_run", "Only say what would happen.", OPTIONAL)
#define TERMS                                                                                                                      \
    TEXT("to", "The recipients: names of agencies, and `group:NAME`. Give this or `to_all`.", "group:nightfall", OPTIONAL, MANY,   \
         .least = 1, .most = NAME_BYTES, .count_max = 256),                                                                        \
        FLAG("to_all", "To all partners. The token needs the recipients `*`.", OPTIONAL),                                          \
        TEXT("pap", "What recipients may do with the values.", "PAP:GREEN", OPTIONAL, .word = pap_word),                           \
        TEXT("purposes", "The only purposes for which it may be used.", "network-defence", OPTIONAL, MANY, .least = 1,             \
             .most = MARKS_NAME_BYTES_MAX, .count_max = 16),                                                                       \
        TEXT("legal_basis", "The legal basis for sending it.", "NIS2 Art. 29", OPTIONAL, .most = MARKS_NAME_BYTES_MAX),            \
        TIME("retain_until", "When every recipient erases it.", OPTIONAL), FLAG("personal", "It is personal data.", OPTIONAL),     \
        OWN_SOURCE(), DRY_RUN

static const struct api_field publish_in_fields[] = {
    TEXT("values", "Addresses, domains, URLs and hashes. Each becomes an indicator.", "evil.example", OPTIONAL, MANY, .least = 1,
         .most = ITEM_VALUE_BYTES_MAX, .count_max = 20000),
    TEXT("content", "The text of a file: STIX, MISP, a list, CSV, YARA, Sigma or Suricata. At most 20,000 objects.", "evil.example",
         OPTIONAL, .least = 1, .most = WEB_BODY_BYTES_MAX),
    TEXT("content_base64",
         "A file in base64. It may also be packed, an archive or a workbook, or with the format `text` a PDF, a Word document, a "
         "mail "
         "or a web page. One that cannot be read gets 422 `api.not-text`.",
         "ZXZpbC5leGFtcGxlCg==", OPTIONAL, .least = 1, .most = WEB_BODY_BYTES_MAX),
    TEXT("encoding",
         "Of `content_base64`, if it is not UTF-8 and has no byte order mark: one of Windows, ISO 8859, KOI8, DOS, UTF-16 or East "
         "Asia. "
         "Without it, other bytes that would be stored refuse the input.",
         "windows-1250", OPTIONAL, .most = ENCODING_NAME_BYTES - 1),
    FLAG("unread", "Also send files inside the input, such as artifacts, that cannot be checked: a person has read them.",
         OPTIONAL),
    FLAG("drafts", "Also send MISP events whose `published` is false, as in many vendors' files.", OPTIONAL),
    TEXT("name", "The file's name. A label in it covers all of the file, and it may decide among layouts.", "iocs_TLP-AMBER.xlsx",
         OPTIONAL, .most = 255),
    TABLE_FIELDS("How to read columns of a table, by their names or numbers, as with `publish --column`.", "dst_ip=ip"),
    TEXT("format", "By default it is recognised. `text` takes the indicators out of prose, and publishes only them.", "auto",
         OPTIONAL, .word = format_word),
    LABEL("The label. An object with a stricter one of its own keeps that; one without any needs this.", OPTIONAL),
    TEXT("title", "Adds a report of this name, which lists the objects. If one entry is refused, nothing goes.", "Invoice phishing",
         OPTIONAL, .most = COVER_TITLE_BYTES),
    TEXT("summary", "The report's text.", "Mails with a false invoice.", OPTIONAL, .most = COVER_SUMMARY_BYTES),
    TEXT("source", "The report's source: a name or a URL.", "Case 4711", OPTIONAL, .most = COVER_SOURCE_BYTES),
    TERMS,
    {0},
};
SHAPE(publish_in, "PublishInput", "What to publish, and to whom. Give one of `values`, `content` and `content_base64`.");

static const struct api_field addressee_fields[] = {
    TEXT("agency", "Its name.", AN_AGENCY, .engine = "name"),
    NUMBER("nodes", "How many nodes it has. 0: a guest, or a group's member that is not trusted here and gets nothing.", 1),
    FLAG("guest", "It has no node, and fetches what is addressed to it by name.", OPTIONAL),
    TEXT("away", "Why it gets the objects only later.", "no key of it is known yet", UNKEPT),
    {0},
};
SHAPE(addressee, "Addressee", "An agency that a publication goes to.");

static const struct api_field entry_fields[] = {
    TEXT("id", "Its STIX id.", AN_ID, UNKEPT),
    TEXT("type", "Its STIX type.", "indicator", UNKEPT),
    TEXT("value", "Its first value, or its name.", "evil.example", UNKEPT),
    NUMBER("line", "Its line in the input.", 1),
    TEXT("state", "`goes`, `known` (it was published before) or `refused`.", "goes"),
    TEXT("rule", "The id of the rule that refused it, or that warns of one that goes.", "token", OPTIONAL),
    TEXT("reason", "The same for people.", "its label is stricter than this token's", UNKEPT),
    {0},
};
SHAPE(entry, "PublishedEntry", "What became of one entry of the input.");

static const struct api_field omission_fields[] = {
    TEXT("reason", "Which, for people.", "comments"),
    NUMBER("count", "How many.", 2),
    {0},
};
SHAPE(omission, "Omission", "Entries of the input that became no object.");

#define FATE(name, about)                                                                                                          \
    NUMBER(name, about, 1), TEXT(name "_named", "The first ten of them, by value or id.", "evil.example", MANY)

static const struct api_field forecast_fields[] = {
    TEXT("agency", "Its name.", AN_AGENCY),
    FATE("goes", "Objects that it would get."),
    FATE("replaced", "Those of them that take the place of a version that it has."),
    FATE("recalled", "Objects that would be recalled there."),
    FATE("refused", "Entries that would be refused."),
    FATE("passed_over", "Objects that stay recalled, or have a later version."),
    FATE("known", "Objects that it has already."),
    {0},
};
SHAPE(forecast, "Forecast", "What would happen at one agency. One that is no recipient is listed if it would get a recall.");

#define WAS_DRY    FLAG("dry_run", "Nothing was done.")
#define ADDRESSEES RECORD("recipients", "To whom it goes.", addressee, MANY, OPTIONAL)

static const struct api_field publish_out_fields[] = {
    TEXT("id", "The publication's id; absent in a dry run.", A_PUBLICATION, OPTIONAL, .engine = "publication"),
    WAS_DRY,
    TEXT("format", "The format that was read.", "list"),
    NUMBER("accepted", "New objects.", 2),
    NUMBER("known", "Objects that were published before.", 0),
    NUMBER("refused", "Entries that were refused. Without a title, the others still go.", 0),
    NUMBER("withdrawn", "Objects that were recalled, because their MISP events have deleted them or no longer have them.", 0),
    NUMBER("stale", "Accepted indicators that are too old to be blocked.", 0, OPTIONAL),
    NUMBER("missing_kept", "Attributes that their events no longer have, and that stay published; `notes` says why.", 0),
    NUMBER("set_aside", "Values in prose that were not taken, such as its sources.", 0, .engine = "aside_count"),
    WARNING,
    ADDRESSEES,
    RECORD("forecast", "Of a dry run.", forecast, MANY, UNKEPT),
    RECORD("entries", "Each entry. A repeated answer has only those with a `rule`, by their `line`.", entry, MANY, OPTIONAL,
           .engine = "rows", .kept_with = "rule"),
    RECORD("left_out", "What was passed over.", omission, MANY, UNKEPT),
    TEXT("notes", "Remarks on the input, for people.", "line 1: the column 'notes' is left out", MANY, UNKEPT),
    {0},
};
SHAPE(publish_out, "Published", "What was published. It is on disk, and will reach the recipients.");

static bool base64_read(struct buf *out, struct bytes text) {
    return buf_reserve(out, text.size) && sodium_base642bin(out->data, text.size, (const char *)text.data, text.size, "\r\n",
                                                            &out->size, NULL, sodium_base64_VARIANT_ORIGINAL) == 0;
}

static void publish(struct api_call *call) {
    const struct bytes content = api_text(call, "content"), encoded = api_text(call, "content_base64");
    char name[ENCODING_NAME_BYTES];
    struct encoding encoding = {0};
    SCOPED struct buf text = {0};
    api_joined(&text, call, "values", '\n');
    const bool listed = text.size > 0;
    if (listed) buf_put_u8(&text, '\n');
    if (text.failed)
        (void)api_failed(call, &(struct link_end){.err = ERR_MEMORY});
    else if (listed + (content.size > 0) + (encoded.size > 0) != 1)
        (void)api_refuse(call, MHD_HTTP_UNPROCESSABLE_CONTENT, "api.member-choice",
                         WITH(members, "values, content, content_base64"));
    else if (encoded.size > 0 && !base64_read(&text, encoded))
        (void)api_refuse(call, MHD_HTTP_UNPROCESSABLE_CONTENT, "api.member-invalid", WITH(member, "content_base64"),
                         WITH(wanted, "base64"));
    else if (!encoding_choose(&encoding, name, api_text(call, "encoding")) || (encoding.name && encoded.size == 0))
        (void)api_refuse(call, MHD_HTTP_UNPROCESSABLE_CONTENT, "api.member-invalid", WITH(member, "encoding"),
                         WITH(wanted, "a name such as windows-1250, given with content_base64"));
    else
        api_share(call, content.size > 0 ? content : bytes_of_buf(&text), !listed,
                  listed ? bytes_of_text("list") : api_text(call, "format"), "", "");
}

static const struct api_field share_in_fields[] = {
    OBJECT_ID(),
    AUTHOR(),
    FLAG("texts", "Of a MISP event, also the texts and reports.", OPTIONAL),
    FLAG("files", "Of a MISP event, also the attachments and samples.", OPTIONAL),
    FLAG("alone", "Of a report, only the report, without the objects that it lists.", OPTIONAL),
    FLAG("unread", "Also send files that cannot be checked: a person has read them.", OPTIONAL),
    TERMS,
    {0},
};
SHAPE(share_in, "ShareInput", "Which kept object to share, and with whom.");

/* --- publications --- */

static const char *side_word(uint64_t number) { return number == 0 ? "own" : number == 1 ? "received" : NULL; }

#define PUBLICATION_ID TEXT("id", "The publication's id.", A_PUBLICATION, IN_PATH)
#define PUBLICATION                                                                                                                \
    TEXT("id", "Its id. A received one goes by the id of one of its objects.", A_PUBLICATION),                                     \
        TEXT("title", "A name for people; absent after a recall.", "Invoice phishing", OPTIONAL, .engine = "heading"),             \
        TEXT("author", "The agency that published it.", AN_AGENCY), FLAG("own", "That is this agency."),                           \
        TEXT("by", "Who published it here.", "token soar", OPTIONAL), LABEL("Its strictest label.", .engine = "label"),            \
        TIME("time", "When it was published, or arrived.", OPTIONAL), TIME("recalled", "When it was recalled.", OPTIONAL),         \
        TEXT("group", "The group that it went to.", "nightfall", OPTIONAL),                                                        \
        TEXT("to", "The agencies that an own one was addressed to.", "police.example", MANY),                                      \
        FLAG("to_all", "It went to all partners."),                                                                                \
        TEXT("report", "The id of its report or MISP event, for a dossier.", "report--0c7b5b88-8ff7-4a4d-aa9d-feb398cd0061",       \
             OPTIONAL, .engine = "cover"),                                                                                         \
        NUMBER("objects", "How many of its objects are stored, and for this token.", 3, .engine = "parts")
#define ARRIVAL TEXT("arrival", "`received`, `not-yet`, `refuses-us` or `unknown`.", "received", OPTIONAL, .slug = true)
#define LINKED  FLAG("linked", "This node has a link to it now.")
#define AGENCY  TEXT("agency", "Its name.", "police.example")

static const struct api_field publications_in_fields[] = {
    TEXT("side", "Own ones by default.", "own", IN_QUERY, .word = side_word, .spelled = true),
    TEXT("words", "Words that all occur in one of its objects, or name its author.", "invoice", IN_QUERY, .most = 1024),
    CURSOR(.engine = "before"),
    LIMIT(),
    {0},
};
PARAMETERS(publications_in);

static const struct api_field publication_fields[] = {
    PUBLICATION,
    {0},
};
SHAPE(publication, "Publication", "What was published in one go.");

static const struct api_field publications_out_fields[] = {
    ITEMS(publication, .engine = "publications"),
    NEXT,
    {0},
};
SHAPE(publications_out, "PublicationPage", "Publications, newest first.");

static const struct api_field publication_in_fields[] = {
    PUBLICATION_ID,
    AUTHOR(),
    {0},
};
PARAMETERS(publication_in);

static const struct api_field reader_fields[] = {
    AGENCY,
    TEXT("state",
         "`sent`, `waits`, `unsent`, `passed` or `unknown`. After a recall it is the receipt: `waiting`, then `withdrawn`, then "
         "`erased`, among others.",
         "sent", .slug = true),
    ARRIVAL,
    FLAG("received", "Its node has confirmed the newest object. False after a recall."),
    FLAG("seen", "It has reported a sighting."),
    LINKED,
    TEXT("through", "The agency that passed it on.", AN_AGENCY, OPTIONAL),
    {0},
};
SHAPE(reader, "PublicationRecipient", "An agency that has an own publication, or had it.");

static const struct api_field publication_out_fields[] = {
    PUBLICATION,
    RECORD("recipients", "Of an own one.", reader, MANY, .engine = "readers"),
    {0},
};
SHAPE(publication_out, "PublicationDetails", "A publication, and who has it.");

static const struct api_field parts_in_fields[] = {
    PUBLICATION_ID, AUTHOR(), CURSOR(.engine = "offset"), LIMIT(), {0},
};
PARAMETERS(parts_in);

static const struct api_field part_fields[] = {
    TEXT("id", "Its STIX id.", AN_ID),
    TEXT("type", "Its STIX type.", "indicator"),
    TEXT("title", "A name for people.", "evil.example", .engine = "heading"),
    LABEL("Its label.", .engine = "label"),
    {0},
};
SHAPE(part, "PublicationObject", "An object of a publication.");

static const struct api_field parts_out_fields[] = {
    ITEMS(part, .engine = "objects"),
    NEXT,
    {0},
};
SHAPE(parts_out, "PublicationObjectPage", "The objects of a publication.");

static void parts_list(struct api_call *call) {
    SCOPED struct buf told = {0};
    struct json_out json = json_out_of(&told);
    const uint64_t next = api_number(call, "cursor") + api_number(call, "limit");
    if (api_ask_row(call, &json)) {
        const uint64_t count = document_number(bytes_of_buf(&call->document), "parts");
        json = api_told_reopen(&told);
        json_out_keys(&json, KEY("cursor", next < count ? next : 0));
        json_out_object_end(&json);
        api_answer(call, bytes_of_buf(&told));
    }
}

/* --- recalls and corrections --- */

#define REASON TEXT("reason", "Why. The recipients read it.", "a false positive", .least = 1, .most = RECALL_REASON_BYTES_MAX)

static const struct api_field whole_in_fields[] = {
    PUBLICATION_ID,
    REASON,
    DRY_RUN,
    {0},
};
SHAPE(whole_in, "PublicationRecallInput", "Why a publication is recalled.");

static const struct api_field whole_out_fields[] = {
    TEXT("id", "The publication's id.", A_PUBLICATION),
    WAS_DRY,
    NUMBER("recalled", "Objects that end.", 3, .engine = "ended"),
    NUMBER("kept", "Objects that stay with the recipients of another publication.", 0),
    {0},
};
SHAPE(whole_out, "PublicationRecalled", "This node no longer shows the objects. The publication's recipients have the receipts.");

static const struct api_field recall_in_fields[] = {
    OBJECT_ID(OWN),
    REASON,
    DRY_RUN,
    {0},
};
SHAPE(recall_in, "ObjectRecallInput", "Why an object is recalled.");

static const struct api_field recall_out_fields[] = {
    WAS_DRY,
    NUMBER("objects", "The object, and those that belong to it.", 1),
    NUMBER("versions", "Their stored versions.", 1),
    {0},
};
SHAPE(recall_out, "ObjectRecalled", "This node no longer shows the object. Its recipients have the receipts.");

static bool recall_more(struct api_call *call, struct json_out *json) {
    json_out_keys(json, KEY("cause", (unsigned)RECALL_BY_AUTHOR));
    json_out_key(json, "ids");
    json_out_array(json);
    json_out_string(json, api_text(call, "id"));
    json_out_array_end(json);
    return true;
}

static const struct api_field holders_in_fields[] = {
    OBJECT_ID(.engine = "name"),
    AUTHOR(.engine = "note"),
    {0},
};
PARAMETERS(holders_in);

static const struct api_field holder_fields[] = {
    AGENCY,
    TEXT("sent", "`yes`, `no`, `waits` or `unknown`; or it is the `author`, or the object came `via` it.", "yes"),
    ARRIVAL,
    FLAG("received", "It has confirmed the object."),
    TIME("seen", "When a person there saw an alert.", OPTIONAL),
    NUMBER("sightings", "How often it has seen the object's values.", 0),
    LINKED,
    FLAG("may", "The policy would let it have the object now."),
    TEXT("rule", "The id of the rule that decides that.", "tlp.green"),
    {0},
};
SHAPE(holder, "ObjectRecipient", "Whether one partner has an object.");

static const struct api_field receipt_fields[] = {
    AGENCY,
    TEXT("state", "`waiting`, then `withdrawn`, then `erased`, among others.", "withdrawn", .slug = true),
    TIME("withdrawn", "Since when it does not show the object.", OPTIONAL),
    TIME("erased", "Since when the object is off its disk.", OPTIONAL),
    TEXT("through", "The agency that had passed the object on.", AN_AGENCY, OPTIONAL),
    {0},
};
SHAPE(receipt, "Receipt", "One recipient's answer to a recall.");

static const struct api_field holders_out_fields[] = {
    RECORD("recipients", "All partners, while the object is stored.", holder, MANY, .engine = "agencies"),
    TIME("recalled", "When it was recalled.", OPTIONAL),
    TEXT("reason", "Why.", "a false positive", OPTIONAL),
    RECORD("receipts", "Of the recall. A recipient of several versions has one for each.", receipt, MANY),
    NUMBER("waiting", "The receipts that are still awaited, until they say `erased`.", 0),
    {0},
};
SHAPE(holders_out, "ObjectRecipients", "Who has an object, and who has answered its recall.");

static const struct api_field correct_in_fields[] = {
    OBJECT_ID(),
    TEXT("reason", "What was wrong. The recipients read it.", "a typing error", .least = 1, .most = CORRECTION_REASON_BYTES_MAX),
    TEXT("changes", "Each is PROPERTY=VALUE. An empty value removes the property.", "name=Invoice phishing", OPTIONAL, MANY,
         .least = 2, .most = 65536, .count_max = 64),
    TEXT("content", "The whole right object, as the text of its STIX JSON.", "{}", OPTIONAL, .least = 1,
         .most = ITEM_TEXT_BYTES_MAX, .engine = "text"),
    TEXT("tlp", "A stricter label. That of a kept MISP event covers its parts.", "TLP:AMBER", OPTIONAL, .word = api_label_word),
    TIME("modified", "The `modified` of the version that you mean. If another is current, the answer is 409.", OPTIONAL,
         .engine = "version_ms"),
    OWN_SOURCE(),
    {0},
};
SHAPE(correct_in, "CorrectionInput", "What is right. Give `changes` or `content`, or only `tlp`.");

static const struct api_field corrected_fields[] = {
    AGENCY,
    TEXT("gets", "`correction`, or `recall` if it may not have the right version.", "correction"),
    TEXT("note", "Why, for people.", "it is suspended", UNKEPT),
    {0},
};
SHAPE(corrected, "CorrectionRecipient", "An agency that had the wrong version.");

static const struct api_field correct_out_fields[] = {
    TEXT("id", "The object's id.", AN_ID, .engine = "object"),
    TIME("modified", "The date of the new version."),
    RECORD("recipients", "Who is told.", corrected, MANY, OPTIONAL),
    WARNING,
    {0},
};
SHAPE(correct_out, "Corrected", "The correction is on disk.");

static bool correct_more(struct api_call *call, struct json_out *json) {
    const struct jsontree_node *changes = api_given(call, "changes");
    (void)json;
    const int given = (changes && changes->child != 0) + (api_given(call, "content") != NULL);
    return given == 1 || (given == 0 && api_given(call, "tlp")) ||
           api_refuse(call, MHD_HTTP_UNPROCESSABLE_CONTENT, "api.member-choice", WITH(members, "changes, content"));
}

/* --- alerts --- */

static const struct api_field alerts_in_fields[] = {
    CURSOR(),
    LIMIT(),
    {0},
};
PARAMETERS(alerts_in);

static const struct api_field alert_in_fields[] = {
    TEXT("kind", "What it is for.", "warning", .word = alert_kind_name),
    TEXT("text", "What the recipients shall know.", "Ransomware is spreading through the VPN gateway.", .least = 1,
         .most = ALERT_TEXT_BYTES_MAX),
    LABEL("Its label."),
    TEXT("about", "The id of an object, a value, or a person's name and date of birth.", AN_ID, OPTIONAL,
         .most = ITEM_VALUE_BYTES_MAX),
    FLAG("no_person", "A warning is about nobody, so tools get it without `personal-data`. `personal` says the opposite.",
         OPTIONAL),
    FLAG("urgent", "Recipients see it first.", OPTIONAL),
    TIME("valid_until", "When it expires.", OPTIONAL),
    TERMS,
    {0},
};
SHAPE(alert_in, "AlertInput", "An alert, and to whom it goes.");

static const struct api_field alert_out_fields[] = {
    TEXT("id", "Its STIX id.", ALERT_TYPE "--3f1b7c52-6d0e-5a41-9c77-0b8e2d4a9f10"),
    WAS_DRY,
    NUMBER("refused", "1 if a dry run has found that it cannot go.", 0),
    TEXT("rule", "The id of the rule that would refuse it.", "derived.held", OPTIONAL),
    TEXT("reason", "The same for people.", "evil.example is stored here under TLP:AMBER", UNKEPT),
    WARNING,
    ADDRESSEES,
    {0},
};
SHAPE(alert_out, "AlertSent", "The alert is on disk. It is an object like any other, so it has recipients and can be recalled.");

static void alerts_list(struct api_call *call) { api_objects_newest(call, bytes_of_text("type = \"" ALERT_TYPE "\"")); }

static void alert_send(struct api_call *call) {
    const uint64_t now_ms = clock_wall_ms(), until_ms = api_number(call, "valid_until");
    uint8_t random[UUID_BYTES], uuid[UUID_BYTES];
    char id[sizeof ALERT_TYPE "--" + UUID_CHARS] = ALERT_TYPE "--";
    SCOPED struct buf text = {0};
    struct json_out json = json_out_of(&text);
    const bool says =
        bytes_equal_text(api_text(call, "kind"), "warning") && (api_flag(call, "personal") || api_flag(call, "no_person"));
    randombytes_buf(random, sizeof random);
    uuid_v5(uuid, call->request->web->settings.agency_id, bytes_of(random, sizeof random));
    uuid_text(id + sizeof ALERT_TYPE "--" - 1, uuid);
    json_out_map(&json, KEY("type", ALERT_TYPE), KEY("spec_version", "2.1"), KEY("id", id), KEY_MOMENT("created", now_ms),
                 KEY_MOMENT("modified", now_ms), KEY("alert_kind", api_text(call, "kind")),
                 KEY_IF(until_ms != 0, KEY_MOMENT("valid_until", until_ms)),
                 KEY_IF(says, KEY(ABOUT_PERSON_KEY, api_flag(call, "personal"))),
                 KEY_IF(api_flag(call, "urgent"), KEY("urgent", (bool)true)),
                 KEY_IF(api_text(call, "about").size > 0, KEY("about", api_text(call, "about"))),
                 KEY("description", api_text(call, "text")));
    const bool unsaid = !says && bytes_equal_text(api_text(call, "kind"), "warning");
    api_share(call, bytes_of_buf(&text), false, bytes_of_text("stix"), id,
              unsaid ? "only tools that get personal-data will have this alert. If it is about nobody, give no_person" : "");
}

#define SHARES .right = RIGHT_SHARE, .writes = true

static const struct api_operation operations[] = {
    {"publish", "POST", "/publications", "Publish values or a file",
     "Entries that are refused do not stop the others, so look at `refused`. If all are refused, or one part of a report, the "
     "answer "
     "is 422. A long list that stops midway gets `publish.midway`; the same request, also with the same Idempotency-Key, completes "
     "it.",
     SHARES, .resumable = true, .in = &publish_in, .out = &publish_out,
     .example = "{\"values\":[\"evil.example\",\"198.51.100.7\"],\"title\":\"Invoice "
                "phishing\",\"tlp\":\"TLP:AMBER\",\"to\":[\"group:nightfall\"]}",
     .make = publish},
    {"list_publications", "GET", "/publications", "List own or received publications", .in = &publications_in,
     .out = &publications_out, .request = "publication list"},
    {"get_publication", "GET", "/publications/{id}", "See who has a publication, or has answered its recall", .in = &publication_in,
     .out = &publication_out, .request = "publication show"},
    {"list_publication_objects", "GET", "/publications/{id}/objects", "List the objects of a publication", .in = &parts_in,
     .out = &parts_out, .request = "publication show", .make = parts_list},
    {"recall_publication", "POST", "/publications/{id}/recall", "Recall a whole publication", NULL, SHARES, .in = &whole_in,
     .out = &whole_out, .example = "{\"reason\":\"sent to the wrong group\"}", .request = "publication recall"},
    {"get_object_recipients", "GET", "/objects/{id}/recipients", "See who has an object, or has answered its recall",
     .in = &holders_in, .out = &holders_out, .request = "reach object"},
    {"share_object", "POST", "/objects/{id}/share", "Share an object that this agency keeps",
     "Publishes it as the agency's own. The id `x-misp-event--UUID` stands for a whole event. Parts that MISP restricts are "
     "refused, and the others still go, so look at `refused`.",
     SHARES, .resumable = true, .in = &share_in, .out = &publish_out, .example = "{\"to\":[\"police.example\"]}",
     .make = api_share_kept},
    {"recall_object", "POST", "/objects/{id}/recall", "Recall one object",
     "Recalls all its versions. A report's indicators stay: recall its publication to end them too.", SHARES, .in = &recall_in,
     .out = &recall_out, .example = "{\"reason\":\"a false positive\"}", .request = "recall", .more = recall_more},
    {"correct_object", "POST", "/objects/{id}/corrections", "Correct an own object", "Everybody who has the wrong version is told.",
     SHARES, .in = &correct_in, .out = &correct_out,
     .example = "{\"reason\":\"a typing error\",\"changes\":[\"name=Invoice phishing\"]}", .request = "correct",
     .more = correct_more},
    {"list_alerts", "GET", "/alerts", "List alerts", "Reading an alert here does not tell its author that a person has seen it.",
     .in = &alerts_in, .out = &api_object_page, .make = alerts_list},
    {"send_alert", "POST", "/alerts", "Send an alert", NULL, SHARES, .in = &alert_in, .out = &alert_out,
     .example = "{\"kind\":\"warning\",\"text\":\"Ransomware is spreading through the VPN "
                "gateway.\",\"tlp\":\"TLP:AMBER\",\"to\":[\"police.example\"]}",
     .make = alert_send},
    {0}};

const struct api_subject api_publishing = {20, "publishing", "Publications and alerts, their recipients, corrections and recalls.",
                                           operations};
