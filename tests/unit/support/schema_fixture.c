#include "tests/unit/support/schema_fixture.h"

#include <assert.h>
#include <string.h>

#define TEXT_BYTES_MAX 300
#define LIST_MAX       4
#define ATTEMPTS       10000

void schema_fixture_init(struct schema_fixture *fixture, uint8_t seed) {
    const uint8_t bytes[RANDOM_SEED_BYTES] = {seed};
    random_init_seed(&fixture->random, bytes);
    fixture->used = 0;
    fixture->text_max = TEXT_BYTES_MAX;
}

static uint64_t number_between(struct random *random, uint64_t least, uint64_t most) {
    uint64_t width = most - least, number;
    switch (random_below(random, 4)) {
    case 0: return least;
    case 1: return most;
    case 2: return least + random_u64(random) % (width < 300 ? width + 1 : 300); /* small numbers, encoded in one or two bytes */
    default:
        if (width != UINT64_MAX) return least + random_below(random, width + 1);
        number = random_u64(random);
        return number >> random_below(random, 64);
    }
}

static struct bytes text_between(struct schema_fixture *fixture, const struct schema_field *field, uint64_t least, uint64_t most) {
    static const char *const letters[] = {"a", "Z", "-", "é", "\n", "\"", "€", "😀", " "};
    if (most == 0 || most > fixture->text_max) most = least > fixture->text_max ? least : fixture->text_max;
    const size_t size = (size_t)number_between(&fixture->random, least, most);
    uint8_t *at = fixture->texts + fixture->used;
    assert(fixture->used + size <= sizeof fixture->texts);
    fixture->used += size;
    random_bytes(&fixture->random, at, size);
    const bool text = field->kind == SCHEMA_STR || field->kind == SCHEMA_NAME || field->kind == SCHEMA_CHARS;
    for (size_t i = 0; text && i < size;) {
        const char *letter = letters[at[i] % (field->kind == SCHEMA_NAME ? 3 : countof(letters))];
        if (field->line && *letter == '\n') letter = ".";
        size_t bytes = strlen(letter) <= size - i ? strlen(letter) : 1;
        memcpy(at + i, bytes == strlen(letter) ? letter : "x", bytes);
        i += bytes;
    }
    return bytes_of(at, size);
}

static uint64_t width_max(size_t bytes) { return bytes >= 8 ? UINT64_MAX : (1ull << 8 * bytes) - 1; }

static void value_make(struct schema_fixture *fixture, const struct schema_field *field, uint8_t *at) {
    uint64_t least = field->limits[0], most = field->limits[1], number;
    struct bytes text;
    switch (field->kind) {
    case SCHEMA_IS:
    case SCHEMA_WORD:
    case SCHEMA_NIL:
    case SCHEMA_OWN: return; /* all zeros is a valid value */
    case SCHEMA_BOOL: *(bool *)at = random_below(&fixture->random, 2); return;
    case SCHEMA_BITS:
        for (size_t i = 0; i < field->size; i++) at[i] = (uint8_t)random_below(&fixture->random, 2);
        return;
    case SCHEMA_FIXED:
        if (!field->or_empty || random_below(&fixture->random, 2)) random_bytes(&fixture->random, at, field->size);
        return;
    case SCHEMA_VIEW:
        text = text_between(fixture, field, least, most);
        memcpy(at, &text.data, sizeof text.data);
        return;
    case SCHEMA_PART:
        text = text_between(fixture, field, 0, field->size);
        number = text.size;
        memcpy(at, text.data, text.size);
        memcpy(at - field->at + field->length_at, &number, field->length_size);
        return;
    case SCHEMA_RECORD:
    case SCHEMA_PACKED: schema_fixture_record(fixture, field->of(), at); return;
    case SCHEMA_UINT:
        if (most == 0) most = width_max(field->width > 0 && field->width < field->size ? field->width : field->size);
        number = number_between(&fixture->random, least, most);
        memcpy(at, &number, field->size < 8 ? field->size : 8); /* assumes a little-endian host */
        return;
    case SCHEMA_CHARS:
        text = text_between(fixture, field, 0, field->size - 1);
        memset(at, 0, field->size);
        memcpy(at, text.data, text.size);
        return;
    default: break;
    }
    if (field->width > 0 && (most == 0 || most > width_max(field->width))) most = width_max(field->width);
    text = text_between(fixture, field, least, most);
    if (field->unit > 0) text.size -= text.size % field->unit;
    if (field->or_nil && random_below(&fixture->random, 2)) text = bytes_of(NULL, 0);
    memcpy(at, &text, sizeof text);
}

/* Makes random rows. Sorted rows are cut off at the first one that is out of order. */
static void rows_make(struct schema_fixture *fixture, const struct schema_field *field, uint8_t *at) {
    const struct schema schema = {.bytes = field->at + (size_t)field->size * field->rows, .fields = field, .count = 1};
    const uint64_t most = random_below(&fixture->random, (field->rows < LIST_MAX ? field->rows : LIST_MAX) + 1);
    for (uint64_t count = 1; count <= most; count++) {
        struct buf out = {0};
        value_make(fixture, field, at + (count - 1) * field->size);
        memcpy(at - field->at + field->length_at, &count, field->length_size);
        bool good = schema_write(&out, &schema, at - field->at) == OK;
        buf_free(&out);
        if (good) continue;
        memset(at + --count * field->size, 0, field->size);
        memcpy(at - field->at + field->length_at, &count, field->length_size);
        return;
    }
}

/* Makes a list by encoding records of a single such field, without their headers. */
static void list_make(struct schema_fixture *fixture, const struct schema_field *field, uint8_t *at) {
    alignas(max_align_t) uint8_t value[512];
    struct schema_field one = *field;
    const struct schema schema = {.bytes = sizeof value, .fields = &one, .count = 1};
    struct schema_list list = {.count = (uint32_t)random_below(&fixture->random, LIST_MAX)};
    struct buf out = {0};
    one.many = one.rest = false;
    if (one.own) {
        one.own = NULL;
        one.kind = SCHEMA_RECORD;
    }
    one.at = 0;
    for (uint32_t i = 0; i < list.count; i++) {
        struct buf text = {0};
        value_make(fixture, &one, value);
        assert(schema_write(&text, &schema, value) == OK);
        buf_put_raw(&out, text.data + 1, text.size - 1);
        buf_free(&text);
    }
    assert(!out.failed && fixture->used + out.size <= sizeof fixture->texts);
    list.values = bytes_of(fixture->texts + fixture->used, out.size);
    if (out.size > 0) memcpy(fixture->texts + fixture->used, out.data, out.size);
    fixture->used += out.size;
    memcpy(at, &list, sizeof list);
    buf_free(&out);
}

void schema_fixture_record(struct schema_fixture *fixture, const struct schema *schema, void *out) {
    size_t used = fixture->used;
    for (unsigned attempt = 0; attempt < ATTEMPTS; attempt++) {
        fixture->used = used;
        memset(out, 0, schema->bytes);
        for (size_t i = 0; i < schema->count; i++)
            (schema->fields[i].rows > 0 ? rows_make
             : schema->fields[i].many   ? list_make
                                        : value_make)(fixture, &schema->fields[i], (uint8_t *)out + schema->fields[i].at);
        /* Sometimes set the optional trailing fields to zero, so that short encodings are tested too. */
        for (size_t i = schema->count; schema->least > 0 && i > schema->least && random_below(&fixture->random, 2); i--)
            memset((uint8_t *)out + schema->fields[i - 1].at, 0, schema->fields[i - 1].size);
        if (!schema->sound || schema->sound(out)) return;
    }
    assert(!"no record that its own table takes");
}

void schema_fixture_damage(struct schema_fixture *fixture, struct buf *text) {
    struct random *random = &fixture->random;
    size_t at = (size_t)random_below(random, text->size);
    uint8_t byte = (uint8_t)random_u64(random);
    switch (random_below(random, 5)) {
    case 0: text->data[at] ^= (uint8_t)(1u << random_below(random, 8)); return;
    case 1: text->data[at] = byte; return;
    case 2: text->size = at; return;
    case 3:
        memmove(text->data + at, text->data + at + 1, text->size - at - 1);
        text->size--;
        return;
    default:
        buf_put_u8(text, 0);
        memmove(text->data + at + 1, text->data + at, text->size - at - 1);
        text->data[at] = byte;
    }
}
