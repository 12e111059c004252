#pragma once

#include "features/alerting/alertingfeature.h"
#include "features/alerting/backtest/backtestfeature.h"
#include "features/alerting/convert/convertfeature.h"
#include "features/alerting/delivery/alertdeliveryfeature.h"
#include "features/alerting/delivery/alertingmonitorfeature.h"
#include "features/alerting/editing/ruleeditorfeature.h"
#include "features/alerting/evaluation/evaluationfeature.h"
#include "features/alerting/events/alerteventsfeature.h"
#include "features/alerting/external/externalalertmanagerfeature.h"
#include "features/alerting/history/alerthistoryfeature.h"
#include "features/alerting/integrations/clusterreceivertests.h"
#include "features/alerting/integrations/integrationsfeature.h"
#include "features/alerting/legacy/legacyalertingfeature.h"
#include "features/alerting/metriccheck/metriccheckfeature.h"
#include "features/alerting/placeholderfeature.h"
#include "features/alerting/routing/routingfeature.h"
#include "features/alerting/shadow/alertshadowfeature.h"
#include "features/alerting/simulation/simulationfeature.h"
#include "features/api/accesscontrol/accesscontrolfeature.h"
#include "features/api/frontend/frontendfeature.h"
#include "features/api/openapi/openapifeature.h"
#include "features/api/resources/resourcesfeature.h"
#include "features/api/transfer/transferfeature.h"
#include "features/dashboards/playlists/playlistsfeature.h"
#include "features/dashboards/shorturls/shorturlsfeature.h"
#include "features/dashboards/stars/starsfeature.h"
#include "features/dashboards/trash/trashfeature.h"
#include "features/datasources/correlations/correlationsfeature.h"
#include "features/datasources/grafanacom/grafanacomfeature.h"
#include "features/datasources/queryhistory/queryhistoryfeature.h"
#include "features/grafanaimport/grafanaimportfeature.h"
#include "features/identity/invitations/invitationsfeature.h"
#include "features/identity/passwordresets/passwordresetsfeature.h"
#include "features/maintenance/maintenancefeature.h"
#include "features/operations/administration/administrationfeature.h"
#include "features/operations/audit/auditfeature.h"
#include "features/operations/crashes/crashesfeature.h"
#include "features/operations/dbmigration/dbmigrationfeature.h"
#include "features/operations/health/healthfeature.h"
#include "features/operations/licence/licencefeature.h"
#include "features/operations/live/livefeature.h"
#include "features/operations/nodes/nodereportsfeature.h"
#include "features/operations/nodes/nodesfeature.h"
#include "features/operations/provisioning/provisioningfeature.h"
#include "features/operations/sourcereports/sourcereportsfeature.h"
#include "features/outage/outagefeature.h"
#include "features/reports/reportsfeature.h"
#include "features/signin/administration/signinadminfeature.h"
#include "features/signin/administration/ssosettingsroutes.h"
#include "features/views/panels/panelsfeature.h"
#include "features/views/publicdashboards/publicdashboardsfeature.h"
#include "features/views/snapshots/snapshotsfeature.h"

namespace mdash {

/// The node parts of all features. They are thread-safe and outlive the workers. Each is listed after its dependencies.
struct NodeFeatureParts final
    : PartList<NodeBase, const NoParts, CrashesNode, SecretsNode, QuotasNode, PeopleNode, UsersNode, AccountsNode, SessionsNode,
               SignInSettingsNode, ContentNode, SearchNode, DashboardsNode, DataSourcesNode, QueriesNode, SelfMetricsNode, NodesNode,
               IntegrationsNode, EvaluationNode, RenderingNode, AlertImagesNode, AlertRoutingNode, PlaceholderNode, AlertDeliveryNode,
               AlertingMonitorNode, BacktestNode, AdministrationNode, HealthNode, ProvisioningNode, PanelsNode, PublicDashboardsNode,
               LiveNode, ReceivedAlertsNode, MetricCheckNode, RuleEditorNode, LicenceNode, ReportsNode, FrontendNode, ClusterRpc,
               SourceReportsNode, ResourcesNode, NodeReportsNode, AlertEventsNode, ClusterReceiverTestsNode, DbMigrationNode, OAuthNode,
               LdapNode, HeaderSignInNode, SignInAdminNode, GrafanaImportNode, OutageNode, MaintenanceNode>
{
    using PartList::PartList;
};

/// The worker parts of all features. They live on their worker's thread. Each is listed after its dependencies.
struct WorkerFeatureParts final
    : PartList<WorkerBase, NodeFeatureParts, ReferencesWorker, SecretsWorker, QuotasWorker, PeopleWorker, OrganisationsWorker, UsersWorker,
               TeamsWorker, SessionsWorker, SignInSettingsWorker, SsoSettingsWorker, PasswordResetsWorker, InvitationsWorker,
               PreferencesWorker, PermissionsWorker, ServiceAccountsWorker, ContentWorker, FoldersWorker, DashboardsWorker, AuditWorker,
               ContentRightsWorker, AnnotationsWorker, LibraryWorker, SearchWorker, TrashWorker, AccessControlWorker, StarsWorker,
               PlaylistsWorker, ShortUrlsWorker, DataSourcesWorker, CorrelationsWorker, QueriesWorker, GrafanaComWorker, QueryHistoryWorker,
               SelfMetricsWorker, CrashesWorker, NodesWorker, EvaluationWorker, AdministrationWorker, HealthWorker, ProvisioningWorker,
               AlertingWorker, AlertDeliveryWorker, AlertingMonitorWorker, AlertHistoryWorker, BacktestWorker, PanelsWorker,
               SnapshotsWorker, PublicDashboardsWorker, RenderingWorker, AlertImagesWorker, LiveWorker, RuleEditorWorker, AlertImportWorker,
               ConvertWorker, ReceivedAlertsWorker, MetricCheckWorker, AlertShadowWorker, IntegrationsWorker, LegacyAlertingWorker,
               LicenceWorker, ReportsWorker, ResourcesWorker, OAuthWorker, LdapWorker, HeaderSignInWorker, ExternalSignInWorker,
               SignInAdminWorker, OpenApiWorker, FrontendWorker, SourceReportsWorker, NodeReportsWorker, AlertEventsWorker,
               ClusterReceiverTestsWorker, SimulationWorker, ExternalAlertmanagerWorker, DbMigrationWorker, TransferWorker, OutageWorker,
               MaintenanceWorker>
{
    using PartList::PartList;
};

} // namespace mdash
