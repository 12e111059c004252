#pragma once

#include "features/licence/licence.h"
#include "platform/crypto/ed25519.h"

#include <string>
#include <string_view>
#include <vector>

namespace mdash {

/// A licence as text: a JSON Web Signature (RFC 7515) with Ed25519. Its first part names the key and nothing else, in the one spelling
/// that we write: so neither another algorithm nor a key that comes with the token is ever looked at.
[[nodiscard]] std::string writeLicence(const Licence &licence, const SigningKey &key);

/// Whether it is a licence that one of the @p trusted keys has signed; says nothing about its time and place. Fails with InvalidInput and a
/// sentence.
[[nodiscard]] Result<Licence> readLicence(std::string_view token, const std::vector<VerifyingKey> &trusted);

/// What a token says, whoever has signed it: to show it to people, never to decide by it. Fails as readLicence().
[[nodiscard]] Result<Licence> claimsOf(std::string_view token);

/// By which a token names its key: 16 hexadecimal digits.
[[nodiscard]] std::string keyIdOf(const VerifyingKey &key);

/// Keys as text: base64url, separated by white space, commas or semicolons. Fails with InvalidInput that names what is no key.
[[nodiscard]] Result<std::vector<VerifyingKey>> parseLicenceKeys(const QString &text);
/// Those whose licences this build accepts (CMake: MDASH_LICENCE_KEYS).
[[nodiscard]] const std::vector<VerifyingKey> &builtInLicenceKeys();
/// The built-in keys and those of @p added, each once and sorted by id. Fails as parseLicenceKeys().
[[nodiscard]] Result<std::vector<VerifyingKey>> trustedLicenceKeys(const QString &added);
/// Why no licence can be used where no key is trusted, and what to do.
[[nodiscard]] QString noTrustedKeyText();

} // namespace mdash
