#pragma once

#include "base/error.h"
#include "models/keyedmodel.h"

#include <QFrame>

class QLabel;
class QPushButton;

namespace mdash::console {

class Question;

/// An inline message with the icon and colour of a state, and at most one action. It is also announced to screen readers.
class Banner final : public QFrame
{
    Q_OBJECT

public:
    explicit Banner(QWidget *parent = nullptr);

    /// @p word is shown first, in bold, such as "Degraded.". @p actionText is the button text. If it is empty, there is no button.
    void showMessage(State state, const QString &word, const QString &message, const QString &actionText = {});
    /// Like showMessage(), for @p error. Adds the request's node, endpoint, time and id, and a button that copies the details.
    void showError(State state, const QString &word, const Error &error, const QString &actionText = {});
    /// These replace the message by a Question in a dialog, which emits this banner's signals.
    void confirm(const QString &prompt, const QString &impact, const QString &actionText);
    void confirmDestructive(const QString &prompt, const QString &impact, const QString &actionText, const QString &name);
    void clear();
    [[nodiscard]] bool hasMessage() const { return !isHidden(); }
    [[nodiscard]] State state() const { return m_state; }

Q_SIGNALS:
    void actionTriggered();
    void cancelled();

protected:
    void keyPressEvent(QKeyEvent *event) override;
    void paintEvent(QPaintEvent *event) override;

private:
    Question &question();
    void present(State state, const QString &word, const QString &message, const QString &actionText, const Error *error);
    void addDetailsButton(const Error *error);

    State m_state = State::None;
    QLabel *m_text;
    Question *m_question = nullptr; // created on first use
    QPushButton *m_actionButton;
    QPushButton *m_copy = nullptr; // created on first use
    QString m_details;
};

} // namespace mdash::console
