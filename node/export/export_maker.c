#include "node/export/export_maker.h"

#include "node/base/apps.h"

enum err export_made(const struct export *work, const struct export_wish *wish) {
    const struct export_options *options = export_options_of(work);
    EACH_APP_ROW (maker, exports, format)
        if (maker->format == options->format) return maker->write(wish, &options->sink);
    return OK;
}
