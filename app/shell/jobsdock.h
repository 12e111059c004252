#pragma once

#include "models/jobs.h"

#include <QDockWidget>

namespace mdash::console {

class ActionBar;
class RowsView;

/// Lists the user's changes and their results. Opens automatically only when a job fails. A running job can be cancelled if it supports
/// that, and a failed job can be retried if that is safe.
class JobsDock final : public QDockWidget
{
    Q_OBJECT

public:
    JobsDock(Jobs &jobs, QWidget *parent);

Q_SIGNALS:
    /// A job has started, progressed or ended without failing.
    void reported(const QString &text);

private:
    using Chosen = std::vector<Jobs::Job>;
    using Fits = bool (*)(const Jobs::Job &);

    void report();
    [[nodiscard]] QWidget *createReason();
    [[nodiscard]] Chosen chosen(Fits fits) const;
    void addJobAction(const QString &iconName, const QString &text, Fits fits, std::function<void(const Chosen &)> action);

    Jobs &m_jobs;
    RowsView *m_view;
    ActionBar *m_buttons;
    QHash<Jobs::Number, QString> m_results; // as last reported
};

} // namespace mdash::console
