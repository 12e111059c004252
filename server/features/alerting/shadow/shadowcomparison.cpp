#include "features/alerting/trial/trialcomparison.h"

#include "base/utf8.h"
#include "features/alerting/files/alertingyaml.h"
#include "features/alerting/import/alertorigin.h"
#include "features/alerting/states/alertinstance.h"

#include <algorithm>

using namespace Qt::Literals::StringLiterals;

namespace mdash {
namespace {

/// How much later than one side the other may tell a receiver: their groups flush at different instants.
void addTrialPatience(std::map<QString, qint64> &byReceiver, const NotificationRoute &route)
{
    qint64 &patience = byReceiver[route.receiver];
    patience = std::max<qint64>(patience, (route.groupWait + route.groupInterval).count());
    for (const NotificationRoute &each : route.routes)
        addTrialPatience(byReceiver, each);
}

/// What both sides said of the same thing to the same receiver, by time.
struct TrialSides
{
    std::multimap<qint64, const AlertTrialMessage *> ours, theirs;

    /// Takes the pairs out, and answers their number.
    qint64 pair(qint64 farthest)
    {
        qint64 pairs = 0;
        for (auto our = ours.begin(), their = theirs.begin(); our != ours.end() && their != theirs.end();) {
            if (std::abs(our->first - their->first) > farthest) {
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

void keepNewestTrialMessages(std::vector<AlertTrialMessage> &messages)
{
    constexpr std::size_t most = 1'000;
    std::ranges::stable_sort(messages, std::greater(), &AlertTrialMessage::at);
    messages.resize(std::min(messages.size(), most));
}

} // namespace

void addTrialMessages(TrialMessages &messages, const JsonValue &body, const QString &receiver, qint64 at)
{
    for (const JsonValue &alert : body["alerts"].elements()) {
        const QString status = alert["status"].string(body["status"].string()) == "resolved" ? u"resolved"_s : u"firing"_s;
        const Labels labels = readLabels(alert["labels"].json());
        const QString mark = uidMadeOf({receiver, status, fromUtf8(writeLabels(labels)), alert["startsAt"].text()});
        qint64 &first = messages.try_emplace(mark, AlertTrialMessage{at, receiver, status, labels}).first->second.at;
        first = std::min(first, at);
    }
}

AlertTrialReport compareTrial(const TrialMessages &ours, const TrialMessages &theirs, const NotificationConfig &config,
                              const QString &suffix, qint64 now)
{
    constexpr qint64 delivery = 5'000, evaluation = 900'000; // ms that one side may be later by
    AlertTwins twins;
    std::map<std::tuple<QString, QString, Labels>, TrialSides> all;
    for (const auto &[mark, each] : ours)
        all[{each.receiver, each.status, twins.add(each.labels)}].ours.emplace(each.at, &each);
    for (const auto &[mark, each] : theirs) {
        const QString name = config.find(each.receiver + suffix) ? each.receiver + suffix : each.receiver;
        const ContactPoint *point = config.find(name);
        // The webhook hears of ends also where the receiver's own integrations do not.
        if (each.status == "firing"_L1 || !point || std::ranges::any_of(point->integrations, &Integration::tellsResolved))
            all[{name, each.status, twins.of(each.labels).value_or(each.labels)}].theirs.emplace(each.at, &each);
    }
    std::map<QString, qint64> patienceOf;
    addTrialPatience(patienceOf, config.root);
    AlertTrialReport report;
    for (auto &[subject, sides] : all) {
        const qint64 patience = patienceOf[std::get<0>(subject)] + delivery;
        report.paired += sides.pair(patience);
        report.paired += sides.pair(patience + evaluation);
        for (const auto &[left, list] : {std::pair(&sides.ours, &report.onlyOurs), std::pair(&sides.theirs, &report.onlyTheirs)}) {
            for (const auto &[at, message] : *left) {
                if (at + patience > now)
                    ++report.waiting;
                else
                    list->push_back(*message);
            }
        }
    }
    keepNewestTrialMessages(report.onlyOurs);
    keepNewestTrialMessages(report.onlyTheirs);
    return report;
}

} // namespace mdash
