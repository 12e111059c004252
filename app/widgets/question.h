#pragma once

#include <QDialog>

class QLabel;
class QLineEdit;
class QPushButton;
class QScrollArea;

namespace mdash::console {

/// Asks for confirmation, and emits accepted() or rejected(). A new question has the focus on Cancel, so that Enter is harmless.
class Question final : public QDialog
{
    Q_OBJECT

public:
    enum class Place { Dialog, Form }; // the latter ends a form that has a choice or a plan above it

    explicit Question(QWidget *parent, Place place = Place::Dialog);

    /// If @p impact has several lines, they are shown as a list. Without an @p actionText, the question can only be cancelled.
    void ask(const QString &prompt, const QString &impact, const QString &actionText);
    /// In a production window, the user must first type @p name. Leave it empty if the action is easily reversed.
    void askDestructive(const QString &prompt, const QString &impact, const QString &actionText, const QString &name);

    /// In a form, it stays visible.
    void done(int result) override;

private:
    void present(const QString &prompt, const QString &impact, const QString &actionText, const QString &name);

    QScrollArea *m_area;
    QLabel *m_text;
    QLineEdit *m_typed;
    QPushButton *m_cancel, *m_action;
    QString m_prompt, m_name;
};

} // namespace mdash::console
