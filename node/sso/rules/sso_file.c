#include "node/sso/rules/sso_file.h"

#include "node/formats/yaml/yaml_table.h"

#include <stdio.h>
#include <string.h>

#define HTTPS "https://"

bool sso_address_good(struct bytes text) {
    const size_t begin = sizeof HTTPS - 1;
    bool in_host = true;
    if (text.size <= begin || memcmp(text.data, HTTPS, begin) != 0) return false;
    for (size_t i = begin; i < text.size; i++) {
        const uint8_t letter = text.data[i];
        in_host = in_host && letter != '/' && letter != '?';
        if (letter <= ' ' || letter > '~' || letter == '#' || letter == '\\') return false;
        if (in_host ? letter == '@' : i == begin) return false;
    }
    return true;
}

static const char *address_problem(const char *text) {
    return sso_address_good(bytes_of_text(text)) && !strchr(text, '?') ? NULL : "this is not an https:// address without a query";
}

static const char *console_problem(const char *text) {
    const size_t size = strlen(text), end = strlen("/console/");
    if (address_problem(text)) return address_problem(text);
    return strcmp(text + size - end, "/console/") == 0 ? NULL : "the console's address ends in /console/";
}

static const char *path_problem(const char *text) { return text[0] == '/' ? NULL : "this is not a whole path"; }

static const char *groups_problem(const char *text) {
    struct user user;
    return user_groups_set(&user, bytes_of_text(text)) ? NULL : "these are not at most 16 names with commas between, nor *";
}

#define ROLES                                                                                                                      \
    { "reader", "analyst", "officer", "operator" }

static YAML_TABLE(role_table, sso_role, "line in a role", NULL,
                  {
                      TEXT("group", group, .needed = "NAME"),
                      YAML_MEMBER("role", role, YAML_WORD, .words = ROLES, .needed = "reader"),
                      LABEL("tlp_max", label_max, .most = TLP_AMBER_STRICT),
                      TEXT("groups", groups, .empty = true, .problem = groups_problem, .such = "nightfall,daybreak"),
                  });

static YAML_TABLE(file_table, sso_file, "setting", NULL,
                  {
                      VERSION_1,
                      TEXT("name", name, .needed = "Agency login"),
                      TEXT("issuer", issuer, .problem = address_problem, .needed = "https://login.agency.example"),
                      TEXT("client", client, .needed = "comity"),
                      TEXT("client_secret_file", client_secret_file, .problem = path_problem, .such = "/etc/comity/sso.secret"),
                      TEXT("authorities", authorities, .problem = path_problem, .such = "/etc/comity/authorities.pem"),
                      TEXT("proxy", proxy, .such = "http://proxy.example:3128"),
                      TEXT("console", console, .problem = console_problem, .needed = "https://comity.agency.example/console/"),
                      TEXT("scopes", scopes),
                      TEXT("name_claim", name_claim),
                      TEXT("groups_claim", groups_claim),
                      FLAG("groups_from", userinfo, "token", "userinfo"),
                      FLAG("group_paths", group_paths, "no", "yes"),
                      TEXT("acr_values", acr_values, .such = "gold"),
                      TEXTS("second_factor", second_factor, second_factor_count),
                      YAML_MEMBER("role_max", role_max, YAML_WORD, .words = ROLES, .needed = "analyst"),
                      LABEL("tlp_max", label_max, .most = TLP_AMBER_STRICT, .needed = "TLP:AMBER"),
                      TABLES("roles", roles, role_count, role_table, .least_rows = 1, .needed = "[{group: soc, role: analyst}]"),
                  });

enum err sso_file_parse(struct sso_file *out, struct bytes yaml, char message[static YAML_TREE_ERROR_MAX]) {
    *out = (struct sso_file){.scopes = "openid profile", .name_claim = "preferred_username", .groups_claim = "groups"};
    return yaml_table_parse(out, file_table(), yaml, SSO_FILE, message);
}

void sso_role_give(struct user *user, const struct sso_file *file, const struct sso_role *row) {
    user->role = row->role < file->role_max ? row->role : file->role_max;
    user->label_max = row->label_max != TLP_NONE && row->label_max < file->label_max ? row->label_max : file->label_max;
    if (!user_groups_set(user, bytes_of_text(row->groups))) user->scope[0] = 0;
}

bool sso_file_allows(const struct sso_file *file, const struct user *user) {
    for (size_t i = 0; i < file->role_count; i++) {
        struct user given;
        sso_role_give(&given, file, &file->roles[i]);
        if (user->role <= given.role && user->label_max <= given.label_max && strcmp(user->scope, given.scope) == 0) return true;
    }
    return false;
}
