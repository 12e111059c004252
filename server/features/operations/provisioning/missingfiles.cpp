#include "features/operations/provisioning/missingfiles.h"

#include "base/duration.h"
#include "base/try.h"
#include "base/utf8.h"
#include "features/dashboards/dashboards/dashboardsservice.h"
#include "features/dashboards/trash/trashservice.h"
#include "panels/upgrade/dashboardforms.h"

#include <QLoggingCategory>

using namespace Qt::Literals::StringLiterals;

Q_DECLARE_LOGGING_CATEGORY(lcProvisioning)

namespace mdash {
namespace {

QString missingFileName(const DashboardProvider &provider, const QString &path)
{
    return userText("provisioning.providerFile", u"dashboard provider %1: file %2"_s, provider.name, path);
}

} // namespace

QString textInDashboardFile(const std::string &content, const char *key)
{
    return JsonDocument::parse(content)
        .and_then([&](const JsonDocument &file) { return flatDashboard(file.root(), content); })
        .and_then([](const std::string &flat) { return JsonDocument::parse(flat); })
        .map([&](const JsonDocument &flat) { return flat.root()[key].text(); })
        .value_or(QString());
}

Result<void> MissingFiles::follow(const DashboardProvider &provider, const Provisioned &dashboard, bool isMissing)
{
    if (isMissing != dashboard.missingFor.has_value())
        TRY(m_store.setFileMissing(dashboard.id, isMissing));
    if (!isMissing)
        return {};
    const QString file = missingFileName(provider, dashboard.externalId);
    if (dashboard.missingFor.value_or(0) >= m_gracePeriod.count()) {
        return m_dashboards.removeProvisioned(provider.orgId, dashboard.uid).map([&] {
            qCWarning(lcProvisioning).noquote() << file << "is missing: dashboard" << dashboard.uid << "was moved to the trash";
        });
    }
    if (!dashboard.missingFor)
        qCWarning(lcProvisioning).noquote() << file << "is missing: dashboard" << dashboard.uid << "moves to the trash in"
                                            << fromUtf8(formatDuration(m_gracePeriod)) << "unless the file returns";
    return {};
}

Result<std::optional<MissingFiles::Provisioned>> MissingFiles::restore(const DashboardProvider &provider, const QString &path,
                                                                       const std::string &content, const QString &checksum,
                                                                       const std::function<Result<QString>()> &folderOfFile)
{
    auto trashed = TRY(m_store.trashedBy(provider.orgId, {})); // by any provider
    if (trashed.empty())
        return std::nullopt;
    const auto ofProvider = TRY(m_store.trashedBy(provider.orgId, provider.name));
    const auto isOfProvider = [&](const Provisioned &each) { return std::ranges::count(ofProvider, each.id, &Provisioned::id) > 0; };
    const QString uid = textInDashboardFile(content, "uid");
    auto found = std::ranges::find_if(
        trashed, [&](const Provisioned &each) { return uid.isEmpty() ? each.externalId == path && isOfProvider(each) : each.uid == uid; });
    if (found == trashed.end() && uid.isEmpty())
        found = std::ranges::find(trashed, checksum, &Provisioned::checksum);
    if (found == trashed.end())
        return std::nullopt;
    if (!isOfProvider(*found))
        found->checksum.clear(); // so that the file is applied, and takes the dashboard over
    const auto done = m_trash.restoreProvisioned(provisioner(provider.orgId), found->id, folderOfFile);
    const QString file = missingFileName(provider, path);
    if (!done && (done.error().code == ErrorCode::NotFound || done.error().code == ErrorCode::Conflict)) {
        qCWarning(lcProvisioning).noquote() << file << "is back, but dashboard" << found->uid
                                            << "stays in the trash:" << done.error().detail;
        return std::nullopt;
    }
    return done.map([&] {
        qCInfo(lcProvisioning).noquote() << file << "is back: dashboard" << found->uid << "was restored";
        return std::optional(*found);
    });
}

} // namespace mdash
