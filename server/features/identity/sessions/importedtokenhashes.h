#pragma once

#include "base/clock.h"
#include "base/error.h"
#include "features/identity/serviceaccounts/importedtoken.h"

#include <QCache>

#include <algorithm>
#include <mutex>
#include <vector>

namespace mdash {

/// Rate-limits importedHashOfToken(), which anyone can trigger with an invented token. Each token is hashed once. The limit is 20 failed
/// hashes per ten seconds, plus 80 for networks without a failure, so a flood delays only clients in the attacker's network. One per node.
/// Thread-safe.
class ImportedTokenHashes
{
public:
    explicit ImportedTokenHashes(const Clock &clock) : m_clock(clock) {}

    /// The imported hash of @p token, whose tokenHash() is @p ownHash. Fails with TooManyRequests.
    [[nodiscard]] Result<QString> of(std::string_view token, const QString &ownHash, const QByteArray &network)
    {
        std::unique_lock lock(m_mutex);
        if (const QString *known = m_known.object(ownHash))
            return *known;
        if (!admit(network))
            return fail(ErrorCode::TooManyRequests,
                        userText("auth.tooManyUnknownTokens", QStringLiteral("Too many unknown tokens: try again in 10 seconds")),
                        QStringLiteral("token.throttled"));
        lock.unlock();
        const QString hash = importedHashOfToken(token);
        lock.lock();
        m_known.insert(ownHash, new QString(hash));
        return hash;
    }

    /// Call if the hash matched an imported token. It then does not count towards the limit.
    void wasFound(const QByteArray &network)
    {
        const std::lock_guard lock(m_mutex);
        if (const auto found = std::ranges::find(m_spentFor, network); found != m_spentFor.end())
            m_spentFor.erase(found);
    }

private:
    bool admit(const QByteArray &network)
    {
        constexpr std::size_t forAnybody = 20, forAll = 100;
        if (const TimePoint now = m_clock.now(); std::chrono::abs(now - m_started) >= std::chrono::seconds(10)) {
            m_started = now;
            m_spentFor.clear();
        }
        if (m_spentFor.size() >= (std::ranges::count(m_spentFor, network) > 0 ? forAnybody : forAll))
            return false;
        m_spentFor.push_back(network);
        return true;
    }

    const Clock &m_clock;
    std::mutex m_mutex; // guards the members below
    QCache<QString, QString> m_known{4'096}; // by tokenHash()
    TimePoint m_started{};
    std::vector<QByteArray> m_spentFor; // the network of each hash since m_started
};

} // namespace mdash
