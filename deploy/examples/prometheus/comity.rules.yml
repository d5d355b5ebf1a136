# Alerts on Comity's figures. For Prometheus: rule_files: [ comity.rules.yml ], and a job whose name holds "comity" that scrapes web.metrics
# of each node. The steps for each alert are in comity-operations(8), section "Alerts", under the alert's name.
# Severities: page (a person now), ticket (a person today), info (for the next look).
groups:
  - name: comity-node
    rules:
      - alert: ComityDown
        expr: up{job=~".*comity.*"} == 0
        for: 2m
        labels: {severity: page}
        annotations:
          summary: "{{ $labels.instance }}: the node's metrics cannot be scraped"
      - alert: ComityEngineSilent
        expr: comity_engine_up == 0
        for: 1m
        labels: {severity: page}
        annotations:
          summary: "{{ $labels.instance }}: the engine does not answer within 5 s"
      - alert: ComityNotPublishing
        expr: comity_publishing == 0
        for: 5m
        labels: {severity: page}
        annotations:
          summary: "{{ $labels.instance }}: publications are refused"
      - alert: ComityOutboxWaits
        expr: comity_outbox_objects > 0 and comity_log_writable == 0
        for: 30m
        labels: {severity: ticket}
        annotations:
          summary: "{{ $labels.instance }}: {{ $value }} objects wait in the outbox, and no peer says where the own log ends"
      - alert: ComityHooksFail
        expr: comity_hooks_failing > 0
        for: 15m
        labels: {severity: ticket}
        annotations:
          summary: "{{ $labels.instance }}: {{ $value }} hooks fail: `comity hook list`"
      - alert: ComityFetchFails
        expr: comity_fetch_failures >= 3
        labels: {severity: ticket}
        annotations:
          summary: "{{ $labels.instance }}: the list {{ $labels.list }} could not be fetched {{ $value }} times in a row"
      - alert: ComityNotShowing
        expr: comity_showing == 0
        for: 30m
        labels: {severity: ticket}
        annotations:
          summary: "{{ $labels.instance }}: restored, and still waits for the recalls since its backup"
      - alert: ComityRevoked
        expr: comity_revoked == 1
        labels: {severity: page}
        annotations:
          summary: "{{ $labels.instance }}: this node was revoked by its own agency"
      - alert: ComityOwnFork
        expr: comity_events_total{event="log.forked-own"} > 0
        labels: {severity: page}
        annotations:
          summary: "{{ $labels.instance }}: this node's key signed two histories"
      - alert: ComityRestarts
        expr: sum by (instance, role) (increase(comity_role_restarts_total[1h])) > 0
        labels: {severity: ticket}
        annotations:
          summary: "{{ $labels.instance }}: the process {{ $labels.role }} exited unexpectedly and was restarted"
      - alert: ComityEnding
        expr: comity_ending > 0
        for: 15m
        labels: {severity: ticket}
        annotations:
          summary: "{{ $labels.instance }}: something ends, fills up or has stopped ({{ $labels.kind }}): `comity matter`"
      - alert: ComityCertificateEnding
        expr: comity_certificate_expiry_timestamp_seconds - time() < 14 * 86400 unless on (instance) comity_ending{kind="node-certificate"} > 0
        labels: {severity: ticket}
        annotations:
          summary: "{{ $labels.instance }}: the node's certificate expires in {{ $value | humanizeDuration }}"
      - alert: ComityCertificateEnded
        expr: comity_certificate_expiry_timestamp_seconds - time() < 86400
        labels: {severity: page}
        annotations:
          summary: "{{ $labels.instance }}: the node's certificate ends within a day, or has ended"
      - alert: ComityPrekeyOld
        # A new one is due every 14 days and can be sealed to for 74: less than 45 left means that two were missed.
        expr: comity_prekey_expiry_timestamp_seconds - time() < 45 * 86400
        for: 1h
        labels: {severity: ticket}
        annotations:
          summary: "{{ $labels.instance }}: partners can seal to this node for {{ $value | humanizeDuration }} only"
      - alert: ComityWebCertificateEnding
        expr: comity_web_certificate_expiry_timestamp_seconds - time() < 14 * 86400 unless on (instance) comity_ending{kind="web-certificate"} > 0
        labels: {severity: ticket}
        annotations:
          summary: "{{ $labels.instance }}: the HTTPS server's certificate expires in {{ $value | humanizeDuration }}"

  - name: comity-mesh
    rules:
      - alert: ComityNoLinks
        expr: sum by (instance) (comity_links) == 0 and on (instance) comity_agencies_pinned > 0
        for: 5m
        labels: {severity: page}
        annotations:
          summary: "{{ $labels.instance }}: no link to any partner"
      - alert: ComityPartnerAway
        expr: comity_agency_nodes_linked == 0 and on (instance) comity_nodes <= 13
        for: 24h
        labels: {severity: info}
        annotations:
          summary: "{{ $labels.instance }}: no link to {{ $labels.agency }} for a day"
      - alert: ComityNoPath
        expr: comity_logs_pathless > 0
        for: 30m
        labels: {severity: ticket}
        annotations:
          summary: "{{ $labels.instance }}: no link leads to {{ $value }} of the logs that it trusts"
      - alert: ComityBehind
        expr: comity_entries_behind > 0 and comity_entries_behind >= comity_entries_behind offset 15m
        for: 15m
        labels: {severity: ticket}
        annotations:
          summary: "{{ $labels.instance }}: {{ $value }} entries behind, and not catching up"
      - alert: ComityPayloadsMissing
        expr: comity_payloads_missing > 0 and comity_payloads_missing >= comity_payloads_missing offset 30m
        for: 30m
        labels: {severity: ticket}
        annotations:
          summary: "{{ $labels.instance }}: {{ $value }} payloads are missing, and none comes"
      - alert: ComityDirectWaits
        expr: comity_direct_pending_age_seconds > 3600
        labels: {severity: ticket}
        annotations:
          summary: "{{ $labels.instance }}: a direct block (TLP:RED, perhaps) waits for its reader for {{ $value | humanizeDuration }}"
      - alert: ComityLogFrozen
        expr: comity_logs_frozen > 0
        labels: {severity: page}
        annotations:
          summary: "{{ $labels.instance }}: {{ $value }} logs are frozen: a node signed two histories"
      - alert: ComityAgencySplit
        expr: comity_agencies_split > 0
        labels: {severity: page}
        annotations:
          summary: "{{ $labels.instance }}: the root keys of {{ $value }} agencies signed two chains"
      - alert: ComityHostilePartner
        expr: increase(comity_agency_misdeeds_total[1h]) > 0
        labels: {severity: page}
        annotations:
          summary: "{{ $labels.instance }}: a node of {{ $labels.agency }} did what no network fault explains"
      - alert: ComityStrangers
        expr: rate(comity_net_strangers_refused_total[10m]) > 1
        for: 10m
        labels: {severity: info}
        annotations:
          summary: "{{ $labels.instance }}: {{ $value | humanize }} connections a second without a trusted key"
      - alert: ComityCuts
        expr: increase(comity_net_cut_total[10m]) > 20
        labels: {severity: ticket}
        annotations:
          summary: "{{ $labels.instance }}: {{ $value | humanize }} connections cut in 10 minutes for what no honest peer does"
      - alert: ComityQuota
        expr: comity_payloads_refused > 0
        labels: {severity: ticket}
        annotations:
          summary: "{{ $labels.instance }}: {{ $value }} payloads are not fetched: an agency is over payload_quota"

  - name: comity-oneway
    rules:
      - alert: ComityOnewaySilent
        expr: comity_oneway_silent == 1
        for: 5m
        labels: {severity: ticket}
        annotations:
          summary: "{{ $labels.instance }}: the next parcel of the one-way link {{ $labels.link }} is overdue"
      - alert: ComityOnewayLacks
        expr: comity_oneway_lacking_objects > 0
        for: 6h
        labels: {severity: ticket}
        annotations:
          summary: "{{ $labels.instance }}: {{ $value }} objects of the one-way link {{ $labels.link }} have not arrived"
      - alert: ComityOnewayStale
        expr: comity_oneway_stale == 1
        for: 1h
        labels: {severity: ticket}
        annotations:
          summary: "{{ $labels.instance }}: recalled objects of the one-way link {{ $labels.link }} may still be here"
      - alert: ComityOnewayRefuses
        expr: increase(comity_oneway_refused_files_total[1h]) > 0
        labels: {severity: info}
        annotations:
          summary: "{{ $labels.instance }}: files arrived that are no parcel of a trusted link"

  - name: comity-recall
    rules:
      - alert: ComityRecallOverdue
        expr: comity_recalls_overdue > 0
        labels: {severity: ticket}
        annotations:
          summary: "{{ $labels.instance }}: {{ $value }} recalled batches are not erased by all readers after a day"
      - alert: ComityErasureStuck
        expr: comity_blocks_erasing > 0
        for: 30m
        labels: {severity: page}
        annotations:
          summary: "{{ $labels.instance }}: {{ $value }} recalled batches are still in this node's files"
      - alert: ComityRequestsOverdue
        expr: comity_requests_overdue > 0
        labels: {severity: ticket}
        annotations:
          summary: "{{ $labels.instance }}: {{ $value }} requests are past their deadline"

  - name: comity-store
    rules:
      - alert: ComityDiskLow
        expr: comity_disk_free_bytes < 512 * 1024 * 1024 or comity_disk_free_bytes / comity_disk_size_bytes < 0.05
        for: 5m
        labels: {severity: page}
        annotations:
          summary: "{{ $labels.instance }}: the disk of the store is nearly full; the node ends when it is"
      - alert: ComityDiskFills
        expr: predict_linear(comity_disk_free_bytes[6h], 3 * 86400) < 0
        for: 1h
        labels: {severity: ticket}
        annotations:
          summary: "{{ $labels.instance }}: at this rate the disk of the store is full within three days"
      - alert: ComitySyncSlow
        expr: histogram_quantile(0.99, sum by (instance, le) (rate(comity_store_sync_seconds_bucket[10m]))) > 1
        for: 10m
        labels: {severity: ticket}
        annotations:
          summary: "{{ $labels.instance }}: one sync to the disk in a hundred takes longer than a second"
      - alert: ComityStoreDamaged
        expr: comity_files_damaged > 0 or comity_events_total{event="store.damaged"} > 0 or comity_store_pages_damaged > 0
        labels: {severity: page}
        annotations:
          summary: "{{ $labels.instance }}: something stored cannot be read"
      - alert: ComityReadErrors
        expr: increase(comity_store_read_errors_total[1h]) > 0
        labels: {severity: ticket}
        annotations:
          summary: "{{ $labels.instance }}: reads of the store have failed; check the disk"
      - alert: ComityBackupOld
        expr: time() - comity_backup_timestamp_seconds > 2 * 86400
        for: 1h
        labels: {severity: ticket}
        annotations:
          summary: "{{ $labels.instance }}: no verified backup in the last two days"
      - alert: ComityBackupFails
        expr: comity_backup_failing == 1
        for: 30m
        labels: {severity: ticket}
        annotations:
          summary: "{{ $labels.instance }}: backups to the backup folder have failed for half an hour"
      - alert: ComityUnreadable
        expr: comity_payloads_damaged > 0
        labels: {severity: ticket}
        annotations:
          summary: "{{ $labels.instance }}: {{ $value }} payloads addressed to this node were not as signed"
      - alert: ComityLedgerUnsigned
        expr: comity_ledger_rows_unsigned > 0
        for: 3h
        labels: {severity: ticket}
        annotations:
          summary: "{{ $labels.instance }}: the end of the disclosure ledger was not signed for hours"

  - name: comity-consumers
    rules:
      - alert: ComitySubscriptionStale
        expr: comity_subscriptions_stale > 0
        for: 6h
        labels: {severity: info}
        annotations:
          summary: "{{ $labels.instance }}: {{ $value }} subscriptions have news that nobody takes"
      - alert: ComityHookBehind
        expr: comity_hook_behind_objects > 0 and on (instance, hook) time() - comity_hook_success_timestamp_seconds > 1800
        for: 30m
        labels: {severity: ticket}
        annotations:
          summary: "{{ $labels.instance }}: {{ $value }} objects wait for the hook {{ $labels.hook }}"
      - alert: ComityConsumersReset
        expr: increase(comity_consumers_reset_total[1h]) > 0
        labels: {severity: info}
        annotations:
          summary: "{{ $labels.instance }}: consumers were told to forget what they had, and begin anew"
      - alert: ComityLiveStarving
        expr: comity_live_sessions_starving > 0
        for: 15m
        labels: {severity: info}
        annotations:
          summary: "{{ $labels.instance }}: {{ $value }} clients of the live feed grant no messages though something is new"
      - alert: ComityLiveStrangers
        expr: rate(comity_live_keys_refused_total[10m]) > 0.05
        for: 10m
        labels: {severity: info}
        annotations:
          summary: "{{ $labels.instance }}: connections to the live feed with a key that is not let in"
      - alert: ComityLivePubLoses
        expr: increase(comity_live_pub_lost_total[1h]) > 0
        labels: {severity: ticket}
        annotations:
          summary: "{{ $labels.instance }}: a listener of live.pub is too slow and missed messages for good"

  - name: comity-people
    rules:
      - alert: ComityRefusals
        # A rule's series begins with its first refusal, which increase() does not see. So a young series counts whole.
        expr: >-
          sum by (instance, rule) ((comity_objects_refused_total unless comity_objects_refused_total offset 1h)
          or increase(comity_objects_refused_total[1h])) > 100
        labels: {severity: info}
        annotations:
          summary: "{{ $labels.instance }}: {{ $value | humanize }} objects refused within an hour by the rule {{ $labels.rule }}"
      - alert: ComityMatterUrgent
        expr: comity_matters_urgent > 0
        for: 1m
        labels: {severity: page}
        annotations:
          summary: "{{ $labels.instance }}: {{ $value }} urgent matters wait for somebody: `comity status`"
      - alert: ComityMatterDue
        expr: comity_matters_due > 0
        for: 15m
        labels: {severity: ticket}
        annotations:
          summary: "{{ $labels.instance }}: {{ $value }} matters are due within a day, or overdue: `comity matter`"
      - alert: ComityHeld
        expr: comity_held_entries > 0
        for: 15m
        labels: {severity: ticket}
        annotations:
          summary: "{{ $labels.instance }}: {{ $value }} decisions wait about what may block: `comity held`"
      - alert: ComityUnauthorized
        expr: rate(comity_web_unauthorized_total[5m]) > 1
        for: 5m
        labels: {severity: ticket}
        annotations:
          summary: "{{ $labels.instance }}: {{ $value | humanize }} requests a second without a good token"
      - alert: ComityControlRefused
        expr: increase(comity_events_total{event="control.refused"}[1h]) > 0
        labels: {severity: ticket}
        annotations:
          summary: "{{ $labels.instance }}: local processes were refused at the control socket"
