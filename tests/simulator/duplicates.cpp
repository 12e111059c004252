#include "simulator/duplicates.h"

#include "simulator/simulatednode.h"

namespace mdash::simulator {

using enum Fault::Kind;

static bool reportsMissedAlert(const Delivery &delivery)
{
    return delivery.body.find("fired and ended between") != std::string::npos;
}

/// An alert that is pending again has the value of the next episode when its end is sent. One that keeps its state because its query fails
/// has no value.
int DuplicateCheck::episodeOf(const Delivery &delivery) const
{
    const Signal *signal = m_world.signal(delivery.name);
    int value = delivery.value;
    for (const auto &[seen, nodes] : m_world.sightings) {
        if (delivery.value == 0 && seen.first == delivery.name && !nodes.empty())
            value = std::max(value, seen.second);
    }
    const int lastFired = m_alerts.at(delivery.name).episode, episode = (value + 1) / 2;
    if (!signal)
        return delivery.isFiring ? m_outages : lastFired;
    if (const Delivery *last = m_alerts.at(delivery.name).last; last && !last->isFiring && !delivery.isFiring && episode < lastFired)
        return lastFired; // it repeats that resolution, from a state that could not be stored
    const bool hasEnded = !delivery.isFiring || reportsMissedAlert(delivery);
    const bool isPendingAgain = signal->pendingFor > 0ms && value % 2 == 1 && delivery.startedAt < signal->timeOf(value);
    return hasEnded && isPendingAgain && lastFired < episode ? episode - 1 : episode;
}

/// The fault that has kept @p earlier from the sender of @p delivery, if any has.
std::optional<DuplicateCheck::Excuse> DuplicateCheck::ignoranceOf(const Delivery &earlier, const Delivery &delivery) const
{
    if (earlier.knownTo.contains(delivery.isFromCopy ? delivery.node : sharedDatabase))
        return std::nullopt;
    if (earlier.forgottenBy)
        return Excuse{earlier.forgottenBy->kind == Older ? Case::LostCommits : Case::SenderFailed, earlier.forgottenBy, &earlier};
    if (!earlier.isFromCopy && !delivery.isFromCopy)
        return std::nullopt;
    if (const Fault *fault = m_world.faultSince({Crash, DataLoss, Freeze}, earlier.at, earlier.node))
        return Excuse{Case::SenderFailed, fault, &earlier};
    const auto separates = [&](const Fault &fault) {
        const bool isBetween = fault.blocks(earlier.node, delivery.node) || fault.blocks(delivery.node, earlier.node);
        return fault.to() >= earlier.at - timers::peerMemory && (isBetween || (fault.is({Freeze, Crash}) && fault.concerns(delivery.node)));
    };
    const Fault *fault = m_world.findFault(separates);
    return fault ? std::optional(Excuse{Case::Separated, fault, &earlier}) : std::nullopt;
}

std::vector<DuplicateCheck::Excuse> DuplicateCheck::excusesFor(const Delivery &duplicate,
                                                               const std::vector<const Delivery *> &earlier) const
{
    const Delivery &last = *earlier.back();
    const auto interrupts = [&](const Fault &fault) {
        const bool cutsDatabase = !last.isFromCopy && fault.isOfDatabase() && !fault.is({LockedTable, LockedRows, FailingWrites});
        return !last.isRecorded && fault.concerns(last.node) && (fault.is({Crash, DataLoss, Freeze}) || cutsDatabase) &&
               fault.overlaps(last.at, last.respondsAt + 1s);
    };
    std::vector<Excuse> excuses;
    if (const auto ignorance = ignoranceOf(last, duplicate))
        excuses.push_back(*ignorance);
    excuses.push_back({Case::Unanswered, last.unansweredBy, &last});
    excuses.push_back({Case::Unrecorded, m_world.findFault(interrupts), &last});
    std::ranges::copy(m_alerts.at(duplicate.name).conflicts, std::back_inserter(excuses));
    for (const Fault &fault : m_world.faults) {
        if (fault.kind == Older && fault.from >= earlier.front()->at - noticeTime) // the nodes replay their journals once they notice
            excuses.push_back({Case::LostCommits, &fault, earlier.front()});
        if (fault.is({Empty, Foreign, LateRows}) && duplicate.clusterId != last.clusterId) // as after a restore
            excuses.push_back({Case::LostCommits, &fault, earlier.front()});
        if (fault.kind == LockedRows && fault.names.contains(duplicate.name) && last.isFromCopy && fault.to() >= last.at)
            excuses.push_back({Case::WrittenBackLate, &fault, earlier.front()});
        if (fault.kind == ClockStep && duplicate.name == u"posted" && m_users.misdatedUntil >= duplicate.at - 1min)
            excuses.push_back({Case::WrongClock, &fault, earlier.front()});
    }
    std::erase_if(excuses, [this](const Excuse &each) { return !each.fault || m_spent.contains(each); });
    return excuses;
}

/// Whether the cluster had given up @p last, so that @p duplicate is a notification of its own: the receiver has rejected a retry, or the
/// alert has ended in an outage before its firing was confirmed, and is reported once more, with its resolution.
bool DuplicateCheck::replacesNotification(const Delivery &duplicate, const Delivery &last) const
{
    const auto isReportOfMissedAlert = [&](const Delivery &each) {
        return each.name == duplicate.name && each.at > last.at && each.at <= duplicate.at && reportsMissedAlert(each);
    };
    return duplicate.key != last.key &&
           (m_world.rejectedKeys.contains(last.key) || std::ranges::any_of(m_world.deliveries, isReportOfMissedAlert));
}

void DuplicateCheck::checkDuplicate(const Delivery &duplicate, const std::vector<const Delivery *> &earlier)
{
    const Delivery &last = *earlier.back();
    const QString text = u"%1 is a duplicate of %2"_s.arg(duplicate.text(), timeText(last.at));
    const std::vector<Excuse> excuses = excusesFor(duplicate, earlier);
    if (excuses.empty())
        return m_world.fail(Check::Duplicate, text);
    const Excuse &excuse = *m_spent.insert(excuses.front()).first;
    m_world.fail(Check::Duplicate, u"%1 (case %2)"_s.arg(text).arg(static_cast<int>(excuse.reason)), excuse.fault);
    if (std::ranges::any_of(excuses, [](const Excuse &each) { return each.reason > Case::Unrecorded; }))
        return;
    if (replacesNotification(duplicate, last))
        return;
    m_world.count(Check::Key);
    if (duplicate.key != last.key || duplicate.body != last.body)
        m_world.fail(Check::Key, text + u", but has another key or body"_s);
}

void DuplicateCheck::checkResolution(const Delivery &delivery, const Signal &signal, int episode)
{
    const Alert &alert = m_alerts.at(delivery.name);
    const int value = signal.valueAt(delivery.at);
    m_world.count(Check::FalseResolution);
    if (value % 2 == 0)
        return;
    const Fault *loss = m_world.faultSince({Older}, signal.timeOf(value));
    if (episode == (value + 1) / 2)
        m_world.fail(Check::FalseResolution, delivery.text() + u" although its condition is true"_s, loss);
    else if (alert.episode == (value + 1) / 2)
        m_world.fail(Check::FalseResolution, delivery.text() + u" after a newer firing"_s,
                     alert.conflicts.empty() ? loss : alert.conflicts.back().fault);
}

void DuplicateCheck::add(const Delivery &delivery)
{
    const Signal *signal = m_world.signal(delivery.name);
    if (!signal && delivery.name != databaseAlert)
        return;
    Alert &alert = m_alerts[delivery.name];
    const int episode = episodeOf(delivery);
    std::vector<const Delivery *> &earlier = alert.deliveries[{episode, delivery.isFiring}];
    m_world.count(Check::Duplicate);
    if (!earlier.empty())
        checkDuplicate(delivery, earlier);
    // Two senders that did not know of each other leave the receiver's state in doubt, so it is sent once more.
    if (const auto ignorance = alert.last ? ignoranceOf(*alert.last, delivery) : std::nullopt)
        alert.conflicts.push_back({Case::WrittenBackLate, ignorance->fault, &delivery});
    else if (earlier.empty() && !delivery.isFromCopy)
        std::erase_if(alert.conflicts, [](const Excuse &each) { return each.original->knownTo.contains(sharedDatabase); });
    m_isOutageResolved |= !signal && !delivery.isFiring;
    if (signal && !delivery.isFiring)
        checkResolution(delivery, *signal, episode);
    earlier.push_back(alert.last = &delivery);
    alert.episode = std::max(alert.episode, delivery.isFiring ? episode : 0);
}

void DuplicateCheck::step()
{
    for (const auto &node : m_world.nodes) {
        if (node->copyAccess()) {
            m_outages += m_onCopy.empty() ? 1 : 0; // the database may have reported the last outage late
            m_onCopy.insert(node->number);
            m_outages += std::exchange(m_isOutageResolved, false) ? 1 : 0;
        } else if (node->process && node->process->phase == OutagePhase::Normal) {
            m_outages += static_cast<int>(m_onCopy.erase(node->number));
        }
    }
}

} // namespace mdash::simulator
