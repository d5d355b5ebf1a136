/* low_port: may the node open the ports that its settings name? Ports below 1024 need a right that the service does not have. */
#ifndef NODE_CMD_LOW_PORT_H
#define NODE_CMD_LOW_PORT_H

#include "node/config/config.h"

/* Returns the name of the first setting whose port this user may not open, or null. A port at which somebody listens already
   passes: that may be the node, with a right that the operator has given to the service. */
const char *low_port_setting(const struct config *config, unsigned *port);

#endif
