# Imports grafana.db from Grafana's volume once, with alerting in shadow mode. Change the image, the root URL and claimName.
# Unless Grafana uses its default secret_key, put the key in "secret-key" of the Secret grafana-import.
apiVersion: batch/v1
kind: Job
metadata:
  name: metrics-dashboard-import
spec:
  backoffLimit: 2
  template:
    spec:
      restartPolicy: Never
      automountServiceAccountToken: false
      securityContext:
        runAsNonRoot: true
        runAsUser: 472
        runAsGroup: 472
        seccompProfile: { type: RuntimeDefault }
      # While Grafana runs, its ReadWriteOnce volume is available only on its host.
      affinity:
        podAffinity:
          preferredDuringSchedulingIgnoredDuringExecution:
            - weight: 100
              podAffinityTerm:
                topologyKey: kubernetes.io/hostname
                labelSelector:
                  matchLabels:
                    app.kubernetes.io/name: grafana
      containers:
        - name: import-grafana
          image: registry.example.org/metrics-dashboard:0.6.0
          command:
            - sh
            - -c
            - |
              if [ -f /import/secret-key ]; then set -- --secret-key-file /import/secret-key; fi
              exec /run.sh import-database --from /grafana/grafana.db --apply --shadow --if-empty "$@"
          env:
            - { name: GF_SERVER_ROOT_URL, value: "https://metrics.example.org/" } # for the webhook in the report
          envFrom:
            - secretRef:
                name: metrics-dashboard
          securityContext:
            allowPrivilegeEscalation: false
            readOnlyRootFilesystem: true
            capabilities: { drop: [ALL] }
          volumeMounts:
            - { name: storage, mountPath: /var/lib/grafana }
            - { name: grafana, mountPath: /grafana, readOnly: true }
            - { name: grafana-import, mountPath: /import, readOnly: true }
      volumes:
        - name: storage
          emptyDir: {}
        - name: grafana
          persistentVolumeClaim: { claimName: grafana, readOnly: true }
        - name: grafana-import
          secret: { secretName: grafana-import, optional: true }
