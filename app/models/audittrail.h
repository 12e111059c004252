#pragma once

#include "api/audit.h"
#include "base/error.h"

namespace mdash::console {

/// The user's filter for the audit log. An empty field matches everything.
struct AuditFilter
{
    QString actor, kind, object, result;
    QString from, to; // local time, `2026-12-24` or `2026-12-24 18:00`; `to` includes its whole day or minute
    QString words = {}; // text to search for in names

    /// Returns query parameters such as `&actor=…&from=…`, or an empty string. Fails with InvalidInput, naming the field.
    [[nodiscard]] Result<QString> query() const;
};

/// The events loaded for one filter, newest first and without gaps.
class AuditTrail
{
public:
    /// Merges the newest page. Older events are kept if @p page overlaps them. Returns whether anything changed.
    bool takeNewest(const AuditPage &page);
    /// Appends @p page, the response to `?next=` @p requested. Ignores it if next() has changed meanwhile.
    void takeOlder(qint64 requested, const AuditPage &page);

    [[nodiscard]] const std::vector<AuditEvent> &events() const { return m_read.events; }
    /// Returns null if the event is not loaded.
    [[nodiscard]] const AuditEvent *find(qint64 id) const;
    /// The cursor for older events, or 0 if there are none.
    [[nodiscard]] qint64 next() const { return m_read.next; }

private:
    AuditPage m_read;
};

} // namespace mdash::console
