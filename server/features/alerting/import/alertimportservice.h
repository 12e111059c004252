#pragma once

#include "base/error.h"
#include "features/alerting/import/importdependencies.h"
#include "model/principal.h"

#include <QFuture>

namespace mdash {

struct AlertImportReport;
struct AlertImportRequest;
struct AlertRule;
struct ImportedAlerting;
struct ImportLocation;
class ImportOrigin;

/// Imports alerting from the files of another system. The notification configuration is written first, in one step, and then each rule
/// group. Repeating an interrupted import completes it. For organisation administrators. One per worker.
class AlertImportService
{
public:
    explicit AlertImportService(const ImportDependencies &deps) : m_deps(deps) {}

    enum class Purpose {
        Import, // joins the shadow run if there is one
        ImportWithLocalFiles, // the same, but settings such as `url_file` are read; never for a request
        NewShadowRun,
        NewShadowOfInstallation, // see ImportOrigin::isInstallation()
    };
    /// Errors in the files are listed in the report. An invalid request fails with InvalidInput before anything is written.
    Result<AlertImportReport> import(const Principal &caller, const AlertImportRequest &request, Purpose purpose = Purpose::Import,
                                     const std::function<void(const AlertRule &, const ImportLocation &)> &onRule = {});
    /// The same, but the report also names the unknown metrics of the rules.
    Result<QFuture<AlertImportReport>> importAndCheck(const Principal &caller, const AlertImportRequest &request, Purpose purpose);

private:
    Result<void> importNotifications(const Principal &caller, ImportedAlerting &all, ImportOrigin &origin, bool isShadowed, bool isDryRun);

    const ImportDependencies m_deps;
};

/// Formats @p report for the command line.
[[nodiscard]] QString importReportText(const AlertImportReport &report, bool isDryRun);

} // namespace mdash
