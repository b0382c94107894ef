# All services in one web process. A stop is the sleep, then 5 s of draining, then the requests in
# progress.
apiVersion: apps/v1
kind: Deployment
metadata:
  name: web
  namespace: microblog
  labels: {app: microblog, process: web}
spec:
  # A new pod serves for a while before an old one stops, so that clients resolve the name again.
  minReadySeconds: 10
  strategy: {type: RollingUpdate, rollingUpdate: {maxSurge: 1, maxUnavailable: 0}}
  selector: {matchLabels: {process: web}}
  template:
    metadata:
      labels: {app: microblog, process: web}
      annotations: {prometheus.io/scrape: "true", prometheus.io/port: "9100"}
    spec:
      automountServiceAccountToken: false
      terminationGracePeriodSeconds: 45
      topologySpreadConstraints:
        - {maxSkew: 1, topologyKey: kubernetes.io/hostname, whenUnsatisfiable: ScheduleAnyway, labelSelector: {matchLabels: {process: web}}}
      securityContext:
        runAsNonRoot: true
        runAsUser: 10001
        seccompProfile: {type: RuntimeDefault}
      containers:
        - name: web
          image: microblog:latest
          command: [python, manage.py, serve, --host, 0.0.0.0, --drain, "5"]
          envFrom:
            - configMapRef: {name: microblog}
            - configMapRef: {name: microblog-grpc}
          env:
            - {name: DATABASE_URL, valueFrom: {secretKeyRef: {name: microblog, key: DATABASE_URL}}}
            - {name: REDIS_URL, valueFrom: {secretKeyRef: {name: microblog, key: REDIS_URL}}}
            - {name: RABBITMQ_URL, valueFrom: {secretKeyRef: {name: microblog, key: RABBITMQ_URL}}}
            - {name: ELASTICSEARCH_URL, valueFrom: {secretKeyRef: {name: microblog, key: ELASTICSEARCH_URL}}}
            - {name: GRPC_TOKEN_KEYS, valueFrom: {secretKeyRef: {name: microblog, key: GRPC_TOKEN_KEYS}}}
            - {name: SECRET_KEY, valueFrom: {secretKeyRef: {name: microblog, key: SECRET_KEY}}}
            - {name: JWT_VERIFYING_KEY, valueFrom: {secretKeyRef: {name: microblog, key: JWT_VERIFYING_KEY}}}
            - {name: S3_ACCESS_KEY, valueFrom: {secretKeyRef: {name: microblog, key: S3_ACCESS_KEY, optional: true}}}
            - {name: S3_SECRET_KEY, valueFrom: {secretKeyRef: {name: microblog, key: S3_SECRET_KEY, optional: true}}}
            - {name: JWT_SIGNING_KEY, valueFrom: {secretKeyRef: {name: microblog, key: JWT_SIGNING_KEY}}}
            - {name: OIDC_CLIENT_SECRET, valueFrom: {secretKeyRef: {name: microblog, key: OIDC_CLIENT_SECRET, optional: true}}}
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
metadata: {name: web, namespace: microblog}
spec:
  selector: {process: web}
  ports:
    - {name: http, port: 80, targetPort: http}
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata: {name: web, namespace: microblog}
spec:
  minAvailable: 1
  selector: {matchLabels: {process: web}}
---
apiVersion: autoscaling/v2
kind: HorizontalPodAutoscaler
metadata: {name: web, namespace: microblog}
spec:
  scaleTargetRef: {apiVersion: apps/v1, kind: Deployment, name: web}
  minReplicas: 2
  maxReplicas: 10
  metrics:
    - type: Resource
      resource: {name: cpu, target: {type: Utilization, averageUtilization: 70}}
