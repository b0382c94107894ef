# Severity "page" wakes somebody; "ticket" can wait until the morning.
# Each alert has a section in docs/runbooks.md. `promtool test rules alerts_test.yml` tests them.
groups:
  - name: microblog
    rules:
      - alert: ProcessDown
        expr: up{job=~"web|accounts|tweets|notifications|media|media_server|live|relay|.+_worker"} == 0
        for: 2m
        labels: { severity: page }
        annotations:
          summary: "{{ $labels.job }} on {{ $labels.instance }} does not answer"
          runbook: docs/runbooks.md#processdown

      - alert: RequestsFail
        expr: |
          sum(rate(microblog_http_request_seconds_count{status=~"5.."}[5m]))
            / sum(rate(microblog_http_request_seconds_count[5m])) > 0.02
        for: 5m
        labels: { severity: page }
        annotations:
          summary: "{{ $value | humanizePercentage }} of the requests fail"
          runbook: docs/runbooks.md#requestsfail

      - alert: RequestsSlow
        expr: |
          histogram_quantile(0.99, sum by (le, method, route) (
            rate(microblog_http_request_seconds_bucket{route=~"/feed|/tweet|/search"}[5m])
          )) > 1
        for: 10m
        labels: { severity: page }
        annotations:
          summary: "one in a hundred {{ $labels.method }} {{ $labels.route }} takes over {{ $value | humanizeDuration }}"
          runbook: docs/runbooks.md#requestsslow

      - alert: CallsFail
        expr: |
          sum by (service) (rate(microblog_rpc_client_seconds_count{
            code=~"UNAVAILABLE|DEADLINE_EXCEEDED|RESOURCE_EXHAUSTED|UNIMPLEMENTED|INTERNAL|UNKNOWN"
          }[5m])) / sum by (service) (rate(microblog_rpc_client_seconds_count[5m])) > 0.05
        for: 5m
        labels: { severity: page }
        annotations:
          summary: "{{ $value | humanizePercentage }} of the calls to {{ $labels.service }} fail"
          runbook: docs/runbooks.md#callsfail

      - alert: OutboxStuck
        expr: max by (database) (microblog_outbox_oldest_seconds) > 60
        for: 2m
        labels: { severity: page }
        annotations:
          summary: "events have waited for {{ $value | humanizeDuration }} in the outbox of {{ $labels.database }}"
          runbook: docs/runbooks.md#outboxstuck

      - alert: BrokerAlarm
        expr: sum(microblog_publishers_blocked) > 0
        for: 1m
        labels: { severity: page }
        annotations:
          summary: "RabbitMQ is low on memory or disk and takes no messages"
          runbook: docs/runbooks.md#brokeralarm

      - alert: BacklogUnknown
        expr: |
          max by (part) (microblog_backlog_known) == 0
            or absent(microblog_backlog_known)
        for: 5m
        labels: { severity: page }
        annotations:
          summary: "the lengths of the outboxes and queues are unknown"
          runbook: docs/runbooks.md#backlogunknown

      - alert: LoopDown
        expr: max by (loop) (microblog_loop_up) == 0
        for: 2m
        labels: { severity: page }
        annotations:
          summary: "{{ $labels.loop }}: every process that runs it waits for a server"
          runbook: docs/runbooks.md#loopdown

      - alert: QueueLong
        expr: max by (queue) (microblog_queue_messages{queue!~".+[.]dead"}) > 10000
        for: 10m
        labels: { severity: page }
        annotations:
          summary: "{{ $value }} messages are in {{ $labels.queue }}"
          runbook: docs/runbooks.md#queuelong

      - alert: DeadLetters
        expr: max by (queue) (microblog_queue_messages{queue=~".+[.]dead"}) > 0
        for: 1m
        labels: { severity: ticket }
        annotations:
          summary: "{{ $value }} messages in {{ $labels.queue }}"
          runbook: docs/runbooks.md#deadletters

      - alert: FanoutLate
        expr: |
          histogram_quantile(0.95, sum by (le) (
            rate(microblog_fanout_lag_seconds_bucket[5m])
          )) > 10
        for: 10m
        labels: { severity: page }
        annotations:
          summary: "one tweet in twenty reaches timelines only after {{ $value | humanizeDuration }}"
          runbook: docs/runbooks.md#fanoutlate

      - alert: IndexLate
        expr: |
          histogram_quantile(0.95, sum by (le) (
            rate(microblog_index_lag_seconds_bucket[5m])
          )) > 30
        for: 10m
        labels: { severity: ticket }
        annotations:
          summary: "one tweet in twenty is in the index only after {{ $value | humanizeDuration }}"
          runbook: docs/runbooks.md#indexlate

      - alert: NotificationsLate
        expr: |
          histogram_quantile(0.95, sum by (le) (
            rate(microblog_notification_lag_seconds_bucket[5m])
          )) > 30
        for: 10m
        labels: { severity: ticket }
        annotations:
          summary: "one tweet in twenty notifies those it concerns only after {{ $value | humanizeDuration }}"
          runbook: docs/runbooks.md#notificationslate

      - alert: CacheCold
        expr: |
          sum(rate(microblog_fragments_missed_total{kind="tweet"}[10m]))
            / sum(rate(microblog_fragments_read_total[10m])) > 0.5
          and sum(rate(microblog_fragments_read_total[10m])) > 10
        for: 15m
        labels: { severity: ticket }
        annotations:
          summary: "{{ $value | humanizePercentage }} of the tweets on pages are not in the cache"
          runbook: docs/runbooks.md#cachecold

      - alert: FeedsRebuilt
        expr: sum(rate(microblog_feed_rebuild_seconds_count[5m])) > 20
        for: 10m
        labels: { severity: ticket }
        annotations:
          summary: "{{ $value }} timelines a second are built from the databases"
          runbook: docs/runbooks.md#feedsrebuilt

      - alert: RedisClusterDown
        expr: |
          max(microblog_redis_cluster_ok) == 0
            or max(microblog_redis_cluster_unserved_slots) > 0
        for: 1m
        labels: { severity: page }
        annotations:
          summary: "the Redis Cluster refuses keys: feeds of their users answer 503"
          runbook: docs/runbooks.md#redisclusterdown

      - alert: RedisNodeDown
        expr: |
          sum(max by (role) (microblog_redis_cluster_nodes{state="down"})) > 0
            or max(microblog_redis_cluster_masters_without_replica) > 0
        for: 5m
        labels: { severity: ticket }
        annotations:
          summary: "{{ $value }} nodes of the Redis Cluster are down, or masters without a replica"
          runbook: docs/runbooks.md#redisnodedown

      - alert: RedisReplicaLate
        expr: max by (replica) (microblog_redis_cluster_replica_lag_bytes) > 50e6
        for: 5m
        labels: { severity: ticket }
        annotations:
          summary: "{{ $labels.replica }} lacks {{ $value | humanize1024 }}B of its master's writes"
          runbook: docs/runbooks.md#redisreplicalate

      - alert: LiveLate
        expr: |
          histogram_quantile(0.95, sum by (le) (
            rate(microblog_live_lag_seconds_bucket[5m])
          )) > 5
        for: 5m
        labels: { severity: ticket }
        annotations:
          summary: "one event in twenty reaches live clients only after {{ $value | humanizeDuration }}"
          runbook: docs/runbooks.md#livelate

      - alert: StorageFails
        expr: sum(increase(microblog_storage_failures_total[10m])) > 2
        for: 5m
        labels: { severity: page }
        annotations:
          summary: "pictures and videos can't be stored or read"
          runbook: docs/runbooks.md#storagefails

      - alert: SiteMismatch
        expr: sum by (part) (increase(microblog_site_mismatches_total[1h])) > 0
        for: 5m
        labels: { severity: ticket }
        annotations:
          summary: "the site id of the {{ $labels.part }} differs, so nothing is deleted there"
          runbook: docs/runbooks.md#sitemismatch

      - alert: UploadsRefused
        expr: sum(rate(microblog_uploads_refused_total[5m])) > 0.1
        for: 10m
        labels: { severity: ticket }
        annotations:
          summary: "{{ $value | humanize }} uploads a second find no free thread"
          runbook: docs/runbooks.md#uploadsrefused

      - alert: ScheduledLate
        expr: max(microblog_scheduled_overdue_seconds) > 60
        for: 5m
        labels: { severity: ticket }
        annotations:
          summary: "a scheduled tweet is {{ $value | humanizeDuration }} overdue"
          runbook: docs/runbooks.md#scheduledlate

      - alert: AutoDeletionLate
        expr: max(microblog_auto_deletion_overdue_seconds) > 172800
        for: 5m
        labels: { severity: ticket }
        annotations:
          summary: "an automatic deletion is {{ $value | humanizeDuration }} overdue"
          runbook: docs/runbooks.md#autodeletionlate

      - alert: PollsLate
        expr: |
          histogram_quantile(0.95, sum by (le) (
            rate(microblog_poll_end_lag_seconds_bucket[5m])
          )) > 60
        for: 5m
        labels: { severity: ticket }
        annotations:
          summary: "one poll in twenty is ended {{ $value | humanizeDuration }} late"
          runbook: docs/runbooks.md#pollslate

      - alert: JobsStuck
        expr: max(microblog_job_wait_seconds) > 900
        for: 5m
        labels: { severity: ticket }
        annotations:
          summary: "an export or import has waited {{ $value | humanizeDuration }} for a worker"
          runbook: docs/runbooks.md#jobsstuck

      - alert: ModerationStuck
        expr: max(microblog_moderation_wait_seconds{part="effects"}) > 60
        for: 5m
        labels: { severity: page }
        annotations:
          summary: "a moderator's action is not applied after {{ $value | humanizeDuration }}"
          runbook: docs/runbooks.md#moderationstuck

      # Any user can subscribe with a service that refuses or hangs, so these three wake nobody.
      - alert: PushesRefused
        expr: |
          sum(increase(microblog_pushes_total{result="refused"}[1h]))
            / sum(increase(microblog_pushes_total{result=~"sent|refused"}[1h])) > 0.2
          and sum(increase(microblog_pushes_total{result="refused"}[1h])) >= 5
        for: 10m
        labels: { severity: ticket }
        annotations:
          summary: "{{ $value | humanizePercentage }} of the pushes are refused: check the clock and SITE_URL"
          runbook: docs/runbooks.md#pushesrefused

      - alert: PushesFail
        expr: |
          sum(increase(microblog_pushes_total{result=~"retried|failed|blocked"}[1h]))
            / sum(increase(microblog_pushes_total{result!="skipped"}[1h])) > 0.5
          and sum(increase(microblog_pushes_total{result=~"retried|failed|blocked"}[1h])) >= 10
        for: 10m
        labels: { severity: ticket }
        annotations:
          summary: "{{ $value | humanizePercentage }} of the attempts to push fail"
          runbook: docs/runbooks.md#pushesfail

      - alert: PushesLate
        expr: |
          histogram_quantile(0.95, sum by (le) (
            rate(microblog_push_lag_seconds_bucket[5m])
          )) > 60
        for: 10m
        labels: { severity: ticket }
        annotations:
          summary: "one push in twenty is accepted only after {{ $value | humanizeDuration }}"
          runbook: docs/runbooks.md#pusheslate

      # Other servers can cause most of these, and they retry, so none wakes anybody.
      - alert: FederationStuck
        expr: max by (kind) (microblog_federation_wait_seconds) > 300
        for: 10m
        labels: { severity: ticket }
        annotations:
          summary: "federation's job {{ $labels.kind }} has waited {{ $value | humanizeDuration }}"
          runbook: docs/runbooks.md#federationstuck

      - alert: FederationBacklog
        expr: |
          max by (kind) (microblog_federation_backlog{kind!="outgoing"}) > 5000
          or max by (kind) (microblog_federation_backlog{kind="outgoing"}) > 100000
        for: 30m
        labels: { severity: ticket }
        annotations:
          summary: "{{ $value }} {{ $labels.kind }} activities are waiting"
          runbook: docs/runbooks.md#federationbacklog

      - alert: FederationHostsFail
        expr: |
          sum(max by (state) (microblog_federation_hosts{state!="reachable"}))
            / sum(max by (state) (microblog_federation_hosts)) > 0.5
          and sum(max by (state) (microblog_federation_hosts{state!="reachable"})) >= 5
        for: 30m
        labels: { severity: ticket }
        annotations:
          summary: "{{ $value | humanizePercentage }} of the other servers are failing or dead"
          runbook: docs/runbooks.md#federationhostsfail

      - alert: DeliveriesRefused
        expr: |
          sum(increase(microblog_federation_deliveries_total{result="refused"}[1h]))
            / sum(increase(microblog_federation_deliveries_total{result=~"sent|refused"}[1h])) > 0.2
          and sum(increase(microblog_federation_deliveries_total{result="refused"}[1h])) >= 10
        for: 10m
        labels: { severity: ticket }
        annotations:
          summary: "other servers refuse {{ $value | humanizePercentage }} of the deliveries"
          runbook: docs/runbooks.md#deliveriesrefused

      - alert: InboxRefusesSignatures
        expr: |
          sum(increase(microblog_federation_refusals_total{reason=~"bad_signature|key_unavailable"}[1h])) >= 20
          unless sum(increase(microblog_federation_activities_total{result="applied"}[1h])) > 0
        for: 30m
        labels: { severity: ticket }
        annotations:
          summary: "the inbox refuses signatures, and no activity was applied for an hour"
          runbook: docs/runbooks.md#inboxrefusessignatures

      - alert: SingleSignOnFails
        expr: |
          sum(increase(microblog_sso_logins_total{result=~"failed|unreachable|refused"}[30m])) >= 5
          unless sum(increase(microblog_sso_logins_total{result="accepted"}[30m])) > 0
        for: 5m
        labels: { severity: ticket }
        annotations:
          summary: "single sign-on fails, and no log-in was accepted for half an hour"
          runbook: docs/runbooks.md#singlesignonfails
