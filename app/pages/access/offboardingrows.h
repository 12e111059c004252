#pragma once

#include "api/offboarding.h"
#include "models/peoplerows.h"
#include "pages/access/accesschange.h"

namespace mdash::console {

/// The value of a row of the offboarding view.
struct OffboardingEntry
{
    qint64 userId = 0, orgId = 0;
    QString kind, revocation; // of its group
    OffboardingItem item;
};

[[nodiscard]] std::vector<Column> offboardingColumns();
[[nodiscard]] std::vector<Row> offboardingRows(const Offboarding &offboarding, qint64 userId);

// These return nullopt if the server does not offer the change for the entry.
[[nodiscard]] MaybeChange offboardingRevocation(const OffboardingEntry &entry);
[[nodiscard]] MaybeChange offboardingTransfer(const OffboardingEntry &entry, const UserRow &successor);

} // namespace mdash::console
