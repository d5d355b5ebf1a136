#include "node/formats/affected/finding_others.h"

#include "node/base/texts.h"
#include "node/formats/values/valuescan.h"

#include <sys/param.h>

struct search {
    const struct hashtable *set;
    const struct finding *row;
    bool found;
};

static uint64_t name_key(struct bytes name) {
    uint8_t room[2 * FINDING_DOMAIN_BYTES];
    return hashtable_hash(bytes_lowered(room, bytes_of(name.data, MIN(name.size, sizeof room))));
}

enum err finding_others_add(struct hashtable *set, const struct finding *row) {
    const struct bytes name = finding_own_name(row);
    const bool failed = (row->address.size > 0 && hashtable_note(set, hashtable_hash(row->address)) == ERR_MEMORY) ||
                        (name.size > 0 && hashtable_note(set, name_key(name)) == ERR_MEMORY) ||
                        (row->account.size > 0 && hashtable_note(set, name_key(row->account)) == ERR_MEMORY);
    return failed ? ERR_MEMORY : OK;
}

static void on_token(void *context, const struct valuescan_token *token) {
    struct search *search = context;
    const struct finding *row = search->row;
    if (token->kind == VALUESCAN_ADDRESS) {
        search->found |=
            !bytes_equal(token->value.value, row->address) && hashtable_find(search->set, hashtable_hash(token->value.value));
    } else if (token->kind == VALUESCAN_NAME || token->kind == VALUESCAN_EMAIL) {
        const uint64_t key = name_key(bytes_trimmed_of(token->text, "."));
        search->found |= hashtable_find(search->set, key) && key != name_key(row->name) && key != name_key(row->account);
    }
}

bool finding_others_named(const struct hashtable *set, const struct finding *row, struct bytes text) {
    struct search search = {set, row, false};
    if (text.size > 0 && (memchr(text.data, '.', text.size) || memchr(text.data, ':', text.size)))
        valuescan_text(text, on_token, &search);
    return search.found;
}

void finding_others_remove(const struct hashtable *set, struct finding *row,
                           struct finding_column room[static FINDING_COLUMNS_MAX]) {
    size_t kept = 0;
    for (const struct finding_column *column = row->columns; column < row->columns + row->column_count; column++) {
        if (!finding_others_named(set, row, column->value) && !finding_others_named(set, row, column->name))
            room[kept++] = *column;
        else if (bytes_equal_text(column->name, FINDING_UNREAD_NAME) || bytes_equal_text(column->name, FINDING_UNREAD_ASN))
            room[kept++] = (struct finding_column){column->name, bytes_of_text("***")};
    }
    row->columns = room;
    row->column_count = kept;
}
