#pragma once

class QAbstractButton;
class QHBoxLayout;
class QObject;
class QWidget;

class QKeyEvent;

namespace mdash::console {

enum class Emphasis { Normal, Primary, Destructive };

/// @p action is a QAction or a button.
void setEmphasis(QObject &action, Emphasis emphasis);
/// The emphasis of a button, or else of its default action. @p widget may be null.
[[nodiscard]] Emphasis emphasisOf(const QWidget *widget);

/// Marks the main action of a page or form.
template<class Action>
Action *primary(Action *action)
{
    setEmphasis(*action, Emphasis::Primary);
    return action;
}

/// Marks an action that deletes or ends something.
template<class Action>
Action *destructive(Action *action)
{
    setEmphasis(*action, Emphasis::Destructive);
    return action;
}

/// Creates the standard button row of a form: Cancel, then @p confirm, aligned right. @p confirm becomes primary unless it is destructive.
/// Add other buttons on the left with insertWidget(0, …).
[[nodiscard]] QHBoxLayout *buttonRow(QAbstractButton *confirm, QAbstractButton *cancel);

/// Makes Ctrl+S in @p form, and Enter in one of its text fields, click @p submit.
void submitByKeys(QWidget &form, QAbstractButton &submit);

/// If @p key is Enter and a button has the focus, clicks it and returns true. Outside dialogs, Qt does that only for Space.
bool clickFocusedButton(const QKeyEvent &key);

} // namespace mdash::console
