#include "node/engine/operation/health/warnings.h"

#include "node/engine/operation/backups/backups.h"
#include "node/engine/operation/health/expiries.h"
#include "node/engine/base/ledger/ledger.h"
#include "node/engine/base/policy/secrecy_of.h"
#include "node/engine/base/runtime/runtime.h"
#include "node/engine/sharing/siblings/unapplied.h"
#include "node/engine/serving/tools/fetcher.h"

#include <string.h>

#define TOKEN_LEAD_MS (30 * DAY_MS)

static void row_put(void *context, const struct matter *matter) {
    struct document_rows *rows = context;
    struct document_rows values = {.count = matter->value_count};
    for (size_t at = 0; at < matter->values_size; at += strlen(matter->values + at) + 1)
        pack_write_str(&values.values, bytes_of_text(matter->values + at));
    document_row(rows, KEY("cause", matter->cause), KEY("cause_id", matter->cause_id), KEY("command", matter->command),
                 KEY("deadline_ms", matter->deadline_ms), KEY("id", matter->id), KEY("kind", matter_kind_name(matter->kind)),
                 KEY("tlp", tlp_name(secrecy_of_agency().tlp)), KEY("values", &values));
    buf_free(&values.values);
}

static void policy_warn(const struct engine *engine, const struct matter_visitor *visitor) {
    struct matter matter = {0};
    if (!ledger_policy_changed(engine) || unapplied_of(engine)->policy != POLICY_APPLIED) return;
    matter_id(&matter, MATTER_PROBLEM, "policy-changed");
    matter_cause(&matter, "policy.changed", "policy.yaml has changed, and this node still uses the previous contents");
    matter_command(&matter, "comity reload");
    visitor->visit(visitor->context, &matter);
}

void warnings_put(struct engine *engine, const struct principal *principal, struct document_rows *rows) {
    const struct matter_visitor visitor = {.visit = row_put, .context = rows, .now_ms = engine_wall_ms(engine)};
    const struct secrecy internal = secrecy_of_agency();
    if (!secrecy_shown(engine, principal, &internal)) return;
    backups_warnings(engine, &visitor);
    fetcher_warnings(engine, &visitor);
    policy_warn(engine, &visitor);
    /* A token's name is for those who may list the tokens. */
    if (principal->role == BY_LOGIN || (principal->rights & RIGHT_ACCOUNTS))
        expiry_tokens_all(&(struct expiry_look){engine, &visitor, visitor.now_ms, TOKEN_LEAD_MS, UINT64_MAX});
}
