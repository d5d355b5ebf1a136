# A node on Kubernetes. Take the image (`make image`, or from a release), push it to your registry, and name it below. Then:
#   kubectl create secret generic comity --from-file=passphrase
#   kubectl apply -f statefulset.yaml
# After a change of policy.yaml or hooks.yaml has reached the pod: kubectl exec comity-0 -- comity reload
apiVersion: v1
kind: ConfigMap
metadata:
  name: comity
data:
  comity.yaml: |
    agency: cert.example
    listen: tcp://0.0.0.0:7447
    advertise: tcp://node.cert.example:7447
    web.metrics: 0.0.0.0:9447
    log.format: json
  policy.yaml: |
    version: 1
---
apiVersion: v1
kind: Service
metadata:
  name: comity
spec:
  type: LoadBalancer
  # The node limits strangers by their address, so it must see that address.
  externalTrafficPolicy: Local
  # A restored node becomes ready only after it has heard from a partner, so partners must reach it before.
  publishNotReadyAddresses: true
  selector:
    app: comity
  ports:
    - {name: mesh, port: 7447, targetPort: mesh}
---
apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: comity
spec:
  # Each further replica would make an agency of its own. A second node of this agency comes from `comity node add`.
  replicas: 1
  serviceName: comity
  selector:
    matchLabels:
      app: comity
  template:
    metadata:
      labels:
        app: comity
    spec:
      automountServiceAccountToken: false
      enableServiceLinks: false
      terminationGracePeriodSeconds: 30
      securityContext:
        runAsNonRoot: true
        runAsUser: 7447
        runAsGroup: 7447
        fsGroup: 7447
        # Otherwise every start would open the key files to the group.
        fsGroupChangePolicy: OnRootMismatch
        seccompProfile: {type: RuntimeDefault}
      # With an empty volume this makes a new agency. Once partners have pinned yours, remove it: then a lost volume stops the
      # node, until you restore a backup.
      initContainers:
        - name: init
          image: &image registry.example/comity:0.8.0
          args: [init, --if-missing]
          env: &env
            # A folder below the volume's root, which belongs to root.
            - {name: COMITY_DIR, value: /var/lib/comity/node}
            - {name: COMITY_CONFIG, value: /etc/comity}
            - {name: CREDENTIALS_DIRECTORY, value: /run/credentials}
          volumeMounts: &mounts
            - {name: state, mountPath: /var/lib/comity}
            - {name: settings, mountPath: /etc/comity, readOnly: true}
            - {name: credentials, mountPath: /run/credentials, readOnly: true}
          resources: &resources
            requests: {cpu: 250m, memory: 512Mi}
            limits: {memory: 1Gi}
          securityContext: &confined
            allowPrivilegeEscalation: false
            readOnlyRootFilesystem: true
            capabilities: {drop: [ALL]}
      containers:
        - name: node
          image: *image
          args: [run]
          env: *env
          volumeMounts: *mounts
          resources: *resources
          securityContext: *confined
          ports:
            - {name: mesh, containerPort: 7447}
            - {name: metrics, containerPort: 9447}
          # The first start after an upgrade may convert the store: an hour is allowed for it.
          startupProbe:
            httpGet: {path: /healthz, port: metrics}
            periodSeconds: 5
            failureThreshold: 720
          livenessProbe:
            httpGet: {path: /healthz, port: metrics}
            timeoutSeconds: 5
            failureThreshold: 6
          readinessProbe:
            httpGet: {path: /readyz, port: metrics}
            timeoutSeconds: 5
      volumes:
        - name: settings
          configMap: {name: comity}
        - name: credentials
          secret: {secretName: comity, defaultMode: 0440}
  volumeClaimTemplates:
    - metadata:
        name: state
      spec:
        accessModes: [ReadWriteOnce]
        resources:
          requests: {storage: 20Gi}
