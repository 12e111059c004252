#include "pages/alerting/rules/alertrulesearch.h"

#include "models/alertingrows.h"
#include "pages/alerting/common/alertingpaths.h"
#include "widgets/actionbar.h"
#include "widgets/icons.h"

#include <QBoxLayout>
#include <QComboBox>
#include <QLabel>
#include <QLineEdit>
#include <QRegularExpression>
#include <QShortcut>
#include <QToolButton>

using namespace Qt::Literals::StringLiterals;

namespace mdash::console {
namespace {

constexpr qint64 rulesPerPage = 100;
const QString unknownMetricChoice = u"unknownMetrics"_s; // the last in the list of states

} // namespace

AlertRuleSearch::AlertRuleSearch(QWidget *parent)
    : QWidget(parent), m_words(new QLineEdit(this)), m_state(new QComboBox(this)), m_grouping(new QComboBox(this)),
      m_place(new QLabel(this)), m_previous(new QToolButton(this)), m_next(new QToolButton(this)), m_actions(new ActionBar(this))
{
    m_words->setPlaceholderText(tr("Search titles, groups, folders and labels, such as disk team=db"));
    m_words->setAccessibleName(tr("Search"));
    m_words->setClearButtonEnabled(true);
    setFocusProxy(m_words);
    m_words->addAction(icon(u"search"_s), QLineEdit::LeadingPosition);
    m_state->setAccessibleName(tr("State"));
    m_state->setSizeAdjustPolicy(QComboBox::AdjustToContents);
    m_state->addItem(tr("Any state"), QString());
    for (const QString &state :
         {u"firing"_s, u"pending"_s, u"error"_s, u"nodata"_s, u"late"_s, u"unknown"_s, u"normal"_s, u"paused"_s, u"recording"_s})
        m_state->addItem(alertStateCell(state).text, state);
    m_state->addItem(tr("Unknown metric"), unknownMetricChoice);
    m_grouping->setAccessibleName(tr("Grouping"));
    // in the order of RuleGrouping
    m_grouping->addItems({tr("Not grouped"), tr("By folder and group"), tr("By state"), tr("By data source")});
    m_previous->setText(tr("Previous"));
    m_next->setText(tr("Next"));
    layOut();
    m_typing.setSingleShot(true);
    m_typing.setInterval(200);
    connect(m_words, &QLineEdit::textChanged, &m_typing, qOverload<>(&QTimer::start));
    connect(&m_typing, &QTimer::timeout, this, [this] { turnTo(0); });
    connect(m_state, &QComboBox::currentIndexChanged, this, [this] { turnTo(0); });
    connect(m_grouping, &QComboBox::currentIndexChanged, this, &AlertRuleSearch::changed);
    connect(m_previous, &QToolButton::clicked, this, [this] { turnTo(m_offset - rulesPerPage); });
    connect(m_next, &QToolButton::clicked, this, [this] { turnTo(m_offset + rulesPerPage); });
    new QShortcut(QKeySequence::Find, parent, m_words, qOverload<>(&QWidget::setFocus), Qt::WidgetWithChildrenShortcut);
    new QShortcut(Qt::Key_Escape, m_words, m_words, &QLineEdit::clear, Qt::WidgetShortcut);
}

void AlertRuleSearch::layOut()
{
    auto *search = new QHBoxLayout, *paging = new QHBoxLayout;
    search->addWidget(m_words, 1);
    search->addWidget(m_state);
    search->addWidget(m_grouping);
    paging->addWidget(m_place);
    for (QToolButton *button : {m_previous, m_next}) {
        paging->addWidget(button);
        button->hide();
    }
    paging->addStretch();
    paging->addWidget(m_actions);
    auto *layout = new QVBoxLayout(this);
    layout->setContentsMargins({});
    layout->addLayout(search);
    layout->addLayout(paging);
}

QString AlertRuleSearch::query() const
{
    static const QRegularExpression matcher(u"\\A\\w+(=|!=|!~)"_s);
    const QString state = m_state->currentData().toString();
    QString text = u"?limit=%1&offset=%2&"_s.arg(rulesPerPage).arg(m_offset) +
                   (state == unknownMetricChoice ? state + u"=true"_s : u"state="_s + state);
    QStringList words;
    for (const QString &word : m_words->text().split(u' ', Qt::SkipEmptyParts)) {
        if (word.contains(matcher))
            text += u"&matcher="_s + inAlertingPath(word);
        else
            words.append(word);
    }
    return text + u"&query="_s + inAlertingPath(words.join(u' '));
}

RuleGrouping AlertRuleSearch::grouping() const
{
    return static_cast<RuleGrouping>(m_grouping->currentIndex());
}

void AlertRuleSearch::showCounts(const RuleListPage &page)
{
    if (m_offset > 0 && m_offset >= page.total) // this page no longer has any rules
        return turnTo(std::max<qint64>(0, page.total - 1) / rulesPerPage * rulesPerPage);
    const qint64 last = m_offset + std::ssize(page.rules);
    m_place->setText(last == 0 ? QString() : tr("%1–%2 of %3").arg(m_offset + 1).arg(last).arg(page.total));
    for (QToolButton *button : {m_previous, m_next})
        button->setVisible(page.total > rulesPerPage);
    m_previous->setEnabled(m_offset > 0);
    m_next->setEnabled(last < page.total);
    m_state->setItemText(m_state->count() - 1, u"%1 (%2)"_s.arg(tr("Unknown metric")).arg(page.withUnknownMetrics));
    for (int i = 1; i < m_state->count() - 1; ++i) {
        const QString state = m_state->itemData(i).toString();
        const auto count = page.totals.find(state);
        m_state->setItemText(i, u"%1 (%2)"_s.arg(alertStateCell(state).text).arg(count == page.totals.end() ? 0 : count->second));
    }
}

void AlertRuleSearch::searchFor(const QString &words, const QString &state)
{
    const QSignalBlocker wordsQuiet(m_words), stateQuiet(m_state);
    m_words->setText(words);
    m_state->setCurrentIndex(std::max(0, m_state->findData(state)));
    turnTo(0);
}

void AlertRuleSearch::turnTo(qint64 offset)
{
    m_offset = std::max<qint64>(0, offset);
    Q_EMIT changed();
}

} // namespace mdash::console

#include "moc_alertrulesearch.cpp"
