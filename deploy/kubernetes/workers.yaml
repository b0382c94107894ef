# Relay and workers. KEDA scales the workers by the length of their queues.
apiVersion: apps/v1
kind: Deployment
metadata:
  name: relay
  namespace: microblog
  labels: {app: microblog, process: relay}
spec:
  replicas: 2
  # A new pod serves for a while before an old one stops, so that clients resolve the name again.
  minReadySeconds: 10
  strategy: {type: RollingUpdate, rollingUpdate: {maxSurge: 1, maxUnavailable: 0}}
  selector: {matchLabels: {process: relay}}
  template:
    metadata:
      labels: {app: microblog, process: relay}
      annotations: {prometheus.io/scrape: "true", prometheus.io/port: "9100"}
    spec:
      automountServiceAccountToken: false
      terminationGracePeriodSeconds: 30
      topologySpreadConstraints:
        - {maxSkew: 1, topologyKey: kubernetes.io/hostname, whenUnsatisfiable: ScheduleAnyway, labelSelector: {matchLabels: {process: relay}}}
      securityContext:
        runAsNonRoot: true
        runAsUser: 10001
        seccompProfile: {type: RuntimeDefault}
      containers:
        - name: relay
          image: microblog:latest
          command: [python, manage.py, run_outbox_relay]
          envFrom:
            - configMapRef: {name: microblog}
            - configMapRef: {name: microblog-grpc}
          env:
            - {name: DATABASE_URL, valueFrom: {secretKeyRef: {name: microblog, key: DATABASE_URL}}}
            - {name: RABBITMQ_URL, valueFrom: {secretKeyRef: {name: microblog, key: RABBITMQ_URL}}}
            - {name: SECRET_KEY, valueFrom: {secretKeyRef: {name: microblog, key: SECRET_KEY}}}
            - {name: JWT_VERIFYING_KEY, valueFrom: {secretKeyRef: {name: microblog, key: JWT_VERIFYING_KEY}}}
            - {name: REDIS_URL, valueFrom: {secretKeyRef: {name: microblog, key: REDIS_URL}}}
            - {name: GRPC_TOKEN_KEYS, valueFrom: {secretKeyRef: {name: microblog, key: GRPC_TOKEN_KEYS}}}
            - {name: EMAIL_URL, valueFrom: {secretKeyRef: {name: microblog, key: EMAIL_URL, optional: true}}}
            # required by the settings and not used
            - {name: ELASTICSEARCH_URL, value: "http://none.invalid:9200"}
            - {name: JWT_SIGNING_KEY, value: "none"}
            - {name: OIDC_CLIENT_SECRET, value: "none"}
          readinessProbe: {httpGet: {path: /ready, port: 9100}, periodSeconds: 5, timeoutSeconds: 3}
          livenessProbe: {httpGet: {path: /health, port: 9100}, periodSeconds: 10, timeoutSeconds: 3}
          startupProbe: {httpGet: {path: /health, port: 9100}, periodSeconds: 1, failureThreshold: 60}
          resources:
            requests: {cpu: 100m, memory: 256Mi}
            limits: {memory: 512Mi}
          volumeMounts:
            - {name: tmp, mountPath: /tmp}
          securityContext:
            allowPrivilegeEscalation: false
            readOnlyRootFilesystem: true
            capabilities: {drop: [ALL]}
      volumes:
        - {name: tmp, emptyDir: {}}
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata: {name: relay, namespace: microblog}
spec:
  minAvailable: 1
  selector: {matchLabels: {process: relay}}
---
apiVersion: apps/v1
kind: Deployment
metadata:
  name: tweets-worker
  namespace: microblog
  labels: {app: microblog, process: tweets-worker}
spec:
  # A new pod serves for a while before an old one stops, so that clients resolve the name again.
  minReadySeconds: 10
  strategy: {type: RollingUpdate, rollingUpdate: {maxSurge: 1, maxUnavailable: 0}}
  selector: {matchLabels: {process: tweets-worker}}
  template:
    metadata:
      labels: {app: microblog, process: tweets-worker}
      annotations: {prometheus.io/scrape: "true", prometheus.io/port: "9100"}
    spec:
      automountServiceAccountToken: false
      terminationGracePeriodSeconds: 30
      topologySpreadConstraints:
        - {maxSkew: 1, topologyKey: kubernetes.io/hostname, whenUnsatisfiable: ScheduleAnyway, labelSelector: {matchLabels: {process: tweets-worker}}}
      securityContext:
        runAsNonRoot: true
        runAsUser: 10001
        seccompProfile: {type: RuntimeDefault}
      containers:
        - name: tweets-worker
          image: microblog:latest
          command: [python, manage.py, run_tweets_worker]
          envFrom:
            - configMapRef: {name: microblog}
            - configMapRef: {name: microblog-grpc}
          env:
            - {name: SERVICES, value: tweets}
            - {name: DATABASE_URL, valueFrom: {secretKeyRef: {name: microblog, key: DATABASE_URL}}}
            - {name: REDIS_URL, valueFrom: {secretKeyRef: {name: microblog, key: REDIS_URL}}}
            - {name: RABBITMQ_URL, valueFrom: {secretKeyRef: {name: microblog, key: RABBITMQ_URL}}}
            - {name: GRPC_TOKEN_KEYS, valueFrom: {secretKeyRef: {name: microblog, key: GRPC_TOKEN_KEYS}}}
            - {name: SECRET_KEY, valueFrom: {secretKeyRef: {name: microblog, key: SECRET_KEY}}}
            - {name: JWT_VERIFYING_KEY, valueFrom: {secretKeyRef: {name: microblog, key: JWT_VERIFYING_KEY}}}
          readinessProbe: {httpGet: {path: /ready, port: 9100}, periodSeconds: 5, timeoutSeconds: 3}
          livenessProbe: {httpGet: {path: /health, port: 9100}, periodSeconds: 10, timeoutSeconds: 3}
          startupProbe: {httpGet: {path: /health, port: 9100}, periodSeconds: 1, failureThreshold: 60}
          resources:
            requests: {cpu: 250m, memory: 256Mi}
            limits: {memory: 512Mi}
          volumeMounts:
            - {name: tmp, mountPath: /tmp}
          securityContext:
            allowPrivilegeEscalation: false
            readOnlyRootFilesystem: true
            capabilities: {drop: [ALL]}
      volumes:
        - {name: tmp, emptyDir: {}}
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata: {name: tweets-worker, namespace: microblog}
spec:
  minAvailable: 1
  selector: {matchLabels: {process: tweets-worker}}
---
apiVersion: keda.sh/v1alpha1
kind: ScaledObject
metadata: {name: tweets-worker, namespace: microblog}
spec:
  scaleTargetRef: {name: tweets-worker}
  minReplicaCount: 2
  maxReplicaCount: 4
  triggers:
    - type: rabbitmq
      metadata: {hostFromEnv: RABBITMQ_URL, protocol: amqp, queueName: tweet_counters, mode: QueueLength, value: "1000"}
---
apiVersion: apps/v1
kind: Deployment
metadata:
  name: feed-worker
  namespace: microblog
  labels: {app: microblog, process: feed-worker}
spec:
  # A new pod serves for a while before an old one stops, so that clients resolve the name again.
  minReadySeconds: 10
  strategy: {type: RollingUpdate, rollingUpdate: {maxSurge: 1, maxUnavailable: 0}}
  selector: {matchLabels: {process: feed-worker}}
  template:
    metadata:
      labels: {app: microblog, process: feed-worker}
      annotations: {prometheus.io/scrape: "true", prometheus.io/port: "9100"}
    spec:
      automountServiceAccountToken: false
      terminationGracePeriodSeconds: 30
      topologySpreadConstraints:
        - {maxSkew: 1, topologyKey: kubernetes.io/hostname, whenUnsatisfiable: ScheduleAnyway, labelSelector: {matchLabels: {process: feed-worker}}}
      securityContext:
        runAsNonRoot: true
        runAsUser: 10001
        seccompProfile: {type: RuntimeDefault}
      containers:
        - name: feed-worker
          image: microblog:latest
          command: [python, manage.py, run_feed_worker]
          envFrom:
            - configMapRef: {name: microblog}
            - configMapRef: {name: microblog-grpc}
          env:
            - {name: SERVICES, value: feed}
            - {name: DATABASE_URL, valueFrom: {secretKeyRef: {name: microblog, key: DATABASE_URL}}}
            - {name: REDIS_URL, valueFrom: {secretKeyRef: {name: microblog, key: REDIS_URL}}}
            - {name: RABBITMQ_URL, valueFrom: {secretKeyRef: {name: microblog, key: RABBITMQ_URL}}}
            - {name: GRPC_TOKEN_KEYS, valueFrom: {secretKeyRef: {name: microblog, key: GRPC_TOKEN_KEYS}}}
            - {name: SECRET_KEY, valueFrom: {secretKeyRef: {name: microblog, key: SECRET_KEY}}}
            - {name: JWT_VERIFYING_KEY, valueFrom: {secretKeyRef: {name: microblog, key: JWT_VERIFYING_KEY}}}
          readinessProbe: {httpGet: {path: /ready, port: 9100}, periodSeconds: 5, timeoutSeconds: 3}
          livenessProbe: {httpGet: {path: /health, port: 9100}, periodSeconds: 10, timeoutSeconds: 3}
          startupProbe: {httpGet: {path: /health, port: 9100}, periodSeconds: 1, failureThreshold: 60}
          resources:
            requests: {cpu: 250m, memory: 256Mi}
            limits: {memory: 512Mi}
          volumeMounts:
            - {name: tmp, mountPath: /tmp}
          securityContext:
            allowPrivilegeEscalation: false
            readOnlyRootFilesystem: true
            capabilities: {drop: [ALL]}
      volumes:
        - {name: tmp, emptyDir: {}}
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata: {name: feed-worker, namespace: microblog}
spec:
  minAvailable: 1
  selector: {matchLabels: {process: feed-worker}}
---
apiVersion: keda.sh/v1alpha1
kind: ScaledObject
metadata: {name: feed-worker, namespace: microblog}
spec:
  scaleTargetRef: {name: feed-worker}
  minReplicaCount: 2
  maxReplicaCount: 8
  triggers:
    - type: rabbitmq
      metadata: {hostFromEnv: RABBITMQ_URL, protocol: amqp, queueName: general_tweets, mode: QueueLength, value: "1000"}
    - type: rabbitmq
      metadata: {hostFromEnv: RABBITMQ_URL, protocol: amqp, queueName: feed_slices, mode: QueueLength, value: "100"}
    - type: rabbitmq
      metadata: {hostFromEnv: RABBITMQ_URL, protocol: amqp, queueName: feed_bulk, mode: QueueLength, value: "1000"}
---
apiVersion: apps/v1
kind: Deployment
metadata:
  name: search-worker
  namespace: microblog
  labels: {app: microblog, process: search-worker}
spec:
  # A new pod serves for a while before an old one stops, so that clients resolve the name again.
  minReadySeconds: 10
  strategy: {type: RollingUpdate, rollingUpdate: {maxSurge: 1, maxUnavailable: 0}}
  selector: {matchLabels: {process: search-worker}}
  template:
    metadata:
      labels: {app: microblog, process: search-worker}
      annotations: {prometheus.io/scrape: "true", prometheus.io/port: "9100"}
    spec:
      automountServiceAccountToken: false
      terminationGracePeriodSeconds: 30
      topologySpreadConstraints:
        - {maxSkew: 1, topologyKey: kubernetes.io/hostname, whenUnsatisfiable: ScheduleAnyway, labelSelector: {matchLabels: {process: search-worker}}}
      securityContext:
        runAsNonRoot: true
        runAsUser: 10001
        seccompProfile: {type: RuntimeDefault}
      containers:
        - name: search-worker
          image: microblog:latest
          command: [python, manage.py, run_search_worker]
          envFrom:
            - configMapRef: {name: microblog}
            - configMapRef: {name: microblog-grpc}
          env:
            - {name: SERVICES, value: search}
            - {name: DATABASE_URL, valueFrom: {secretKeyRef: {name: microblog, key: DATABASE_URL}}}
            - {name: REDIS_URL, valueFrom: {secretKeyRef: {name: microblog, key: REDIS_URL}}}
            - {name: RABBITMQ_URL, valueFrom: {secretKeyRef: {name: microblog, key: RABBITMQ_URL}}}
            - {name: ELASTICSEARCH_URL, valueFrom: {secretKeyRef: {name: microblog, key: ELASTICSEARCH_URL}}}
            - {name: GRPC_TOKEN_KEYS, valueFrom: {secretKeyRef: {name: microblog, key: GRPC_TOKEN_KEYS}}}
            - {name: SECRET_KEY, valueFrom: {secretKeyRef: {name: microblog, key: SECRET_KEY}}}
            - {name: JWT_VERIFYING_KEY, valueFrom: {secretKeyRef: {name: microblog, key: JWT_VERIFYING_KEY}}}
          readinessProbe: {httpGet: {path: /ready, port: 9100}, periodSeconds: 5, timeoutSeconds: 3}
          livenessProbe: {httpGet: {path: /health, port: 9100}, periodSeconds: 10, timeoutSeconds: 3}
          startupProbe: {httpGet: {path: /health, port: 9100}, periodSeconds: 1, failureThreshold: 60}
          resources:
            requests: {cpu: 250m, memory: 256Mi}
            limits: {memory: 512Mi}
          volumeMounts:
            - {name: tmp, mountPath: /tmp}
          securityContext:
            allowPrivilegeEscalation: false
            readOnlyRootFilesystem: true
            capabilities: {drop: [ALL]}
      volumes:
        - {name: tmp, emptyDir: {}}
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata: {name: search-worker, namespace: microblog}
spec:
  minAvailable: 1
  selector: {matchLabels: {process: search-worker}}
---
apiVersion: keda.sh/v1alpha1
kind: ScaledObject
metadata: {name: search-worker, namespace: microblog}
spec:
  scaleTargetRef: {name: search-worker}
  minReplicaCount: 2
  maxReplicaCount: 4
  triggers:
    - type: rabbitmq
      metadata: {hostFromEnv: RABBITMQ_URL, protocol: amqp, queueName: search_tweets, mode: QueueLength, value: "1000"}
    - type: rabbitmq
      metadata: {hostFromEnv: RABBITMQ_URL, protocol: amqp, queueName: search_slices, mode: QueueLength, value: "100"}
    - type: rabbitmq
      metadata: {hostFromEnv: RABBITMQ_URL, protocol: amqp, queueName: search_previews, mode: QueueLength, value: "1000"}
---
apiVersion: apps/v1
kind: Deployment
metadata:
  name: notifications-worker
  namespace: microblog
  labels: {app: microblog, process: notifications-worker}
spec:
  # A new pod serves for a while before an old one stops, so that clients resolve the name again.
  minReadySeconds: 10
  strategy: {type: RollingUpdate, rollingUpdate: {maxSurge: 1, maxUnavailable: 0}}
  selector: {matchLabels: {process: notifications-worker}}
  template:
    metadata:
      labels: {app: microblog, process: notifications-worker}
      annotations: {prometheus.io/scrape: "true", prometheus.io/port: "9100"}
    spec:
      automountServiceAccountToken: false
      terminationGracePeriodSeconds: 30
      topologySpreadConstraints:
        - {maxSkew: 1, topologyKey: kubernetes.io/hostname, whenUnsatisfiable: ScheduleAnyway, labelSelector: {matchLabels: {process: notifications-worker}}}
      securityContext:
        runAsNonRoot: true
        runAsUser: 10001
        seccompProfile: {type: RuntimeDefault}
      containers:
        - name: notifications-worker
          image: microblog:latest
          command: [python, manage.py, run_notifications_worker]
          envFrom:
            - configMapRef: {name: microblog}
            - configMapRef: {name: microblog-grpc}
          env:
            - {name: SERVICES, value: notifications}
            - {name: DATABASE_URL, valueFrom: {secretKeyRef: {name: microblog, key: DATABASE_URL}}}
            - {name: REDIS_URL, valueFrom: {secretKeyRef: {name: microblog, key: REDIS_URL}}}
            - {name: RABBITMQ_URL, valueFrom: {secretKeyRef: {name: microblog, key: RABBITMQ_URL}}}
            - {name: GRPC_TOKEN_KEYS, valueFrom: {secretKeyRef: {name: microblog, key: GRPC_TOKEN_KEYS}}}
            - {name: SECRET_KEY, valueFrom: {secretKeyRef: {name: microblog, key: SECRET_KEY}}}
            - {name: JWT_VERIFYING_KEY, valueFrom: {secretKeyRef: {name: microblog, key: JWT_VERIFYING_KEY}}}
          readinessProbe: {httpGet: {path: /ready, port: 9100}, periodSeconds: 5, timeoutSeconds: 3}
          livenessProbe: {httpGet: {path: /health, port: 9100}, periodSeconds: 10, timeoutSeconds: 3}
          startupProbe: {httpGet: {path: /health, port: 9100}, periodSeconds: 1, failureThreshold: 60}
          resources:
            requests: {cpu: 250m, memory: 256Mi}
            limits: {memory: 512Mi}
          volumeMounts:
            - {name: tmp, mountPath: /tmp}
          securityContext:
            allowPrivilegeEscalation: false
            readOnlyRootFilesystem: true
            capabilities: {drop: [ALL]}
      volumes:
        - {name: tmp, emptyDir: {}}
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata: {name: notifications-worker, namespace: microblog}
spec:
  minAvailable: 1
  selector: {matchLabels: {process: notifications-worker}}
---
apiVersion: keda.sh/v1alpha1
kind: ScaledObject
metadata: {name: notifications-worker, namespace: microblog}
spec:
  scaleTargetRef: {name: notifications-worker}
  minReplicaCount: 2
  maxReplicaCount: 4
  triggers:
    - type: rabbitmq
      metadata: {hostFromEnv: RABBITMQ_URL, protocol: amqp, queueName: notifications, mode: QueueLength, value: "1000"}
    - type: rabbitmq
      metadata: {hostFromEnv: RABBITMQ_URL, protocol: amqp, queueName: moderation, mode: QueueLength, value: "1000"}
---
apiVersion: apps/v1
kind: Deployment
metadata:
  name: live-worker
  namespace: microblog
  labels: {app: microblog, process: live-worker}
spec:
  # A new pod serves for a while before an old one stops, so that clients resolve the name again.
  minReadySeconds: 10
  strategy: {type: RollingUpdate, rollingUpdate: {maxSurge: 1, maxUnavailable: 0}}
  selector: {matchLabels: {process: live-worker}}
  template:
    metadata:
      labels: {app: microblog, process: live-worker}
      annotations: {prometheus.io/scrape: "true", prometheus.io/port: "9100"}
    spec:
      automountServiceAccountToken: false
      terminationGracePeriodSeconds: 30
      topologySpreadConstraints:
        - {maxSkew: 1, topologyKey: kubernetes.io/hostname, whenUnsatisfiable: ScheduleAnyway, labelSelector: {matchLabels: {process: live-worker}}}
      securityContext:
        runAsNonRoot: true
        runAsUser: 10001
        seccompProfile: {type: RuntimeDefault}
      containers:
        - name: live-worker
          image: microblog:latest
          command: [python, manage.py, run_live_worker]
          envFrom:
            - configMapRef: {name: microblog}
            - configMapRef: {name: microblog-grpc}
          env:
            - {name: SERVICES, value: live}
            - {name: DATABASE_URL, valueFrom: {secretKeyRef: {name: microblog, key: DATABASE_URL}}}
            - {name: REDIS_URL, valueFrom: {secretKeyRef: {name: microblog, key: REDIS_URL}}}
            - {name: RABBITMQ_URL, valueFrom: {secretKeyRef: {name: microblog, key: RABBITMQ_URL}}}
            - {name: GRPC_TOKEN_KEYS, valueFrom: {secretKeyRef: {name: microblog, key: GRPC_TOKEN_KEYS}}}
            - {name: SECRET_KEY, valueFrom: {secretKeyRef: {name: microblog, key: SECRET_KEY}}}
            - {name: JWT_VERIFYING_KEY, valueFrom: {secretKeyRef: {name: microblog, key: JWT_VERIFYING_KEY}}}
          readinessProbe: {httpGet: {path: /ready, port: 9100}, periodSeconds: 5, timeoutSeconds: 3}
          livenessProbe: {httpGet: {path: /health, port: 9100}, periodSeconds: 10, timeoutSeconds: 3}
          startupProbe: {httpGet: {path: /health, port: 9100}, periodSeconds: 1, failureThreshold: 60}
          resources:
            requests: {cpu: 250m, memory: 256Mi}
            limits: {memory: 512Mi}
          volumeMounts:
            - {name: tmp, mountPath: /tmp}
          securityContext:
            allowPrivilegeEscalation: false
            readOnlyRootFilesystem: true
            capabilities: {drop: [ALL]}
      volumes:
        - {name: tmp, emptyDir: {}}
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata: {name: live-worker, namespace: microblog}
spec:
  minAvailable: 1
  selector: {matchLabels: {process: live-worker}}
---
apiVersion: keda.sh/v1alpha1
kind: ScaledObject
metadata: {name: live-worker, namespace: microblog}
spec:
  scaleTargetRef: {name: live-worker}
  minReplicaCount: 2
  maxReplicaCount: 4
  triggers:
    - type: rabbitmq
      metadata: {hostFromEnv: RABBITMQ_URL, protocol: amqp, queueName: live, mode: QueueLength, value: "1000"}
