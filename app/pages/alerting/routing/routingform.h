#pragma once

#include "pages/alerting/routing/routingparts.h"

#include <QWidget>

#include <functional>

class QFormLayout;
class QLineEdit;
class QPlainTextEdit;

namespace mdash::console {

/// The fields of one draft. The form is stateless: each field emits an edit to apply to the draft. Values without a field are left
/// unchanged.
class RoutingForm final : public QWidget
{
    Q_OBJECT

public:
    using Edit = std::function<void(JsonTree &draft)>;
    template<class Input>
    using Store = std::function<void(JsonTree &draft, const Input &)>;
    using Check = std::function<QString(const JsonTree &draft)>;
    using Choices = QList<std::pair<QString, QString>>; // value, text

    explicit RoutingForm(QWidget *parent = nullptr);

    void addHeading(const QString &text);
    void addHint(const QString &text);
    /// Adds @p field below @p label, which is also its accessible name. Without a label, the field spans the full width.
    void addField(const QString &label, QWidget *field);
    QLineEdit *addLine(const QString &label, const QString &text, const QString &placeholder, const Store<QString> &store);
    QPlainTextEdit *addLines(const QString &label, const QString &text, const QString &placeholder, const Store<QString> &store,
                             int lines = 3);
    /// Adds the field for the draft's `name`.
    void addName(const JsonTree &draft);
    /// Adds a field for a comma-separated list.
    void addWords(const QString &label, const QStringList &words, const QString &placeholder, const Store<QStringList> &store);
    void addSwitch(const QString &label, bool isOn, const Store<bool> &store);
    /// If @p chosen is not in @p choices, it is added as an extra item. Set @p reshapes if other fields depend on the choice.
    void addChoice(const QString &label, const Choices &choices, const QString &chosen, const Store<QString> &store, bool reshapes = false);
    void addCheckBoxes(const QString &label, const QStringList &all, const QStringList &ticked, const Store<QStringList> &store);
    /// Adds a button whose @p edit adds or removes fields.
    void addButton(const QString &iconName, const QString &text, const Edit &edit);
    /// @p check returns why a draft is invalid, or an empty string.
    void addCheck(Check check) { m_checks.push_back(std::move(check)); }
    /// The first reason why @p draft cannot be saved, or an empty string.
    [[nodiscard]] QString problem(const JsonTree &draft) const;

Q_SIGNALS:
    /// Consecutive edits with the same @p typedIn are merged into one undo step.
    void edited(const mdash::console::RoutingForm::Edit &edit, const QWidget *typedIn);
    /// The form must be rebuilt after applying @p edit.
    void reshaped(const mdash::console::RoutingForm::Edit &edit);

private:
    QFormLayout *m_layout;
    std::vector<Check> m_checks;
};

/// Returns an empty value labelled @p none, followed by each name as both value and label.
[[nodiscard]] RoutingForm::Choices choicesAfter(const QString &none, const QStringList &names);

} // namespace mdash::console
