#define _GNU_SOURCE /* memmem */
#include "node/client/publish_send.h"

#include "node/base/fields.h"
#include "node/base/log.h"
#include "node/client/first_pass.h"
#include "node/client/freed.h"
#include "node/client/publish_events.h"
#include "node/control/readers/item_remarks.h"
#include "node/control/requests_publications.h"
#include "node/control/readers/audience_rows.h"
#include "node/formats/values/own_list.h"
#include "node/formats/json/document.h"
#include "node/formats/markings/answers.h"
#include "node/formats/markings/answers_file.h"
#include "node/formats/stix/references.h"
#include "node/formats/stix/web_facts.h"
#include "node/formats/text/advice.h"
#include "node/formats/values/observable.h"

#include <errno.h>
#include <inttypes.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/param.h>

#define CHUNK_BYTES  (256 * 1024)
#define SHOWN_BYTES  100 /* of a marking, and of its source */
#define EXAMPLES_MAX 3
#define DRAFTS                                                                                                                     \
    ADVISED("attributes of events that are not published in MISP; what such a draft takes back applies", ". --drafts sends them")

void publish_send_free(struct publish_send *send) {
    publish_batches_free(&send->batches);
    publish_files_free(&send->files);
    derived_free(&send->derived);
    survey_free(&send->survey);
    cover_free(&send->cover);
    stixcheck_free(send->check);
    web_facts_free(send->facts);
    buf_free(&send->audience);
    buf_free(&send->early);
    buf_free(&send->references);
    buf_free(&send->answers);
    buf_free(&send->events.gone);
}

/* --- verdicts --- */

static void tell(struct publish_send *send, struct publish_verdict verdict) {
    /* A value can be guessed from its id, so a report names only what its readers get. */
    if (verdict.state > PUBLISH_KNOWN) cover_drop(&send->cover, verdict.id);
    send->door->told(send, &verdict);
}

static void refusal_tell(struct publish_send *send, const struct intake_place *place, const struct item *item, const char *rule,
                         const char *reason) {
    tell(send, (struct publish_verdict){PUBLISH_REFUSED, place, item->id, bytes_of_text(rule), bytes_of_text(reason), false, item});
}

static enum publish_state state_of(const struct told_item *told) {
    if (told->err != ERR_EXISTS) return told->err == OK ? PUBLISH_GOES : PUBLISH_REFUSED;
    if (bytes_equal_text(told->rule, CONTROL_RULE_RECALLED)) return PUBLISH_RECALLED;
    if (bytes_equal_text(told->rule, CONTROL_RULE_REPLACED)) return PUBLISH_REPLACED;
    return bytes_equal_text(told->rule, CONTROL_RULE_DRAFT) ? PUBLISH_LEFT_OUT : PUBLISH_KNOWN;
}

static void early_keep(struct buf *early, const struct items_row *row, const struct intake_place *place) {
    buf_put_raw(early, place, sizeof *place);
    buf_put_u32(early, (uint32_t)row->encoded.size);
    buf_put(early, row->encoded);
    buf_put_u32(early, (uint32_t)row->answers.size);
    buf_put(early, row->answers);
}

static void raised_note(struct publish_send *send, const struct item *item, enum tlp tlp) {
    SCOPED struct buf name = {0};
    const size_t size = strlen(send->raised_examples);
    if (send->raised++ >= EXAMPLES_MAX) return;
    if (item->observable_count == 1)
        observable_text(&name, item->observables[0]);
    else
        buf_put(&name, item->id);
    char shown[SHOWN_BYTES + 1];
    log_escape(shown, sizeof shown, bytes_of_buf(&name));
    snprintf(send->raised_examples + size, sizeof send->raised_examples - size, "%s%s as %s", size > 0 ? ", " : "", shown,
             tlp_name(tlp));
}

/* False: it is a verdict. */
static bool remark_take(struct publish_send *send, const struct told_item *told, const struct item *item,
                        const struct intake_place *place) {
    const bool kept = bytes_equal_text(told->rule, CONTROL_REMARK_KEPT);
    enum tlp tlp;
    if (bytes_equal_text(told->rule, CONTROL_REMARK_STALE)) {
        send->stale++;
    } else if ((kept || bytes_equal_text(told->rule, CONTROL_REMARK_LABEL)) && tlp_parse(&tlp, told->reason)) {
        if (kept) raised_note(send, item, tlp);
        send->labels[item->tlp]--;
        send->labels[tlp]++;
    } else if (bytes_equal_text(told->rule, CONTROL_REMARK_CORRECTED)) {
        if (send->door->corrected) send->door->corrected(send, place, item, told->reason);
    } else {
        return false;
    }
    return true;
}

/* The reason has a line for each value that the sender's own source frees. */
static void freed_tell(struct publish_send *send, const struct intake_place *place, struct bytes lines) {
    char text[2 * INTAKE_REASON_BYTES];
    if (!send->door->freed) freed_note(lines);
    while (lines.size > 0 && send->door->freed) {
        const struct bytes value = fields_split(&lines, '\n');
        snprintf(text, sizeof text, FREED_WORDS "%.*s", (int)value.size, (const char *)value.data);
        send->door->freed(send, place, text);
    }
}

/* Is it an indicator that nobody blocks, because its text has detection off? Tables and MISP events make observations of these. */
static bool undetected(struct publish_send *send, const struct item *item, const struct intake_place *place) {
    const struct bytes text = item->text;
    struct web_facts facts;
    if (place->generated || place->converted || !bytes_equal_text(item->type, "indicator")) return false;
    if (!memmem(text.data, text.size, "detection\"", 10) && !memmem(text.data, text.size, "to_ids", 6)) return false;
    if (!send->facts) send->facts = web_facts_new();
    return send->facts && web_facts_read(send->facts, item, &facts) == OK && facts.blockable.answer == BLOCKABLE_TOLD;
}

static void on_told(void *context, const struct told_item *told, const struct items_row *row, const struct intake_place *place) {
    struct publish_send *send = context;
    struct publish_verdict verdict = {.state = state_of(told), .place = place, .rule = told->rule, .reason = told->reason};
    struct item item;
    if (item_decode(&item, row->encoded) == OK) {
        if (remark_take(send, told, &item, place)) return;
        verdict.id = item.id;
        verdict.item = &item;
        send->labels[item.tlp] -= told->err != OK;
        send->undetected -= told->err != OK && undetected(send, &item, place);
    }
    if (bytes_equal_text(told->rule, CONTROL_RULE_EARLY)) {
        early_keep(&send->early, row, place);
        return;
    }
    if (bytes_equal_text(told->rule, DERIVED_OWN_SOURCE)) {
        freed_tell(send, place, told->reason);
        verdict.reason = bytes_of_text("it goes by your own source");
    }
    if (verdict.state == PUBLISH_LEFT_OUT) left_out_add(&send->account.left, DRAFTS, 1);
    send->recalled += verdict.state == PUBLISH_RECALLED;
    const char *sound = verdict.state == PUBLISH_REFUSED ? account_reason_of(told->rule) : NULL;
    verdict.sound = sound != NULL;
    if (!account_refusal(&send->account, sound, send->edition)) {
        verdict.state = PUBLISH_LEFT_OUT;
        send->uncounted++;
    }
    tell(send, verdict);
}

/* --- objects --- */

/* Does the input itself speak against it? Otherwise send->references has what it refers to. */
static bool refused_here(struct publish_send *send, const struct item *item, const struct intake_place *place) {
    char reason[DERIVED_REASON_BYTES];
    buf_clear(&send->references);
    const char *rule = derived_refuses(&send->derived, item, place, &send->references, reason);
    if (!rule && place->from.size > 0) {
        pack_write_array(&send->references, 1);
        (void)reference_write(&send->references, &(struct reference){place->from, false});
    }
    if (!rule) return false;
    send->refused_here++;
    refusal_tell(send, place, item, rule, reason);
    return true;
}

static enum err item_add(struct publish_send *send, const struct item *item, const struct intake_place *place,
                         struct bytes answers) {
    if (refused_here(send, item, place)) return OK;
    const unsigned flags = (send->derived.put_off ? CONTROL_ITEM_EARLY : 0) | (send->further ? CONTROL_ITEM_FIRST : 0) |
                           (place->generated ? CONTROL_ITEM_GENERATED : 0) | (place->converted ? CONTROL_ITEM_CONVERTED : 0) |
                           (send->door->again && send->door->again(send, item->id) ? CONTROL_ITEM_AGAIN : 0);
    enum err err = buf_result(&send->references);
    if (err == OK) err = publish_batches_add(&send->batches, flags, item, place, bytes_of_buf(&send->references), answers);
    if (err == OK) send->further = false;
    if (err == OK) send->labels[item->tlp]++;
    if (err == OK) send->undetected += undetected(send, item, place);
    if (err == OK || err == ERR_CLOSED || err == ERR_MEMORY) return err;
    send->unread++;
    refusal_tell(send, place, item, "", items_body_why(err));
    return OK;
}

/* Reads the whole input, if that was put off, and sends the items again that the engine could not judge without it. */
static bool early_send(struct publish_send *send) {
    struct buf early = send->early;
    struct cursor rows = cursor_of(bytes_of_buf(&early));
    struct intake_place place;
    struct item item;
    enum err err = buf_result(&early);
    send->early = (struct buf){0};
    if (send->derived.put_off) (void)first_pass_whole(&send->derived, send->input);
    while (err == OK && rows.left > 0) {
        memcpy(&place, cursor_take(&rows, sizeof place).data, sizeof place);
        err = item_decode(&item, cursor_take(&rows, cursor_u32(&rows)));
        if (err == OK) err = item_add(send, &item, &place, cursor_take(&rows, cursor_u32(&rows)));
    }
    buf_free(&early);
    if (err != OK && !publish_send_failed(send)) send->batches.end = (struct link_end){.err = err};
    return err == OK;
}

static bool early_waits(const struct publish_send *send) { return send->early.size > 0 || send->early.failed; }

bool publish_send_drain(struct publish_send *send) {
    while (publish_batches_drain(&send->batches) && early_waits(send)) (void)early_send(send);
    return !publish_send_failed(send);
}

/* Invalid STIX goes unchanged and is counted, unless the door is strict. What was made here, or is stored, is not checked. */
static bool valid_enough(struct publish_send *send, const struct item *item, const struct intake_place *place) {
    char reason[STIXCHECK_REASON_BYTES];
    if (place->generated || place->converted || place->line == 0) return true;
    if (!send->check) send->check = stixcheck_new();
    if (!send->check || stixcheck_valid(send->check, item, place->shape, reason)) return true;
    if (send->strict) {
        send->unread++;
        refusal_tell(send, place, item, "stix.invalid", reason);
    } else if (send->invalid++ == 0) {
        snprintf(send->invalid_example, sizeof send->invalid_example, "%.*s (%s)", (int)item->id.size, (const char *)item->id.data,
                 reason);
    }
    return !send->strict;
}

void publish_send_item_refuse(struct publish_send *send, const struct item *item, const struct intake_place *place,
                              const char *rule, const char *reason) {
    send->refused_here++;
    refusal_tell(send, place, item, rule, reason);
}

enum err publish_send_item(struct publish_send *send, const struct item *item, const struct intake_place *place,
                           struct bytes answers) {
    const uint64_t valid_for_ms = send->options.valid_for_ms;
    if (send->covers) cover_add(&send->cover, item);
    if (send->unsent) return OK;
    if (send->answers.failed) return ERR_MEMORY;
    if (!publish_events_draft(send) || (early_waits(send) && !early_send(send))) return ERR_CLOSED;
    /* A value of a list has its end from the start. The text of any other indicator stays as its author wrote it. */
    if (valid_for_ms == 0 || item->valid_until_ms != 0 || item->revoked || !bytes_equal_text(item->type, "indicator"))
        return item_add(send, item, place, answers);
    struct item ending = *item;
    ending.valid_until_ms = send->options.now_ms + valid_for_ms;
    return item_add(send, &ending, place, answers);
}

static enum err item_take(struct publish_send *send, const struct item *item, const struct intake_place *place) {
    bool taken;
    if (!valid_enough(send, item, place)) return OK;
    const enum err err = publish_files_offer(send, item, place, &taken);
    return err != OK || taken ? err : publish_send_item(send, item, place, bytes_of_buf(&send->answers));
}

/* --- what the readers of formats say --- */

static enum err on_accept(void *context, const struct item *item, const struct intake_place *place) {
    struct publish_send *send = context;
    struct intake_place here = *place;
    const enum publish_choice choice = send->door->offer ? send->door->offer(send, item, &here) : PUBLISH_TAKE;
    const enum err err = choice == PUBLISH_TAKE ? item_take(send, item, &here) : choice == PUBLISH_STOP ? ERR_CLOSED : OK;
    buf_clear(&send->answers);
    return err;
}

static void entry_refuse(struct publish_send *send, const struct intake_place *place, struct bytes id, const char *rule,
                         const char *reason) {
    struct intake_place here = *place;
    if (send->door->heeds && !send->door->heeds(send, &here)) return;
    if (!account_refusal(&send->account, place->sound, send->edition)) return;
    send->unread++;
    send->door->told(send, &(struct publish_verdict){PUBLISH_REFUSED, &here, id, bytes_of_text(rule), bytes_of_text(reason),
                                                     place->sound != NULL, NULL});
}

void publish_send_refuse(struct publish_send *send, const struct intake_place *place, const char *reason) {
    entry_refuse(send, place, bytes_of(NULL, 0), "", reason);
}

static void on_refuse(void *context, const struct intake_place *place, const char *id, const char *reason) {
    entry_refuse(context, place, id ? bytes_of_text(id) : bytes_of(NULL, 0), "", reason);
}

static void on_unsure(void *context, const struct intake_place *place, struct bytes id, const struct intake_unsure *unsure,
                      size_t count) {
    struct publish_send *send = context;
    char reason[2 * INTAKE_REASON_BYTES];
    buf_clear(&send->answers);
    if (send->door->unsure) {
        send->unread++;
        send->door->unsure(send, place, id, unsure, count);
        return;
    }
    snprintf(reason, sizeof reason,
             "the marking \"%.*s\" is not understood: the node's operator can say in " ANSWERS_FILE
             " what it means when it comes from \"%.*s\"",
             (int)MIN(unsure->name.size, SHOWN_BYTES), (const char *)unsure->name.data, (int)MIN(unsure->source.size, SHOWN_BYTES),
             unsure->source.size > 0 ? (const char *)unsure->source.data : "");
    entry_refuse(send, place, id, PUBLISH_RULE_MARKING, reason);
}

static void on_answered(void *context, const struct answer *answer, struct bytes source) {
    struct publish_send *send = context;
    buf_put_format(&send->answers, "%s%.*s = %.*s", send->answers.size > 0 ? "\n" : "", (int)answer->name.size,
                   (const char *)answer->name.data, (int)answer->meaning.size, (const char *)answer->meaning.data);
    if (send->door->answered) send->door->answered(send, answer, source);
}

static void on_leave_out(void *context, const struct intake_place *place, const char *reason, uint64_t count) {
    (void)place;
    left_out_add(&((struct publish_send *)context)->account.left, reason, count);
}

static bool on_containers(void *context) { return derived_containers(&((const struct publish_send *)context)->derived); }

/* --- the steps --- */

static enum err audience_take(void *out, const struct frame *frame) {
    buf_put(out, frame->body);
    return frame->type == FRAME_ANSWER_AUDIENCE ? buf_result(out) : ERR_FORMAT;
}

static bool verb_ask(struct publish_send *send, const char *verb, link_part *part, void *context) {
    const struct link_question question = {ASK(PUBLICATION, ask_verb, asked_text(verb)), .part = part, .context = context};
    return publish_batches_ask(&send->batches, &question, NULL, 0);
}

/* As the engine has decided (node/engine/sharing/publish/listing.h): a partner that is pinned as `self` is among the recipients. */
static bool is_for_self(const struct publish_send *send, const struct ask_publish *ask) {
    struct pack_reader names = pack_reader_of(ask->recipients.values);
    struct audience_rows rows = audience_rows_of(bytes_of_buf(&send->audience));
    struct audience_row row;
    bool own = ask->recipients.count == 1 && bytes_equal_text(pack_read_str(&names), LIST_SELF);
    while (own && audience_rows_next(&rows, &row)) own = !bytes_equal_text(row.name, LIST_SELF);
    return own;
}

bool publish_send_open(struct publish_send *send, const struct ask_publish *ask) {
    struct intake_options *options = &send->options;
    const struct link_question question = {.type = send->dry ? FRAME_ASK_LINT : FRAME_ASK_PUBLISH,
                                           .schema = ask_publish_schema(),
                                           .record = ask,
                                           .part = audience_take,
                                           .context = &send->audience};
    send->batches = (struct publish_batches){.link = send->link, .told = on_told, .context = send};
    send->covers |= send->words.title.size > 0;
    options->context = send;
    options->accept = on_accept;
    options->refuse = on_refuse;
    options->unsure = options->answers ? on_unsure : NULL;
    options->answered = on_answered;
    options->leave_out = on_leave_out;
    options->containers = on_containers;
    publish_events_open(send);
    if (!publish_batches_ask(&send->batches, &question, NULL, 0)) return false;
    send->stays = is_for_self(send, ask);
    if (send->stays && ask->list.size == 0) options->list = own_list(options->agency_id);
    return !publish_send_whole(send) || verb_ask(send, "whole", NULL, NULL);
}

enum err publish_send_look(struct publish_send *send, struct intake_input input, uint64_t size) {
    send->input = input;
    /* A whole may have further objects, when its input is closed. */
    const enum err err =
        first_pass(&send->derived, send->stream ? NULL : &send->survey, &send->options, input, size, !publish_send_whole(send));
    send->cut |= err != OK;
    send->further = send->begun;
    send->begun = true;
    return err;
}

enum err publish_send_read(struct publish_send *send) {
    uint8_t *chunk = malloc(CHUNK_BYTES);
    struct intake *intake = intake_new(&send->options);
    enum err err = chunk && intake ? OK : ERR_MEMORY;
    int error = 0;
    if (intake) intake_continue(intake, send->section);
    for (uint64_t at = 0; err == OK;) {
        const ssize_t got = send->input.read_at(send->input.context, at, chunk, CHUNK_BYTES);
        error = errno;
        err = got < 0 ? ERR_IO : got > 0 ? intake_feed(intake, bytes_of(chunk, (size_t)got)) : intake_finish(intake);
        if (got <= 0) break;
        for (ssize_t i = 0; !send->worded && i < got; i++) send->worded = chunk[i] > ' ';
        at += (uint64_t)got;
        if (send->door->progress) send->door->progress(send, (size_t)got);
    }
    if (err == OK) err = publish_files_end(send);
    if (intake) send->format = intake_format(intake);
    intake_free(intake);
    free(chunk);
    send->cut |= err != OK;
    send->events.draft = CONTROL_DRAFT_NONE;
    /* The engine's answers may still make a second pass over the input necessary. */
    if (send->derived.put_off) (void)publish_send_drain(send);
    errno = error;
    return err == ERR_IO || err == ERR_MEMORY ? err : OK;
}

bool publish_send_sound(struct publish_send *send) {
    return publish_send_drain(send) && !send->cut &&
           send->batches.counts.refused + send->refused_here + send->unread + send->recalled == 0;
}

static enum err id_take(void *out, const struct frame *frame) {
    const struct bytes id = document_string(frame->body, "id");
    snprintf(out, PUBLISH_ID_BYTES, "%.*s", (int)MIN(id.size, PUBLISH_ID_BYTES - 1), (const char *)id.data);
    return OK;
}

/* The report comes last, so that it names only what the node has taken. */
static void whole_end(struct publish_send *send) {
    if (publish_send_sound(send) && send->words.title.size > 0) {
        send->covers = false;
        struct cover parts = send->cover; /* a refusal of the report drops nothing from it */
        send->cover = (struct cover){0};
        const enum err err = cover_deliver(&parts, &send->options, &send->words);
        send->cover = parts;
        if (err != OK && err != ERR_CLOSED) send->batches.end = (struct link_end){.err = err};
        send->cut |= err != OK;
    }
    send->torn = !publish_send_sound(send);
    if (send->torn) (void)verb_ask(send, "torn", NULL, NULL);
}

bool publish_send_end(struct publish_send *send) {
    send->cut |= !send->cut && publish_files_end(send) != OK;
    if (publish_send_whole(send)) whole_end(send);
    send->committed = publish_send_drain(send) && publish_batches_commit(&send->batches);
    send->counts = send->batches.counts;
    send->counts.refused += send->refused_here - MIN(send->uncounted, send->counts.refused);
    if (!send->committed || send->torn) return send->committed;
    /* All is on disk by now, so the publication succeeds also if its id cannot be had. */
    if (send->named && !send->dry && !verb_ask(send, "last", id_take, send->id)) send->batches.end = (struct link_end){0};
    return publish_events_settle(send);
}

bool publish_send_rehearsal(struct publish_send *send, struct buf *documents) {
    const struct link_question question = {
        ASK(PUBLICATION, ask_verb_number, asked_text("rehearsal"), send->refused_here + send->unread), .part = link_document,
        .context = documents};
    return publish_batches_ask(&send->batches, &question, NULL, 0);
}

/* --- remarks --- */

const char *publish_send_idle(const struct publish_send *send) {
    const struct publish_losses *losses = &send->losses;
    if (!send->committed || send->unsent || send->stream) return NULL;
    if (send->counts.accepted + send->counts.known + losses->withdrawn + losses->events_gone + losses->twins > 0) return NULL;
    if (losses->internal > 0 && losses->internal >= losses->drafts)
        return ADVISED("its events are for their own organisation or for a sharing group (distribution 0 or 4)",
                       ". If you may pass them on, keep them with --to self: `comity share EVENT-UUID --to NAME` then says how to "
                       "release them");
    if (losses->drafts > 0)
        return ADVISED("its events say \"published\": false, as vendors' files often do", ". --drafts sends them");
    /* An older state of an event, and one that only takes back, have nothing left to do. An edition has its own rules. */
    if (losses->outdated > 0 || send->events.took_back || send->edition || send->counts.refused + send->unread > 0) return NULL;
    if (send->account.left.count > 0) return "all of its entries are left out";
    /* A heading, a comment or an empty bundle says that there is no news. A program that has failed writes nothing at all. */
    return send->begun && !send->worded ? "it is empty, so there is nothing to publish" : NULL;
}

void publish_send_remarks(const struct publish_send *send, publish_remark *remark, void *context) {
    const struct publish_losses *losses = &send->losses;
    char text[sizeof send->invalid_example + sizeof send->raised_examples + 256];
    if (send->stale > 0 && !send->torn) {
        snprintf(text, sizeof text,
                 "%" PRIu64 " %s too old to be blocked (stale_after). Searches find %s, and a recent sighting makes %s block.",
                 send->stale, send->stale == 1 ? "indicator is" : "indicators are", send->stale == 1 ? "it" : "them",
                 send->stale == 1 ? "it" : "them");
        remark(context, text);
    }
    if (send->undetected > 0 && !send->torn) {
        snprintf(text, sizeof text,
                 "%" PRIu64 " %s detection off (x_opencti_detection or to_ids), and will not be blocked. Switch it on at the "
                 "source for what is to be blocked.",
                 send->undetected, send->undetected == 1 ? "indicator has" : "indicators have");
        remark(context, text);
    }
    if (send->raised > 0) {
        snprintf(text, sizeof text,
                 "%" PRIu64
                 " %s kept under the stricter label that this node already holds for the value: %s%s. If you have it from "
                 "a source of your own, name that%s; for TLP:RED, name the value too.",
                 send->raised, send->raised == 1 ? "object is" : "objects are", send->raised_examples,
                 send->raised > EXAMPLES_MAX ? ", and others" : "", FOR_SHELL(" with --own-source TEXT", ""));
        remark(context, text);
    }
    if (losses->parts > 0) {
        snprintf(text, sizeof text,
                 "%" PRIu64 " attributes that were published of these events are not in this file, and stay: the events' times did "
                 "not change, so it may be a part of them.%s",
                 losses->parts, FOR_SHELL(" --recall-missing recalls them.", ""));
        remark(context, text);
    }
    if (losses->twins > 0) {
        snprintf(text, sizeof text,
                 "%" PRIu64 " parts that you had shared are recalled from partners: their events have dropped, changed or "
                 "restricted them. Share the events again to send what may go now.",
                 losses->twins);
        remark(context, text);
    }
    if (losses->barred > 0) {
        snprintf(text, sizeof text,
                 "%" PRIu64 " attributes that these events have lost are not recalled: they went to an agency that is not among "
                 "this token's recipients.",
                 losses->barred);
        remark(context, text);
    }
    if (send->files.opaque + send->files.unread > 0) {
        snprintf(text, sizeof text, "Of %" PRIu64 " files in it, not all could be read: only names and plain strings were checked.",
                 send->files.opaque + send->files.unread);
        remark(context, text);
    }
    if (send->invalid > 0) {
        snprintf(text, sizeof text, "%" PRIu64 " objects are not valid STIX and are published unchanged, such as %s.%s",
                 send->invalid, send->invalid_example, FOR_SHELL(" --strict refuses them.", ""));
        remark(context, text);
    }
}
