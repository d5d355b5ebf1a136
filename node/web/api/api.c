#include "node/web/api/api.h"

#include "node/client/lacking.h"
#include "node/web/api/api_table.h"
#include "node/web/web_problem.h"
#include "node/formats/json/document.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#define DESCRIPTIONS_A_SECOND 10 /* for one address */

const struct api_subject *const api_subjects[] = {&api_reading,  &api_publishing,   &api_exchanges, &api_topics, &api_tags,
                                                  &api_findings, &api_constituents, &api_cases,     &api_node,   NULL};

const char *api_label_word(uint64_t number) {
    return number >= TLP_CLEAR && number <= TLP_AMBER_STRICT ? tlp_name((enum tlp)number) : NULL;
}

bool api_takes(const char *url) {
    return (strncmp(url, "/api", 4) == 0 && (url[4] == '/' || url[4] == 0)) || strcmp(url, api_findings_csv.path) == 0;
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
    if (strcmp(request->url, api_findings_csv.path) == 0) {
        snprintf(allowed, 32, "%s", api_findings_csv.method);
        return strcmp(request->method, allowed) == 0 ? &api_findings_csv : NULL;
    }
    if (strncmp(request->url, API_ROOT "/", sizeof API_ROOT) != 0) return NULL;
    for (const struct api_subject *const *subject = api_subjects; *subject; subject++)
        for (const struct api_operation *operation = (*subject)->operations; operation->id; operation++) {
            if (!path_matches(operation->path, request->url + strlen(API_ROOT), part)) continue;
            if (strcmp(operation->method, request->method) == 0) return operation;
            const size_t size = strlen(allowed);
            snprintf(allowed + size, 32 - size, "%s%s", size > 0 ? ", " : "", operation->method);
        }
    return NULL;
}

static bool is_of(const struct api_subject *subject, const struct api_operation *operation) {
    for (const struct api_operation *each = subject->operations; each->id; each++)
        if (each == operation) return true;
    return false;
}

/* Has the operation only read objects, at a node that lacks some? Its "not found" is then a refusal. */
static bool read_incomplete(struct api_call *call) {
    if (!lacking_heard() || (call->status != 0 && call->status != MHD_HTTP_NOT_FOUND)) return false;
    if (strcmp(call->operation->method, "GET") != 0 && !is_of(&api_reading, call->operation)) return false;
    if (call->status != 0) (void)api_refuse(call, MHD_HTTP_SERVICE_UNAVAILABLE, "node.incomplete");
    return true;
}

static enum MHD_Result respond(struct api_call *call, const char *allowed) {
    const bool incomplete = read_incomplete(call);
    if (call->status != 0)
        return web_problem(call->request, &(struct web_problem){call->status, call->err, &call->refusal, call->why, allowed});
    struct web_answer answer = {.status = incomplete ? MHD_HTTP_NON_AUTHORITATIVE_INFORMATION : MHD_HTTP_OK,
                                .type = call->operation == &api_findings_csv ? "text/csv; charset=utf-8" : "application/json",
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
