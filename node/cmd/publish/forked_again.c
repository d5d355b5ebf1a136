#include "node/cmd/publish/forked_again.h"

#include "gossip/codec/pack.h"
#include "node/cmd/cli/client.h"
#include "node/formats/json/document.h"
#include "node/base/log.h"

#include <inttypes.h>

static void id_show(void *context, struct bytes value) {
    struct pack_reader reader = pack_reader_of(value);
    char safe[512];
    log_escape(safe, sizeof safe, pack_read_str(&reader));
    buf_put_format(context, "%s\n", safe);
}

static enum err words(struct buf *out, struct bytes document) {
    uint64_t count = document_number(document, "count"), published = document_number(document, "published");
    size_t listed = document_each(document, "objects", id_show, out);
    if (listed < count) buf_put_format(out, "... and %" PRIu64 " more\n", count - listed);
    if (count == 0)
        buf_put_text(out, "There are no objects after a fork in an earlier log of this node.\n");
    else if (published > 0)
        buf_put_format(out, "%" PRIu64 " objects are published again under the node's new key, to their original recipients.\n",
                       published);
    else
        buf_put_format(out,
                       "%" PRIu64 " objects were acknowledged, but came after a fork in this node's earlier log, where partners "
                       "accept nothing: `comity publish --again-forked`\n",
                       count);
    return buf_result(out);
}

enum outcome forked_again(const struct invocation *invocation, bool publish) {
    return client_print(invocation, QUESTION(FORKED, ask_flag, publish), words);
}
