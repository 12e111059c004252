#pragma once

#include "base/clock.h"
#include "base/error.h"
#include "features/serviceaccounts/importedtoken.h"

#include <QCache>

#include <algorithm>
#include <mutex>
#include <vector>

namespace mdash {

/// Bounds the time that a node spends on importedHashOfToken(), which anybody can ask for with a made-up token. Each token is hashed
/// once. In ten seconds, 20 hashes may be in vain; 80 more are kept for networks that have caused none, so that whoever floods a node
/// holds up only his neighbours. One per node; thread-safe.
class ImportedTokenHashes
{
public:
    explicit ImportedTokenHashes(const Clock &clock) : m_clock(clock) {}

    /// Of @p token, whose tokenHash() is @p ownHash. Fails with TooManyRequests.
    [[nodiscard]] Result<QString> of(std::string_view token, const QString &ownHash, const QByteArray &network)
    {
        std::unique_lock lock(m_mutex);
        if (const QString *known = m_known.object(ownHash))
            return *known;
        if (!admit(network))
            return fail(ErrorCode::TooManyRequests, QStringLiteral("Too many unknown tokens: try again in 10 seconds"),
                        QStringLiteral("token.throttled"));
        lock.unlock();
        const QString hash = importedHashOfToken(token);
        lock.lock();
        m_known.insert(ownHash, new QString(hash));
        return hash;
    }

    /// The hash was that of an imported token, so it does not count.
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
        if (const TimePoint now = m_clock.now(); std::chrono::abs(now - m_began) >= std::chrono::seconds(10)) {
            m_began = now;
            m_spentFor.clear();
        }
        if (m_spentFor.size() >= (std::ranges::count(m_spentFor, network) > 0 ? forAnybody : forAll))
            return false;
        m_spentFor.push_back(network);
        return true;
    }

    const Clock &m_clock;
    std::mutex m_mutex; // guards the rest
    QCache<QString, QString> m_known{4'096}; // by the own hash
    TimePoint m_began{};
    std::vector<QByteArray> m_spentFor; // a network for each hash since then
};

} // namespace mdash
