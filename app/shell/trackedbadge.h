#pragma once

#include "widgets/page.h"

namespace mdash::console {

/// A page's badge and its age, which determines whether it is drawn as current. Times are epoch ms.
class TrackedBadge
{
public:
    void set(const Badge &badge, qint64 now);
    /// Records that a new value was requested. If none arrives, the badge becomes stale after a timeout.
    void expect(qint64 now);
    /// Marks the badge as stale until the next value arrives.
    void markStale() { m_isStale = true; }

    /// The badge to draw. Its state is Unknown if it is stale, or if the whole window @p isOutdated.
    [[nodiscard]] Badge shown(qint64 now, bool isOutdated) const;
    [[nodiscard]] qint64 updatedAt() const { return m_updatedAt; }

private:
    Badge m_badge;
    qint64 m_updatedAt = 0, m_expectedSince = 0;
    bool m_isPolled = false; // the page has responded to a request, so an empty badge means no problems
    bool m_isStale = false;
};

} // namespace mdash::console
