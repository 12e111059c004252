#pragma once

#include "api/audit.h"

#include <QStringList>

namespace mdash::console {

/// The kinds of objects in the audit log, as the API names them.
[[nodiscard]] QStringList auditKinds();
/// Such as "Service account"; a kind that is not known stays as it is.
[[nodiscard]] QString auditKindText(const QString &kind);
/// Its name, or its key where no name is known.
[[nodiscard]] QString auditObjectName(const AuditEvent &event);
/// Such as "admin changed the role of night-shift from Viewer to Editor". Of a write that is not known to have succeeded, it says only
/// what was tried.
[[nodiscard]] QString auditSentence(const AuditEvent &event);

} // namespace mdash::console
