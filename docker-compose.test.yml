# The four test servers by Docker: `make services` uses this where an engine answers.
# Published on loopback only, because the passwords are public.
services:
  postgres-test:
    image: postgres:15
    environment:
      POSTGRES_USER: test
      POSTGRES_PASSWORD: test
      POSTGRES_DB: test_db
    command: postgres -c max_connections=200 -c client_connection_check_interval=5s
    ports:
      - "127.0.0.1:5433:5432"
    healthcheck:
      # Over TCP: the image answers on its socket before it is set up.
      test: ["CMD", "pg_isready", "-h", "127.0.0.1", "-U", "test", "-d", "test_db"]
      interval: 2s
      timeout: 5s
      retries: 30

  redis-test:
    image: redis:7
    command: ["redis-server", "--save", ""] # timelines restored from a snapshot would lack the entries after it
    ports:
      - "127.0.0.1:6380:6379"
    healthcheck:
      test: ["CMD", "redis-cli", "ping"]
      interval: 2s
      timeout: 5s
      retries: 30

  rabbitmq-test:
    image: rabbitmq:3-management
    hostname: rabbitmq-test # names the folder of the node's data
    environment:
      RABBITMQ_DEFAULT_USER: test
      RABBITMQ_DEFAULT_PASS: test
    ports:
      - "127.0.0.1:5673:5672"
      - "127.0.0.1:15673:15672"
    healthcheck:
      # `ping` succeeds before AMQP does.
      test: ["CMD", "rabbitmq-diagnostics", "-q", "check_port_listener", "5672"]
      interval: 5s
      timeout: 15s
      retries: 20

  elasticsearch-test:
    image: elasticsearch:8.11.0
    environment:
      discovery.type: single-node
      xpack.security.enabled: "false"
      cluster.routing.allocation.disk.threshold_enabled: "false" # a full disk would make indices read-only
      ES_JAVA_OPTS: -Xms512m -Xmx512m
    ports:
      - "127.0.0.1:9201:9200"
    healthcheck:
      test: ["CMD-SHELL", "curl -fs --noproxy '*' 'http://127.0.0.1:9200/_cluster/health?wait_for_status=yellow&timeout=3s'"]
      interval: 3s
      timeout: 10s
      retries: 40
