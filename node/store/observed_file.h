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

/* How often a value was seen is stored roughly, as one of this many classes, in the low byte of its fingerprint. observed_often
   maps a count to its class; observed_times maps a class back to an approximate count. */
#define OBSERVED_OFTEN_END 9
unsigned observed_often(uint64_t times);
uint64_t observed_times(unsigned often);

struct observed_file;

/* Opens a file of fingerprints of observed values. Fails with ERR_NOT_FOUND, ERR_CORRUPT (the file is damaged, or sealed with
   another key), ERR_IO or ERR_MEMORY. */
enum err observed_file_open(struct observed_file **out, const char *path, const uint8_t key[static OBSERVED_KEY_BYTES]);
void observed_file_close(struct observed_file *file); /* closes the file; accepts null */
uint64_t observed_file_count(const struct observed_file *file);
uint64_t observed_file_bytes(const struct observed_file *file);

/* Sets *times to roughly how often the fingerprints from `first` to `last` were seen; 0: never. Only the start of a large range is
   examined. */
enum err observed_file_find(const struct observed_file *file, uint64_t first, uint64_t last, uint64_t *times);

/* The inputs that are merged into a new file of observed values: existing files, and sorted entries in memory. An entry is a
   value's fingerprint, with a code for how often the value was seen (observed_often) in its low byte. */
struct observed_sources {
    const uint64_t *entries;
    size_t entry_count;
    struct observed_file *const *files;
    /* number of existing files that are merged into the new file; these files and the entries from memory may be at most
       OBSERVED_SOURCES_MAX inputs together */
    size_t file_count;
    /* this file of hashed values from logs will be merged into a larger one later, so it must keep more bits of each hash than its
       own size requires */
    bool grows;
    const atomic_bool *stop; /* may be null; set it to cancel the write, which returns ERR_CLOSED */
};
/* Writes and syncs the file, replacing any old one atomically. ERR_FULL, ERR_IO, ERR_CORRUPT, ERR_MEMORY. Any thread may call it;
   the sources must stay open meanwhile. */
enum err observed_file_write(const char *path, const uint8_t key[static OBSERVED_KEY_BYTES],
                             const struct observed_sources *sources);

#endif
