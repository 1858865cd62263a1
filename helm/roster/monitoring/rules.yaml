# Alerts of Roster, a file for rule_files of Prometheus. docs/operating/monitoring.md says what to do when one fires.
#
# Every selector begins with the job, so that one replacement makes the rules those of another job.
# increase() misses what a member counts between its start and the first scrape. So rules about single failures also ask
# whether a member that started within their window has counted any.
groups:
  - name: roster-members
    rules:
      - alert: RosterNotScraped
        expr: absent(up{job="roster"})
        for: 5m
        labels: {severity: critical}
        annotations:
          summary: "Prometheus has no Roster target, so no other alert can fire"
          runbook_url: docs/operating/monitoring.md#rosternotscraped
      - alert: RosterMemberDown
        expr: up{job="roster"} == 0
        for: 2m
        labels: {severity: critical}
        annotations:
          summary: "{{ $labels.instance }} cannot be scraped by Prometheus"
          runbook_url: docs/operating/monitoring.md#rostermemberdown
      - alert: RosterMemberRestarts
        expr: changes(process_start_time_seconds{job="roster"}[30m]) >= 3
        for: 0s
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.instance }} has started {{ $value }} times within half an hour"
          runbook_url: docs/operating/monitoring.md#rostermemberrestarts
      - alert: RosterNoLeader
        expr: roster_cluster_leaderless_seconds{job="roster"} > 30
        for: 0s
        labels: {severity: critical}
        annotations:
          summary: "{{ $labels.instance }} has no leader: it rejects writes, and reads may be stale"
          runbook_url: docs/operating/monitoring.md#rosternoleader
      - alert: RosterMemberUnreachable
        expr: roster_cluster_unreachable{job="roster"} > 0
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.instance }} cannot reach {{ $value }} of the other members"
          runbook_url: docs/operating/monitoring.md#rostermemberunreachable
      - alert: RosterMemberBehind
        expr: |-
          max without (instance, pod) (roster_cluster_lag{job="roster"}) > 1000
          or max without (instance, pod) (roster_cluster_lag{job="roster"})
          and max without (instance, pod) (roster_cluster_stalled{job="roster"}) == 1
        for: 10m
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.member }} lacks up to {{ $value }} entries that the leader has"
          runbook_url: docs/operating/monitoring.md#rostermemberbehind
      - alert: RosterMemberDiverged
        expr: max without (instance, pod) (roster_cluster_diverged{job="roster"}) > 0
        for: 0s
        labels: {severity: critical}
        annotations:
          summary: "{{ $value }} of the members have other data than the majority, and serve no client"
          runbook_url: docs/operating/monitoring.md#rostermemberdiverged
      - alert: RosterMembersDisagree
        expr: max without (instance, pod) (roster_cluster_disagreement{job="roster"}) > 0
        for: 0s
        labels: {severity: critical}
        annotations:
          summary: "Members serve different data, and no majority agrees"
          runbook_url: docs/operating/monitoring.md#rostermembersdisagree
  - name: roster-store
    rules:
      - alert: RosterNothingApplied
        expr: roster_store_apply_stuck{job="roster"} == 1
        for: 0s
        labels: {severity: critical}
        annotations:
          summary: "{{ $labels.instance }} is not applying committed entries"
          runbook_url: docs/operating/monitoring.md#rosternothingapplied
      - alert: RosterDiskFills
        expr: roster_store_disk_usable_bytes{job="roster"} < 1024 * 1024 * 1024
        for: 5m
        labels: {severity: critical}
        annotations:
          summary: "The disk with the data of {{ $labels.instance }} has {{ $value | humanize1024 }}B left"
          runbook_url: docs/operating/monitoring.md#rosterdiskfills
      - alert: RosterDiskSlow
        expr: |-
          rate(roster_store_log_sync_seconds_sum{job="roster"}[5m])
          / rate(roster_store_log_sync_seconds_count{job="roster"}[5m]) > 0.25
        for: 10m
        labels: {severity: warning}
        annotations:
          summary: "The disk of {{ $labels.instance }} takes {{ $value | humanizeDuration }} for a sync"
          runbook_url: docs/operating/monitoring.md#rosterdiskslow
      - alert: RosterKeysRefused
        expr: roster_keys_full{job="roster"} == 1
        for: 5m
        labels: {severity: critical}
        annotations:
          summary: "{{ $labels.instance }} rejects data that keeps growing: the store is full"
          runbook_url: docs/operating/monitoring.md#rosterkeysrefused
      - alert: RosterStoreFills
        expr: roster_store_state_size_bytes{job="roster"} / roster_store_state_limit_bytes{job="roster"} > 0.8
        for: 10m
        labels: {severity: warning}
        annotations:
          summary: "The store of {{ $labels.instance }} is {{ $value | humanizePercentage }} full"
          runbook_url: docs/operating/monitoring.md#rosterstorefills
      - alert: RosterSnapshotFails
        expr: |-
          increase(roster_store_snapshot_failed_total{job="roster"}[15m]) > 0
          or (roster_store_snapshot_failed_total{job="roster"} > 0 and process_uptime_seconds{job="roster"} < 900)
        for: 0s
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.instance }} cannot write a snapshot, so its log grows"
          runbook_url: docs/operating/monitoring.md#rostersnapshotfails
  - name: roster-callers
    rules:
      - alert: RosterRequestsFail
        expr: |-
          sum without (error, exception, method, outcome, status, uri) (
            rate(http_server_requests_seconds_count{job="roster", uri!~"/actuator.*", status=~"5.."}[5m]))
          / sum without (error, exception, method, outcome, status, uri) (
            rate(http_server_requests_seconds_count{job="roster", uri!~"/actuator.*"}[5m])) > 0.05
        for: 10m
        labels: {severity: critical}
        annotations:
          summary: "{{ $labels.instance }} fails {{ $value | humanizePercentage }} of the requests"
          runbook_url: docs/operating/monitoring.md#rosterrequestsfail
      - alert: RosterOverloaded
        expr: increase(roster_work_refused_total{job="roster"}[5m]) + increase(roster_bodies_refused_total{job="roster"}[5m]) > 0
        for: 10m
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.instance }} has been rejecting CPU-heavy requests for ten minutes"
          runbook_url: docs/operating/monitoring.md#rosteroverloaded
      - alert: RosterInstancesHeldBack
        expr: max without (instance, pod) (roster_lease_held_back{job="roster"}) == 1
        for: 0s
        labels: {severity: critical}
        annotations:
          summary: "Self-preservation is active: many instances stopped sending heartbeats at once"
          runbook_url: docs/operating/monitoring.md#rosterinstancesheldback
      - alert: RosterServiceProtected
        expr: max without (instance, pod) (roster_registry_services_protected{job="roster"}) > 0
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: "Services with so few healthy instances that callers are given all: {{ $value }}"
          runbook_url: docs/operating/monitoring.md#rosterserviceprotected
  - name: roster-configuration
    rules:
      - alert: RosterPublicationFailed
        expr: |-
          increase(roster_config_scheduled_total{job="roster", outcome="failed"}[15m]) > 0
          or (roster_config_scheduled_total{job="roster", outcome="failed"} > 0 and ignoring (outcome) process_uptime_seconds{job="roster"} < 900)
        for: 0s
        labels: {severity: warning}
        annotations:
          summary: "A change set could not be published when it was due"
          runbook_url: docs/operating/monitoring.md#rosterpublicationfailed
      - alert: RosterGitFailing
        expr: |-
          max without (instance, pod) (roster_git_failing{job="roster"}) > 0
          or sum without (instance, pod, outcome) (increase(roster_git_fetches_total{job="roster", outcome="failed"}[5m])) > 0
        for: 10m
        labels: {severity: warning}
        annotations:
          summary: "A namespace is out of sync with its Git repository"
          runbook_url: docs/operating/monitoring.md#rostergitfailing
      - alert: RosterSecretStoreFailing
        expr: max without (instance, pod) (roster_config_references_failing{job="roster"}) > 0
        for: 2m
        labels: {severity: warning}
        annotations:
          summary: "Secrets cannot be refreshed from their store: {{ $labels.cause }}"
          runbook_url: docs/operating/monitoring.md#rostersecretstorefailing
      - alert: RosterSecretUnreadable
        expr: |-
          increase(roster_config_secrets_total{job="roster", outcome="failed"}[15m]) > 0
          or (roster_config_secrets_total{job="roster", outcome="failed"} > 0 and ignoring (outcome) process_uptime_seconds{job="roster"} < 900)
        for: 0s
        labels: {severity: critical}
        annotations:
          summary: "{{ $labels.instance }} cannot decrypt a configuration secret"
          runbook_url: docs/operating/monitoring.md#rostersecretunreadable
      - alert: RosterMasterKeyFailing
        expr: roster_config_master_keys_failing{job="roster"} > 0
        for: 1m
        labels: {severity: critical}
        annotations:
          summary: "{{ $labels.instance }} cannot use a master key: {{ $labels.cause }}"
          runbook_url: docs/operating/monitoring.md#rostermasterkeyfailing
  - name: roster-security
    rules:
      - alert: RosterCertificateEnds
        expr: roster_certificate_remaining_seconds{job="roster"} < 7 * 86400
        for: 0s
        labels: {severity: critical}
        annotations:
          summary: "The certificate that {{ $labels.instance }} shows to {{ $labels.shown_to }} expires in {{ $value | humanizeDuration }}"
          runbook_url: docs/operating/monitoring.md#rostercertificateends
      - alert: RosterTokenEnds
        expr: min without (instance, pod) (roster_token_remaining_seconds{job="roster"}) < 7 * 86400
        for: 0s
        labels: {severity: warning}
        annotations:
          summary: "Token {{ $labels.token }} of {{ $labels.user }} is in use and expires in {{ $value | humanizeDuration }}"
          runbook_url: docs/operating/monitoring.md#rostertokenends
      - alert: RosterAuditIncomplete
        expr: |-
          increase(roster_audit_omitted_total{job="roster"}[15m]) > 0
          or (roster_audit_omitted_total{job="roster"} > 0 and process_uptime_seconds{job="roster"} < 900)
        for: 0s
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.instance }} has dropped audit log entries"
          runbook_url: docs/operating/monitoring.md#rosterauditincomplete
      - alert: RosterAuditUnsent
        expr: |-
          increase(roster_audit_unsent_total{job="roster"}[15m]) > 0
          or (roster_audit_unsent_total{job="roster"} > 0 and ignoring (outlet) process_uptime_seconds{job="roster"} < 900)
        for: 0s
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.instance }} is dropping audit log entries for {{ $labels.outlet }}"
          runbook_url: docs/operating/monitoring.md#rosterauditunsent
  - name: roster-backups
    rules:
      - alert: RosterBackupFailed
        expr: |-
          increase(roster_backup_runs_total{job="roster", outcome="failed"}[15m]) > 0
          or (roster_backup_runs_total{job="roster", outcome="failed"} > 0 and ignoring (outcome) process_uptime_seconds{job="roster"} < 900)
        for: 0s
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.instance }} could not take a backup"
          runbook_url: docs/operating/monitoring.md#rosterbackupfailed
      - alert: RosterBackupOverdue
        expr: |-
          max without (instance, pod) (
            roster_backup_overdue_seconds{job="roster"} and roster_cluster_leaderless_seconds{job="roster"} == 0) > 60
        for: 30m
        labels: {severity: critical}
        annotations:
          summary: "A verified backup has been due for {{ $value | humanizeDuration }}"
          runbook_url: docs/operating/monitoring.md#rosterbackupoverdue
      - alert: RosterBackupDamaged
        expr: max without (instance, pod) (roster_backup_kept{job="roster", state="damaged"}) > 0
        for: 0s
        labels: {severity: warning}
        annotations:
          summary: "Previously verified backups that are now damaged: {{ $value }}"
          runbook_url: docs/operating/monitoring.md#rosterbackupdamaged
  - name: roster-neighbours
    rules:
      - alert: RosterDataCenterSilent
        expr: |-
          max without (instance, pod) (
            roster_federation_silent_seconds{job="roster"}
            and ignoring (datacenter, role) roster_cluster_leaderless_seconds{job="roster"} == 0) > 30
        for: 5m
        labels: {severity: warning}
        annotations:
          summary: "No contact with data center {{ $labels.datacenter }} for {{ $value | humanizeDuration }}"
          runbook_url: docs/operating/monitoring.md#rosterdatacentersilent
      - alert: RosterNotificationsFail
        expr: sum without (instance, pod, outcome) (increase(roster_notifications_total{job="roster", outcome="failed"}[10m])) > 0
        for: 15m
        labels: {severity: warning}
        annotations:
          summary: "A receiver has not accepted notifications for 15 minutes"
          runbook_url: docs/operating/monitoring.md#rosternotificationsfail
      - alert: RosterNotificationsDropped
        expr: |-
          increase(roster_notifications_total{job="roster", outcome="dropped"}[15m]) > 0
          or (roster_notifications_total{job="roster", outcome="dropped"} > 0 and ignoring (outcome) process_uptime_seconds{job="roster"} < 900)
        for: 0s
        labels: {severity: warning}
        annotations:
          summary: "{{ $labels.instance }} has dropped notifications"
          runbook_url: docs/operating/monitoring.md#rosternotificationsdropped
  - name: roster-kubernetes
    rules:
      - alert: RosterControllerSilent
        expr: |-
          max without (instance, pod, state) (
            roster_kubernetes_controllers{job="roster", state="silent"}
            and ignoring (state) roster_cluster_leaderless_seconds{job="roster"} == 0) > 0
        for: 2m
        labels: {severity: critical}
        annotations:
          summary: "Kubernetes controllers that have stopped reporting, so that their instances can be stale: {{ $value }}"
          runbook_url: docs/operating/monitoring.md#rostercontrollersilent
      - alert: RosterControllerFailing
        expr: |-
          max without (instance, pod, state) (
            roster_kubernetes_controllers{job="roster", state="failing"}
            and ignoring (state) roster_cluster_leaderless_seconds{job="roster"} == 0) > 0
        for: 10m
        labels: {severity: warning}
        annotations:
          summary: "Kubernetes controllers that report problems: {{ $value }}"
          runbook_url: docs/operating/monitoring.md#rostercontrollerfailing
      - alert: RosterControllerDown
        expr: |-
          max without (instance, pod) (
            roster_controller_leader{job="roster-controller"} * roster_controller_connected{job="roster-controller"}
            or roster_controller_leader{job="roster-controller"} or up{job="roster-controller"} * 0) == 0
        for: 5m
        labels: {severity: critical}
        annotations:
          summary: "No replica of the Kubernetes controller both leads and reaches Roster"
          runbook_url: docs/operating/monitoring.md#rostercontrollerdown
