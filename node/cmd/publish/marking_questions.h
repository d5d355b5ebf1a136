/* marking_questions: asks about the markings in a file that this node does not understand, once for each marking however many
   objects have it. Also loads the operator's answers (node/formats/markings/answers.h) from --marking, DIR/markings.yaml or the
   terminal. */
#ifndef NODE_MARKING_QUESTIONS_H
#define NODE_MARKING_QUESTIONS_H

#include "node/cmd/cli/command.h"
#include "node/formats/markings/answers.h"
#include "node/formats/intake.h"
#include "node/formats/json/json_out.h"

#define MARKING_QUESTIONS_MAX 1000 /* the most distinct markings that are reported */
#define MARKING_SOURCES_MAX   16   /* the most creators of objects that are recorded for one unknown marking */

/* The command line options with which the user says what an unknown marking means, as rows for a command's table of options. */
#define ANSWER_OPTIONS                                                                                                             \
    {"marking", "NAME=MEANING", "the meaning of an unknown marking: TLP:AMBER, AUTHORITY:LEVEL, none; may be repeated"},           \
        {"remember", NULL, "save the --marking answers for the creator of these objects, in DIR/markings.yaml"}, {                 \
        "made-by", "NAME", "the creator of objects that do not name one (default: the file's name)"                                \
    }

struct marking_question {
    struct bytes name, id;
    struct bytes sources[MARKING_SOURCES_MAX];
    size_t source_count;
    struct bytes path; /* path of the input file in which the marking first appears */
    uint64_t line;
    uint64_t objects;
};

/* The unknown markings found in an input, to ask the user about. Zero-initialise; release with marking_questions_free. */
struct marking_questions {
    struct marking_question *list;
    size_t count, capacity;
    /* occurrences of markings that are not listed because there are more than MARKING_QUESTIONS_MAX distinct ones */
    uint64_t left_out;
    struct arena texts;
};

void marking_questions_free(struct marking_questions *questions);

/* Records that one more object has this marking. */
void marking_questions_add(struct marking_questions *questions, const struct intake_unsure *unsure, const char *path,
                           uint64_t line);

/* Appends a line of text for each unknown marking, with the objects that were refused for it and the option that would define it.
   marking_questions_json writes the same as a JSON array. */
void marking_questions_text(const struct marking_questions *questions, struct buf *out);
void marking_questions_json(const struct marking_questions *questions, struct json_out *json);

/* Asks at the terminal what each unknown marking means, and adds the answers with their flag `fresh` (just typed) set. *answered:
   their number. */
enum outcome marking_questions_ask(const struct marking_questions *questions, const struct invocation *invocation,
                                   struct answers *answers, size_t *answered) MUST_USE;

/* Loads the operator's definitions of markings from --marking, then from DIR/markings.yaml. Release `out` even after a failure. */
enum outcome marking_answers(const struct invocation *invocation, struct answers *out) MUST_USE;

/* Saves the definition of a marking in DIR/markings.yaml, unless it is there already. */
enum outcome marking_answers_keep(const struct invocation *invocation, struct bytes source, const struct answer *answer) MUST_USE;

/* --- asking the user about unknown markings during a publication --- */

#define MARKING_TALK_USES_MAX 64

struct marking_talk {
    struct answers answers;
    struct marking_questions questions;
    bool fresh; /* the next object uses a definition of a marking that the user has just typed */
    bool again; /* second pass over the input: publish only objects whose markings the user has just defined */
    struct marking_use {
        size_t answer; /* index of the marking's definition in `answers` */
        struct bytes source;
        /* Each element pairs a definition that the user has just typed for an unknown marking with a creator to whose objects that
       definition was applied. Each pair is listed once. */
    } uses[MARKING_TALK_USES_MAX];
    size_t use_count;
    uint64_t objects, others; /* numbers of objects refused for unknown markings, and for other reasons */
    struct arena texts;
};

enum outcome marking_talk_open(struct marking_talk *talk, const struct invocation *invocation) MUST_USE;
void marking_talk_close(struct marking_talk *talk);

/* Callback from the file parser: notes that the operator's definition of a marking applies to the next object. */
void marking_talk_answered(struct marking_talk *talk, const struct answer *answer, struct bytes source);
/* Call for each object; true if it is to be published in this pass over the input. Then call marking_talk_next. */
bool marking_talk_takes(const struct marking_talk *talk);
void marking_talk_next(struct marking_talk *talk);

/* Returns the name to use as the creator of those objects in the input that name no creator themselves: the value of --made-by, or
   else the input file's name. */
struct bytes marking_talk_source(const struct invocation *invocation, const char *path);

/* With --remember, saves the definitions of markings that were used in DIR/markings.yaml. */
enum outcome marking_talk_remember(const struct marking_talk *talk, const struct invocation *invocation) MUST_USE;
/* True if there is a terminal on which to ask about this input. */
bool marking_talk_asks(const struct invocation *invocation, const char *path);
/* Asks the user what the unknown markings mean. Sets *again if the answers make a second pass over the input worthwhile. */
enum outcome marking_talk_ask(struct marking_talk *talk, const struct invocation *invocation, bool *again) MUST_USE;

#endif
