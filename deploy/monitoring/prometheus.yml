# Scrapes the processes of one machine. MONITOR_LISTEN sets the port of each process; these are the
# ports of docs/operations/monitoring.md.
#   prometheus --config.file=deploy/monitoring/prometheus.yml
global:
  scrape_interval: 15s
  evaluation_interval: 15s

rule_files:
  - alerts.yml

scrape_configs:
  - job_name: web
    static_configs: [{ targets: ["127.0.0.1:9101"] }]
  - job_name: accounts
    static_configs: [{ targets: ["127.0.0.1:9102"] }]
  - job_name: tweets
    static_configs: [{ targets: ["127.0.0.1:9103"] }]
  - job_name: relay
    static_configs: [{ targets: ["127.0.0.1:9104"] }]
  - job_name: feed_worker
    static_configs: [{ targets: ["127.0.0.1:9105"] }]
  - job_name: search_worker
    static_configs: [{ targets: ["127.0.0.1:9106"] }]
  - job_name: tweets_worker
    static_configs: [{ targets: ["127.0.0.1:9107"] }]
  - job_name: notifications_worker
    static_configs: [{ targets: ["127.0.0.1:9108"] }]
  - job_name: live_worker
    static_configs: [{ targets: ["127.0.0.1:9109"] }]
  - job_name: notifications
    static_configs: [{ targets: ["127.0.0.1:9110"] }]
  - job_name: live
    static_configs: [{ targets: ["127.0.0.1:9111"] }]
  - job_name: media
    static_configs: [{ targets: ["127.0.0.1:9112"] }]
  - job_name: media_server
    static_configs: [{ targets: ["127.0.0.1:9113"] }]
  - job_name: media_worker
    static_configs: [{ targets: ["127.0.0.1:9114"] }]
