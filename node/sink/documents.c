#include "node/sink/documents.h"

#include "node/formats/json/document_map.h"

#define PART_NAME_BYTES_MAX 256 /* further documents repeat no long text */
#define KEYWORD             "{\"type\":\"keyword\",\"ignore_above\":2048}"
#define DATE                "{\"type\":\"date\",\"ignore_malformed\":true}"
#define OF(members)         "{\"properties\":{" members "}}"

// clang-format off
const char document_ecs_mappings[] =
    "{\"dynamic\":false,\"_meta\":{\"comity_sink\":1},\"properties\":{"
    "\"@timestamp\":{\"type\":\"date\"},"
    "\"ecs\":" OF("\"version\":" KEYWORD) ","
    "\"tags\":" KEYWORD ","
    "\"event\":" OF("\"kind\":" KEYWORD ",\"category\":" KEYWORD ",\"type\":" KEYWORD ",\"module\":" KEYWORD ","
                    "\"dataset\":" KEYWORD ",\"original\":{\"type\":\"keyword\",\"index\":false,\"doc_values\":false}") ","
    "\"comity\":" OF("\"id\":" KEYWORD ",\"type\":" KEYWORD ",\"agency\":" KEYWORD ",\"author\":" KEYWORD ",\"tlp\":" KEYWORD ","
                     "\"name\":" KEYWORD ",\"verdict\":" KEYWORD ",\"verdict_reason\":" KEYWORD ",\"block\":" KEYWORD ","
                     "\"valid_until\":" DATE ",\"network\":{\"type\":\"ip_range\"},\"value\":" KEYWORD) ","
    "\"threat\":" OF("\"feed\":" OF("\"name\":" KEYWORD) ",\"indicator\":" OF(
        "\"type\":" KEYWORD ",\"name\":" KEYWORD ",\"description\":" KEYWORD ",\"provider\":" KEYWORD ",\"confidence\":" KEYWORD ","
        "\"first_seen\":" DATE ",\"modified_at\":" DATE ",\"marking\":" OF("\"tlp\":" KEYWORD) ",\"ip\":{\"type\":\"ip\"},"
        "\"url\":" OF("\"full\":" KEYWORD ",\"original\":" KEYWORD ",\"domain\":" KEYWORD) ","
        "\"email\":" OF("\"address\":" KEYWORD) ","
        "\"file\":" OF("\"hash\":" OF("\"md5\":" KEYWORD ",\"sha1\":" KEYWORD ",\"sha256\":" KEYWORD ",\"sha512\":" KEYWORD))))
    "}}";
// clang-format on

/* Where a value stands in a document. ECS has no field for networks and fingerprints. */
enum field {
    FIELD_IP,
    FIELD_DOMAIN,
    FIELD_URL,
    FIELD_EMAIL,
    FIELD_MD5,
    FIELD_SHA1,
    FIELD_SHA256,
    FIELD_SHA512,
    FIELD_NETWORK,
    FIELD_OTHER
};
#define BIT(field)  (1u << (field))
#define FIELDS_HASH (BIT(FIELD_MD5) | BIT(FIELD_SHA1) | BIT(FIELD_SHA256) | BIT(FIELD_SHA512))
#define FIELDS_ALL  (~0u)

static const struct kind {
    const char *name, *stix;
    enum field field;
} kinds[] = {{"ipv4", "ipv4-addr", FIELD_IP},
             {"ipv6", "ipv6-addr", FIELD_IP},
             {"domain", "domain-name", FIELD_DOMAIN},
             {"url", "url", FIELD_URL},
             {"email", "email-addr", FIELD_EMAIL},
             {"md5", "file", FIELD_MD5},
             {"sha1", "file", FIELD_SHA1},
             {"sha256", "file", FIELD_SHA256},
             {"sha512", "file", FIELD_SHA512},
             {"x509", "x509-certificate", FIELD_OTHER},
             {NULL, NULL, FIELD_OTHER}};

static const struct kind *kind_of(const struct mirror_value *value) {
    const struct kind *kind = kinds;
    while (kind->name && !bytes_equal_text(value->kind, kind->name)) kind++;
    return kind;
}

static enum field field_of(const struct mirror_value *value) {
    const enum field field = kind_of(value)->field;
    return field == FIELD_IP && memchr(value->value.data, '/', value->value.size) ? FIELD_NETWORK : field;
}

static bool alarms(struct bytes verdict) { return bytes_equal_text(verdict, "block") || bytes_equal_text(verdict, "detect"); }

/* Reads the next value that may be acted on alone. */
static bool value_next(struct pack_reader *reader, struct mirror_value *out) {
    while (schema_next(out, mirror_value_schema(), reader))
        if (alarms(out->verdict) && out->value.size > 0 && !bytes_equal_text(out->reason, "conjunction")) return true;
    return false;
}

static bool is_indicator(const struct mirror_put *put) { return bytes_equal_text(put->type, "indicator"); }

bool document_wanted(const struct mirror_put *put, uint64_t now_ms) {
    return !is_indicator(put) || (alarms(put->verdict) && (put->until_ms == 0 || now_ms < put->until_ms));
}

static struct bytes member(const struct sink_object *object, const char *name) {
    return jsontree_string(object->tree, object->root, name);
}

bool document_personal(const struct sink_object *object) {
    return object->put->personal || bytes_equal_text(member(object, "identity_class"), "individual");
}

static void verdict_write(struct json_out *json, const struct mirror_put *put) {
    if (is_indicator(put)) json_out_keys(json, KEY("verdict", put->verdict), KEY("verdict_reason", put->reason));
}

void document_message(struct buf *out, const struct sink_object *object) {
    const struct mirror_put *put = object->put;
    struct json_out json = json_out_of(out);
    struct pack_reader reader = pack_reader_of(put->values.values);
    struct mirror_value value;
    json_out_object(&json);
    json_out_keys(&json, KEY("key", object->key), KEY_HEX("agency", put->agency.data, put->agency.size), KEY("author", put->author),
                  KEY("tlp", put->label));
    verdict_write(&json, put);
    json_out_key(&json, "values");
    json_out_array(&json);
    while (value_next(&reader, &value))
        json_out_map(&json, KEY("kind", value.kind), KEY("value", value.value), KEY("verdict", value.verdict),
                     KEY("verdict_reason", value.reason));
    json_out_array_end(&json);
    json_out_key(&json, "object");
    json_out_raw(&json, put->text);
    json_out_object_end(&json);
}

/* --- ECS --- */

struct ecs {
    struct json_out json;
    const struct sink_object *object;
    unsigned fields;                    /* a bit for each enum field for which the document has a value */
    const char *type;                   /* the STIX type of the document's first value; null: none */
    size_t part;                        /* 0, or the number of a further document */
    struct bytes single[FIELD_NETWORK]; /* of each field below threat.indicator, this document's value */
};

static void section(struct ecs *ecs, const char *name) {
    json_out_key(&ecs->json, name);
    json_out_object(&ecs->json);
}

static void text_write(struct ecs *ecs, const char *name, struct bytes text) {
    if (text.size > 0) json_out_keys(&ecs->json, KEY(name, text));
}

static void values_write(struct ecs *ecs, const char *name, unsigned fields, bool to_block) {
    struct pack_reader reader = pack_reader_of(ecs->object->put->values.values);
    struct mirror_value value;
    if (!(ecs->fields & fields)) return;
    json_out_key(&ecs->json, name);
    json_out_array(&ecs->json);
    while (value_next(&reader, &value))
        if ((fields & BIT(field_of(&value))) && (!to_block || bytes_equal_text(value.verdict, "block")))
            json_out_string(&ecs->json, value.value);
    json_out_array_end(&ecs->json);
}

static void single_write(struct ecs *ecs, const char *name, enum field field) {
    if (!(ecs->fields & BIT(field))) return;
    json_out_key(&ecs->json, name);
    json_out_array(&ecs->json);
    json_out_string(&ecs->json, ecs->single[field]);
    json_out_array_end(&ecs->json);
}

/* The scale of STIX 2.1, appendix A. */
static const char *confidence_of(const struct sink_object *object) {
    const uint32_t at = jsontree_member(object->tree, object->root, bytes_of_text("confidence"));
    const struct jsontree_node *node = at ? jsontree_at(object->tree, at) : NULL;
    unsigned number = 0;
    if (!node || node->kind != JSONTREE_NUMBER || node->text.size > 3) return "Not Specified";
    for (size_t i = 0; i < node->text.size; i++) {
        if (node->text.data[i] < '0' || node->text.data[i] > '9') return "Not Specified";
        number = 10 * number + (unsigned)(node->text.data[i] - '0');
    }
    return number == 0 ? "None" : number < 30 ? "Low" : number < 70 ? "Medium" : number <= 100 ? "High" : "Not Specified";
}

static void observables_write(struct ecs *ecs) {
    single_write(ecs, "ip", FIELD_IP);
    if (ecs->fields & (BIT(FIELD_URL) | BIT(FIELD_DOMAIN))) {
        section(ecs, "url");
        single_write(ecs, "full", FIELD_URL);
        single_write(ecs, "original", FIELD_URL);
        single_write(ecs, "domain", FIELD_DOMAIN);
        json_out_object_end(&ecs->json);
    }
    if (ecs->fields & BIT(FIELD_EMAIL)) {
        section(ecs, "email");
        single_write(ecs, "address", FIELD_EMAIL);
        json_out_object_end(&ecs->json);
    }
    if (!(ecs->fields & FIELDS_HASH)) return;
    section(ecs, "file");
    section(ecs, "hash");
    for (const struct kind *kind = kinds; kind->name; kind++)
        if (BIT(kind->field) & FIELDS_HASH) single_write(ecs, kind->name, kind->field);
    json_out_object_end(&ecs->json);
    json_out_object_end(&ecs->json);
}

static void threat_write(struct ecs *ecs) {
    const struct mirror_put *put = ecs->object->put;
    const size_t prefix = put->label.size > strlen("TLP:") ? strlen("TLP:") : 0;
    section(ecs, "threat");
    json_out_key(&ecs->json, "feed");
    json_out_map(&ecs->json, KEY("name", "Comity"));
    section(ecs, "indicator");
    if (ecs->type) json_out_keys(&ecs->json, KEY("type", ecs->type));
    json_out_keys(&ecs->json, KEY("provider", put->author), KEY("confidence", confidence_of(ecs->object)));
    const struct bytes name = member(ecs->object, "name");
    if (ecs->part == 0 || name.size <= PART_NAME_BYTES_MAX) text_write(ecs, "name", name);
    if (ecs->part == 0) text_write(ecs, "description", member(ecs->object, "description"));
    text_write(ecs, "modified_at", member(ecs->object, "modified"));
    if (put->from_ms > 0) json_out_keys(&ecs->json, KEY_TIME("first_seen", put->from_ms));
    json_out_key(&ecs->json, "marking");
    json_out_map(&ecs->json, KEY("tlp", bytes_of(put->label.data + prefix, put->label.size - prefix)));
    observables_write(ecs);
    json_out_object_end(&ecs->json);
    json_out_object_end(&ecs->json);
}

static void tags_write(struct ecs *ecs) {
    const struct jsontree *tree = ecs->object->tree;
    const uint32_t labels = jsontree_member(tree, ecs->object->root, bytes_of_text("labels"));
    if (!labels || jsontree_at(tree, labels)->kind != JSONTREE_ARRAY) return;
    json_out_key(&ecs->json, "tags");
    json_out_array(&ecs->json);
    for (uint32_t at = jsontree_at(tree, labels)->child; at; at = jsontree_at(tree, at)->next)
        if (jsontree_at(tree, at)->kind == JSONTREE_STRING) json_out_string(&ecs->json, jsontree_at(tree, at)->text);
    json_out_array_end(&ecs->json);
}

bool document_ecs_part(struct buf *out, const struct sink_object *object, size_t number) {
    const struct mirror_put *put = object->put;
    const bool indicator = is_indicator(put);
    struct ecs ecs = {.json = json_out_of(out), .object = object, .part = number};
    size_t seen[FIELD_NETWORK] = {0};
    struct pack_reader reader = pack_reader_of(put->values.values);
    struct mirror_value value;
    while (value_next(&reader, &value)) {
        const enum field field = field_of(&value);
        if (field < FIELD_NETWORK ? seen[field]++ != number : number > 0) continue;
        if (field < FIELD_NETWORK) ecs.single[field] = value.value;
        ecs.fields |= BIT(field);
        if (!ecs.type) ecs.type = kind_of(&value)->stix;
    }
    if (number > 0 && (!indicator || ecs.fields == 0)) return false;
    json_out_object(&ecs.json);
    json_out_key(&ecs.json, "ecs");
    json_out_map(&ecs.json, KEY("version", "8.11.0"));
    /* Elastic's rules for indicators ask for this kind, category and type, and for a module whose name begins with "ti_". */
    json_out_key(&ecs.json, "event");
    json_out_map(&ecs.json, KEY("kind", "enrichment"), KEY("category", "threat"), KEY_IF(indicator, KEY("type", "indicator")),
                 KEY("module", "ti_comity"), KEY("dataset", indicator ? "ti_comity.indicator" : "ti_comity.context"),
                 KEY_IF(number == 0, KEY("original", put->text)));
    section(&ecs, "comity");
    json_out_keys(&ecs.json, KEY("id", put->id), KEY("type", put->type), KEY_HEX("agency", put->agency.data, put->agency.size),
                  KEY("author", put->author), KEY("tlp", put->label));
    if (!indicator) text_write(&ecs, "name", member(object, "name"));
    verdict_write(&ecs.json, put);
    if (put->until_ms > 0) json_out_keys(&ecs.json, KEY_TIME("valid_until", put->until_ms));
    if (number > 0) json_out_keys(&ecs.json, KEY("part_of", object->key));
    if (number == 0) values_write(&ecs, "block", FIELDS_ALL, true);
    values_write(&ecs, "network", BIT(FIELD_NETWORK), false);
    values_write(&ecs, "value", BIT(FIELD_OTHER), false);
    json_out_object_end(&ecs.json);
    if (number == 0) tags_write(&ecs);
    if (indicator) threat_write(&ecs);
    json_out_object_end(&ecs.json);
    return true;
}

void document_ecs(struct buf *out, const struct sink_object *object) { document_ecs_part(out, object, 0); }

/* Writes a node of the JSON tree as text again; JSON_DEPTH_MAX bounds the recursion. The sink's own documents have no scalars but
   strings, so any other scalar is written as null, which is enough to make the document differ. */
static void node_write(struct json_out *json, const struct jsontree *tree, uint32_t at, bool top) {
    const struct jsontree_node *node = jsontree_at(tree, at);
    const bool object = node->kind == JSONTREE_OBJECT;
    if (node->kind == JSONTREE_STRING) json_out_string(json, node->text);
    if (node->kind < JSONTREE_STRING) json_out_null(json);
    if (node->kind <= JSONTREE_STRING) return;
    (object ? json_out_object : json_out_array)(json);
    for (uint32_t child = node->child; child; child = jsontree_at(tree, child)->next) {
        const struct bytes key = jsontree_at(tree, child)->key;
        if (top && bytes_equal_text(key, "@timestamp")) continue;
        if (bytes_equal_text(node->key, "event") && bytes_equal_text(key, "ingested")) continue; /* of an ingest pipeline */
        if (object) {
            json_out_string(json, key);
            buf_put_u8(json->out, ':');
            json->comma = false;
        }
        node_write(json, tree, child, false);
    }
    (object ? json_out_object_end : json_out_array_end)(json);
}

void document_ecs_again(struct buf *out, const struct jsontree *tree, uint32_t source) {
    struct json_out json = json_out_of(out);
    node_write(&json, tree, source, true);
}
