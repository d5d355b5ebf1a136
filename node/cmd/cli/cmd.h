/* cmd: the commands, one cmd_*.c each; main.c puts them into its table. */
#ifndef NODE_CMD_H
#define NODE_CMD_H

#include "node/cmd/cli/command.h"

extern const struct command cmd_show, cmd_fetch, cmd_who, cmd_notify, cmd_constituent, cmd_stop, cmd_webhook;
extern const struct command cmd_related, cmd_init, cmd_card, cmd_trust, cmd_run, cmd_publish, cmd_search, cmd_get, cmd_feed,
    cmd_status, cmd_peers, cmd_config, cmd_check_config, cmd_version, cmd_rebuild, cmd_scrub, cmd_backup, cmd_restore, cmd_verify,
    cmd_node, cmd_root, cmd_export, cmd_recall, cmd_publication, cmd_rule, cmd_policy, cmd_why, cmd_lint, cmd_group, cmd_agreement,
    cmd_permission, cmd_share, cmd_sighting, cmd_request, cmd_alert, cmd_comment, cmd_topic, cmd_objection, cmd_news, cmd_ledger,
    cmd_token, cmd_subscription, cmd_client, cmd_hook, cmd_reload, cmd_neverblock, cmd_top, cmd_held, cmd_matter, cmd_invite,
    cmd_join, cmd_introduce, cmd_decode, cmd_match, cmd_extract, cmd_evidence, cmd_user, cmd_today, cmd_observed, cmd_source,
    cmd_grant, cmd_case, cmd_hit, cmd_correct;
extern const struct command cmd_parcel, cmd_tag;

#endif
