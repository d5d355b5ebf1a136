#include "node/control/scope.h"

static void groups_write(struct buf *out, const void *member) {
    const struct scope *scope = member;
    if (scope->any) {
        pack_write_nil(out);
        return;
    }
    pack_write_array(out, (uint32_t)scope->count);
    for (size_t i = 0; i < scope->count; i++) pack_write_bin(out, bytes_of(scope->groups[i], HASH_BYTES));
}

static bool groups_read(void *member, struct pack_reader *reader) {
    struct scope *scope = member;
    scope->any = pack_skip_nil(reader);
    if (scope->any) return true;
    scope->count = pack_read_array(reader);
    if (scope->count > TOKENS_GROUPS_MAX) return false;
    for (size_t i = 0; i < scope->count; i++) {
        struct bytes id = pack_read_bin(reader);
        if (id.size != HASH_BYTES) return false;
        memcpy(scope->groups[i], id.data, HASH_BYTES);
    }
    return true;
}

const struct schema_own scope_own = {groups_write, groups_read, "[bin 32...] or nil"};
