/* One node of the agency mails: the first whose hook asks, until it is revoked or an operator names another. */
#include "node/access/access_files.h"
#include "node/apps/victims/engine/constituents/links.h"
#include "node/engine/base/policy/principals.h"
#include "node/engine/base/runtime/answer.h"
#include "node/engine/base/runtime/runtime.h"
#include "node/engine/sharing/exchange/reply.h"
#include "node/engine/sharing/siblings/shared_access.h"
#include "node/hook/settings/hook_file.h"

#define SETTING bytes_of_text("node")

enum mailer constituent_mailer(const struct engine *engine) {
    struct access_line line;
    if (!access_said(engine, ACCESS_MAILER, SETTING, &line) || line.text.size != NODE_ID_BYTES) return MAILER_NONE;
    if (memcmp(line.text.data, engine->node_id, NODE_ID_BYTES) == 0) return MAILER_HERE;
    const struct agency_node *node = agency_node_find(gossip_agency(engine->gossip, 0), line.text.data);
    return node && node->revoked ? MAILER_NONE : MAILER_ELSEWHERE;
}

const char *constituent_mailer_name(const struct engine *engine) {
    static const char *const names[] = {[MAILER_NONE] = "", [MAILER_HERE] = "here", [MAILER_ELSEWHERE] = "elsewhere"};
    return names[constituent_mailer(engine)];
}

const char *constituent_mail_hook(const struct engine *engine) {
    const struct hook *hook;
    for (size_t i = 0; (hook = principals_hook_at(engine, i)); i++)
        if (hook->mails) return hook->name;
    return nullptr;
}

const char *constituent_mails_off(const struct engine *engine) {
    if (constituent_mailer(engine) == MAILER_ELSEWHERE) return "";
    return !engine->settings.portal_url[0] ? "page" : !constituent_mail_hook(engine) ? "hook" : "";
}

uint64_t constituent_mails_from_ms(const struct engine *engine) {
    struct access_line line;
    return access_said(engine, ACCESS_MAILER, SETTING, &line) && line.generation > 1 ? (line.changed_ms / DAY_MS + 1) * DAY_MS : 0;
}

void constituent_mailer_take(struct engine *engine) {
    access_say(engine, ACCESS_MAILER, SETTING, bytes_of(engine->node_id, NODE_ID_BYTES), false);
}

/* A node whose page was turned off leaves the job to another. */
void constituent_mailer_work(struct engine *engine) {
    struct constituent_links *links = constituent_links_of(engine);
    if (links->looked || engine->replaying) return;
    links->looked = true;
    if (!engine->settings.portal_url[0] && constituent_mailer(engine) == MAILER_HERE)
        access_say(engine, ACCESS_MAILER, SETTING, bytes_of(NULL, 0), false);
}

enum err constituents_ask_serve(struct engine *engine, struct client *client, const struct frame *frame) {
    if (!engine->settings.portal_url[0]) return server_refuse_as(client, ERR_DENIED, "constituent.no-page");
    constituent_mailer_take(engine);
    return reply(client, frame, KEY("from_ms", constituent_mails_from_ms(engine)));
}
