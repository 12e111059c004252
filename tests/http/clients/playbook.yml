# Each module of community.grafana that has an API here. `state` is present or absent, and `round` changes the objects.
- hosts: localhost
  gather_facts: false
  vars:
    access: &access {url: "{{ url }}", url_username: admin, url_password: "{{ password }}", state: "{{ state }}"}
  tasks:
    - community.grafana.grafana_organization: {<<: *access, name: Branch}
    - community.grafana.grafana_user: {<<: *access, login: oncall, name: "On call {{ round }}", email: oncall@example.org, password: "{{ password }}"}
    - community.grafana.grafana_organization_user: {<<: *access, login: oncall, org_name: Branch, role: "{{ ['viewer', 'editor'][round % 2] }}"}
      when: state == "present"
    - community.grafana.grafana_team: {<<: *access, name: Ops, email: ops@example.org, members: [oncall@example.org]}
    - community.grafana.grafana_datasource: {<<: *access, name: Metrics, ds_type: prometheus, ds_url: "http://127.0.0.1:{{ round }}"}
    - community.grafana.grafana_datasource:
        {<<: *access, name: Orders, ds_type: postgres, ds_url: "127.0.0.1:{{ round }}", database: orders, user: reader, password: secret}
    - community.grafana.grafana_datasource:
        {<<: *access, name: Logs, ds_type: elasticsearch, ds_url: "http://127.0.0.1:{{ round }}", database: logs, es_version: 8.0+}
    - community.grafana.grafana_folder: {<<: *access, title: Top, uid: top}
    - community.grafana.grafana_folder: {<<: *access, title: Inner, uid: inner, parent_uid: top}
      when: state == "present"
    - community.grafana.grafana_dashboard: {<<: *access, uid: hosts, path: "{{ dashboard }}", folder: Inner, parent_folder: top, overwrite: true}
    # With `provisioning`, the module removes the provenance from only one side of its comparison, and reports a change from its third run.
    - community.grafana.grafana_contact_point:
        {<<: *access, provisioning: false, name: Mail, uid: mail, type: email, email_addresses: ["ops{{ round }}@example.org"]}
    - community.grafana.grafana_contact_point:
        {<<: *access, provisioning: false, name: Hook, uid: hook, type: webhook, webhook_url: "http://127.0.0.1:{{ round }}"}
    - community.grafana.grafana_silence:
        <<: *access
        comment: Maintenance
        created_by: oncall
        starts_at: "2090-01-01T08:00:00.000Z"
        ends_at: "2090-01-01T09:00:00.000Z"
        matchers: [{name: host, value: db, isEqual: true, isRegex: false}]
