#pragma once

#include "features/resources/resource.h"
#include "platform/http/request.h"

namespace mdash {

/// What an object must be for a write to happen. Empty: anything.
struct ResourcePreconditions
{
    QString uid, resourceVersion;
};

/// An object as a client sent it, without what the server says of it.
struct ResourceBody
{
    JsonDocument document;
    JsonValue spec{};
    QString name{}, folder{}, message{};
    ResourcePreconditions preconditions{};
    ResourceLabels labels{}, annotations{};

    /// @p named is the name in the address; empty where the body gives one or has one made.
    [[nodiscard]] static Result<ResourceBody> read(const ResourceType &type, OrgId orgId, const QString &named,
                                                   const JsonDocument &document);
};

/// The Content-Type in lower case, without parameters.
[[nodiscard]] QString sentMediaType(const Request &request);
/// The body, which is JSON or YAML.
[[nodiscard]] Result<JsonDocument> sentResourceDocument(const Request &request);

} // namespace mdash
