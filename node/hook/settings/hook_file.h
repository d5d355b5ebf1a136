/* hook_file: parses DIR/hooks.yaml: the programs that the node runs and the files that it writes when objects arrive or are
   withdrawn. Strict: unknown keys, wrong types and duplicate keys are refused with line and column. Pure: the code that uses a path
   checks that it exists. The shipped example is deploy/examples/hooks.yaml.example. */
#ifndef NODE_HOOK_FILE_H
#define NODE_HOOK_FILE_H

#include "gossip/records/label.h"
#include "gossip/policy/policy_facts.h"
#include "node/export/export.h"
#include "node/formats/yaml/yaml_tree.h"

#define HOOKS_FILE_BYTES_MAX YAML_TREE_BYTES_MAX
#define HOOKS_MAX            24 /* each is a thread; the engine has 64 places for clients in all */
#define HOOK_NAME_BYTES_MAX  40
#define HOOK_WORDS_MAX       32 /* of a command, or of a list of paths */
#define HOOK_PATH_BYTES_MAX  1000
#define HOOK_BATCH_MAX       10000
#define HOOK_PLACE_PREFIX    "hook." /* then its name: the subscription of a command that names none */

/* Texts live as long as the file they are from. */
struct hook_words {
    char *words[HOOK_WORDS_MAX + 1]; /* ended by null */
    size_t count;
};

struct hook {
    const char *name; /* letters, digits, '-' and '_' */
    size_t line;
    const char *subscription; /* null: everything that the label and the policy allow */
    const char *filter;       /* node/formats/filter/filter.h; null: none */
    enum tlp label_max;       /* the most restrictive label that it may see; never TLP:RED */
    unsigned labels;          /* a bit for each enum tlp that it may see; never TLP:RED */
    unsigned gets;            /* what it is given by name, as bits of enum gets */
    /* A command gets objects on its standard input; a file is written, and what loads it is called. */
    const char *file;          /* null: a command */
    struct hook_words command; /* of a file: its reload, which may be empty */
    /* of a command */
    size_t batch;     /* objects in one call, at most */
    uint64_t wait_ms; /* for more to come before it is called */
    bool from_now;    /* skip the objects that arrived before the hook existed */
    bool matters;     /* the command also receives open matters */
    bool urgent;      /* only urgent matters, and no objects: for a pager */
    bool news;        /* the command also receives news, without its content */
    bool no_objects;  /* it receives only matters or news */
    bool mails;       /* the command gets the constituents' mails, and nothing else; `labels` is 0 */
    /* of a file */
    const struct export_format *format;
    const char *zone;     /* null: the format's own */
    unsigned kinds;       /* of values; 0: all */
    bool for_source;      /* of misp and misp-feed: as `comity export --for-source` */
    unsigned mode;        /* of the file, perhaps with OUTFILE_ANY_MODE */
    uint64_t interval_ms; /* between two writings, at least; of mails: between two looks */
    /* of a one-way link, which has neither file nor command; `labels` is 0, for it gets no object but in a parcel */
    const char *parcels;                       /* the folder; null: it is no such hook */
    bool inward;                               /* it reads the folder; else it writes there */
    bool personal;                             /* personal and police data may leave */
    bool clear;                                /* parcels are not encrypted */
    uint64_t heartbeat_ms, repeat_ms, keep_ms; /* between two parcels at most; in which all objects go again; of the files */
    /* of whatever is called */
    struct hook_words runs, reads, writes; /* other paths that the program may run, read, and write below */
    bool network;
    uint64_t limit_ms; /* it is ended when it takes longer */
};

struct hook_file {
    struct yaml_tree tree;
    const char *dir; /* while the file is read: where no path may lead; null: anywhere */
    struct hook hooks[HOOKS_MAX];
    size_t count;
};

static inline const char *hook_kind(const struct hook *hook) {
    return hook->parcels ? "parcels" : hook->file ? "file" : hook->mails ? "mail" : "command";
}
/* Of a hook: the exit that the policy is asked about. */
enum policy_exit hook_exit(const struct hook *hook);

/* ERR_SYNTAX with out->tree.message "FILE:LINE:COLUMN: problem and fix"; ERR_MEMORY. `dir` is the node's directory: no path of a
   hook may lead into it. Release with hook_file_free, also after an error. */
enum err hook_file_parse(struct hook_file *out, struct bytes yaml, const char *file_name, const char *dir) MUST_USE;
void hook_file_free(struct hook_file *file);

#endif
