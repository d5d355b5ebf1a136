/* huge_pages: allocates memory for random access, such as large hash tables, in huge pages where the system has them (madvise(2),
   MADV_HUGEPAGE). With small pages most reads miss the TLB, which costs more than the read itself. */
#ifndef NODE_HUGE_PAGES_H
#define NODE_HUGE_PAGES_H

#include <stddef.h>

/* Returns zeroed memory, or null if there is none. */
void *huge_pages_new(size_t bytes);
/* frees memory from huge_pages_new; `bytes` must be the size that was requested there; does nothing if `memory` is null */
void huge_pages_free(void *memory, size_t bytes);

#endif
