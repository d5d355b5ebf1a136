/* case_files: writes the exhibits that go, in turns: as a STIX bundle of the own records, or as a ZIP archive with

       files/, evidence/   the content of files; what partners and this agency have signed
       records.json        that bundle, without the content of files
       items.json          the exhibits, for programs
       index.html          the same for people (case_index.h)
       SHA256SUMS          a checksum of each of these
       SHA256SUMS.sig      this node's signature of the checksums, which deploy/audit/verify_evidence.py checks */
#ifndef NODE_CASE_FILES_H
#define NODE_CASE_FILES_H

#include "crypto/sign.h"
#include "node/control/answer.h"
#include "node/apps/casework/engine/export/case_index.h"
#include "node/apps/casework/engine/export/exhibit_finding.h"
#include "node/formats/office/zip_out.h"

#define CASE_FILE_NAME_BYTES 81

/* Zero it, and set the first three members. It must not move. */
struct case_files {
    const struct exhibit_finding *finding;
    struct case_index_head head;
    bool archive;

    enum { FILES_CONTENTS, FILES_PROOFS, FILES_RECORDS, FILES_INDEX, FILES_SIGNING, FILES_DONE } step;
    size_t rank; /* the step has seen so many exhibits */
    char name[CASE_FILE_NAME_BYTES];
    struct buf out; /* what was written; the caller empties it */
    struct zip_out zip;
    struct buf sums, text; /* `text`: records.json, and then items.json */
    unsigned numbered;     /* files so far */
    struct export *bundle;
    struct answer_reader reader;
    struct case_index index;
};

/* A name for the file that is harmless in every file system, without its ending. It is the case's name only if that goes. */
void case_files_name(char out[static CASE_FILE_NAME_BYTES], const struct exhibits *exhibits);

enum err case_files_begin(struct case_files *files, struct bytes language);
/* Does one turn, until the step is FILES_SIGNING or FILES_DONE. ERR_NOT_FOUND: something has gone since it was listed. */
enum err case_files_turn(struct case_files *files);
/* At FILES_SIGNING: what is to be signed, and its signature. */
struct sign_subject case_files_subject(const struct case_files *files);
enum err case_files_sign(struct case_files *files, const uint8_t signature[static SIGN_BYTES]);
void case_files_free(struct case_files *files);

#endif
