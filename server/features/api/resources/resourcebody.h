#pragma once

#include "features/api/resources/resource.h"
#include "platform/http/request.h"

namespace mdash {

/// Conditions that an object must meet for a write to proceed. Empty values match anything.
struct ResourcePreconditions
{
    QString uid, resourceVersion;
};

/// An object as sent by a client, without the fields that the server manages.
struct ResourceBody
{
    JsonDocument document;
    JsonValue spec{};
    QString name{}, folder{}, message{};
    ResourcePreconditions preconditions{};
    ResourceLabels labels{}, annotations{};

    /// @p named is the name in the URL. It is empty if the body provides the name or requests a generated one.
    [[nodiscard]] static Result<ResourceBody> read(const ResourceType &type, OrgId orgId, const QString &named,
                                                   const JsonDocument &document);
};

/// The Content-Type in lower case, without parameters.
[[nodiscard]] QString sentMediaType(const Request &request);
/// Parses the body as JSON or YAML.
[[nodiscard]] Result<JsonDocument> sentResourceDocument(const Request &request);

} // namespace mdash
