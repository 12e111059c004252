#pragma once

#include "base/error.h"
#include "base/secret.h"

#include <string>

namespace mdash {

/// Encrypts and authenticates what nodes exchange, with a key derived from `secret_key`. A response is bound to the random challenge of
/// its request, so it cannot be replayed. Immutable.
class PeerCipher
{
public:
    static constexpr std::string_view challengeHeader = "x-md-challenge", requestHeader = "x-md-request", callerHeader = "x-md-caller";
    static constexpr std::string_view journalPath = "/api/cluster/outage/journal", codePath = "/api/cluster/outage/code";
    enum class Message { Status, JournalRequest, Journal, Identity, Caller, SuccessionRequest, Succession, Code, CodeGrant };

    explicit PeerCipher(const Secret &secretKey);

    /// Returns base64.
    [[nodiscard]] std::string seal(Message kind, const std::string &challenge, const std::string &text) const;
    [[nodiscard]] Result<std::string> open(Message kind, const std::string &challenge, std::string_view sealed) const;

private:
    const Secret m_key;
};

} // namespace mdash
