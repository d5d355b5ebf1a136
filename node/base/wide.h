/* wide: allocates memory for random access, such as large hash tables, in huge pages where the system has them (madvise(2),
   MADV_HUGEPAGE). With small pages most reads miss the TLB, which costs more than the read itself. */
#ifndef NODE_WIDE_H
#define NODE_WIDE_H

#include <stddef.h>

/* Returns zeroed memory, or null if there is none. */
void *wide_new(size_t bytes);
void wide_free(void *memory, size_t bytes); /* `bytes` as given to wide_new; null is ignored */

#endif
