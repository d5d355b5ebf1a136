#include "node/cmd/cli/day_option.h"

#include "crypto/units.h"
#include "node/formats/text/date.h"

enum outcome day_option(const struct invocation *invocation, const char *text, uint32_t *day) {
    uint64_t ms;
    *day = 0;
    if (!text) return OUTCOME_SUCCESS;
    if (date_parse(&ms, bytes_of_text(text), DATE_ORDER_UNKNOWN) != DATE_GOOD || ms < DAY_MS)
        return command_usage(invocation, "'%s' is not a date; write it as 2031-01-31", text);
    *day = (uint32_t)(ms / DAY_MS);
    return OUTCOME_SUCCESS;
}
