#include "node/base/huge_pages.h"

#include <stdint.h>
#include <stdlib.h>
#include <sys/mman.h>

#define PAGE_BYTES ((size_t)2 * 1024 * 1024)

static size_t rounded(size_t bytes) { return (bytes + PAGE_BYTES - 1) & ~(PAGE_BYTES - 1); }

void *huge_pages_new(size_t bytes) {
    if (bytes < PAGE_BYTES) return calloc(1, bytes);
    size_t size = rounded(bytes);
    uint8_t *all = mmap(NULL, size + PAGE_BYTES, PROT_READ | PROT_WRITE, MAP_PRIVATE | MAP_ANONYMOUS, -1, 0);
    if (all == MAP_FAILED) return NULL;
    /* A large page begins at a multiple of its size: unmap the excess before and after the aligned range. */
    size_t before = (PAGE_BYTES - ((uintptr_t)all & (PAGE_BYTES - 1))) & (PAGE_BYTES - 1);
    if (before > 0) munmap(all, before);
    munmap(all + before + size, PAGE_BYTES - before);
    madvise(all + before, size, MADV_HUGEPAGE);
    return all + before;
}

void huge_pages_free(void *memory, size_t bytes) {
    if (bytes < PAGE_BYTES)
        free(memory);
    else if (memory)
        munmap(memory, rounded(bytes));
}
