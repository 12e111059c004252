#include "features/operations/audit/auditedobjects.h"

#include <algorithm>

namespace mdash {
namespace {

// clang-format off
constexpr std::string_view mutatingGets[] = {"/logout", "/api/snapshots-delete"};

constexpr std::string_view readOnlyPosts[] = {
    "/api/alert-notifications/test", "/api/alerting/preview", "/api/alerting/rehearse", "/api/alerting/routes",
    "/api/alertmanager/grafana/config/api/v1/receivers/test", "/api/alertmanager/grafana/config/api/v1/templates/test", "/api/alerts/test",
    "/api/dashboards/calculate-diff", "/api/dashboards/convert", "/api/dashboards/missing-datasources", "/api/dashboards/trim",
    "/api/dashboards/uid/:uid/view", "/api/dashboards/validate", "/api/datasources/:id/health", "/api/datasources/:id/resources",
    "/api/datasources/proxy", "/api/datasources/uid/:uid/health", "/api/datasources/uid/:uid/resources", "/api/ds/query",
    "/api/admin/sign-in/providers", "/api/licensing/token/preview",
    "/api/panels/preview", "/api/public/dashboards", "/api/snapshots/:code/view", "/api/user/auth-tokens/rotate",
    "/api/user/password/send-reset-email", "/api/v1/eval", "/api/v1/rule/test"};

/// Not audited: minor personal settings, and data that programs push continuously.
constexpr std::string_view unauditedRoutes[] = {
    "/api/alerting/trial/:code", "/api/alertmanager/grafana/api/v2/alerts", "/api/live/publish", "/api/live/push", "/api/query-history",
    "/api/short-urls", "/api/user/helpflags", "/api/user/stars", "/api/user/using"};

/// The first match wins.
constexpr AuditedObject auditedObjects[] = {
    {"/api/access-control", "permissions", "id", "/api/access-control/:resource/:id"},
    {"/api/admin/compatibility", "alerting", "", "/api/admin/compatibility"},
    {"/api/admin/database", "database", "", "/api/admin/database"},
    {"/api/admin/ldap/reload", "sso-settings"},
    {"/api/admin/ldap/sync", "user", "id"},
    {"/api/admin/provisioning", "provisioning"},
    {"/api/admin/sign-in/conflicts", "user", "userId"},
    {"/api/admin/users/:id/quotas", "user", "id", "/api/admin/users/:id/quotas"},
    {"/api/admin/users", "user", "id", "/api/users/:id"},
    {"/api/alert-notifications/uid", "contact-point", "uid", "/api/alert-notifications/uid/:uid"},
    {"/api/alert-notifications", "contact-point", "uid id", "/api/alert-notifications/:id"},
    {"/api/alerting/acknowledge", "silence", "", "", true},
    {"/api/alerting/bin", "alert-rule", "uid"},
    {"/api/alerting/bulk-edit", "alert-rule", "", "", true},
    {"/api/alerting/integrations", "contact-point", "uid"},
    {"/api/alerting/notifications", "notification", "nkey", "", true},
    {"/api/alerting/rules", "alert-rule", "uid", "/api/v1/provisioning/alert-rules/:uid"},
    {"/api/alerting", "alerting"},
    {"/api/alertmanager/:uid/api/v2/silences", "silence", "silenceID", "", true},
    {"/api/alertmanager/:uid/api/v2/silence", "silence", "id"},
    {"/api/alertmanager/:uid", "data-source", "uid"},
    {"/api/alertmanager/grafana/api/v2", "silence", "id silenceID", "/api/alertmanager/grafana/api/v2/silence/:id"},
    {"/api/alertmanager/grafana/config", "alerting", "", "/api/alertmanager/grafana/config/api/v1/alerts"},
    {"/api/alerts", "alert-rule", "alertId", "", true},
    {"/api/admin/pause-all-alerts", "alerting", "", "", true},
    {"/api/annotations/mass-delete", "annotation", "", "", true},
    {"/api/annotations", "annotation", "id annotationId", "/api/annotations/:annotationId"},
    {"/api/auth/keys", "api-key", "id"},
    {"/api/cluster/jobs", "job", "name"},
    {"/api/cluster/nodes", "node", "id"},
    {"/api/dashboards/id/:id/permissions", "dashboard", "id", "/api/dashboards/id/:id/permissions"},
    {"/api/dashboards/uid/:uid/permissions", "dashboard", "uid", "/api/dashboards/uid/:uid/permissions"},
    {"/api/dashboards/uid/:uid/public-dashboards", "public-dashboard", "dashboardUid uid", "/api/dashboards/uid/:uid/public-dashboards"},
    {"/api/dashboards/uid/:uid/snapshots", "snapshot", "id"},
    {"/api/dashboards", "dashboard", "uid id"},
    {"/api/datasources/uid/:uid/correlations", "data-source", "uid", "/api/datasources/uid/:uid/correlations"},
    {"/api/datasources/name", "data-source", "uid name", "/api/datasources/name/:name"},
    {"/api/datasources/proxy", "data-source", "uid id"},
    {"/api/datasources/uid", "data-source", "uid", "/api/datasources/uid/:uid"},
    {"/api/datasources", "data-source", "uid id", "/api/datasources/:id"},
    {"/api/folders/:uid/permissions", "folder", "uid", "/api/folders/:uid/permissions"},
    {"/api/folders", "folder", "uid", "/api/folders/:uid"},
    {"/api/library-elements", "library-element", "uid", "/api/library-elements/:uid"},
    {"/api/licensing", "licence", "", "/api/licensing/token"},
    {"/api/login", "session"},
    {"/api/org/access", "organisation", "", "/api/org/access"},
    {"/api/org/invites", "invitation"},
    {"/api/org/preferences", "organisation", "", "/api/org/preferences"},
    {"/api/org/users", "user", "userId", "/api/users/:id/orgs"},
    {"/api/org", "organisation", "id", "/api/org"},
    {"/api/orgs/:orgId/quotas", "organisation", "orgId", "/api/orgs/:orgId/quotas"},
    {"/api/orgs/:orgId/users", "user", "userId", "/api/users/:id/orgs"},
    {"/api/orgs", "organisation", "orgId", "/api/orgs/:orgId"},
    {"/api/playlists", "playlist", "uid", "/api/playlists/:uid"},
    {"/api/preferences", "preferences", "", "/api/user/preferences"},
    {"/api/reports/email", "report", "id", "", true},
    {"/api/reports", "report", "id", "/api/reports/:id"},
    {"/api/ruler", "rule-group", "folder", "", true},
    {"/api/serviceaccounts/:id/tokens", "service-account", "id", "/api/serviceaccounts/:id/tokens"},
    {"/api/serviceaccounts", "service-account", "id", "/api/serviceaccounts/:id"},
    {"/api/snapshots", "snapshot", "id"},
    {"/api/snapshots-delete", "snapshot", "id"},
    {"/api/teams/:id/groups", "team", "id", "/api/teams/:id/groups"},
    {"/api/teams/:id/members", "team", "id", "", true},
    {"/api/teams/:id/preferences", "team", "id", "/api/teams/:id/preferences"},
    {"/api/teams", "team", "id teamId", "/api/teams/:id"},
    {"/api/trash/dashboards", "dashboard", "uid id"},
    {"/api/trash/folders", "folder", "uid id"},
    {"/api/user/invite", "invitation", "id"},
    {"/api/user/preferences", "preferences", "", "/api/user/preferences"},
    {"/api/user/revoke-auth-token", "session"},
    {"/api/user/write-window", "write-window", "", "/api/user/write-window"},
    {"/api/user", "user", "id", "/api/user"},
    {"/api/users", "user", "id", "/api/users/:id"},
    {"/api/v1/ngalert", "alerting", "", "/api/v1/ngalert/admin_config"},
    {"/api/v1/provisioning/alert-rules", "alert-rule", "uid", "/api/v1/provisioning/alert-rules/:uid"},
    {"/api/v1/provisioning/contact-points", "contact-point", "uid", "/api/v1/provisioning/contact-points"},
    {"/api/v1/provisioning/folder", "rule-group", "folderUid", "/api/v1/provisioning/folder/:folderUid/rule-groups/:group"},
    {"/api/v1/provisioning/mute-timings", "mute-timing", "name", "/api/v1/provisioning/mute-timings/:name"},
    {"/api/v1/provisioning/policies", "policies", "", "/api/v1/provisioning/policies"},
    {"/api/v1/provisioning/templates", "template", "name", "/api/v1/provisioning/templates/:name"},
    {"/api/v1/sso-settings", "sso-settings", "provider", "/api/v1/sso-settings/:provider"},
    {"/apis/dashboard.grafana.app", "dashboard", "name"},
    {"/apis/folder.grafana.app", "folder", "uid name", "/api/folders/:uid"},
    {"/apis/playlist.grafana.app", "playlist", "uid name", "/api/playlists/:uid"},
    {"/login", "session"},
    {"/logout", "session"}};
// clang-format on

bool isAtOrBelow(std::string_view pattern, std::string_view root)
{
    return pattern.starts_with(root) && (pattern.size() == root.size() || pattern[root.size()] == '/');
}

} // namespace

bool isAuditedRoute(const Route &route)
{
    const auto isOneOf = [&](const auto &roots) {
        return std::ranges::any_of(roots, [&](std::string_view root) { return isAtOrBelow(route.pattern, root); });
    };
    if (route.method == Method::Get)
        return isOneOf(mutatingGets);
    const bool isUnknown = route.method == Method::Other || route.pattern.starts_with("/apis/*");
    return !isUnknown && !isOneOf(unauditedRoutes) && !(route.method == Method::Post && isOneOf(readOnlyPosts));
}

const AuditedObject &auditedObjectOf(const Route &route)
{
    static constexpr AuditedObject other{"", "other"};
    const auto *found = std::ranges::find_if(auditedObjects, [&](const auto &each) { return isAtOrBelow(route.pattern, each.pattern); });
    return found == std::end(auditedObjects) ? other : *found;
}

} // namespace mdash
