#pragma once

#include "api/licence.h"
#include "base/error.h"

#include <QWidget>

class QLabel;

namespace mdash::console {

class Chart;

/// A chart of the active users in the last 90 days, or the reason why it is unavailable.
class LicenceUsageView final : public QWidget
{
    Q_OBJECT

public:
    explicit LicenceUsageView(QWidget *parent = nullptr);

    void showUsage(const Result<LicenceUsage> &usage);

private:
    QLabel *m_message;
    Chart *m_chart;
};

} // namespace mdash::console
