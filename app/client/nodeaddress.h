#pragma once

#include "base/error.h"

#include <QUrl>

namespace mdash::console {

/// Parses an address such as `node-a:3000` or `https://node-a/metrics` into a node's base URL. @p scheme is the default scheme. Fails with
/// InvalidInput, stating the expected format.
[[nodiscard]] Result<QUrl> parseNodeAddress(const QString &text, const QString &scheme = QStringLiteral("http"));

/// Whether requests to @p node would cross the network unencrypted.
[[nodiscard]] bool isPlainHttp(const QUrl &node);

/// Compares two base URLs. A missing port equals the scheme's default port.
[[nodiscard]] bool isSameAddress(QUrl one, QUrl other);

/// Whether credentials entered for @p first may also be sent to @p other. False if that would downgrade from HTTPS to plain HTTP.
[[nodiscard]] bool isAtLeastAsSecureAs(const QUrl &other, const QUrl &first);

/// Formats the address for display, such as `node-a:3000`.
[[nodiscard]] QString shortAddress(const QUrl &node);

} // namespace mdash::console
