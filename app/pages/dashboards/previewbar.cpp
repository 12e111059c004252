#include "pages/dashboards/previewbar.h"

#include "base/utf8.h"
#include "languages/servertexts.h"
#include "models/texts.h"
#include "widgets/icons.h"
#include "widgets/rangechoice.h"

#include <QGridLayout>
#include <QLabel>
#include <QToolButton>

using namespace Qt::Literals::StringLiterals;

namespace mdash::console {
namespace {

constexpr int fieldsPerRow = 3;

void fillOptions(QComboBox &field, const view::VariableLine &variable)
{
    field.clear();
    field.setToolTip(plainTip(serverText(variable.error)));
    if (variable.includeAll)
        field.addItem(PreviewBar::tr("All"), u"$__all"_s);
    for (const view::VariableOption &option : variable.options) {
        if (option.value != "$__all")
            field.addItem(fromUtf8(option.text), fromUtf8(option.value));
    }
    const auto &values = variable.current.value;
    const int current = values.size() == 1 ? field.findData(fromUtf8(values.front())) : -1;
    QStringList texts;
    for (const std::string &text : variable.current.text)
        texts.append(fromUtf8(text));
    if (current < 0)
        field.insertItem(0, texts.join(u" + "_s));
    field.setCurrentIndex(std::max(0, current));
}

} // namespace

PreviewBar::PreviewBar(QWidget *parent) : QWidget(parent), m_grid(new QGridLayout(this)), m_range(createRangeChoice(this))
{
    m_grid->setContentsMargins({});
    m_range->insertItem(0, tr("Saved time range"));
    m_range->setCurrentIndex(0);
    auto *again = new QToolButton(this);
    again->setIcon(icon(u"refresh-cw"_s));
    again->setText(tr("Refresh"));
    again->setToolTip(again->text());
    auto *first = new QHBoxLayout;
    first->addWidget(m_range, 1);
    first->addWidget(again);
    m_grid->addLayout(first, 0, 0);
    for (int column = 0; column < fieldsPerRow; ++column)
        m_grid->setColumnStretch(column, 1);
    connect(m_range, &QComboBox::activated, this, &PreviewBar::chosen);
    connect(again, &QToolButton::clicked, this, &PreviewBar::chosen);
}

void PreviewBar::forgetVariables()
{
    m_values.clear();
    m_shown = {};
    removeFields();
}

void PreviewBar::removeFields()
{
    for (const QComboBox *field : std::exchange(m_fields, {}))
        delete field->parentWidget();
    m_names.clear();
}

void PreviewBar::rememberValues(const DashboardContent &content)
{
    m_shown = {};
    m_shown.version = content.dashboard.version;
    for (const auto &[name, variable] : content.variables) {
        if (variable.reset)
            m_values.erase(name);
        if ((variable.type == "query" || variable.type == "custom") && !variable.options.empty())
            m_shown.variables[name] = variable.current.value;
    }
}

void PreviewBar::showVariables(const DashboardContent &content)
{
    rememberValues(content);
    constexpr std::size_t maxFields = 14;
    std::vector<std::string> names;
    for (const std::string &name : content.dashboard.variables) {
        const auto found = content.variables.find(name);
        if (found != content.variables.end() && found->second.hide != 2 && found->second.type != "adhoc" && names.size() < maxFields)
            names.push_back(name);
    }
    if (names != m_names) {
        removeFields();
        for (const std::string &name : names)
            addField(content.variables.at(name));
    }
    for (std::size_t i = 0; i < names.size(); ++i)
        fillOptions(*m_fields[i], content.variables.at(names[i]));
}

void PreviewBar::addField(const view::VariableLine &variable)
{
    auto *cell = new QWidget(this);
    auto *label = new QLabel(fromUtf8(variable.label.empty() ? variable.name : variable.label).left(30), cell);
    label->setTextFormat(Qt::PlainText);
    auto *field = new QComboBox(cell);
    field->setAccessibleName(label->text());
    field->setEditable(variable.type == "textbox" || variable.more.has_value());
    field->setSizeAdjustPolicy(QComboBox::AdjustToMinimumContentsLengthWithIcon);
    auto *layout = new QHBoxLayout(cell);
    layout->setContentsMargins({});
    layout->addWidget(label);
    layout->addWidget(field, 1);
    setTabOrder(m_fields.empty() ? m_range : m_fields.back(), field);
    m_names.push_back(variable.name);
    m_fields.push_back(field);
    const auto position = static_cast<int>(m_fields.size());
    m_grid->addWidget(cell, position / fieldsPerRow, position % fieldsPerRow);
    connect(field, &QComboBox::activated, this, [this, field, name = variable.name] {
        if (!field->currentData().isValid() && !field->isEditable())
            return; // this item represents the saved multi-value selection
        m_values[name] = {(field->currentData().isValid() ? field->currentData().toString() : field->currentText()).toStdString()};
        m_shown.changed.push_back(name);
        Q_EMIT chosen();
    });
}

void PreviewBar::fill(view::ViewRequest &request) const
{
    request.from = m_range->currentData().toString().toStdString();
    request.to = request.from.empty() ? "" : "now";
    request.variables = m_values;
    request.shown = m_shown;
    request.shown->timeChanged = !request.panels && m_shown.changed.empty();
}

} // namespace mdash::console

#include "moc_previewbar.cpp"
