#pragma once

#include "models/jobs.h"

#include <QDockWidget>

namespace mdash::console {

/// What was ordered and what came of it; comes up when that changes. What still runs can be cancelled, if it has a place to stop at.
class JobsDock final : public QDockWidget
{
    Q_OBJECT

public:
    JobsDock(Jobs &jobs, QWidget *parent);
};

} // namespace mdash::console
