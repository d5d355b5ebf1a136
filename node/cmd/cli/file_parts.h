/* file_parts: represents a file, such as a photograph or a warrant, as objects. A STIX file object names it, and its content is
   split over several artifacts, because objects have a size limit. */
#ifndef NODE_FILE_PARTS_H
#define NODE_FILE_PARTS_H

#include "gossip/records/marks.h"
#include "node/cmd/cli/client.h"
#include "node/formats/markings/file_label.h"
#include "node/formats/stix/file_bundle.h"

/* Rows for the table of options of a command that takes --file; `verbs` begins their help. */
#define FILE_LINK_OPTIONS(when, verbs)                                                                                             \
    {"about", "NAME", when "the person in the file: searches, answers to citizens and erasures then find it; implies --personal",  \
     verbs},                                                                                                                       \
    {                                                                                                                              \
        "linked-to", "STIX-ID", when "the object, such as a person, that the file belongs to; may be repeated", verbs              \
    }

#define FILE_UNREAD_OPTION(verbs)                                                                                                  \
    { "unread", NULL, "also send a file that cannot be checked, such as a scan: you have read it", verbs }

/* Where a file's objects are looked for. Evidence includes the stored objects. */
enum file_source { FILE_STORED, FILE_EVIDENCE, FILE_OWN_RECORD };

/* Checks the values of --about and --linked-to. */
enum outcome file_parts_links_check(const struct invocation *invocation) MUST_USE;
/* Appends a STIX bundle with the objects that represent the file at `path`, and gives the id of the one that names it. Adds
   the file's marking to `label`. That is null only for a file that stays in this agency, whose text is not read. A file
   that cannot be read needs a person's yes, or --unread. */
enum outcome file_parts_read(const struct invocation *invocation, const char *path, const char *answers, struct buf *out,
                             char id[static FILE_ID_BYTES], struct outer_label *label) MUST_USE;
/* The same for a file that the command has made; `path` only names it. */
enum outcome file_parts_make(const struct invocation *invocation, const char *path, struct bytes content, const char *answers,
                             struct buf *out, char id[static FILE_ID_BYTES], struct outer_label *label) MUST_USE;
/* Refuses a file whose marking is stricter than `tlp`. Otherwise adds its other markings to `marks`. */
enum outcome file_parts_bind(const struct invocation *invocation, const struct outer_label *label, enum tlp tlp,
                             struct marks *marks) MUST_USE;
/* The same for a file that is published under its path. A label there is no reason to refuse: publishing raises the file to it. */
enum outcome file_parts_bind_at(const struct invocation *invocation, const char *path, const struct outer_label *label,
                                enum tlp tlp, struct marks *marks) MUST_USE;
/* If the option --file was given, appends a STIX bundle with the objects that represent the file at `path`. On failure, prints the
   reason and appends nothing. `answers`: the value of REQUEST_ANSWERED_KEY; null: the file stands alone. */
enum outcome file_parts_option(const struct invocation *invocation, const char *path, const char *answers, struct buf *out,
                               struct outer_label *label) MUST_USE;
/* Reads the member "marks" of the node's answer. Their texts are in `room`. */
enum outcome file_parts_marks_read(const struct invocation *invocation, struct bytes document, uint8_t room[static MARKS_BYTES_MAX],
                                   struct marks *out) MUST_USE;
/* A part has the purposes, legal basis, case and retention of its whole, unless it has its own, and is as protected. */
void file_parts_inherit(struct marks *marks, const struct marks *whole);
/* Gives a new object the conditions of the persons whom the option names: it is personal or police data if one of them is. Unless
   `marks` has its own, it gets the latest of their retention dates, and the first one's purposes and legal basis. */
enum outcome file_parts_conditions(const struct invocation *invocation, const char *option, struct marks *marks,
                                   uint8_t room[static MARKS_BYTES_MAX]) MUST_USE;
/* Reassembles the file with this id, checks it, and writes it to `path`, readable only by the user. `from`: its author's name;
   null: any author. */
enum outcome file_parts_save(const struct invocation *invocation, enum file_source source, const char *id, const char *from,
                             const char *path) MUST_USE;
/* Appends, as MessagePack strings, the ids of the artifact objects that hold the file's content; nothing if `id` is not that of a
   file. */
enum outcome file_parts_ids(struct client *client, enum file_source source, struct bytes id, struct buf *ids,
                            uint32_t *count) MUST_USE;

#endif
