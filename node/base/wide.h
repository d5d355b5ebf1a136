/* wide: memory that is read all over the place, such as large hash tables: in large pages, where the system has them (madvise(2),
   MADV_HUGEPAGE). With small ones most readings first wait until the processor has found the page, which costs more than the
   reading itself. */
#ifndef NODE_WIDE_H
#define NODE_WIDE_H

#include <stddef.h>

/* Zeroed; null without memory. */
void *wide_new(size_t bytes);
void wide_free(void *memory, size_t bytes); /* of the same size; null does nothing */

#endif
