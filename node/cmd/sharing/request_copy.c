#include "node/cmd/sharing/request_copy.h"

#include "crypto/units.h"
#include "gossip/statements/inquiry.h"
#include "node/base/clock.h"
#include "node/cmd/publish/cmd_publish.h"
#include "node/cmd/cli/dealing.h"
#include "node/cmd/publish/marking_options.h"
#include "node/cmd/publish/own_object.h"
#include "node/formats/stix/request_object.h"

/* the published copy of a request for information is kept this long after the request's deadline */
#define KEPT_MORE_MS (30ull * 24 * HOUR_MS)

static void object_write(const struct invocation *invocation, struct buf *out, const char *uuid, uint64_t now_ms) {
    static const char *const options[][2] = {
        {"kind", "request_kind"}, {"to", "asked"},        {"urgency", "urgency"},         {"about", "about"},
        {"text", "description"},  {"purpose", "purpose"}, {"legal-basis", "legal_basis"}, {"case", "case"}};
    struct json_out json = json_out_of(out);
    own_object_begin(&json, REQUEST_OBJECT_TYPE, uuid, now_ms);
    for (size_t i = 0; i < countof(options); i++) own_object_text(&json, options[i][1], command_value(invocation, options[i][0]));
    json_out_object_end(&json);
}

enum outcome request_copy(const struct invocation *invocation, struct bytes id, const struct inquiry *inquiry) {
    const bool dry = id.size == 0;
    struct audience_request request = {.tlp = TLP_AMBER, .to = command_value(invocation, "copy"), .lint = dry};
    struct marks marks;
    struct buf object = {0};
    uint8_t raw[UUID_BYTES] = {0};
    char uuid[UUID_CHARS + 1];
    uint64_t now_ms = clock_wall_ms();
    enum outcome outcome = marking_options(invocation, &marks);
    if (outcome == OUTCOME_SUCCESS) outcome = dealing_label(invocation, "tlp", &request.tlp);
    if (outcome == OUTCOME_SUCCESS) outcome = audience_source_option(invocation, &request.own_source);
    if (outcome == OUTCOME_SUCCESS && !dry && !hex_decode(raw, sizeof raw, id))
        outcome = command_fail(invocation, OUTCOME_INTERNAL, "the node's answer cannot be read");
    if (outcome != OUTCOME_SUCCESS) return outcome;
    marks.personal |= inquiry_kind_personal(inquiry->kind);
    marks.police |= inquiry_kind_police(inquiry->kind);
    if (marks.retain_until_ms == 0 && (marks.personal || marks.police)) marks.retain_until_ms = inquiry->deadline_ms + KEPT_MORE_MS;
    request_object_uuid(uuid, raw);
    object_write(invocation, &object, uuid, now_ms);
    outcome = own_object_publish(invocation,
                                 (struct publish_task){.request = &request, .marks = &marks, .path = "the copy", .silent = dry},
                                 &object, NULL, NULL);
    if (outcome != OUTCOME_SUCCESS)
        command_fail(invocation, outcome,
                     dry ? "the copy cannot go, so nothing was sent" : "the request was sent, but its copy was not");
    return outcome;
}
