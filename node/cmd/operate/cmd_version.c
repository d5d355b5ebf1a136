/* comity version */
#include "node/cmd/cli/cmd.h"
#include "node/formats/json/document_map.h"
#include "node/formats/json/json_out.h"
#include "crypto/mlkem.h"
#include "node/base/version.h"

/* The Makefile writes this, and links it into the program alone. Empty if the sources were no git checkout. */
extern const char version_commit[] __attribute__((weak));

static enum outcome run(const struct invocation *invocation) {
    const char *commit = version_commit != NULL ? version_commit : "";
    struct buf out = {0};
    if (invocation->json) {
        struct json_out json = json_out_of(&out);
        json_out_map(&json, KEY("version", COMITY_VERSION), KEY("ml_kem", mlkem_implementation()),
                     KEY_IF(commit[0] != 0, KEY("commit", commit)));
    } else {
        buf_put_format(&out, "comity " COMITY_VERSION "\nML-KEM: %s", mlkem_implementation());
        if (commit[0] != 0) buf_put_format(&out, "\ncommit: %s", commit);
    }
    buf_put_text(&out, "\n");
    command_print_buf(&out);
    buf_free(&out);
    return OUTCOME_SUCCESS;
}

static const struct example examples[] = {
    {"Print the version", "version"},
    {},
};

const struct command cmd_version = {.name = "version",
                                    .examples = examples,
                                    .forms = ONE_FORM("", ""),
                                    .summary = "print the program's version",
                                    .prints_json = true,
                                    .run = run};
