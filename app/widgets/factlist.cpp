#include "widgets/factlist.h"

#include "models/texts.h"
#include "widgets/chips.h"
#include "widgets/colours.h"
#include "widgets/freshness.h"
#include "widgets/icons.h"

#include <QGridLayout>
#include <QPainter>

namespace mdash::console {

CellLabel::CellLabel(QWidget *parent) : QLabel(parent)
{
    setTextFormat(Qt::PlainText);
    setWordWrap(true);
    setAlignment(Qt::AlignLeft | Qt::AlignTop);
    setTextInteractionFlags(Qt::TextSelectableByMouse);
    QSizePolicy policy(QSizePolicy::Ignored, QSizePolicy::Preferred); // a long word must not widen the window
    policy.setHeightForWidth(true);
    setSizePolicy(policy);
}

void CellLabel::setCell(const Cell &cell)
{
    if (cell == m_cell)
        return;
    m_cell = cell;
    setContentsMargins(cell.state == State::None && cell.series < 0 ? 0 : 18, 0, 0, 0);
    setText(cell.chips.isEmpty() ? cell.text : cell.chips.join(u' '));
    const QString tip = cell.tip.isEmpty() ? cell.chips.join(u'\n') : cell.tip; // long chips are elided
    setToolTip(tip.isEmpty() ? QString() : plainTip(tip));
    updateGeometry();
    update();
}

int CellLabel::heightForWidth(int width) const
{
    return m_cell.chips.isEmpty() ? QLabel::heightForWidth(width) : wrappedChips(fontMetrics(), m_cell.chips, width).last().bottom() + 1;
}

void CellLabel::paintEvent(QPaintEvent *event)
{
    const QPalette::ColorRole role = freshnessOf(*this) == Freshness::Fresh ? QPalette::WindowText : QPalette::PlaceholderText;
    if (role != foregroundRole())
        setForegroundRole(role);
    if (m_cell.chips.isEmpty())
        QLabel::paintEvent(event);
    QPainter painter(this);
    const QList<QRect> places = wrappedChips(fontMetrics(), m_cell.chips, width());
    for (qsizetype i = 0; i < places.size(); ++i)
        drawChip(painter, places[i], m_cell.chips[i], palette());
    if (m_cell.series >= 0)
        painter.fillRect(QRectF(0, (fontMetrics().height() - 12) / 2.0, 12, 12), seriesColour(palette(), m_cell.series));
    else if (m_cell.chips.isEmpty())
        drawState(painter, QRectF(0, (fontMetrics().height() - 12) / 2.0, 12, 12), shownState(*this, m_cell.state), palette());
}

FactList::FactList(QWidget *parent) : QWidget(parent), m_grid(new QGridLayout(this))
{
    m_grid->setContentsMargins({});
    m_grid->setHorizontalSpacing(16);
    m_grid->setVerticalSpacing(8);
    m_grid->setColumnStretch(1, 1);
    setSizePolicy(QSizePolicy::Preferred, QSizePolicy::Maximum);
}

void FactList::setFacts(std::vector<Fact> facts)
{
    constexpr int maxLabelWidth = 20; // characters
    std::erase_if(facts, [](const Fact &fact) { return fact.value.text.isEmpty() && fact.value.chips.isEmpty(); });
    while (m_lines.size() < facts.size()) {
        const auto row = static_cast<int>(m_lines.size());
        const auto [label, value] = m_lines.emplace_back(new QLabel(this), new CellLabel(this));
        label->setTextFormat(Qt::PlainText);
        label->setForegroundRole(QPalette::PlaceholderText);
        m_grid->addWidget(label, row, 0, Qt::AlignTop);
        m_grid->addWidget(value, row, 1);
    }
    for (std::size_t i = 0; i < m_lines.size(); ++i) {
        const auto [label, value] = m_lines[i];
        if (i < facts.size()) {
            label->setText(facts[i].label);
            label->setWordWrap(facts[i].label.size() > maxLabelWidth);
            value->setCell(facts[i].value);
        }
        label->setVisible(i < facts.size());
        value->setVisible(i < facts.size());
    }
}

} // namespace mdash::console

#include "moc_factlist.cpp"
