#include "node/web/api/api.h"

#include "node/base/apps.h"
#include "node/client/lacking.h"
#include "node/web/api/api_table.h"
#include "node/web/web_problem.h"
#include "node/formats/json/document.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#define DESCRIPTIONS_A_SECOND 10 /* for one address */

static const struct api_subject *const core[] = {&api_reading, &api_publishing, &api_exchanges,
                                                 &api_tags,    &api_node,       &api_partners};

static const struct api_subject *nearer(const struct api_subject *best, const struct api_subject *other, unsigned after) {
    return other->place > after && (!best || other->place < best->place) ? other : best;
}

const struct api_subject *api_subject_after(const struct api_subject *subject) {
    const unsigned after = subject ? subject->place : 0;
    const struct api_subject *best = nullptr;
    for (size_t i = 0; i < countof(core); i++) best = nearer(best, core[i], after);
    EACH_APP_ENTRY (other, api) best = nearer(best, *other, after);
    return best;
}

const char *api_label_word(uint64_t number) {
    return number >= TLP_CLEAR && number <= TLP_AMBER_STRICT ? tlp_name((enum tlp)number) : NULL;
}

bool api_takes(const char *url) {
    EACH_APP_ENTRY (subject, api)
        for (const struct api_operation *operation = (*subject)->operations; (*subject)->media && operation->id; operation++)
            if (strcmp(url, operation->path) == 0) return true;
    return strncmp(url, "/api", 4) == 0 && (url[4] == '/' || url[4] == 0);
}

/* *part gets what stands in the place of the pattern's {name}. */
static bool path_matches(const char *pattern, const char *path, struct bytes *part) {
    const size_t before = strcspn(pattern, "{");
    *part = bytes_of(NULL, 0);
    if (pattern[before] == 0) return strcmp(pattern, path) == 0;
    if (strncmp(pattern, path, before) != 0) return false;
    *part = bytes_of(path + before, strcspn(path + before, "/"));
    return part->size > 0 && strcmp(strchr(pattern, '}') + 1, path + before + part->size) == 0;
}

/* Without an operation, `allowed` has the methods that the path takes. */
static const struct api_operation *operation_find(const struct web_request *request, struct bytes *part, char allowed[static 32]) {
    const bool inside = strncmp(request->url, API_ROOT "/", sizeof API_ROOT) == 0;
    EACH_API_SUBJECT (subject)
        for (const struct api_operation *operation = subject->operations; inside == !subject->media && operation->id; operation++) {
            if (!path_matches(operation->path, request->url + (inside ? strlen(API_ROOT) : 0), part)) continue;
            if (strcmp(operation->method, request->method) == 0) return operation;
            const size_t size = strlen(allowed);
            snprintf(allowed + size, 32 - size, "%s%s", size > 0 ? ", " : "", operation->method);
        }
    return NULL;
}

static const struct api_subject *subject_of(const struct api_operation *operation) {
    EACH_API_SUBJECT (subject)
        for (const struct api_operation *each = subject->operations; each->id; each++)
            if (each == operation) return subject;
    unreachable();
}

/* Has the operation only read objects, at a node that lacks some? Its "not found" is then a refusal. */
static bool read_incomplete(struct api_call *call) {
    if (!lacking_heard() || (call->status != 0 && call->status != MHD_HTTP_NOT_FOUND)) return false;
    if (strcmp(call->operation->method, "GET") != 0 && strcmp(subject_of(call->operation)->name, api_reading.name) != 0)
        return false;
    if (call->status != 0) (void)api_refuse(call, MHD_HTTP_SERVICE_UNAVAILABLE, "node.incomplete");
    return true;
}

static enum MHD_Result respond(struct api_call *call, const char *allowed) {
    const bool incomplete = read_incomplete(call);
    if (call->status != 0)
        return web_problem(call->request, &(struct web_problem){call->status, call->err, &call->refusal, call->why, allowed});
    const char *media = subject_of(call->operation)->media;
    struct web_answer answer = {.status = incomplete ? MHD_HTTP_NON_AUTHORITATIVE_INFORMATION : MHD_HTTP_OK,
                                .type = media ? media : "application/json",
                                .body = call->out,
                                .headers = {call->replayed ? "Idempotent-Replayed" : NULL, "true"}};
    call->out = (struct buf){0};
    return web_answer(call->request, &answer);
}

enum MHD_Result api_handle(struct web_request *request) {
    struct api_call *call = calloc(1, sizeof *call);
    struct bytes part = {0};
    char allowed[32] = "";
    if (!call) return MHD_NO;
    lacking_listen(NULL, NULL);
    call->request = request;
    call->proof = request->user.proof;
    call->proof.bytes[0] = call->proof.bytes[0] == TOKEN_PROOF_HASH ? TOKEN_PROOF_API_HASH : TOKEN_PROOF_API_CERTIFICATE;
    call->operation = operation_find(request, &part, allowed);
    if (!call->operation && allowed[0])
        (void)api_refuse(call, MHD_HTTP_METHOD_NOT_ALLOWED, "api.method", WITH(allowed, allowed));
    else if (!call->operation)
        (void)api_refuse(call, MHD_HTTP_NOT_FOUND, "api.no-operation");
    else if (api_input_read(call, part))
        api_run(call);
    const enum MHD_Result result = respond(call, allowed);
    jsontree_free(&call->input);
    buf_free(&call->document);
    buf_free(&call->done);
    buf_free(&call->out);
    buf_free(&call->kept);
    free(call);
    return result;
}

enum MHD_Result api_describe(struct web_request *request) {
    struct web_answer answer = {.status = MHD_HTTP_OK, .type = "application/json"};
    if (!web_client_take(request->web, ~web_address_key(request), DESCRIPTIONS_A_SECOND))
        return web_error(request, MHD_HTTP_TOO_MANY_REQUESTS, "Too many requests for the description");
    api_description(&answer.body);
    return web_answer(request, &answer);
}
