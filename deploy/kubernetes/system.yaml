# The namespace, the configuration, the migrations and the network policies.
#
# Create the Secret `microblog` with DATABASE_URL, REDIS_URL, RABBITMQ_URL, ELASTICSEARCH_URL,
# EMAIL_URL, GRPC_TOKEN_KEYS, SECRET_KEY, JWT_SIGNING_KEY and JWT_VERIFYING_KEY. Each process gets only
# the keys that it uses; only web and accounts-grpc get the signing key. For TLS see
# docs/operations/tls.md: mount the authority's certificate from a ConfigMap and set TLS_CA_FILE in
# `microblog` below. docs/operations/running.md writes the keys into .env; add the URLs to it, then run
#
#   kubectl -n microblog create secret generic microblog --from-env-file=.env
apiVersion: v1
kind: Namespace
metadata:
  name: microblog
  labels: {pod-security.kubernetes.io/enforce: restricted}
---
apiVersion: v1
kind: ConfigMap
metadata: {name: microblog, namespace: microblog}
data:
  ALLOWED_HOSTS: microblog.example.com
  EMAIL_FROM: microblog@microblog.example.com
  BROADCAST_GAP_SECONDS: "2" # see docs/operations/mail.md
  MEMBERS_ONLY: "off" # see docs/operations/private-site.md
  FEDERATION: "off" # see docs/operations/federation.md
  FEDERATION_MEDIA_GB: "5"
  SITE_LANGUAGES: "en"
  TWEET_LENGTH: "280"
  SESSION_DAYS: "14"
  NUM_PROXIES: "1"
  MONITOR_LISTEN: 0.0.0.0:9100
  # See docs/operations/single-sign-on.md. Add OIDC_CLIENT_SECRET to the Secret.
  OIDC_ISSUER: ""
  OIDC_CLIENT_ID: ""
  OIDC_NAME: ""
  OIDC_MEMBERS: ""
  OIDC_MODERATORS: ""
  PASSWORD_LOGIN: "true"
  # Uploads answer 503 until you name a private bucket. Add S3_ACCESS_KEY and S3_SECRET_KEY to the Secret.
  S3_BUCKET: ""
  S3_ENDPOINT_URL: "" # empty for Amazon's
  S3_REGION: ""
  # See docs/operations/outgoing.md.
  PUSH: "on"
  LINK_PREVIEWS: "off"
  OUTGOING_ALLOW: ""
  OUTGOING_DENY: "" # the cluster's networks, if they have public addresses
---
# For processes that call other services.
apiVersion: v1
kind: ConfigMap
metadata: {name: microblog-grpc, namespace: microblog}
data:
  USERS_GRPC: dns:///accounts-grpc:50051
  TWEETS_GRPC: dns:///tweets-grpc:50052
  NOTIFICATIONS_GRPC: dns:///notifications-grpc:50053
  MEDIA_GRPC: dns:///media-grpc:50056
---
# Runs while the site is stopped. docs/operations/upgrading.md has the commands, which also put your
# image in the place of the name that these manifests use.
apiVersion: batch/v1
kind: Job
metadata: {name: migrate, namespace: microblog}
spec:
  backoffLimit: 3
  template:
    metadata:
      labels: {app: microblog, process: migrate}
    spec:
      restartPolicy: Never
      automountServiceAccountToken: false
      securityContext:
        runAsNonRoot: true
        runAsUser: 10001
        seccompProfile: {type: RuntimeDefault}
      containers:
        - name: migrate
          image: microblog:latest
          command: [python, manage.py, migrate_databases]
          envFrom:
            - configMapRef: {name: microblog}
          env:
            - {name: DATABASE_URL, valueFrom: {secretKeyRef: {name: microblog, key: DATABASE_URL}}}
            - {name: SECRET_KEY, valueFrom: {secretKeyRef: {name: microblog, key: SECRET_KEY}}}
            - {name: JWT_VERIFYING_KEY, valueFrom: {secretKeyRef: {name: microblog, key: JWT_VERIFYING_KEY}}}
            # required by the settings and not used
            - {name: REDIS_URL, value: "redis://none.invalid:6379/0"}
            - {name: RABBITMQ_URL, value: "amqp://none.invalid:5672/"}
            - {name: ELASTICSEARCH_URL, value: "http://none.invalid:9200"}
            - {name: JWT_SIGNING_KEY, value: "none"}
            - {name: OIDC_CLIENT_SECRET, value: "none"}
          resources:
            requests: {cpu: 100m, memory: 256Mi}
            limits: {memory: 512Mi}
          securityContext:
            allowPrivilegeEscalation: false
            readOnlyRootFilesystem: true
            capabilities: {drop: [ALL]}
---
# Denies all incoming traffic except what the policies below allow. If you also restrict outgoing
# traffic, let notifications-worker reach the internet on port 443, and media-worker on 80 and 443.
# With single sign-on, web and accounts-grpc must reach the provider.
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata: {name: closed, namespace: microblog}
spec:
  podSelector: {}
  policyTypes: [Ingress]
---
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata: {name: web, namespace: microblog}
spec:
  podSelector: {matchExpressions: [{key: process, operator: In, values: [web, live, media]}]}
  policyTypes: [Ingress]
  ingress:
    - from: [{podSelector: {matchLabels: {process: proxy}}}]
      ports: [{port: http}]
---
# The Ingress controller may run anywhere. If others can reach the cluster's pods, name yours in `from`:
# they could choose the address that the rate limits count.
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata: {name: proxy, namespace: microblog}
spec:
  podSelector: {matchLabels: {process: proxy}}
  policyTypes: [Ingress]
  ingress:
    - ports: [{port: http}]
---
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata: {name: grpc, namespace: microblog}
spec:
  podSelector: {matchExpressions: [{key: process, operator: In, values: [accounts-grpc, tweets-grpc, notifications-grpc, media-grpc]}]}
  policyTypes: [Ingress]
  ingress:
    - from: [{podSelector: {matchLabels: {app: microblog}}}]
      ports: [{port: grpc}]
---
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata: {name: monitoring, namespace: microblog}
spec:
  podSelector: {matchLabels: {app: microblog}}
  policyTypes: [Ingress]
  ingress:
    - from: [{namespaceSelector: {matchLabels: {kubernetes.io/metadata.name: monitoring}}}]
      ports: [{port: 9100}]
