#pragma once

#include "client/signin.h"

#include <QSslConfiguration>
#include <QStringList>
#include <QUrl>

#include <optional>

namespace mdash::console {

enum class Environment { None, Test, Production };

/// How a cluster is reached and treated. Holds no secret.
struct Profile
{
    QString id; // names its secret in the keychain; empty: it is not stored
    QString name;
    Environment environment = Environment::None;
    QString colour; // one of profileColours(), or empty
    QStringList nodes;
    bool usesToken = false; // else user and password
    QString user;
    bool keepsSecret = false; // in the keychain
    QString authorityFile, certificateFile, keyFile; // PEM; may be empty
    bool isReadOnly = false;
    bool isWatched = false;

    [[nodiscard]] QList<QUrl> addresses() const;
    friend bool operator==(const Profile &, const Profile &) = default;
};

[[nodiscard]] QStringList profileColours();

/// The profile of a cluster of which only @p node is known.
[[nodiscard]] Profile profileAt(const QUrl &node);

/// @p profile with its addresses in full and without passwords in them. Fails with InvalidInput that names the field.
[[nodiscard]] Result<Profile> checked(Profile profile);

[[nodiscard]] Credentials credentialsOf(const Profile &profile, const Secret &secret);

/// What the profile's files say; nothing if it names none. Fails with InvalidInput that names the file.
[[nodiscard]] Result<std::optional<QSslConfiguration>> tlsOf(const Profile &profile, const Secret &passphrase = {});
/// Whether tlsOf() failed since the key's passphrase is missing or wrong.
[[nodiscard]] bool lacksPassphrase(const Error &error);
/// Under which the keychain has it.
[[nodiscard]] QString passphraseId(const Profile &profile);

} // namespace mdash::console
