#pragma once

#include "base/error.h"

#include <optional>

namespace mdash::console {

/// Where and when something was asked. Holds no secret, so it may be shown, copied and saved.
struct RequestNote
{
    qint64 at = 0; // when it ended, epoch ms
    QString node; // empty: none had it
    QString endpoint; // `GET /api/users`
    int status = 0; // 0: no answer
    QString id; // under which the node's logs have it; may be empty
};

/// @p path without its query, and without the codes that open something to whoever knows them.
[[nodiscard]] QString endpointOf(const QByteArray &method, const QString &path);

/// @p text without passwords in addresses and without tokens.
[[nodiscard]] QString withoutSecrets(QString text);

/// @p error, which carries @p request from now on wherever it is handed.
[[nodiscard]] Error withRequest(Error error, const RequestNote &request);
/// Nothing for an error that no request had.
[[nodiscard]] std::optional<RequestNote> requestOf(const Error &error);

} // namespace mdash::console
