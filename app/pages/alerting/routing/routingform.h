#pragma once

#include "pages/alerting/routing/routingparts.h"

#include <QWidget>

#include <functional>

class QFormLayout;
class QLineEdit;
class QPlainTextEdit;

namespace mdash::console {

/// The fields of one draft. It keeps nothing: each field says what its input makes of the draft, and what has no field stays as it is.
class RoutingForm final : public QWidget
{
    Q_OBJECT

public:
    using Edit = std::function<void(JsonTree &draft)>;
    template<class Input>
    using Store = std::function<void(JsonTree &draft, const Input &)>;
    using Choices = QList<std::pair<QString, QString>>; // value, text

    explicit RoutingForm(QWidget *parent = nullptr);

    void addHeading(const QString &text);
    void addHint(const QString &text);
    /// Under @p label, which also names it for screen readers; without one, over the whole width.
    void addField(const QString &label, QWidget *field);
    QLineEdit *addLine(const QString &label, const QString &text, const QString &placeholder, const Store<QString> &store);
    QPlainTextEdit *addLines(const QString &label, const QString &text, const QString &placeholder, const Store<QString> &store,
                             int lines = 3);
    /// The draft's `name`.
    void addName(const JsonTree &draft);
    /// Words between commas.
    void addWords(const QString &label, const QStringList &words, const QString &placeholder, const Store<QStringList> &store);
    void addSwitch(const QString &label, bool isOn, const Store<bool> &store);
    /// A @p chosen value that is not among @p choices is offered as it is. @p reshapes: other fields follow from the choice.
    void addChoice(const QString &label, const Choices &choices, const QString &chosen, const Store<QString> &store, bool reshapes = false);
    void addTicks(const QString &label, const QStringList &all, const QStringList &ticked, const Store<QStringList> &store);
    /// A button that adds or removes fields.
    void addButton(const QString &iconName, const QString &text, const Edit &edit);

Q_SIGNALS:
    /// Edits that follow each other with the same @p typedIn are undone as one.
    void edited(const mdash::console::RoutingForm::Edit &edit, const QWidget *typedIn);
    /// The form has to be made anew afterwards.
    void reshaped(const mdash::console::RoutingForm::Edit &edit);

private:
    QFormLayout *m_layout;
};

/// Each name stands for itself, after an empty value that is called @p none.
[[nodiscard]] RoutingForm::Choices choicesAfter(const QString &none, const QStringList &names);

} // namespace mdash::console
