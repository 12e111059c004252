#pragma once

#include "client/writeguard.h"
#include "models/jobs.h"

#include <QWidget>

class QLineEdit;

namespace mdash::console {

class Banner;

/// Bar above the page that asks for the reason to change a production cluster, and shows until when write access is enabled. Hidden
/// otherwise.
class WriteBar final : public QWidget
{
    Q_OBJECT

public:
    WriteBar(WriteGuard &guard, const Jobs &jobs, QString cluster, QWidget *parent = nullptr);

protected:
    void keyPressEvent(QKeyEvent *event) override;

private:
    void follow();
    [[nodiscard]] QString prompt() const;

    WriteGuard &m_guard;
    const Jobs &m_jobs;
    QString m_cluster;
    Banner *m_banner, *m_enabled;
    QWidget *m_prompt;
    QLineEdit *m_reason;
};

} // namespace mdash::console
