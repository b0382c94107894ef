# The system of docker-compose.yml on a Redis Cluster of three masters and three replicas:
# docker compose -f docker-compose.yml -f docker-compose.cluster.yml up --wait
# On one machine it shows how the parts fit; docs/operations/redis-cluster.md says how to run a real one.
x-app: &app
  environment:
    REDIS_URL: redis+cluster://:${REDIS_PASSWORD:?}@redis:6379,redis-2:6379,redis-3:6379
  depends_on:
    redis-create: { condition: service_completed_successfully }

x-node: &node
  image: redis:7-alpine
  restart: unless-stopped
  logging: &logging { driver: local } # unlike the default driver, it rotates the logs
  # No snapshots: timelines restored from one would lack the entries after it.
  command:
    - redis-server
    - --save
    - ""
    - --requirepass
    - ${REDIS_PASSWORD:?}
    - --masterauth
    - ${REDIS_PASSWORD:?}
    - --maxmemory
    - ${REDIS_MAXMEMORY:-0} # of each node
    - --cluster-enabled
    - "yes"
    - --cluster-node-timeout
    - "5000"
    - --cluster-require-full-coverage
    - "no"
  environment: { REDISCLI_AUTH: "${REDIS_PASSWORD:?}" }
  healthcheck: &healthy
    test: ["CMD", "redis-cli", "ping"]
    interval: 2s
    timeout: 5s
    retries: 30

services:
  web: *app
  live: *app
  accounts-grpc: *app
  tweets-grpc: *app
  notifications-grpc: *app
  relay: *app
  tweets-worker: *app
  feed-worker: *app
  search-worker: *app
  notifications-worker: *app
  media: *app
  media-grpc: *app
  media-worker: *app
  live-worker: *app

  # Healthy when the cluster is, which the processes wait for.
  redis:
    <<: *node
    healthcheck:
      <<: *healthy
      test: ["CMD-SHELL", "redis-cli cluster info | grep -q cluster_state:ok"]
    networks: { default: { ipv4_address: 172.30.53.11 } }
  redis-2:
    <<: *node
    volumes: ["redis-2:/data"]
    networks: { default: { ipv4_address: 172.30.53.12 } }
  redis-3:
    <<: *node
    volumes: ["redis-3:/data"]
    networks: { default: { ipv4_address: 172.30.53.13 } }
  redis-4:
    <<: *node
    volumes: ["redis-4:/data"]
    networks: { default: { ipv4_address: 172.30.53.14 } }
  redis-5:
    <<: *node
    volumes: ["redis-5:/data"]
    networks: { default: { ipv4_address: 172.30.53.15 } }
  redis-6:
    <<: *node
    volumes: ["redis-6:/data"]
    networks: { default: { ipv4_address: 172.30.53.16 } }

  redis-create:
    image: redis:7-alpine
    restart: "no"
    logging: *logging
    environment: { REDISCLI_AUTH: "${REDIS_PASSWORD:?}" }
    command:
      - sh
      - -c
      - >-
        redis-cli -h redis cluster info | grep -q cluster_slots_assigned:[1-9] ||
        redis-cli --cluster create 172.30.53.11:6379 172.30.53.12:6379 172.30.53.13:6379
        172.30.53.14:6379 172.30.53.15:6379 172.30.53.16:6379 --cluster-replicas 1 --cluster-yes
    depends_on:
      redis: { condition: service_started }
      redis-2: { condition: service_healthy }
      redis-3: { condition: service_healthy }
      redis-4: { condition: service_healthy }
      redis-5: { condition: service_healthy }
      redis-6: { condition: service_healthy }

# The nodes know each other by address, so the other containers get theirs from `ip_range`.
networks:
  default:
    ipam: { config: [{ subnet: 172.30.53.0/24, ip_range: 172.30.53.128/25 }] }

volumes: # for nodes.conf: a node's id and its slots
  redis-2:
  redis-3:
  redis-4:
  redis-5:
  redis-6:
