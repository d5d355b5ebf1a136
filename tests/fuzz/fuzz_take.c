/* What an outer process has the engine read: a consumer's question and position, and what became of a post; and what the engine tells it. What
   is read is in range and, written again, the same; a subject that was taken out of a document is not in it any more. */
#include "node/control/page_record.h"
#include "node/control/post_status.h"
#include "node/formats/filter/filter.h"
#include "node/engine/serving/query/subscriptions.h"

#include <assert.h>

static void question_try(struct bytes body) {
    struct fetch_question question, again;
    struct acknowledge_question taken;
    struct fetch_end end;
    struct buf text = {0};
    if (fetch_question_read(&question, body)) {
        assert(question.subscription.size <= SUBSCRIPTION_NAME_BYTES_MAX && question.who.size <= TOKENS_NAME_BYTES_MAX);
        assert(question.filter.size <= FILTER_BYTES_MAX && (unsigned)question.exit < POLICY_EXIT_END);
        assert(question.scope.count <= TOKENS_GROUPS_MAX && !(question.stored && question.subscription.size == 0));
        assert(question.terms.size <= FETCH_TERMS_BYTES && question.kind < FETCH_KIND_SUBSCRIPTION &&
               !(question.stored && question.fresh));
        schema_write(&text, fetch_question_schema(), &question);
        assert(text.failed || fetch_question_read(&again, bytes_of_buf(&text)));
        assert(text.failed ||
               (again.labels == question.labels && again.scope.any == question.scope.any && again.kind == question.kind));
    }
    if (acknowledge_question_read(&taken, body)) {
        buf_clear(&text);
        acknowledge_question_write(&text, &taken);
        assert(text.failed || acknowledge_question_read(&taken, bytes_of_buf(&text))); /* optional zeros at its end are dropped */
    }
    if (fetch_end_read(&end, body)) {
        buf_clear(&text);
        fetch_end_write(&text, &end);
        assert(text.failed || fetch_end_read(&end, bytes_of_buf(&text)));
    }
    buf_free(&text);
}

static void records_try(struct bytes body) {
    struct cursor in = cursor_of(body);
    struct page_record record;
    while (in.left > 0 && page_record_next(&record, &in)) assert(record.tlp <= TLP_RED && record.author.size <= 255);
}

static void status_try(struct bytes document) {
    static const struct observable asked[] = {{OBSERVABLE_DOMAIN, {(const uint8_t *)"evil.example", 12}},
                                              {0, {(const uint8_t *)"a", 1}}};
    struct buf values = {0}, kept = {0}, none = {0};
    const struct post_subject subject = {.values = observables_list(&values, asked, 2)};
    struct post_status status, less;
    const bool read = post_status_read(&status, document);
    uint64_t gone = read ? post_status_without(&kept, document, &subject) : 0;
    if (gone > 0 && !kept.failed) {
        assert(post_status_read(&less, bytes_of_buf(&kept)));
        assert(less.rows.count + gone == status.rows.count && less.total == status.total);
        assert(post_status_without(&none, bytes_of_buf(&kept), &subject) == 0);
    }
    buf_free(&values), buf_free(&kept), buf_free(&none);
}

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size);
int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size) {
    question_try(bytes_of(data, size));
    records_try(bytes_of(data, size));
    status_try(bytes_of(data, size));
    return 0;
}
