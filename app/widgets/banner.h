#pragma once

#include "base/error.h"
#include "models/keyedmodel.h"

#include <QDeadlineTimer>
#include <QFrame>

class QLabel;
class QLineEdit;
class QPushButton;

namespace mdash::console {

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
    /// Asks for confirmation, with the buttons Cancel and @p actionText. Cancel and Esc clear the banner. A new question moves the focus to
    /// Cancel, so that Enter is harmless. If @p impact has several lines, they are shown as a list.
    void confirm(const QString &prompt, const QString &impact, const QString &actionText);
    /// Like confirm(), for a destructive action. In a production window, the user must first type @p name.
    void confirmDestructive(const QString &prompt, const QString &impact, const QString &actionText, const QString &name);
    void clear();
    [[nodiscard]] bool hasMessage() const { return m_hasMessage; }
    [[nodiscard]] State state() const { return m_state; }

    /// What a banner is about that stays by itself, unlike a question or the result in a form.
    enum class Subject { Page, Window, LastAction, OpenTask };
    /// A window shows only the most important of these banners, with a button for the others.
    void shareLine(Subject subject);

Q_SIGNALS:
    void actionTriggered();
    void cancelled();

protected:
    void keyPressEvent(QKeyEvent *event) override;
    bool eventFilter(QObject *watched, QEvent *event) override;
    void paintEvent(QPaintEvent *event) override;

private:
    friend class BannerLine;
    void setHasMessage(bool hasMessage);
    void present(State state, const QString &word, const QString &message, const QString &actionText, const Error *error);
    void addDetailsButton(const Error *error);
    void requireName(const QString &name);

    State m_state = State::None;
    QLabel *m_text;
    QLineEdit *m_typed = nullptr; // created on first use
    QString m_prompt;
    QString m_name; // the name that the user must type; empty if none is required
    QPushButton *m_cancel;
    QPushButton *m_actionButton;
    QPushButton *m_copy = nullptr; // created on first use
    QString m_details;
    bool m_hasMessage = false;
    QDeadlineTimer m_newUntil; // until then, a result comes before warnings
    std::optional<Subject> m_subject;
    QPushButton *m_others = nullptr; // created with m_subject
};

} // namespace mdash::console
