#include "widgets/rangechoice.h"

#include <QCoreApplication>

using namespace Qt::Literals::StringLiterals;

namespace mdash::console {
namespace {

struct RangeChoiceTexts
{
    Q_DECLARE_TR_FUNCTIONS(RangeChoice)
};

} // namespace

QComboBox *createRangeChoice(QWidget *parent)
{
    auto *choice = new QComboBox(parent);
    choice->setAccessibleName(RangeChoiceTexts::tr("Time range"));
    for (const int minutes : {15, 60})
        choice->addItem(RangeChoiceTexts::tr("Last %1 minutes").arg(minutes), u"now-%1m"_s.arg(minutes));
    for (const int hours : {6, 24})
        choice->addItem(RangeChoiceTexts::tr("Last %1 hours").arg(hours), u"now-%1h"_s.arg(hours));
    for (const int days : {7, 30})
        choice->addItem(RangeChoiceTexts::tr("Last %1 days").arg(days), u"now-%1d"_s.arg(days));
    return choice;
}

} // namespace mdash::console
