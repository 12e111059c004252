#include "simulator/paging.h"

#include "simulator/simulatednode.h"

namespace mdash::simulator {
namespace {

using enum Fault::Kind;

bool isAlertingNormally(const std::unique_ptr<SimulatedNode> &node)
{
    return node->evaluates && node->hasWorkingDatabase();
}

} // namespace

Check PagingCheck::Debt::check() const
{
    if (name == databaseAlert)
        return isFiring() ? Check::OutageFiring : Check::OutageResolution;
    return isFiring() ? Check::Firing : Check::Resolution;
}

QString PagingCheck::Debt::text() const
{
    return u"%1 %2 (%3) of %4 was not delivered"_s.arg(name, isFiring() ? u"firing"_s : u"resolved"_s, QString::number(value),
                                                       timeText(since));
}

int PagingCheck::valueOf(const Signal &signal) const
{
    if (signal.kind == Signal::Kind::Posted)
        return m_users.postedValue;
    const int value = signal.valueAt(m_world.now());
    return value % 2 == 1 && m_world.now() < signal.timeOf(value) + signal.pendingFor ? value - 1 : value;
}

/// A database that half works counts from the time when a copy sends, because its fault shows only if there is work.
int PagingCheck::valueOfDatabaseAlert()
{
    const auto isServed = [](const auto &node) { return node->isRunning() && node->hasDatabase() && !node->isAstray(); };
    const auto &nodes = m_world.nodes;
    if (std::ranges::any_of(nodes, isAlertingNormally) ||
        (std::ranges::any_of(nodes, isServed) && std::ranges::none_of(nodes, &SimulatedNode::isSender)))
        m_usableAt = m_world.now();
    const int value = m_alerts[databaseAlert].value;
    return (m_world.now() - m_usableAt >= timers::databaseAlertDelay) == (value % 2 == 1) ? value : value + 1;
}

void PagingCheck::follow(const QString &name, int value)
{
    Alert &alert = m_alerts[name];
    alert.value = value;
    const bool isHeld = alert.last && alert.last->isFiring;
    if (isHeld)
        alert.heardValue = value;
    if (isHeld != (value % 2 == 1) && std::exchange(alert.judgedValue, value) != value)
        m_debts.push_back({name, value, m_world.now()});
}

/// The nodes that have seen the alert firing for long enough to notify it.
std::set<int> PagingCheck::witnessesOf(const Debt &debt) const
{
    std::map<int, std::set<qint64>> intervals;
    std::set<int> witnesses;
    for (const auto &[node, at] : m_world.sightings[{debt.name, debt.value}]) {
        intervals[node].insert(at / 10s);
        if (std::ssize(intervals[node]) >= 3 + m_world.signal(debt.name)->pendingFor / 10s)
            witnesses.insert(node);
    }
    return witnesses;
}

bool PagingCheck::canCopiesPay(const Debt &debt, const Signal &signal) const
{
    const bool needsPeers = signal.kind == Signal::Kind::Posted || m_world.active(SourceUnreachable);
    return !(needsPeers && m_world.active(Partition)) && std::ranges::any_of(m_world.nodes, [&](const auto &node) {
        const bool mayDoubtItself = !debt.isFiring() && node->report().isolated;
        return node->evaluates && m_world.reachesSource(node->number, signal.source) && node->hasFreshCopy() && !mayDoubtItself;
    });
}

/// False while only the journal of a node that has stopped or is cut off can have it.
bool PagingCheck::isLastDeliveryKnown(const Debt &debt) const
{
    const Delivery *last = m_alerts.at(debt.name).last;
    return !last || std::ranges::any_of(m_world.nodes, [&](const auto &node) {
        return node->isRunning() && node->evaluates && last->knownTo.contains(isAlertingNormally(node) ? sharedDatabase : node->number);
    });
}

bool PagingCheck::isPayable(const Debt &debt) const
{
    const auto &nodes = m_world.nodes;
    const Signal *signal = m_world.signal(debt.name);
    if (m_world.active(FailingReceiver) || !isLastDeliveryKnown(debt))
        return false;
    if (hasEnded(debt) || (!signal && !debt.isFiring())) // both wait for the database
        return std::ranges::all_of(nodes, [](const auto &node) { return !node->process || node->hasWorkingDatabase(); }) &&
               std::ranges::any_of(nodes, isAlertingNormally);
    if (!signal)
        return std::ranges::any_of(nodes, &SimulatedNode::hasFreshCopy);
    if (signal->kind == Signal::Kind::Posted && !m_users.isPostAccepted)
        return false;
    if (std::ranges::none_of(nodes, isAlertingNormally)) // otherwise the copies send nothing
        return canCopiesPay(debt, *signal);
    return std::ranges::any_of(
        nodes, [&](const auto &node) { return isAlertingNormally(node) && m_world.reachesSource(node->number, signal->source); });
}

/// An evaluation and a flush, and a minute for each of up to three faults.
Millis PagingCheck::timeAllowedFor(const Debt &debt) const
{
    const auto delays = [&](const Fault &fault) { return fault.kind != Authorise && fault.to() >= debt.since - 1min; };
    return 30s + std::min<qint64>(3, std::ranges::count_if(m_world.faults, delays)) * 1min;
}

/// Only the loss of what the cluster knew is an excuse.
const Fault *PagingCheck::excuseFor(const Debt &debt) const
{
    const Delivery *last = m_alerts.at(debt.name).last;
    if (last && !last->knownTo.contains(sharedDatabase) && last->forgottenBy)
        return last->forgottenBy;
    if (m_world.splitAt >= debt.since && debt.name == u"posted") // the other cluster has accepted it
        return m_world.faultSince({Empty, Foreign, LateRows}, debt.since - noticeTime);
    if (!hasEnded(debt))
        return nullptr;
    const Fault *excuse = nullptr;
    for (const int node : witnessesOf(debt)) { // results that are not stored end with their process
        excuse = m_world.faultSince({Crash, DataLoss, Restart, Older}, debt.since, node);
        if (!excuse)
            return nullptr;
    }
    return m_world.findFault([&](const Fault &fault) { return fault.isOfDatabase() && fault.to() >= debt.since; }) ? excuse : nullptr;
}

bool PagingCheck::isShownAsFailed(const Debt &debt) const
{
    const Fault *lock = m_world.active(LockedRows);
    if (lock && lock->names.contains(debt.name) &&
        std::ranges::any_of(m_world.nodes, [&](const auto &node) { return node->warnsOf(debt.name); }))
        return true;
    if (debt.check() == Check::OutageResolution)
        return m_world.database->reportsUnresolvedAlert();
    return hasEnded(debt) && m_world.database->hasFailedNotification(debt.name, debt.value);
}

void PagingCheck::judge(const Debt &debt)
{
    m_world.count(debt.check());
    m_world.fail(debt.check(), debt.text(), excuseFor(debt));
}

/// An alert that flaps while it cannot be notified is sent once, so a delivery pays all debts of its kind.
void PagingCheck::add(const Delivery &delivery)
{
    m_alerts[delivery.name].last = &delivery;
    m_alerts[delivery.name].judgedValue = -1;
    std::erase_if(m_debts, [&](const Debt &debt) {
        const bool isPaid = debt.name == delivery.name && debt.isFiring() == delivery.isFiring;
        if (isPaid)
            m_world.count(debt.check());
        return isPaid;
    });
}

void PagingCheck::step()
{
    for (const Signal &signal : m_world.schedule.series) {
        if (signal.kind != Signal::Kind::SilencedRule)
            follow(signal.name, valueOf(signal));
    }
    follow(databaseAlert, valueOfDatabaseAlert());
    for (Debt &debt : m_debts)
        debt.age += isPayable(debt) ? 1s : 0s;
    std::erase_if(m_debts, [this](const Debt &debt) {
        if (hasEnded(debt) && (!debt.isFiring() || m_alerts[debt.name].heardValue >= debt.value || witnessesOf(debt).empty()))
            return true;
        if (isShownAsFailed(debt)) {
            m_world.count(debt.check());
            m_world.note(debt.text() + u", and is shown as failed"_s);
            return true;
        }
        const bool isOverdue = debt.age > timeAllowedFor(debt);
        if (isOverdue)
            judge(debt);
        return isOverdue;
    });
}

void PagingCheck::finish()
{
    for (const Debt &debt : m_debts)
        judge(debt);
}

} // namespace mdash::simulator
