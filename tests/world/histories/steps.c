#include "tests/world/histories/steps.h"

#include <stdlib.h>
#include <string.h>

const char *const slot_names[SLOTS] = {"a1", "a2", "a3", "b1", "b2", "c1", "d1"};
const char *const tlp_names[TLPS] = {"green", "amber", "amber+strict", "red"};
static const char *const agency_names[AGENCIES] = {"a", "b", "c", "d"};
#define X(name, text, fields) text,
static const char *const kind_names[] = {STEP_KINDS(X)};
#undef X
#define X(name, text, fields) fields,
static const char *const kind_fields[] = {STEP_KINDS(X)};
#undef X
#define X(name, text) text,
static const char *const how_names[] = {STEP_HOWS(X)};
#undef X

/* A field is one of `count` names; or a set of `count` letters from `letter` on; or else a number. */
static const struct field {
    size_t offset;
    const char *const *names;
    unsigned count;
    char code, letter;
} fields[] = {
    {offsetof(struct step, slot), slot_names, SLOTS, 'n', 0},   {offsetof(struct step, other), slot_names, SLOTS, 'm', 0},
    {offsetof(struct step, objects), NULL, OBJECTS, 'o', '0'},  {offsetof(struct step, label), tlp_names, TLPS, 'l', 0},
    {offsetof(struct step, to), NULL, AGENCIES, 't', 'a'},      {offsetof(struct step, whom), agency_names, AGENCIES, 'w', 0},
    {offsetof(struct step, how), how_names, HOW_COUNT, 'h', 0}, {offsetof(struct step, number), NULL, 0, '#', 0},
};

static const struct field *field_of(char code) {
    const struct field *field = fields;
    while (field->code != code) field++;
    return field;
}

unsigned slots_of(unsigned agency) {
    unsigned slots = 0;
    for (unsigned slot = 0; slot < SLOTS; slot++)
        if (agency_of(slot) == agency) slots |= BIT(slot);
    return slots;
}

static void field_print(FILE *out, const struct field *field, unsigned value) {
    (void)fputs(field->code == 'o' ? " o" : " ", out);
    if (field->names)
        (void)fputs(field->names[value], out);
    else if (field->code == 't' && value >= TO_ALL)
        (void)fputs(value == TO_ALL ? "all" : "group", out);
    else if (!field->letter)
        (void)fprintf(out, "%u", value);
    else
        for (unsigned i = 0; i < field->count; i++)
            if (HAS(value, i)) (void)fputc(field->letter + (int)i, out);
}

void step_print(FILE *out, const struct step *step) {
    (void)fputs(kind_names[step->kind], out);
    for (const char *code = kind_fields[step->kind]; *code; code++) {
        unsigned value;
        memcpy(&value, (const char *)step + field_of(*code)->offset, sizeof value);
        field_print(out, field_of(*code), value);
    }
}

void history_print(FILE *out, const struct history *history) {
    for (size_t i = 0; i < history->count; i++) {
        if (i > 0) (void)fputs("; ", out);
        step_print(out, &history->steps[i]);
    }
    (void)fputc('\n', out);
}

static bool name_parse(const char *const *names, unsigned count, const char *word, unsigned *value) {
    for (*value = 0; *value < count; ++*value)
        if (strcmp(names[*value], word) == 0) return true;
    return false;
}

static bool field_parse(const struct field *field, const char *word, unsigned *value) {
    char *end;
    if (field->names) return name_parse(field->names, field->count, word, value);
    if (!field->letter) {
        *value = (unsigned)strtoul(word, &end, 10);
        return *end == '\0';
    }
    *value = strcmp(word, "all") == 0 ? TO_ALL : strcmp(word, "group") == 0 ? TO_GROUP : 0;
    if (*value) return field->code == 't';
    if (field->code == 'o' && *word++ != 'o') return false;
    for (; *word >= field->letter && *word < field->letter + (int)field->count; word++) *value |= BIT(*word - field->letter);
    return *word == '\0' && *value != 0;
}

static bool step_parse(struct step *step, char *text) {
    char *rest;
    unsigned value;
    if (!name_parse(kind_names, STEP_KIND_COUNT, strtok_r(text, " ", &rest), &value)) return false;
    *step = (struct step){.kind = (enum step_kind)value};
    for (const char *code = kind_fields[step->kind]; *code; code++) {
        const char *word = strtok_r(NULL, " ", &rest);
        if (!word || !field_parse(field_of(*code), word, &value)) return false;
        memcpy((char *)step + field_of(*code)->offset, &value, sizeof value);
    }
    return strtok_r(NULL, " ", &rest) == NULL;
}

bool history_parse(struct history *history, const char *text) {
    history->count = 0;
    while (*(text += strspn(text, " ;\n"))) {
        char line[100];
        int size = (int)strcspn(text, ";\n");
        (void)snprintf(line, sizeof line, "%.*s", size, text);
        if (history->count == STEPS_MAX || !step_parse(&history->steps[history->count++], line)) {
            (void)fprintf(stderr, "'%.*s' is no step, or one too many: see tests/world/histories/steps.h\n", size, text);
            return false;
        }
        text += size;
    }
    return true;
}
