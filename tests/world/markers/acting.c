/* Makes the samples, with words in their fields. A request that has no sample gets one from the names of its fields. */
#include "node/web/request_json.h"
#include "tests/world/helpers/police.h"
#include "tests/world/helpers/usual.h"
#include "tests/world/markers/markers.h"

#include <setjmp.h>
#include <stdarg.h>
#include <stdio.h>
#include <string.h>

#include <cmocka.h>

#define FIELDS_MAX 80
#define NAME_BYTES 48

/* These name something that exists, so they may refuse a word. */
static const char SELECTORS[] = "id,object,objects,author,other,to,asked,readers,recipients,partners,admins,agencies,group,member,"
                                "from,further,files,ids,who,harmless";

/* One making of a sample. */
static struct attempt {
    const struct sample *sample;
    char owner[NAME_BYTES];   /* of the step that is being made */
    char target[PLACE_BYTES]; /* the field that gets `word`; "*": each free field gets a new one */
    struct word *word;
    struct subject *named[STEPS_MAX]; /* the sample's own subjects */
    struct subject *subject;          /* the one that it has named first */
    char id[80];                      /* that the last command before the steps has told */
    char name[80];                    /* that the last field `name` has got */
    bool prepared;
    struct buf said;
    /* The fields that the visitor has met. */
    struct field {
        char owner[NAME_BYTES], path[PLACE_BYTES / 2];
        bool free; /* it has to take a word */
    } fields[FIELDS_MAX];
    size_t field_count;
} attempt;

bool listed(const char *list, const char *name) {
    for (const char *at = list; (at = strstr(at, name)); at++)
        if ((at == list || at[-1] == ',') && (at[strlen(name)] == ',' || at[strlen(name)] == 0)) return true;
    return false;
}

static const struct request *request_named(const char *name) {
    for (const struct request *request = requests_all(); request->type != 0; request++)
        if (strcmp(request->name, name) == 0) return request;
    fail_msg("'%s' is no request", name);
    return NULL;
}

/* --- fields --- */

/* Of the marks, the policy refuses most that it does not know, and a corrected record keeps its own. */
static bool is_free(const char *path, const char *text) {
    if (text[0]) return strchr(text, '%') != NULL;
    if (strstr(path, "item.marks.")) return false;
    return strstr(path, "marks.") ? strstr(path, "marks.legal_basis") != NULL : !listed(SELECTORS, path);
}

static void field_note(const char *path, bool free) {
    struct field *field = attempt.fields, *end = field + attempt.field_count;
    while (field < end && (strcmp(field->owner, attempt.owner) != 0 || strcmp(field->path, path) != 0)) field++;
    if (field < end) return;
    assert_true(++attempt.field_count <= FIELDS_MAX);
    snprintf(field->owner, sizeof field->owner, "%s", attempt.owner);
    snprintf(field->path, sizeof field->path, "%s", path);
    field->free = free;
}

static const char *text_choose(const char *path, const char *text) {
    static char chosen[1000];
    static unsigned plain_count;
    char place[2 * PLACE_BYTES], plain[32];
    const char *hole = strchr(text, '%'), *word = NULL;
    const bool free = is_free(path, text);
    field_note(path, free);
    snprintf(place, sizeof place, "%s: %s", attempt.owner, path);
    snprintf(plain, sizeof plain, "plain%u.example", ++plain_count);
    if (strcmp(attempt.target, place) == 0) word = attempt.word->text;
    if (strcmp(attempt.target, "*") == 0 && free && !strstr(path, "marks.")) {
        struct word *made = word_new(attempt.owner, path, attempt.sample->content);
        if (made->content & (TALK | TOPIC | REQUEST | PERMISSION)) made->subject = attempt.subject;
        word = made->text;
    }
    if (!hole) return word ? word : strcmp(text, "~") == 0 ? "" : text;
    snprintf(chosen, sizeof chosen, "%.*s%s%s", (int)(hole - text), text, word ? word : plain, hole + 1);
    if (strcmp(path, "name") == 0) snprintf(attempt.name, sizeof attempt.name, "%.79s", chosen);
    return chosen;
}

/* --- steps --- */

static const char *name_value(const char *name, bool fresh, bool value) {
    size_t at = 0;
    if (strcmp(name, "id") == 0) return attempt.id;
    if (strcmp(name, "name") == 0) return attempt.name;
    while (attempt.named[at] && strcmp(subject_name(attempt.named[at]), name) != 0) at++;
    if (fresh || !attempt.named[at]) attempt.named[at] = subject_get(name, fresh);
    assert_non_null(attempt.named[at]);
    if (!attempt.subject || fresh) attempt.subject = attempt.named[at];
    return value ? attempt.named[at]->value : attempt.named[at]->id;
}

/* Replaces the names of subjects. In a command, each % is a field that has the name of the option before it. */
static void step_fill(struct buf *out, const char *step, bool command) {
    char name[32], option[32] = "argument";
    for (int size; *step; step += size) {
        const bool fresh = step[0] == '$' && step[1] == '+', value = step[0] == '$' && step[1] == '=';
        size = 1;
        if (command && (strncmp(step, "--", 2) != 0 || sscanf(step, "%31[-a-z]", option) != 1) && strchr("<|", *step))
            snprintf(option, sizeof option, *step == '<' ? "file name" : "file text");
        if (*step == '$' && sscanf(step + 1 + (fresh || value), "%31[a-z]%n", name, &size) == 1) {
            size += 1 + (fresh || value);
            buf_put_text(out, name_value(name, fresh, value));
        } else if (*step == '%' && command) {
            buf_put_text(out, text_choose(option, "%"));
        } else {
            buf_put_u8(out, *step == '\'' && !command ? '"' : (uint8_t)*step);
        }
    }
    buf_put_u8(out, 0);
}

static bool is_command(const char *step) { return step[0] && step[1] == ':'; }

static const char *step_owner(char out[static NAME_BYTES], const char *step) {
    if (is_command(step))
        snprintf(out, NAME_BYTES, "%c: %.*s", step[0], (int)strcspn(step + 3, "$<-%") - 1, step + 3);
    else
        snprintf(out, NAME_BYTES, "%.*s", (int)strcspn(step, "{") - 1, step);
    return out;
}

static bool step_make(struct asker *asker, const char *step, size_t flag) {
    struct buf line = {0}, body = {0};
    struct request_json made = {0};
    bool good = true;
    step_owner(attempt.owner, step);
    step_fill(&line, step, is_command(step));
    const char *text = (const char *)line.data;
    buf_clear(&attempt.said);
    if (is_command(step)) {
        good = scene_command(step[0] == 'b' ? scene.partner : (size_t)(step[0] - 'a'), text + 3) == 0;
        buf_put_format(&attempt.said, "%s%s", world_blamed(scene.world), world_said(scene.world));
        if (strstr(world_said(scene.world), "\"id\":\""))
            snprintf(attempt.id, sizeof attempt.id, "%s", police_string(scene.world, "id"));
        world_run(scene.world, SECOND);
    } else if (step[0] != '$') {
        const struct request *request = request_named(attempt.owner);
        if (request->table && request_json_read(&made, bytes_of_text(request->name), bytes_of_text(strchr(text, '{'))) != OK)
            fail_msg("%s: %s", text, made.problem);
        good = body_rewrite(&body, request, bytes_of_buf(&made.body), text_choose, flag) &&
               (!asker || body_send(asker, request->type, bytes_of_buf(&body), &attempt.said) == OK);
    }
    buf_free(&line);
    buf_free(&body);
    buf_free(&made.body);
    return good;
}

static const char *said(void) {
    for (size_t i = 0; i < attempt.said.size; i++)
        if (attempt.said.data[i] < ' ' || attempt.said.data[i] > '~') attempt.said.data[i] = ' ';
    buf_put_u8(&attempt.said, 0);
    return (const char *)attempt.said.data;
}

/* `flag` is for the first step. */
static bool sample_make(const char *target, struct word *word, size_t flag) {
    const struct sample *sample = attempt.sample;
    const size_t field_count = attempt.field_count;
    struct principal login;
    struct asker asker;
    bool good = true;
    snprintf(attempt.target, sizeof attempt.target, "%s", strcmp(target, "*") == 0 ? "*" : "");
    for (size_t i = 0; !attempt.prepared && i < STEPS_MAX && sample->before[i]; i++)
        if (!step_make(NULL, sample->before[i], 0)) fault(sample->before[i], "%.300s", said());
    attempt.field_count = field_count;
    snprintf(attempt.target, sizeof attempt.target, "%s", target);
    attempt.word = word;
    principal_of_login(&login, 0);
    asker_of_principal(&asker, scene.world, A, &login);
    for (size_t i = 0; good && i < STEPS_MAX && sample->steps[i]; i++)
        good = step_make(&asker, sample->steps[i], i == 0 ? flag : 0);
    asker_close(&asker);
    attempt.prepared = !good;
    if (good) world_run(scene.world, SECOND);
    return good;
}

/* Makes the sample as it stands, which also finds its fields. */
static bool sample_begin(const struct sample *sample, const char *target) {
    buf_free(&attempt.said);
    attempt = (struct attempt){.sample = sample};
    if (sample_make(target, NULL, 0)) return true;
    fault(attempt.owner, "the test cannot exercise it, and needs a sample in samples.c that the node accepts: %.300s", said());
    return false;
}

/* --- all requests --- */

static bool writes(const struct request *request) {
    return (request->flags & (REQUEST_CHANGES | REQUEST_EFFECTS | REQUEST_OWN_ROW)) != 0;
}

static bool has_sample(const struct request *request) {
    char owner[NAME_BYTES];
    for (const struct sample *sample = samples; sample < samples + sample_count; sample++)
        for (size_t i = 0; i < STEPS_MAX && sample->steps[i]; i++)
            if (strcmp(step_owner(owner, sample->steps[i]), request->name) == 0) return true;
    return false;
}

static const char *field_count(const char *path, const char *text) {
    field_note(path, false);
    return text;
}

/* Fills attempt.fields without asking the node. */
static void fields_find(const struct request *request) {
    attempt.field_count = 0;
    body_fields(request, field_count);
}

static bool is_exempt(const struct request *request) {
    const struct exemption *row = exemptions;
    while (row < exemptions + exemption_count && !listed(row->requests, request->name)) row++;
    if (row == exemptions + exemption_count) return false;
    for (size_t i = 0; i < attempt.field_count; i++) {
        char *path = attempt.fields[i].path;
        path[strcspn(path, ".")] = 0;
        if (!listed(row->fields, path)) fault(request->name, "the test does not exercise its field '%s': see samples.c", path);
    }
    return true;
}

/* The request is about the partner's indicator, and goes to that partner under TLP:AMBER. */
static void step_guess(struct buf *out, const struct request *request) {
    const struct schema *table = request->table ? request->table() : NULL;
    const char *comma = "";
    buf_put_format(out, "%s {", request->name);
    for (size_t i = request->verb ? 1 : 0; table && i < table->count; i++) {
        const struct schema_field *field = &table->fields[i];
        const bool text = field->kind == SCHEMA_STR || field->kind == SCHEMA_NAME;
        const char *value = !text                                                ? field_named(field, "tlp") ? "3" : NULL
                            : listed("id,ids,object,objects", field->name)       ? "'$theirs'"
                            : listed("to,asked,readers,recipients", field->name) ? "'b'"
                            : listed(SELECTORS, field->name) || field_named(field, "own_source") ? NULL
                                                                                                 : "'%'";
        if (value) buf_put_format(out, field->many ? "%s'%s':[%s]" : "%s'%s':%s", comma, field->name, value);
        if (value) comma = ",";
    }
    buf_put_text(out, "}");
    buf_put_u8(out, 0);
}

static void samples_each(void (*act)(const struct sample *sample)) {
    for (const struct sample *sample = samples; sample < samples + sample_count; sample++) act(sample);
    for (const struct request *request = requests_all(); request->type != 0; request++) {
        struct buf step = {0};
        if (!writes(request) || has_sample(request)) continue;
        fields_find(request);
        if (attempt.field_count == 0 || is_exempt(request)) continue;
        step_guess(&step, request);
        act(&(struct sample){.content = OBJECT, .steps = {(const char *)step.data}});
        buf_free(&step);
    }
    buf_free(&attempt.said);
    world_run(scene.world, MINUTE);
}

static void each_field(const struct sample *sample) {
    if (!sample_begin(sample, "")) return;
    for (size_t i = 0; i < attempt.field_count; i++) {
        const struct field field = attempt.fields[i];
        struct word *word = word_new(field.owner, field.path, sample->content);
        const bool taken = sample_make(word->place, word, 0);
        word->needed = field.free && taken && strcmp(field.path, "own_source") != 0; /* that is kept only if it was needed */
        if (!taken && field.free) fault(word->place, "the test cannot exercise this field, which refuses a word: %.300s", said());
    }
}

static void each_restricted(const struct sample *sample) {
    if (!sample_begin(sample, "")) return;
    for (size_t i = 0; i < attempt.field_count; i++) {
        struct word *word = word_restricted(attempt.fields[i].owner, attempt.fields[i].path);
        /* A report is its own source for its affected hosts. */
        if (strcmp(word->place, "notify send: rows.name") != 0) (void)sample_make(word->place, word, 0);
    }
}

static void each_flag(const struct sample *sample) {
    char owner[NAME_BYTES];
    if (!sample_begin(sample, "*") || is_command(sample->steps[0])) return;
    const size_t count = body_flag_count(request_named(step_owner(owner, sample->steps[0])));
    for (size_t flag = 1; flag <= count; flag++) (void)sample_make("*", NULL, flag);
}

void acting_each_field(void) { samples_each(each_field); }
void acting_each_restricted(void) { samples_each(each_restricted); }
void acting_each_flag(void) { samples_each(each_flag); }
