#include "node/control/filter_refusal.h"

enum err filter_read(struct filter **out, struct bytes text, struct refusal *why) {
    struct filter_problem problem;
    const enum err err = filter_parse_private(out, text, &problem);
    if (err != OK && err != ERR_MEMORY)
        refusal_set(why, "filter.invalid", WITH(line, problem.line), WITH(column, problem.column), WITH(why, problem.text));
    return err;
}

enum err filter_check(const struct filter *filter, const struct filter_scene *scene, struct refusal *why) {
    struct filter_flaw flaw;
    if (!filter_flaw_find(filter, scene, &flaw)) return OK;
    if (flaw.misplaced)
        refusal_set(why, "filter.misplaced", WITH(field, flaw.field), WITH(value, flaw.value), WITH(meant, flaw.meant));
    else if (flaw.meant[0])
        refusal_set(why, "filter.misspelt", WITH(field, flaw.field), WITH(value, flaw.value), WITH(meant, flaw.meant));
    else
        refusal_set(why, "filter.unknown", WITH(field, flaw.field), WITH(value, flaw.value));
    return flaw.misplaced ? ERR_RANGE : ERR_NOT_FOUND;
}

enum err filter_try(struct bytes text, char why[static REFUSAL_WORDS_BYTES]) {
    struct refusal refusal = {0};
    struct filter *filter;
    enum err err = filter_read(&filter, text, &refusal);
    if (err == OK) err = filter_check(filter, &(struct filter_scene){0}, &refusal);
    filter_free(filter);
    refusal_words(why, &refusal, REFUSAL_FOR_ANYBODY);
    return err;
}
