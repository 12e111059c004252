#pragma once

#include "widgets/card.h"

class QFormLayout;
class QPushButton;

namespace mdash::console {

class Banner;
class FormCheck;

/// A form beside a list, with a title, scrollable fields, an error banner, Cancel and one primary button. Hidden until it is opened.
class SideForm : public Card
{
    Q_OBJECT

protected:
    SideForm(const QString &title, const QString &submit, QWidget *parent);

    /// @p label is also the accessible name of @p field. If it is empty, the field spans the full width.
    void addField(const QString &label, QWidget *field);
    void showField(QWidget *field, bool isShown);
    /// Call after the last field.
    void addButtons();
    [[nodiscard]] QPushButton *submitButton() const { return m_submit; }
    /// Shows the form and clears any previous error.
    void present();
    /// Hides the form, unless the user wants to keep an edit. Returns whether it is hidden.
    bool leave();
    void reject(const QString &message, QWidget *field);
    /// Why the input cannot be submitted, or an empty string.
    [[nodiscard]] virtual QString problem() const = 0;
    /// Called only if there is no problem().
    virtual void submit() = 0;

private:
    QFormLayout *m_fields;
    QString m_title, m_submitText;
    Banner *m_problem;
    QPushButton *m_submit = nullptr;
    FormCheck *m_check = nullptr;
    bool m_isEdited = false; // by the user, since the form was shown
};

/// Returns a widget that shows the open @p forms, or @p detail if none is open.
[[nodiscard]] QWidget *detailOrForms(QWidget *detail, const QList<QWidget *> &forms);

} // namespace mdash::console
