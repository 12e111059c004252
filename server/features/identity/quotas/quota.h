#pragma once

#include "base/id.h"

#include <QMap>
#include <QString>

namespace mdash {

/// Whose things are counted: exactly one of the two, or neither for the whole server.
struct QuotaOwner
{
    OrgId orgId;
    UserId userId;
};

/// How many things of one kind somebody may have and has.
struct Quota
{
    QString target;     // "dashboard"
    qint64 limit = -1;  // -1: as many as he likes
    qint64 used = 0;

    [[nodiscard]] bool hasRoomFor(qint64 count) const { return limit < 0 || used + count <= limit; }
};

/// `[quota]`: limits by target, for owners who have none of their own.
struct QuotaSettings
{
    bool isEnabled = false;
    QMap<QString, qint64> ofOrganisation, ofUser, ofServer;
};

} // namespace mdash
