# gRPC servers. At least two of each, because one may stop at any time.
apiVersion: apps/v1
kind: Deployment
metadata:
  name: accounts-grpc
  namespace: microblog
  labels: {app: microblog, process: accounts-grpc}
spec:
  # A new pod serves for a while before an old one stops, so that clients resolve the name again.
  minReadySeconds: 10
  strategy: {type: RollingUpdate, rollingUpdate: {maxSurge: 1, maxUnavailable: 0}}
  selector: {matchLabels: {process: accounts-grpc}}
  template:
    metadata:
      labels: {app: microblog, process: accounts-grpc}
      annotations: {prometheus.io/scrape: "true", prometheus.io/port: "9100"}
    spec:
      automountServiceAccountToken: false
      terminationGracePeriodSeconds: 30
      topologySpreadConstraints:
        - {maxSkew: 1, topologyKey: kubernetes.io/hostname, whenUnsatisfiable: ScheduleAnyway, labelSelector: {matchLabels: {process: accounts-grpc}}}
      securityContext:
        runAsNonRoot: true
        runAsUser: 10001
        seccompProfile: {type: RuntimeDefault}
      containers:
        - name: accounts-grpc
          image: microblog:latest
          command: [python, manage.py, run_grpc_server, accounts, --listen, "0.0.0.0:50051"]
          envFrom:
            - configMapRef: {name: microblog}
            - configMapRef: {name: microblog-grpc}
          env:
            - {name: SERVICES, value: accounts}
            - {name: DATABASE_URL, valueFrom: {secretKeyRef: {name: microblog, key: DATABASE_URL}}}
            - {name: REDIS_URL, valueFrom: {secretKeyRef: {name: microblog, key: REDIS_URL}}}
            - {name: RABBITMQ_URL, valueFrom: {secretKeyRef: {name: microblog, key: RABBITMQ_URL}}}
            - {name: GRPC_TOKEN_KEYS, valueFrom: {secretKeyRef: {name: microblog, key: GRPC_TOKEN_KEYS}}}
            - {name: SECRET_KEY, valueFrom: {secretKeyRef: {name: microblog, key: SECRET_KEY}}}
            - {name: JWT_VERIFYING_KEY, valueFrom: {secretKeyRef: {name: microblog, key: JWT_VERIFYING_KEY}}}
            - {name: JWT_SIGNING_KEY, valueFrom: {secretKeyRef: {name: microblog, key: JWT_SIGNING_KEY}}}
            - {name: OIDC_CLIENT_SECRET, valueFrom: {secretKeyRef: {name: microblog, key: OIDC_CLIENT_SECRET, optional: true}}}
          ports:
            - {name: grpc, containerPort: 50051}
          # Not by gRPC, whose threads may all be busy, and which may ask for a certificate.
          readinessProbe: {httpGet: {path: /health, port: 9100}, periodSeconds: 2, timeoutSeconds: 2, failureThreshold: 2}
          livenessProbe: {httpGet: {path: /health, port: 9100}, periodSeconds: 10, timeoutSeconds: 3}
          startupProbe: {httpGet: {path: /health, port: 9100}, periodSeconds: 1, failureThreshold: 60}
          lifecycle:
            # Endpoints and Ingress learn of the end at the same time as the process.
            preStop: {exec: {command: [sleep, "5"]}}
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
apiVersion: v1
kind: Service
metadata: {name: accounts-grpc, namespace: microblog}
spec:
  clusterIP: None # headless: clients see every server and balance their calls
  selector: {process: accounts-grpc}
  ports:
    - {name: grpc, port: 50051, targetPort: grpc}
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata: {name: accounts-grpc, namespace: microblog}
spec:
  minAvailable: 1
  selector: {matchLabels: {process: accounts-grpc}}
---
apiVersion: autoscaling/v2
kind: HorizontalPodAutoscaler
metadata: {name: accounts-grpc, namespace: microblog}
spec:
  scaleTargetRef: {apiVersion: apps/v1, kind: Deployment, name: accounts-grpc}
  minReplicas: 2
  maxReplicas: 6
  metrics:
    - type: Resource
      resource: {name: cpu, target: {type: Utilization, averageUtilization: 70}}
---
apiVersion: apps/v1
kind: Deployment
metadata:
  name: tweets-grpc
  namespace: microblog
  labels: {app: microblog, process: tweets-grpc}
spec:
  # A new pod serves for a while before an old one stops, so that clients resolve the name again.
  minReadySeconds: 10
  strategy: {type: RollingUpdate, rollingUpdate: {maxSurge: 1, maxUnavailable: 0}}
  selector: {matchLabels: {process: tweets-grpc}}
  template:
    metadata:
      labels: {app: microblog, process: tweets-grpc}
      annotations: {prometheus.io/scrape: "true", prometheus.io/port: "9100"}
    spec:
      automountServiceAccountToken: false
      terminationGracePeriodSeconds: 30
      topologySpreadConstraints:
        - {maxSkew: 1, topologyKey: kubernetes.io/hostname, whenUnsatisfiable: ScheduleAnyway, labelSelector: {matchLabels: {process: tweets-grpc}}}
      securityContext:
        runAsNonRoot: true
        runAsUser: 10001
        seccompProfile: {type: RuntimeDefault}
      containers:
        - name: tweets-grpc
          image: microblog:latest
          command: [python, manage.py, run_grpc_server, tweets, --listen, "0.0.0.0:50052"]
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
          ports:
            - {name: grpc, containerPort: 50052}
          # Not by gRPC, whose threads may all be busy, and which may ask for a certificate.
          readinessProbe: {httpGet: {path: /health, port: 9100}, periodSeconds: 2, timeoutSeconds: 2, failureThreshold: 2}
          livenessProbe: {httpGet: {path: /health, port: 9100}, periodSeconds: 10, timeoutSeconds: 3}
          startupProbe: {httpGet: {path: /health, port: 9100}, periodSeconds: 1, failureThreshold: 60}
          lifecycle:
            # Endpoints and Ingress learn of the end at the same time as the process.
            preStop: {exec: {command: [sleep, "5"]}}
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
apiVersion: v1
kind: Service
metadata: {name: tweets-grpc, namespace: microblog}
spec:
  clusterIP: None # headless: clients see every server and balance their calls
  selector: {process: tweets-grpc}
  ports:
    - {name: grpc, port: 50052, targetPort: grpc}
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata: {name: tweets-grpc, namespace: microblog}
spec:
  minAvailable: 1
  selector: {matchLabels: {process: tweets-grpc}}
---
apiVersion: autoscaling/v2
kind: HorizontalPodAutoscaler
metadata: {name: tweets-grpc, namespace: microblog}
spec:
  scaleTargetRef: {apiVersion: apps/v1, kind: Deployment, name: tweets-grpc}
  minReplicas: 2
  maxReplicas: 6
  metrics:
    - type: Resource
      resource: {name: cpu, target: {type: Utilization, averageUtilization: 70}}
---
apiVersion: apps/v1
kind: Deployment
metadata:
  name: notifications-grpc
  namespace: microblog
  labels: {app: microblog, process: notifications-grpc}
spec:
  # A new pod serves for a while before an old one stops, so that clients resolve the name again.
  minReadySeconds: 10
  strategy: {type: RollingUpdate, rollingUpdate: {maxSurge: 1, maxUnavailable: 0}}
  selector: {matchLabels: {process: notifications-grpc}}
  template:
    metadata:
      labels: {app: microblog, process: notifications-grpc}
      annotations: {prometheus.io/scrape: "true", prometheus.io/port: "9100"}
    spec:
      automountServiceAccountToken: false
      terminationGracePeriodSeconds: 30
      topologySpreadConstraints:
        - {maxSkew: 1, topologyKey: kubernetes.io/hostname, whenUnsatisfiable: ScheduleAnyway, labelSelector: {matchLabels: {process: notifications-grpc}}}
      securityContext:
        runAsNonRoot: true
        runAsUser: 10001
        seccompProfile: {type: RuntimeDefault}
      containers:
        - name: notifications-grpc
          image: microblog:latest
          command: [python, manage.py, run_grpc_server, notifications, --listen, "0.0.0.0:50053"]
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
          ports:
            - {name: grpc, containerPort: 50053}
          # Not by gRPC, whose threads may all be busy, and which may ask for a certificate.
          readinessProbe: {httpGet: {path: /health, port: 9100}, periodSeconds: 2, timeoutSeconds: 2, failureThreshold: 2}
          livenessProbe: {httpGet: {path: /health, port: 9100}, periodSeconds: 10, timeoutSeconds: 3}
          startupProbe: {httpGet: {path: /health, port: 9100}, periodSeconds: 1, failureThreshold: 60}
          lifecycle:
            # Endpoints and Ingress learn of the end at the same time as the process.
            preStop: {exec: {command: [sleep, "5"]}}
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
apiVersion: v1
kind: Service
metadata: {name: notifications-grpc, namespace: microblog}
spec:
  clusterIP: None # headless: clients see every server and balance their calls
  selector: {process: notifications-grpc}
  ports:
    - {name: grpc, port: 50053, targetPort: grpc}
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata: {name: notifications-grpc, namespace: microblog}
spec:
  minAvailable: 1
  selector: {matchLabels: {process: notifications-grpc}}
---
apiVersion: autoscaling/v2
kind: HorizontalPodAutoscaler
metadata: {name: notifications-grpc, namespace: microblog}
spec:
  scaleTargetRef: {apiVersion: apps/v1, kind: Deployment, name: notifications-grpc}
  minReplicas: 2
  maxReplicas: 6
  metrics:
    - type: Resource
      resource: {name: cpu, target: {type: Utilization, averageUtilization: 70}}
---
apiVersion: apps/v1
kind: Deployment
metadata:
  name: media-grpc
  namespace: microblog
  labels: {app: microblog, process: media-grpc}
spec:
  # A new pod serves for a while before an old one stops, so that clients resolve the name again.
  minReadySeconds: 10
  strategy: {type: RollingUpdate, rollingUpdate: {maxSurge: 1, maxUnavailable: 0}}
  selector: {matchLabels: {process: media-grpc}}
  template:
    metadata:
      labels: {app: microblog, process: media-grpc}
      annotations: {prometheus.io/scrape: "true", prometheus.io/port: "9100"}
    spec:
      automountServiceAccountToken: false
      terminationGracePeriodSeconds: 30
      topologySpreadConstraints:
        - {maxSkew: 1, topologyKey: kubernetes.io/hostname, whenUnsatisfiable: ScheduleAnyway, labelSelector: {matchLabels: {process: media-grpc}}}
      securityContext:
        runAsNonRoot: true
        runAsUser: 10001
        seccompProfile: {type: RuntimeDefault}
      containers:
        - name: media-grpc
          image: microblog:latest
          command: [python, manage.py, run_grpc_server, media, --listen, "0.0.0.0:50056"]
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
          ports:
            - {name: grpc, containerPort: 50056}
          # Not by gRPC, whose threads may all be busy, and which may ask for a certificate.
          readinessProbe: {httpGet: {path: /health, port: 9100}, periodSeconds: 2, timeoutSeconds: 2, failureThreshold: 2}
          livenessProbe: {httpGet: {path: /health, port: 9100}, periodSeconds: 10, timeoutSeconds: 3}
          startupProbe: {httpGet: {path: /health, port: 9100}, periodSeconds: 1, failureThreshold: 60}
          lifecycle:
            # Endpoints and Ingress learn of the end at the same time as the process.
            preStop: {exec: {command: [sleep, "5"]}}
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
apiVersion: v1
kind: Service
metadata: {name: media-grpc, namespace: microblog}
spec:
  clusterIP: None # headless: clients see every server and balance their calls
  selector: {process: media-grpc}
  ports:
    - {name: grpc, port: 50056, targetPort: grpc}
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata: {name: media-grpc, namespace: microblog}
spec:
  minAvailable: 1
  selector: {matchLabels: {process: media-grpc}}
---
apiVersion: autoscaling/v2
kind: HorizontalPodAutoscaler
metadata: {name: media-grpc, namespace: microblog}
spec:
  scaleTargetRef: {apiVersion: apps/v1, kind: Deployment, name: media-grpc}
  minReplicas: 2
  maxReplicas: 6
  metrics:
    - type: Resource
      resource: {name: cpu, target: {type: Utilization, averageUtilization: 70}}
