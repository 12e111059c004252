terraform {
  required_providers {
    grafana = { source = "hashicorp/grafana" } # under which conda-forge installs it
  }
}

provider "grafana" {
  org_id  = 1
  retries = 0
}

variable "round" { type = number }
variable "url" { type = string }

locals {
  right = var.round == 1 ? "View" : "Edit"
  tabs = {
    annotations  = [], links = [], tags = [], variables = [], elements = {}, cursorSync = "Off", preload = false
    timeSettings = { from = "now-${var.round}h", to = "now", autoRefresh = "", autoRefreshIntervals = ["1m"], hideTimepicker = false, fiscalYearStartMonth = 0 }
    layout = { kind = "TabsLayout", spec = { tabs = [
      { kind = "TabsLayoutTab", spec = { title = "Tab ${var.round}", layout = { kind = "GridLayout", spec = { items = [] } } } }
    ] } }
  }
}

resource "grafana_user" "ada" {
  email    = "ada@example.org"
  login    = "ada"
  name     = "Ada ${var.round}"
  password = "password-of-round-${var.round}"
}

resource "grafana_organization" "other" {
  name    = "Other ${var.round}"
  editors = var.round == 1 ? [grafana_user.ada.email] : []
  viewers = var.round == 1 ? [] : [grafana_user.ada.email]
}

resource "grafana_organization_preferences" "other" {
  org_id     = grafana_organization.other.org_id
  week_start = var.round == 1 ? "monday" : "sunday"
}

resource "grafana_team" "ops" {
  name    = "Ops ${var.round}"
  members = [grafana_user.ada.email]
  preferences { home_dashboard_uid = grafana_dashboard.classic.uid }
}

resource "grafana_service_account" "robot" {
  name = "robot"
  role = var.round == 1 ? "Viewer" : "Editor"
}

resource "grafana_service_account_token" "robot" {
  name               = "token ${var.round}"
  service_account_id = grafana_service_account.robot.id
  seconds_to_live    = 3600
}

resource "grafana_service_account_permission" "robot" {
  service_account_id = grafana_service_account.robot.id
  permissions {
    team_id    = grafana_team.ops.id
    permission = var.round == 1 ? "Edit" : "Admin"
  }
}

resource "grafana_folder" "top" {
  title = "Top ${var.round}"
}

resource "grafana_folder" "inner" {
  title             = "Inner ${var.round}"
  parent_folder_uid = grafana_folder.top.uid
}

resource "grafana_folder_permission" "top" {
  folder_uid = grafana_folder.top.uid
  permissions {
    team_id    = grafana_team.ops.id
    permission = local.right
  }
}

resource "grafana_data_source" "metrics" {
  type              = "prometheus"
  name              = "Metrics ${var.round}"
  url               = var.url
  http_headers      = { X-Scope-OrgID = "tenant-${var.round}" }
  json_data_encoded = jsonencode({ httpMethod = "POST" })
}

resource "grafana_library_panel" "shared" {
  name       = "Shared ${var.round}"
  folder_uid = grafana_folder.top.uid
  model_json = jsonencode({ title = "Shared ${var.round}", type = "text" })
}

resource "grafana_dashboard" "classic" {
  folder = var.round == 1 ? grafana_folder.top.uid : grafana_folder.inner.uid
  config_json = jsonencode({ uid = "classic", title = "Classic ${var.round}", panels = [
    { id = 1, libraryPanel = { uid = grafana_library_panel.shared.uid, name = grafana_library_panel.shared.name } }
  ] })
}

resource "grafana_dashboard" "resource" {
  overwrite = true
  config_json = jsonencode({
    apiVersion = "dashboard.grafana.app/v2beta1", kind = "Dashboard", metadata = { name = "resource" }
    spec       = merge(local.tabs, { title = "Resource ${var.round}" })
  })
}

resource "grafana_dashboard_permission_item" "ada" {
  dashboard_uid = grafana_dashboard.classic.uid
  user          = grafana_user.ada.id
  permission    = local.right
}

resource "grafana_dashboard_public" "classic" {
  dashboard_uid = grafana_dashboard.classic.uid
  is_enabled    = var.round == 2 # the provider never sends false
  share         = "public"
}

resource "grafana_annotation" "release" {
  text          = "Release ${var.round}"
  dashboard_uid = grafana_dashboard.classic.uid
  tags          = ["round-${var.round}"]
  time          = "2026-01-01T00:00:00Z"
  time_end      = "2026-01-01T0${var.round}:00:00Z"
}

resource "grafana_playlist" "wall" {
  name     = "Wall ${var.round}"
  interval = "${var.round}m"
  item {
    order = 1
    type  = "dashboard_by_uid"
    value = grafana_dashboard.classic.uid
  }
}

resource "grafana_contact_point" "ops" {
  name = "ops"
  email { addresses = ["ops${var.round}@example.org"] }
  webhook { url = "http://bot:word@127.0.0.1:9/hook?team=db&token=t${var.round}" }
  teams { url = "http://127.0.0.1:9/workflows/1?api-version=1&sig=s${var.round}" }
}

resource "grafana_message_template" "short" {
  name     = "short"
  template = "{{ define \"short\" }}Round ${var.round}{{ end }}"
}

resource "grafana_mute_timing" "days" {
  name = "days"
  intervals {
    days_of_month = ["${var.round}:7"]
    months        = ["december"]
    location      = "US/Eastern"
  }
}

resource "grafana_notification_policy" "all" {
  contact_point = grafana_contact_point.ops.name
  group_by      = ["alertname"]
  policy {
    mute_timings    = [grafana_mute_timing.days.name]
    group_wait      = "${var.round}m"
    repeat_interval = "${var.round}d"
  }
}

resource "grafana_rule_group" "sums" {
  name             = "sums"
  folder_uid       = grafana_folder.top.uid
  interval_seconds = 60 * var.round
  rule {
    name      = "Sum ${var.round}"
    condition = "A"
    is_paused = true
    data {
      ref_id         = "A"
      datasource_uid = "__expr__"
      model          = jsonencode({ refId = "A", type = "math", expression = "0 > ${var.round}" })
      relative_time_range {
        from = 0
        to   = 0
      }
    }
  }
  rule {
    name                            = "Daily ${var.round}"
    condition                       = "A"
    is_paused                       = true
    for                             = "${var.round}d"
    keep_firing_for                 = "1d"
    missing_series_evals_to_resolve = 2 + var.round
    data {
      ref_id         = "A"
      datasource_uid = "-100"
      model          = jsonencode({ refId = "A", type = "math", expression = "0 > 1" })
      relative_time_range {
        from = 0
        to   = 0
      }
    }
  }
}

resource "grafana_apps_dashboard_dashboard_v1beta1" "it" {
  metadata {
    uid        = "v1beta1"
    folder_uid = grafana_folder.top.uid
  }
  spec { json = jsonencode({ title = "v1beta1 ${var.round}", panels = [] }) }
}

resource "grafana_apps_dashboard_dashboard_v2beta1" "it" {
  metadata { uid = "v2beta1" }
  spec { json = jsonencode(merge(local.tabs, { title = "v2beta1 ${var.round}" })) }
}

resource "grafana_apps_dashboard_dashboard_v2" "it" {
  metadata { uid = "v2" }
  spec { json = jsonencode(merge(local.tabs, { title = "v2 ${var.round}" })) }
}

resource "grafana_apps_playlist_playlist_v0alpha1" "it" {
  metadata { uid = "hall" }
  spec {
    title    = "Hall ${var.round}"
    interval = "5m"
    items    = [{ type = "dashboard_by_tag", value = "hall" }]
  }
}

data "grafana_folders" "all" { depends_on = [grafana_folder.inner] }
data "grafana_library_panels" "all" { depends_on = [grafana_library_panel.shared] }
data "grafana_users" "all" { depends_on = [grafana_user.ada] }

output "listed" {
  value = sort(concat(tolist(data.grafana_folders.all.folders[*].title), tolist(data.grafana_library_panels.all.panels[*].name),
  tolist(data.grafana_users.all.users[*].login)))
}

resource "grafana_folder" "same_title" {
  title = grafana_folder.top.title
}

resource "grafana_dashboard" "same_title" {
  count       = 2
  folder      = grafana_folder.same_title.uid
  config_json = jsonencode({ title = "Classic ${var.round}" })
}

resource "grafana_report" "month_end" {
  name       = "Month end ${var.round}"
  recipients = ["ops@example.org", "finance@example.org"]
  dashboards {
    uid = grafana_dashboard.same_title[0].uid
  }
  schedule {
    frequency         = "monthly"
    last_day_of_month = true
    start_time        = "2090-01-01T08:00:00"
  }
}
