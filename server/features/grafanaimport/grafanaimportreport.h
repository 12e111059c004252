#pragma once

#include <QString>

#include <vector>

namespace mdash {

struct GrafanaImportOptions
{
    bool applies = false; // false: dry run
    bool activatesRules = false;
    bool skipsSecrets = false;
    bool startsShadow = false;
    bool isOnlyOnce = false; // does nothing if an import has completed
    bool silencesExisting = false; // shadow mode may start in an organisation that sends notifications
    bool updates = false; // follows what has changed in Grafana since an earlier import
    bool takesAdminPassword = false; // the import has created the database, and no password is configured
};

struct GrafanaImportCount
{
    QString kind;
    qint64 added = 0, present = 0, skipped = 0;
};

/// An object that was skipped, or imported with changes.
struct GrafanaImportNote
{
    QString organisation; // name in Grafana; empty for objects outside any organisation
    QString kind, name;
    bool isSkipped = false;
    QString reason;
    QString changed{}; // where a difference arose: grafana, here, both or unknown
    bool isUpdated = false;
};

struct GrafanaImportReport
{
    bool applied = false; // writing has started
    bool isComplete = false;
    bool tookAdminPassword = false;
    bool wasImportedBefore = false; // so nothing was done
    std::vector<GrafanaImportCount> counts;
    qint64 contactPoints = 0, policies = 0, muteTimings = 0, templates = 0; // equal to Grafana's, including existing ones
    std::vector<GrafanaImportNote> notes;

    [[nodiscard]] GrafanaImportCount &countOf(const QString &kind);
};

[[nodiscard]] QString grafanaImportReportText(const GrafanaImportReport &report);
[[nodiscard]] QString grafanaImportReportJson(const GrafanaImportReport &report);

} // namespace mdash
