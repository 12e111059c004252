#include "pages/alerting/policies/policyrows.h"

#include "base/duration.h"
#include "base/json.h"
#include "models/alertingrows.h"
#include "pages/alerting/common/alertingtexts.h"
#include "pages/alerting/routing/routingparts.h"

#include <QCoreApplication>

using namespace Qt::Literals::StringLiterals;

namespace mdash::console {
namespace {

struct PolicyTexts
{
    Q_DECLARE_TR_FUNCTIONS(Policies)
};

QString timingsText(const QStringList &mute, const QStringList &active)
{
    QStringList parts;
    if (!mute.isEmpty())
        parts.append(PolicyTexts::tr("muted: %1").arg(mute.join(u", "_s)));
    if (!active.isEmpty())
        parts.append(PolicyTexts::tr("only: %1").arg(active.join(u", "_s)));
    return parts.join(u"; "_s);
}

QStringList timingNames(const std::vector<std::string> &names)
{
    QStringList all;
    std::ranges::transform(names, std::back_inserter(all), &QString::fromStdString);
    return all;
}

Row policyRow(const ListedPolicy &policy, const QString &receiverAbove, const std::vector<qint64> &path, const RoutePreview &taken)
{
    const QString what = policyTitle(policy.matchers, path.empty());
    const QString receiver = policy.receiver.isEmpty() ? receiverAbove : policy.receiver;
    const bool isTaken = std::ranges::any_of(taken.routes, [&path](const PreviewedRoute &route) { return route.path == path; });
    const qint64 place = path.empty() ? 0 : path.back();
    Row row{policyKeyOf(path),
            {{what, place, State::None, what},
             isTaken ? Cell{PolicyTexts::tr("Takes it"), {}, State::Ok} : Cell{},
             {receiver, {}},
             {policy.groupBy.join(u", "_s), {}},
             {policy.groupWait, {}},
             {policy.groupInterval, {}},
             {policy.repeatInterval, {}},
             {timingsText(policy.muteTimings, policy.activeTimings), {}},
             {policy.continues ? PolicyTexts::tr("Yes") : QString(), {}}},
            {},
            receiver};
    for (const ListedPolicy &child : policy.routes) {
        std::vector<qint64> below = path;
        below.push_back(std::ssize(row.children));
        row.children.push_back(policyRow(child, receiver, below, taken));
    }
    return row;
}

/// `22:00–24:00 saturday, sunday Europe/Berlin`, with the words of the definition.
QString intervalText(const JsonValue &interval)
{
    QStringList parts;
    for (const JsonMember &member : interval.members()) {
        QStringList values;
        for (const JsonValue &each : member.value.elements())
            values.append(each.isObject() ? each["start_time"].text() + u'–' + each["end_time"].text() : each.text());
        const QString text = member.value.text(values.join(u", "_s));
        parts.append(text.isEmpty()                  ? text
                     : member.key == "days_of_month" ? PolicyTexts::tr("days %1").arg(text)
                     : member.key == "months"        ? PolicyTexts::tr("months %1").arg(text)
                                                     : text);
    }
    parts.removeAll(QString());
    return parts.isEmpty() ? PolicyTexts::tr("always") : parts.join(u" · "_s);
}

} // namespace

QString policyKeyOf(const std::vector<qint64> &path)
{
    QString key = u"/"_s;
    for (const qint64 place : path)
        key += QString::number(place) + u'/';
    return key;
}

std::vector<qint64> policyPathOf(const QString &key)
{
    std::vector<qint64> path;
    for (const QString &place : key.split(u'/', Qt::SkipEmptyParts))
        path.push_back(place.toLongLong());
    return path;
}

std::vector<Column> policyColumns()
{
    return {{u"matchers"_s, PolicyTexts::tr("Matchers")},      {u"taken"_s, PolicyTexts::tr("This alert")},
            {u"receiver"_s, PolicyTexts::tr("Contact point")}, {u"group"_s, PolicyTexts::tr("Group by")},
            {u"wait"_s, PolicyTexts::tr("Wait"), true},        {u"interval"_s, PolicyTexts::tr("Interval"), true},
            {u"repeat"_s, PolicyTexts::tr("Repeat"), true},    {u"timings"_s, PolicyTexts::tr("Timings")},
            {u"continues"_s, PolicyTexts::tr("Continues")}};
}

std::vector<Row> policyRows(const ListedPolicy &root, const RoutePreview &taken)
{
    return {policyRow(root, {}, {}, taken)};
}

std::vector<Column> takenRouteColumns()
{
    return {{u"receiver"_s, PolicyTexts::tr("Contact point")}, {u"group"_s, PolicyTexts::tr("Group")},
            {u"wait"_s, PolicyTexts::tr("Wait"), true},        {u"interval"_s, PolicyTexts::tr("Interval"), true},
            {u"repeat"_s, PolicyTexts::tr("Repeat"), true},    {u"timings"_s, PolicyTexts::tr("Timings")}};
}

std::vector<Row> takenRouteRows(const RoutePreview &taken)
{
    const auto span = [](qint64 ms) { return Cell{QString::fromStdString(formatDuration(Millis(ms))), ms}; };
    std::vector<Row> rows;
    for (const PreviewedRoute &route : taken.routes) {
        const auto place = static_cast<int>(rows.size());
        rows.push_back({QString::number(place),
                        {{route.receiver, place},
                         {alertLabelsText(route.groupLabels), {}},
                         span(route.groupWait),
                         span(route.groupInterval),
                         span(route.repeatInterval),
                         {timingsText(timingNames(route.muteTimings), timingNames(route.activeTimings)), {}}}});
    }
    return rows;
}

std::vector<Column> muteTimingColumns()
{
    return {{u"name"_s, PolicyTexts::tr("Name")}, {u"when"_s, PolicyTexts::tr("When")}, {u"origin"_s, PolicyTexts::tr("Origin")}};
}

std::vector<Row> muteTimingRows(const std::vector<ListedTiming> &timings)
{
    std::vector<Row> rows;
    for (const ListedTiming &timing : timings) {
        const auto document = JsonDocument::parse(timing.intervals.text);
        QStringList intervals;
        for (const JsonValue &each : document ? document->root().elements() : std::vector<JsonValue>())
            intervals.append(intervalText(each));
        const QString when = intervals.isEmpty() ? PolicyTexts::tr("never") : intervals.join(u"; "_s);
        rows.push_back({timing.name, {{timing.name, {}}, {when, {}, State::None, when}, {alertingOriginText(timing.provenance), {}}}});
    }
    return rows;
}

} // namespace mdash::console
