# promtool test rules comity.test.yml: that alerts fire when they should, and not before.
rule_files: [comity.rules.yml]
evaluation_interval: 1m
tests:
  - interval: 1m
    input_series:
      - {series: 'comity_links{instance="a", direction="in"}', values: "1x9 0x20"}
      - {series: 'comity_links{instance="a", direction="out"}', values: "0x30"}
      - {series: 'comity_agencies_pinned{instance="a"}', values: "3x30"}
      - {series: 'comity_links{instance="alone", direction="in"}', values: "0x30"}
      - {series: 'comity_agencies_pinned{instance="alone"}', values: "0x30"}
    alert_rule_test:
      - {eval_time: 12m, alertname: ComityNoLinks, exp_alerts: []}
      - eval_time: 20m
        alertname: ComityNoLinks
        exp_alerts:
          - exp_labels: {severity: page, instance: a}
            exp_annotations: {summary: "a: no link to any partner"}
  - interval: 1m
    input_series:
      # One that catches up, and one that does not.
      - {series: 'comity_entries_behind{instance="fast"}', values: "10000-100x60"}
      - {series: 'comity_entries_behind{instance="stuck"}', values: "7x60"}
    alert_rule_test:
      - eval_time: 50m
        alertname: ComityBehind
        exp_alerts:
          - exp_labels: {severity: ticket, instance: stuck}
            exp_annotations: {summary: "stuck: 7 entries behind, and not catching up"}
  - interval: 1m
    input_series:
      # The test's time begins at 0: 13 days, and 15.
      - {series: 'comity_certificate_expiry_timestamp_seconds{instance="soon"}', values: "1123200x5"}
      - {series: 'comity_certificate_expiry_timestamp_seconds{instance="later"}', values: "1296000x5"}
      - {series: 'comity_recalls_overdue{instance="soon"}', values: "2x5"}
      - {series: 'comity_recalls_overdue{instance="later"}', values: "0x5"}
    alert_rule_test:
      - eval_time: 0m
        alertname: ComityCertificateEnding
        exp_alerts:
          - exp_labels: {severity: ticket, instance: soon}
            exp_annotations: {summary: "soon: the node's certificate expires in 13d 0h 0m 0s"}
      - {eval_time: 0m, alertname: ComityCertificateEnded, exp_alerts: []}
      - eval_time: 1m
        alertname: ComityRecallOverdue
        exp_alerts:
          - exp_labels: {severity: ticket, instance: soon}
            exp_annotations: {summary: "soon: 2 recalled batches are not erased by all readers after a day"}
  - interval: 1m
    input_series:
      # One that hangs, one that is behind for a moment, and one that has nothing to do.
      - {series: 'comity_hook_behind_objects{instance="a", hook="hangs"}', values: "5x90"}
      - {series: 'comity_hook_success_timestamp_seconds{instance="a", hook="hangs"}', values: "60x90"}
      - {series: 'comity_hook_behind_objects{instance="a", hook="works"}', values: "0x80 9x10"}
      - {series: 'comity_hook_success_timestamp_seconds{instance="a", hook="works"}', values: "0+60x90"}
      - {series: 'comity_hook_behind_objects{instance="a", hook="idle"}', values: "0x90"}
      - {series: 'comity_hook_success_timestamp_seconds{instance="a", hook="idle"}', values: "60x90"}
      - {series: 'comity_live_pub_lost_total{instance="a"}', values: "0x30 3x60"}
    alert_rule_test:
      - eval_time: 85m
        alertname: ComityHookBehind
        exp_alerts:
          - exp_labels: {severity: ticket, instance: a, hook: hangs}
            exp_annotations: {summary: "a: 5 objects wait for the hook hangs"}
      - {eval_time: 25m, alertname: ComityLivePubLoses, exp_alerts: []}
      - eval_time: 40m
        alertname: ComityLivePubLoses
        exp_alerts:
          - exp_labels: {severity: ticket, instance: a}
            exp_annotations: {summary: "a: a listener of live.pub is too slow and missed messages for good"}
  - interval: 1m
    input_series:
      - {series: 'comity_role_restarts_total{instance="a", role="net"}', values: "0x9 1x20"}
      - {series: 'comity_role_restarts_total{instance="a", role="engine"}', values: "0x30"}
    alert_rule_test:
      - eval_time: 12m
        alertname: ComityRestarts
        exp_alerts:
          - exp_labels: {severity: ticket, instance: a, role: net}
            exp_annotations: {summary: "a: the process net exited unexpectedly and was restarted"}
  - interval: 1m
    input_series:
      - {series: 'comity_matters_urgent{instance="a"}', values: "0x9 1x30"}
    alert_rule_test:
      - {eval_time: 8m, alertname: ComityMatterUrgent, exp_alerts: []}
      - eval_time: 12m
        alertname: ComityMatterUrgent
        exp_alerts:
          - exp_labels: {severity: page, instance: a}
            exp_annotations: {summary: "a: 1 urgent matters wait for somebody: `comity status`"}
  - interval: 1m
    input_series:
      - {series: 'comity_held_entries{instance="a"}', values: "0x9 2x30"}
    alert_rule_test:
      - {eval_time: 12m, alertname: ComityHeld, exp_alerts: []}
      - eval_time: 30m
        alertname: ComityHeld
        exp_alerts:
          - exp_labels: {severity: ticket, instance: a}
            exp_annotations: {summary: "a: 2 decisions wait about what may block: `comity held`"}
  - interval: 5m
    input_series:
      - {series: 'comity_backup_timestamp_seconds{instance="nightly"}', values: "0x15"}
      - {series: 'comity_backup_timestamp_seconds{instance="forgotten"}', values: "-200000x15"}
      - {series: 'comity_files_damaged{instance="forgotten"}', values: "0 1x14"}
    alert_rule_test:
      - eval_time: 10m
        alertname: ComityStoreDamaged
        exp_alerts:
          - exp_labels: {severity: page, instance: forgotten}
            exp_annotations: {summary: "forgotten: something stored cannot be read"}
      - eval_time: 70m
        alertname: ComityBackupOld
        exp_alerts:
          - exp_labels: {severity: ticket, instance: forgotten}
            exp_annotations: {summary: "forgotten: no verified backup in the last two days"}
  - interval: 1m
    input_series:
      # One warning for each certificate: the node `old` has no comity_ending.
      - {series: 'comity_ending{instance="a", kind="token"}', values: "0x40"}
      - {series: 'comity_ending{instance="a", kind="web-certificate"}', values: "1x40"}
      - {series: 'comity_web_certificate_expiry_timestamp_seconds{instance="a"}', values: "865800x40"}
      - {series: 'comity_web_certificate_expiry_timestamp_seconds{instance="old"}', values: "865800x40"}
      - {series: 'comity_matters_due{instance="a"}', values: "0x9 2x30"}
    alert_rule_test:
      - {eval_time: 10m, alertname: ComityEnding, exp_alerts: []}
      - eval_time: 20m
        alertname: ComityEnding
        exp_alerts:
          - exp_labels: {severity: ticket, instance: a, kind: web-certificate}
            exp_annotations: {summary: "a: something ends, fills up or has stopped (web-certificate): `comity matter`"}
      - eval_time: 30m
        alertname: ComityWebCertificateEnding
        exp_alerts:
          - exp_labels: {severity: ticket, instance: old}
            exp_annotations: {summary: "old: the HTTPS server's certificate expires in 10d 0h 0m 0s"}
      - {eval_time: 20m, alertname: ComityMatterDue, exp_alerts: []}
      - eval_time: 30m
        alertname: ComityMatterDue
        exp_alerts:
          - exp_labels: {severity: ticket, instance: a}
            exp_annotations: {summary: "a: 2 matters are due within a day, or overdue: `comity matter`"}
  - interval: 1m
    input_series:
      # One whose backups fail, and one that succeeds at the next try.
      - {series: 'comity_backup_failing{instance="a"}', values: "1x3000"}
      - {series: 'comity_backup_timestamp_seconds{instance="a"}', values: "60x3000"}
      - {series: 'comity_backup_failing{instance="b"}', values: "0x25 1x10 0x2965"}
      - {series: 'comity_backup_timestamp_seconds{instance="b"}', values: "0+60x3000"}
    alert_rule_test:
      - {eval_time: 25m, alertname: ComityBackupFails, exp_alerts: []}
      - eval_time: 35m
        alertname: ComityBackupFails
        exp_alerts:
          - exp_labels: {severity: ticket, instance: a}
            exp_annotations: {summary: "a: backups to the backup folder have failed for half an hour"}
      - {eval_time: 48h, alertname: ComityBackupOld, exp_alerts: []}
      - eval_time: 49h30m
        alertname: ComityBackupOld
        exp_alerts:
          - exp_labels: {severity: ticket, instance: a}
            exp_annotations: {summary: "a: no verified backup in the last two days"}
  - interval: 1m
    input_series:
      # A broken link, and one that loses a parcel and recovers.
      - {series: 'comity_oneway_silent{instance="a", link="diode"}', values: "0x9 1x400"}
      - {series: 'comity_oneway_silent{instance="a", link="stick"}', values: "0x400"}
      - {series: 'comity_oneway_lacking_objects{instance="a", link="diode"}', values: "4x400"}
      - {series: 'comity_oneway_lacking_objects{instance="a", link="stick"}', values: "9x60 0x340"}
      - {series: 'comity_oneway_stale{instance="a", link="diode"}', values: "1x400"}
      - {series: 'comity_oneway_stale{instance="a", link="stick"}', values: "1x20 0x380"}
      - {series: 'comity_oneway_refused_files_total{instance="a"}', values: "0x30 1x370"}
    alert_rule_test:
      - {eval_time: 12m, alertname: ComityOnewaySilent, exp_alerts: []}
      - eval_time: 20m
        alertname: ComityOnewaySilent
        exp_alerts:
          - exp_labels: {severity: ticket, instance: a, link: diode}
            exp_annotations: {summary: "a: the next parcel of the one-way link diode is overdue"}
      - {eval_time: 5h, alertname: ComityOnewayLacks, exp_alerts: []}
      - eval_time: 6h10m
        alertname: ComityOnewayLacks
        exp_alerts:
          - exp_labels: {severity: ticket, instance: a, link: diode}
            exp_annotations: {summary: "a: 4 objects of the one-way link diode have not arrived"}
      - {eval_time: 50m, alertname: ComityOnewayStale, exp_alerts: []}
      - eval_time: 70m
        alertname: ComityOnewayStale
        exp_alerts:
          - exp_labels: {severity: ticket, instance: a, link: diode}
            exp_annotations: {summary: "a: recalled objects of the one-way link diode may still be here"}
      - {eval_time: 25m, alertname: ComityOnewayRefuses, exp_alerts: []}
      - eval_time: 40m
        alertname: ComityOnewayRefuses
        exp_alerts:
          - exp_labels: {severity: info, instance: a}
            exp_annotations: {summary: "a: files arrived that are no parcel of a trusted link"}
  - interval: 1m
    input_series:
      # A first burst, with which the series begins; and one that is over.
      - {series: 'comity_objects_refused_total{instance="a", rule="never-block"}', values: "_x70 500x20"}
      - {series: 'comity_objects_refused_total{instance="a", rule="label"}', values: "500x90"}
    alert_rule_test:
      - eval_time: 80m
        alertname: ComityRefusals
        exp_alerts:
          - exp_labels: {severity: info, instance: a, rule: never-block}
            exp_annotations: {summary: "a: 500 objects refused within an hour by the rule never-block"}
