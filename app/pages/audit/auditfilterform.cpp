#include "pages/audit/auditfilterform.h"

#include "models/auditrows.h"

#include <QComboBox>
#include <QHBoxLayout>
#include <QLabel>
#include <QLineEdit>

using namespace Qt::Literals::StringLiterals;

namespace mdash::console {

AuditFilterForm::AuditFilterForm(QWidget *parent) : QWidget(parent)
{
    auto *row = new QHBoxLayout(this);
    row->setContentsMargins({});
    m_actor = addField(u"actor"_s, tr("&Who"), tr("Login"));
    m_kind = addField(u"kind"_s, tr("&Kind"), u"dashboard"_s);
    m_object = addField(u"object"_s, tr("Ob&ject"), tr("Uid, id or name"));
    m_from = addField(u"from"_s, tr("Fro&m"), u"2026-12-24"_s);
    m_to = addField(u"to"_s, tr("&To"), u"2026-12-24 18:00"_s);
    m_result = new QComboBox(this);
    m_result->setAccessibleName(tr("Result"));
    m_result->addItem(tr("Any result"), u""_s);
    for (const QString &result : {u"ok"_s, u"failed"_s, u"unknown"_s})
        m_result->addItem(auditResultText(result), result);
    row->addWidget(m_result);
    connect(m_result, &QComboBox::activated, this, &AuditFilterForm::changed);
}

QLineEdit *AuditFilterForm::addField(const QString &name, const QString &title, const QString &hint)
{
    auto *field = new QLineEdit(this);
    field->setObjectName(name);
    field->setPlaceholderText(hint);
    field->setClearButtonEnabled(true);
    auto *label = new QLabel(title, this);
    label->setBuddy(field);
    layout()->addWidget(label);
    layout()->addWidget(field);
    connect(field, &QLineEdit::editingFinished, this, &AuditFilterForm::changed);
    connect(field, &QLineEdit::textEdited, this, [this](const QString &text) {
        if (text.isEmpty())
            Q_EMIT changed();
    });
    return field;
}

AuditFilter AuditFilterForm::filter() const
{
    return {m_actor->text().trimmed(),          m_kind->text().trimmed(),    m_object->text().trimmed(),
            m_result->currentData().toString(), m_from->text().simplified(), m_to->text().simplified()};
}

void AuditFilterForm::setFilter(const AuditFilter &filter)
{
    m_actor->setText(filter.actor);
    m_kind->setText(filter.kind);
    m_object->setText(filter.object);
    m_result->setCurrentIndex(std::max(0, m_result->findData(filter.result)));
    m_from->setText(filter.from);
    m_to->setText(filter.to);
    Q_EMIT changed();
}

} // namespace mdash::console

#include "moc_auditfilterform.cpp"
