#pragma once

#include "models/jobs.h"

#include <QDockWidget>

namespace mdash::console {

class ActionBar;
class Receipt;
class RowsView;

/// Lists the user's changes and their results. A running job can be cancelled if it supports that, and a failed job can be retried if that
/// is safe.
class JobsDock final : public QDockWidget
{
    Q_OBJECT

public:
    /// While the dock is not shown, @p receipt reports a failed job, unless its page does.
    JobsDock(Jobs &jobs, Receipt &receipt, QWidget *parent);

Q_SIGNALS:
    /// A job has started, progressed or ended.
    void reported(const QString &text);

private:
    using Chosen = std::vector<Jobs::Job>;
    using Fits = bool (*)(const Jobs::Job &);

    void report();
    void showFailure(const Jobs::Job &job);
    [[nodiscard]] QWidget *createReason();
    [[nodiscard]] Chosen chosen(Fits fits) const;
    void addJobAction(const QString &iconName, const QString &text, Fits fits, std::function<void(const Chosen &)> action);

    Jobs &m_jobs;
    Receipt &m_receipt;
    QString m_failedTitle; // of the job in m_receipt
    int m_failures = 0; // since m_receipt appeared
    RowsView *m_view;
    ActionBar *m_buttons;
    QHash<Jobs::Number, QString> m_results; // as last reported
};

} // namespace mdash::console
