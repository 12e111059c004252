#pragma once

#include "api/audit.h"
#include "features/alerting/evaluation/peerevaluation.h"
#include "features/alerting/received/receivedalertsstore.h"
#include "features/outage/journal/outagejournal.h"

// Creates the entries of the outage journal. For deliveries see deliveryentry.h.

namespace mdash {

[[nodiscard]] OutageEntries entriesOfPostedAlerts(OrgId orgId, const ReceivedAlerts &alerts, TimePoint postedAt);
/// For the cluster's event list.
[[nodiscard]] OutageEntry entryOfEvent(const QString &kind, const QString &nodeName, TimePoint time, const QString &subject = {});
/// For an event of the topic "session" that a copy may lack.
[[nodiscard]] OutageEntry entryOfRevocation(qint64 eventId, const QString &payload, TimePoint time);
[[nodiscard]] OutageEntry entryOfResult(const PeerEvaluation::Evaluated &result);
[[nodiscard]] std::optional<PeerEvaluation::Evaluated> resultOfEntry(const OutageEntry &entry);

// These read rows:

/// Who has changed a silence on the working copy. Empty for a change that the shared database has authorised.
struct SilenceAuthor
{
    UserId userId;
    TokenId tokenId;
    QString name, actions;
};
/// The silences that were changed at @p since or later, in @p orgId if that is set.
[[nodiscard]] Result<OutageEntries> entriesOfSilences(Database &database, OrgId orgId, TimePoint since, const SilenceAuthor &author = {});
/// The acknowledgements that were changed at @p since or later.
[[nodiscard]] Result<OutageEntries> entriesOfAcknowledgements(Database &database, TimePoint since);
/// The posted alerts that started, changed or ended at @p since or later.
[[nodiscard]] Result<OutageEntries> entriesOfStoredPosts(Database &database, TimePoint since);
/// The sessions that have begun on the working @p copy.
[[nodiscard]] Result<OutageEntries> entriesOfSignIns(Database &copy);
/// Empty if there is no such event.
[[nodiscard]] Result<OutageEntries> entriesOfAuditEvent(Database &database, const QString &traceId);

} // namespace mdash
