#include "widgets/rangechoice.h"

#include <QCoreApplication>

using namespace Qt::Literals::StringLiterals;

namespace mdash::console {
namespace {

constexpr int rangeMsRole = Qt::UserRole + 1;

struct RangeChoiceTexts
{
    Q_DECLARE_TR_FUNCTIONS(RangeChoice)
};

} // namespace

QComboBox *createRangeChoice(QWidget *parent, std::chrono::minutes longest)
{
    auto *choice = new QComboBox(parent);
    choice->setAccessibleName(RangeChoiceTexts::tr("Time range"));
    const auto add = [choice, longest](std::chrono::minutes length, const QString &text, const QString &from) {
        if (length > longest)
            return;
        choice->addItem(text, from);
        choice->setItemData(choice->count() - 1, qint64{std::chrono::milliseconds(length).count()}, rangeMsRole);
    };
    for (const int minutes : {15, 60})
        add(std::chrono::minutes(minutes), RangeChoiceTexts::tr("Last %1 minutes").arg(minutes), u"now-%1m"_s.arg(minutes));
    for (const int hours : {6, 24})
        add(std::chrono::hours(hours), RangeChoiceTexts::tr("Last %1 hours").arg(hours), u"now-%1h"_s.arg(hours));
    for (const int days : {7, 30})
        add(std::chrono::days(days), RangeChoiceTexts::tr("Last %1 days").arg(days), u"now-%1d"_s.arg(days));
    return choice;
}

qint64 chosenRangeMs(const QComboBox &choice)
{
    return choice.currentData(rangeMsRole).toLongLong();
}

} // namespace mdash::console
