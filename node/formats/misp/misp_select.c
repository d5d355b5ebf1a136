#include "node/formats/misp/misp_select.h"

#include "crypto/hash.h"
#include "gossip/codec/pack.h"
#include "node/base/fields.h"
#include "node/base/texts.h"
#include "node/formats/json/document_map.h"
#include "node/formats/markings/scheme.h"
#include "node/formats/misp/misp_uuid.h"

#include <ctype.h>
#include <string.h>
#include <strings.h>

static uint32_t member(const struct jsontree *tree, uint32_t object, const char *key) {
    return object ? jsontree_member(tree, object, bytes_of_text(key)) : 0;
}

/* MISP's database compares without regard to case. */
static bool same(struct bytes a, struct bytes b) {
    return a.size == b.size && a.size > 0 && strncasecmp((const char *)a.data, (const char *)b.data, a.size) == 0;
}

uint64_t misp_select_number(const struct jsontree *tree, uint32_t event, const char *key) {
    const uint32_t node = member(tree, event, key);
    uint64_t number;
    if (!node) return 0;
    return fields_number(&number, jsontree_at(tree, node)->text, UINT64_MAX) ? number
                                                                             : jsontree_at(tree, node)->kind == JSONTREE_TRUE;
}

static uint32_t tag_first(const struct jsontree *tree, uint32_t event) {
    const uint32_t list = member(tree, event, "EventTag") ? member(tree, event, "EventTag") : member(tree, event, "Tag");
    return list ? jsontree_at(tree, list)->child : 0;
}

static struct bytes tag_name(const struct jsontree *tree, uint32_t tag) {
    return jsontree_string(tree, member(tree, tag, "Tag") ? member(tree, tag, "Tag") : tag, "name");
}

enum misp_selected misp_select_tags(struct schema_list tags, const struct jsontree *tree, uint32_t event) {
    struct pack_reader reader = pack_reader_of(tags.values);
    bool wanted = false, found = false;
    for (uint32_t i = 0; i < tags.count; i++) {
        const struct bytes name = pack_read_str(&reader);
        const bool bars = name.size > 0 && name.data[0] == '!';
        wanted |= !bars;
        for (uint32_t tag = tag_first(tree, event); tag; tag = jsontree_at(tree, tag)->next) {
            if (!same(tag_name(tree, tag), bytes_of(name.data + bars, name.size - bars))) continue;
            if (bars) return MISP_BARRED_TAG;
            found = true;
        }
    }
    return found || !wanted ? MISP_SELECTED : MISP_UNTAGGED;
}

/* A node's feed derives the creator's UUID from its name. MISP appends "_1234" to a name that it has under another UUID. */
bool misp_select_from_mesh(struct bytes name, struct bytes uuid) {
    char made[UUID_CHARS + 1];
    misp_made_uuid(made, MISP_UUID_ORGANISATION, name, bytes_of(NULL, 0));
    if (same(uuid, bytes_of_text(made))) return true;
    while (name.size > 0 && isdigit(name.data[name.size - 1])) name.size--;
    if (name.size == 0 || name.data[--name.size] != '_') return false;
    misp_made_uuid(made, MISP_UUID_ORGANISATION, name, bytes_of(NULL, 0));
    return same(uuid, bytes_of_text(made));
}

enum misp_selected misp_select_judge(const struct misp_select *select, const struct jsontree *tree, uint32_t event) {
    const uint32_t creator = member(tree, event, "Orgc");
    const struct bytes name = creator ? jsontree_string(tree, creator, "name") : bytes_of(NULL, 0);
    const struct bytes uuid = creator ? jsontree_string(tree, creator, "uuid") : bytes_of(NULL, 0);
    struct pack_reader reader = pack_reader_of(select->organisations.values);
    bool named = select->organisations.count == 0;
    if (misp_select_from_mesh(name, uuid)) return MISP_FROM_MESH;
    for (uint32_t i = 0; i < select->organisations.count; i++) {
        const struct bytes wanted = pack_read_str(&reader);
        named |= same(wanted, uuid_valid(wanted) ? uuid : name);
    }
    if (!named) return MISP_OTHER_CREATOR;
    return misp_select_number(tree, event, "timestamp") < select->since_s ? MISP_TOO_OLD
                                                                          : misp_select_tags(select->tags, tree, event);
}

bool misp_select_excludes(const struct misp_select *select) {
    struct pack_reader reader = pack_reader_of(select->tags.values);
    for (uint32_t i = 0; i < select->tags.count; i++)
        if (bytes_begins(pack_read_str(&reader), "!")) return true;
    return false;
}

/* Organisations are not sent, because MISP answers with nothing if it lacks one of them. */
void misp_select_request(struct buf *out, const struct misp_select *select, uint64_t page, uint64_t rows, const char *uuid) {
    struct json_out json = json_out_of(out);
    struct pack_reader reader = pack_reader_of(select->tags.values);
    bool tagged = false;
    json_out_object(&json);
    json_out_keys(&json, KEY("sort", "id"), KEY("direction", "asc"), KEY("limit", rows), KEY("page", page),
                  KEY_IF(select->since_s > 0, KEY("timestamp", select->since_s)), KEY_IF(uuid != NULL, KEY("eventid", uuid)));
    for (uint32_t i = 0; i < select->tags.count; i++) {
        const struct bytes tag = pack_read_str(&reader);
        if (tag.size == 0) continue;
        if (!tagged) json_out_key(&json, "tag");
        if (!tagged) json_out_array(&json);
        json_out_string(&json, tag);
        /* MISP splits a tag at '&' if it is the only one. */
        if (select->tags.count == 1 && tag.data[0] == '!' && memchr(tag.data, '&', tag.size)) json_out_string(&json, tag);
        tagged = true;
    }
    if (tagged) json_out_array_end(&json);
    json_out_object_end(&json);
}

unsigned misp_select_strictness(const struct jsontree *tree, uint32_t event) {
    const uint64_t distribution = misp_select_number(tree, event, "distribution");
    enum tlp strictest = TLP_NONE;
    if (member(tree, event, "distribution") && (distribution == 0 || distribution == 4)) return TLP_RED + 1;
    for (uint32_t tag = tag_first(tree, event); tag; tag = jsontree_at(tree, tag)->next) {
        struct marks marks = {0};
        enum tlp tlp = TLP_NONE;
        if (scheme_tag(tag_name(tree, tag), &marks, &tlp) != SCHEME_OTHER) strictest = tlp_stricter(strictest, tlp);
    }
    return strictest;
}

uint64_t misp_select_version(const struct jsontree *tree, uint32_t row) {
    static const char *const keys[] = {"timestamp",        "published",       "publish_timestamp", "distribution",
                                       "sharing_group_id", "attribute_count", "sighting_timestamp"};
    uint8_t numbers[countof(keys)][8], hash[HASH_BYTES];
    for (size_t i = 0; i < countof(keys); i++) put_be64(numbers[i], misp_select_number(tree, row, keys[i]));
    hash_of(hash, "comity-misp-row", bytes_of(numbers, sizeof numbers), bytes_of(NULL, 0));
    uint64_t version = get_be64(hash);
    for (uint32_t tag = tag_first(tree, row); tag; tag = jsontree_at(tree, tag)->next) {
        hash_of(hash, "comity-misp-tag", tag_name(tree, tag), bytes_of(NULL, 0));
        version += get_be64(hash);
    }
    return version;
}
