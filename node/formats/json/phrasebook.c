#include "node/formats/json/phrasebook.h"

#include <stdlib.h>

static const uint8_t phrasebook_en[] = {
#embed "node/languages/en.json"
};
static const uint8_t phrasebook_de[] = {
#embed "node/languages/de.json"
};

struct entry {
    struct bytes id, text;
};

static int entry_compare(const void *one, const void *other) {
    return bytes_compare(((const struct entry *)one)->id, ((const struct entry *)other)->id);
}

enum err phrasebook_open(struct phrasebook *out, struct bytes language) {
    const bool german = bytes_equal_text(language, "de");
    const struct bytes text =
        german ? bytes_of(phrasebook_de, sizeof phrasebook_de) : bytes_of(phrasebook_en, sizeof phrasebook_en);
    struct jsonwalk_fault fault;
    uint32_t root = 0;
    *out = (struct phrasebook){.language = german ? "de" : "en"};
    enum err err = jsontree_init(&out->tree);
    if (err == OK) err = jsontree_add(&out->tree, text, &root, &fault);
    if (err != OK) return err;
    for (uint32_t at = jsontree_at(&out->tree, root)->child; at != 0; at = jsontree_at(&out->tree, at)->next) {
        const struct entry entry = {jsontree_at(&out->tree, at)->key, jsontree_at(&out->tree, at)->text};
        buf_put_raw(&out->texts, &entry, sizeof entry);
    }
    if (out->texts.size > 0) qsort(out->texts.data, out->texts.size / sizeof(struct entry), sizeof(struct entry), entry_compare);
    return buf_result(&out->texts);
}

void phrasebook_free(struct phrasebook *phrasebook) {
    jsontree_free(&phrasebook->tree);
    buf_free(&phrasebook->texts);
}

struct bytes phrasebook_text(const struct phrasebook *phrasebook, struct bytes id) {
    const struct entry wanted = {.id = id};
    const struct buf *texts = &phrasebook->texts;
    const struct entry *found = bsearch(&wanted, texts->data, texts->size / sizeof wanted, sizeof wanted, entry_compare);
    return found ? found->text : bytes_of(NULL, 0);
}

void phrasebook_put(struct buf *out, const struct phrasebook *phrasebook, struct bytes id, struct bytes value) {
    const struct bytes text = phrasebook_text(phrasebook, id);
    bool inside = false;
    for (size_t i = 0; i < text.size; i++) {
        if (text.data[i] == '{') buf_put(out, value);
        if (!inside && text.data[i] != '{') buf_put_u8(out, text.data[i]);
        inside = text.data[i] == '{' || (inside && text.data[i] != '}');
    }
}
