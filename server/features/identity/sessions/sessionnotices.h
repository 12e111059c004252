#pragma once

#include "platform/cluster/jobs.h"
#include "platform/config/settings.h"
#include "platform/net/mailer.h"

namespace mdash {

/// Tells users by e-mail that a session of theirs was ended since an old token of it was used. What the mail server does not
/// take now is tried again each minute for a day. Whoever breaks off between the server's yes and the next statement has the
/// mail sent twice, with one Message-ID. Where no mail is sent, nobody is told.
///
/// @p mailer and @p settings outlive the job; @p rootUrl ends in '/'.
[[nodiscard]] PeriodicJob sessionNoticesJob(Mailer &mailer, const QString &rootUrl, const Settings &settings);

} // namespace mdash
