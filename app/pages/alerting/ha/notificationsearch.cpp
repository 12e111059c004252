#include "pages/alerting/ha/notificationsearch.h"

#include "models/audittrail.h"
#include "widgets/daypicker.h"
#include "widgets/icons.h"

#include <QHBoxLayout>
#include <QLineEdit>
#include <QShortcut>

using namespace Qt::Literals::StringLiterals;

namespace mdash::console {

NotificationSearch::NotificationSearch(QWidget *parent) : QWidget(parent)
{
    auto *row = new QHBoxLayout(this);
    row->setContentsMargins({});
    m_words = addField(tr("Search notifications"));
    m_words->setToolTip(tr("Searches titles, rules, contact points, integrations, nodes and errors."));
    m_words->addAction(icon(u"search"_s), QLineEdit::LeadingPosition);
    m_from = addField(tr("From date"));
    m_to = addField(tr("To date"));
    for (QLineEdit *field : {m_from, m_to})
        connect(new DayPicker(field), &DayPicker::picked, this, &NotificationSearch::apply);
    setFocusProxy(m_words);
    m_typing.setSingleShot(true);
    m_typing.setInterval(350);
    connect(m_words, &QLineEdit::textEdited, &m_typing, qOverload<>(&QTimer::start));
    connect(&m_typing, &QTimer::timeout, this, &NotificationSearch::apply);
    new QShortcut(Qt::Key_Escape, this, this, [this] { reset(); }, Qt::WidgetWithChildrenShortcut);
}

QLineEdit *NotificationSearch::addField(const QString &name)
{
    auto *field = new QLineEdit(this);
    field->setPlaceholderText(name);
    field->setAccessibleName(name);
    field->setClearButtonEnabled(true);
    layout()->addWidget(field);
    connect(field, &QLineEdit::editingFinished, this, &NotificationSearch::apply);
    connect(field, &QLineEdit::textEdited, this, [this](const QString &text) {
        if (text.isEmpty())
            apply();
    });
    return field;
}

void NotificationSearch::reset(const QString &words)
{
    m_words->setText(words);
    m_from->clear();
    m_to->clear();
    apply();
}

void NotificationSearch::apply()
{
    // The audit log takes the same parameters.
    const AuditFilter filter{.from = m_from->text().simplified(), .to = m_to->text().simplified(), .words = m_words->text().simplified()};
    const Result<QString> before = std::exchange(m_query, filter.query());
    m_hasWords = !filter.words.isEmpty();
    if (!before || !m_query || *before != *m_query)
        Q_EMIT changed();
}

} // namespace mdash::console

#include "moc_notificationsearch.cpp"
