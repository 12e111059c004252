#pragma once

#include "features/alerting/routing/provenance.h"
#include "features/api/resources/resourcesroutes.h"
#include "platform/yaml/yamlvalue.h"

namespace mdash {

class QuotasService;
struct AlertingWorker;

/// An alerting object as /apis shows it. Labels and annotations that clients add are not stored.
struct AlertingResource
{
    QString name, title, provenance;
    std::string spec;
    QString version{};
    QString folder{}, group{}; // of a rule
};

struct AlertingWrite
{
    const ResourceCall &call;
    ChangedBy changedBy;
    std::optional<AlertingResource> present; // the write fails with Conflict if the object has changed since
    mutable UserTextList warnings{}; // for the response
};

/// A view of the objects that the routes below /api also change.
struct AlertingKind
{
    /// Stores what was read, unless the call is a dry run.
    using Save = std::function<Result<AlertingResource>()>;

    std::string kind, auditKind;
    std::string actions; // the prefix of its permissions
    /// At least the object that the call names, if there is one.
    std::function<Result<std::vector<AlertingResource>>(const ResourceCall &)> list;
    /// The arguments outlive the result.
    std::function<Result<Save>(const AlertingWrite &, const ResourceBody &, const YamlValue &spec)> read;
    std::function<Result<void>(const AlertingWrite &)> remove;
};

[[nodiscard]] std::vector<AlertingKind> ruleKinds(AlertingWorker &alerting, QuotasService &quotas);
[[nodiscard]] std::vector<AlertingKind> notificationKinds(AlertingWorker &alerting);
void declareAlertingResources(Router &router, const std::vector<AlertingKind> &kinds);

[[nodiscard]] tl::unexpected<Error> alertingResourceChanged(const AlertingResource &present);

} // namespace mdash
