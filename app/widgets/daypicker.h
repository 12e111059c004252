#pragma once

#include <QObject>

class QLineEdit;

namespace mdash::console {

/// Adds a calendar to a text field for a day. Alt+Down opens it. The field owns this object.
class DayPicker final : public QObject
{
    Q_OBJECT

public:
    explicit DayPicker(QLineEdit *field);

Q_SIGNALS:
    void picked();
};

} // namespace mdash::console
