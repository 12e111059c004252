#pragma once

#include "features/operations/licence/licence.h"
#include "platform/crypto/ed25519.h"

#include <string>
#include <string_view>
#include <vector>

namespace mdash {

/// Serialises a licence as a JSON Web Signature (RFC 7515) with Ed25519. The header only identifies the key and must match our encoding
/// exactly, so other algorithms and embedded keys are never considered.
[[nodiscard]] std::string writeLicence(const Licence &licence, const SigningKey &key);

/// Verifies that one of the @p trusted keys signed the licence. Does not check its validity period or host. Fails with InvalidInput and a
/// message for the user.
[[nodiscard]] Result<Licence> readLicence(std::string_view token, const std::vector<VerifyingKey> &trusted);

/// Reads a token's claims without verifying the signature. Use only for display, never for decisions. Fails like readLicence().
[[nodiscard]] Result<Licence> claimsOf(std::string_view token);

/// The key id used in tokens: 16 hexadecimal digits.
[[nodiscard]] std::string keyIdOf(const VerifyingKey &key);

/// Parses base64url keys separated by white space, commas or semicolons. Fails with InvalidInput, naming the invalid key.
[[nodiscard]] Result<std::vector<VerifyingKey>> parseLicenceKeys(const QString &text);
/// The keys whose licences this build accepts (CMake: MDASH_LICENCE_KEYS).
[[nodiscard]] const std::vector<VerifyingKey> &builtInLicenceKeys();
/// The built-in keys plus those in @p added, without duplicates and sorted by id. Fails like parseLicenceKeys().
[[nodiscard]] Result<std::vector<VerifyingKey>> trustedLicenceKeys(const QString &added);
/// Explains that no licence can be used without a trusted key, and what to do.
[[nodiscard]] UserText noTrustedKeyText();

} // namespace mdash
