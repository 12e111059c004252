#pragma once

#include "api/licence.h"
#include "base/error.h"

#include <QWidget>

class QLabel;

namespace mdash::console {

class Chart;

/// The active users of the last 90 days, or why they are not shown.
class LicenceUsageView final : public QWidget
{
    Q_OBJECT

public:
    explicit LicenceUsageView(QWidget *parent = nullptr);

    void showUsage(const Result<LicenceUsage> &usage);

private:
    QLabel *m_sentence;
    Chart *m_chart;
};

} // namespace mdash::console
