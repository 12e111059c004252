#pragma once

#include "models/audittrail.h"

#include <QWidget>

class QComboBox;
class QLineEdit;

namespace mdash::console {

/// The fields by which the nodes narrow the audit log.
class AuditFilterForm final : public QWidget
{
    Q_OBJECT

public:
    explicit AuditFilterForm(QWidget *parent = nullptr);

    [[nodiscard]] AuditFilter filter() const;
    void setFilter(const AuditFilter &filter);

Q_SIGNALS:
    void changed();

private:
    QLineEdit *addField(const QString &name, const QString &title, const QString &hint);

    QLineEdit *m_actor = nullptr, *m_kind = nullptr, *m_object = nullptr, *m_from = nullptr, *m_to = nullptr;
    QComboBox *m_result = nullptr;
};

} // namespace mdash::console
