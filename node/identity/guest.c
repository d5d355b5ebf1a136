#include "node/identity/guest.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#define OTHERS_BYTES_MAX (64u * 1024 * 1024)

void guest_free(struct guest *guest) {
    for (uint32_t i = 0; i < guest->other_count; i++) card_file_free(&guest->others[i].file);
    free(guest->others);
    card_file_free(&guest->own);
    card_file_free(&guest->host);
    *guest = (struct guest){0};
}

static enum err card_take(struct card_file *out, struct bytes card) {
    *out = (struct card_file){0};
    buf_put(&out->binary, card);
    const enum err err = buf_result(&out->binary);
    return err == OK ? card_read(&out->card, bytes_of_buf(&out->binary)) : err;
}

static bool same_agency(const struct card_file *a, const struct card_file *b) {
    return memcmp(a->card.agency.id, b->card.agency.id, AGENCY_ID_BYTES) == 0;
}

enum err guest_host_take(struct guest *guest, const struct invitation_message *message) {
    struct card_file file;
    if (message->kind != INVITATION_CARD) return ERR_FORMAT;
    enum err err = card_take(&file, message->card);
    if (err == OK && guest->host.binary.size == 0) {
        guest->host = file;
        guest->offered = message->more;
        return OK;
    }
    /* The first card is the one that a person reviews, so it stays. */
    if (err == OK && !same_agency(&file, &guest->host)) err = ERR_KEY;
    card_file_free(&file);
    return err;
}

enum err guest_host_admit(struct guest *guest, const char *wanted, struct trust_admission *out) {
    *out = (struct trust_admission){
        .dir = guest->dir, .name = guest->name, .file = &guest->host, .own_id = guest->own.card.agency.id, .chosen = true};
    const enum err err = trust_name_for(guest->dir, &guest->host.card.agency, wanted, guest->name);
    return err == OK ? trust_admit(out) : err;
}

enum err guest_other_admit(const struct guest *guest, struct guest_other *other, struct trust_admission *out) {
    *out =
        (struct trust_admission){.dir = guest->dir, .name = other->name, .file = &other->file, .own_id = guest->own.card.agency.id};
    snprintf(out->origin.introducers, sizeof out->origin.introducers, "%s", guest->name);
    char own_name[TRUST_NAME_BYTES_MAX + 1];
    trust_name_derive(own_name, other->file.card.agency.name);
    enum err err = trust_name_for(guest->dir, &other->file.card.agency, "", other->name);
    if (err == OK) err = trust_admit(out);
    if (err != OK || out->change != TRUST_NEW || !trust_name_known(guest->dir, own_name)) return err;
    snprintf(out->problem, sizeof out->problem,
             "another agency is trusted as %s, so an introduction does not add its namesake: see `comity trust accept`", own_name);
    return ERR_REVOKED;
}

enum err guest_other_take(struct guest *guest, const struct invitation_message *message, struct trust_admission *out) {
    if (message->kind != INVITATION_INTRODUCED || message->more != guest->heard || guest->heard == guest->offered)
        return ERR_FORMAT;
    if (guest->other_bytes + message->card.size > OTHERS_BYTES_MAX) return ERR_TOO_BIG;
    if (!guest->others) guest->others = calloc(guest->offered, sizeof *guest->others);
    if (!guest->others) return ERR_MEMORY;
    struct guest_other *other = &guest->others[guest->other_count];
    guest->heard++;
    const bool unknown = card_take(&other->file, message->card) == OK && !same_agency(&other->file, &guest->own) &&
                         trust_name_of(guest->dir, other->file.card.agency.id, other->name) == ERR_NOT_FOUND;
    const enum err admitted = unknown ? guest_other_admit(guest, other, out) : OK;
    const bool needs_person = admitted == ERR_REVOKED || admitted == ERR_UNCONFIRMED;
    if (unknown && !needs_person) {
        guest->other_count++;
        guest->other_bytes += message->card.size;
    } else {
        card_file_free(&other->file);
    }
    return needs_person ? ERR_REVOKED : OK;
}
