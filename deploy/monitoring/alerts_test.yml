# promtool test rules deploy/monitoring/alerts_test.yml
# Where a threshold matters, an alert has two cases: at it and just below.
rule_files: [alerts.yml]
evaluation_interval: 1m

tests:
  - name: a process does not answer
    interval: 1m
    input_series:
      - { series: 'up{job="relay", instance="a:9104"}', values: "1 1 0x10" }
      - { series: 'up{job="web", instance="a:9101"}', values: "1x10" }
    alert_rule_test:
      - { alertname: ProcessDown, eval_time: 3m, exp_alerts: [] }
      - alertname: ProcessDown
        eval_time: 5m
        exp_alerts:
          - exp_labels: { severity: page, job: relay, instance: "a:9104" }
            exp_annotations:
              summary: relay on a:9104 does not answer
              runbook: docs/runbooks.md#processdown

  - name: one request in ten fails, then one in a hundred
    interval: 1m
    input_series:
      - series: 'microblog_http_request_seconds_count{route="/feed", status="200"}'
        values: "0+90x20 1800+99x20"
      - series: 'microblog_http_request_seconds_count{route="/feed", status="503"}'
        values: "0+10x20 200+1x20"
    alert_rule_test:
      - alertname: RequestsFail
        eval_time: 15m
        exp_alerts:
          - exp_labels: { severity: page }
            exp_annotations:
              summary: 10% of the requests fail
              runbook: docs/runbooks.md#requestsfail
      - { alertname: RequestsFail, eval_time: 35m, exp_alerts: [] }

  - name: only the feed is slow
    interval: 1m
    input_series:
      - series: 'microblog_http_request_seconds_bucket{method="GET", route="/feed", le="1.0"}'
        values: "0+50x20"
      - series: 'microblog_http_request_seconds_bucket{method="GET", route="/feed", le="2.5"}'
        values: "0+100x20"
      - series: 'microblog_http_request_seconds_bucket{method="GET", route="/feed", le="+Inf"}'
        values: "0+100x20"
      - series: 'microblog_http_request_seconds_bucket{method="GET", route="/search", le="1.0"}'
        values: "0+100x20"
      - series: 'microblog_http_request_seconds_bucket{method="GET", route="/search", le="+Inf"}'
        values: "0+100x20"
    alert_rule_test:
      - alertname: RequestsSlow
        eval_time: 18m
        exp_alerts:
          - exp_labels: { severity: page, method: GET, route: /feed }
            exp_annotations:
              summary: one in a hundred GET /feed takes over 2.47s
              runbook: docs/runbooks.md#requestsslow

  - name: accounts is down, tweets answers NOT_FOUND
    interval: 1m
    input_series:
      - series: 'microblog_rpc_client_seconds_count{service="user_service.User", code="OK"}'
        values: "0+75x20"
      - series: 'microblog_rpc_client_seconds_count{service="user_service.User", code="UNAVAILABLE"}'
        values: "0+25x20"
      - series: 'microblog_rpc_client_seconds_count{service="tweet_service.Tweet", code="NOT_FOUND"}'
        values: "0+100x20"
    alert_rule_test:
      - alertname: CallsFail
        eval_time: 12m
        exp_alerts:
          - exp_labels: { severity: page, service: user_service.User }
            exp_annotations:
              summary: 25% of the calls to user_service.User fail
              runbook: docs/runbooks.md#callsfail

  - name: the outbox is not published, and two relays report it
    interval: 1m
    input_series:
      - { series: 'microblog_outbox_oldest_seconds{database="default", instance="a"}', values: "0+60x10" }
      - { series: 'microblog_outbox_oldest_seconds{database="default", instance="b"}', values: "0+60x10" }
      - { series: 'microblog_outbox_oldest_seconds{database="feed", instance="a"}', values: "1x10" }
    alert_rule_test:
      - { alertname: OutboxStuck, eval_time: 3m, exp_alerts: [] }
      - alertname: OutboxStuck
        eval_time: 5m
        exp_alerts:
          - exp_labels: { severity: page, database: default }
            exp_annotations:
              summary: events have waited for 5m 0s in the outbox of default
              runbook: docs/runbooks.md#outboxstuck

  - name: RabbitMQ blocks one of two relays
    interval: 1m
    input_series:
      - { series: 'microblog_publishers_blocked{instance="a"}', values: "0 0 1x10" }
      - { series: 'microblog_publishers_blocked{instance="b"}', values: "0x12" }
    alert_rule_test:
      - { alertname: BrokerAlarm, eval_time: 2m, exp_alerts: [] }
      - alertname: BrokerAlarm
        eval_time: 4m
        exp_alerts:
          - exp_labels: { severity: page }
            exp_annotations:
              summary: RabbitMQ is low on memory or disk and takes no messages
              runbook: docs/runbooks.md#brokeralarm

  - name: one of two relays cannot read the queues
    interval: 1m
    input_series:
      - { series: 'microblog_backlog_known{part="queues", instance="a"}', values: "0x10" }
      - { series: 'microblog_backlog_known{part="queues", instance="b"}', values: "1x10" }
    alert_rule_test:
      - { alertname: BacklogUnknown, eval_time: 8m, exp_alerts: [] }

  - name: no relay can read the queues
    interval: 1m
    input_series:
      - { series: 'microblog_backlog_known{part="queues"}', values: "0x10" }
      - { series: 'microblog_backlog_known{part="outbox"}', values: "1x10" }
    alert_rule_test:
      - alertname: BacklogUnknown
        eval_time: 8m
        exp_alerts:
          - exp_labels: { severity: page, part: queues }
            exp_annotations: &unknown
              summary: the lengths of the outboxes and queues are unknown
              runbook: docs/runbooks.md#backlogunknown

  - name: no relay runs
    interval: 1m
    input_series: []
    alert_rule_test:
      - alertname: BacklogUnknown
        eval_time: 8m
        exp_alerts:
          - exp_labels: { severity: page }
            exp_annotations: *unknown

  - name: one of two feed workers waits, and so does the only search worker
    interval: 1m
    input_series:
      - { series: 'microblog_loop_up{loop="general_tweets", instance="a"}', values: "0x10" }
      - { series: 'microblog_loop_up{loop="general_tweets", instance="b"}', values: "1x10" }
      - { series: 'microblog_loop_up{loop="search_tweets", instance="a"}', values: "0x10" }
    alert_rule_test:
      - alertname: LoopDown
        eval_time: 5m
        exp_alerts:
          - exp_labels: { severity: page, loop: search_tweets }
            exp_annotations:
              summary: "search_tweets: every process that runs it waits for a server"
              runbook: docs/runbooks.md#loopdown

  - name: a queue and its dead letters
    interval: 1m
    input_series:
      - { series: 'microblog_queue_messages{queue="general_tweets"}', values: "10001x20" }
      - { series: 'microblog_queue_messages{queue="search_tweets"}', values: "9999x20" }
      - { series: 'microblog_queue_messages{queue="general_tweets.dead"}', values: "0x10 3x10" }
    alert_rule_test:
      - alertname: QueueLong
        eval_time: 15m
        exp_alerts:
          - exp_labels: { severity: page, queue: general_tweets }
            exp_annotations:
              summary: 10001 messages are in general_tweets
              runbook: docs/runbooks.md#queuelong
      - { alertname: DeadLetters, eval_time: 9m, exp_alerts: [] }
      - alertname: DeadLetters
        eval_time: 15m
        exp_alerts:
          - exp_labels: { severity: ticket, queue: general_tweets.dead }
            exp_annotations:
              summary: 3 messages in general_tweets.dead
              runbook: docs/runbooks.md#deadletters

  - name: the fan-out and the index are late
    interval: 1m
    input_series:
      - { series: 'microblog_fanout_lag_seconds_bucket{le="10.0"}', values: "0+90x20" }
      - { series: 'microblog_fanout_lag_seconds_bucket{le="30.0"}', values: "0+100x20" }
      - { series: 'microblog_fanout_lag_seconds_bucket{le="+Inf"}', values: "0+100x20" }
      - { series: 'microblog_index_lag_seconds_bucket{le="30.0"}', values: "0+90x20" }
      - { series: 'microblog_index_lag_seconds_bucket{le="60.0"}', values: "0+100x20" }
      - { series: 'microblog_index_lag_seconds_bucket{le="+Inf"}', values: "0+100x20" }
      - { series: 'microblog_notification_lag_seconds_bucket{le="30.0"}', values: "0+90x20" }
      - { series: 'microblog_notification_lag_seconds_bucket{le="60.0"}', values: "0+100x20" }
      - { series: 'microblog_notification_lag_seconds_bucket{le="+Inf"}', values: "0+100x20" }
    alert_rule_test:
      - alertname: FanoutLate
        eval_time: 18m
        exp_alerts:
          - exp_labels: { severity: page }
            exp_annotations:
              summary: one tweet in twenty reaches timelines only after 20s
              runbook: docs/runbooks.md#fanoutlate
      - alertname: IndexLate
        eval_time: 18m
        exp_alerts:
          - exp_labels: { severity: ticket }
            exp_annotations:
              summary: one tweet in twenty is in the index only after 45s
              runbook: docs/runbooks.md#indexlate
      - alertname: NotificationsLate
        eval_time: 18m
        exp_alerts:
          - exp_labels: { severity: ticket }
            exp_annotations:
              summary: one tweet in twenty notifies those it concerns only after 45s
              runbook: docs/runbooks.md#notificationslate

  - name: Redis was emptied
    interval: 1m
    input_series:
      - { series: 'microblog_fragments_read_total', values: "0+6000x40" }
      - { series: 'microblog_fragments_missed_total{kind="tweet"}', values: "0+4500x40" }
      - { series: 'microblog_feed_rebuild_seconds_count', values: "0+1500x40" }
    alert_rule_test:
      - alertname: CacheCold
        eval_time: 35m
        exp_alerts:
          - exp_labels: { severity: ticket }
            exp_annotations:
              summary: 75% of the tweets on pages are not in the cache
              runbook: docs/runbooks.md#cachecold
      - alertname: FeedsRebuilt
        eval_time: 35m
        exp_alerts:
          - exp_labels: { severity: ticket }
            exp_annotations:
              summary: 25 timelines a second are built from the databases
              runbook: docs/runbooks.md#feedsrebuilt

  - name: a few readers find a cold cache
    interval: 1m
    input_series:
      - { series: 'microblog_fragments_read_total', values: "0+60x40" }
      - { series: 'microblog_fragments_missed_total{kind="tweet"}', values: "0+60x40" }
    alert_rule_test:
      - { alertname: CacheCold, eval_time: 35m, exp_alerts: [] }

  - name: slots of the Redis Cluster are not served for a minute, then no node answers
    interval: 1m
    input_series:
      - { series: 'microblog_redis_cluster_unserved_slots', values: "0x4 5461x4 0x4 _x8" }
      - { series: 'microblog_redis_cluster_ok', values: "1x12 0x8" }
    alert_rule_test:
      - { alertname: RedisClusterDown, eval_time: 4m, exp_alerts: [] }
      - alertname: RedisClusterDown
        eval_time: 8m
        exp_alerts: &redis_down
          - exp_labels: { severity: page }
            exp_annotations:
              summary: "the Redis Cluster refuses keys: feeds of their users answer 503"
              runbook: docs/runbooks.md#redisclusterdown
      - { alertname: RedisClusterDown, eval_time: 12m, exp_alerts: [] }
      - { alertname: RedisClusterDown, eval_time: 18m, exp_alerts: *redis_down }

  - name: a replica is down, so its master has none
    interval: 1m
    input_series:
      - series: 'microblog_redis_cluster_nodes{role="replica", state="down"}'
        values: "0x4 1x10"
      - series: 'microblog_redis_cluster_nodes{role="master", state="down"}'
        values: "0x14"
      - { series: 'microblog_redis_cluster_masters_without_replica', values: "0x4 1x10" }
    alert_rule_test:
      - { alertname: RedisNodeDown, eval_time: 9m, exp_alerts: [] }
      - alertname: RedisNodeDown
        eval_time: 12m
        exp_alerts:
          - exp_labels: { severity: ticket }
            exp_annotations:
              summary: 1 nodes of the Redis Cluster are down, or masters without a replica
              runbook: docs/runbooks.md#redisnodedown

  - name: a replica of Redis is late, another is not
    interval: 1m
    input_series:
      - series: 'microblog_redis_cluster_replica_lag_bytes{replica="a:6379"}'
        values: "64000000x10"
      - series: 'microblog_redis_cluster_replica_lag_bytes{replica="b:6379"}'
        values: "40000000x10"
    alert_rule_test:
      - alertname: RedisReplicaLate
        eval_time: 8m
        exp_alerts:
          - exp_labels: { severity: ticket, replica: "a:6379" }
            exp_annotations:
              summary: a:6379 lacks 61.04MiB of its master's writes
              runbook: docs/runbooks.md#redisreplicalate

  - name: live clients get their events late
    interval: 1m
    input_series:
      - { series: 'microblog_live_lag_seconds_bucket{le="5"}', values: "0x20" }
      - { series: 'microblog_live_lag_seconds_bucket{le="10"}', values: "0+100x20" }
      - { series: 'microblog_live_lag_seconds_bucket{le="+Inf"}', values: "0+100x20" }
    alert_rule_test:
      - alertname: LiveLate
        eval_time: 15m
        exp_alerts:
          - exp_labels: { severity: ticket }
            exp_annotations:
              summary: one event in twenty reaches live clients only after 9.75s
              runbook: docs/runbooks.md#livelate

  - name: the storage hangs, and uploads pile up
    interval: 1m
    input_series:
      - { series: 'microblog_storage_failures_total', values: "0+5x20" }
      - { series: 'microblog_uploads_refused_total', values: "0+120x20" }
    alert_rule_test:
      - alertname: StorageFails
        eval_time: 18m
        exp_alerts:
          - exp_labels: { severity: page }
            exp_annotations:
              summary: pictures and videos can't be stored or read
              runbook: docs/runbooks.md#storagefails
      - alertname: UploadsRefused
        eval_time: 18m
        exp_alerts:
          - exp_labels: { severity: ticket }
            exp_annotations:
              summary: 2 uploads a second find no free thread
              runbook: docs/runbooks.md#uploadsrefused

  - name: the storage belongs to another site
    interval: 1m
    input_series:
      - { series: 'microblog_site_mismatches_total{part="storage"}', values: "0+1x20" }
    alert_rule_test:
      - alertname: SiteMismatch
        eval_time: 18m
        exp_alerts:
          - exp_labels: { severity: ticket, part: storage }
            exp_annotations:
              summary: the site id of the storage differs, so nothing is deleted there
              runbook: docs/runbooks.md#sitemismatch

  - name: a scheduled tweet is minutes overdue
    interval: 1m
    input_series:
      - { series: 'microblog_scheduled_overdue_seconds', values: "600x20" }
    alert_rule_test:
      - alertname: ScheduledLate
        eval_time: 15m
        exp_alerts:
          - exp_labels: { severity: ticket }
            exp_annotations:
              summary: a scheduled tweet is 10m 0s overdue
              runbook: docs/runbooks.md#scheduledlate

  - name: an automatic deletion is days overdue
    interval: 1m
    input_series:
      - { series: 'microblog_auto_deletion_overdue_seconds', values: "259200x20" }
    alert_rule_test:
      - alertname: AutoDeletionLate
        eval_time: 15m
        exp_alerts:
          - exp_labels: { severity: ticket }
            exp_annotations:
              summary: an automatic deletion is 3d 0h 0m 0s overdue
              runbook: docs/runbooks.md#autodeletionlate

  - name: one poll in twenty is ended minutes late
    interval: 1m
    input_series:
      - { series: 'microblog_poll_end_lag_seconds_bucket{le="60"}', values: "0x20" }
      - { series: 'microblog_poll_end_lag_seconds_bucket{le="300"}', values: "0+60x20" }
      - { series: 'microblog_poll_end_lag_seconds_bucket{le="+Inf"}', values: "0+60x20" }
    alert_rule_test:
      - alertname: PollsLate
        eval_time: 15m
        exp_alerts:
          - exp_labels: { severity: ticket }
            exp_annotations:
              summary: one poll in twenty is ended 4m 48s late
              runbook: docs/runbooks.md#pollslate

  - name: an export or import has waited minutes for a worker
    interval: 1m
    input_series:
      - { series: 'microblog_job_wait_seconds', values: "1200x20" }
    alert_rule_test:
      - alertname: JobsStuck
        eval_time: 15m
        exp_alerts:
          - exp_labels: { severity: ticket }
            exp_annotations:
              summary: an export or import has waited 20m 0s for a worker
              runbook: docs/runbooks.md#jobsstuck

  - name: a moderator's action is not applied after minutes
    interval: 1m
    input_series:
      - { series: 'microblog_moderation_wait_seconds{part="effects"}', values: "600x20" }
      - { series: 'microblog_moderation_wait_seconds{part="queue"}', values: "9000x20" }
    alert_rule_test:
      - alertname: ModerationStuck
        eval_time: 15m
        exp_alerts:
          - exp_labels: { severity: page }
            exp_annotations:
              summary: a moderator's action is not applied after 10m 0s
              runbook: docs/runbooks.md#moderationstuck

  - name: a wrong clock makes push services refuse every push
    interval: 1m
    input_series:
      - { series: 'microblog_pushes_total{result="refused"}', values: "0+1x80" }
    alert_rule_test:
      - alertname: PushesRefused
        eval_time: 75m
        exp_alerts:
          - exp_labels: { severity: ticket }
            exp_annotations:
              summary: "100% of the pushes are refused: check the clock and SITE_URL"
              runbook: docs/runbooks.md#pushesrefused
      - alertname: PushesFail
        eval_time: 75m
        exp_alerts: []

  - name: one push service refuses its pushes
    interval: 1m
    input_series:
      - { series: 'microblog_pushes_total{result="sent"}', values: "0+3x80" }
      - { series: 'microblog_pushes_total{result="refused"}', values: "0+1x80" }
    alert_rule_test:
      - alertname: PushesRefused
        eval_time: 75m
        exp_alerts:
          - exp_labels: { severity: ticket }
            exp_annotations:
              summary: "25% of the pushes are refused: check the clock and SITE_URL"
              runbook: docs/runbooks.md#pushesrefused

  - name: most attempts to push fail
    interval: 1m
    input_series:
      - { series: 'microblog_pushes_total{result="sent"}', values: "0+2x80" }
      - { series: 'microblog_pushes_total{result="retried"}', values: "0+4x80" }
      - { series: 'microblog_pushes_total{result="failed"}', values: "0+1x80" }
      - { series: 'microblog_pushes_total{result="blocked"}', values: "0+1x80" }
      - { series: 'microblog_pushes_total{result="skipped"}', values: "0+50x80" }
    alert_rule_test:
      - alertname: PushesFail
        eval_time: 75m
        exp_alerts:
          - exp_labels: { severity: ticket }
            exp_annotations:
              summary: "75% of the attempts to push fail"
              runbook: docs/runbooks.md#pushesfail
      - alertname: PushesRefused
        eval_time: 75m
        exp_alerts: []

  - name: slightly fewer pushes are refused or fail
    interval: 1m
    input_series:
      - { series: 'microblog_pushes_total{result="sent"}', values: "0+81x80" }
      - { series: 'microblog_pushes_total{result="refused"}', values: "0+19x80" }
      - { series: 'microblog_pushes_total{result="retried"}', values: "0+99x80" }
    alert_rule_test:
      - alertname: PushesRefused
        eval_time: 75m
        exp_alerts: []
      - alertname: PushesFail
        eval_time: 75m
        exp_alerts: []

  - name: one device of a quiet site has a broken push service
    interval: 1m
    input_series:
      - { series: 'microblog_pushes_total{result="refused"}', values: "0x40 4x40" }
      - { series: 'microblog_pushes_total{result="retried"}', values: "0x40 9x40" }
    alert_rule_test:
      - alertname: PushesRefused
        eval_time: 75m
        exp_alerts: []
      - alertname: PushesFail
        eval_time: 75m
        exp_alerts: []

  - name: pushes are accepted late
    interval: 1m
    input_series:
      - { series: 'microblog_push_lag_seconds_bucket{le="60.0"}', values: "0+93x80" }
      - { series: 'microblog_push_lag_seconds_bucket{le="300.0"}', values: "0+100x80" }
      - { series: 'microblog_push_lag_seconds_bucket{le="+Inf"}', values: "0+100x80" }
    alert_rule_test:
      - alertname: PushesLate
        eval_time: 75m
        exp_alerts:
          - exp_labels: { severity: ticket }
            exp_annotations:
              summary: "one push in twenty is accepted only after 2m 8s"
              runbook: docs/runbooks.md#pusheslate

  - name: few pushes are accepted late
    interval: 1m
    input_series:
      - { series: 'microblog_push_lag_seconds_bucket{le="60.0"}', values: "0+96x80" }
      - { series: 'microblog_push_lag_seconds_bucket{le="300.0"}', values: "0+100x80" }
      - { series: 'microblog_push_lag_seconds_bucket{le="+Inf"}', values: "0+100x80" }
    alert_rule_test:
      - alertname: PushesLate
        eval_time: 75m
        exp_alerts: []

  - name: federation stays paused after a restore
    interval: 1m
    input_series:
      - { series: 'microblog_federation_wait_seconds{kind="send"}', values: "600x90" }
      - { series: 'microblog_federation_wait_seconds{kind="receive"}', values: "10x90" }
    alert_rule_test:
      - alertname: FederationStuck
        eval_time: 70m
        exp_alerts:
          - exp_labels: { severity: ticket, kind: send }
            exp_annotations:
              summary: federation's job send has waited 10m 0s
              runbook: docs/runbooks.md#federationstuck

  - name: the same backlog is long for the inbox and normal for deliveries
    interval: 1m
    input_series:
      - { series: 'microblog_federation_backlog{kind="incoming"}', values: "6000x90" }
      - { series: 'microblog_federation_backlog{kind="outgoing"}', values: "6000x90" }
    alert_rule_test:
      - alertname: FederationBacklog
        eval_time: 70m
        exp_alerts:
          - exp_labels: { severity: ticket, kind: incoming }
            exp_annotations:
              summary: 6000 incoming activities are waiting
              runbook: docs/runbooks.md#federationbacklog

  - name: a firewall keeps the worker from most servers
    interval: 1m
    input_series:
      - { series: 'microblog_federation_hosts{state="reachable"}', values: "2x90" }
      - { series: 'microblog_federation_hosts{state="failing"}', values: "4x90" }
      - { series: 'microblog_federation_hosts{state="dead"}', values: "2x90" }
    alert_rule_test:
      - alertname: FederationHostsFail
        eval_time: 70m
        exp_alerts:
          - exp_labels: { severity: ticket }
            exp_annotations:
              summary: 75% of the other servers are failing or dead
              runbook: docs/runbooks.md#federationhostsfail

  - name: other servers cannot fetch our keys
    interval: 1m
    input_series:
      - { series: 'microblog_federation_deliveries_total{result="refused"}', values: "0+3x90" }
      - { series: 'microblog_federation_deliveries_total{result="sent"}', values: "0+1x90" }
    alert_rule_test:
      - alertname: DeliveriesRefused
        eval_time: 70m
        exp_alerts:
          - exp_labels: { severity: ticket }
            exp_annotations:
              summary: other servers refuse 75% of the deliveries
              runbook: docs/runbooks.md#deliveriesrefused

  - name: a wrong clock makes the inbox refuse every signature
    interval: 1m
    input_series:
      - { series: 'microblog_federation_refusals_total{reason="bad_signature"}', values: "0+3x90" }
    alert_rule_test:
      - alertname: InboxRefusesSignatures
        eval_time: 70m
        exp_alerts:
          - exp_labels: { severity: ticket }
            exp_annotations:
              summary: the inbox refuses signatures, and no activity was applied for an hour
              runbook: docs/runbooks.md#inboxrefusessignatures

  - name: forged requests and two dead servers do not disturb a small site
    interval: 1m
    input_series:
      - { series: 'microblog_federation_refusals_total{reason="bad_signature"}', values: "0+900x90" }
      - { series: 'microblog_federation_activities_total{result="applied"}', values: "0+1x90" }
      - { series: 'microblog_federation_hosts{state="dead"}', values: "2x90" }
    alert_rule_test:
      - { alertname: InboxRefusesSignatures, eval_time: 70m, exp_alerts: [] }
      - { alertname: FederationHostsFail, eval_time: 70m, exp_alerts: [] }

  - name: an expired client secret fails every single sign-on
    interval: 1m
    input_series:
      - { series: 'microblog_sso_logins_total{result="failed"}', values: "0+1x30" }
      - { series: 'microblog_sso_logins_total{result="accepted"}', values: "40x30" }
    alert_rule_test:
      - alertname: SingleSignOnFails
        eval_time: 20m
        exp_alerts:
          - exp_labels: { severity: ticket }
            exp_annotations:
              summary: single sign-on fails, and no log-in was accepted for half an hour
              runbook: docs/runbooks.md#singlesignonfails

  - name: refused strangers raise no alert while members log in
    interval: 1m
    input_series:
      - { series: 'microblog_sso_logins_total{result="refused"}', values: "0+9x30" }
      - { series: 'microblog_sso_logins_total{result="accepted"}', values: "0+1x30" }
    alert_rule_test:
      - { alertname: SingleSignOnFails, eval_time: 20m, exp_alerts: [] }
