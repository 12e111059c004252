#pragma once

#include "base/error.h"
#include "features/alerting/import/importmeans.h"
#include "model/principal.h"

namespace mdash {

struct AlertImportReport;
struct AlertImportRequest;
struct ImportedAlerting;
class ImportOrigin;

/// Takes over the alerting of another system from its files. Notifications are written at once and first, then each rule group; the same
/// import again completes one that was cut short. For administrators of the organisation. One per worker.
class AlertImportService
{
public:
    explicit AlertImportService(const ImportMeans &means) : m_means(means) {}

    enum class Purpose {
        Import, // joins a trial if there is one
        NewTrial,
    };
    /// What is wrong in files is in the report. Fails with InvalidInput, before anything is written, if the request is wrong.
    Result<AlertImportReport> import(const Principal &caller, const AlertImportRequest &request, Purpose purpose = Purpose::Import);

private:
    Result<void> importNotifications(const Principal &caller, ImportedAlerting &all, ImportOrigin &origin, bool isWithheld, bool isDryRun);

    const ImportMeans m_means;
};

/// @p report as the command prints it.
[[nodiscard]] QString importReportText(const AlertImportReport &report, bool isDryRun);

} // namespace mdash
