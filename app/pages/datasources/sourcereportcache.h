#pragma once

#include "api/contentdetails.h"
#include "api/sourcereports.h"
#include "client/clusterclient.h"
#include "client/requestscope.h"

#include <QDateTime>

namespace mdash::console {

/// Caches one kind of report per data source. Reports are expensive for the cluster, so they are fetched one at a time and only when stale.
template<class Report>
class SourceReportCache
{
public:
    struct Entry
    {
        std::optional<Result<Report>> report;
        qint64 at = 0; // fetch time in epoch ms; 0 if never fetched
    };

    /// @p pathOf returns the API path of the report for a uid. @p changed is called after each response.
    SourceReportCache(ClusterClient &client, std::function<QString(const QString &)> pathOf, std::function<void()> changed)
        : m_client(client), m_pathOf(std::move(pathOf)), m_changed(std::move(changed))
    {}

    [[nodiscard]] Entry of(const QString &uid) const { return m_entries.value(uid, m_rejection.value_or(Entry())); }

    /// Fetches the first stale report among @p uids, unless a request is in flight. A successful report is stale after @p freshMs.
    void proceed(const QStringList &uids, qint64 freshMs)
    {
        constexpr qint64 freshFailure = 30'000, freshRejection = 300'000;
        const qint64 now = QDateTime::currentMSecsSinceEpoch();
        if (m_rejection && now - m_rejection->at < freshRejection)
            return;
        const auto due = std::ranges::find_if(uids, [this, now, freshMs](const QString &uid) {
            const Entry entry = of(uid);
            return !m_querying.contains(uid) && now - entry.at > (entry.report && *entry.report ? freshMs : freshFailure);
        });
        if (m_querying.empty() && due != uids.end())
            submit(*due);
    }

    /// Fetches the report immediately. Discards the cached report and any response in flight.
    void refetch(const QString &uid)
    {
        m_entries.remove(uid);
        submit(uid);
    }

private:
    void submit(const QString &uid)
    {
        m_client.fetch<Report>({.path = m_pathOf(uid)}, m_querying[uid].restart(), [this, uid](const Result<Report> &report) {
            m_querying.erase(uid);
            m_entries.insert(uid, {report, QDateTime::currentMSecsSinceEpoch()});
            m_rejection = !report && report.error().code == ErrorCode::Forbidden ? std::optional(m_entries.value(uid)) : std::nullopt;
            m_changed();
        });
    }

    ClusterClient &m_client;
    std::function<QString(const QString &)> m_pathOf;
    std::function<void()> m_changed;
    QHash<QString, Entry> m_entries;
    std::optional<Entry> m_rejection; // a Forbidden response, which applies to all data sources
    std::map<QString, RequestScope> m_querying; // by uid
};

using SourceHealthEntry = SourceReportCache<SourceHealthReport>::Entry;
using SourceUsageEntry = SourceReportCache<SourceUsage>::Entry;

} // namespace mdash::console
