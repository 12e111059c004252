#include "features/alerting/received/postedalerts.h"

#include "base/epochtime.h"
#include "features/alerting/rules/alertrulejson.h"

#include <QDateTime>

using namespace Qt::Literals::StringLiterals;

namespace mdash {
namespace {

/// Go writes the year 1 for a time that is not set.
TimePoint readPostedTime(BodyReader &body, std::string_view name)
{
    const QString text = body.text(name);
    const QDateTime time = QDateTime::fromString(text, Qt::ISODateWithMs);
    if (!text.isEmpty() && !time.isValid())
        body.refuse(name, userText("expected.futureTimestamp", u"a time such as 2030-01-31T12:00:00Z"_s));
    return time.isValid() ? std::max(TimePoint(), fromEpochMillis(time.toMSecsSinceEpoch())) : TimePoint();
}

void checkPostedSize(BodyReader &body, std::string_view name, const Labels &texts, std::size_t maxKibibytes)
{
    std::size_t size = 0;
    for (const auto &[key, value] : texts)
        size += key.size() + value.size();
    if (size > maxKibibytes << 10)
        body.note(name, userText("alerts.tooLarge", u"expected at most %1 KiB, got %2 bytes"_s, maxKibibytes, size));
}

ReceivedAlert readPostedAlert(BodyReader &body)
{
    ReceivedAlert alert{readLabels(body, "labels"), readLabels(body, "annotations"), readPostedTime(body, "startsAt"),
                        readPostedTime(body, "endsAt")};
    std::erase_if(alert.labels, [](const auto &each) { return each.second.empty() || each.first.starts_with("__"); });
    if (alert.labels.empty())
        body.refuse("labels", userText("expected.oneLabel", u"at least one label"_s));
    for (const auto &[name, value] : alert.labels) {
        if ((name + value).find('\0') != std::string::npos)
            body.refuse("labels", userText("expected.stringsWithoutNul", u"strings without NUL characters"_s));
    }
    if (alert.endsAt > TimePoint() && alert.endsAt < alert.startsAt)
        body.refuse("endsAt", userText("expected.notBeforeStartsAt", u"a time that is not before startsAt"_s));
    alert.annotations.erase("__generatorURL__");
    if (const QString link = body.text("generatorURL"); link.startsWith("http://"_L1) || link.startsWith("https://"_L1))
        alert.annotations["__generatorURL__"] = link.toStdString();
    checkPostedSize(body, "labels", alert.labels, 32);
    checkPostedSize(body, "annotations", alert.annotations, 256);
    return alert;
}

} // namespace

PostedAlerts readPostedAlerts(const JsonValue &list)
{
    constexpr std::size_t limit = 20'000;
    if (!list.isArray() || list.size() > limit)
        return {{},
                list.isArray() ? userText("alerts.tooMany", u"expected a list of at most %1 alerts, got %2"_s, limit, list.size())
                               : userText("alerts.notAList", u"expected a list of at most %1 alerts, got something else"_s, limit)};
    PostedAlerts posted;
    for (int position = 0; const JsonValue &each : list.elements()) {
        BodyReader body(each, u"[%1]"_s.arg(position++));
        ReceivedAlert alert = readPostedAlert(body);
        if (body.problem().isEmpty())
            posted.alerts.push_back(std::move(alert));
        else if (posted.problem.isEmpty())
            posted.problem = body.problem();
    }
    return posted;
}

} // namespace mdash
