#pragma once

#include "features/audit/auditstore.h"
#include "platform/http/response.h"

namespace mdash {

class Worker;

enum class AuditFormat { Csv, Json };

/// A file of all events of @p filter, newest first. It is read a page at a time on @p worker, whose @p store it is, as the client takes it.
[[nodiscard]] Result<Response> auditExport(AuditStore &store, Worker &worker, const AuditFilter &filter, AuditFormat format);

} // namespace mdash
