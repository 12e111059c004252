#include "pages/alerting/routing/routingform.h"

#include "models/texts.h"
#include "pages/alerting/common/alertingwidgets.h"
#include "pages/alerting/common/matcherfields.h"
#include "widgets/card.h"
#include "widgets/formlabels.h"
#include "widgets/icons.h"

#include <QCheckBox>
#include <QComboBox>
#include <QFontDatabase>
#include <QFormLayout>
#include <QLabel>
#include <QLineEdit>
#include <QListWidget>
#include <QPlainTextEdit>
#include <QPushButton>

using namespace Qt::Literals::StringLiterals;

namespace mdash::console {
namespace {

template<class Input>
RoutingForm::Edit storing(const RoutingForm::Store<Input> &store, Input input)
{
    return [store, input = std::move(input)](JsonTree &draft) { store(draft, input); };
}

/// Passes wheel events on to the form. Otherwise scrolling would change any combo box under the pointer.
class NoWheelComboBox final : public QComboBox
{
public:
    using QComboBox::QComboBox;

protected:
    void wheelEvent(QWheelEvent *event) override { QWidget::wheelEvent(event); }
};

} // namespace

RoutingForm::RoutingForm(QWidget *parent) : QWidget(parent), m_layout(new QFormLayout(this))
{
    m_layout->setContentsMargins(0, 0, 8, 0);
}

void RoutingForm::addHeading(const QString &text)
{
    QLabel *heading = alertingHeading(text, this);
    heading->setContentsMargins(0, m_layout->rowCount() > 0 ? 12 : 0, 0, 0);
    m_layout->addRow(heading);
}

void RoutingForm::addHint(const QString &text)
{
    if (text.isEmpty())
        return;
    m_layout->addRow(hintLabel(text, this));
}

void RoutingForm::addField(const QString &label, QWidget *field)
{
    if (label.isEmpty())
        return m_layout->addRow(field);
    field->setAccessibleName(label);
    if (!qobject_cast<QPlainTextEdit *>(field) && !field->layout())
        return m_layout->addRow(fieldLabel(label, field), field);
    m_layout->addRow(alertingText(label, this)); // code and groups of fields need the whole width
    m_layout->addRow(field);
}

QLineEdit *RoutingForm::addLine(const QString &label, const QString &text, const QString &placeholder, const Store<QString> &store)
{
    auto *field = new QLineEdit(text, this);
    field->setPlaceholderText(placeholder);
    field->setCursorPosition(0);
    addField(label, field);
    connect(field, &QLineEdit::textChanged, this,
            [this, field, store](const QString &typed) { Q_EMIT edited(storing(store, typed), field); });
    return field;
}

QPlainTextEdit *RoutingForm::addLines(const QString &label, const QString &text, const QString &placeholder, const Store<QString> &store,
                                      int lines)
{
    auto *field = new QPlainTextEdit(text, this);
    field->setPlaceholderText(placeholder);
    field->setTabChangesFocus(true);
    field->setFont(QFontDatabase::systemFont(QFontDatabase::FixedFont));
    field->setFixedHeight(lines * field->fontMetrics().lineSpacing() + 14);
    addField(label, field);
    connect(field, &QPlainTextEdit::textChanged, this, [this, field, store] { Q_EMIT edited(storing(store, textAsTyped(*field)), field); });
    return field;
}

void RoutingForm::addName(const JsonTree &draft)
{
    addCheck([](const JsonTree &part) { return routingNameOf(part).isEmpty() ? tr("Enter a name.") : QString(); });
    setFocusProxy(addLine(tr("Name"), routingNameOf(draft), {},
                          [](JsonTree &part, const QString &name) { part.set("name", name.trimmed().toStdString()); }));
}

void RoutingForm::addWords(const QString &label, const QStringList &words, const QString &placeholder, const Store<QStringList> &store)
{
    addLine(label, words.join(u", "_s), placeholder, [store](JsonTree &draft, const QString &text) {
        QStringList typed = text.split(u',');
        for (QString &word : typed)
            word = word.trimmed();
        typed.removeAll(QString());
        store(draft, typed);
    });
}

void RoutingForm::addSwitch(const QString &label, bool isOn, const Store<bool> &store)
{
    auto *field = new QCheckBox(plainCaption(label), this);
    field->setChecked(isOn);
    addField({}, field);
    connect(field, &QCheckBox::toggled, this, [this, store](bool now) { Q_EMIT edited(storing(store, now), nullptr); });
}

void RoutingForm::addChoice(const QString &label, const Choices &choices, const QString &chosen, const Store<QString> &store, bool reshapes)
{
    auto *field = new NoWheelComboBox(this);
    field->setSizeAdjustPolicy(QComboBox::AdjustToMinimumContentsLengthWithIcon);
    field->setFocusPolicy(Qt::StrongFocus);
    for (const auto &[value, text] : choices)
        field->addItem(text, value);
    if (field->findData(chosen) < 0)
        field->addItem(chosen, chosen);
    field->setCurrentIndex(field->findData(chosen));
    addField(label, field);
    connect(field, &QComboBox::currentIndexChanged, this, [this, field, store, reshapes] {
        const Edit edit = storing(store, field->currentData().toString());
        reshapes ? Q_EMIT reshaped(edit) : Q_EMIT edited(edit, field);
    });
}

void RoutingForm::addCheckBoxes(const QString &label, const QStringList &all, const QStringList &ticked, const Store<QStringList> &store)
{
    constexpr int maxShown = 5;
    auto *field = new QListWidget(this);
    QStringList names = all + ticked;
    names.removeDuplicates();
    for (const QString &name : std::as_const(names))
        (new QListWidgetItem(name, field))->setCheckState(ticked.contains(name) ? Qt::Checked : Qt::Unchecked);
    field->setFixedHeight(std::min(field->count(), maxShown) * field->sizeHintForRow(0) + 2 * field->frameWidth() + 2);
    addField(label, field);
    connect(field, &QListWidget::itemChanged, this, [this, field, store] {
        QStringList now;
        for (const QListWidgetItem *item : field->findItems({}, Qt::MatchContains)) {
            if (item->checkState() == Qt::Checked)
                now.append(item->text());
        }
        Q_EMIT edited(storing(store, now), nullptr);
    });
}

void RoutingForm::addButton(const QString &iconName, const QString &text, const Edit &edit)
{
    auto *button = new QPushButton(icon(iconName), text, this);
    button->setSizePolicy(QSizePolicy::Fixed, QSizePolicy::Fixed);
    addField({}, button);
    connect(button, &QPushButton::clicked, this, [this, edit] { Q_EMIT reshaped(edit); });
}

QString RoutingForm::problem(const JsonTree &draft) const
{
    QStringList problems;
    for (const MatcherFields *matchers : findChildren<MatcherFields *>())
        problems.append(matchers->problem());
    for (const Check &check : m_checks)
        problems.append(check(draft));
    problems.removeAll(QString());
    return problems.value(0);
}

RoutingForm::Choices choicesAfter(const QString &none, const QStringList &names)
{
    RoutingForm::Choices choices{{QString(), none}};
    for (const QString &name : names)
        choices.append({name, name});
    return choices;
}

} // namespace mdash::console

#include "moc_routingform.cpp"
