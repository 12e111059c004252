# The Prometheus that the bundled dashboards query. Change the URL here or in the browser.
apiVersion: 1
datasources:
  - name: Prometheus
    type: prometheus
    uid: prometheus
    access: proxy
    url: http://localhost:9090
    editable: true
