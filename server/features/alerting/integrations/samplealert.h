#pragma once

#include "api/codec/bodyreader.h"
#include "features/alerting/integrations/notificationpayload.h"
#include "platform/feature/nodebase.h"

namespace mdash {

/// An alert without a rule. The `labels`, `annotations`, `startsAt`, `endsAt` and `status` of @p body override the defaults. Errors are
/// recorded in @p body.
[[nodiscard]] AlertInstance readSampleAlert(BodyReader &body, OrgId orgId, const NodeBase &node,
                                            Labels labels = {{"severity", "critical"}});
/// The subject of a notification about @p alert to the contact point @p receiver.
[[nodiscard]] NotificationSubject sampleSubject(const AlertInstance &alert, const QString &receiver, const NodeBase &node);

} // namespace mdash
