/* The known faults of files. */
#include "tests/world/histories/known.h"

#include <stdcountof.h>

/* clang-format off */
const struct known file_histories[] = {
    {"a file's content goes with its erasure at a reader, and with its recall",
     "file a1 o0 amber bc parts; settle; erase-file b1 o0; settle; recall-file a2 o0 id", CURED},
    {"a file that was passed on is erased second-hand, and then recalled",
     "file a1 o0 green b parts; settle; share-file b1 o0 c; settle; erase-file c1 o0; share-file b1 o0 d; settle; "
     "recall-file a2 o0 id", CURED},
    {"a node crashes between a file's first parts and the file, and the repeated command leaves those parts at the readers",
     "crash b1 6; file b1 o1 amber ac parts", CURED},
};
/* clang-format on */
const size_t file_count = countof(file_histories);
static_assert(countof(file_histories) <= KNOWN_MAX, "raise KNOWN_MAX");
