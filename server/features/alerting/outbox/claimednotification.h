#pragma once

#include "base/id.h"

#include <QString>

#include <string>

namespace mdash {

/// A message that this node is to send, from a row of alert_outbox. Times are ms of the database's clock.
struct ClaimedMessage
{
    std::string nkey;
    OrgId orgId;
    std::string groupId;
    QString integrationUid;
    qint64 seq = 0;
    bool isSentOnce = false; // never again where nobody knows whether it arrived
    std::string payload;
    int fence = 0; // of the claim: results under an older one count for nothing
    int attempt = 0; // how often its body was let go before
    int doubts = 0; // above 0 the receiver may have it already
    qint64 decidedAt = 0, claimedAt = 0;
    qint64 configVersion = 0; // newest of the organisation when it was claimed
};

} // namespace mdash
