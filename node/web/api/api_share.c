#include "node/web/api/api_share.h"

#include "node/control/requests_publications.h"
#include "node/formats/json/document_map.h"
#include "node/web/web_share.h"

#include <stdio.h>
#include <stdlib.h>

struct calling {
    struct web_sharing share;
    struct marks marks;
    struct buf to;
};

void api_joined(struct buf *out, const struct api_call *call, const char *name, char between) {
    const struct jsontree_node *list = api_given(call, name);
    for (uint32_t each = list ? list->child : 0; each != 0; each = jsontree_at(&call->input, each)->next) {
        if (each != list->child) buf_put_u8(out, (uint8_t)between);
        buf_put(out, jsontree_at(&call->input, each)->text);
    }
}

/* --- the input --- */

static bool refuse(struct api_call *call, const char *text) {
    struct link_end end = {.err = ERR_RANGE};
    snprintf(end.why, sizeof end.why, "%s", text);
    return api_failed(call, &end);
}

static bool marks_take(struct api_call *call, struct marks *marks) {
    const struct jsontree_node *purposes = api_given(call, "purposes");
    SCOPED struct buf scratch = {0};
    bool good = api_text(call, "pap").size == 0 || pap_parse(&marks->pap, api_text(call, "pap"));
    for (uint32_t each = purposes ? purposes->child : 0; good && each != 0; each = jsontree_at(&call->input, each)->next)
        good = marks_names_add(&marks->purposes, jsontree_at(&call->input, each)->text) == OK;
    marks->legal_basis = api_text(call, "legal_basis");
    marks->retain_until_ms = api_number(call, "retain_until");
    marks->personal = api_flag(call, "personal");
    good = good && (marks_empty(marks) || marks_write(&scratch, marks) == OK);
    return good || refuse(call, "a purpose and the legal basis have 1 to 64 bytes, and no control characters");
}

const char *api_dates_word(uint64_t number) { return number == 0 ? "day-first" : number == 1 ? "month-first" : NULL; }

bool api_table_choose(struct api_call *call, struct column_choices *choices) {
    const struct bytes name = api_text(call, "layout"), dates = api_text(call, "dates");
    const struct table_layout *layout = layouts_find(choices->layouts, name);
    choices->rows = api_text(call, "rows");
    if (dates.size > 0) choices->dates = bytes_equal_text(dates, api_dates_word(0)) ? DATE_DAY_FIRST : DATE_MONTH_FIRST;
    if (layout) layout_choose(choices, layout);
    return layout || name.size == 0 || refuse(call, "the node has no layout of this name");
}

static bool columns_take(struct api_call *call, struct column_choices *choices) {
    const struct jsontree_node *list = api_given(call, "columns");
    for (uint32_t each = list ? list->child : 0; each != 0; each = jsontree_at(&call->input, each)->next)
        if (!column_choice_read(&choices->list[choices->count++], jsontree_at(&call->input, each)->text))
            return refuse(call, "columns: give NAME=KIND, such as dst_ip=ip");
    return api_table_choose(call, choices);
}

static bool terms_take(struct api_call *call, struct calling *calling, struct bytes format) {
    struct web_sharing *share = &calling->share;
    struct publish_send *send = &share->send;
    api_joined(&calling->to, call, "to", ',');
    if (calling->to.failed) return api_failed(call, &(struct link_end){.err = ERR_MEMORY});
    if ((calling->to.size > 0) == api_flag(call, "to_all"))
        return api_refuse(call, MHD_HTTP_UNPROCESSABLE_CONTENT, "api.member-choice", WITH(members, "to, to_all"));
    if (api_text(call, "tlp").size > 0 && !tlp_parse(&send->options.tlp, api_text(call, "tlp")))
        return refuse(call, "the label is unknown");
    send->words = (struct cover_words){api_text(call, "title"), api_text(call, "summary"), api_text(call, "source")};
    if (cover_words_fault(&send->words)) return refuse(call, cover_words_fault(&send->words));
    if (!marks_take(call, &calling->marks) || !columns_take(call, &share->choices)) return false;
    if (!marks_empty(&calling->marks)) send->options.marks = &calling->marks;
    for (enum intake_format each = INTAKE_AUTO; each <= INTAKE_FORMAT_LAST; each++)
        if (bytes_equal_text(format, intake_format_name(each))) send->options.format = each;
    send->dry = api_flag(call, "dry_run");
    send->unread_too = api_flag(call, "unread");
    send->drafts = api_flag(call, "drafts");
    send->named = true;
    share->prose = bytes_equal_text(format, "text");
    share->name = api_text(call, "name");
    share->encoding = api_text(call, "encoding");
    share->to = bytes_of_buf(&calling->to);
    share->ask = (struct ask_publish){.tlp = send->options.tlp,
                                      .to_all = api_flag(call, "to_all"),
                                      .own_source = api_text(call, "own_source"),
                                      .exit = POLICY_TAXII};
    return true;
}

/* --- the answer --- */

/* The first row in this state, and with this rule unless that is null. If there is none, an empty one. */
static struct web_share_row row_find(const struct web_sharing *share, enum web_share_state state, const char *rule) {
    for (const struct web_share_row *row = share->rows; row < share->rows + share->count; row++)
        if (row->state == state && (!rule || bytes_equal_text(row->rule, rule))) return *row;
    return (struct web_share_row){0};
}

/* A script that looks only at the status must not take "all refused" for success. */
static bool took_effect(const struct web_sharing *share) {
    const struct publish_losses *losses = &share->send.losses;
    if (share->send.torn) return false;
    if (web_share_count(share, SHARE_GOES) + web_share_count(share, SHARE_KNOWN) + losses->withdrawn > 0) return true;
    return web_share_count(share, SHARE_REFUSED) + losses->kept_events == 0 && losses->outdated > 0 && losses->drafts == 0;
}

static void nothing_refuse(struct api_call *call, const struct web_sharing *share, struct web_share_row refused) {
    SCOPED struct buf reason = {0};
    if (share->send.torn && refused.value.size > 0)
        buf_put_format(&reason, "a report goes whole, and %.*s cannot: ", (int)refused.value.size,
                       (const char *)refused.value.data);
    buf_put(&reason, refused.reason);
    if (reason.size == 0 && share->send.losses.drafts > 0)
        buf_put_text(&reason, "its events say \"published\": false, as vendors' files often do. \"drafts\": true sends them");
    if (reason.size == 0 && publish_send_idle(&share->send)) buf_put_text(&reason, publish_send_idle(&share->send));
    if (reason.size == 0)
        buf_put_text(&reason, share->send.losses.kept_events > 0 ? "so little is left of the event that the export may be broken"
                                                                 : "the input has no object");
    (void)api_refuse(call, MHD_HTTP_UNPROCESSABLE_CONTENT, "api.nothing-published", WITH(reason, bytes_of_buf(&reason)),
                     WITH(rule, refused.reason.size > 0 ? refused.rule : bytes_of_text("input")));
}

static void rows_answer(struct api_call *call, struct web_sharing *share, const char *id, const char *remark) {
    const struct web_share_row refused = row_find(share, SHARE_REFUSED, NULL);
    const struct web_share_row warned = row_find(share, SHARE_GOES, CONTROL_RULE_UNBLOCKED);
    struct buf told = {0};
    struct json_out json = json_out_of(&told);
    if (!share->send.dry && !took_effect(share)) {
        nothing_refuse(call, share, refused);
        return;
    }
    web_share_tear(share);
    json_out_object(&json);
    web_share_json(&json, share);
    json_out_keys(&json, KEY("dry_run", share->send.dry), KEY("id", id),
                  KEY("warning", warned.reason.size > 0 ? warned.reason : bytes_of_text(remark)), KEY("rule", refused.rule),
                  KEY("reason", refused.reason));
    json_out_object_end(&json);
    api_answer(call, bytes_of_buf(&told));
    buf_free(&told);
}

static void run(struct api_call *call, struct bytes text, bool file, struct bytes format, const char *id, const char *remark,
                struct ask_outgoing kept) {
    struct calling *calling = calloc(1, sizeof *calling);
    if (!calling) {
        (void)api_failed(call, &(struct link_end){.err = ERR_MEMORY});
        return;
    }
    struct web_sharing *share = &calling->share;
    web_share_init(share, call->request->web);
    share->text = text;
    share->file = file;
    share->kept = kept;
    if (terms_take(call, calling, format)) {
        if (web_share_run(share, &call->proof))
            rows_answer(call, share, id, remark);
        else if (share->fault == SHARE_FAULT_FILE && share->end.err == ERR_FORMAT)
            (void)api_refuse(call, MHD_HTTP_UNPROCESSABLE_CONTENT, "api.not-text", WITH(reason, (const char *)share->end.why));
        else
            (void)api_failed(call, &share->end);
    }
    web_share_free(share);
    buf_free(&calling->to);
    free(calling);
}

void api_share(struct api_call *call, struct bytes text, bool file, struct bytes format, const char *id, const char *remark) {
    run(call, text, file, format, id, remark, (struct ask_outgoing){0});
}

void api_share_kept(struct api_call *call) {
    const struct ask_outgoing kept = {.id = api_text(call, "id"),
                                      .author = api_text(call, "author"),
                                      .whole = !api_flag(call, "alone"),
                                      .texts = api_flag(call, "texts"),
                                      .files = api_flag(call, "files")};
    run(call, bytes_of_text(""), false, bytes_of_text("stix"), "", "", kept);
}
