/* steps: the course of an incident. Say a clinic's early warning comes at 09:10, and a revised one at noon. Each is a row of the
   case, with its time and who entered it. What is owed follows from these rows and the incident's copy of its rules (deadlines.h),
   so nothing else is stored, and all nodes agree. A step's text is an ordinary note: erasing that reopens no deadline.

   A *portal* is a token with the right `cases` and without `records`. It reaches only the incidents that it has opened, whose names
   begin with its own and a colon. gossip/AGENCY.md 5 */
#ifndef NODE_STEPS_H
#define NODE_STEPS_H

#include "node/apps/casework/engine/incidents/countries.h"
#include "node/apps/casework/engine/incidents/deadlines.h"
#include "node/engine/base/runtime/module.h"
#include "node/engine/holdings/own_records/incident.h"

#define STEPS_MAX         200 /* that can be entered; two nodes may each do so before they hear of the other */
#define STEP_TO_BYTES_MAX 512
#define STEP_AHEAD_MS     (5 * MINUTE_MS) /* another machine's clock may be so far ahead */
#define STEP_EARLY_MS     DAY_MS          /* a step may lie so long before `aware`, which is often a guess */

struct incident_step {
    struct bytes step;
    uint64_t at_ms;
    struct bytes by;
    uint64_t entered_ms;
    uint8_t note[CASE_KEY_BYTES]; /* the key of the record with its text; zeros: it has none */
    /* Of a notice or a referral. */
    struct bytes countries, to; /* with commas between them */
    struct bytes sent;          /* the id of the alert or request; empty: it went another way */
    bool recalled;              /* it no longer counts */
};
SCHEMA_FOR(incident_step);

/* Views are valid until the next change of any row. */
struct course {
    struct case_file file;
    struct incident incident;
    struct deadline_rules rules;
    struct duty duties[DEADLINE_RULES_MAX]; /* one for each rule */
    struct countries untold;                /* those of the incident that have had no notice */
    size_t step_count;
    struct incident_step steps[2 * STEPS_MAX]; /* by their time */
};

/* False: the case is no incident. */
bool course_of(struct course *out, const struct engine *engine, const struct case_file *file) MUST_USE;
/* When the step first happened; 0: it has not, or is undone. */
uint64_t course_first_ms(const struct course *course, struct bytes step);
/* The open duty that is due first; null: nothing is owed. */
const struct duty *course_next(const struct course *course);
/* Does this duty's clock wait only for the incident's end? A progress report puts the final one off until then. */
bool course_owes_later(const struct course *course, const struct duty *duty);
/* The quarter in which it counts, such as "2027-Q1": that of its first report, or of its opening if that came before. */
#define QUARTER_TEXT_BYTES sizeof "2027-Q1"
struct bytes course_quarter(char room[static QUARTER_TEXT_BYTES], const struct course *course);
#define QUARTER_OF(course) course_quarter((char[QUARTER_TEXT_BYTES]){}, course)

bool client_is_portal(const struct client *client);
/* A portal may leave out the beginning of its incidents' names. The result may lie in `room`. */
#define INCIDENT_NAME_BYTES (2 * CASE_NAME_BYTES_MAX + 4)
struct bytes incident_name(char room[static INCIDENT_NAME_BYTES], const struct client *client, struct bytes name);
bool incident_shown(const struct engine *engine, const struct client *client, const struct case_file *file);
/* Finds an incident for a client; one that it may not see is not found. Sets the client's error message. */
enum err course_asked(struct course *out, struct engine *engine, struct client *client, struct bytes name);

/* Refuses a further step if there are too many. A token leaves half of the room to people. */
enum err step_room_check(struct client *client, const struct course *course);
/* Stores a step that the client enters now, unless the same is there. Its `at_ms` is 0 for now. */
enum err step_put(struct engine *engine, struct store_batch *batch, const struct client *client,
                  const uint8_t case_id[static CASE_ID_BYTES], struct incident_step step);
bool step_is_known(const struct engine *engine, const uint8_t case_id[static CASE_ID_BYTES], const struct incident_step *step);
/* Removes all entries of a step that was entered by mistake. ERR_NOT_FOUND: it has none. */
enum err steps_remove(struct engine *engine, struct client *client, const struct case_file *file, struct bytes name);
/* A notice that is recalled is owed again. */
void steps_withdrawn(struct engine *engine, struct store_batch *batch, const struct withdrawn *object);

#endif
