#pragma once

#include "base/error.h"
#include "base/secret.h"

#include <QWidget>

class QLineEdit;

namespace mdash::console {

/// Input for a database URL with a separate masked password field. A password pasted as part of the URL is moved to that field.
class TargetFields final : public QWidget
{
    Q_OBJECT

public:
    explicit TargetFields(QWidget *parent);

    [[nodiscard]] bool isEmpty() const;
    /// Returns the URL including the password. Fails with InvalidInput if there is a password but the URL has no user.
    [[nodiscard]] Result<Secret> url() const;
    void clear();

Q_SIGNALS:
    void changed();
    void entered();

private:
    void hidePassword();

    QLineEdit *m_url, *m_password;
    qsizetype m_length = 0; // URL length before the last edit
};

} // namespace mdash::console
