#pragma once

#include "base/error.h"
#include "base/secret.h"

struct ssl_ctx_st;

namespace mdash {

/// The TLS settings of an LDAP server. A value is PEM, or PEM in base64, and takes precedence over the file.
struct LdapTls
{
    enum class Mode { Off, Ldaps, StartTls };

    Mode mode = Mode::Off;
    bool skipsVerification = false;
    QString minVersion;
    QStringList ciphers; // IANA names
    QStringList authorityFiles, authorityValues;
    QString certificateFile, certificateValue, keyFile;
    Secret keyValue;

    /// Reads the files on each call, so that renewed certificates take effect. Fails with InvalidInput, which names the key.
    [[nodiscard]] Result<std::shared_ptr<ssl_ctx_st>> createContext() const;
};

} // namespace mdash
