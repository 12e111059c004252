#pragma once

#include <QObject>

#include <functional>

class QLabel;
class QPushButton;
class QWidget;

namespace mdash::console {

/// Keeps the submit button of a form disabled while the input is invalid, and shows the reason. Until the user has changed a field, that
/// is a hint and not an error. The button owns it.
class FormCheck final : public QObject
{
public:
    /// @p problem returns why the input is invalid, or an empty string.
    FormCheck(QPushButton &submit, std::function<QString()> problem);

    /// Shows the reason. Add it to the form's layout.
    [[nodiscard]] QLabel *hint() const { return m_hint; }
    /// Runs the check whenever one of the current fields in @p form changes.
    void watch(const QWidget &form);
    /// Returns whether the input is valid.
    bool run();

protected:
    bool eventFilter(QObject *watched, QEvent *event) override;

private:
    QPushButton &m_submit;
    std::function<QString()> m_problem;
    QLabel *m_hint;
};

/// Why @p text in the field @p label is not a duration. Empty if it is one, or if @p text is empty.
[[nodiscard]] QString durationProblem(const QString &label, const QString &text);

} // namespace mdash::console
