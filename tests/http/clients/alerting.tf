# Nothing routes to these integrations.
resource "grafana_contact_point" "others" {
  name = "Others"
  dingding {
    url = "http://127.0.0.1:9/${var.round}"
  }
  jira {
    api_url    = "http://127.0.0.1:9/${var.round}"
    issue_type = "Bug"
    project    = "OPS"
    api_token  = "t"
  }
  kafka {
    rest_proxy_url = "http://127.0.0.1:9/${var.round}"
    topic          = "alerts"
  }
  oncall {
    url = "http://127.0.0.1:9/${var.round}"
  }
  sensugo {
    url     = "http://127.0.0.1:9/${var.round}"
    api_key = "k"
  }
  sns {
    topic         = "arn:aws:sns:eu-west-1:1:ops${var.round}"
    auth_provider = "keys"
    access_key    = "a"
    secret_key    = "s"
  }
  threema {
    api_secret   = "s"
    gateway_id   = "*GATEWAY"
    recipient_id = "PERSON0${var.round}"
  }
  webex {
    api_url = "http://127.0.0.1:9/${var.round}"
    room_id = "r"
    token   = "t"
  }
  wecom {
    url = "http://127.0.0.1:9/${var.round}"
  }
}

locals {
  expressions = { A = jsonencode({
    model               = { expr = "up > ${var.round}", instant = true, refId = "A" }
    datasource_uid      = grafana_data_source.metrics.uid
    relative_time_range = { from = "600s", to = "0s" }
    query_type          = ""
    source              = true
  }) }
}

resource "grafana_apps_rules_alertrule_v0alpha1" "it" {
  metadata {
    uid        = "alerting"
    folder_uid = grafana_folder.top.uid
  }
  spec {
    title          = "Alerting ${var.round}"
    paused         = true
    expressions    = local.expressions
    for            = "5m"
    no_data_state  = "Ok"
    exec_err_state = "KeepLast"
    labels         = { team = "db" }
    trigger { interval = "${var.round}m" }
    notification_settings {
      contact_point = grafana_contact_point.ops.name
      group_wait    = "${var.round}0s"
    }
  }
}

resource "grafana_apps_rules_recordingrule_v0alpha1" "it" {
  metadata {
    uid        = "recording"
    folder_uid = grafana_folder.top.uid
  }
  spec {
    title                 = "Recording ${var.round}"
    paused                = true
    expressions           = local.expressions
    metric                = "tf-metric"
    target_datasource_uid = grafana_data_source.metrics.uid
    trigger { interval = "1m" }
  }
}

resource "grafana_apps_notifications_inhibitionrule_v1beta1" "it" {
  metadata { uid = "hosts" }
  spec {
    source_matchers = [{ label = "severity", type = "=", value = "critical" }, { label = "env", type = "!=", value = "test" }]
    target_matchers = [{ label = "severity", type = "=~", value = "warning|${var.round}" }]
    equal           = ["instance"]
  }
}
