/* policy_section: the tables that describe the sections of the policy file; internal to policy_file.c. The functions that read a
   section find the struct policy_settings in tree->context. */
#ifndef NODE_POLICY_SECTION_H
#define NODE_POLICY_SECTION_H

#include "gossip/policy/policy_facts.h"
#include "node/formats/yaml/yaml_table.h"

/* Declares a YAML setting that is a list of unique names. */
#define NAMES(key, m, ...) TEXTS(key, m.names, m.count, .unique = true, __VA_ARGS__)

const char *policy_role_problem(const char *text);
bool policy_carriers_read(struct yaml_tree *tree, const struct yaml_node *node, void *member);
void policy_carriers_write(struct json_out *json, const void *member, bool yaml);

typedef bool policy_reader(struct yaml_tree *tree, const struct yaml_node *node, void *settings);
typedef void policy_writer(struct json_out *json, const void *settings, bool yaml);

/* Readers and writers of policy file sections, defined in policy_agencies.c. */
policy_reader policy_authority_read, policy_agency_read, policy_community_read, policy_client_read;
policy_writer policy_authorities_write, policy_agencies_write, policy_communities_write;
const struct yaml_table *policy_own_table(void);
const struct yaml_table *policy_introductions_table(void);

#endif
