/* gmime: the functions of GMime and GLib that mail.c calls. The library is loaded by the process that reads a mail, and by no
   other: it brings a dozen more, which would slow every command's start and lie in every process of a node. */
#ifndef NODE_GMIME_H
#define NODE_GMIME_H

#include "node/base/library.h"

#include <gmime/gmime.h>

/* clang-format off */
#define GMIME_FUNCTIONS(X) \
    X(g_free) X(g_object_unref) X(g_type_check_instance_is_a) X(g_mime_init) X(g_mime_stream_mem_new) \
    X(g_mime_stream_mem_new_with_buffer) X(g_mime_stream_mem_get_byte_array) X(g_mime_parser_new_with_stream) \
    X(g_mime_parser_set_format) X(g_mime_parser_eos) X(g_mime_parser_construct_message) X(g_mime_message_get_mime_part) \
    X(g_mime_message_get_addresses) X(internet_address_list_length) X(internet_address_list_get_address) \
    X(internet_address_mailbox_get_type) X(internet_address_mailbox_get_addr) X(internet_address_group_get_members) \
    X(g_mime_object_get_header_list) X(g_mime_header_list_get_count) X(g_mime_header_list_get_header_at) \
    X(g_mime_object_get_header) \
    X(g_mime_header_get_name) X(g_mime_header_get_value) X(g_mime_object_get_content_type) \
    X(g_mime_object_get_content_type_parameter) X(g_mime_object_get_content_id) X(g_mime_content_type_is_type) \
    X(g_mime_multipart_get_type) X(g_mime_multipart_get_count) X(g_mime_multipart_get_part) X(g_mime_multipart_get_prologue) \
    X(g_mime_message_part_get_type) X(g_mime_message_part_get_message) X(g_mime_part_get_type) X(g_mime_part_get_content) \
    X(g_mime_part_get_filename) X(g_mime_part_is_attachment) X(g_mime_data_wrapper_write_to_stream) \
    X(g_mime_text_part_get_type) X(g_utf8_make_valid) X(g_mime_multipart_get_epilogue)
/* clang-format on */

struct gmime {
    GMIME_FUNCTIONS(LIBRARY_MEMBER)
};

/* Loads and starts the library at the first call. Null: it is not installed. Not for several threads. */
const struct gmime *gmime_load(void);

#endif
