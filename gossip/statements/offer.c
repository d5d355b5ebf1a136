#include "gossip/statements/offer.h"

#include "gossip/codec/schema_table.h"

static bool answer_sound(const void *record) {
    const struct offer_answer *answer = record;
    return answer->answer.refusal != HIT_NOT_REFUSED || answer->tlp != TLP_NONE;
}

static bool news_sound(const void *record) { return ((const struct offer_news *)record)->filters.count < HIT_KINDS; }

SCHEMA(offer_question, IS(1), FIXED(group_id), RECORD(question, hit_question));
SCHEMA_WITH(offer_answer, 0, answer_sound, IS(1), FIXED(group_id), UINT(tlp, TLP_NONE, TLP_AMBER), RECORD(answer, hit_answer));
SCHEMA(offer_fetch, IS(1), FIXED(group_id), RECORD(fetch, hit_fetch));
SCHEMA_WITH(offer_news, 0, news_sound, IS(1), FIXED(group_id), RECORDS(filters, hit_filter));
