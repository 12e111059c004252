#include "features/grafanaimport/shadowstart.h"

#include "base/try.h"
#include "features/alerting/import/alertorigin.h"
#include "features/alerting/integrations/forwardingstore.h"
#include "features/alerting/routing/notificationconfigstore.h"
#include "features/alerting/rules/alertrulesstore.h"
#include "features/grafanaimport/importsteps.h"

using namespace Qt::Literals::StringLiterals;

namespace mdash {
namespace {

QString withProvenance(const QString &object, const QString &provenance)
{
    return provenance == "file"_L1 ? object + u" (from provisioning files)"_s : object;
}

/// Empty if the organisation has no alerts.
Result<QString> sourceOfAlertsIn(const GrafanaImportRun &run, OrgId orgId, const AlertOrigins &origins)
{
    const std::vector<AlertRule> rules = TRY(AlertRulesStore(run.deps.database).list(orgId, {}));
    if (const auto running = std::ranges::find(rules, false, &AlertRule::isPaused); running != rules.end())
        return withProvenance(u"the rule \"%1\""_s.arg(running->title), running->provenance);
    return origins.wasReceiving() ? u"alerts that are posted to its Alertmanager API"_s : QString();
}

/// Empty if alerts reach nobody.
Result<QString> recipientOfAlertsIn(const GrafanaImportRun &run, OrgId orgId)
{
    const NotificationDocument document = TRY(run.deps.configs.document(orgId));
    for (const StoredContactPoint &point : document.contactPoints) {
        if (const auto real = std::ranges::find_if_not(point.integrations, isPlaceholder); real != point.integrations.end())
            return withProvenance(u"the contact point \"%1\""_s.arg(point.name), real->provenance);
    }
    const std::vector<AlertmanagerSource> sources = TRY(ForwardingStore(run.deps.database).sources());
    const bool forwards =
        std::ranges::any_of(sources, [&](const AlertmanagerSource &each) { return each.orgId == orgId && each.receivesAlerts(); });
    return forwards ? u"an external Alertmanager"_s : QString();
}

Result<void> checkSilencesNobodyIn(const GrafanaImportRun &run, const ImportedOrganisation &org)
{
    const AlertOrigins origins = TRY(AlertOriginStore(run.deps.database).find(org.id));
    if (origins.hasShadowRun())
        return {};
    const bool isPromoted = TRY(staysPromoted(run, org, origins));
    if (isPromoted)
        return {};
    const QString source = TRY(sourceOfAlertsIn(run, org.id, origins));
    const QString recipient = TRY(recipientOfAlertsIn(run, org.id));
    if (source.isEmpty() || recipient.isEmpty())
        return {};
    return fail(ErrorCode::PreconditionFailed,
                u"--shadow would silence the organisation %1 (\"%2\" in Grafana), which has %3 and notifies %4. Nothing was changed. "
                "Import without --shadow, or add --silence-existing"_s.arg(QString::number(org.id.value), org.name, source, recipient));
}

} // namespace

Result<bool> staysPromoted(const GrafanaImportRun &run, const ImportedOrganisation &org, const AlertOrigins &origins)
{
    if (origins.isShadowRunning() || (!origins.hasShadowRun() && run.options.silencesExisting))
        return false;
    auto marks = TRY(AlertOriginStore(run.deps.database).marks(org.id));
    return ImportOrigin(origins.ofImports(), std::move(marks)).isInstallation();
}

Result<void> checkShadowSilencesNobody(const GrafanaImportRun &run)
{
    if (!run.options.startsShadow || run.options.silencesExisting)
        return {};
    const GrafanaImportOptions dryRun;
    GrafanaImportReport unused;
    GrafanaImportRun preview{run.source, run.deps, dryRun, unused, SourceSecrets(std::nullopt)};
    TRY(importOrganisations(preview));
    for (const auto &[sourceId, org] : preview.organisations)
        TRY(checkSilencesNobodyIn(run, org));
    return {};
}

} // namespace mdash
