#include "pages/dashboards/difflines.h"

#include "models/dashboarddiff.h"
#include "widgets/colours.h"

#include <QCheckBox>
#include <QFontDatabase>
#include <QGridLayout>
#include <QPlainTextEdit>
#include <QScrollBar>
#include <QTextBlock>

namespace mdash::console {
namespace {

QPlainTextEdit *createDiffSide(const QString &name, QWidget *parent)
{
    auto *side = new QPlainTextEdit(parent);
    side->setAccessibleName(name);
    side->setReadOnly(true);
    side->setTextInteractionFlags(Qt::TextSelectableByMouse | Qt::TextSelectableByKeyboard);
    side->setLineWrapMode(QPlainTextEdit::NoWrap);
    side->setHorizontalScrollBarPolicy(Qt::ScrollBarAlwaysOn); // so that both sides show the same number of lines
    side->setFont(QFont(QFontDatabase::systemFont(QFontDatabase::FixedFont).family()));
    return side;
}

void showMarkedLines(QPlainTextEdit &side, const QString &lines, const QPalette &palette)
{
    side.setPlainText(lines);
    QList<QTextEdit::ExtraSelection> marks;
    for (QTextBlock block = side.document()->begin(); block.isValid(); block = block.next()) {
        const bool isAdded = block.text().startsWith(u'+');
        if (!isAdded && !block.text().startsWith(u'-'))
            continue;
        QTextCharFormat format;
        format.setBackground(stateColours(palette, isAdded ? State::Ok : State::Down).background);
        format.setProperty(QTextFormat::FullWidthSelection, true);
        marks.append({QTextCursor(block), format});
    }
    side.setExtraSelections(marks);
}

} // namespace

DiffLines::DiffLines(QWidget *parent)
    : QWidget(parent), m_left(createDiffSide(tr("Changes by line"), this)), m_right(createDiffSide(tr("Added lines"), this)),
      m_isSideBySide(new QCheckBox(tr("Side by side"), this))
{
    auto *sides = new QHBoxLayout;
    sides->addWidget(m_left);
    sides->addWidget(m_right);
    auto *layout = new QVBoxLayout(this);
    layout->setContentsMargins({});
    layout->addLayout(sides, 1);
    layout->addWidget(m_isSideBySide);
    m_isSideBySide->setChecked(true);
    connect(m_isSideBySide, &QCheckBox::toggled, this, &DiffLines::showLines);
    for (const auto &[one, other] : {std::pair(m_left, m_right), std::pair(m_right, m_left)})
        connect(one->verticalScrollBar(), &QScrollBar::valueChanged, other->verticalScrollBar(), &QScrollBar::setValue);
}

void DiffLines::setLines(const QString &lines)
{
    m_lines = lines;
    showLines();
}

void DiffLines::showLines()
{
    const bool isSideBySide = m_isSideBySide->isChecked();
    const auto [left, right] = isSideBySide ? sidesOf(m_lines) : std::pair(m_lines, m_lines);
    showMarkedLines(*m_left, left, palette());
    showMarkedLines(*m_right, right, palette());
    m_right->setVisible(isSideBySide);
}

void DiffLines::changeEvent(QEvent *event)
{
    if (event->type() == QEvent::PaletteChange)
        showLines();
    QWidget::changeEvent(event);
}

} // namespace mdash::console

#include "moc_difflines.cpp"
