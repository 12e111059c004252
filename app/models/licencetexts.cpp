#include "models/licencetexts.h"

#include "models/texts.h"

#include <QCoreApplication>
#include <QDateTime>
#include <QLocale>

using namespace Qt::Literals::StringLiterals;

namespace mdash::console {
namespace {

struct LicenceTexts
{
    Q_DECLARE_TR_FUNCTIONS(Licence)
};

} // namespace

LicenceSummary summariseLicence(const LicenceReport &licence)
{
    if (licence.state == "none"_L1)
        return {State::Info, LicenceTexts::tr("No licence."), {}};
    if (licence.state == "valid"_L1) {
        const qint64 days = licence.daysLeft.value_or(0);
        const bool endsSoon = days <= licenceWarningDays && !(licence.next && licence.next->isSeamless);
        const QString word = licence.graceUntil > 0 ? LicenceTexts::tr("Host renamed.")
                             : endsSoon             ? LicenceTexts::tr("Expires soon.")
                                                    : LicenceTexts::tr("Valid.");
        return {endsSoon ? State::Warning : State::Ok, word,
                days == 1 ? LicenceTexts::tr("1 day left") : LicenceTexts::tr("%1 days left").arg(days),
                LicenceTexts::tr("%1 d").arg(days)};
    }
    if (licence.state == "notYetValid"_L1)
        return {State::Degraded, LicenceTexts::tr("Not valid yet."), {}};
    if (licence.state == "expired"_L1)
        return {State::Down, LicenceTexts::tr("Expired."), {}};
    return {State::Down, LicenceTexts::tr("Invalid."), {}};
}

QString licenceDayText(qint64 epochSeconds)
{
    return dateText(epochSeconds * 1'000);
}

QStringList licenceFeatureNames(const LicenceReport &licence)
{
    const QHash<QString, QString> known{{u"usage-history"_s, LicenceTexts::tr("History of active users")},
                                        {u"reports"_s, LicenceTexts::tr("Scheduled reports")}};
    QStringList names;
    for (const QString &feature : licence.features)
        names.append(known.value(feature, feature));
    return names;
}

bool trustsNoKey(const LicenceReport &licence)
{
    return licence.trustedKeys.empty();
}

} // namespace mdash::console
