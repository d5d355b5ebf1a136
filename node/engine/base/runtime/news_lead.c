#include "node/engine/base/runtime/news_lead.h"

#include <stdio.h>
#include <string.h>

uint64_t news_key(const char *kind, const uint8_t agency_id[static AGENCY_ID_BYTES], struct bytes id, uint64_t number) {
    uint8_t hash[HASH_BYTES], head[AGENCY_ID_BYTES + 8 + 32] = {0};
    memcpy(head, agency_id, AGENCY_ID_BYTES);
    put_be64(head + AGENCY_ID_BYTES, number);
    snprintf((char *)head + AGENCY_ID_BYTES + 8, 32, "%s", kind);
    hash_of(hash, "comity-news", bytes_of(head, sizeof head), id);
    return get_be64(hash);
}

struct news_lead news_lead_of(const char *kind, const uint8_t agency_id[static AGENCY_ID_BYTES], struct bytes id, uint64_t number) {
    struct news_lead lead = {.kind = kind, .key = news_key(kind, agency_id, id, number)};
    memcpy(lead.agency_id, agency_id, AGENCY_ID_BYTES);
    return lead;
}

void news_offer(struct news_desk *desk, struct news_lead lead, news_tell *tell, size_t index, uint64_t at_ms) {
    lead.tell = tell;
    lead.index = index;
    lead.at_ms = at_ms;
    desk->offer(desk, &lead);
}
