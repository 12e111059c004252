#pragma once

#include "client/signin.h"

#include <QSslConfiguration>
#include <QStringList>
#include <QUrl>

#include <optional>

namespace mdash::console {

enum class Environment { None, Test, Production };

/// Connection settings and options for one cluster. Contains no secrets.
struct Profile
{
    QString id; // also the keychain key; empty if the profile is not saved
    QString name;
    Environment environment = Environment::None;
    QString colour; // one of profileColours(), or empty
    QStringList nodes;
    bool usesToken = false; // otherwise user name and password
    QString user;
    bool keepsSecret = false; // the secret is stored in the keychain
    QString caFile, certificateFile, keyFile; // PEM; may be empty
    bool isReadOnly = false;
    bool isWatched = false;
    std::optional<bool> allowsPlainHttp = {}; // for discovered nodes; empty until the user has decided

    [[nodiscard]] QList<QUrl> addresses() const;
    friend bool operator==(const Profile &, const Profile &) = default;
};

[[nodiscard]] QStringList profileColours();

/// Creates a profile from a single node address.
[[nodiscard]] Profile profileAt(const QUrl &node);

/// Validates @p profile and returns it with normalised addresses that contain no passwords. Fails with InvalidInput, naming the field.
[[nodiscard]] Result<Profile> checked(Profile profile);

[[nodiscard]] Credentials credentialsOf(const Profile &profile, const Secret &secret);

/// Loads the TLS configuration from the profile's files. Empty if the profile names none. Fails with InvalidInput, naming the file.
[[nodiscard]] Result<std::optional<QSslConfiguration>> tlsOf(const Profile &profile, const Secret &passphrase = {});
/// Whether tlsOf() failed because the key's passphrase is missing or wrong.
[[nodiscard]] bool lacksPassphrase(const Error &error);
/// The keychain key for the passphrase of the profile's private key.
[[nodiscard]] QString passphraseId(const Profile &profile);

} // namespace mdash::console
