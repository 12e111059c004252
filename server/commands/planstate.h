#pragma once

#include "api/provisioningplan.h"
#include "runtime/features.h"

namespace mdash {

/// What a plan compares: the objects that provisioning can change, who has access to them, and who receives the firing alerts.
struct PlanState
{
    using Key = std::tuple<qint64, QString, QString>; // organisation, kind and key
    struct Object
    {
        QString name;
        std::string fields; // a JSON object
        std::map<QString, Right> access{}; // by the grantee's description
        DashboardId dashboard{};
    };
    struct Alert
    {
        Labels labels;
        std::map<QString, QString> recipients; // descriptions, by uid and destination
    };

    std::map<Key, Object> objects;
    std::map<std::pair<OrgId, QString>, AlertRule> rules;
    std::map<std::tuple<OrgId, QString, std::string>, Alert> alerts; // by rule and hash of the stored labels

    /// @p copy must be SQLite. Alerts get the labels that follow from what has changed in their rules since @p earlier.
    [[nodiscard]] static Result<PlanState> read(WorkerFeatureParts &parts, Database &copy, const PlanState *earlier = nullptr);
    /// The changes and the alerts of a plan that leads from @p before to this state. @p edited are the objects with edits of users.
    [[nodiscard]] ProvisioningPlan since(const PlanState &before, const std::set<Key> &edited) const;
};

} // namespace mdash
