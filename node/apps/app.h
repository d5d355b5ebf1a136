/* app: all that an application may declare. Each folder beside this file is one application, and its app.c has one APP(...).
   The core calls no application by name: it loops over the list of node/base/apps.h. An application calls the core directly.

   Each table ends with an empty row, and stands in the header of its row's type. */
#ifndef NODE_APP_H
#define NODE_APP_H

struct buf;
struct engine;
struct metrics;

struct app {
    const char *name;

    /* --- The promises. APP demands an answer to each. The second person and a theft's effect on a request are answered in each
       row of `requests`, which does not compile without (node/control/requests.h). --- */
    const struct person_answer *person; /* what its rows, settings, facts and files have of a person's data */
    const struct grant_kind *grants;    /* the access that it grants, and how that is taken back from a stolen node */
    /* What a backup needs of the node's directory besides the store: "folder/", or a pattern of files. Ends with null. */
    const char *const *backup;
    void (*status)(const struct engine *engine, struct buf *document); /* its keys in `comity status --json` */
    void (*metrics)(const struct engine *engine, struct metrics *out);

    /* --- Its parts, all optional. In the engine: --- */
    const struct module *modules;
    const struct request *requests;
    const struct message_type *messages;
    const struct memory_kind *learners;
    const struct refusal_row *refusals;
    /* --- In commands: --- */
    const struct command *const *commands;
    const struct search_part *search;   /* one; what it adds to `comity search` */
    const struct alert_part *alerts;    /* one; further audiences of `comity alert` */
    const struct export_maker *exports; /* formats whose files its engine part makes */
    /* --- In the other processes: --- */
    const struct api_subject *const *api;
    const struct web_route *routes;
    const struct hook_part *hooks;
    const struct app_process *process; /* one; a process of its own */
};

/* The answer to a promise for which the application has nothing to do, with the reason. */
#define NONE(reason) _Generic("" reason, default : nullptr)

#define APP(app_name, PERSON, GRANTS, BACKUP, STATUS, METRICS, ...)                                                                \
    const struct app app_##app_name = {.name = #app_name,                                                                          \
                                       .person PERSON_IS_##PERSON,                                                                 \
                                       .grants GRANTS_IS_##GRANTS,                                                                 \
                                       .backup BACKUP_IS_##BACKUP,                                                                 \
                                       .status STATUS_IS_##STATUS,                                                                 \
                                       .metrics METRICS_IS_##METRICS,                                                              \
                                       __VA_ARGS__}
/* So each answer must stand under its own word, and in its place. */
#define PERSON_IS_person
#define GRANTS_IS_grants
#define BACKUP_IS_backup
#define STATUS_IS_status
#define METRICS_IS_metrics

#endif
