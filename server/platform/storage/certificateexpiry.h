#pragma once

#include "base/error.h"
#include "platform/storage/databaseoptions.h"

namespace mdash {

/// Whether an expired certificate of the server would make connections fail. PostgreSQL's client verifies it whenever it has a CA.
[[nodiscard]] bool verifiesServerCertificate(const DatabaseOptions &options);

/// When the certificate of the first host that responds expires, in epoch ms, or 0 without TLS. Its CA counts too.
/// Opens a connection, because an existing one keeps the certificate that it began with. Blocks.
[[nodiscard]] Result<qint64> readCertificateExpiry(const DatabaseOptions &options);

} // namespace mdash
