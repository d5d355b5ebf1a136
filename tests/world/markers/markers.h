/* markers: the parts of test_markers.c.

   A *word* is a unique domain, so that it fits where a value, a name or free text is expected. A *subject* is something that
   requests act on, such as a partner's indicator; its texts are words too. A *sample* is one request, or a few, that the node
   accepts. Agency a makes them. b is its partner, c is a further member of their group "net", and d gets nothing: it has only sent
   a its TLP:RED values. All else is TLP:AMBER. */
#ifndef TESTS_WORLD_MARKERS_H
#define TESTS_WORLD_MARKERS_H

#include "node/engine/requests.h"
#include "tests/world/helpers/askers.h"
#include "tests/world/parts.h"

#define COUNT(array) (countof(array))
#define SETTLE       (5 * SECOND)
#define PLACE_BYTES  100
#define TERMS        "--purpose investigation --legal-basis order-7"

/* What a word is part of, which decides who may read it. */
enum content {
    OBJECT = 1 << 0,
    PERSON = 1 << 1,  /* an object with personal data */
    TALK = 1 << 2,    /* a comment, objection or alert */
    TOPIC = 1 << 3,   /* a post in the group */
    REQUEST = 1 << 4, /* a request for information */
    FINDING = 1 << 5,
    RECORD = 1 << 6,     /* a case */
    OFFICE = 1 << 7,     /* it has no label, and is for the agency's users */
    OPEN = 1 << 8,       /* it has no label, and is for anybody whom it reaches */
    PERMISSION = 1 << 9, /* the reason for asking for one, or for the answer */
    NOTICE = 1 << 10,    /* an alert to constituents */
    ANY_CONTENT = (1 << 11) - 1
};

enum ending { RECALL, ERASURE, EXPIRY, LABEL, CORRECTION, WITNESS, THEFT, NARROWING, ENDINGS };

/* --- words.c --- */
#define RESTRICTED_MAX 700

struct word {
    char text[24];
    char place[PLACE_BYTES]; /* "recall: reason", or "theirs: name" */
    enum content content;
    bool restricted;         /* it is one of d's values */
    struct subject *subject; /* with which it has to end; null: none */
    bool copied;             /* it is the subject's own text, and was not written about it */
    bool needed;             /* its field has taken it, so some node must have it */
    bool stored, read;       /* some node has had it; some reader has got it */
};
extern struct word words[];
extern size_t word_count;

void words_reset(void);
struct word *word_new(const char *owner, const char *field, enum content content);
struct word *word_restricted(const char *owner, const char *field);
void words_restricted_list(struct buf *out); /* appends all of d's values, one on each line */
/* Finds the next word in `text`, and moves `text` behind it. */
struct word *word_next(struct bytes *text);

/* Counts a fault, unless the list of open cells has its beginning. It is told once, with the place where it was first seen. */
void fault(const char *cell, const char *format, ...) __attribute__((format(printf, 2, 3)));
size_t faults_taken(void); /* returns the count, and begins a new one */
/* Counts a fault for each open cell that no fault has named. */
void faults_of_closed_cells(void);
extern const char *const open_cells[]; /* ends with null */

/* --- subjects.c --- */
struct subject {
    const struct subject_kind *kind;
    char id[80];
    const char *value; /* the word by which it is found; null: none */
    bool ended;
};
extern struct subject subjects[];
extern size_t subject_count;

struct scene {
    struct world *world;
    enum ending ending; /* ENDINGS: none will come */
    size_t partner;     /* the node of b that writes; a thief has it in THEFT */
    bool ended;
};
extern struct scene scene;

void scene_open(enum ending ending);
void scene_restrict(void); /* d sends its values */
/* The newest subject of this name, or a new one. Null: there is no such name. */
struct subject *subject_get(const char *name, bool fresh);
const char *subject_name(const struct subject *subject);
/* Runs `comity LINE` at a node, and returns its exit code. In LINE, <NAME|TEXT> stands for such a file. */
int scene_command(size_t node, const char *line);
/* Likewise, with this standard input. The words of LINE have no spaces. */
int scene_piped(size_t node, const char *line, struct bytes input);

extern const char *const ending_names[];
void scene_end(void);

/* --- bodies.c --- */
/* Returns the text that a field is to have in place of `text`. `path` names it: "reason", "rows.cells[1]", "marks.case_ref". */
typedef const char *field_visit(const char *path, const char *text);
/* Appends the request's body with the visitor's texts, and the flag of this number reversed (0: none; 1: its first). False: there
   is no such flag, or the fields do not take these texts. */
bool body_rewrite(struct buf *out, const struct request *request, struct bytes body, field_visit *visit, size_t flag);
void body_fields(const struct request *request, field_visit *visit); /* only visits them */
size_t body_flag_count(const struct request *request);
/* Sends a request, and appends the bodies of all frames of its answer, if `out` is given. */
enum err body_send(struct asker *asker, enum frame_type type, struct bytes body, struct buf *out);

/* --- samples.c, acting.c --- */
#define STEPS_MAX 4

struct sample {
    enum content content;
    const char *steps[STEPS_MAX];
    const char *before[STEPS_MAX]; /* made again after each success, so that each attempt finds the same */
};
extern const struct sample samples[];
extern const size_t sample_count;

struct exemption {
    const char *requests; /* with commas between them */
    const char *reason;
    const char *fields; /* the names of all their text fields, so that a new one is noticed */
};
extern const struct exemption exemptions[];
extern const size_t exemption_count;

bool listed(const char *list, const char *name); /* in a list with commas */
/* These give each text field in turn a word, or one of d's values. */
void acting_each_field(void);
void acting_each_restricted(void);
/* Makes each sample once with words in all its fields, and once more for each of its flags. */
void acting_each_flag(void);

/* --- wrapped.c --- */
/* Sends files in which one of d's values is encoded, packed, or broken over lines. */
void acting_each_wrapping(void);

/* --- sequences.c --- */
/* Opens the scene's world, and plays each pair of acts on each kind of subject. Turns 0, 1 and 2 give a pair different markers. */
void sequences_run(size_t turn);

/* --- readers.c --- */
void readers_open(void);
void readers_narrow(void);
void readers_close(void);
/* Searches what each reader is told, and all files and stores. */
void readers_search(void);
void stores_search(void);

#endif
