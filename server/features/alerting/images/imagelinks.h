#pragma once

#include "base/id.h"
#include "platform/crypto/digest.h"

#include <QString>

#include <optional>

namespace mdash {

/// A rule's panel at the time of a notification.
struct AlertImage
{
    OrgId orgId;
    qint64 at = 0; // epoch ms
    qint64 panelId = 0;
    QString dashboardUid, ruleUid;
    QString variables; // the annotation __dashboardVariables__: a query string, which may also name a clone
};

/// Signed file names that describe the image to render. Any node can serve them, and nothing is stored. Thread-safe.
class ImageLinks
{
public:
    explicit ImageLinks(const Secret &secretKey) : m_key(deriveKey(secretKey, "alert pictures")) {}

    [[nodiscard]] std::string nameOf(const AlertImage &image) const;
    /// Returns nullopt unless a node of this cluster signed @p name.
    [[nodiscard]] std::optional<AlertImage> imageNamed(const QString &name) const;

private:
    HmacKey m_key;
};

} // namespace mdash
