#include "pages/audit/auditfilterform.h"

#include "models/auditmessages.h"
#include "models/auditrows.h"
#include "models/texts.h"
#include "widgets/daypicker.h"
#include "widgets/icons.h"

#include <QComboBox>
#include <QHBoxLayout>
#include <QLineEdit>
#include <QToolButton>

using namespace Qt::Literals::StringLiterals;

namespace mdash::console {

AuditFilterForm::AuditFilterForm(QWidget *parent) : QWidget(parent), m_only(new QToolButton(this))
{
    auto *row = new QHBoxLayout(this);
    row->setContentsMargins({});
    m_words = addField(u"search"_s, tr("Search by name"));
    m_words->addAction(icon(u"search"_s), QLineEdit::LeadingPosition);
    row->setStretchFactor(m_words, 1);
    row->addWidget(m_only);
    m_only->setIcon(icon(u"x"_s));
    m_only->setToolButtonStyle(Qt::ToolButtonTextBesideIcon);
    m_only->setToolTip(tr("Remove this filter"));
    m_only->hide();
    m_kind = addChoice(tr("Kind"), tr("All kinds"));
    QStringList kinds = auditKinds();
    std::ranges::sort(kinds, [](const QString &a, const QString &b) { return auditKindText(a).localeAwareCompare(auditKindText(b)) < 0; });
    for (const QString &kind : std::as_const(kinds))
        m_kind->addItem(auditKindText(kind), kind);
    m_result = addChoice(tr("Result"), tr("All results"));
    for (const QString &result : {u"ok"_s, u"failed"_s, u"unknown"_s})
        m_result->addItem(auditResultText(result), result);
    m_from = addDateField(u"from"_s, tr("From date"));
    m_to = addDateField(u"to"_s, tr("To date"));
    setFocusProxy(m_words);
    m_typing.setSingleShot(true);
    m_typing.setInterval(350);
    connect(m_words, &QLineEdit::textEdited, &m_typing, qOverload<>(&QTimer::start));
    connect(&m_typing, &QTimer::timeout, this, &AuditFilterForm::changed);
    connect(m_only, &QToolButton::clicked, this, [this] {
        AuditFilter rest = filter();
        rest.actor = rest.object = QString();
        setFilter(rest);
    });
}

QLineEdit *AuditFilterForm::addField(const QString &name, const QString &title)
{
    auto *field = new QLineEdit(this);
    field->setObjectName(name);
    field->setPlaceholderText(title);
    field->setAccessibleName(title);
    field->setClearButtonEnabled(true);
    layout()->addWidget(field);
    connect(field, &QLineEdit::editingFinished, this, &AuditFilterForm::changed);
    connect(field, &QLineEdit::textEdited, this, [this](const QString &text) {
        if (text.isEmpty())
            Q_EMIT changed();
    });
    return field;
}

QLineEdit *AuditFilterForm::addDateField(const QString &name, const QString &title)
{
    QLineEdit *field = addField(name, title);
    connect(new DayPicker(field), &DayPicker::picked, this, &AuditFilterForm::changed);
    return field;
}

QComboBox *AuditFilterForm::addChoice(const QString &title, const QString &any)
{
    auto *choice = new QComboBox(this);
    choice->setAccessibleName(title);
    choice->setMaxVisibleItems(20);
    choice->addItem(any, u""_s);
    layout()->addWidget(choice);
    connect(choice, &QComboBox::activated, this, &AuditFilterForm::changed);
    return choice;
}

AuditFilter AuditFilterForm::filter() const
{
    return {.actor = m_actor,
            .kind = m_kind->currentData().toString(),
            .object = m_object,
            .result = m_result->currentData().toString(),
            .from = m_from->text().simplified(),
            .to = m_to->text().simplified(),
            .words = m_words->text().simplified()};
}

void AuditFilterForm::setFilter(const AuditFilter &filter, const QString &objectName)
{
    m_actor = filter.actor;
    m_object = filter.object;
    const QString only = !m_actor.isEmpty() ? tr("By %1").arg(m_actor) : tr("Only %1").arg(objectName.isEmpty() ? m_object : objectName);
    m_only->setText(plainCaption(fontMetrics().elidedText(only, Qt::ElideRight, 24 * fontMetrics().averageCharWidth())));
    m_only->setVisible(!m_actor.isEmpty() || !m_object.isEmpty());
    if (!filter.kind.isEmpty() && m_kind->findData(filter.kind) < 0) // a kind added by a newer node
        m_kind->addItem(filter.kind, filter.kind);
    m_kind->setCurrentIndex(std::max(0, m_kind->findData(filter.kind)));
    m_result->setCurrentIndex(std::max(0, m_result->findData(filter.result)));
    m_words->setText(filter.words);
    m_from->setText(filter.from);
    m_to->setText(filter.to);
    Q_EMIT changed();
}

} // namespace mdash::console

#include "moc_auditfilterform.cpp"
