#pragma once

#include <QFrame>
#include <QMap>

#include <functional>

class QCheckBox;
class QComboBox;
class QFormLayout;
class QLabel;
class QLineEdit;
class QPushButton;

namespace mdash::console {

class Banner;

/// Asks for some values in its place on the page. What was typed stays until it is finished or cancelled.
class AccessForm final : public QFrame
{
    Q_OBJECT

public:
    /// @p act is the word on its button.
    AccessForm(const QString &act, QWidget *parent);

    QLineEdit *addText(const QString &label);
    QLineEdit *addPassword(const QString &label);
    QComboBox *addChoice(const QString &label);
    QComboBox *addRole();
    QCheckBox *addTick(const QString &label);

    /// True if it starts empty; false if it still holds what was typed under the same @p title.
    bool open(const QString &title, std::function<void()> submit);
    /// Nothing can be submitted until refuse() or finish().
    void wait();
    void refuse(const QString &reason);
    void finish();
    [[nodiscard]] QPushButton *actButton() const { return m_act; }
    [[nodiscard]] QPushButton *cancelButton() const { return m_cancel; }

Q_SIGNALS:
    void opened();
    /// It has gone, and had the keyboard.
    void left();

protected:
    void keyPressEvent(QKeyEvent *event) override;

private:
    void addField(const QString &label, QWidget *field);
    void empty();
    void setWaiting(bool isWaiting);

    QLabel *m_title;
    Banner *m_problem;
    QFormLayout *m_fields;
    QPushButton *m_cancel, *m_act;
    QWidget *m_lastField = nullptr;
    std::function<void()> m_submit;
    bool m_isWaiting = false;
};

} // namespace mdash::console
