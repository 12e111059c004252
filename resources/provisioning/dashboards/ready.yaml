# The bundled dashboards.
apiVersion: 1
providers:
  - name: ready
    folder: Bundled dashboards
    folderUid: ready-made
    type: file
    allowUiUpdates: true
    updateIntervalSeconds: 30
    options:
      path: ../../dashboards/ready
