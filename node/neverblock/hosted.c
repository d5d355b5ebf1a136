#include "node/neverblock/hosted.h"

#include "crypto/units.h"

bool hosted(const psl_ctx_t *suffixes, struct bytes name) {
    char text[DOMAIN_BYTES_MAX + 1];
    if (!suffixes || name.size > DOMAIN_BYTES_MAX || name.size == 0) return false;
    memcpy(text, name.data, name.size);
    text[name.size] = 0;
    for (const char *dot = strchr(text, '.'); dot; dot = strchr(dot + 1, '.'))
        if (psl_is_public_suffix2(suffixes, dot + 1, PSL_TYPE_PRIVATE | PSL_TYPE_NO_STAR_RULE)) return true;
    return false;
}
