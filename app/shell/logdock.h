#pragma once

#include "models/clientlog.h"

#include <QDockWidget>

namespace mdash::console {

/// Shows the client log, newest first. Builds no rows while hidden.
class LogDock final : public QDockWidget
{
    Q_OBJECT

public:
    /// @p bundle is shown as a button.
    LogDock(const ClientLog &log, QAction &bundle, QWidget *parent);

protected:
    void showEvent(QShowEvent *event) override;

private:
    void list();

    const ClientLog &m_log;
    KeyedModel m_rows;
    QTimer m_due; // coalesces updates, such as from a large batch
};

} // namespace mdash::console
