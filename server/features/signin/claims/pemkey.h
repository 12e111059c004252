#pragma once

#include "base/error.h"

namespace mdash {

/// The public part of an RSA or EC key or certificate as a JSON Web Key, which is the only format that the JOSE library reads.
[[nodiscard]] Result<std::string> jwkOfPem(std::string_view pem, const QString &keyId);

} // namespace mdash
