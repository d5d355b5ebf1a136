#include "gossip/core/core.h"

#include "crypto/hash.h"

#include <stdlib.h>
#include <string.h>

/* PROTOCOL.md 6.7: reports the payloads of common logs that this node lacks and does not request, with the reasons. The reports go
   to the logs' authors, and to any peer that asks with VERIFY. */

/* --- what is lacking here --- */

void lacks_note(struct gossip *gossip, struct peer *peer, const struct lacking_row *row) {
    struct member *member = gossip->peers.members[peer->member];
    if (row->expires_ms <= gossip->now_ms) return;
    bool fresh = lacking_add(&peer->log.lacking, row);
    if (fresh && row->why == LACK_REFUSED && member->payloads_refused++ == 0)
        emit_notice(gossip, NOTICE_QUOTA, NULL, peer->node->id, 0, ERR_FULL);
    if (gossip->lacks_due_ms > gossip->monotonic_ms + LACKS_SOON_MS) gossip->lacks_due_ms = gossip->monotonic_ms + LACKS_SOON_MS;
}

void lacks_over(struct gossip *gossip, struct peer *peer, uint64_t seq) {
    struct member *member = gossip->peers.members[peer->member];
    if (lacking_remove(&peer->log.lacking, seq) == LACK_REFUSED) member->payloads_refused -= member->payloads_refused > 0;
}

/* Once the author's disk quota has room for a payload of any size again, the payloads that were refused for lack of room are wanted
   again, oldest first. */
static void refused_again(struct gossip *gossip, struct peer *peer) {
    struct lacking *lacking = &peer->log.lacking;
    uint64_t quota = gossip->payload_quota_bytes;
    if (gossip->limits.disk_bytes != 0 && gossip->limits.disk_bytes < quota) quota = gossip->limits.disk_bytes;
    uint64_t room = quota / 16 > 2 * BLOCK_PAYLOAD_BYTES_MAX ? quota / 16 : 2 * BLOCK_PAYLOAD_BYTES_MAX;
    if (!account_has_room(gossip, peer, room)) return;
    size_t kept = 0;
    for (size_t i = 0; i < lacking->count; i++) {
        const struct lacking_row row = lacking->rows[i];
        if (row.why == LACK_REFUSED)
            log_scan_want(&peer->log, row.seq, row.seq);
        else
            lacking->rows[kept++] = row;
    }
    lacking->count = kept;
}

static void look_again(struct gossip *gossip, struct peer *peer) {
    struct log *log = &peer->log;
    struct lacking *lacking = &log->lacking;
    if (lacking->count == 0 && lacking->more_from == 0) return;
    lacking_prune(lacking, gossip->now_ms, 0);
    if (gossip->peers.members[peer->member]->payloads_refused > 0) refused_again(gossip, peer);
    if (lacking->more_from != 0 && lacking->count <= LIMIT_LACKING_PER_LOG / 2) {
        log_scan_want(log, lacking->more_from, log->head);
        lacking->more_from = 0;
    }
    if (log->scan_from == 0) return;
    sync_active(gossip, peer->index);
    accept_scan(gossip, peer->index);
}

/* Updates each agency's count of refused payloads. */
static void refused_count(struct gossip *gossip) {
    uint64_t sums[LACK_KINDS];
    for (size_t i = 0; i < gossip->peers.member_count; i++) gossip->peers.members[i]->payloads_refused = 0;
    for (size_t i = 0; i < gossip->peers.count; i++) {
        const struct peer *peer = gossip->peers.list[i];
        if (peer->log.lacking.count == 0) continue;
        lacking_sums(&peer->log.lacking, gossip->now_ms, true, sums);
        gossip->peers.members[peer->member]->payloads_refused += sums[LACK_REFUSED];
    }
}

/* --- sending reports --- */

static void pair_put(struct wire_pair *pair, const uint8_t *tag, uint64_t count, enum lack why) {
    memcpy(pair->tag, tag, WIRE_TAG_BYTES);
    pair->number = count << 8 | why;
}

/* Counts the payloads of one log that this node lacks, and appends to `pairs`, the rows of a report to a peer, one row for each
   reason why payloads are lacking. Returns the total number lacking. */
static uint64_t log_pairs(struct gossip *gossip, struct link *link, size_t index, bool author, struct wire_pair *pairs,
                          uint32_t *count) {
    const struct log *log = &gossip->peers.list[index]->log;
    uint64_t sums[LACK_KINDS], lacking = 0;
    if (log->lacking.count == 0) return 0;
    const uint8_t *tag = link_tag_of_log(link, &gossip->peers, index);
    lacking_sums(&log->lacking, gossip->now_ms, author, sums);
    for (unsigned why = LACK_REFUSED; why < LACK_KINDS; why++) {
        if (sums[why] > 0 && tag && *count < LIMIT_PAIRS) pair_put(&pairs[(*count)++], tag, sums[why], (enum lack)why);
        lacking += sums[why];
    }
    return lacking;
}

/* If a log that both linked nodes hold is still being scanned for missing payloads, appends a LACK_LOOKING row, which tells the
   peer that the report is incomplete. */
static void looking_pair(struct gossip *gossip, struct link *link, struct wire_pair *pairs, uint32_t *count) {
    for (size_t i = 0; i < link->log_count && *count < LIMIT_PAIRS; i++) {
        const struct log *log = &gossip->peers.list[i]->log;
        const uint8_t *tag = link->logs[i].common && (log->scan_from || log->scanning || log->lacking.more_from)
                                 ? link_tag_of_log(link, &gossip->peers, i)
                                 : NULL;
        if (!tag) continue;
        pair_put(&pairs[(*count)++], tag, 1, LACK_LOOKING);
        /* one row of kind LACK_LOOKING is enough to tell the peer that this node is still scanning its logs, so that its report of
           lacking payloads is incomplete */
        return;
    }
}

/* True if this report of lacking payloads is to be sent: the peer asked for it, or it differs from the last one sent on this
   link. */
static bool news(struct link *link, const struct buf *message, uint32_t count, bool asked) {
    uint8_t hash[HASH_BYTES];
    hash_of(hash, "comity-lacks", bytes_of_buf(message), bytes_of(NULL, 0));
    bool same = link->lacks_told ? memcmp(hash, link->lacks_hash, sizeof hash) == 0 : count == 0;
    if (same && !asked) return false;
    memcpy(link->lacks_hash, hash, sizeof hash);
    link->lacks_told = true;
    return true;
}

uint64_t lacks_tell(struct gossip *gossip, struct link *link, bool asked) {
    const struct peer *reader = overlay_peer(gossip, link);
    struct wire_pair *pairs = calloc(LIMIT_PAIRS, sizeof *pairs);
    uint32_t count = 0;
    uint64_t lacking = 0;
    for (size_t i = 0; reader && pairs && i < link->log_count; i++) {
        bool author = gossip->peers.list[i]->member == reader->member;
        if (link->logs[i].common && (author || asked)) lacking += log_pairs(gossip, link, i, author, pairs, &count);
    }
    if (pairs && asked) looking_pair(gossip, link, pairs, &count);
    struct buf *message = pairs && features_full(features_read(link->instance_peer)) ? emit_buf(gossip) : NULL;
    if (message) wire_lacks(message, pairs, count);
    if (message && news(link, message, count, asked)) emit_send(gossip, link, message);
    if (!pairs) gossip->actions->failed = true;
    free(pairs);
    return lacking;
}

static bool any_lacks(const struct gossip *gossip) {
    for (size_t i = 0; i < gossip->peers.count; i++)
        if (gossip->peers.list[i]->log.lacking.count > 0) return true;
    return false;
}

void lacks_tick(struct gossip *gossip) {
    if (gossip->lacks_due_ms <= gossip->monotonic_ms) {
        for (size_t i = 0; i < gossip->peers.count; i++) look_again(gossip, gossip->peers.list[i]);
        refused_count(gossip);
        bool any = any_lacks(gossip);
        for (size_t i = 0; i < gossip->links.end; i++) {
            struct link *link = &gossip->links.list[i];
            if (link_open(link) && link->generation_heard && (any || link->lacks_told)) (void)lacks_tell(gossip, link, false);
        }
        gossip->lacks_due_ms = gossip->monotonic_ms + LACKS_EVERY_MS;
    }
    gossip_due(gossip, gossip->lacks_due_ms);
}

/* --- receiving reports --- */

/* Counts the payloads of our own agency that the peer refuses or cannot read. What it has removed is its own affair. */
static uint64_t own_lacking(struct gossip *gossip, struct link *link) {
    uint64_t sums[LACK_KINDS + 1], count = 0;
    for (size_t i = 0; link->lacks_count > 0 && i < link->log_count; i++) {
        if (gossip->peers.list[i]->member != 0) continue;
        (void)lacks_heard(gossip, link, i, sums);
        for (size_t why = 0; why <= LACK_KINDS; why++) count += why == LACK_ENDED ? 0 : sums[why];
    }
    return count;
}

enum err recv_lacks(struct gossip *gossip, struct link *link, struct message *message) {
    struct wire_pairs pairs = message->lacks.payloads;
    if (!bucket_take(&link->announcements, gossip->monotonic_ms, LIMIT_COST_HEADS, LIMIT_RATE_ANNOUNCE_PER_S,
                     LIMIT_RATE_ANNOUNCE_BURST))
        return OK;
    struct wire_pair *heard = pairs.count ? calloc(pairs.count, sizeof *heard) : NULL;
    if (pairs.count && !heard) return ERR_MEMORY;
    uint64_t before = own_lacking(gossip, link);
    free(link->lacks);
    link->lacks = heard;
    link->lacks_count = 0;
    for (struct wire_pair pair; heard && wire_pair_next(&pairs, pair.tag, &pair.number);) heard[link->lacks_count++] = pair;
    uint64_t now = own_lacking(gossip, link);
    const struct peer *reader = overlay_peer(gossip, link);
    if (reader && now > 0 && before == 0) emit_notice(gossip, NOTICE_LACKING, link, reader->node->id, now, OK);
    return OK;
}

bool lacks_heard(struct gossip *gossip, struct link *link, size_t index, uint64_t sums[static LACK_KINDS + 1]) {
    const uint8_t *tag = link->lacks_count > 0 ? link_tag_of_log(link, &gossip->peers, index) : NULL;
    bool looking = false;
    memset(sums, 0, (LACK_KINDS + 1) * sizeof *sums);
    for (size_t i = 0; tag && i < link->lacks_count; i++) {
        uint64_t why = link->lacks[i].number & 0xff, count = link->lacks[i].number >> 8;
        looking = looking || why == LACK_LOOKING;
        if (why == LACK_LOOKING || memcmp(link->lacks[i].tag, tag, WIRE_TAG_BYTES) != 0) continue;
        sums[why < LACK_KINDS ? why : LACK_KINDS] += count;
    }
    return looking;
}
