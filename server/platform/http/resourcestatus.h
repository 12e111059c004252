#pragma once

#include "base/id.h"
#include "platform/http/response.h"

namespace mdash {

/// Whether @p path belongs to the resource API, whose clients expect errors as Kubernetes Status objects.
[[nodiscard]] bool isResourcePath(std::string_view path);

/// Like toResponse(), but adds the fields of a Status under /apis. There, a messageId "resources.<Reason>" sets the reason, and `causes` in
/// the error's extra fields goes into the details.
[[nodiscard]] Response toResponseAt(std::string_view path, const Error &error, std::string_view traceId);

/// "default" for the first organisation, otherwise "org-<id>".
[[nodiscard]] std::string namespaceOf(OrgId orgId);
/// Unset if @p name is not an organisation's namespace.
[[nodiscard]] OrgId organisationOfNamespace(const QString &name);

} // namespace mdash
