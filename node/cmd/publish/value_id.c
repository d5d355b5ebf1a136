#include "node/cmd/publish/value_id.h"

#include "node/cmd/cli/setup.h"
#include "node/formats/table/generate.h"
#include "node/formats/values/observable.h"
#include "node/formats/values/stixid.h"

#include <stdlib.h>
#include <string.h>

static_assert(VALUE_ID_BYTES >= GENERATE_ID_BYTES, "room for an id");

const char *value_id(char room[static VALUE_ID_BYTES], const struct invocation *invocation, const char *text) {
    struct observable values[OBSERVABLE_CANDIDATES_MAX];
    struct arena arena = {0};
    struct intake_options options = {0};
    struct generate *generate = malloc(sizeof *generate);
    const bool value = generate && stixid_type(bytes_of_text(text)).size == 0 &&
                       observable_guess(values, bytes_of_text(text), &arena) > 0 && values[0].kind != OBSERVABLE_TEXT &&
                       setup_own_id(invocation, options.agency_id) == OUTCOME_SUCCESS;
    if (value) {
        generate_init(generate, &options);
        generate_id(generate, &(struct generate_source){.observable = values[0]}, room);
        generate_free(generate);
    }
    free(generate);
    arena_free(&arena);
    return value ? room : NULL;
}
