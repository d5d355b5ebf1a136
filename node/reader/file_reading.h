/* file_reading: the one reader of files that leave or are kept as they are. The judge of what leaves, a case's export, the search
   for a person and her erasure all use it. It runs in a confined child, and opens documents, mails and archives inside one another
   (opening.h).

   Not every file has text. A photograph, a program, a capture or an archive with a password is *opaque*: only its name and plain
   strings are checked. A document that should have text and cannot be read has a *fault*, and is *unread*. A file with a faulty
   member is unread too, although the text of its other members is there. */
#ifndef NODE_FILE_READING_H
#define NODE_FILE_READING_H

#include "node/formats/markings/outer_label.h"
#include "node/process/unpacker.h"

#define FILE_READING_VERSION   2           /* raise it when files get another text: stored files are then read again */
#define FILE_TEXT_BYTES_MAX    (32u << 20) /* that is kept of one file */
#define FILE_MEMBER_NAME_BYTES 100
#define FILE_FAULT_WORDS_BYTES 256

/* The numbers are stored. */
enum file_fault : uint8_t {
    FILE_READ,
    FILE_DAMAGED,
    FILE_LOCKED,
    FILE_SCAN,
    FILE_DEEP,
    FILE_LARGE,
    FILE_FORMAT,
    /* Another attempt may succeed: */
    FILE_NO_READER,
    FILE_STOPPED,
    FILE_PARTIAL,
    FILE_FAULT_END
};

/* Begins as zeros. */
struct file_reading {
    enum file_fault fault;
    char member[FILE_MEMBER_NAME_BYTES]; /* that has the fault; "": the file itself */
    bool opaque;                         /* the file, or one of its members */
    struct outer_label label;            /* in its text, and in the names of its members */
    struct buf answer;                   /* the next three point into it */
    struct bytes words;                  /* for UNPACKER_JUDGE: the values that it names (formats/stix/file_words.h) */
    struct bytes text, filter;           /* for UNPACKER_KEEP: its text, packed by zstd; its formats/text/word_filter.h */
};
void file_reading_free(struct file_reading *reading);

/* Reads a file, and waits for that. A process that has no unpacker forks the child itself. `purpose` is UNPACKER_JUDGE or
   UNPACKER_KEEP. Whatever goes wrong is a fault. */
void file_read(struct file_reading *out, enum unpacker_purpose purpose, struct bytes name, struct bytes content);
/* For a caller that asks the unpacker itself: the wish, and then the result from `answer` and the unpacker's error. */
struct unpacker_wish file_reading_wish(enum unpacker_purpose purpose, struct bytes name);
void file_reading_take(struct file_reading *reading, enum err err);
/* Adds the markings and values of a file that leaves. The markings in its name and first lines do not depend on the child. */
void file_reading_judged(const struct file_reading *reading, struct bytes name, struct bytes content, struct outer_label *label,
                         struct buf *words);
/* Appends the text that a reading's `text` holds. ERR_CORRUPT, ERR_MEMORY. */
enum err file_text_unpack(struct buf *out, struct bytes packed);

/* Why it is unread, such as "its member \"a.pdf\" is a scan". */
const char *file_fault_words(char out[static FILE_FAULT_WORDS_BYTES], const struct file_reading *reading);

/* In the confined child: reads the file, and writes the answer. */
[[noreturn]] void file_reading_answer(const struct unpacker_wish *wish, struct bytes content);

#endif
