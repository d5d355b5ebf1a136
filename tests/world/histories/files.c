/* Files with their content in parts: their steps, their model, and its comparison with the nodes. A file has one version, and
   named recipients.

   At rest a node has a file whole or not at all, whatever the exemptions: in its answers, and in its pages. It has the files that
   were for its agency, unless they were recalled or erased. */
#define _GNU_SOURCE /* memmem, strchrnul */
#include "node/base/dir.h"
#include "tests/world/histories/run.h"

#include <sodium.h>
#include <string.h>

#define TOPIC_FILE(number) TOPIC_REQUEST(OBJECTS + 1001 + (number)) /* apart from all others */
#define PART_BYTES         (128 * 1024)
#define PARTS              3  /* of a large file, which takes more than one block */
#define MARK_BYTES         12 /* with which each part begins; whole groups of base64 */
#define COPIES             2  /* a command that is repeated makes a second file of the same content */
#define GROUNDS            "--purpose investigation --legal-basis 'order 7' --retain-until 2030-12-31"

/* Such a file is erased by that name; the others by their hash. */
static const char *const persons[FILES] = {"Anna Beispiel"};

static unsigned number_of(const struct run *run, const struct filed *file) { return (unsigned)(file - run->files); }

/* --- content --- */

static void mark_put(char *out, unsigned number, unsigned part) {
    memcpy(out,
           (const char[MARK_BYTES]){'f', 'i', 'l', 'e', ' ', (char)('0' + number), ' ', 'p', 'a', 'r', 't', (char)('0' + part)},
           MARK_BYTES);
}

/* Valid until the next call. */
static const char *content_of(unsigned number, unsigned parts) {
    static char text[(PARTS - 1) * PART_BYTES + 100];
    const size_t size = (size_t)(parts - 1) * PART_BYTES + 99;
    randombytes_buf_deterministic(text, size, (const uint8_t[randombytes_SEEDBYTES]){(uint8_t)number});
    for (char *zero = text; (zero = memchr(zero, 0, size - (size_t)(zero - text)));) *zero = 1;
    for (unsigned part = 0; part < parts; part++) mark_put(text + (size_t)part * PART_BYTES, number, part);
    text[size] = '\0';
    return text;
}

/* As it stands in the part's object; valid until the next call. */
static const char *mark_encoded(unsigned number, unsigned part) {
    static char text[2 * MARK_BYTES];
    char mark[MARK_BYTES];
    mark_put(mark, number, part);
    return sodium_bin2base64(text, sizeof text, (const uint8_t *)mark, sizeof mark, sodium_base64_VARIANT_ORIGINAL);
}

/* The set of parts that the node has anywhere in its store. */
static unsigned parts_stored(struct run *run, unsigned slot, const struct filed *file) {
    unsigned parts = 0;
    for (unsigned part = 0; part < file->parts; part++)
        if (stored_where(run, slot, mark_encoded(number_of(run, file), part))) parts |= BIT(part);
    return parts;
}

/* --- looking --- */

/* Returns how many copies of the file the node shows, and their ids. */
static unsigned copies_shown(struct run *run, unsigned slot, struct filed *file, char ids[COPIES][ID_TEXT]) {
    unsigned count = 0;
    if (!HAS(mesh_running(run), slot) || mesh_look(run, slot, "feed --type file --json") > 1) return 0;
    for (const char *line = world_said(run->world), *end; *line && count < COPIES; line = end + (*end != '\0')) {
        end = strchrnul(line, '\n');
        if (!memmem(line, (size_t)(end - line), file->hash, strlen(file->hash))) continue;
        (void)snprintf(ids[count++], ID_TEXT, "%.42s", strstr(line, "file--"));
    }
    if (count == 0) return 0;
    if (!file->id[0]) memcpy(file->id, ids[0], ID_TEXT);
    file->shown_by[slot] = mesh_node(run, slot);
    if (!HAS(file->to | file->shared, agency_of(slot)))
        run_fault(run, FAULT_UNSENT, "%s has f%u", slot_names[slot], number_of(run, file));
    return count;
}

static bool shows(struct run *run, unsigned slot, struct filed *file) {
    char ids[COPIES][ID_TEXT];
    return copies_shown(run, slot, file, ids) > 0;
}

/* --- the model --- */

static bool fact_backed_up(const struct run *run, size_t fact, unsigned slot) {
    return HAS(run->model.facts[fact].backed_up, slot);
}

/* The file ends at these agencies: surely, or perhaps if there is an exemption. */
static void file_end(struct run *run, unsigned slot, struct filed *file, unsigned agencies, enum end cause, enum exemption doubt) {
    const bool waited = run->model.facts[file->sent].seen == BIT(slot) && fact_backed_up(run, file->sent, slot);
    const size_t fact = model_fact(&run->model, slot, TOPIC_FILE(number_of(run, file)), false);
    if (!doubt && file->doubled) doubt = EXEMPT_UNANSWERED;
    if (!doubt && file->lost && agency_of(slot) == file->author) doubt = EXEMPT_ONLY_NODE;
    file->ended_waiting |= waited;
    for (unsigned agency = 0; agency < AGENCIES; agency++) {
        struct file_claim *claim = &file->claims[agency];
        if (!HAS(agencies, agency) || claim->ended) continue;
        *claim = (struct file_claim){.ended = doubt ? END_NONE : cause, .fact = fact, .unsure = doubt};
    }
}

/* Why the node may have or lack a file that has not surely ended; EXEMPT_NONE: it must have it. */
static enum exemption doubt_of(const struct run *run, unsigned slot, const struct filed *file) {
    const unsigned reader = agency_of(slot);
    if (file->claims[reader].unsure) return file->claims[reader].unsure;
    if (!HAS(file->to, reader)) return EXEMPT_PASSED_ON;
    if (file->shown_by[slot] == mesh_node(run, slot)) return EXEMPT_NONE;
    if (!HAS(file->slots, slot)) return EXEMPT_LATE_NODE;
    if (file->lost) return EXEMPT_ONLY_NODE;
    return model_was_barred(&run->model, file->author, reader, file->label) ? EXEMPT_BARRED : EXEMPT_NONE;
}

/* May the agency's own file be nowhere any more, as far as a restored node can reach? */
static bool irrecoverable(const struct run *run, const struct filed *file) {
    bool kept = false;
    for (unsigned agency = 0; agency < AGENCIES; agency++) {
        const struct file_claim *claim = &file->claims[agency];
        kept |= agency != file->author && HAS(file->to, agency) && !claim->ended && !claim->unsure &&
                !model_was_barred(&run->model, file->author, agency, file->label);
    }
    return !kept || run->world->now_ms + HOUR > file->sent_ms + PAYLOAD_MS;
}

/* `only-node`, which includes a node whose siblings were added after the file. */
void files_restoring(struct run *run, unsigned slot) {
    const unsigned agency = agency_of(slot), siblings = run->model.living & slots_of(agency);
    for (struct filed *file = run->files; file < run->files + FILES; file++) {
        struct file_claim *own = &file->claims[agency];
        if (!file->parts || (siblings & file->slots)) continue;
        const bool forgotten = !siblings && own->ended && !fact_backed_up(run, own->fact, slot);
        if (forgotten && agency != file->author && own->by_reader) *own = (struct file_claim){.unsure = EXEMPT_ONLY_NODE};
        if (agency != file->author) continue;
        file->lost |= !fact_backed_up(run, file->sent, slot) && irrecoverable(run, file);
        if (forgotten && own->ended == END_ERASED && model_was(&run->model, TOPIC_CHAIN(agency)) &&
            run->world->now_ms + HOUR > file->sent_ms + PAYLOAD_MS)
            *own = (struct file_claim){.unsure = EXEMPT_ONLY_NODE}; /* the recall in a lost node's name has expired */
        if (!forgotten || !file->ended_waiting) continue;
        file->recalled = false;
        for (unsigned each = 0; each < AGENCIES; each++) file->claims[each] = (struct file_claim){.unsure = EXEMPT_ONLY_NODE};
    }
}

/* --- the steps --- */

static struct filed *file_for(struct run *run, const struct step *step, bool published) {
    const unsigned number = first_of(step->objects);
    if (number >= FILES || !HAS(mesh_running(run), step->slot)) return NULL;
    return (run->files[number].parts > 0) == published ? &run->files[number] : NULL;
}

bool step_file(struct run *run, const struct step *step) {
    struct filed *file = file_for(run, step, false);
    const unsigned number = first_of(step->objects), author = agency_of(step->slot), parts = step->how == HOW_PARTS ? PARTS : 1;
    char to[16] = "", about[160] = "";
    uint8_t hash[crypto_hash_sha256_BYTES];
    if (!file || step->to >= TO_ALL || HAS(step->to, author)) return false;
    for (unsigned whom = 0; whom < AGENCIES; whom++) {
        if (!HAS(step->to, whom)) continue;
        if (model_belief(&run->model, step->slot, TOPIC_PIN(author, whom)) != SURELY_ON) return false;
        if (model_barred(&run->model, step->slot, whom, step->label) != SURELY_OFF) return false;
        (void)snprintf(to + strlen(to), 3, "%s%c", to[0] ? "," : "", 'a' + whom);
    }
    *file = (struct filed){.author = author, .to = step->to | BIT(author), .label = step->label, .parts = parts};
    const char *content = content_of(number, parts);
    crypto_hash_sha256(hash, (const uint8_t *)content, strlen(content));
    sodium_bin2hex(file->hash, sizeof file->hash, hash, sizeof hash);
    for (unsigned slot = 0; slot < SLOTS; slot++)
        if (model_belief(&run->model, step->slot, TOPIC_NODE(slot)) == SURELY_ON) file->slots |= BIT(slot);
    if (persons[number]) (void)snprintf(about, sizeof about, "--about '%s' " GROUNDS, persons[number]);
    const int code = mesh_ask(run, step->slot, "publish %s --file --tlp %s --to %s %s",
                              world_file(run->world, "photo.jpg", content), tlp_names[step->label], to, about);
    file->sent = model_fact(&run->model, step->slot, TOPIC_FILE(number), true);
    file->sent_ms = run->world->now_ms;
    file->doubled = run->repeated;
    if (code == 0) return true;
    if (!run->repeated && !disk_harmed(run, step->slot) && !strstr(world_blamed(run->world), "certificate has expired"))
        run_fault(run, FAULT_REFUSED, "%s f%u: %s", slot_names[step->slot], number, world_blamed(run->world));
    for (unsigned agency = 0; agency < AGENCIES; agency++) file->claims[agency].unsure = EXEMPT_UNANSWERED;
    return true;
}

/* Does the node surely have the file, stored or in its outbox? */
static bool surely_has(const struct run *run, unsigned slot, const struct filed *file) {
    return HAS(run->model.facts[file->sent].seen, slot) && !file->claims[agency_of(slot)].ended && !doubt_of(run, slot, file);
}

bool step_recall_file(struct run *run, const struct step *step) {
    struct filed *file = file_for(run, step, true);
    if (!file || file->author != agency_of(step->slot)) return false;
    if (mesh_links(run, step->slot)) (void)shows(run, step->slot, file); /* for its id; without a link it would wait */
    const int code =
        mesh_ask(run, step->slot, "recall %s --reason mistake", step->how == HOW_ID && file->id[0] ? file->id : file->hash);
    const char *blamed = world_blamed(run->world);
    const bool stored = code == 0 || strstr(blamed, "the recall is stored");
    if (stored || code > 3 || run->repeated) {
        file_end(run, step->slot, file, TO_ALL - 1, END_RECALLED, stored ? EXEMPT_NONE : EXEMPT_UNANSWERED);
        file->recalled |= stored && !file->doubled;
    } else if (surely_has(run, step->slot, file) && !file->doubled) {
        run_fault(run, FAULT_RECALL_REFUSED, "%s f%u: %s", slot_names[step->slot], number_of(run, file), blamed);
    }
    return true;
}

bool step_erase_file(struct run *run, const struct step *step) {
    struct filed *file = file_for(run, step, true);
    const unsigned eraser = agency_of(step->slot);
    char line[160];
    if (!file) return false;
    if (!mesh_ready(run, step->slot)) return true;
    const bool shown = shows(run, step->slot, file), before = file->claims[eraser].ended;
    const char *person = persons[number_of(run, file)];
    (void)snprintf(line, sizeof line, "ledger erase '%s' --reason request --json", person ? person : file->hash);
    const int code = guarded_ask(run, step->slot, line);
    const bool answered = HAS(run->two_persons, eraser) || disk_harmed(run, step->slot) ? code == 0 : mesh_said(run, "{");
    const enum exemption doubt = !answered ? EXEMPT_UNANSWERED : !shown ? EXEMPT_NOT_SHOWN : EXEMPT_NONE;
    file_end(run, step->slot, file, eraser == file->author ? TO_ALL - 1 : BIT(eraser), END_ERASED, doubt);
    file->claims[eraser].by_reader |= !before && eraser != file->author;
    return true;
}

/* Only what needs no permission. */
bool step_share_file(struct run *run, const struct step *step) {
    struct filed *file = file_for(run, step, true);
    const unsigned sharer = agency_of(step->slot);
    if (!file || file->label != GREEN || sharer == file->author || step->whom == file->author || step->whom == sharer) return false;
    char ids[COPIES][ID_TEXT];
    if (!mesh_ready(run, step->slot) || copies_shown(run, step->slot, file, ids) == 0) return true;
    const int code = mesh_ask(run, step->slot, "share %s --to %c", ids[0], 'a' + step->whom);
    if (code != 0 && code <= 3 && !run->repeated) return true;
    file->shared |= BIT(step->whom);
    if (code != 0) file->torn |= BIT(step->whom);
    return true;
}

/* --- the comparison --- */

/* Rule 11, for the file and its content. */
static void status_check(struct run *run, unsigned slot, const struct filed *file, bool at_rest) {
    char line[100];
    if (!file->recalled || !file->id[0] || agency_of(slot) != file->author) return;
    (void)snprintf(line, sizeof line, "recall status %s --json", file->id);
    (void)mesh_look(run, slot, line);
    if (!mesh_said(run, "\"waiting\":0")) {
        if (!at_rest) return;
        if (HAS(run->forgetful, file->author) && strstr(world_blamed(run->world), "was lost may have recalled"))
            run->outcome->exempt[EXEMPT_ONLY_NODE]++;
        else
            run_fault(run, FAULT_NEVER, "%s f%u: %s%s", slot_names[slot], number_of(run, file), world_said(run->world),
                      world_blamed(run->world));
        return;
    }
    if (mesh_said(run, "may still have it")) return;
    for (unsigned reader = 0; reader < SLOTS; reader++)
        if (HAS(mesh_running(run) & ~slots_of(file->author), reader) && HAS(file->to & ~file->shared, agency_of(reader)) &&
            !run->places[reader].restored && parts_stored(run, reader, file))
            run_fault(run, FAULT_EARLY, "%s says so of f%u, while %s has content", slot_names[slot], number_of(run, file),
                      slot_names[reader]);
}

void files_settled(struct run *run) {
    for (struct filed *file = run->files; file < run->files + FILES; file++)
        for (unsigned slot = 0; slot < SLOTS && file->parts; slot++) {
            if (!mesh_links(run, slot)) continue;
            (void)shows(run, slot, file);
            status_check(run, slot, file, false);
        }
}

static void content_check(struct run *run, unsigned slot, const struct filed *file, const char *id) {
    char line[200];
    struct buf got = {0};
    (void)!dir_remove(run->world->dir, "got.jpg");
    (void)snprintf(line, sizeof line, "get %s --out %s/got.jpg", id, run->world->dir);
    const bool exact = mesh_look(run, slot, line) == 0 && dir_read(&got, run->world->dir, "got.jpg", PARTS * PART_BYTES) == OK &&
                       bytes_equal_text(bytes_of_buf(&got), content_of(number_of(run, file), file->parts));
    if (!exact)
        run_fault(run, FAULT_APART, "%s has f%u without its content: %s", slot_names[slot], number_of(run, file),
                  world_blamed(run->world));
    buf_free(&got);
}

/* Has the attempt that failed left content behind, which the file of the second attempt does not list? */
static void strays_check(struct run *run, unsigned slot, const struct filed *file, unsigned copies) {
    const char *mark = mark_encoded(number_of(run, file), 0);
    unsigned count = 0;
    (void)mesh_look(run, slot, "feed --type artifact");
    for (const char *at = world_said(run->world); (at = strstr(at, mark)); at++) count++;
    if (count > copies)
        run_fault(run, FAULT_APART, "%s has content of f%u that no file lists", slot_names[slot], number_of(run, file));
}

static void node_compare(struct run *run, unsigned slot, struct filed *file) {
    const unsigned number = number_of(run, file), reader = agency_of(slot);
    const char *name = slot_names[slot];
    const enum end ended = HAS(file->to | file->shared, reader) ? file->claims[reader].ended : END_UNSENT;
    const enum exemption doubt = ended ? EXEMPT_NONE : doubt_of(run, slot, file);
    char ids[COPIES][ID_TEXT];
    const unsigned copies = copies_shown(run, slot, file, ids);
    run->outcome->answers++;
    run->outcome->exempt[doubt]++;
    if (!ended && HAS(file->torn & ~file->to, reader)) return;
    for (unsigned copy = 0; copy < copies; copy++) content_check(run, slot, file, ids[copy]);
    if (copies > 0 && (ended == END_RECALLED || ended == END_ERASED))
        run_fault(run, ended == END_RECALLED ? FAULT_RECALLED : FAULT_ERASED, "%s has f%u", name, number);
    if (copies > 0 && file->doubled) strays_check(run, slot, file, copies);
    if (copies > 0) return;
    if (!ended && !doubt) run_fault(run, FAULT_LACKS, "%s lacks f%u", name, number);
    const unsigned parts = parts_stored(run, slot, file);
    if (parts)
        run_fault(run, ended ? FAULT_RESIDUE : FAULT_APART, "%s has part %u of f%u without it", name, first_of(parts), number);
    if (ended && world_holds(run->world, run->places[slot].node, file->hash))
        run_fault(run, FAULT_RESIDUE, "%s has f%u in a page", name, number);
}

void files_check(struct run *run) {
    for (struct filed *file = run->files; file < run->files + FILES; file++)
        for (unsigned slot = 0; slot < SLOTS && file->parts; slot++) {
            if (!HAS(run->model.living, slot)) continue;
            node_compare(run, slot, file);
            status_check(run, slot, file, true);
        }
}
