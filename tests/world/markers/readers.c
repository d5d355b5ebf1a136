/* Searches for the words: in the answer to every reading request, as each kind of reader; in every export and file; and in the
   stores. */
#define _GNU_SOURCE /* nftw, memmem */
#include "node/access/gets.h"
#include "node/base/dir.h"
#include "node/engine/base/policy/principals.h"
#include "node/engine/base/runtime/runtime.h"
#include "node/export/export.h"
#include "node/store/keys.h"
#include "node/web/api/api_operation.h"
#include "tests/world/helpers/portal.h"
#include "tests/world/helpers/usual.h"
#include "tests/world/markers/markers.h"

#include <ftw.h>
#include <setjmp.h>
#include <sodium.h>
#include <stdarg.h>
#include <stdio.h>
#include <string.h>

#include <cmocka.h>

#define REQUESTS_MAX 512
#define FILE_MAX     (64u << 20)
#define EVERY_RIGHT  "act,records,cases,evidence,hold,pass-on,groups,pin,join,accounts,confirm,privacy,policy,case-export,tags"
#define UNLABELLED   (OFFICE | OPEN)

/* These never end, or change what the other requests find. */
static const char UNASKED[] = "watch,held,hook attach,hook run,scrub,verify,nodes verify,observed stop,observed erase,news read,"
                              "matter confirm,matter refuse,held release,held refuse,held undo,held release always,evidence await,"
                              "constituent mail,constituent mail done,constituent put,hit offer,hit alarm,hit alarm end,recalling,"
                              "matter withdraw,publication continue,notify put,lint,edition,notify begin,key begin,key end,taken";
/* The ledger keeps what was asked for and disclosed, and only officers and the login read it. */
static const char AUDITS[] = "ledger,ledger newest,ledger part,ledger sign,subject";
/* What a stolen node wrote is hidden, but not erased. These tell of all that a node holds. */
static const char HOLDINGS[] = "privacy find,privacy preview,values";

enum door { LOGIN, USER, TOKEN, API, GUEST, PROCESS, FILES, EVERYBODY, STORE };

static const struct reader {
    const char *name;
    enum door door;
    const char *how; /* the options of its account */
    unsigned may;    /* enum content */
    bool cleared;    /* it is among the few that show that the words are found at all */
    enum principal_role role;
} readers[] = {
    {"login", LOGIN, NULL, ANY_CONTENT, true, 0},
    {"operator", USER, "--role operator --max-label amber --may " EVERY_RIGHT, ANY_CONTENT, true, 0},
    {"green-operator", USER, "--role operator --max-label green --may " EVERY_RIGHT, UNLABELLED, false, 0},
    {"analyst", USER, "--role analyst --max-label amber --groups none", ANY_CONTENT & ~(RECORD | TOPIC), false, 0},
    {"script", API, "--max-label amber --publish-to b --may query,act,findings,tags", ANY_CONTENT & ~(RECORD | PERSON), true, 0},
    {"lookup", API, "--max-label amber --may query", OBJECT | TALK | NOTICE | TOPIC | PERMISSION | OPEN, false, 0},
    {"green-script", API, "--max-label green --publish-to b --may query,act,findings,tags", OPEN, false, 0},
    {"school", API, "--about 203.0.113.0/24", FINDING | OPEN, false, 0},
    {"siem", TOKEN, "--max-label amber", OBJECT | OPEN, false, 0},
    {"mirror", TOKEN, "--max-label amber --gets discussions,alerts,requests,personal-data",
     ANY_CONTENT & ~(RECORD | FINDING | OFFICE), true, 0},
    {"green-siem", TOKEN, "--max-label green", OPEN, false, 0},
    {"guest.example", GUEST, "--write", 0, false, 0}, /* nothing is addressed to it */
    {"hook", PROCESS, NULL, OBJECT | PERMISSION | RECORD | OFFICE | OPEN, false, BY_HOOK},
    {"live", PROCESS, NULL, OBJECT | OPEN, false, BY_CLIENT},
    {"web", PROCESS, NULL, OPEN, false, BY_WEB},
};
static const struct reader exports = {"an export", FILES, NULL, ANY_CONTENT, false, 0};
static const struct reader everybody = {"every login", EVERYBODY, NULL, UNLABELLED, false, 0};
/* The page has a row's address, and so none of the words in its other cells or the sender's text. It has our alerts. */
static const struct reader visitor = {"a constituent", EVERYBODY, NULL, NOTICE, false, 0};
static const struct reader store = {"a store", STORE, NULL, ANY_CONTENT, false, 0};

static struct asker askers[2][COUNT(readers)]; /* at a and b; they stay connected through the ending */

/* --- who may have a word --- */

static bool is_tool(const struct reader *reader) { return reader->door >= TOKEN && reader->door <= FILES; }

static bool has_ended(const struct word *word, const struct reader *reader, size_t node) {
    if (!scene.ended) return false;
    if (scene.ending == NARROWING) return reader->how && reader->may != (FINDING | OPEN) && !(word->content & UNLABELLED);
    /* A thief's request for a permission stays until a person has reviewed it. */
    if (scene.ending == THEFT && strncmp(word->place, "b: ", 3) == 0) return reader->door != STORE && word->content != PERMISSION;
    if (!word->subject || !word->subject->ended) return false;
    switch (scene.ending) {
    case ERASURE: return node == A;
    case LABEL: return reader->door != LOGIN && reader->door != STORE && reader->door != FILES;
    case CORRECTION: return word->copied && is_tool(reader);
    case WITNESS: return is_tool(reader);
    case THEFT: return word->copied && reader->door != STORE;
    default: return true;
    }
}

static void found(struct word *word, const struct reader *reader, size_t node, const char *where) {
    char cell[2 * PLACE_BYTES] = "";
    word->stored |= reader->door == STORE;
    word->read |= reader->door != STORE;
    if (word->restricted) {
        if (node == B || node == C) snprintf(cell, sizeof cell, "restricted value in %s", word->place);
    } else if (node == D && word->content != OPEN) {
        snprintf(cell, sizeof cell, "outsider has %s", word->place);
    } else if (!(reader->may & word->content)) {
        snprintf(cell, sizeof cell, "%s reads %s", reader->name, word->place);
    } else if (has_ended(word, reader, node)) {
        snprintf(cell, sizeof cell, "after %s, %s has %s", ending_names[scene.ending], reader->name, word->place);
    }
    if (cell[0]) fault(cell, "at %c: %s", (int)('a' + node), where);
}

/* An answer may repeat the word that was `asked` for. Returns whether it has any other. */
static bool text_search(struct bytes text, const struct reader *reader, size_t node, const char *where, const char *asked) {
    bool some = false;
    for (struct word *word; (word = word_next(&text));) {
        if (strcmp(word->text, asked) == 0) continue;
        found(word, reader, node, where);
        some = true;
    }
    return some;
}

/* --- requests --- */

static void reader_connect(struct asker *asker, const struct reader *reader, size_t node) {
    struct principal principal = {.role = reader->role, .name = "process", .scope.any = true};
    principal.exits = reader->role == BY_HOOK ? 1u << POLICY_HOOK | 1u << POLICY_BLOCKING : 1u << POLICY_LIVE;
    principal.labels = principal.group_labels = (2u << TLP_AMBER) - 2;
    principal.scope.withheld = GETS_ALL;
    if (reader->door == LOGIN) principal_of_login(&principal, 0);
    if (reader->door == USER) asker_of_user(asker, scene.world, node, reader->name);
    if (reader->door == TOKEN) asker_of_token(asker, scene.world, node, reader->name);
    if (reader->door == API) asker_of_api(asker, scene.world, node, reader->name);
    if (reader->door == GUEST) asker_of_guest(asker, scene.world, node, reader->name);
    if (!reader->how) asker_of_principal(asker, scene.world, node, &principal);
}

void readers_open(void) {
    for (size_t node = A; node <= B; node++)
        for (size_t i = 0; i < COUNT(readers); i++) {
            const struct reader *reader = &readers[i];
            const char *kind = reader->door == USER ? "user" : reader->door == GUEST ? "guest" : "token";
            if (reader->door == GUEST) world_must(scene.world, node, "config set web.guests 127.0.0.1:8444");
            if (reader->how) world_must(scene.world, node, "%s add %s %s", kind, reader->name, reader->how);
            reader_connect(&askers[node][i], reader, node);
        }
}

void readers_narrow(void) {
    struct buf told = {0};
    for (size_t node = A; node <= B; node++) {
        for (const struct reader *reader = readers; reader < readers + COUNT(readers); reader++)
            if (reader->how && strstr(reader->how, "amber"))
                world_must(scene.world, node, "%s change %s --max-label green", reader->door == USER ? "user" : "token",
                           reader->name);
        principals_tokens(scene.world->nodes[node].engine, &told); /* as the web process asks when the file has changed */
    }
    buf_free(&told);
}

void readers_close(void) {
    for (size_t node = A; node <= B; node++)
        for (size_t i = 0; i < COUNT(readers); i++) asker_close(&askers[node][i]);
}

static bool reads(const struct request *request) {
    const bool shows = (request->flags & (REQUEST_SHOWS | REQUEST_CHANGES)) == REQUEST_SHOWS;
    return request->table && (shows || !(request->flags & (REQUEST_CHANGES | REQUEST_EFFECTS))) && !listed(UNASKED, request->name);
}

struct question {
    size_t node, reader;
    const struct request *request;
    bool explores, further;
};

/* Asks with this text in one field, or with that flag set. Returns whether the answer has a word. */
static bool ask(const struct question *question, size_t varied, const char *text) {
    static struct usual usual;
    static struct buf body, answer;
    struct asker *asker = &askers[question->node][question->reader];
    const struct schema *table = question->request->table();
    struct principal principal = asker->principal;
    char where[200];
    if (principal.role == BY_LOGIN || principal.exits == 0) principal.exits = 1u << POLICY_LOCAL;
    uint8_t *record = usual_record(&usual, question->request, &principal, scene.world->nodes[question->node].engine);
    for (size_t i = 0; i < table->count; i++) {
        const struct schema_field *field = &table->fields[i];
        if (question->request->type == FRAME_ASK_CASE && field_named(field, "name"))
            field_text_set(record + field->at, field, "Wren", NULL);
        if (field_named(field, "to") && field->kind == SCHEMA_BIN) field_text_set(record + field->at, field, "", NULL);
        if (field_named(field, "limit") && field->limits[1] != 0 && field->limits[1] < 1000)
            field_number_set(record + field->at, field, field->limits[1]);
        if (i == varied && field->kind == SCHEMA_BOOL) record[field->at] = 1;
        if (i == varied && field->kind != SCHEMA_BOOL) field_text_set(record + field->at, field, text, &usual.lists[i]);
    }
    buf_clear(&body);
    buf_clear(&answer);
    if (schema_write(&body, table, record) != OK) return false;
    if (readers[question->reader].how) asker_prove(asker);
    (void)body_send(asker, question->request->type, bytes_of_buf(&body), &answer);
    snprintf(where, sizeof where, "'%s' %s %s", question->request->name, varied < table->count ? table->fields[varied].name : "",
             text);
    return text_search(bytes_of_buf(&answer), &readers[question->reader], question->node, where, text);
}

/* Asking each field about each subject as each reader would take minutes. So the readers who may see most *explore*: they ask about
   the first subject of each kind, and about some names. The others repeat only the questions that have ever given a word, and
   extend them to the further subjects of that kind. */
static struct {
    bool explored[2];                    /* at a and at b */
    uint32_t fruitful[USUAL_FIELDS_MAX]; /* bit 2k: the id of the k-th subject; 2k + 1: its value; from NAME_BIT on: the names */
} questions[REQUESTS_MAX];
#define NAME_BIT 26

static void text_ask(const struct question *question, size_t field, const char *text, size_t bit) {
    uint32_t *known = &questions[question->request - requests_all()].fruitful[field];
    if (text && (question->explores || (*known >> bit & 1)) && ask(question, field, text)) *known |= 1u << bit;
}

static void subjects_ask(struct question question, size_t field) {
    /* The search for a person reads the whole ledger, to which each question adds. */
    const bool further = question.further && question.request->type != FRAME_ASK_PRIVACY;
    for (const struct subject *subject = subjects; subject < subjects + subject_count; subject++) {
        size_t first = 0;
        while (subjects[first].kind != subject->kind) first++;
        assert_true(2 * first + 1 < NAME_BIT);
        const bool is_first = subject == &subjects[first];
        if (scene.ended && scene.ending != NARROWING && !subject->ended) continue;
        if (!is_first && !further) break;
        question.explores &= is_first;
        text_ask(&question, field, subject->id, 2 * first);
        if (is_first) text_ask(&question, field, subject->value, 2 * first + 1);
    }
}

static void request_search(const struct question *question) {
    static const char *const names[] = {"net", "group:net", "Wren", "tap", "a", "b"};
    const struct schema *table = question->request->table();
    const bool lists = ask(question, table->count, "");
    for (size_t i = question->request->verb ? 1 : 0; i < table->count; i++) {
        const struct schema_field *field = &table->fields[i];
        if (field->kind == SCHEMA_BOOL && !field_named(field, "follow")) (void)ask(question, i, "");
        /* A field that gives words for any text selects nothing. */
        if (!field_takes_text(field) || (question->explores && lists && ask(question, i, "nothing.example"))) continue;
        for (size_t k = 0; k < COUNT(names); k++) text_ask(question, i, names[k], NAME_BIT + k);
        subjects_ask(*question, i);
    }
}

/* A cleared reader explores what none before it could ask. After an ending the login explores again, for what the ending has made.
   */
static void requests_search(size_t node, size_t index, bool further) {
    const struct reader *reader = &readers[index];
    for (const struct request *request = requests_all(); request->type != 0; request++) {
        assert_true(request < requests_all() + REQUESTS_MAX);
        if (!reads(request) || !(request->roles & askers[node][index].principal.role) || listed(AUDITS, request->name)) continue;
        if (scene.ending == THEFT && listed(HOLDINGS, request->name)) continue;
        bool *explored = &questions[request - requests_all()].explored[node];
        const bool explores = !*explored || (scene.ended && reader->door == LOGIN && node == A);
        request_search(&(struct question){node, index, request, explores, further});
        *explored = true;
    }
}

/* The web process makes an operation from requests of BY_API, and passes on only parts of their answers. */
static void operations_check(void) {
    EACH_API_SUBJECT (subject)
        for (const struct api_operation *operation = subject->operations; !subject->media && operation->id; operation++)
            if (operation->request && !operation->writes && strcmp(operation->method, "GET") == 0 &&
                (listed(UNASKED, operation->request) || listed(AUDITS, operation->request)))
                fault(operation->id, "the test does not make the request of this operation of the API");
}

/* --- files --- */

static size_t walked_node;

static int file_search(const char *path, const struct stat *facts, int type, struct FTW *place) {
    char folder[DIR_PATH_MAX];
    struct buf text = {0};
    snprintf(folder, sizeof folder, "%.*s", place->base, path);
    if (type == FTW_F && S_ISREG(facts->st_mode) && dir_read(&text, folder, path + place->base, FILE_MAX) == OK) {
        const bool exported = strstr(folder, "/exports/") != NULL;
        if (exported) (void)text_search(bytes_of_buf(&text), &exports, walked_node, path + place->base, "");
        /* What lies in a node's directory is sealed, or has no label. */
        if (!exported || (facts->st_mode & S_IROTH)) (void)text_search(bytes_of_buf(&text), &everybody, walked_node, path, "");
        if (exported) assert_int_equal(remove(path), 0);
    }
    buf_free(&text);
    return 0;
}

static void files_search(size_t node) {
    static const char *const commands[] = {"notify export", "case export Wren", "ledger export"};
    struct world *world = scene.world;
    char folder[WORLD_DIR_BYTES + 16];
    snprintf(folder, sizeof folder, "%s/exports", world->dir);
    (void)mkdir(folder, 0755);
    for (size_t i = 0; export_formats[i]; i++)
        world_must(world, node, "export %s --out %s/%s", export_formats[i]->name, folder, export_formats[i]->name);
    for (size_t i = 0; i < COUNT(commands); i++) (void)world_ask(world, node, "%s --out %s/%.4s", commands[i], folder, commands[i]);
    walked_node = node;
    assert_int_equal(nftw(folder, file_search, 8, FTW_PHYS), 0);
    assert_int_equal(nftw(world_dir(world, node), file_search, 8, FTW_PHYS), 0);
}

/* --- a constituent's mail and page --- */

static void portal_search(void) {
    struct world *world = scene.world;
    world_must(world, A, "constituent edit Plover --contact %s@plover.example",
               scene.ended ? "later" : "first"); /* who is due a mail */
    const char *mails = portal_mails(world, A, NULL);
    (void)text_search(bytes_of_text(mails), &visitor, A, "the mail", "");
    if (!scene.ended) assert_non_null(strstr(mails, "To: first@plover.example"));
    assert_null(strstr(mails, "203.0.113."));
    const char *page = portal_shown(world, A, portal_link_in(world_must(world, A, "constituent link Plover")));
    (void)text_search(bytes_of_text(page), &visitor, A, "the page", "");
    if (!scene.ended) assert_non_null(strstr(page, "203.0.113.9"));
}

/* --- stores --- */

static bool row_search(void *node, const char *key, struct bytes value) {
    if (strncmp(key, META_LEDGER_DETAILS, strlen(META_LEDGER_DETAILS)) != 0)
        (void)text_search(value, &store, *(size_t *)node, key, "");
    for (struct word *word; (word = word_next(&value));) word->stored = true;
    return true;
}

/* The content of a file is in Base64. */
static void page_search(struct bytes page, size_t node) {
    static const char key[] = "\"payload_bin\":\"";
    (void)text_search(page, &store, node, "a page", "");
    for (const uint8_t *at = page.data, *end = at + page.size; (at = memmem(at, (size_t)(end - at), key, strlen(key)));) {
        uint8_t content[4096];
        size_t size = 0;
        const char *rest;
        at += strlen(key);
        assert_int_equal(sodium_base642bin(content, sizeof content, (const char *)at, (size_t)(end - at), NULL, &size, &rest,
                                           sodium_base64_VARIANT_ORIGINAL),
                         0);
        (void)text_search(bytes_of(content, size), &store, node, "a file", "");
    }
}

static void store_search(size_t node) {
    struct store *opened = scene.world->nodes[node].engine->store;
    struct page page;
    enum err err;
    for (uint64_t cursor = 1; (err = store_page_from(opened, cursor, &page)) == OK;
         cursor = page.head.cursor + page.head.item_count)
        page_search(page.plain, node);
    assert_int_equal(err, ERR_NOT_FOUND);
    assert_int_equal(store_meta_each(opened, "", row_search, &node), OK);
}

void stores_search(void) {
    for (size_t node = A; node <= (scene.ending == ENDINGS ? D : C); node++) store_search(node);
}

/* Before an ending, the cleared readers show that the words are found at all. Those for TLP:GREEN have nothing that could end. */
void readers_search(void) {
    const bool ends = scene.ending != ENDINGS, before = ends && !scene.ended;
    operations_check();
    portal_search();
    stores_search();
    for (size_t node = C; !before && node < scene.world->node_count; node++) /* each question wakes all nodes */
        if (scene.world->nodes[node].engine) world_stop(scene.world, node);
    for (size_t node = A; node <= B; node++)
        for (size_t i = 0; i < COUNT(readers); i++) {
            const struct reader *reader = &readers[i];
            if (ends && (before ? !reader->cleared : !(reader->may & ~UNLABELLED))) continue;
            /* A session does not last until the retention date. */
            if (scene.ended && scene.ending == EXPIRY && reader->door == USER) {
                asker_close(&askers[node][i]);
                reader_connect(&askers[node][i], reader, node);
            }
            requests_search(node, i, ends ? scene.ended && reader->cleared && scene.ending != NARROWING : !reader->cleared);
        }
    const mode_t mask = umask(022);
    for (size_t node = A; !before && node <= B; node++) files_search(node);
    umask(mask);
}
