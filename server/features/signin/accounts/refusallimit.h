#pragma once

#include <QSet>
#include <QString>

#include <chrono>
#include <mutex>

namespace mdash {

/// Limits the refused sign-ins that a node records each minute, so that clients cannot fill the database. Thread-safe.
class RefusalLimit
{
public:
    /// Admits a @p key once a minute. Refusals of users that a provider has identified have their own limit, which others cannot use up.
    [[nodiscard]] bool admit(const QString &key, bool isIdentified)
    {
        constexpr qsizetype maxPerMinute = 120;
        const std::lock_guard lock(m_mutex);
        if (const auto now = std::chrono::steady_clock::now(); now - m_started >= std::chrono::minutes(1)) {
            m_started = now;
            m_identified.clear();
            m_anonymous.clear();
        }
        QSet<QString> &keys = isIdentified ? m_identified : m_anonymous;
        if (keys.size() >= maxPerMinute || keys.contains(key))
            return false;
        keys.insert(key);
        return true;
    }

private:
    std::mutex m_mutex;
    std::chrono::steady_clock::time_point m_started;
    QSet<QString> m_identified, m_anonymous;
};

} // namespace mdash
