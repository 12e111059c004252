#pragma once

#include "api/contentdetails.h"
#include "api/sourcereports.h"
#include "client/clusterclient.h"

#include <QDateTime>

namespace mdash::console {

/// One kind of report about each data source. Reports cost the cluster much, so it asks for one at a time, and again when it is old.
template<class Report>
class SourceSurvey
{
public:
    struct Entry
    {
        std::optional<Result<Report>> report;
        qint64 at = 0; // epoch ms; 0: due
    };

    /// @p pathOf gives the address of the report for a uid. @p changed is called after each answer, unless @p context is gone.
    SourceSurvey(ClusterClient &client, QObject *context, std::function<QString(const QString &)> pathOf, std::function<void()> changed)
        : m_client(client), m_context(context), m_pathOf(std::move(pathOf)), m_changed(std::move(changed))
    {}

    [[nodiscard]] Entry of(const QString &uid) const { return m_entries.value(uid, m_refusal.value_or(Entry())); }

    /// Asks about the first of @p uids that is due, unless a question is under way. A report is due after @p freshMs.
    void goOn(const QStringList &uids, qint64 freshMs)
    {
        constexpr qint64 freshFailure = 30'000, freshRefusal = 300'000;
        const qint64 now = QDateTime::currentMSecsSinceEpoch();
        if (m_refusal && now - m_refusal->at < freshRefusal)
            return;
        const auto due = std::ranges::find_if(uids, [this, now, freshMs](const QString &uid) {
            const Entry entry = of(uid);
            return !m_asking.contains(uid) && now - entry.at > (entry.report && *entry.report ? freshMs : freshFailure);
        });
        if (m_asking.isEmpty() && due != uids.end())
            ask(*due);
    }

    /// At once; what was known, and an answer under way, no longer count.
    void askAnew(const QString &uid)
    {
        m_entries.remove(uid);
        ask(uid);
    }

private:
    void ask(const QString &uid)
    {
        m_asking.insert(uid, ++m_question);
        m_client.ask<Report>({.path = m_pathOf(uid)}, m_context, [this, uid, question = m_question](const Result<Report> &report) {
            if (m_asking.value(uid) != question)
                return;
            m_asking.remove(uid);
            m_entries.insert(uid, {report, QDateTime::currentMSecsSinceEpoch()});
            m_refusal = !report && report.error().code == ErrorCode::Forbidden ? std::optional(m_entries.value(uid)) : std::nullopt;
            m_changed();
        });
    }

    ClusterClient &m_client;
    QObject *m_context;
    std::function<QString(const QString &)> m_pathOf;
    std::function<void()> m_changed;
    QHash<QString, Entry> m_entries;
    std::optional<Entry> m_refusal; // the user lacks the permission, which is the same for all data sources
    QHash<QString, int> m_asking; // the newest question by uid
    int m_question = 0;
};

using SourceHealthEntry = SourceSurvey<SourceHealthReport>::Entry;
using SourceUsageEntry = SourceSurvey<SourceUsage>::Entry;

} // namespace mdash::console
