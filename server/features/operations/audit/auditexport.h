#pragma once

#include "features/operations/audit/auditstore.h"
#include "platform/http/response.h"

namespace mdash {

class Worker;

enum class AuditFormat { Csv, Json };

/// Streams a file with all events that match @p filter, newest first. Pages are read on @p worker, which owns @p store, as the client
/// consumes them.
[[nodiscard]] Result<Response> auditExport(AuditStore &store, Worker &worker, const AuditFilter &filter, AuditFormat format);

} // namespace mdash
