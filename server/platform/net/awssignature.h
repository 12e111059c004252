#pragma once

#include "platform/net/egress.h"

namespace mdash {

struct AwsCredentials
{
    std::string region;
    std::string service;
    Secret accessKey;
    Secret secretKey;
    Secret sessionToken; // only for temporary keys

    // With a role, or without keys, Egress asks its AwsIdentity for the keys.
    std::string roleArn{}, externalId{};
    qint64 orgId = 0;

    [[nodiscard]] bool needsIdentity() const { return accessKey.isEmpty() || !roleArn.empty(); }
};

/// Signs @p request with AWS Signature Version 4 at the current time, if it has AwsCredentials and a valid URL. The URL is re-encoded, so
/// that a receiver can derive only one canonical form from it. libcurl 7.88 signs the query as written, without sorting or encoding it.
[[nodiscard]] EgressRequest withAwsSignature(EgressRequest request);

} // namespace mdash
