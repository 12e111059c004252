#pragma once

#include "platform/net/egress.h"

namespace mdash {

/// An element of a response in AWS's query protocol.
struct AwsElement
{
    std::string name, text;
    std::vector<AwsElement> children;

    /// The first child of that name, or an empty element.
    [[nodiscard]] const AwsElement &operator[](std::string_view child) const;
};

/// Whether AWS asks for the request to be repeated.
[[nodiscard]] bool isTemporaryAwsError(const EgressResponse &response);
/// Makes up to three attempts, as AWS's SDKs do. Not for a notification, which has its own retries.
[[nodiscard]] QFuture<Result<EgressResponse>> sendToAws(Egress &egress, EgressRequest request);

/// The element `<action>Result`. Fails with AWS's code and message: InvalidInput if the request is at fault, otherwise BadGateway.
[[nodiscard]] Result<AwsElement> readAwsResponse(const EgressResponse &response, const std::string &action);

} // namespace mdash
