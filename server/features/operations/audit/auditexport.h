#pragma once

#include "features/operations/audit/auditstore.h"
#include "platform/http/download.h"

namespace mdash {

class Worker;

enum class AuditFormat { Csv, Json };

/// Sends all events that match @p filter as @p download, newest first. Pages are read on @p worker, which owns @p store.
[[nodiscard]] Response auditExport(AuditStore &store, Worker &worker, const AuditFilter &filter, AuditFormat format,
                                   std::unique_ptr<Download> download);

} // namespace mdash
