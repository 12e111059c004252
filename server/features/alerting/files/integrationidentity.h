#pragma once

#include "features/alerting/files/filenotifications.h"

namespace mdash {

/// Gives each integration without a uid that of the stored one which it stands for, so that it keeps its notifications when its contact
/// point is renamed or a sibling is removed. Of several integrations with one uid it keeps one, and returns the others.
[[nodiscard]] std::vector<FileIntegration> identifyIntegrations(FileNotifications &wanted, NotificationDocument &stored,
                                                                NotificationConfigStore &store, OrgId orgId);

} // namespace mdash
