/* observed_file: which fingerprints (node/formats/values/fingerprint.h) were met, and about how often, as a file that is written
   once and read at random. Sorted, in blocks that are compressed (Rice codes of the distances) and sealed with the key of their
   day: ten million cost 32 MB. It keeps as many bits of each fingerprint as its number of them needs, so that a value that was
   never met is found in one of 2^OBSERVED_MISS_BITS files. Without the key it tells how many there are, and nothing else. */
#ifndef NODE_OBSERVED_FILE_H
#define NODE_OBSERVED_FILE_H

#include "crypto/bytes.h"

#include <stdatomic.h>

#define OBSERVED_KEY_BYTES   32
#define OBSERVED_MISS_BITS   20
#define OBSERVED_SOURCES_MAX 64

/* The approximate count that the low byte of an entry encodes. */
#define OBSERVED_OFTEN_END 9
unsigned observed_often(uint64_t times);
uint64_t observed_times(unsigned often);

struct observed_file;

/* ERR_NOT_FOUND, ERR_CORRUPT (damaged, or sealed with another key), ERR_IO, ERR_MEMORY. */
enum err observed_file_open(struct observed_file **out, const char *path, const uint8_t key[static OBSERVED_KEY_BYTES]) MUST_USE;
void observed_file_close(struct observed_file *file); /* null is fine */
uint64_t observed_file_count(const struct observed_file *file);
uint64_t observed_file_bytes(const struct observed_file *file);

/* About how often those from `first` to `last` were met; 0: never. Of a large range only the beginning is looked at. */
enum err observed_file_find(const struct observed_file *file, uint64_t first, uint64_t last, uint64_t *times) MUST_USE;

/* The content of a new file: sorted entries (a fingerprint with observed_often in its low byte), and other files. */
struct observed_sources {
    const uint64_t *entries;
    size_t entry_count;
    struct observed_file *const *files;
    size_t file_count;       /* with the entries at most OBSERVED_SOURCES_MAX */
    bool grows;              /* it will be joined with others: it keeps bits for them */
    const atomic_bool *stop; /* null, or true once it need not be written any more: ERR_CLOSED */
};
/* Writes it, and syncs it, in one step: an existing file of that name is whole at any time. ERR_FULL, ERR_IO, ERR_CORRUPT,
   ERR_MEMORY. For any thread; the sources must not be closed meanwhile. */
enum err observed_file_write(const char *path, const uint8_t key[static OBSERVED_KEY_BYTES],
                             const struct observed_sources *sources) MUST_USE;

#endif
