#pragma once

#include "api/licence.h"
#include "models/keyedmodel.h"

namespace mdash::console {

/// A licence's status for display: label, state and remaining time.
struct LicenceSummary
{
    State state = State::Unknown;
    QString word;
    QString left; // such as "12 days left"; empty if the licence does not expire
    QString badge{}; // short form of `left`
};
[[nodiscard]] LicenceSummary summariseLicence(const LicenceReport &licence);

/// Formats a licence timestamp as a local date, or `–` for 0.
[[nodiscard]] QString licenceDayText(qint64 epochSeconds);
/// The features that the licence adds to the open edition.
[[nodiscard]] QStringList licenceFeatureNames(const LicenceReport &licence);
[[nodiscard]] bool trustsNoKey(const LicenceReport &licence);

} // namespace mdash::console
