#include "widgets/formlabels.h"

#include "models/texts.h"
#include "widgets/card.h"
#include "widgets/colours.h"

#include <QComboBox>
#include <QCompleter>
#include <QPainter>

namespace mdash::console {
namespace {

class ProblemLabel final : public QLabel
{
public:
    using QLabel::QLabel;

protected:
    void paintEvent(QPaintEvent *) override
    {
        QPainter painter(this);
        painter.setPen(foregroundRole() == QPalette::PlaceholderText ? palette().placeholderText().color()
                                                                     : stateColours(palette(), State::Down).text);
        painter.drawText(contentsRect(), Qt::AlignVCenter | Qt::TextWordWrap, text());
    }
};

} // namespace

QLabel *fieldLabel(const QString &text, QWidget *field)
{
    auto *label = new QLabel(plainCaption(text), field->parentWidget());
    label->setTextFormat(Qt::PlainText);
    label->setBuddy(field);
    if (const int widest = 24 * label->fontMetrics().averageCharWidth(); label->sizeHint().width() > widest) {
        label->setWordWrap(true);
        label->setFixedWidth(std::max(widest, label->minimumSizeHint().width()));
    }
    return label;
}

QLabel *problemLabel(QWidget *parent)
{
    auto *label = new ProblemLabel(parent);
    label->setTextFormat(Qt::PlainText);
    label->setWordWrap(true);
    return label;
}

QLabel *groupHeading(const QString &text, QWidget *parent)
{
    auto *heading = new Heading(text, parent);
    heading->setContentsMargins(0, 12, 0, 0);
    return heading;
}

QComboBox *searchableChoice(QWidget *parent)
{
    auto *choice = new QComboBox(parent);
    choice->setEditable(true);
    choice->setInsertPolicy(QComboBox::NoInsert);
    choice->setSizeAdjustPolicy(QComboBox::AdjustToMinimumContentsLengthWithIcon);
    choice->completer()->setCompletionMode(QCompleter::PopupCompletion);
    choice->completer()->setFilterMode(Qt::MatchContains);
    return choice;
}

} // namespace mdash::console
