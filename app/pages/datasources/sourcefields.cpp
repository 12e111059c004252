#include "pages/datasources/sourcefields.h"

#include "base/utf8.h"
#include "models/texts.h"
#include "widgets/formlabels.h"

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

bool isSecretSetting(const SourceSetting &field)
{
    return field.container == "secureJsonData";
}

/// The object that holds @p field, and its name there. A key such as `a.b` is in a nested object.
std::pair<JsonTree &, std::string> placeOfSetting(JsonTree &source, const SourceSetting &field)
{
    JsonTree &container = field.container.empty() ? source : source.at(field.container);
    const std::size_t dot = isSecretSetting(field) ? std::string::npos : field.key.find('.');
    return {dot == std::string::npos ? container : container.at(field.key.substr(0, dot)), field.key.substr(dot + 1)};
}

JsonTree listOfSetting(const QString &text)
{
    JsonTree list = JsonTree::array();
    for (const QString &entry : text.split(QRegularExpression(u"[\\s,]+"_s), Qt::SkipEmptyParts))
        list.append(entry.toStdString());
    return list;
}

QVariant valueInField(const QWidget &widget)
{
    return widget.metaObject()->userProperty().read(&widget);
}

QWidget *createSourceField(const SourceSetting &field, const JsonTree &stored, QWidget *parent)
{
    QString text = fromUtf8(stored.isNumber() ? stored.json() : std::string(stored.text()));
    for (const JsonTree &element : stored.elements())
        text += (text.isEmpty() ? QString() : u", "_s) + fromUtf8(element.text());
    if (field.form == SourceSetting::Form::Switch) {
        auto *box = new QCheckBox(plainCaption(field.label), parent);
        box->setChecked(stored.truthy());
        return box;
    }
    if (field.form == SourceSetting::Form::Choice) {
        auto *choice = new QComboBox(parent);
        choice->addItems(QStringList{QString()} + field.choices +
                         (text.isEmpty() || field.choices.contains(text) ? QStringList() : QStringList{text}));
        choice->setCurrentText(text);
        return choice;
    }
    auto *line = new QLineEdit(text, parent);
    if (!field.example.isEmpty())
        line->setPlaceholderText(SourceFields::tr("For example: %1").arg(field.example));
    line->setCursorPosition(0);
    line->setEchoMode(isSecretSetting(field) ? QLineEdit::Password : QLineEdit::Normal);
    if (field.form == SourceSetting::Form::Count)
        line->setValidator(new QRegularExpressionValidator(QRegularExpression(u"[0-9]{0,9}"_s), line));
    return line;
}

/// The database is edited where it is stored. A name in jsonData takes precedence over the top-level field.
SourceSetting storedField(SourceSetting field, const JsonTree &source)
{
    if (!field.isDatabase)
        return field;
    for (const std::string &key : {field.key, std::string("database")}) {
        if (source["jsonData"][key].truthy())
            return {.key = key, .label = field.label};
    }
    return source["database"].truthy() ? SourceSetting{.key = "database", .container = "", .label = field.label} : field;
}

} // namespace

SourceFields::SourceFields(const JsonTree &source, const SourceType &type, QWidget *parent) : QWidget(parent), m_form(new QFormLayout(this))
{
    m_form->setContentsMargins(1, 1, 4, 1);
    add({"name", SourceSetting::Form::Text, "", tr("Name")}, source);
    add({"isDefault", SourceSetting::Form::Switch, "", tr("Default data source")}, source);
    for (const auto &[title, fields] : SourceKinds::fieldsOf(type)) {
        if (!fields.empty())
            m_form->addRow(groupHeading(title, this));
        for (const SourceSetting &field : fields)
            add(storedField(field, source), source);
    }
    for (const auto &stored : source["secureJsonFields"].members()) {
        if (std::ranges::none_of(m_entries,
                                 [&](const Entry &each) { return isSecretSetting(each.field) && each.field.key == stored.first; }))
            add({stored.first, SourceSetting::Form::Text, "secureJsonData", fromUtf8(stored.first)}, source);
    }
    setFocusProxy(m_entries.at(0).widget);
}

void SourceFields::add(const SourceSetting &field, const JsonTree &source)
{
    JsonTree copy = source;
    const auto [container, key] = placeOfSetting(copy, field);
    Entry entry{field, createSourceField(field, container[key], this)};
    entry.first = valueInField(*entry.widget);
    entry.widget->setAccessibleName(field.label);
    auto *row = new QHBoxLayout;
    row->addWidget(entry.widget, 1);
    if (isSecretSetting(field) && source["secureJsonFields"][field.key].truthy()) {
        entry.widget->setProperty("placeholderText", tr("Stored. Type to replace it."));
        entry.removal = new QCheckBox(tr("Remove"), this);
        entry.removal->setAccessibleName(tr("Remove %1").arg(field.label));
        connect(entry.removal, &QCheckBox::toggled, entry.widget, &QWidget::setDisabled);
        row->addWidget(entry.removal);
    }
    if (field.form == SourceSetting::Form::Switch)
        m_form->addRow(row);
    else
        m_form->addRow(fieldLabel(field.label, entry.widget), row);
    if (const QCheckBox *method = switchOf(field); method && !entry.removal) { // a stored secret can always be removed
        m_form->setRowVisible(row, method->isChecked());
        connect(method, &QCheckBox::toggled, this, [this, row](bool isOn) { m_form->setRowVisible(row, isOn); });
    }
    m_entries.push_back(entry);
}

const QCheckBox *SourceFields::switchOf(const SourceSetting &field) const
{
    const std::string_view key = field.key.starts_with("sigV4") ? "sigV4Auth" : field.key.starts_with("basicAuth") ? "basicAuth" : "";
    const auto found = std::ranges::find_if(m_entries, [key](const Entry &each) { return each.field.key == key; });
    return found == m_entries.end() ? nullptr : qobject_cast<QCheckBox *>(found->widget);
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
        const auto [container, key] = placeOfSetting(source, field);
        const QString text = isSecretSetting(field) ? value.toString() : value.toString().trimmed();
        if (field.form == SourceSetting::Form::Switch)
            container.set(key, value.toBool());
        else if (text.isEmpty() && field.container == "jsonData")
            container.remove(key);
        else if (field.form == SourceSetting::Form::List)
            container.set(key, listOfSetting(text));
        else if (field.form == SourceSetting::Form::Count)
            container.set(key, text.toInt());
        else
            container.set(key, isRemoved ? std::string() : text.toStdString());
    }
    return source;
}

} // namespace mdash::console

#include "moc_sourcefields.cpp"
