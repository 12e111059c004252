#pragma once

#include "models/audittrail.h"

#include <QTimer>
#include <QWidget>

class QComboBox;
class QLineEdit;
class QToolButton;

namespace mdash::console {

/// Filter fields of the audit log. The server applies the filter.
class AuditFilterForm final : public QWidget
{
    Q_OBJECT

public:
    explicit AuditFilterForm(QWidget *parent = nullptr);

    [[nodiscard]] AuditFilter filter() const;
    /// The actor and object of @p filter have no input field. They appear as a button that removes the filter, with @p objectName as the
    /// object's label.
    void setFilter(const AuditFilter &filter, const QString &objectName = {});

Q_SIGNALS:
    void changed();

private:
    QLineEdit *addField(const QString &name, const QString &title);
    QLineEdit *addDateField(const QString &name, const QString &title);
    QComboBox *addChoice(const QString &title, const QString &any);

    QLineEdit *m_words = nullptr, *m_from = nullptr, *m_to = nullptr;
    QComboBox *m_kind = nullptr, *m_result = nullptr;
    QToolButton *m_only;
    QString m_actor, m_object;
    QTimer m_typing;
};

} // namespace mdash::console
