/* roles: from the name on the command line to the role: what `--role NAME` runs. */
#include "node/base/apps.h"
#include "node/cmd/operate/app_process.h"
#include "node/process/confined.h"
#include "node/formats/text/advice.h"
#include "node/cmd/cli/unpack_job.h"
#include "node/process/proc.h"
#include "node/process/tokend.h"
#include "node/process/unpacker.h"

static int with_unpacker(int (*role_main)(int parent_fd)) {
    unpacker_start(confined_enter, unpack_job);
    const int code = role_main(PROC_PARENT_FD);
    unpacker_stop();
    return code;
}

int proc_role_main(const char *name) {
    EACH_APP (app)
        if (app->process && (int)app->process->role == role_of(name)) return app->process->main(PROC_PARENT_FD);
    switch (role_of(name)) {
    case ROLE_NET: return net_main(PROC_PARENT_FD);
    case ROLE_ENGINE: return with_unpacker(engine_main);
    case ROLE_KEY: return key_main(PROC_PARENT_FD);
    case ROLE_WEB:
        advice_omit(); /* before the unpacker is forked, whose messages go to the same users */
        return with_unpacker(web_main);
    case ROLE_LIVE: return live_main(PROC_PARENT_FD);
    case ROLE_HOOK: return hook_main(PROC_PARENT_FD);
    case ROLE_SSO: return sso_main(PROC_PARENT_FD);
    case ROLE_FETCH: return fetch_main(PROC_PARENT_FD);
    case ROLE_RESOLVE: return resolve_main(PROC_PARENT_FD);
    case ROLE_TOKEN: return tokend_main(PROC_PARENT_FD);
    case ROLE_BACKUP: return backup_main(PROC_PARENT_FD);
    default: return -1;
    }
}
