#include "pages/reports/reportschedulefields.h"

#include "pages/reports/reportrows.h"
#include "widgets/formlabels.h"

#include <QCheckBox>
#include <QComboBox>
#include <QDateTimeEdit>
#include <QFormLayout>
#include <QSpinBox>
#include <QTimeZone>

using namespace Qt::Literals::StringLiterals;

namespace mdash::console {
namespace {

constexpr qsizetype localTimeLength = 16; // 2027-01-31T08:00

/// Uses UTC, so that local daylight saving time cannot alter the entered time.
QDateTimeEdit *localTimeEdit(QWidget *parent)
{
    auto *edit = new QDateTimeEdit(parent);
    edit->setTimeSpec(Qt::UTC);
    edit->setDisplayFormat(u"yyyy-MM-dd HH:mm"_s);
    edit->setCalendarPopup(true);
    return edit;
}

QDateTime localTimeIn(const QString &date)
{
    return QDateTime::fromString(date.left(localTimeLength) + u'Z', Qt::ISODate);
}

QString localTimeOf(const QDateTimeEdit &edit)
{
    return edit.dateTime().toString(Qt::ISODate).left(localTimeLength);
}

} // namespace

ReportScheduleFields::ReportScheduleFields(QWidget *parent)
    : QWidget(parent), m_form(new QFormLayout(this)), m_frequency(new QComboBox(this)), m_unit(new QComboBox(this)),
      m_zone(searchableChoice(this)), m_amount(new QSpinBox(this)), m_start(localTimeEdit(this)), m_end(localTimeEdit(this)),
      m_ends(new QCheckBox(tr("End"), this)), m_workdays(new QCheckBox(tr("Monday to Friday only"), this))
{
    for (const auto &[name, title] : reportFrequencies())
        m_frequency->addItem(title, name);
    m_unit->addItem(tr("Hours"), u"hours"_s);
    m_unit->addItem(tr("Days"), u"days"_s);
    m_unit->addItem(tr("Weeks"), u"weeks"_s);
    m_unit->addItem(tr("Months"), u"months"_s);
    QStringList zones;
    for (const QByteArray &zone : QTimeZone::availableTimeZoneIds())
        zones.append(QString::fromUtf8(zone));
    m_zone->addItems(zones);
    m_amount->setRange(1, 1'000);
    m_start->setToolTip(tr("Sets the time of day, the weekday and the day of the month."));
    m_end->setAccessibleName(m_ends->text());
    m_form->setContentsMargins({});
    m_form->addRow(tr("Frequency"), m_frequency);
    m_form->addRow(tr("Interval"), m_amount);
    m_form->addRow(tr("Unit"), m_unit);
    m_form->addRow(tr("Time zone"), m_zone);
    m_form->addRow(tr("Start"), m_start);
    m_form->addRow(m_ends, m_end);
    m_form->addRow(m_workdays);
    const QWidgetList order{m_frequency, m_amount, m_unit, m_zone, m_start, m_ends, m_end, m_workdays};
    for (qsizetype i = 1; i < order.size(); ++i)
        setTabOrder(order[i - 1], order[i]);
    connect(m_frequency, &QComboBox::currentIndexChanged, this, &ReportScheduleFields::updateVisibleFields);
    connect(m_unit, &QComboBox::currentIndexChanged, this, &ReportScheduleFields::updateVisibleFields);
    connect(m_ends, &QCheckBox::toggled, this, &ReportScheduleFields::updateVisibleFields);
}

bool ReportScheduleFields::hasWorkdays() const
{
    const QString step = (m_frequency->currentData() == u"custom"_s ? m_unit : m_frequency)->currentData().toString();
    return QStringList{u"hourly"_s, u"daily"_s, u"hours"_s, u"days"_s}.contains(step);
}

void ReportScheduleFields::updateVisibleFields()
{
    const QString frequency = m_frequency->currentData().toString();
    m_form->setRowVisible(m_amount, frequency == "custom"_L1);
    m_form->setRowVisible(m_unit, frequency == "custom"_L1);
    m_start->setEnabled(frequency != "never"_L1);
    m_ends->setEnabled(frequency != "never"_L1 && frequency != "once"_L1);
    m_end->setEnabled(m_ends->isEnabled() && m_ends->isChecked());
    m_workdays->setEnabled(hasWorkdays());
}

void ReportScheduleFields::setSchedule(const ReportSchedule &schedule)
{
    m_frequency->setCurrentIndex(m_frequency->findData(schedule.effectiveFrequency()));
    m_unit->setCurrentIndex(std::max(0, m_unit->findData(schedule.intervalFrequency)));
    m_amount->setValue(schedule.intervalAmount);
    m_zone->setCurrentText(schedule.timeZone);
    m_start->setDateTime(localTimeIn(schedule.startDate));
    m_ends->setChecked(!schedule.endDate.isEmpty());
    m_end->setDateTime(m_ends->isChecked() ? localTimeIn(schedule.endDate) : m_start->dateTime().addYears(1));
    m_workdays->setChecked(schedule.workdaysOnly);
    updateVisibleFields();
}

ReportSchedule ReportScheduleFields::schedule() const
{
    return {.startDate = localTimeOf(*m_start),
            .endDate = m_end->isEnabledTo(this) ? localTimeOf(*m_end) : QString(),
            .frequency = m_frequency->currentData().toString(),
            .intervalFrequency = m_unit->currentData().toString(),
            .intervalAmount = m_amount->value(),
            .workdaysOnly = hasWorkdays() && m_workdays->isChecked(),
            .timeZone = m_zone->currentText().trimmed()};
}

} // namespace mdash::console

#include "moc_reportschedulefields.cpp"
