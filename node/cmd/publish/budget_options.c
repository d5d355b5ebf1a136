#include "node/cmd/publish/budget_options.h"

#include "node/base/fields.h"
#include "node/cmd/cli/client.h"
#include "node/formats/text/when.h"

static const struct budget_limits FETCHED = {.objects = 5000000, .work_ms = 600000};

enum outcome budget_options(const struct invocation *invocation, struct budget *out) {
    const char *objects = command_value(invocation, "max-objects"), *work = command_value(invocation, "max-work");
    struct budget_limits *asked = &out->asked;
    *out = (struct budget){0};
    if (objects && (!fields_number(&asked->objects, bytes_of_text(objects), UINT32_MAX) || asked->objects == 0))
        return command_usage(invocation, "--max-objects %s: write a number such as 8000000", objects);
    if (work &&
        (!when_parse(&asked->work_ms, bytes_of_text(work), 0) || asked->work_ms < 1000 || asked->work_ms > BUDGET_WORK_MS_MAX))
        return command_usage(invocation, "--max-work %s: write a time such as 90s or 20m, up to 1h", work);
    if (client_is_given()) budget_limit(out, FETCHED);
    return OUTCOME_SUCCESS;
}
