#pragma once

#include "models/jobs.h"

#include <QDockWidget>

class QVBoxLayout;

namespace mdash::console {

class RowsView;

/// What was ordered and what came of it; comes up when that changes. What still runs can be cancelled, if it has a place to stop at;
/// what failed can be retried, if that is safe.
class JobsDock final : public QDockWidget
{
    Q_OBJECT

public:
    JobsDock(Jobs &jobs, QWidget *parent);

private:
    using Chosen = std::vector<Jobs::Job>;
    using Fits = bool (*)(const Jobs::Job &);

    [[nodiscard]] Chosen chosen(Fits fits) const;
    void offer(const QString &iconName, const QString &text, Fits fits, std::function<void(const Chosen &)> act);

    Jobs &m_jobs;
    RowsView *m_view;
    QVBoxLayout *m_buttons;
};

} // namespace mdash::console
