#pragma once

#include "base/error.h"

#include <optional>

namespace mdash::console {

/// Metadata of a request. Contains no secrets, so it can be shown, copied and saved.
struct RequestInfo
{
    qint64 at = 0; // end time, epoch ms
    QString node; // empty if the request was not sent to any node
    QString endpoint; // such as `GET /api/users`
    int status = 0; // 0 if there was no response
    QString id; // request id in the node's logs; may be empty
};

/// Returns the method and @p path, without the query string and without codes in the path that grant access.
[[nodiscard]] QString endpointOf(const QByteArray &method, const QString &path);

/// Returns @p text without URL passwords and tokens.
[[nodiscard]] QString withoutSecrets(QString text);

/// Returns @p error with @p request attached. See requestOf().
[[nodiscard]] Error withRequest(Error error, const RequestInfo &request);
/// Returns the request attached to @p error, if any.
[[nodiscard]] std::optional<RequestInfo> requestOf(const Error &error);

} // namespace mdash::console
