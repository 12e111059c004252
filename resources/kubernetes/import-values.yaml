# Add to values.yaml to import Grafana's PostgreSQL or MySQL database once, before the first node starts. Alerting is imported in
# shadow mode. The Secret grafana-import has the database's URL in "url", and Grafana's secret_key in "secret-key" unless it is the default.
extraInitContainers:
  - name: import-grafana
    image: "{{ .Values.global.imageRegistry | default .Values.image.registry }}/{{ .Values.image.repository }}:{{ .Values.image.tag }}"
    command:
      - sh
      - -c
      - |
        if [ -f /import/secret-key ]; then set -- --secret-key-file /import/secret-key; fi
        exec /run.sh import-database --from - --apply --shadow --if-empty "$@" </import/url
    envFrom:
      - secretRef:
          name: "{{ .Values.envFromSecret }}"
    securityContext:
      allowPrivilegeEscalation: false
      readOnlyRootFilesystem: true
      capabilities: { drop: [ALL] }
      seccompProfile: { type: RuntimeDefault }
    volumeMounts:
      - { name: config, mountPath: /etc/grafana/grafana.ini, subPath: grafana.ini }
      - { name: storage, mountPath: /var/lib/grafana }
      - { name: grafana-import, mountPath: /import, readOnly: true }
extraContainerVolumes:
  - name: grafana-import
    secret:
      secretName: grafana-import
