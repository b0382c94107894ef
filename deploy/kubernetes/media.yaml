# Pictures and videos: the servers of uploads and files, and the worker. system.yaml names the bucket.
apiVersion: apps/v1
kind: Deployment
metadata:
  name: media
  namespace: microblog
  labels: {app: microblog, process: media}
spec:
  replicas: 2
  # A new pod serves for a while before an old one stops, so that clients resolve the name again.
  minReadySeconds: 10
  strategy: {type: RollingUpdate, rollingUpdate: {maxSurge: 1, maxUnavailable: 0}}
  selector: {matchLabels: {process: media}}
  template:
    metadata:
      labels: {app: microblog, process: media}
      annotations: {prometheus.io/scrape: "true", prometheus.io/port: "9100"}
    spec:
      automountServiceAccountToken: false
      terminationGracePeriodSeconds: 45
      topologySpreadConstraints:
        - {maxSkew: 1, topologyKey: kubernetes.io/hostname, whenUnsatisfiable: ScheduleAnyway, labelSelector: {matchLabels: {process: media}}}
      securityContext:
        runAsNonRoot: true
        runAsUser: 10001
        seccompProfile: {type: RuntimeDefault}
      containers:
        - name: media
          image: microblog:latest
          command: [python, manage.py, run_media_server, --host, 0.0.0.0, --drain, "5"]
          envFrom:
            - configMapRef: {name: microblog}
            - configMapRef: {name: microblog-grpc}
          env:
            - {name: SERVICES, value: "media,web"} # the pages' forms with files, too
            - {name: MEDIA_GRPC, value: ""}
            - {name: DATABASE_URL, valueFrom: {secretKeyRef: {name: microblog, key: DATABASE_URL}}}
            - {name: REDIS_URL, valueFrom: {secretKeyRef: {name: microblog, key: REDIS_URL}}}
            - {name: RABBITMQ_URL, valueFrom: {secretKeyRef: {name: microblog, key: RABBITMQ_URL}}}
            - {name: GRPC_TOKEN_KEYS, valueFrom: {secretKeyRef: {name: microblog, key: GRPC_TOKEN_KEYS}}}
            - {name: SECRET_KEY, valueFrom: {secretKeyRef: {name: microblog, key: SECRET_KEY}}}
            - {name: JWT_VERIFYING_KEY, valueFrom: {secretKeyRef: {name: microblog, key: JWT_VERIFYING_KEY}}}
            - {name: S3_ACCESS_KEY, valueFrom: {secretKeyRef: {name: microblog, key: S3_ACCESS_KEY, optional: true}}}
            - {name: S3_SECRET_KEY, valueFrom: {secretKeyRef: {name: microblog, key: S3_SECRET_KEY, optional: true}}}
          ports:
            - {name: http, containerPort: 8000}
          # Not /ready: while a database is down, all pods would leave the service together.
          readinessProbe: {httpGet: {path: /health, port: http}, periodSeconds: 2, timeoutSeconds: 3, failureThreshold: 2}
          livenessProbe: {httpGet: {path: /health, port: 9100}, periodSeconds: 10, timeoutSeconds: 3}
          startupProbe: {httpGet: {path: /health, port: http}, periodSeconds: 1, failureThreshold: 60}
          lifecycle:
            # Endpoints and Ingress learn of the end at the same time as the process.
            preStop: {exec: {command: [sleep, "5"]}}
          resources:
            requests: {cpu: 500m, memory: 256Mi}
            limits: {memory: 3Gi} # with the processes that decode
          volumeMounts:
            - {name: tmp, mountPath: /tmp}
          securityContext:
            allowPrivilegeEscalation: false
            readOnlyRootFilesystem: true
            capabilities: {drop: [ALL]}
      volumes:
        - {name: tmp, emptyDir: {}}
---
apiVersion: v1
kind: Service
metadata: {name: media, namespace: microblog}
spec:
  selector: {process: media}
  ports:
    - {name: http, port: 80, targetPort: http}
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata: {name: media, namespace: microblog}
spec:
  minAvailable: 1
  selector: {matchLabels: {process: media}}
---
apiVersion: apps/v1
kind: Deployment
metadata:
  name: media-worker
  namespace: microblog
  labels: {app: microblog, process: media-worker}
spec:
  # A new pod serves for a while before an old one stops, so that clients resolve the name again.
  minReadySeconds: 10
  strategy: {type: RollingUpdate, rollingUpdate: {maxSurge: 1, maxUnavailable: 0}}
  selector: {matchLabels: {process: media-worker}}
  template:
    metadata:
      labels: {app: microblog, process: media-worker}
      annotations: {prometheus.io/scrape: "true", prometheus.io/port: "9100"}
    spec:
      automountServiceAccountToken: false
      terminationGracePeriodSeconds: 30
      topologySpreadConstraints:
        - {maxSkew: 1, topologyKey: kubernetes.io/hostname, whenUnsatisfiable: ScheduleAnyway, labelSelector: {matchLabels: {process: media-worker}}}
      securityContext:
        runAsNonRoot: true
        runAsUser: 10001
        seccompProfile: {type: RuntimeDefault}
      containers:
        - name: media-worker
          image: microblog:latest
          command: [python, manage.py, run_media_worker]
          envFrom:
            - configMapRef: {name: microblog}
            - configMapRef: {name: microblog-grpc}
          env:
            - {name: SERVICES, value: media}
            - {name: DATABASE_URL, valueFrom: {secretKeyRef: {name: microblog, key: DATABASE_URL}}}
            - {name: REDIS_URL, valueFrom: {secretKeyRef: {name: microblog, key: REDIS_URL}}}
            - {name: RABBITMQ_URL, valueFrom: {secretKeyRef: {name: microblog, key: RABBITMQ_URL}}}
            - {name: GRPC_TOKEN_KEYS, valueFrom: {secretKeyRef: {name: microblog, key: GRPC_TOKEN_KEYS}}}
            - {name: SECRET_KEY, valueFrom: {secretKeyRef: {name: microblog, key: SECRET_KEY}}}
            - {name: JWT_VERIFYING_KEY, valueFrom: {secretKeyRef: {name: microblog, key: JWT_VERIFYING_KEY}}}
            - {name: S3_ACCESS_KEY, valueFrom: {secretKeyRef: {name: microblog, key: S3_ACCESS_KEY, optional: true}}}
            - {name: S3_SECRET_KEY, valueFrom: {secretKeyRef: {name: microblog, key: S3_SECRET_KEY, optional: true}}}
          readinessProbe: {httpGet: {path: /ready, port: 9100}, periodSeconds: 5, timeoutSeconds: 3}
          livenessProbe: {httpGet: {path: /health, port: 9100}, periodSeconds: 10, timeoutSeconds: 3}
          startupProbe: {httpGet: {path: /health, port: 9100}, periodSeconds: 1, failureThreshold: 60}
          resources:
            requests: {cpu: 250m, memory: 256Mi}
            limits: {memory: 3Gi} # with the processes that decode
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
metadata: {name: media-worker, namespace: microblog}
spec:
  minAvailable: 1
  selector: {matchLabels: {process: media-worker}}
---
apiVersion: keda.sh/v1alpha1
kind: ScaledObject
metadata: {name: media-worker, namespace: microblog}
spec:
  scaleTargetRef: {name: media-worker}
  minReplicaCount: 2
  maxReplicaCount: 4
  triggers:
    - type: rabbitmq
      metadata: {hostFromEnv: RABBITMQ_URL, protocol: amqp, queueName: media, mode: QueueLength, value: "1000"}
    - type: rabbitmq
      metadata: {hostFromEnv: RABBITMQ_URL, protocol: amqp, queueName: archives, mode: QueueLength, value: "1000"}
