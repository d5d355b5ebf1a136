/* unpacker: the process that opens packed files, workbooks and documents for the web process or the engine, which may
   start none themselves. Each has its own.

   It is forked before that process has its settings, so it never holds a key, and it is confined at once. For each file
   it gets two pipes, and forks a child that reads the file from one and writes its text to the other. It serves one file at a time,
   and reads no foreign byte itself. */
#ifndef NODE_UNPACKER_H
#define NODE_UNPACKER_H

#include "crypto/bytes.h"

#define UNPACKER_SECONDS          60 /* for one file */
#define UNPACKER_TEXT_BYTES_MAX   (32u << 20)
#define UNPACKER_ANSWER_BYTES_MAX (40u << 20)

enum unpacker_purpose : uint8_t {
    UNPACKER_INPUT, /* the file is read for the objects in it */
    UNPACKER_JUDGE, /* it leaves as it is (node/reader/file_reading.h) */
    UNPACKER_KEEP   /* it is stored as it is */
};

/* What the child reads in front of the file. For an input it answers with a document {document, err, label, left_out, name, others,
   others_reason, prose, reason, unknown, unread, where}, as in struct archive_wish, and then with the text. */
struct unpacker_wish {
    enum unpacker_purpose purpose;
    char name[256];    /* of a file that is no input */
    bool prose;        /* the text that a person sees, and not rows */
    bool documents;    /* so it is for a PDF, a Word document or a mail, which are otherwise refused */
    char encoding[64]; /* of a text that is not UTF-8; "": none is named */
};

/* Call it with one thread. `confine` makes two descriptors the standard input and output, and enters the sandbox; `job` is the
   child. If this fails, so does each unpacker_ask. */
void unpacker_start(void (*confine)(int input, int output), void (*job)(void));
bool unpacker_started(void);
/* Becomes readable when the unpacker has ended; -1: there is none. Then call unpacker_lost. */
int unpacker_fd(void);
/* If it was killed, as when memory is short, this process exits, and the supervisor starts both again. One that ended by itself
   would do so again, so files then stay unread. */
void unpacker_lost(void);
/* Ends it with the file under way, and waits for that. */
void unpacker_stop(void);
/* In a child that reads one file: ends it with its parent, or when its time is over. */
void unpacker_child_limit(void);

/* Appends the child's answer, which is foreign data. Any thread may call it. ERR_TIMEOUT, ERR_TOO_BIG, ERR_IO, ERR_MEMORY. */
enum err unpacker_ask(const struct unpacker_wish *wish, struct bytes file, struct buf *answer);

/* The same in steps that never wait. `wish` and `file` are borrowed until unpacker_end, which follows also after an error. */
struct unpacking {
    int in, out;
    struct bytes unsent[2];
    uint64_t until_ms;
};
enum err unpacker_begin(struct unpacking *out, const struct unpacker_wish *wish, struct bytes file);
enum err unpacker_go_on(struct unpacking *unpacking, struct buf *answer); /* ERR_BUSY: more is to come */
void unpacker_end(struct unpacking *unpacking);

#endif
