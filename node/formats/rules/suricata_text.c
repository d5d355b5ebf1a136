#include "node/formats/rules/suricata_text.h"

#define PCRE2_CODE_UNIT_WIDTH 8
#include <arpa/inet.h>
#include <ctype.h>
#include <pcre2.h>
#include <stdckdint.h>
#include <stdlib.h>
#include <string.h>

#define LINE_BYTES_MAX 8180 /* Suricata's is 8,192, and the sid may grow */

static const char ACTIONS[] = "alert drop reject rejectsrc rejectdst rejectboth pass config";
/* Those of modbus, dnp3 and enip are off in Suricata's own configuration. */
static const char PROTOCOLS[] =
    "ip ip4 ip6 ipv4 ipv6 tcp tcp-pkt tcp-stream udp icmp icmpv4 icmpv6 sctp pkthdr http http1 http2 ftp ftp-data smtp "
    "tls ssh imap smb dcerpc dns nfs ntp tftp ike krb5 quic dhcp snmp sip rfb mqtt telnet rdp bittorrent-dht";
static const char ADDRESS_VARIABLES[] =
    "HOME_NET EXTERNAL_NET HTTP_SERVERS SMTP_SERVERS SQL_SERVERS DNS_SERVERS TELNET_SERVERS AIM_SERVERS "
    "DC_SERVERS DNP3_SERVER DNP3_CLIENT MODBUS_CLIENT MODBUS_SERVER ENIP_CLIENT ENIP_SERVER";
static const char PORT_VARIABLES[] =
    "HTTP_PORTS SHELLCODE_PORTS ORACLE_PORTS SSH_PORTS DNP3_PORTS MODBUS_PORTS FILE_DATA_PORTS FTP_PORTS "
    "GENEVE_PORTS VXLAN_PORTS TEREDO_PORTS";
static const char FLOWS[] =
    "to_server to_client from_server from_client established not_established stateless only_stream no_stream only_frag no_frag";

static const char SCRIPTS[] = "lua luajit luaxform";
static const char FILES[] = "dataset datarep iprep filestore tls_store tls.store filemd5 filesha1 filesha256";
static const char DIVERSIONS[] = "bypass config nfq_set_mark replace";
/* `suricata --list-keywords` of 7.0, and its older spellings, without the three lists above. A keyword of a later version stays
   out until somebody has looked at what it does. */
static const char KEYWORDS[] =
    "ack alert app-layer-event app-layer-protocol asn1 base64_data base64_decode bsize byte_extract byte_jump byte_math "
    "byte_test cip_service classtype compress_whitespace content dce_iface dce_opnum dce_stub_data dcerpc.iface dcerpc.opnum "
    "dcerpc.stub_data decode-event depth detection_filter dhcp.leasetime dhcp.rebinding_time dhcp.renewal_time distance "
    "dnp3.data dnp3_data dnp3_func dnp3_ind dnp3_obj dns.opcode dns.query dns_query dotprefix dsize endswith engine-event "
    "enip_command fast_pattern file.data file.magic file.name file_data fileext filemagic filename filesize flags flow flow.age "
    "flowbits flowint flowvar fragbits fragoffset frame ftpbounce ftpdata_command geoip gid header_lowercase hostbits "
    "http.accept http.accept_enc http.accept_lang http.connection http.content_len http.content_type http.cookie http.header "
    "http.header.raw http.header_names http.host http.host.raw http.location http.method http.protocol http.referer "
    "http.request_body http.request_header http.request_line http.response_body http.response_header http.response_line "
    "http.server http.start http.stat_code http.stat_msg http.uri http.uri.raw http.user_agent http2.errorcode http2.frametype "
    "http2.header_name http2.priority http2.settings http2.size_update http2.window http_accept http_accept_enc "
    "http_accept_lang http_client_body http_connection http_content_len http_content_type http_cookie http_header "
    "http_header_names http_host http_method http_protocol http_raw_header http_raw_host http_raw_uri http_referer "
    "http_request_line http_response_line http_server_body http_start http_stat_code http_stat_msg http_uri http_user_agent "
    "icmp_id icmp_seq icmpv4-csum icmpv4.hdr icmpv6-csum icmpv6.hdr icmpv6.mtu icode id ike.chosen_sa_attribute ike.exchtype "
    "ike.init_spi ike.key_exchange_payload ike.key_exchange_payload_length ike.nonce_payload ike.nonce_payload_length "
    "ike.resp_spi ike.vendor ip.dst ip.src ip_proto ipopts ipv4-csum ipv4.hdr ipv6.hdr isdataat itype ja3.hash ja3.string "
    "ja3_hash ja3_string ja3s.hash ja3s.string ja4.hash krb5.cname krb5.sname krb5.ticket_encryption krb5_cname krb5_err_code "
    "krb5_msg_type krb5_sname l3_proto metadata modbus mqtt.connack.session_present mqtt.connect.clientid mqtt.connect.flags "
    "mqtt.connect.password mqtt.connect.username mqtt.connect.willmessage mqtt.connect.willtopic mqtt.flags "
    "mqtt.protocol_version mqtt.publish.message mqtt.publish.topic mqtt.qos mqtt.reason_code mqtt.subscribe.topic mqtt.type "
    "mqtt.unsubscribe.topic msg nfs.version nfs_procedure noalert nocase offset pcre pcrexform pkt_data pktvar prefilter "
    "priority quic.cyu.hash quic.cyu.string quic.sni quic.ua quic.version rawbytes reference requires rev rfb.name "
    "rfb.secresult rfb.sectype rpc sameip seq sid sip.method sip.protocol sip.request_line sip.response_line sip.stat_code "
    "sip.stat_msg sip.uri smb.named_pipe smb.ntlmssp_domain smb.ntlmssp_user smb.share smb_named_pipe smb_share snmp.community "
    "snmp.pdu_type snmp.usm snmp.version ssh.hassh ssh.hassh.server ssh.hassh.server.string ssh.hassh.string ssh.proto "
    "ssh.protoversion ssh.software ssh.softwareversion ssh_proto ssh_software ssl_state ssl_version startswith stream-event "
    "stream_size strip_pseudo_headers strip_whitespace tag target tcp.ack tcp.flags tcp.hdr tcp.mss tcp.seq tcp.window "
    "tcpv4-csum tcpv6-csum threshold tls.cert_chain_len tls.cert_fingerprint tls.cert_issuer tls.cert_serial tls.cert_subject "
    "tls.certs tls.fingerprint tls.issuerdn tls.random tls.random_bytes tls.random_time tls.sni tls.subject tls.version "
    "tls_cert_expired tls_cert_fingerprint tls_cert_issuer tls_cert_notafter tls_cert_notbefore tls_cert_serial "
    "tls_cert_subject tls_cert_valid tls_sni to_lowercase to_md5 to_sha1 to_sha256 to_uppercase tos ttl udp.hdr udpv4-csum "
    "udpv6-csum uricontent urilen url_decode window within xbits xor";
static const char WITH_VALUE[] =
    "msg content uricontent pcre sid rev gid flow flowbits classtype reference metadata priority threshold depth offset "
    "distance within dsize bsize urilen isdataat byte_test byte_jump byte_extract";
static const char AFTER_CONTENT[] =
    "depth offset distance within nocase startswith endswith fast_pattern http_uri http_raw_uri http_header "
    "http_raw_header http_method http_cookie http_host http_raw_host http_user_agent http_client_body http_server_body "
    "http_stat_code http_stat_msg";

static struct bytes from(struct bytes text, size_t at) { return bytes_of(text.data + at, text.size - at); }

/* Cuts off what comes before the first of these signs, and the sign. */
static struct bytes piece_take(struct bytes *text, const char *signs) {
    size_t at = 0;
    while (at < text->size && (text->data[at] == 0 || !strchr(signs, text->data[at]))) at++;
    const struct bytes piece = rule_trim(bytes_of(text->data, at));
    *text = from(*text, at + (at < text->size));
    return piece;
}

static bool number_read(uint64_t *out, struct bytes text) {
    uint32_t number = 0;
    for (size_t i = 0; i < text.size; i++)
        if (!isdigit(text.data[i]) || ckd_mul(&number, number, 10) || ckd_add(&number, number, text.data[i] - '0')) return false;
    *out = number;
    return text.size > 0;
}

/* --- the form --- */

void suricata_line(struct buf *out, struct bytes *text, uint64_t *lines) {
    buf_clear(out);
    for (bool more = true; more && text->size > 0; ++*lines) {
        struct bytes line = rule_line(text);
        while (line.size > 0 && isspace(line.data[line.size - 1])) line.size--;
        more = line.size > 0 && line.data[line.size - 1] == '\\';
        buf_put(out, bytes_of(line.data, line.size - more));
    }
}

/* A list in brackets may have blanks. Leaves the options in `line`. */
static bool header_read(struct bytes header[static 7], struct bytes *line) {
    for (size_t i = 0; i < 7; i++) {
        size_t at = 0, depth = 0;
        for (*line = rule_trim(*line); at < line->size && line->data[at] != '(' && (depth > 0 || !isspace(line->data[at])); at++) {
            if (line->data[at] == '[') depth++;
            if (line->data[at] == ']' && depth-- == 0) return false;
        }
        if (at == 0 || depth > 0) return false;
        header[i] = bytes_of(line->data, at);
        *line = from(*line, at);
    }
    *line = rule_trim(*line);
    return rule_word_in(header[0], ACTIONS) && rule_word_in(header[4], "-> <>") && line->size > 0 && line->data[0] == '(';
}

bool suricata_likely(struct bytes head) {
    SCOPED struct buf joined = {0};
    struct bytes header[7];
    uint64_t lines = 0;
    bool found = false;
    while (!found && head.size > 0) {
        suricata_line(&joined, &head, &lines);
        struct bytes line = bytes_of_buf(&joined);
        found = line.size > 0 && header_read(header, &line);
    }
    return found;
}

struct option {
    struct bytes name, value;
};

/* An option ends at a semicolon that follows no backslash, also within quotes. False: none is left, or it has no end. */
static bool option_take(struct option *out, struct bytes *options) {
    size_t at = 0;
    *options = rule_trim(*options);
    while (at < options->size && (options->data[at] != ';' || (at > 0 && options->data[at - 1] == '\\'))) at++;
    if (at == options->size) return false;
    out->value = bytes_of(options->data, at);
    out->name = piece_take(&out->value, ":");
    out->value = rule_trim(out->value);
    *options = from(*options, at + 1);
    return true;
}

/* Takes away the quotes, and a negation before them. False: there are none. */
static bool unquote(struct bytes *text) {
    if (text->size > 0 && text->data[0] == '!') *text = rule_trim(from(*text, 1));
    if (text->size < 2 || text->data[0] != '"' || text->data[text->size - 1] != '"') return false;
    *text = bytes_of(text->data + 1, text->size - 2);
    return true;
}

bool suricata_read(struct suricata_rule *out, struct bytes line, struct rule_fault *fault) {
    struct option option;
    uint64_t sid = 0;
    *out = (struct suricata_rule){.line = line = rule_trim(line)};
    for (size_t i = 0; i < line.size; i++)
        if (line.data[i] < ' ' && line.data[i] != '\t') return rule_broken(fault, "the rule has a control character");
    if (line.size == 0 || !header_read(out->header, &line))
        return rule_broken(fault, "this is no rule: it begins like `alert tcp any any -> any any (`");
    if (line.size < 2 || line.data[line.size - 1] != ')') return rule_broken(fault, "the rule's closing parenthesis is missing");
    line = out->options = bytes_of(line.data + 1, line.size - 2);
    while (option_take(&option, &line)) {
        if (rule_word_in(option.name, "msg metadata")) rule_label_read(&out->label, option.value);
        if (rule_word_in(option.name, "msg") && unquote(&option.value)) out->msg = option.value;
        if (!rule_word_in(option.name, "sid")) continue;
        if (sid != 0 || !number_read(&sid, option.value) || sid == 0) return rule_broken(fault, "the rule needs one sid above 0");
        out->sid_text = option.value;
    }
    out->sid = (uint32_t)sid;
    if (line.size > 0) return rule_broken(fault, "the last option does not end in a semicolon");
    return sid != 0 || rule_broken(fault, "the rule has no sid");
}

void suricata_put(struct buf *out, const struct suricata_rule *rule, uint32_t sid) {
    const size_t at = (size_t)(rule->sid_text.data - rule->line.data);
    buf_put(out, bytes_of(rule->line.data, at));
    buf_put_decimal(out, sid);
    buf_put(out, from(rule->line, at + rule->sid_text.size));
    buf_put_u8(out, '\n');
}

/* --- the header --- */

static bool address_good(struct bytes text) {
    char copy[INET6_ADDRSTRLEN] = "";
    uint8_t address[16];
    uint64_t prefix;
    const bool network = memchr(text.data, '/', text.size) != NULL, six = memchr(text.data, ':', text.size) != NULL;
    const struct bytes first = piece_take(&text, "/-");
    if (first.size >= sizeof copy) return false;
    memcpy(copy, first.data, first.size);
    if (inet_pton(six ? AF_INET6 : AF_INET, copy, address) != 1) return false;
    if (network && number_read(&prefix, text)) return prefix <= (six ? 128 : 32);
    if (text.size == 0 || text.size >= sizeof copy) return !network && text.size == 0;
    copy[text.size] = 0;
    return inet_pton(six ? AF_INET6 : AF_INET, memcpy(copy, text.data, text.size), address) == 1;
}

static bool port_good(struct bytes text) {
    uint64_t low = 0, high = UINT16_MAX;
    const struct bytes first = piece_take(&text, ":");
    if ((first.size > 0 && !number_read(&low, first)) || (text.size > 0 && !number_read(&high, text))) return false;
    return first.size + text.size > 0 && low <= high && high <= UINT16_MAX;
}

static bool side_fits(struct bytes text, bool ports, bool any_setting, struct rule_fault *fault) {
    if (rule_word_in(text, "!any []")) return rule_broken(fault, "%.*s matches nothing", RULE_QUOTE(text));
    while (text.size > 0) {
        const struct bytes piece = piece_take(&text, "[],!");
        if (piece.size == 0 || rule_word_in(piece, "any")) continue;
        if (piece.data[0] != '$' && !(ports ? port_good(piece) : address_good(piece)))
            return rule_broken(fault, "%.*s is no %s", RULE_QUOTE(piece), ports ? "port" : "address");
        if (piece.data[0] == '$' && !any_setting && !rule_word_in(from(piece, 1), ports ? PORT_VARIABLES : ADDRESS_VARIABLES))
            return rule_broken(fault, "the variable %.*s is not one of Suricata's own", RULE_QUOTE(piece));
    }
    return true;
}

/* --- the options --- */

/* The number of bytes that a content matches; 0: it is not well formed. */
static size_t content_size(struct bytes text) {
    size_t size = 0, digits = 0;
    bool hex = false;
    if (!unquote(&text)) return 0;
    for (size_t i = 0; i < text.size; i++) {
        const uint8_t byte = text.data[i];
        if (byte == '|' && digits % 2 != 0) return 0;
        if (byte == '|') {
            hex = !hex;
        } else if (hex) {
            if (!isxdigit(byte) && byte != ' ' && byte != ',') return 0;
            digits += isxdigit(byte) != 0;
        } else {
            if (byte == '"' || (byte == '\\' && (++i == text.size || !strchr("\":;\\", text.data[i])))) return 0;
            size++;
        }
    }
    return hex ? 0 : size + digits / 2;
}

static bool expression_good(struct bytes text) {
    uint32_t flags = 0;
    int code;
    PCRE2_SIZE at;
    if (!unquote(&text) || text.size < 3 || text.data[0] != '/') return false;
    for (; text.data[text.size - 1] != '/'; text.size--) {
        if (!strchr("ismxAEGBRUIPQHDMCSYVWO", text.data[text.size - 1])) return false;
        if (text.data[text.size - 1] == 'x') flags |= PCRE2_EXTENDED;
    }
    pcre2_code *compiled = text.size > 2 ? pcre2_compile(text.data + 1, text.size - 2, flags, &code, &at, NULL) : NULL;
    pcre2_code_free(compiled);
    return compiled != NULL;
}

static bool flow_good(struct bytes text) {
    while (text.size > 0)
        if (!rule_word_in(piece_take(&text, ","), FLOWS)) return false;
    return true;
}

/* `content`: the size of the last one; 0: there was none. */
static bool option_fits(struct option option, size_t *content, struct rule_fault *fault) {
    const struct bytes name = option.name;
    uint64_t number;
    if (rule_word_in(name, SCRIPTS)) return rule_never(fault, "it runs a script");
    if (rule_word_in(name, FILES)) return rule_never(fault, "it reads or writes files of the sensor");
    if (rule_word_in(name, DIVERSIONS)) return rule_never(fault, "it changes traffic, or takes it out of inspection or logging");
    if (!rule_word_in(name, KEYWORDS)) return rule_broken(fault, "Suricata 7 has no keyword %.*s", RULE_QUOTE(name));
    if (option.value.size == 0 && rule_word_in(name, WITH_VALUE)) return rule_broken(fault, "%.*s has no value", RULE_QUOTE(name));
    if (*content == 0 && rule_word_in(name, AFTER_CONTENT)) return rule_broken(fault, "%.*s follows no content", RULE_QUOTE(name));
    if (rule_word_in(name, "depth within") && number_read(&number, option.value) && number < *content)
        return rule_broken(fault, "%.*s is less than the length of its content", RULE_QUOTE(name));
    bool good = true;
    if (rule_word_in(name, "content uricontent")) good = (*content = content_size(option.value)) > 0;
    if (rule_word_in(name, "pcre")) good = expression_good(option.value);
    if (rule_word_in(name, "flow")) good = flow_good(option.value);
    if (rule_word_in(name, "rev gid priority")) good = number_read(&number, option.value);
    if (rule_word_in(name, "msg")) good = unquote(&option.value);
    return good || rule_broken(fault, "%.*s is not well formed: %.*s", RULE_QUOTE(name), RULE_QUOTE(option.value));
}

bool suricata_fits(const struct suricata_rule *rule, bool any_setting, struct rule_fault *fault) {
    struct bytes options = rule->options;
    struct option option;
    size_t content = 0;
    if (rule_word_in(rule->header[0], "pass config")) return rule_never(fault, "it would switch other rules or logging off");
    if (rule->line.size > LINE_BYTES_MAX) return rule_broken(fault, "it is longer than Suricata allows");
    if (!any_setting && !rule_word_in(rule->header[1], PROTOCOLS))
        rule_broken(fault, "the protocol %.*s is unknown, or off by default", RULE_QUOTE(rule->header[1]));
    for (size_t i = 2; i < 7; i++)
        if (i != 4) (void)side_fits(rule->header[i], i % 3 == 0, any_setting, fault);
    while (option_take(&option, &options)) (void)option_fits(option, &content, fault);
    return fault->kind == RULE_FITS;
}

/* --- what rules do to traffic and to other rules --- */

/* Reads the next rule of `text`, which `joined` then holds. */
static bool rule_take(struct suricata_rule *out, struct buf *joined, struct bytes *text) {
    uint64_t lines = 0;
    while (text->size > 0 && !joined->failed) {
        suricata_line(joined, text, &lines);
        if (suricata_read(out, bytes_of_buf(joined), &(struct rule_fault){0})) return true;
    }
    return false;
}

bool suricata_only_alerts(struct bytes text) {
    struct suricata_rule rule;
    struct option option;
    SCOPED struct buf joined = {0};
    bool only = true;
    while (only && rule_take(&rule, &joined, &text)) {
        only = rule_word_in(rule.header[0], "alert pass config");
        while (only && option_take(&option, &rule.options))
            only = !rule_word_in(option.name, "flowbits xbits hostbits") ||
                   rule_word_in(piece_take(&option.value, ","), "set isset isnotset noalert");
    }
    only = only && !joined.failed;
    return only;
}

static void content_spell(struct buf *out, struct bytes text) {
    for (bool hex = false; text.size > 0; hex = !hex)
        for (struct bytes piece = piece_take(&text, "|"); piece.size > 0; piece = from(piece, 1)) {
            uint8_t byte = piece.data[0];
            if (hex && (piece.size < 2 || !hex_decode(&byte, 1, bytes_of(piece.data, 2)))) continue;
            if (hex) piece = from(piece, 1);
            buf_put_u8(out, byte < ' ' ? '.' : byte);
        }
}

void suricata_spelled(struct buf *out, struct bytes text) {
    struct suricata_rule rule;
    struct option option;
    SCOPED struct buf joined = {0};
    while (rule_take(&rule, &joined, &text)) {
        buf_put_format(out, " %.*s %.*s ", (int)rule.header[2].size, (const char *)rule.header[2].data, (int)rule.header[5].size,
                       (const char *)rule.header[5].data);
        while (option_take(&option, &rule.options)) {
            if (rule_word_in(option.name, "content uricontent")) content_spell(out, option.value);
            for (size_t i = 0; rule_word_in(option.name, "pcre") && i < option.value.size; i++)
                if (option.value.data[i] != '\\') buf_put_u8(out, option.value.data[i] == '/' ? ' ' : option.value.data[i]);
            buf_put_u8(out, ' ');
        }
    }
    out->failed |= joined.failed;
}
