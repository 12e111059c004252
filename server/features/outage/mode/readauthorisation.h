#pragma once

#include "features/outage/journal/outagejournal.h"
#include "features/outage/mode/workercall.h"

namespace mdash {

/// Implements "admin authorise-outage-reads".
Result<void> authoriseOutageReads(const OutageFiles &files, const QString &operatorName);
/// Implements "admin end-outage-reads".
Result<void> endOutageReads(const OutageFiles &files);

/// An operator's permission to serve users without a majority. It counts once it is journalled for the audit log. Use from one thread.
class ReadAuthorisation
{
public:
    explicit ReadAuthorisation(const OutageContext &context) : m_context(context) {}

    /// Call in each round. @p workers are those of the working copy.
    void update(OutageJournal &journal, const RunOnWorker &workers);
    /// Call instead while any node has the database.
    void end();
    [[nodiscard]] bool isGiven() const { return m_isGiven; }

private:
    const OutageContext &m_context;
    WorkerCall<OutageEntries> m_audit;
    bool m_isGiven = false;
};

} // namespace mdash
