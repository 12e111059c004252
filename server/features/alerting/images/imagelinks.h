#pragma once

#include "base/id.h"
#include "platform/crypto/digest.h"

#include <QString>

#include <optional>

namespace mdash {

/// A rule's panel at the time of a message.
struct AlertPicture
{
    OrgId orgId;
    qint64 at = 0; // epoch ms
    qint64 panelId = 0;
    QString dashboardUid, ruleUid;
};

/// File names that say what is to be drawn, and are signed: any node answers them, and nothing is stored. Thread-safe.
class PictureLinks
{
public:
    explicit PictureLinks(const Secret &secretKey) : m_key(deriveKey(secretKey, "alert pictures")) {}

    [[nodiscard]] std::string nameOf(const AlertPicture &picture) const;
    /// None if no node of the cluster has made @p name.
    [[nodiscard]] std::optional<AlertPicture> pictureNamed(const QString &name) const;

private:
    HmacKey m_key;
};

} // namespace mdash
