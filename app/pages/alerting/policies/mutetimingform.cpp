#include "pages/alerting/policies/timingform.h"

#include <QCoreApplication>
#include <QRegularExpression>

using namespace Qt::Literals::StringLiterals;

namespace mdash::console {
namespace {

struct TimingTexts
{
    Q_DECLARE_TR_FUNCTIONS(TimingForm)
};

JsonTree &periodAt(JsonTree &draft, std::size_t place)
{
    return draft.at("time_intervals").writableElements().at(place);
}

/// Of `8:00-17:30`. What is no time goes to the node as it is, which says what it expects.
JsonTree timeOfDayRange(const QString &text)
{
    static const QRegularExpression dash(u"[-–]"_s), shortHour(u"\\A(?=\\d:)"_s);
    const auto end = [](const QString &time) { return time.trimmed().replace(shortHour, u"0"_s).toStdString(); };
    return JsonTree::object({{"start_time", end(text.section(dash, 0, 0))}, {"end_time", end(text.section(dash, 1))}});
}

void addTimesOfDay(RoutingForm &form, const JsonTree &period, std::size_t place)
{
    QStringList times;
    for (const JsonTree &each : period["times"].elements())
        times.append(routingText(each["start_time"]) + u'-' + routingText(each["end_time"]));
    form.addWords(TimingTexts::tr("Times of day"), times, TimingTexts::tr("Any. For example: %1").arg(u"00:00-06:00, 22:00-24:00"_s),
                  [place](JsonTree &draft, const QStringList &typed) {
                      JsonTree ranges = JsonTree::array();
                      std::ranges::transform(typed, std::back_inserter(ranges.writableElements()), timeOfDayRange);
                      setOrLeaveOut(periodAt(draft, place), "times", ranges);
                  });
}

void addPeriod(RoutingForm &form, const JsonTree &period, std::size_t place)
{
    form.addHeading(TimingTexts::tr("Period %1").arg(place + 1));
    addTimesOfDay(form, period, place);
    const std::tuple<const char *, QString, QString> ranges[] = {
        {"weekdays", TimingTexts::tr("Days of the week"), u"monday:friday, sunday"_s},
        {"days_of_month", TimingTexts::tr("Days of the month"), u"1:5, -1"_s},
        {"months", TimingTexts::tr("Months"), u"1:3, december"_s},
        {"years", TimingTexts::tr("Years"), u"2030:2032"_s}};
    for (const auto &[key, label, sample] : ranges) {
        form.addWords(label, routingTexts(period[key]), TimingTexts::tr("Any. For example: %1").arg(sample),
                      [place, name = key](JsonTree &draft, const QStringList &typed) {
                          setOrLeaveOut(periodAt(draft, place), name, routingArray(typed));
                      });
    }
    form.addLine(
        TimingTexts::tr("Time zone"), routingText(period["location"]), TimingTexts::tr("UTC. For example: %1").arg(u"Europe/Berlin"_s),
        [place](JsonTree &draft, const QString &zone) { setOrLeaveOut(periodAt(draft, place), "location", zone.trimmed().toStdString()); });
    form.addButton(u"x"_s, TimingTexts::tr("Remove period %1").arg(place + 1), [place](JsonTree &draft) {
        JsonTree::Array &all = draft.at("time_intervals").writableElements();
        all.erase(all.begin() + static_cast<std::ptrdiff_t>(place));
    });
}

} // namespace

JsonTree blankTiming()
{
    return JsonTree::object({{"name", ""}, {"time_intervals", JsonTree::array({JsonTree::object()})}});
}

void fillTiming(RoutingForm &form, const JsonTree &draft)
{
    form.addName(draft);
    form.addHint(TimingTexts::tr(
        "A mute timing applies during each of its periods. A period applies when all its fields match. An empty period always applies."));
    for (std::size_t place = 0; const JsonTree &period : draft["time_intervals"].elements())
        addPeriod(form, period, place++);
    form.addButton(u"plus"_s, TimingTexts::tr("Add period"),
                   [](JsonTree &timing) { timing.at("time_intervals").append(JsonTree::object()); });
}

} // namespace mdash::console
