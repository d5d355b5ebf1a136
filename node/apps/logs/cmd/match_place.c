#include "node/apps/logs/cmd/match_place.h"
#include "node/apps/logs/cmd/match_logs.h"
#include "node/apps/logs/requests.h"

#include "crypto/hash.h"
#include "gossip/codec/pack.h"

#include <string.h>
#include <sys/stat.h>

/* Computes the hash that identifies a log file: with `whole`, from its first 4 KiB; otherwise from its first line, device and
   inode. */
static void start_of(uint8_t out[static HASH_BYTES], const struct match_place *place, const struct match_input *input, bool whole) {
    struct stat there = {0};
    uint8_t disk[16];
    const uint8_t *end = memchr(place->head, '\n', place->head_size);
    if (whole) {
        hash_of(out, "comity-log", bytes_of(place->head, place->head_size), bytes_of(NULL, 0));
        return;
    }
    (void)fstat(input->fd, &there);
    put_be64(disk, (uint64_t)there.st_dev);
    put_be64(disk + 8, (uint64_t)there.st_ino);
    hash_of(out, "comity-log-line", bytes_of(disk, sizeof disk),
            bytes_of(place->head, end ? (size_t)(end - place->head) : place->head_size));
}

static enum outcome known_ask(struct match_place *place, struct match_remember *remember, const struct match_input *input,
                              bool whole) {
    uint8_t start[HASH_BYTES];
    start_of(start, place, input, whole);
    enum outcome outcome;
    do {
        outcome = client_counts(&remember->client, QUESTION(OBSERVED, ask_observed_place, bytes_of(start, sizeof start)), NULL,
                                NULL, &place->known, 1);
    } while (match_logs_await(remember->logs, &remember->client, outcome));
    return outcome;
}

enum outcome match_place_next(struct match_place *place, struct match_remember *remember, const struct match_input *input,
                              struct bytes piece, size_t *known) {
    enum outcome outcome = OUTCOME_SUCCESS;
    struct stat there;
    bool begins = input->at == 0;
    *known = 0;
    if (begins) *place = (struct match_place){.reads = fstat(input->fd, &there) == 0 && S_ISREG(there.st_mode)};
    if (!place->reads) return OUTCOME_SUCCESS;
    size_t room = sizeof place->head - place->head_size, more = piece.size < room ? piece.size : room;
    memcpy(place->head + place->head_size, piece.data, more);
    place->head_size += more;
    if (begins && place->head_size == sizeof place->head) outcome = known_ask(place, remember, input, true);
    /* The node stores each log's read offset under a hash of the log's first 4 KiB. If none was found there, the log may have been
       shorter than that when it was last read, so look the offset up by the log's first line. */
    if (begins && outcome == OUTCOME_SUCCESS && place->known == 0) outcome = known_ask(place, remember, input, false);
    if (place->known > input->at) *known = place->known - input->at < piece.size ? (size_t)(place->known - input->at) : piece.size;
    place->at = input->at + piece.size;
    return outcome;
}

enum outcome match_place_keep(struct match_place *place, struct match_remember *remember, const struct match_input *input) {
    uint8_t start[HASH_BYTES];
    if (!place->reads || place->at == place->kept || place->at <= place->known) return OUTCOME_SUCCESS;
    start_of(start, place, input, place->head_size == sizeof place->head);
    place->kept = place->at;
    enum outcome outcome;
    do {
        outcome = client_exchange(&remember->client,
                                  QUESTION(OBSERVED, ask_observed_read, place->day, bytes_of(start, sizeof start), place->at), NULL,
                                  NULL, NULL);
    } while (match_logs_await(remember->logs, &remember->client, outcome));
    return outcome;
}
