#pragma once

#include "api/reports.h"

#include <QWidget>

class QCheckBox;
class QComboBox;
class QDateTimeEdit;
class QFormLayout;
class QSpinBox;

namespace mdash::console {

/// The schedule fields of the report form. Dates are local times in the selected time zone.
class ReportScheduleFields final : public QWidget
{
    Q_OBJECT

public:
    explicit ReportScheduleFields(QWidget *parent = nullptr);

    void setSchedule(const ReportSchedule &schedule);
    [[nodiscard]] ReportSchedule schedule() const;

private:
    void updateVisibleFields();
    [[nodiscard]] bool hasWorkdays() const;

    QFormLayout *m_form;
    QComboBox *m_frequency, *m_unit, *m_zone;
    QSpinBox *m_amount;
    QDateTimeEdit *m_start, *m_end;
    QCheckBox *m_ends, *m_workdays;
};

} // namespace mdash::console
