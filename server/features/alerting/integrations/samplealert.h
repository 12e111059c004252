#pragma once

#include "api/bodyreader.h"
#include "features/alerting/integrations/messagepayload.h"
#include "platform/feature/nodebase.h"

namespace mdash {

/// An alert that no rule has, with the `labels`, `annotations`, `startsAt`, `endsAt` and `status` of @p body over usual ones. Problems are
/// noted there.
[[nodiscard]] AlertInstance readSampleAlert(BodyReader &body, OrgId orgId, const NodeBase &node);
/// Of a message about @p alert to the contact point @p receiver.
[[nodiscard]] MessageSubject sampleSubject(const AlertInstance &alert, const QString &receiver, const NodeBase &node);

} // namespace mdash
