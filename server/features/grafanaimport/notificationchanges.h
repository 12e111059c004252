#pragma once

#include "features/alerting/routing/notificationdocument.h"
#include "features/grafanaimport/grafanaimportrun.h"

namespace mdash {

/// Reports which contact points, mute timings, templates and policies Grafana has changed. The alert import writes them, with or without
/// `--update`.
class NotificationChanges
{
public:
    /// @p origin is the one of the alert import.
    NotificationChanges(GrafanaImportRun &run, const ImportedOrganisation &org, QString origin)
        : m_run(run), m_org(org), m_origin(std::move(origin))
    {}

    /// Call before the import. Returns Grafana's @p configuration without the objects that must not be added again.
    [[nodiscard]] Result<std::string> expect(const std::string &configuration);
    /// Call after the import.
    Result<void> finish();

private:
    /// Returns whether the object is imported.
    Result<bool> expectObject(const QString &kind, const QString &name, const std::string &theirs);
    [[nodiscard]] ImportComparison comparisonOf(const QString &kind, const QString &name, Presence presence) const;
    [[nodiscard]] ComparedValue localValue(const QString &kind, const QString &name) const;

    GrafanaImportRun &m_run;
    const ImportedOrganisation &m_org;
    const QString m_origin;
    NotificationDocument m_document;
    std::vector<std::pair<GrafanaImportSubject, ImportComparison>> m_written;
};

} // namespace mdash
