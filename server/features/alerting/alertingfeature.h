#pragma once

#include "features/alerting/alerts/alertmanagerroutes.h"
#include "features/alerting/alerts/rulestatesroutes.h"
#include "features/alerting/alerts/silencesroutes.h"
#include "features/alerting/files/alertrulefiles.h"
#include "features/alerting/files/clusterreceiverfiles.h"
#include "features/alerting/files/exportroutes.h"
#include "features/alerting/files/notificationfiles.h"
#include "features/alerting/routing/alertmanagerconfigroutes.h"
#include "features/alerting/routing/notificationsroutes.h"
#include "features/alerting/rules/alertrulefolders.h"
#include "features/alerting/rules/provisionedrulesroutes.h"
#include "features/alerting/rules/rulereceivers.h"
#include "features/alerting/rules/rulerestorer.h"
#include "features/alerting/rules/rulerroutes.h"
#include "features/dashboards/folders/foldersfeature.h"
#include "features/operations/provisioning/provisioningfeature.h"
#include "platform/secrets/secretsfeature.h"

namespace mdash {

/// Services and routes for defining and viewing alerts. Evaluation and delivery are separate parts.
struct AlertingWorker final : WorkerPart
{
    using Dependencies =
        Uses<SecretsWorker, QuotasWorker, PermissionsWorker, ContentNode, ContentWorker, FoldersWorker, ProvisioningWorker, TrashWorker>;
    AlertingWorker(WorkerBase &worker, Dependencies deps);
    void declare(Router &router) override;
    void declareReferences(References &references) override;

    AlertRulesStore rulesStore;
    RuleFolders folders;
    NotificationConfigStore configs;
    RuleReceivers receivers;
    AlertRulesService rules;
    AlertGroupsService groups;
    AlertRuleFolders contents;
    RuleRestorer restorer;
    RuleAccess access;
    ConfigHistoryStore configHistory;
    NotificationsService notifications;
    SilencesStore silencesStore;
    SilencesService silences;
    AlertStatesStore statesStore;
    AttemptsStore attempts;
    AlertStatesService states;
    AlertRuleFiles ruleFiles;
    NotificationFiles notificationFiles;

private:
    ClusterReceiverFiles m_clusterReceiverFiles;
    ProvisionedRulesRoutes m_provisionedRules{rules, groups};
    RulerRoutes m_ruler{rules, groups};
    NotificationsRoutes m_notifications;
    AlertmanagerConfigRoutes m_config{notifications, configHistory};
    SilencesRoutes m_silences{silences};
    RuleStatesRoutes m_states{states};
    ExportRoutes m_exports;
    AlertmanagerRoutes m_alertmanager;
};

} // namespace mdash
