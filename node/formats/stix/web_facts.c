#include "node/formats/stix/web_facts.h"

#include "node/base/fields.h"
#include "node/base/moment.h"
#include "node/formats/stix/properties.h"
#include "node/formats/text/input.h"

#include <stdlib.h>
#include <string.h>

enum {
    EXPECT_NONE,
    EXPECT_ID,
    EXPECT_TYPE,
    EXPECT_MODIFIED,
    EXPECT_CREATED,
    EXPECT_SPEC,
    EXPECT_STEP,
    EXPECT_SEEN,
    EXPECT_UPDATED
};

static const char *const ATTRIBUTE_PATH[] = {"extensions", MISP_EXTENSION, "attribute"};

struct web_facts_reader {
    struct jsonwalk *walk;
    struct blockable_reader *blockable;
    const struct item *item;
    struct web_facts *out;
    unsigned depth;
    unsigned steps; /* of ATTRIBUTE_PATH, whose objects are open */
    int expect;
    bool object, id_agrees, type_agrees;
};

static void on_open(void *context, bool object) {
    struct web_facts_reader *reader = context;
    blockable_open(reader->blockable, object);
    if (reader->depth++ == 0) reader->object = object;
    reader->steps += object && reader->expect == EXPECT_STEP;
    reader->expect = EXPECT_NONE;
}

static void on_close(void *context, bool object) {
    struct web_facts_reader *reader = context;
    (void)object;
    blockable_close(reader->blockable);
    if (--reader->depth == reader->steps && reader->steps > 0) reader->steps--;
    reader->expect = EXPECT_NONE;
}

/* Without a call, since it runs for every key of every indicator. */
#define KEY_IS(text) (key.size == sizeof(text) - 1 && memcmp(key.data, text, sizeof(text) - 1) == 0)

static void on_key(void *context, struct bytes key) {
    struct web_facts_reader *reader = context;
    blockable_key(reader->blockable, key);
    reader->expect = EXPECT_NONE;
    if (reader->depth != reader->steps + 1) return;
    if (reader->steps == countof(ATTRIBUTE_PATH))
        reader->expect = KEY_IS("last_seen") ? EXPECT_SEEN : KEY_IS("updated") ? EXPECT_UPDATED : EXPECT_NONE;
    else if (reader->steps > 0 ? bytes_equal_text(key, ATTRIBUTE_PATH[reader->steps]) : KEY_IS("extensions"))
        reader->expect = EXPECT_STEP;
    if (reader->depth != 1) return;
    markrefs_key(&reader->out->places, reader->item->text, key);
    if (KEY_IS("id")) reader->expect = EXPECT_ID;
    if (KEY_IS("type")) reader->expect = EXPECT_TYPE;
    if (KEY_IS("modified")) reader->expect = EXPECT_MODIFIED;
    if (KEY_IS("created")) reader->expect = EXPECT_CREATED;
    if (KEY_IS("spec_version")) reader->expect = EXPECT_SPEC;
    if (KEY_IS("last_seen")) reader->expect = EXPECT_SEEN;
}

static void keep(char *out, size_t size, struct bytes text) {
    if (text.size >= size) return;
    memcpy(out, text.data, text.size);
    out[text.size] = 0;
}

static void on_string(void *context, struct bytes value) {
    struct web_facts_reader *reader = context;
    uint64_t number;
    blockable_string(reader->blockable, value);
    if (reader->depth == 1) markrefs_value(&reader->out->places, value);
    switch (reader->expect) {
    case EXPECT_ID: reader->id_agrees = bytes_equal(value, reader->item->id); break;
    case EXPECT_TYPE: reader->type_agrees = bytes_equal(value, reader->item->type); break;
    case EXPECT_MODIFIED: keep(reader->out->modified, sizeof reader->out->modified, value); break;
    case EXPECT_CREATED: keep(reader->out->created, sizeof reader->out->created, value); break;
    case EXPECT_SPEC: keep(reader->out->spec_version, sizeof reader->out->spec_version, value); break;
    case EXPECT_SEEN:
        number = property_time_ms(value);
        if (number != 0 && (reader->depth == 1 || reader->out->last_seen_ms == 0)) reader->out->last_seen_ms = number;
        break;
    case EXPECT_UPDATED: reader->out->attribute_ms = fields_number(&number, value, UINT64_MAX / 1000) ? 1000 * number : 0; break;
    default: break;
    }
    reader->expect = EXPECT_NONE;
}

static void on_scalar(void *context, enum jsonwalk_scalar scalar, struct bytes number) {
    struct web_facts_reader *reader = context;
    blockable_scalar(reader->blockable, scalar, number);
    reader->expect = EXPECT_NONE;
}

static const struct jsonwalk_events events = {on_open, on_close, on_key, on_string, on_scalar};

struct web_facts_reader *web_facts_new(void) {
    struct web_facts_reader *reader = calloc(1, sizeof *reader);
    if (!reader) return NULL;
    reader->walk = jsonwalk_new(&events);
    reader->blockable = blockable_reader_new();
    if (reader->walk && reader->blockable) return reader;
    web_facts_free(reader);
    return NULL;
}

void web_facts_free(struct web_facts_reader *reader) {
    if (!reader) return;
    jsonwalk_free(reader->walk);
    blockable_reader_free(reader->blockable);
    free(reader);
}

bool web_facts_stix_20(const struct web_facts *facts) {
    return facts->spec_version[0] ? strcmp(facts->spec_version, "2.1") != 0 : facts->created[0] != 0;
}

uint64_t web_facts_version_us(const struct web_facts *facts) {
    uint64_t moment_us;
    return moment_parse_us(&moment_us, bytes_of_text(facts->modified[0] ? facts->modified : facts->created)) ? moment_us : 0;
}

enum err web_facts_read(struct web_facts_reader *reader, const struct item *item, struct web_facts *out) {
    struct jsonwalk_fault fault;
    *out = (struct web_facts){.places.known = true};
    reader->item = item, reader->out = out;
    reader->depth = reader->steps = 0, reader->expect = EXPECT_NONE;
    reader->object = reader->id_agrees = reader->type_agrees = false;
    blockable_begin(reader->blockable, item, &out->blockable);
    enum err err = jsonwalk_run(reader->walk, item->text, reader, &fault);
    blockable_end(reader->blockable);
    if (err == ERR_MEMORY) return err;
    return err == OK && reader->object && reader->id_agrees && reader->type_agrees ? OK : ERR_SYNTAX;
}
