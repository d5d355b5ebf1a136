#include "node/cmd/access/gets_option.h"

enum outcome gets_option(const struct invocation *invocation, unsigned *gets) {
    const char *given = command_value(invocation, "gets");
    if (!given) return OUTCOME_SUCCESS;
    if (!gets_parse(gets, bytes_of_text(given)))
        return command_usage(invocation, "--gets %s: give some of " GETS_WORDS ", with commas between, or none", given);
    if ((*gets & GETS_PROTECTED) && !(*gets & GETS_PERSONAL))
        return command_usage(invocation, "--gets: protected-persons needs personal-data");
    return OUTCOME_SUCCESS;
}

void gets_member(struct json_out *json, unsigned gets) {
    json_out_key(json, "gets");
    json_out_array(json);
    for (unsigned i = 0; i < GETS_COUNT; i++)
        if (gets >> i & 1) json_out_text(json, gets_name(i));
    json_out_array_end(json);
}

void gets_column(struct buf *out, unsigned gets) {
    buf_put_text(out, gets != 0 ? "\tgets " : "\t-");
    gets_put(out, gets, ",");
}
