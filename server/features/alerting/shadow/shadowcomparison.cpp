#include "features/alerting/shadow/shadowcomparison.h"

#include "base/utf8.h"
#include "features/alerting/files/alertingyaml.h"
#include "features/alerting/import/alertorigin.h"
#include "features/alerting/states/alertinstance.h"

#include <algorithm>

using namespace Qt::Literals::StringLiterals;

namespace mdash {
namespace {

/// How much later than one system the other may notify a receiver, because their groups flush at different times.
void addShadowGracePeriod(std::map<QString, Millis> &byReceiver, const NotificationRoute &route)
{
    Millis &timeout = byReceiver[route.receiver];
    timeout = std::max<Millis>(timeout, route.groupWait + route.groupInterval);
    for (const NotificationRoute &each : route.routes)
        addShadowGracePeriod(byReceiver, each);
}

/// The notifications of both systems about the same event to the same receiver, by time.
struct ShadowSides
{
    std::multimap<TimePoint, const AlertShadowNotification *> ours, theirs;

    /// Removes the matching pairs and returns their number.
    qint64 pair(Millis farthest)
    {
        qint64 pairs = 0;
        for (auto our = ours.begin(), their = theirs.begin(); our != ours.end() && their != theirs.end();) {
            if (std::chrono::abs(our->first - their->first) > farthest) {
                ++(our->first < their->first ? our : their);
                continue;
            }
            our = ours.erase(our);
            their = theirs.erase(their);
            ++pairs;
        }
        return pairs;
    }
};

void keepNewestShadowNotifications(std::vector<AlertShadowNotification> &messages)
{
    constexpr std::size_t limit = 1'000;
    std::ranges::stable_sort(messages, std::greater(), &AlertShadowNotification::at);
    messages.resize(std::min(messages.size(), limit));
}

} // namespace

void addShadowNotifications(ShadowNotifications &messages, const JsonValue &body, const QString &receiver, TimePoint at)
{
    for (const JsonValue &alert : body["alerts"].elements()) {
        const QString status = alert["status"].string(body["status"].string()) == "resolved" ? u"resolved"_s : u"firing"_s;
        const Labels labels = readLabels(alert["labels"].json());
        const QString mark = derivedUid({receiver, status, fromUtf8(writeLabels(labels)), alert["startsAt"].text()});
        qint64 &first = messages.try_emplace(mark, AlertShadowNotification{epochMillisOf(at), receiver, status, labels}).first->second.at;
        first = std::min(first, epochMillisOf(at));
    }
}

AlertShadowReport compareShadow(const ShadowNotifications &ours, const ShadowNotifications &theirs, const NotificationConfig &config,
                                const QString &suffix, TimePoint now)
{
    constexpr std::chrono::seconds delivery{5}, evaluation{900}; // by which one system may be later
    DuplicateAlertIndex duplicates;
    std::map<std::tuple<QString, QString, Labels>, ShadowSides> all;
    for (const auto &[mark, each] : ours)
        all[{each.receiver, each.status, duplicates.add(each.labels)}].ours.emplace(fromEpochMillis(each.at), &each);
    for (const auto &[mark, each] : theirs) {
        const QString name = config.find(each.receiver + suffix) ? each.receiver + suffix : each.receiver;
        const ContactPoint *point = config.find(name);
        // The webhook receives resolved notifications even if the receiver's own integrations do not.
        if (each.status == "firing"_L1 || !point || std::ranges::any_of(point->integrations, &Integration::sendResolved))
            all[{name, each.status, duplicates.of(each.labels).value_or(each.labels)}].theirs.emplace(fromEpochMillis(each.at), &each);
    }
    std::map<QString, Millis> timeoutOf;
    addShadowGracePeriod(timeoutOf, config.root);
    AlertShadowReport report;
    for (auto &[subject, sides] : all) {
        const Millis timeout = timeoutOf[std::get<0>(subject)] + delivery;
        report.paired += sides.pair(timeout);
        report.paired += sides.pair(timeout + evaluation);
        for (const auto &[left, list] : {std::pair(&sides.ours, &report.onlyOurs), std::pair(&sides.theirs, &report.onlyTheirs)}) {
            for (const auto &[at, message] : *left) {
                if (at + timeout > now)
                    ++report.waiting;
                else
                    list->push_back(*message);
            }
        }
    }
    keepNewestShadowNotifications(report.onlyOurs);
    keepNewestShadowNotifications(report.onlyTheirs);
    return report;
}

} // namespace mdash
