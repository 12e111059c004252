#include "pages/alerting/policies/mutetimingform.h"

#include <QCoreApplication>
#include <QRegularExpression>

using namespace Qt::Literals::StringLiterals;

namespace mdash::console {
namespace {

struct MuteTimingTexts
{
    Q_DECLARE_TR_FUNCTIONS(MuteTimingForm)
};

JsonTree &periodAt(JsonTree &draft, std::size_t position)
{
    return draft.at("time_intervals").writableElements().at(position);
}

/// Parses a range such as `8:00-17:30`. Invalid times are sent unchanged, so that the server reports the expected format.
JsonTree timeOfDayRange(const QString &text)
{
    static const QRegularExpression dash(u"[-–]"_s), shortHour(u"\\A(?=\\d:)"_s);
    const auto end = [](const QString &time) { return time.trimmed().replace(shortHour, u"0"_s).toStdString(); };
    return JsonTree::object({{"start_time", end(text.section(dash, 0, 0))}, {"end_time", end(text.section(dash, 1))}});
}

void addTimesOfDay(RoutingForm &form, const JsonTree &period, std::size_t position)
{
    QStringList times;
    for (const JsonTree &each : period["times"].elements())
        times.append(routingText(each["start_time"]) + u'-' + routingText(each["end_time"]));
    form.addWords(MuteTimingTexts::tr("Times of day"), times,
                  MuteTimingTexts::tr("Any. For example: %1").arg(u"00:00-06:00, 22:00-24:00"_s),
                  [position](JsonTree &draft, const QStringList &typed) {
                      JsonTree ranges = JsonTree::array();
                      std::ranges::transform(typed, std::back_inserter(ranges.writableElements()), timeOfDayRange);
                      setOrSkip(periodAt(draft, position), "times", ranges);
                  });
}

void addPeriod(RoutingForm &form, const JsonTree &period, std::size_t position)
{
    form.addHeading(MuteTimingTexts::tr("Time interval %1").arg(position + 1));
    addTimesOfDay(form, period, position);
    const std::tuple<const char *, QString, QString> ranges[] = {
        {"weekdays", MuteTimingTexts::tr("Days of the week"), u"monday:friday, sunday"_s},
        {"days_of_month", MuteTimingTexts::tr("Days of the month"), u"1:5, -1"_s},
        {"months", MuteTimingTexts::tr("Months"), u"1:3, december"_s},
        {"years", MuteTimingTexts::tr("Years"), u"2030:2032"_s}};
    for (const auto &[key, label, sample] : ranges) {
        form.addWords(label, routingTexts(period[key]), MuteTimingTexts::tr("Any. For example: %1").arg(sample),
                      [position, name = key](JsonTree &draft, const QStringList &typed) {
                          setOrSkip(periodAt(draft, position), name, routingArray(typed));
                      });
    }
    form.addLine(MuteTimingTexts::tr("Time zone"), routingText(period["location"]),
                 MuteTimingTexts::tr("UTC. For example: %1").arg(u"Europe/Berlin"_s), [position](JsonTree &draft, const QString &zone) {
                     setOrSkip(periodAt(draft, position), "location", zone.trimmed().toStdString());
                 });
    form.addButton(u"x"_s, MuteTimingTexts::tr("Remove time interval %1").arg(position + 1), [position](JsonTree &draft) {
        JsonTree::Array &all = draft.at("time_intervals").writableElements();
        all.erase(all.begin() + static_cast<std::ptrdiff_t>(position));
    });
}

} // namespace

JsonTree blankMuteTiming()
{
    return JsonTree::object({{"name", ""}, {"time_intervals", JsonTree::array({JsonTree::object()})}});
}

void fillMuteTiming(RoutingForm &form, const JsonTree &draft)
{
    form.addName(draft);
    form.addHint(MuteTimingTexts::tr(
        "A mute timing applies during each of its time intervals. An interval applies when all its fields match. An empty interval always applies."));
    for (std::size_t position = 0; const JsonTree &period : draft["time_intervals"].elements())
        addPeriod(form, period, position++);
    form.addButton(u"plus"_s, MuteTimingTexts::tr("Add time interval"),
                   [](JsonTree &muteTiming) { muteTiming.at("time_intervals").append(JsonTree::object()); });
}

} // namespace mdash::console
