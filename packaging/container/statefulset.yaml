# Three agents and their headless Service. They need secret.yaml. See docs/deploying.md.
apiVersion: v1
kind: Service
metadata:
  name: gossipod
spec:
  clusterIP: None
  # A pod becomes ready by joining the others, so it must find them before they are ready.
  publishNotReadyAddresses: true
  selector:
    app.kubernetes.io/name: gossipod
  ports:
    - {name: gossip-tcp, port: 7946, protocol: TCP}
    - {name: gossip-udp, port: 7946, protocol: UDP}
    - {name: http, port: 7374, protocol: TCP}
---
apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: gossipod
spec:
  serviceName: gossipod
  replicas: 3
  # After an outage of all pods, the first is not ready until a second one runs.
  podManagementPolicy: Parallel
  selector:
    matchLabels:
      app.kubernetes.io/name: gossipod
  template:
    metadata:
      labels:
        app.kubernetes.io/name: gossipod
    spec:
      automountServiceAccountToken: false
      enableServiceLinks: false
      # Time to leave the cluster and to finish event handlers.
      terminationGracePeriodSeconds: 30
      securityContext:
        runAsNonRoot: true
        runAsUser: 10001
        runAsGroup: 10001
        fsGroup: 10001
        fsGroupChangePolicy: OnRootMismatch
        seccompProfile: {type: RuntimeDefault}
      containers:
        - name: agent
          image: gossipod  # replace with the name in your registry
          imagePullPolicy: IfNotPresent
          args:
            - agent
            - -advertise=$(POD_IP)
            - -retry-join=gossipod
            - -retry-interval=2s
            - -snapshot=/var/lib/gossipod/snapshot
            - -keyring-file=/var/lib/gossipod/keyring
            - -require-key
            - -http-addr=0.0.0.0:7374
            - -http-read-token-file=/etc/gossipod/read-token
          env:
            - name: POD_IP
              valueFrom:
                fieldRef: {fieldPath: status.podIP}
            - name: GOSSIPOD_KEY
              valueFrom:
                secretKeyRef: {name: gossipod, key: key}
          ports:
            - {name: gossip-tcp, containerPort: 7946, protocol: TCP}
            - {name: gossip-udp, containerPort: 7946, protocol: UDP}
            - {name: http, containerPort: 7374, protocol: TCP}
          livenessProbe:
            httpGet: {path: /livez, port: http}
            timeoutSeconds: 3
          readinessProbe:
            httpGet: {path: /readyz, port: http}
            periodSeconds: 2
          resources:
            requests: {cpu: 50m, memory: 64Mi}
          securityContext:
            allowPrivilegeEscalation: false
            readOnlyRootFilesystem: true
            capabilities: {drop: [ALL]}
          volumeMounts:
            - {name: state, mountPath: /var/lib/gossipod}
            - {name: token, mountPath: /etc/gossipod, readOnly: true}
      volumes:
        - name: token
          secret:
            secretName: gossipod
            # 0440. The agent refuses the default, 0644, which every user can read.
            defaultMode: 288
            items:
              - {key: read-token, path: read-token}
  volumeClaimTemplates:
    - metadata:
        name: state
      spec:
        accessModes: [ReadWriteOnce]
        resources:
          requests: {storage: 1Gi}
