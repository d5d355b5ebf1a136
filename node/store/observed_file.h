/* observed_file: a write-once, random-access file of the fingerprints (node/formats/values/fingerprint.h) that were seen, with
   approximate counts. They are sorted, in blocks that are compressed (Rice codes of the gaps) and sealed with their day's key: ten
   million take 32 MB. Each fingerprint is truncated to as many bits as their number requires, so that an unseen value is falsely
   found in one of 2^OBSERVED_MISS_BITS files. Without the key, a file reveals only the number of fingerprints. */
#ifndef NODE_OBSERVED_FILE_H
#define NODE_OBSERVED_FILE_H

#include "crypto/bytes.h"

#include <stdatomic.h>

#define OBSERVED_KEY_BYTES   32
#define OBSERVED_MISS_BITS   20
#define OBSERVED_SOURCES_MAX 64

/* observed_often maps a count to one of this many classes, which fit into the low byte of an entry; observed_times maps a class
   back to an approximate count. */
#define OBSERVED_OFTEN_END 9
unsigned observed_often(uint64_t times);
uint64_t observed_times(unsigned often);

struct observed_file;

/* Fails with ERR_NOT_FOUND, ERR_CORRUPT (the file is damaged, or sealed with another key), ERR_IO or ERR_MEMORY. */
enum err observed_file_open(struct observed_file **out, const char *path, const uint8_t key[static OBSERVED_KEY_BYTES]) MUST_USE;
void observed_file_close(struct observed_file *file); /* null is ignored */
uint64_t observed_file_count(const struct observed_file *file);
uint64_t observed_file_bytes(const struct observed_file *file);

/* The approximate count of the fingerprints from `first` to `last`; 0: never seen. Only the start of a large range is examined. */
enum err observed_file_find(const struct observed_file *file, uint64_t first, uint64_t last, uint64_t *times) MUST_USE;

/* The content of a new file: sorted entries (a fingerprint with observed_often in its low byte), and other files. */
struct observed_sources {
    const uint64_t *entries;
    size_t entry_count;
    struct observed_file *const *files;
    size_t file_count;       /* number of files to merge; with the in-memory entries, at most OBSERVED_SOURCES_MAX inputs */
    bool grows;              /* the file will be merged with others later, so keep more bits of each fingerprint */
    const atomic_bool *stop; /* may be null; set it to cancel the write, which returns ERR_CLOSED */
};
/* Writes and syncs the file, replacing any old one atomically. ERR_FULL, ERR_IO, ERR_CORRUPT, ERR_MEMORY. Any thread may call it;
   the sources must stay open meanwhile. */
enum err observed_file_write(const char *path, const uint8_t key[static OBSERVED_KEY_BYTES],
                             const struct observed_sources *sources) MUST_USE;

#endif
