<?xml version="1.0" encoding="UTF-8"?>
<component type="desktop-application">
  <id>org.metrics_dashboard.console</id>
  <name>Metrics Dashboard Console</name>
  <summary>Monitor and administer Metrics Dashboard clusters</summary>
  <metadata_license>CC0-1.0</metadata_license>
  <project_license>GPL-3.0-or-later</project_license>
  <description>
    <p>
      A desktop console for a Metrics Dashboard cluster: its nodes, users, dashboards, alert notifications, licence and audit log.
      It connects to any node, fails over automatically, and shows desktop notifications when the cluster has problems.
    </p>
  </description>
  <launchable type="desktop-id">metrics-dashboard-console.desktop</launchable>
  <provides>
    <binary>metrics-dashboard-console</binary>
  </provides>
  <content_rating type="oars-1.1"/>
</component>
