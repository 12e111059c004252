<?xml version="1.0" encoding="UTF-8"?>
<component type="desktop-application">
  <id>org.metrics_dashboard.console</id>
  <name>Metrics Dashboard Console</name>
  <summary>Show and administer clusters of Metrics Dashboard</summary>
  <metadata_license>CC0-1.0</metadata_license>
  <project_license>GPL-3.0-or-later</project_license>
  <description>
    <p>
      A window on a whole cluster of Metrics Dashboard: its nodes, users, dashboards, alert messages, licence and audit log.
      It connects to any node, goes on at another one when that dies, and rings from the tray when the cluster itself cannot.
    </p>
  </description>
  <launchable type="desktop-id">metrics-dashboard-console.desktop</launchable>
  <provides>
    <binary>metrics-dashboard-console</binary>
  </provides>
  <content_rating type="oars-1.1"/>
</component>
