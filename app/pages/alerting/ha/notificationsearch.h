#pragma once

#include "base/error.h"

#include <QTimer>
#include <QWidget>

class QLineEdit;

namespace mdash::console {

/// The words and dates by which the server searches notifications.
class NotificationSearch final : public QWidget
{
    Q_OBJECT

public:
    explicit NotificationSearch(QWidget *parent);

    /// URL parameters that each start with `&`, or why a date is invalid.
    [[nodiscard]] const Result<QString> &query() const { return m_query; }
    [[nodiscard]] bool hasWords() const { return m_hasWords; }
    /// Also clears the dates.
    void reset(const QString &words = {});

Q_SIGNALS:
    void changed();

private:
    QLineEdit *addField(const QString &name);
    void apply();

    QLineEdit *m_words = nullptr, *m_from = nullptr, *m_to = nullptr;
    QTimer m_typing;
    Result<QString> m_query = QString();
    bool m_hasWords = false;
};

} // namespace mdash::console
