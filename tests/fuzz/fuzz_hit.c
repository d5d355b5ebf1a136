/* The messages of hit/no-hit from a partner. One that decodes encodes to the same bytes. A question is answered exactly if its
   points are valid, with a proof that holds; an answer is verified and unblinded; a part of a filter is searched. */
#include "gossip/statements/hit.h"

static void check(bool holds) {
    if (!holds) __builtin_trap();
}

static bool decodes(void *record, const struct schema *schema, struct bytes text) {
    struct buf again = {0};
    if (schema_read(record, schema, text) != OK) return false;
    check(schema_write(&again, schema, record) == OK && bytes_equal(bytes_of_buf(&again), text));
    buf_free(&again);
    return true;
}

static void question_answer(const struct hit_question *question) {
    static const uint8_t seed[VOPRF_SEED_BYTES], nonce[VOPRF_SCALAR_BYTES] = {1};
    uint8_t points[HIT_POINTS_MAX * VOPRF_POINT_BYTES] = {0}, proof[VOPRF_PROOF_BYTES];
    struct voprf_key key;
    check(voprf_key_derive(&key, seed, bytes_of(NULL, 0)) == OK);
    const bool answered = voprf_answer(points, proof, &key, question->points, nonce) == OK;
    check(answered == voprf_points_valid(question->points));
    check(!answered || voprf_verify(key.public_key, question->points, bytes_of(points, question->points.size), proof) == OK);
}

static void answer_use(const struct hit_answer *answer) {
    static const uint8_t blind[VOPRF_SCALAR_BYTES] = {2}, agency_id[AGENCY_ID_BYTES];
    uint8_t output[VOPRF_OUTPUT_BYTES];
    struct sign_subject subject;
    hit_filter_subject(&subject, &answer->filter, agency_id);
    const bool proved = voprf_verify(answer->filter.public_key, answer->points, answer->points, answer->proof) == OK;
    check(!proved || voprf_points_valid(answer->points));
    if (answer->points.size == 0) return;
    const bool unblinded = voprf_finalize(output, bytes_of_text("key"), blind, answer->points.data) == OK;
    check(unblinded == voprf_points_valid(bytes_of(answer->points.data, VOPRF_POINT_BYTES)));
}

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size);
int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size) {
    const struct bytes text = bytes_of(data, size);
    struct hit_question question;
    struct hit_answer answer;
    struct hit_fetch fetch;
    struct hit_tags part;
    struct hit_news news;
    if (decodes(&question, hit_question_schema(), text)) question_answer(&question);
    if (decodes(&answer, hit_answer_schema(), text)) answer_use(&answer);
    if (decodes(&part, hit_tags_schema(), text) && part.tags.size > 0)
        check(hit_filter_find(part.tags, bytes_of(part.tags.data + part.tags.size - HIT_TAG_BYTES, HIT_TAG_BYTES)) == 1);
    (void)decodes(&fetch, hit_fetch_schema(), text);
    (void)decodes(&news, hit_news_schema(), text);
    return 0;
}
