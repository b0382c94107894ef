# HAProxy, configured as in `make stack` and Compose. It holds back each request until it is whole, and
# drops headers whose names have an underscore, so that any Ingress controller will do. Create its
# ConfigMap, and again with each new version:
#
#   kubectl -n microblog create configmap proxy --from-file=deploy/stack/haproxy.cfg \
#     --from-file=deploy/stack/kubernetes.cfg --dry-run=client -o yaml | kubectl apply -f -
#   kubectl -n microblog rollout restart deployment proxy
apiVersion: apps/v1
kind: Deployment
metadata:
  name: proxy
  namespace: microblog
  labels: {app: microblog-proxy, process: proxy}
spec:
  replicas: 2
  strategy: {type: RollingUpdate, rollingUpdate: {maxSurge: 1, maxUnavailable: 0}}
  selector: {matchLabels: {process: proxy}}
  template:
    metadata:
      labels: {app: microblog-proxy, process: proxy}
    spec:
      automountServiceAccountToken: false
      terminationGracePeriodSeconds: 45
      topologySpreadConstraints:
        - {maxSkew: 1, topologyKey: kubernetes.io/hostname, whenUnsatisfiable: ScheduleAnyway, labelSelector: {matchLabels: {process: proxy}}}
      securityContext:
        runAsNonRoot: true
        runAsUser: 99
        seccompProfile: {type: RuntimeDefault}
      containers:
        - name: proxy
          image: haproxy:3.4
          command: [haproxy, -db, -f, /etc/microblog/haproxy.cfg, -f, /etc/microblog/kubernetes.cfg]
          env:
            - {name: FEDERATION, valueFrom: {configMapKeyRef: {name: microblog, key: FEDERATION, optional: true}}}
            - {name: LISTEN, value: ":8000"}
            - {name: WEB, value: "web:80"}
            - {name: LIVE, value: "live:80"}
            - {name: MEDIA, value: "media:80"}
            - {name: PROXY_ADMIN, value: "8404"}
          ports:
            - {name: http, containerPort: 8000}
          # HAProxy answers by itself. Some controllers check the pods by the same path.
          readinessProbe: {httpGet: {path: /proxy/health, port: http}, periodSeconds: 2, timeoutSeconds: 2}
          livenessProbe: {httpGet: {path: /proxy/health, port: http}, periodSeconds: 10, timeoutSeconds: 3}
          lifecycle:
            # Endpoints and Ingress learn of the end at the same time as the process.
            preStop: {exec: {command: [sleep, "5"]}}
          resources:
            requests: {cpu: 250m, memory: 128Mi}
            # 0.1 MB for each request that is still arriving, and up to 1.1 MB with federation
            limits: {memory: 2Gi}
          volumeMounts:
            - {name: configuration, mountPath: /etc/microblog, readOnly: true}
          securityContext:
            allowPrivilegeEscalation: false
            readOnlyRootFilesystem: true
            capabilities: {drop: [ALL]}
      volumes:
        - {name: configuration, configMap: {name: proxy}}
---
apiVersion: v1
kind: Service
metadata: {name: proxy, namespace: microblog}
spec:
  selector: {process: proxy}
  ports:
    - {name: http, port: 80, targetPort: http}
---
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata: {name: proxy, namespace: microblog}
spec:
  minAvailable: 1
  selector: {matchLabels: {process: proxy}}
---
# For any controller; a Gateway's HTTPRoute does the same. The controller must set X-Forwarded-For and
# X-Forwarded-Proto, and close idle connections after 20 s or more: live updates send something every
# 15 s. It must pass bodies of 10,001 MB for imports, which some controllers refuse by default.
# Add `ingressClassName` if your cluster has no default class.
apiVersion: networking.k8s.io/v1
kind: Ingress
metadata: {name: web, namespace: microblog}
spec:
  tls:
    - {hosts: [microblog.example.com], secretName: microblog-tls}
  rules:
    - host: microblog.example.com
      http:
        paths:
          - path: /
            pathType: Prefix
            backend: {service: {name: proxy, port: {name: http}}}
