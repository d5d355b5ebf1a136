# A node with Docker Compose. Load the image (`make image`, or from a release), and put beside this file:
#   settings/comity.yaml   as in statefulset.yaml; policy.yaml and hooks.yaml may lie beside it
#   passphrase             one line, readable by the user 7447 alone
# `docker compose up -d` makes the agency at the first start, and keeps it at every later one.
# After a change of the policy or the hooks: docker compose exec node comity reload
name: comity

x-comity: &comity
  image: comity:0.8.0
  read_only: true
  cap_drop: [ALL]
  security_opt: ["no-new-privileges:true"]
  mem_limit: 1g
  ulimits:
    memlock: 67108864
  environment:
    COMITY_DIR: /var/lib/comity
    COMITY_CONFIG: /etc/comity
    CREDENTIALS_DIRECTORY: /run/secrets
  secrets: [passphrase]
  volumes:
    - state:/var/lib/comity
    - ./settings:/etc/comity:ro

services:
  # With an empty volume this makes a new agency. Once partners have pinned yours, remove this service and depends_on:
  # then a lost volume stops the node, until you restore a backup.
  init:
    <<: *comity
    command: [init, --if-missing]
    network_mode: none
    healthcheck:
      disable: true

  node:
    <<: *comity
    command: [run]
    depends_on:
      init:
        condition: service_completed_successfully
    restart: unless-stopped
    stop_grace_period: 30s
    ports: ["7447:7447"]
    healthcheck:
      test: [CMD, comity, status, --alive]
      interval: 30s
      timeout: 10s
      start_period: 5m

volumes:
  state:

secrets:
  passphrase:
    file: ./passphrase
