#include "pages/alerting/policies/policyrows.h"

#include "base/duration.h"
#include "base/json.h"
#include "models/alertingrows.h"
#include "pages/alerting/common/alertingtexts.h"
#include "pages/alerting/common/instancelabels.h"
#include "pages/alerting/routing/routingparts.h"

#include <QCoreApplication>

using namespace Qt::Literals::StringLiterals;

namespace mdash::console {
namespace {

struct PolicyTexts
{
    Q_DECLARE_TR_FUNCTIONS(Policies)
};

QString muteTimingsText(const QStringList &mute, const QStringList &active)
{
    QStringList parts;
    if (!mute.isEmpty())
        parts.append(PolicyTexts::tr("muted: %1").arg(mute.join(u", "_s)));
    if (!active.isEmpty())
        parts.append(PolicyTexts::tr("active: %1").arg(active.join(u", "_s)));
    return parts.join(u"; "_s);
}

QStringList muteTimingNames(const std::vector<std::string> &names)
{
    QStringList all;
    std::ranges::transform(names, std::back_inserter(all), &QString::fromStdString);
    return all;
}

Cell settingCell(const QString &own, const QString &inherited)
{
    if (!own.isEmpty() || inherited.isEmpty())
        return {own, {}, State::None, own};
    return {u"(%1)"_s.arg(inherited), {}, State::None, PolicyTexts::tr("Inherited: %1").arg(inherited)};
}

Row policyRow(const ListedPolicy &policy, const InheritedSettings &above, const std::vector<qint64> &path, const RoutePreview &taken)
{
    const QString what = policyTitle(policy.matchers, path.empty());
    const InheritedSettings effective = above.below(policy);
    const bool isTaken = std::ranges::any_of(taken.routes, [&path](const PreviewedRoute &route) { return route.path == path; });
    const qint64 position = path.empty() ? 0 : path.back();
    Row row{policyKeyOf(path),
            {isTaken ? Cell{PolicyTexts::tr("%1 (matches)").arg(what), position, State::Ok, what} : Cell{what, position, State::None, what},
             settingCell(policy.receiver, above.receiver),
             settingCell(policy.groupBy.join(u", "_s), above.groupBy),
             settingCell(policy.groupWait, above.groupWait),
             settingCell(policy.groupInterval, above.groupInterval),
             settingCell(policy.repeatInterval, above.repeatInterval),
             {muteTimingsText(policy.muteTimings, policy.activeTimings), {}},
             {policy.continues ? PolicyTexts::tr("Yes") : QString(), {}}},
            {},
            effective.receiver};
    for (const ListedPolicy &child : policy.routes) {
        std::vector<qint64> below = path;
        below.push_back(std::ssize(row.children));
        row.children.push_back(policyRow(child, effective, below, taken));
    }
    return row;
}

/// Formats an interval as `22:00–24:00 saturday, sunday Europe/Berlin`. Values appear as they are defined, untranslated.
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

InheritedSettings InheritedSettings::below(const ListedPolicy &policy) const
{
    const auto either = [](const QString &own, const QString &inherited) { return own.isEmpty() ? inherited : own; };
    return {either(policy.receiver, receiver), either(policy.groupBy.join(u", "_s), groupBy), either(policy.groupWait, groupWait),
            either(policy.groupInterval, groupInterval), either(policy.repeatInterval, repeatInterval)};
}

QString policyKeyOf(const std::vector<qint64> &path)
{
    QString key = u"/"_s;
    for (const qint64 position : path)
        key += QString::number(position) + u'/';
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
    return {{u"matchers"_s, PolicyTexts::tr("Matchers")},
            {u"receiver"_s, PolicyTexts::tr("Contact point")},
            {.id = u"group"_s, .title = PolicyTexts::tr("Group by"), .isOptional = true},
            {.id = u"wait"_s, .title = PolicyTexts::tr("Wait"), .isNumber = true, .isOptional = true},
            {.id = u"interval"_s, .title = PolicyTexts::tr("Interval"), .isNumber = true, .isOptional = true},
            {.id = u"repeat"_s, .title = PolicyTexts::tr("Repeat"), .isNumber = true, .isOptional = true},
            {.id = u"timings"_s, .title = PolicyTexts::tr("Mute timings"), .isOptional = true},
            {.id = u"continues"_s, .title = PolicyTexts::tr("Continue"), .isOptional = true}};
}

std::vector<Row> policyRows(const ListedPolicy &root, const RoutePreview &taken)
{
    return {policyRow(root, {}, {}, taken)};
}

std::vector<Column> matchedRouteColumns()
{
    std::vector<Column> columns = policyColumns();
    return {columns.begin() + 1, columns.end() - 1};
}

std::vector<Row> matchedRouteRows(const RoutePreview &taken)
{
    const auto span = [](qint64 ms) { return Cell{QString::fromStdString(formatDuration(Millis(ms))), ms}; };
    std::vector<Row> rows;
    for (const PreviewedRoute &route : taken.routes) {
        const auto position = static_cast<int>(rows.size());
        rows.push_back({QString::number(position),
                        {{route.receiver, position},
                         labelsCell(route.groupLabels),
                         span(route.groupWait),
                         span(route.groupInterval),
                         span(route.repeatInterval),
                         {muteTimingsText(muteTimingNames(route.muteTimings), muteTimingNames(route.activeTimings)), {}}}});
    }
    return rows;
}

std::vector<Column> muteTimingColumns()
{
    return {{u"name"_s, PolicyTexts::tr("Name")}, {u"when"_s, PolicyTexts::tr("When")}, {u"origin"_s, PolicyTexts::tr("Provisioned")}};
}

std::vector<Row> muteTimingRows(const std::vector<ListedMuteTiming> &muteTimings)
{
    std::vector<Row> rows;
    for (const ListedMuteTiming &muteTiming : muteTimings) {
        const auto document = JsonDocument::parse(muteTiming.intervals.text);
        QStringList intervals;
        for (const JsonValue &each : document ? document->root().elements() : std::vector<JsonValue>())
            intervals.append(intervalText(each));
        const QString when = intervals.isEmpty() ? PolicyTexts::tr("never") : intervals.join(u"; "_s);
        rows.push_back(
            {muteTiming.name, {{muteTiming.name, {}}, {when, {}, State::None, when}, {alertingOriginText(muteTiming.provenance), {}}}});
    }
    return rows;
}

} // namespace mdash::console
