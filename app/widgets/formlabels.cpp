#include "widgets/formlabels.h"

#include "models/texts.h"
#include "widgets/colours.h"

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

} // namespace mdash::console
