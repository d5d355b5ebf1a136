/* The API's operations for a case's export. */
#include "node/web/request_json.h"
#include "node/apps/casework/requests.h"
#include "node/formats/json/document_map.h"
#include "node/web/api/api_table.h"

#include <sodium.h>

#define A_KEY             "3f9b0c6e5a7104d2"
#define KEYS_MAX          10000
#define ARCHIVE_BYTES_MAX (32u << 20)

#define CHOICE_FIELDS                                                                                                              \
    TEXT("case", "The case's name.", "K-12", .least = 1, .most = CASE_NAME_BYTES_MAX, .engine = "name"),                           \
        TEXT("include", "The keys of items that go, although they would be left out.", A_KEY, MANY, OPTIONAL, .least = 1,          \
             .most = ITEM_ID_BYTES_MAX, .count_max = KEYS_MAX, .engine = "records"),                                               \
        TEXT("without", "The keys of items to leave out.", A_KEY, MANY, OPTIONAL, .least = 1, .most = ITEM_ID_BYTES_MAX,           \
             .count_max = KEYS_MAX),                                                                                               \
        FLAG("earlier", "What corrected records said before goes too.", OPTIONAL)
#define SUM_FIELDS                                                                                                                 \
    NUMBER("count", "How many items the case has.", 12), NUMBER("left_out", "How many of them are left out.", 3),                  \
        TEXT("mark", "It stands for all that goes.", "5c1e9a7d03b2f6415c1e9a7d03b2f641"),                                          \
        LABEL("The strictest of what goes.", OPTIONAL)

/* --- the engine's reply --- */

struct taking {
    struct buf items, file, last;
    struct json_out json; /* of `items` */
    struct api_call *call;
    enum err err;
};

/* An error would end the connection, which all tokens share. */
static enum err part_take(void *context, const struct frame *frame) {
    struct taking *taking = context;
    struct pack_reader reader = pack_reader_of(frame->body);
    if (taking->err != OK) return OK;
    if (frame->type == FRAME_ANSWER_KEPT) {
        taking->err = link_bytes(&taking->file, frame);
        if (taking->file.size > ARCHIVE_BYTES_MAX) taking->err = ERR_TOO_BIG;
        if (taking->err == OK && !web_call_holds(taking->call->request, frame->body.size)) taking->err = ERR_BUSY;
    } else if (document_string(frame->body, "key").size > 0) {
        if (taking->call->operation->more == NULL) taking->err = document_json(&taking->json, &reader);
    } else {
        buf_clear(&taking->last);
        buf_put(&taking->last, frame->body);
    }
    return OK;
}

static void archive_put(struct json_out *json, struct bytes file) {
    SCOPED struct buf text = {0};
    const size_t size = sodium_base64_ENCODED_LEN(file.size, sodium_base64_VARIANT_ORIGINAL);
    char *room = (char *)buf_grow(&text, size);
    if (room)
        json_out_keys(json, KEY("archive", sodium_bin2base64(room, size, file.data, file.size, sodium_base64_VARIANT_ORIGINAL)));
    json->out->failed |= !room;
}

static void answer(struct api_call *call, struct taking *taking) {
    SCOPED struct buf told = {0};
    struct json_out json = json_out_of(&told);
    struct pack_reader reader = pack_reader_of(bytes_of_buf(&taking->last));
    json_out_array_end(&taking->json);
    if (taking->err == OK) taking->err = document_json(&json, &reader);
    if (taking->err == OK) {
        json = api_told_reopen(&told);
        json_out_key(&json, "items");
        json_out_raw(&json, bytes_of_buf(&taking->items));
        if (taking->file.size > 0) archive_put(&json, bytes_of_buf(&taking->file));
        json_out_object_end(&json);
        if (told.failed || taking->items.failed) taking->err = ERR_MEMORY;
    }
    if (taking->err == OK)
        api_answer(call, bytes_of_buf(&told));
    else if (taking->err == ERR_TOO_BIG)
        (void)api_refuse(call, MHD_HTTP_UNPROCESSABLE_CONTENT, "export.large");
    else
        (void)api_failed(call, &(struct link_end){.err = taking->err});
}

static bool archive_more(struct api_call *call, struct json_out *json) {
    (void)call;
    json_out_keys(json, KEY("form", (unsigned)CASE_EXPORT_ARCHIVE));
    return true;
}

static void export_make(struct api_call *call) {
    struct taking taking = {.call = call};
    taking.json = json_out_of(&taking.items);
    json_out_array(&taking.json);
    if (api_ask_row_parts(call, part_take, &taking)) answer(call, &taking);
    buf_free(&taking.items);
    buf_free(&taking.file);
    buf_free(&taking.last);
}

/* --- the operations --- */

static const struct api_field preview_in_fields[] = {
    CHOICE_FIELDS,
    NUMBER("after", "The `after` of the answer before.", 0, OPTIONAL, .most = UINT32_MAX),
    {0},
};
SHAPE(preview_in, "CasePreviewInput", "A case, and a choice among its items.");

static const struct api_field item_fields[] = {
    TEXT("key", "By which it is chosen. An own record's key is its id.", A_KEY),
    TEXT("kind", "name, about, record, earlier, hit, match, request, answer, publication, object, group, task, result or end.",
         "record"),
    NUMBER("depth", "Above 0, it belongs to the last item with a lower depth.", 0),
    TEXT("title", "What people call it.", "Anna Example", OPTIONAL),
    TEXT("text", "Its words; a long text is cut.", "Seen at the harbour.", OPTIONAL),
    LABEL("Its label.", OPTIONAL),
    FLAG("goes", "The export has it."),
    TEXT("reason",
         "Why not: it is `protected`, `names` a protected person, its `parent` is left out, it is an `earlier` text, it is an "
         "`unread` file, it has a `number` that may be a protected person's, or that was `chosen`.",
         "protected", OPTIONAL),
    TEXT("number",
         "For the reason `number`: a telephone number, account, wallet or e-mail address that no record in the export has.",
         "0664 555 0188", OPTIONAL),
    FLAG("unread", "It is a file that was not searched for the names of protected persons."),
    {0},
};
SHAPE(item, "CaseItem", "One thing that an export can have.");

static const struct api_field preview_out_fields[] = {
    ITEMS(item),
    SUM_FIELDS,
    NUMBER("after", "For the next items; 0: these were the last.", 0),
    {0},
};
SHAPE(preview_out, "CasePreview", "What an export would have.");

static const struct api_field export_in_fields[] = {
    CHOICE_FIELDS,
    TEXT("mark", "That of a preview. If other items would go now, the export is refused.", "5c1e9a7d03b2f6415c1e9a7d03b2f641",
         OPTIONAL, .most = 32),
    TEXT("language", "Of the index: de, or else English.", "de", OPTIONAL, .most = 35),
    {0},
};
SHAPE(export_in, "CaseExportInput", "A case, and a choice among its items.");

static const struct api_field export_out_fields[] = {
    TEXT("archive", "The ZIP file, in base64.", "UEsFBgAAAAAAAAAAAAAAAAAAAAAAAA=="),
    TEXT("file", "A name for it.", "K-12.zip"),
    SUM_FIELDS,
    {0},
};
SHAPE(export_out, "CaseExport", "A case with a signed index.");

#define EXPORT                                                                                                                     \
    .right = RIGHT_CASE_EXPORT, .reasoned = true, .example = "{\"case\":\"K-12\"}", .request = "case export", .make = export_make

static const struct api_operation operations[] = {
    {"preview_case_export", "POST", "/cases/previews", "List what a case's export would have",
     "It also needs the right `records`, and `own_records: yes` for the policy's exit `taxii`.", EXPORT, .in = &preview_in,
     .out = &preview_out},
    {"export_case", "POST", "/cases/exports", "Export a case",
     "Witnesses, victims and minors, and all that names them, go only if `include` has them. The archive has up to 32 MiB.", EXPORT,
     .in = &export_in, .out = &export_out, .more = archive_more},
    {0}};

const struct api_subject api_cases = {80, "cases", "A case's export, as the console and the command line make it.", operations};
