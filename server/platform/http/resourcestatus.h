#pragma once

#include "base/id.h"
#include "platform/http/response.h"

namespace mdash {

/// Whether @p path belongs to the resource interface, whose clients read errors as Status objects of Kubernetes.
[[nodiscard]] bool isResourcePath(std::string_view path);

/// toResponse(), under /apis with the members of a Status besides. There a messageId "resources.<Reason>" names the reason, and
/// `causes` among the error's further members go into the details.
[[nodiscard]] Response toResponseAt(std::string_view path, const Error &error, std::string_view traceId);

/// "default" for the first organisation, else "org-<id>".
[[nodiscard]] std::string namespaceOf(OrgId orgId);
/// Not set if @p name is no namespace of an organisation.
[[nodiscard]] OrgId organisationOfNamespace(const QString &name);

} // namespace mdash
