/* marking_questions: markings of a file that this node does not understand: one question each, whatever the number of objects; and
   the operator's answers (node/formats/markings/answers.h), from --marking, from DIR/markings.yaml or typed in. */
#ifndef NODE_MARKING_QUESTIONS_H
#define NODE_MARKING_QUESTIONS_H

#include "node/cmd/cli/command.h"
#include "node/formats/markings/answers.h"
#include "node/formats/intake.h"
#include "node/formats/json/json_out.h"

#define MARKING_QUESTIONS_MAX 1000 /* different ones that are told */
#define MARKING_SOURCES_MAX   16   /* of one marking */

/* Rows for the table of options of a command that takes such answers. */
#define ANSWER_OPTIONS                                                                                                             \
    {"marking", "NAME=MEANING", "the meaning of an unknown marking: TLP:AMBER, AUTHORITY:LEVEL, none; may be repeated"},           \
        {"remember", NULL, "save the --marking answers for the creator of these objects, in DIR/markings.yaml"}, {                 \
        "made-by", "NAME", "the creator of objects that do not name one (default: the file's name)"                                \
    }

struct marking_question {
    struct bytes name, id;
    struct bytes sources[MARKING_SOURCES_MAX];
    size_t source_count;
    struct bytes path; /* where the first one is */
    uint64_t line;
    uint64_t objects;
};

/* Zero-initialise it; release it with marking_questions_free. */
struct marking_questions {
    struct marking_question *list;
    size_t count, capacity;
    uint64_t left_out; /* markings of objects beyond MARKING_QUESTIONS_MAX */
    struct arena texts;
};

void marking_questions_free(struct marking_questions *questions);

/* One object has this marking. */
void marking_questions_add(struct marking_questions *questions, const struct intake_unsure *unsure, const char *path,
                           uint64_t line);

/* Appends a line for each: what is refused, and the option that answers; and the same as a list of JSON objects. */
void marking_questions_text(const struct marking_questions *questions, struct buf *out);
void marking_questions_json(const struct marking_questions *questions, struct json_out *json);

/* Asks at the terminal, and adds what is answered as fresh; *answered: how many. */
enum outcome marking_questions_ask(const struct marking_questions *questions, const struct invocation *invocation,
                                   struct answers *answers, size_t *answered) MUST_USE;

/* The answers of DIR/markings.yaml, and those of --marking before them. Release `out` in any case. */
enum outcome marking_answers(const struct invocation *invocation, struct answers *out) MUST_USE;

/* Keeps an answer in DIR/markings.yaml, unless it is there. */
enum outcome marking_answers_keep(const struct invocation *invocation, struct bytes source, const struct answer *answer) MUST_USE;

/* --- a publication's talk with its user about markings --- */

#define MARKING_TALK_USES_MAX 64

struct marking_talk {
    struct answers answers;
    struct marking_questions questions;
    struct buf
        used;   /* answers for the object that comes next, as the ledger tells them, a line each: "House: yellow = TLP:AMBER" */
    bool fresh; /* one of them is */
    bool again; /* the input is read a second time: for the objects for which a fresh answer is used, and for no other */
    struct marking_use {
        size_t answer; /* its place in the list */
        struct bytes source;
    } uses[MARKING_TALK_USES_MAX]; /* of fresh answers, each once */
    size_t use_count;
    uint64_t objects, others; /* refused: for markings that are not understood, and for something else */
    struct arena texts;
};

enum outcome marking_talk_open(struct marking_talk *talk, const struct invocation *invocation) MUST_USE;
void marking_talk_close(struct marking_talk *talk);

/* The intake's word: an answer is used for the next object. */
void marking_talk_answered(struct marking_talk *talk, const struct answer *answer, struct bytes source);
/* The next object came. Is it to be taken? Its answers stay in `used` until marking_talk_next. */
bool marking_talk_takes(const struct marking_talk *talk);
void marking_talk_next(struct marking_talk *talk);

/* The maker of objects that do not name one: --made-by, or the file's name. */
struct bytes marking_talk_source(const struct invocation *invocation, const char *path);

/* With --remember: keeps what was used. */
enum outcome marking_talk_remember(const struct marking_talk *talk, const struct invocation *invocation) MUST_USE;
/* Is somebody there to be asked about this input? */
bool marking_talk_asks(const struct invocation *invocation, const char *path);
/* Asks what is open: *again says that the input is worth another reading. */
enum outcome marking_talk_ask(struct marking_talk *talk, const struct invocation *invocation, bool *again) MUST_USE;

#endif
