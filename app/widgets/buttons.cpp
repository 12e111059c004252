#include "widgets/buttons.h"

#include "widgets/banner.h"

#include <QAction>
#include <QApplication>
#include <QHBoxLayout>
#include <QKeyEvent>
#include <QLineEdit>
#include <QShortcut>
#include <QToolButton>

namespace mdash::console {
namespace {

constexpr const char *emphasisProperty = "emphasis";

/// A text field passes Enter on to its parents. A choice does too, but there Enter only picks an entry.
class EnterFilter final : public QObject
{
public:
    explicit EnterFilter(QAbstractButton &submit) : QObject(&submit), m_submit(submit) {}

    bool eventFilter(QObject *form, QEvent *event) override
    {
        const int key = event->type() == QEvent::KeyPress ? static_cast<QKeyEvent *>(event)->key() : 0;
        if (key != Qt::Key_Return && key != Qt::Key_Enter)
            return false;
        const QWidget *field = qobject_cast<QLineEdit *>(static_cast<QWidget *>(form)->focusWidget());
        if (!field || qobject_cast<const Banner *>(field->parent())) // a question has its own button
            return false;
        m_submit.click();
        return true;
    }

private:
    QAbstractButton &m_submit;
};

} // namespace

void submitByKeys(QWidget &form, QAbstractButton &submit)
{
    new QShortcut(QKeySequence::Save, &form, &submit, &QAbstractButton::click, Qt::WidgetWithChildrenShortcut);
    form.installEventFilter(new EnterFilter(submit));
}

bool clickFocusedButton(const QKeyEvent &key)
{
    auto *button = qobject_cast<QAbstractButton *>(QApplication::focusWidget());
    if (!button || button->isCheckable() || (key.key() != Qt::Key_Return && key.key() != Qt::Key_Enter) || key.isAutoRepeat())
        return false;
    button->click();
    return true;
}

void setEmphasis(QObject &action, Emphasis emphasis)
{
    action.setProperty(emphasisProperty, static_cast<int>(emphasis));
    if (auto *button = qobject_cast<QWidget *>(&action))
        button->update();
}

Emphasis emphasisOf(const QWidget *widget)
{
    QVariant value = widget ? widget->property(emphasisProperty) : QVariant();
    if (const auto *button = qobject_cast<const QToolButton *>(widget); !value.isValid() && button && button->defaultAction())
        value = button->defaultAction()->property(emphasisProperty);
    return static_cast<Emphasis>(value.toInt());
}

QHBoxLayout *buttonRow(QAbstractButton *confirm, QAbstractButton *cancel)
{
    if (emphasisOf(confirm) == Emphasis::Normal)
        primary(confirm);
    auto *row = new QHBoxLayout;
    row->setSpacing(8);
    row->addStretch(1);
    if (cancel)
        row->addWidget(cancel);
    row->addWidget(confirm);
    return row;
}

} // namespace mdash::console
