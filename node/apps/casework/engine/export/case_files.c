#include "node/apps/casework/engine/export/case_files.h"

#include "node/control/readers/evidence_file.h"
#include "node/engine/law/evidence/evidence.h"
#include "node/engine/holdings/objects/prove.h"
#include "node/engine/base/runtime/runtime.h"
#include "node/export/export.h"
#include "node/formats/json/document.h"
#include "node/formats/markings/without_case.h"

#include <sodium.h>
#include <stdio.h>
#include <unictype.h>
#include <unistr.h>

/* Folders of the archive. */
#define FILES_FOLDER    "files"
#define EVIDENCE_FOLDER "evidence"

#define TURN_EXHIBITS 256 /* also the most in one file of evidence */
#define TURN_BYTES    (1u << 20)
#define PATH_BYTES    (CASE_FILE_NAME_BYTES + 48)

/* --- names --- */

/* Keeps the end of a long name, which tells a file's type. */
static void name_clean(char out[static CASE_FILE_NAME_BYTES], struct bytes name, const char *otherwise) {
    size_t at = name.size < CASE_FILE_NAME_BYTES ? 0 : name.size - (CASE_FILE_NAME_BYTES - 1), count = 0;
    for (size_t size; at < name.size; at += size) {
        ucs4_t letter;
        size = (size_t)u8_mbtouc(&letter, name.data + at, name.size - at);
        if (uc_is_alnum(letter) || (letter == '.' && count > 0)) {
            memcpy(out + count, name.data + at, size);
            count += size;
        } else if (count > 0 && out[count - 1] != '-') {
            out[count++] = '-';
        }
    }
    while (count > 0 && (out[count - 1] == '-' || out[count - 1] == '.')) count--;
    out[count] = 0;
    if (count == 0) snprintf(out, CASE_FILE_NAME_BYTES, "%s", otherwise);
}

void case_files_name(char out[static CASE_FILE_NAME_BYTES], const struct exhibits *exhibits) {
    name_clean(out, exhibits->list[0].reason == REASON_NONE ? exhibits->list[0].title : bytes_of(NULL, 0), "case");
}

/* --- the archive --- */

static enum err packed(struct case_files *files, const char *path, struct bytes content) {
    char whole[CASE_FILE_NAME_BYTES + PATH_BYTES];
    snprintf(whole, sizeof whole, "%s/%s", files->name, path);
    return zip_out_add(&files->zip, whole, content);
}

static enum err file_add(struct case_files *files, const char *path, const struct buf *content) {
    uint8_t hash[crypto_hash_sha256_BYTES];
    char text[2 * sizeof hash + 1];
    if (content->failed) return ERR_MEMORY;
    crypto_hash_sha256(hash, content->size > 0 ? content->data : (const uint8_t *)"", content->size);
    hex_encode(text, bytes_of(hash, sizeof hash));
    buf_put_format(&files->sums, "%s  %s\n", text, path);
    return files->sums.failed ? ERR_MEMORY : packed(files, path, bytes_of_buf(content));
}

/* Gets the step's next exhibit that goes. */
static struct exhibit *going_next(struct case_files *files, size_t *place) {
    struct exhibits *exhibits = files->finding->exhibits;
    while (files->rank < exhibits_ordered(exhibits)) {
        *place = exhibits_at(exhibits, files->rank++);
        if (exhibits->list[*place].reason == REASON_NONE) return &exhibits->list[*place];
    }
    return NULL;
}

static bool is_through(const struct case_files *files) { return files->rank == exhibits_ordered(files->finding->exhibits); }

static enum err contents_turn(struct case_files *files) {
    struct exhibits *exhibits = files->finding->exhibits;
    char name[CASE_FILE_NAME_BYTES], path[PATH_BYTES];
    struct exhibit *exhibit;
    enum err err = OK;
    for (size_t i = 0, place;
         err == OK && i < TURN_EXHIBITS && files->out.size < TURN_BYTES && (exhibit = going_next(files, &place)); i++) {
        struct file_content file = {0};
        const struct stored_file stored = exhibit_file(files->finding, exhibit);
        struct item item;
        err = exhibit->kind != EXHIBIT_EARLIER && exhibit_item(exhibit, &item) ? stored_file_read(&stored, &item, &file)
                                                                               : ERR_NOT_FOUND;
        if (err == OK) {
            name_clean(name, exhibit->title, "file");
            snprintf(path, sizeof path, "%s/%03u-%s", FILES_FOLDER, ++files->numbered, name);
            exhibit->file = exhibits_keep(exhibits, bytes_of_text(path));
            err = file_add(files, path, &file.content);
        } else if (err != ERR_MEMORY) {
            if (err != ERR_NOT_FOUND) FACT(exhibits, "type.file", .word = bytes_of_text("export.absent"));
            if (err != ERR_NOT_FOUND) exhibits_facts_add(exhibits, place);
            err = OK;
        }
        file_content_free(&file);
    }
    return err;
}

/* One file has the exhibits of one request, publication, group or record, each in the version that was judged. The signed hash of
   a file stands for its content. */
static enum err proofs_turn(struct case_files *files) {
    struct engine *engine = files->finding->engine;
    struct exhibits *exhibits = files->finding->exhibits;
    struct evidence_file file;
    struct exhibit *exhibit, *first = NULL;
    SCOPED struct buf text = {0};
    char path[PATH_BYTES];
    size_t root = EXHIBIT_NONE;
    if (!files->head.proves) files->rank = exhibits_ordered(exhibits);
    enum err err = evidence_file_init(&file);
    if (err != OK) return err;
    snprintf(path, sizeof path, "%s/%03u.evidence.json", EVIDENCE_FOLDER, files->numbered + 1);
    prove_many_begin(engine);
    for (size_t place; err == OK && file.count < TURN_EXHIBITS && (exhibit = going_next(files, &place));) {
        if (exhibit->cursor == 0) continue;
        if (first && exhibit_root(exhibits, place) != root) {
            files->rank--;
            break;
        }
        root = exhibit_root(exhibits, place);
        exhibit->proof = first ? first->proof : exhibits_keep(exhibits, bytes_of_text(path));
        if (!first) first = exhibit;
        const uint64_t unproved = file.unproved;
        err = evidence_version_add(engine, exhibit->cursor, &file);
        if (file.unproved == unproved) continue;
        FACT(exhibits, "export.signed", .word = bytes_of_text("export.unproved"));
        exhibits_facts_add(exhibits, place);
    }
    prove_many_end(engine);
    if (err == OK && first) {
        files->numbered++;
        evidence_file_write(&text, &file, first->id, engine->own_name, engine->agency_id, files->head.made_ms);
        err = file_add(files, path, &text);
    }
    evidence_file_free(&file);
    return err;
}

/* --- the own records --- */

static enum err bundle_open(void *text, const char *name) {
    (void)name;
    return buf_result(text);
}

static enum err bundle_write(void *text, struct bytes more) {
    buf_put(text, more);
    return buf_result(text);
}

static enum err bundle_add(struct case_files *files, const struct item *item, const struct exhibit *exhibit) {
    const struct bytes basis = bytes_of_text(exhibit->basis_withheld ? EXHIBIT_WITHHELD : "");
    const uint64_t time_ms = exhibit->time_ms;
    SCOPED struct buf encoded = {0};
    const bool named = files->finding->exhibits->list[0].reason == REASON_NONE;
    enum err err = named && basis.size == 0 ? item_encode(&encoded, item) : without_case(&encoded, item, basis);
    if (err == OK) err = answer_of_item(&files->reader, files->rank, bytes_of(NULL, 0), item->tlp, time_ms, bytes_of_buf(&encoded));
    if (err == OK) err = export_add(files->bundle, &files->reader.answer);
    return err;
}

static enum err record_add(struct case_files *files, const struct exhibit *exhibit) {
    SCOPED struct buf ids = {0}, room = {0};
    struct item item;
    if (!exhibit_item(exhibit, &item)) return ERR_CORRUPT;
    const uint32_t count = files->archive ? 0 : file_object_parts(&ids, &item);
    struct pack_reader reader = pack_reader_of(bytes_of_buf(&ids));
    const struct stored_file stored = exhibit_file(files->finding, exhibit);
    enum err err = ids.failed ? ERR_MEMORY : bundle_add(files, &item, exhibit);
    for (uint32_t i = 0; err == OK && i < count; i++)
        if (stored_file_part(&stored, pack_read_str(&reader), &item, &room)) err = bundle_add(files, &item, exhibit);
    if (room.failed) err = ERR_MEMORY;
    return err;
}

static enum err records_turn(struct case_files *files) {
    struct exhibit *exhibit;
    enum err err = OK;
    for (size_t i = 0, place;
         err == OK && i < TURN_EXHIBITS && files->out.size < TURN_BYTES && (exhibit = going_next(files, &place)); i++)
        if (exhibit->kind == EXHIBIT_RECORD) err = record_add(files, exhibit);
    if (err != OK || !is_through(files)) return err;
    err = export_finish(files->bundle);
    if (err == OK && files->archive) err = file_add(files, "records.json", &files->text);
    buf_free(&files->text);
    return err;
}

/* --- the index --- */

static enum err index_turn(struct case_files *files) {
    SCOPED struct buf row = {0};
    enum err err = OK;
    size_t place;
    if (files->rank == 0) case_index_begin(&files->index, &files->head);
    for (size_t i = 0; err == OK && i < TURN_EXHIBITS && going_next(files, &place); i++) {
        buf_put_text(&files->text, files->text.size == 0 ? "[\n" : ",\n");
        buf_clear(&row);
        exhibit_put(&row, files->index.exhibits, place, false);
        struct pack_reader reader = pack_reader_of(bytes_of_buf(&row));
        struct json_out json = json_out_of(&files->text);
        err = row.failed ? ERR_MEMORY : document_json(&json, &reader);
        case_index_add(&files->index, place);
    }
    if (err != OK || !is_through(files)) return err;
    buf_put_text(&files->text, files->text.size == 0 ? "[]\n" : "\n]\n");
    case_index_end(&files->index);
    err = file_add(files, "items.json", &files->text);
    return err == OK ? file_add(files, "index.html", &files->index.page) : err;
}

/* --- the steps --- */

enum err case_files_begin(struct case_files *files, struct bytes language) {
    const struct export_sink sink = {files->archive ? &files->text : &files->out, bundle_open, bundle_write};
    files->step = files->archive ? FILES_CONTENTS : FILES_RECORDS;
    files->index.exhibits = files->finding->exhibits;
    case_files_name(files->name, files->finding->exhibits);
    files->bundle = export_new(&(struct export_options){.format = &export_stix, .sink = sink, .now_ms = files->head.made_ms});
    enum err err = files->bundle ? answer_reader_init(&files->reader) : ERR_MEMORY;
    if (err == OK && files->archive) err = phrasebook_open(&files->index.phrasebook, language);
    return err == OK && files->archive ? zip_out_open(&files->zip, &files->out, files->head.made_ms) : err;
}

enum err case_files_turn(struct case_files *files) {
    static enum err (*const turns[])(struct case_files *) = {contents_turn, proofs_turn, records_turn, index_turn};
    const enum err err = turns[files->step](files);
    if (err != OK || files->finding->exhibits->failed) return err != OK ? err : ERR_MEMORY;
    if (!is_through(files)) return OK;
    files->step = files->archive ? files->step + 1 : FILES_DONE;
    files->rank = 0;
    return OK;
}

struct sign_subject case_files_subject(const struct case_files *files) {
    struct sign_subject subject = {.purpose = SIGN_EXPORT, .type = 1, .suite = AGENCY_SUITE, .seq = files->head.made_ms};
    memcpy(subject.agency, files->finding->engine->agency_id, AGENCY_ID_BYTES);
    hash_of(subject.hash, "comity-case-export", bytes_of_buf(&files->sums), bytes_of(NULL, 0));
    return subject;
}

enum err case_files_sign(struct case_files *files, const uint8_t signature[static SIGN_BYTES]) {
    const struct engine *engine = files->finding->engine;
    struct bytes chain = {0};
    for (size_t i = 0; i < gossip_agency_count(engine->gossip); i++)
        if (memcmp(gossip_agency(engine->gossip, i)->id, engine->agency_id, AGENCY_ID_BYTES) == 0)
            chain = gossip_agency_chain(engine->gossip, i);
    buf_clear(&files->text);
    struct json_out json = json_out_of(&files->text);
    json_out_map(&json, KEY("comity_case_export", 1u), KEY("made_ms", files->head.made_ms),
                 KEY_HEX("node", engine->node_id, NODE_ID_BYTES), KEY_HEX("signature", signature, SIGN_BYTES),
                 KEY_HEX("chain", chain.data, chain.size));
    json_out_line(&json);
    enum err err = files->text.failed ? ERR_MEMORY : packed(files, "SHA256SUMS", bytes_of_buf(&files->sums));
    if (err == OK) err = packed(files, "SHA256SUMS.sig", bytes_of_buf(&files->text));
    files->step = FILES_DONE;
    return err == OK ? zip_out_close(&files->zip) : err;
}

void case_files_free(struct case_files *files) {
    (void)zip_out_close(&files->zip);
    if (files->bundle) export_free(files->bundle);
    answer_reader_free(&files->reader);
    phrasebook_free(&files->index.phrasebook);
    buf_free(&files->index.page);
    buf_free(&files->out);
    buf_free(&files->sums);
    buf_free(&files->text);
}
