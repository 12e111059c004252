#pragma once

#include "base/epochtime.h"
#include "base/id.h"

#include <QString>

#include <string>

namespace mdash {

/// A notification that this node has claimed for sending, from a row of alert_outbox. Times are by the database's clock.
struct ClaimedNotification
{
    std::string idempotencyKey;
    OrgId orgId;
    std::string groupId;
    QString integrationUid;
    qint64 seq = 0;
    bool isAtMostOnce = false; // never retried if the delivery status is unknown
    std::string payload;
    int fence = 0; // fencing token of the claim; results with an older token are ignored
    int attempt = 0; // how often its body was released before
    int ambiguousAttempts = 0; // if above 0, the receiver may already have it
    TimePoint decidedAt{}, claimedAt{};
    qint64 configVersion = 0; // the organisation's latest at the time of the claim
    QByteArray journalRecord{}; // set by prepareForJournal()
    int abandonedAttempts = 0; // earlier claims whose node stopped or hung before it sent anything, perhaps because of this notification
    bool isInOutage = false; // sent without the database, so another node may send it too
    bool followsOtherSender = false; // in outage mode, whose last attempts may not have reached this node's copy
};

} // namespace mdash
