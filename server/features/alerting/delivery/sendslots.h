#pragma once

#include "base/clock.h"
#include "base/id.h"

#include <QString>

#include <map>

namespace mdash {

/// Limits the notifications that a node has in flight, so that a storm or a hanging receiver does not delay other receivers. A copy serves
/// to plan a batch. Times are by the boot clock. Not thread-safe.
class SendSlots
{
public:
    /// An integration gains a slot with each delivery. It returns to the initial number after a failure, and to one after a pause.
    static constexpr int initialPerIntegration = 8, maxPerIntegration = 32, maxPerMailIntegration = 4;
    /// While deliveries are quick, the slots grow to this number, so that many notifications share the statements of a claim. Those
    /// beyond maxPerIntegration wait for start(), and count towards no other limit.
    static constexpr int maxClaimedPerIntegration = 256;
    /// From this number on, only an integration with nothing in flight gets a slot.
    static constexpr int shared = 128;
    static constexpr int maxPerOrganisation = 256, maxOpen = 384, maxMails = 128;

    using Key = std::pair<OrgId, QString>; // with the integration's uid
    enum class Outcome { DeliveredQuickly, Delivered, Failed, NotAttempted };

    [[nodiscard]] bool isFree(const Key &key, bool isMail, Millis now) const;
    void take(const Key &key, bool isMail);
    void release(const Key &key, bool isMail, Outcome outcome, Millis now);
    /// Whether a notification that takes a slot now will have to wait.
    [[nodiscard]] bool isBusy(const Key &key) const { return usageOf(key).open >= maxPerIntegration; }
    /// False after a failure, a pause or a slow delivery. Waiting notifications should then return to the queue.
    [[nodiscard]] bool isQuick(const Key &key) const { return usageOf(key).limit > maxPerIntegration; }
    /// Returns true if a notification that has a slot may connect now. Then call stop() before release().
    [[nodiscard]] bool start(const Key &key);
    void stop(const Key &key);
    /// The integration has no slot before @p until.
    void pause(const Key &key, Millis until);
    /// Forgets integrations that have not been used for some minutes.
    void removeIdle(Millis now);

    [[nodiscard]] int open() const { return m_open; }
    [[nodiscard]] int started() const { return m_started; }
    [[nodiscard]] int openMails() const { return m_openMails; }

private:
    struct Usage
    {
        int open = 0, started = 0, limit = initialPerIntegration;
        Millis pausedUntil{0}, releasedAt{0};
    };
    [[nodiscard]] Usage usageOf(const Key &key) const;
    void count(const Key &key, bool isMail, int change);

    std::map<Key, Usage> m_integrations;
    std::map<OrgId, int> m_organisations;
    int m_open = 0, m_openMails = 0, m_started = 0;
};

} // namespace mdash
