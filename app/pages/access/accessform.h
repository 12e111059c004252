#pragma once

#include "widgets/card.h"

#include <functional>

class QCheckBox;
class QComboBox;
class QFormLayout;
class QLineEdit;
class QPushButton;

namespace mdash::console {

class Banner;

/// An inline form on an access page. It keeps its input until it is finished or cancelled.
class AccessForm final : public Card
{
    Q_OBJECT

public:
    /// @p actionText is the label of the submit button.
    AccessForm(const QString &actionText, QWidget *parent);

    QLineEdit *addText(const QString &label);
    QLineEdit *addPassword(const QString &label);
    /// Adds an e-mail field that blocks submission if the user types an invalid address. An empty field and a value from setText() are
    /// accepted.
    QLineEdit *addEmail();
    QComboBox *addChoice(const QString &label);
    QComboBox *addRole();
    QCheckBox *addCheckBox(const QString &label);
    /// Adds a validator that runs on every text change. While @p problem returns a message, the form shows it and cannot be submitted.
    void addCheck(std::function<QString()> problem);
    /// Blocks submission and shows @p message while @p field is blank.
    void require(QLineEdit *field, const QString &message);

    /// Returns true if the form starts empty, or false if it kept the input from an earlier call with the same @p title.
    bool open(const QString &title, std::function<void()> submit);
    /// Blocks submission until reject() or finish() is called.
    void wait();
    void reject(const QString &reason);
    void finish();
    /// Returns the form's title if it has unsaved input, otherwise an empty string.
    [[nodiscard]] QString unsavedTitle() const;
    [[nodiscard]] QPushButton *actionButton() const { return m_actionButton; }
    [[nodiscard]] QPushButton *cancelButton() const { return m_cancel; }

Q_SIGNALS:
    void opened();
    void closed();
    /// Emitted when the form closes while it has the keyboard focus.
    void left();

protected:
    void keyPressEvent(QKeyEvent *event) override;

private:
    void addField(const QString &label, QWidget *field);
    void check();
    void empty();
    void setWaiting(bool isWaiting);

    QLabel *m_title, *m_hint;
    Banner *m_problem;
    QFormLayout *m_fields;
    QPushButton *m_cancel, *m_actionButton;
    QWidget *m_lastField = nullptr;
    std::function<void()> m_submit;
    std::vector<std::function<QString()>> m_checks;
    bool m_isWaiting = false;
};

} // namespace mdash::console
