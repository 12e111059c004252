#include "models/licencetexts.h"

#include <QCoreApplication>

using namespace Qt::Literals::StringLiterals;

namespace mdash::console {
namespace {

struct LicenceTexts
{
    Q_DECLARE_TR_FUNCTIONS(Licence)
};

constexpr qint64 dayMs = 86'400'000, warningDays = 30;

} // namespace

LicenceVerdict verdictOn(const LicenceReport &licence, qint64 now)
{
    if (licence.state == "none"_L1)
        return {State::Info, LicenceTexts::tr("No licence."), {}};
    if (licence.state == "valid"_L1) {
        const qint64 days = (licence.exp * 1000 - now) / dayMs;
        return {days < warningDays ? State::Warning : State::Ok, LicenceTexts::tr("Valid."),
                days == 1 ? LicenceTexts::tr("1 day left") : LicenceTexts::tr("%1 days left").arg(days),
                LicenceTexts::tr("%1 d").arg(days)};
    }
    if (licence.state == "notYetValid"_L1)
        return {State::Degraded, LicenceTexts::tr("Not valid yet."), {}};
    if (licence.state == "expired"_L1)
        return {State::Down, LicenceTexts::tr("Expired."), {}};
    return {State::Down, LicenceTexts::tr("Not usable."), {}};
}

} // namespace mdash::console
