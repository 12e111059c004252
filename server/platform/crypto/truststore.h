#pragma once

#include <QStringList>

namespace mdash {

/// The path of a PEM file with the certificate authorities for outgoing connections that have no CA of their own. As in Go, they come from
/// `SSL_CERT_FILE` or the system's bundle, and from every file in `SSL_CERT_DIR` or the system's directories. They are read at the first
/// call. The path is valid only in this process. Thread-safe.
[[nodiscard]] const char *trustStorePath();

/// The names of those two variables that are set, but lead to no readable certificate.
[[nodiscard]] QStringList ineffectiveTrustVariables();

} // namespace mdash
