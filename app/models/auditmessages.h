#pragma once

#include "api/audit.h"

#include <QStringList>

namespace mdash::console {

/// The object kinds of the audit log, by their API names.
[[nodiscard]] QStringList auditKinds();
/// Returns the display name, such as "Service account". An unknown kind is returned unchanged.
[[nodiscard]] QString auditKindText(const QString &kind);
/// The object's name, or its key if the name is unknown.
[[nodiscard]] QString auditObjectName(const AuditEvent &event);
/// Describes @p event, such as "admin changed the role of night-shift from Viewer to Editor". A write that is not known to have succeeded
/// is described as an attempt.
[[nodiscard]] QString auditMessage(const AuditEvent &event);

} // namespace mdash::console
