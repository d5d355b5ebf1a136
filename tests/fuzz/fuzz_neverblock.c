/* Fuzzes the parsers of never-block lists: text, MISP's warninglists and the compiled form. The compiled output of the first two
   must be readable by the third. */
#include "node/neverblock/misplist.h"
#include "node/neverblock/textlist.h"

#include <assert.h>
#include <stdlib.h>
#include <string.h>

static enum err judge(struct bytes compact) {
    struct lists *lists = NULL;
    enum err err = lists_read(&lists, compact);
    if (err != OK) return err;
    const struct observable name = {OBSERVABLE_DOMAIN, bytes_of_text("www.one.example")};
    assert(lists_explain(lists, name).list != NULL);
    lists_free(lists);
    return OK;
}

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size);
int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size) {
    const struct bytes text = bytes_of(data, size);
    const struct textlist_options options = {.file = "own.txt", .list = "own", .exceptions = true};
    struct lists_writer writer = {0};
    struct textlist_result lines;
    struct misplist_result entries;
    textlist_write(&writer, text, &options, &lines);
    if (misplist_write(&writer, text, "list.json", "warning", true, &entries) == ERR_SYNTAX) assert(entries.problem[0] != 0);
    if (lists_write_end(&writer) == OK) assert(judge(bytes_of_buf(&writer.out)) == OK);
    buf_free(&writer.out);
    (void)judge(text);
    return 0;
}
