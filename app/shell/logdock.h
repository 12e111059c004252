#pragma once

#include "models/clientlog.h"

#include <QDockWidget>

namespace mdash::console {

/// Shows the client's log, newest first; makes no rows while it is hidden.
class LogDock final : public QDockWidget
{
    Q_OBJECT

public:
    /// @p bundle gets a button.
    LogDock(const ClientLog &log, QAction &bundle, QWidget *parent);

protected:
    void showEvent(QShowEvent *event) override;

private:
    void list();

    const ClientLog &m_log;
    KeyedModel m_rows;
    QTimer m_due; // an act of many orders is listed once
};

} // namespace mdash::console
