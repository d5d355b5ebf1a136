/* group_community: the verbs of `comity group` by which a group becomes a community (node/engine/sharing/community/following.h). */
#ifndef NODE_GROUP_COMMUNITY_H
#define NODE_GROUP_COMMUNITY_H

#include "node/cmd/cli/client.h"

/* group_follow.c */
enum outcome group_follow(const struct invocation *invocation) MUST_USE;
enum outcome group_unfollow(const struct invocation *invocation) MUST_USE;
enum outcome group_invite(const struct invocation *invocation) MUST_USE;
enum outcome group_join_by_file(const struct invocation *invocation) MUST_USE;

/* group_cards.c: pins the cards of --cards, and appends to `ids` the agencies that are not members yet. */
enum outcome group_cards_pin(const struct invocation *invocation, struct document_rows *ids) MUST_USE;

/* group_directory.c */
enum outcome group_profile(const struct invocation *invocation) MUST_USE;
/* Adds the node's directory of the group to `document`. */
void group_directory_fetch(const struct invocation *invocation, struct buf *document);
/* Appends the table of members, if the document has a directory and the group is a community. */
bool group_directory_words(struct buf *out, struct bytes document);
/* Appends the id of the member that `name` means, if no pin has that name; else the name. */
void group_directory_member(struct document_rows *out, struct bytes document, const char *name);

#endif
