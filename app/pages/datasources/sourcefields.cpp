#include "pages/datasources/sourcefields.h"

#include "base/utf8.h"

#include <QCheckBox>
#include <QComboBox>
#include <QFormLayout>
#include <QLabel>
#include <QLineEdit>
#include <QMetaProperty>
#include <QRegularExpressionValidator>

using namespace Qt::Literals::StringLiterals;

namespace mdash::console {
namespace {

QVariant valueInField(const QWidget &widget)
{
    return widget.metaObject()->userProperty().read(&widget);
}

QWidget *createSourceField(const SourceField &field, const JsonTree &stored, QWidget *parent)
{
    const QString text = fromUtf8(stored.isNumber() ? stored.json() : std::string(stored.text()));
    if (field.form == SourceField::Form::Switch) {
        auto *box = new QCheckBox(parent);
        box->setChecked(stored.truthy());
        return box;
    }
    if (field.form == SourceField::Form::Choice) {
        auto *choice = new QComboBox(parent);
        choice->addItems(QStringList{QString()} + field.choices +
                         (text.isEmpty() || field.choices.contains(text) ? QStringList() : QStringList{text}));
        choice->setCurrentText(text);
        return choice;
    }
    auto *line = new QLineEdit(text, parent);
    if (!field.choices.isEmpty())
        line->setPlaceholderText(SourceFields::tr("For example: %1").arg(field.choices.first()));
    line->setCursorPosition(0);
    line->setEchoMode(field.isSecret() ? QLineEdit::Password : QLineEdit::Normal);
    if (field.form == SourceField::Form::Count)
        line->setValidator(new QRegularExpressionValidator(QRegularExpression(u"[0-9]{0,9}"_s), line));
    return line;
}

/// A database name in jsonData takes precedence over the top-level field.
SourceField storedField(SourceField field, const JsonTree &source)
{
    for (const char *key : {"database", "dbName"}) {
        if (field.key == "database" && source["jsonData"][key].truthy())
            return {"jsonData", key, field.label};
    }
    return field;
}

} // namespace

SourceFields::SourceFields(const JsonTree &source, QWidget *parent) : QWidget(parent), m_form(new QFormLayout(this))
{
    m_form->setRowWrapPolicy(QFormLayout::WrapLongRows);
    add({"", "name", tr("Name")}, source);
    add({"", "isDefault", tr("Default data source"), SourceField::Form::Switch}, source);
    for (const SourceField &field : sourceKindOf(fromUtf8(source["type"].text())).fields)
        add(storedField(field, source), source);
    for (const auto &stored : source["secureJsonFields"].members()) {
        if (std::ranges::none_of(m_entries, [&](const Entry &each) { return each.field.isSecret() && each.field.key == stored.first; }))
            add({"secureJsonData", stored.first, fromUtf8(stored.first)}, source);
    }
    setFocusProxy(m_entries.at(0).widget);
}

void SourceFields::add(const SourceField &field, const JsonTree &source)
{
    Entry entry{field, createSourceField(field, (field.container.empty() ? source : source[field.container])[field.key], this)};
    entry.first = valueInField(*entry.widget);
    entry.widget->setAccessibleName(field.label);
    auto *row = new QHBoxLayout;
    row->addWidget(entry.widget, 1);
    if (field.isSecret() && source["secureJsonFields"][field.key].truthy()) {
        entry.widget->setProperty("placeholderText", tr("Stored. Type to replace it."));
        entry.removal = new QCheckBox(tr("Remove"), this);
        entry.removal->setAccessibleName(tr("Remove %1").arg(field.label));
        connect(entry.removal, &QCheckBox::toggled, entry.widget, &QWidget::setDisabled);
        row->addWidget(entry.removal);
    }
    auto *label = new QLabel(field.label, this);
    label->setTextFormat(Qt::PlainText);
    m_form->addRow(label, row);
    m_entries.push_back(entry);
}

void SourceFields::inherit(const SourceFields &other)
{
    for (const Entry &mine : m_entries) {
        for (const Entry &theirs : other.m_entries) {
            if (theirs.field.key == mine.field.key)
                mine.widget->metaObject()->userProperty().write(mine.widget, valueInField(*theirs.widget));
        }
    }
}

JsonTree SourceFields::appliedTo(JsonTree source) const
{
    for (const auto &[field, widget, first, removal] : m_entries) {
        const bool isRemoved = removal && removal->isChecked();
        const QVariant value = valueInField(*widget);
        if (value == first && !isRemoved)
            continue;
        JsonTree &container = field.container.empty() ? source : source.at(field.container);
        const QString text = field.isSecret() ? value.toString() : value.toString().trimmed();
        if (field.form == SourceField::Form::Switch)
            container.set(field.key, value.toBool());
        else if (text.isEmpty() && field.container == "jsonData")
            container.remove(field.key);
        else if (field.form == SourceField::Form::Count)
            container.set(field.key, text.toInt());
        else
            container.set(field.key, isRemoved ? std::string() : text.toStdString());
    }
    return source;
}

} // namespace mdash::console

#include "moc_sourcefields.cpp"
