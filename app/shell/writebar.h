#pragma once

#include "client/writeguard.h"
#include "models/jobs.h"

#include <QWidget>

class QDialog;
class QLineEdit;

namespace mdash::console {

class Banner;

/// Asks in a dialog for the reason to change a production cluster, and then shows until when write access is enabled.
class WriteBar final : public QWidget
{
    Q_OBJECT

public:
    WriteBar(WriteGuard &guard, const Jobs &jobs, QString cluster, QWidget *parent = nullptr);

private:
    void follow();
    [[nodiscard]] QString prompt() const;

    WriteGuard &m_guard;
    const Jobs &m_jobs;
    QString m_cluster;
    Banner *m_enabled;
    QDialog *m_prompt;
    Banner *m_banner;
    QLineEdit *m_reason;
};

} // namespace mdash::console
