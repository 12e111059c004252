#include "features/alerting/delivery/flush.h"

#include <algorithm>
#include <array>
#include <set>

using namespace Qt::Literals::StringLiterals;

namespace mdash {
namespace {

constexpr qint64 latestLook = 5'000; // ms by which nodes may be late for a slot; a repetition does not wait a whole interval for that

constexpr std::array messageStates{"queued"_L1,  "claimed"_L1, "sending"_L1,    "sent"_L1,
                                   "unknown"_L1, "dead"_L1,    "superseded"_L1, "withheld"_L1};
constexpr std::array flushReasons{"fires"_L1, "resolved"_L1, "repeats"_L1,  "rerouted"_L1,   "unchanged"_L1,
                                  "waits"_L1, "muted"_L1,    "inactive"_L1, "suppressed"_L1, "notWanted"_L1};

bool isSourceFor(const InhibitRule &rule, const Labels &source, const Labels &target)
{
    const auto valueIn = [](const Labels &labels, const std::string &name) {
        const auto found = labels.find(name);
        return found == labels.end() ? std::string_view() : std::string_view(found->second);
    };
    return matchesAll(rule.source, source) &&
           std::ranges::all_of(rule.equal, [&](const std::string &name) { return valueIn(source, name) == valueIn(target, name); }) &&
           !(matchesAll(rule.source, target) && matchesAll(rule.target, source)); // two of a kind do not hush each other
}

bool isInhibited(const FlushQuestion &question, const Labels &labels)
{
    return std::ranges::any_of(question.config.inhibitRules, [&](const InhibitRule &rule) {
        return matchesAll(rule.target, labels) &&
               std::ranges::any_of(question.firingLabels, [&](const Labels &source) { return isSourceFor(rule, source, labels); });
    });
}

/// Decides for one integration after the other; what all of them share is worked out once.
class FlushDecision
{
public:
    explicit FlushDecision(const FlushQuestion &question) : m_question(question)
    {
        for (const AlertInstance &instance : question.instances) {
            m_hashes.push_back(toldHashOf(instance));
            m_suppressedBy.push_back(instance.isFiring() ? suppressorsOf(instance.labels) : QStringList());
        }
        findTiming();
    }

    [[nodiscard]] IntegrationFlush decideFor(const Integration &integration, const ToldIntegration &told);
    [[nodiscard]] IntegrationFlush takeBack(const Integration &integration, const ToldIntegration &told);
    [[nodiscard]] std::vector<std::size_t> settled() const;

private:
    /// What an integration holds, and what a message is compared with.
    struct Known
    {
        ToldSet holds, compared;
        qint64 toldAt = 0;
    };
    [[nodiscard]] QStringList suppressorsOf(const Labels &labels) const;
    void findTiming();
    [[nodiscard]] Known knownTo(const ToldIntegration &told) const;
    void keep(const ToldSet &held);
    void write(IntegrationFlush &flush, const ToldIntegration &told, MessageContent content, const Known &known);
    void writeNothing(IntegrationFlush &flush, const ToldIntegration &told, const Known &known, const ToldSet &heldFromNow);

    const FlushQuestion &m_question;
    std::vector<quint64> m_hashes;
    std::vector<QStringList> m_suppressedBy;
    FlushReason m_timing = FlushReason::Unchanged; // Muted or Inactive if a timing forbids messages now
    QString m_timingName;
    std::set<quint64> m_held; // by any integration, or soon
};

QStringList FlushDecision::suppressorsOf(const Labels &labels) const
{
    QStringList names;
    for (const ActiveSilence &silence : m_question.silences) {
        if (matchesAll(silence.matchers, labels))
            names.append(silence.id);
    }
    if (isInhibited(m_question, labels))
        names.append(u"inhibited"_s);
    return names;
}

void FlushDecision::findTiming()
{
    const auto holdsNow = [&](const std::string &name) {
        const auto timing = m_question.config.timings.find(name);
        return timing != m_question.config.timings.end() && std::ranges::any_of(timing->second, [&](const TimeInterval &each) {
                   return each.contains(TimePoint(Millis(m_question.instant)));
               });
    };
    const auto &active = m_question.route.activeTimings;
    if (!active.empty() && std::ranges::none_of(active, holdsNow)) {
        m_timing = FlushReason::Inactive;
        m_timingName = QString::fromStdString(active.front());
    }
    const auto &mute = m_question.route.muteTimings;
    if (const auto now = std::ranges::find_if(mute, holdsNow); now != mute.end()) {
        m_timing = FlushReason::Muted;
        m_timingName = QString::fromStdString(*now);
    }
}

FlushDecision::Known FlushDecision::knownTo(const ToldIntegration &told) const
{
    const ToldSet held = told.held();
    // Nobody could send it. The ledger says so once, not at each flush.
    if (told.last && told.last->state == MessageState::Dead && told.last->fence == 0 &&
        told.last->configVersion == m_question.config.version)
        return {held, told.last->tells, told.last->decidedAt};
    return {held, held, told.lastToldAt()};
}

void FlushDecision::keep(const ToldSet &held)
{
    for (const auto &entry : held.entries())
        m_held.insert(entry.first);
}

void FlushDecision::write(IntegrationFlush &flush, const ToldIntegration &told, MessageContent content, const Known &known)
{
    const bool isQueued = told.last && told.last->state == MessageState::Queued;
    keep(known.holds);
    keep(content.tells);
    if (isQueued && told.last->tells == content.tells) {
        flush.reason = FlushReason::Waits;
        return;
    }
    flush.supersedesLast = isQueued;
    flush.told = known.holds;
    flush.toldAt = known.toldAt;
    flush.message = std::move(content);
}

/// @p heldFromNow is what the integration holds without what it does not want to hear of.
void FlushDecision::writeNothing(IntegrationFlush &flush, const ToldIntegration &told, const Known &known, const ToldSet &heldFromNow)
{
    if (told.last && told.last->state == MessageState::Queued) {
        if (told.last->doubts > 0) { // it may have arrived, so it is sent until that is sure
            flush.reason = FlushReason::Waits;
            keep(known.holds);
            return;
        }
        flush.supersedesLast = true;
    }
    keep(heldFromNow);
    if (heldFromNow == known.holds)
        return;
    flush.told = heldFromNow;
    flush.toldAt = known.toldAt;
}

IntegrationFlush FlushDecision::decideFor(const Integration &integration, const ToldIntegration &told)
{
    IntegrationFlush flush{.integrationUid = integration.uid};
    if (told.isBusy()) {
        keep(told.told);
        keep(told.last->tells);
        flush.reason = FlushReason::Waits;
        return flush;
    }
    const Known known = knownTo(told);
    if (m_timing != FlushReason::Unchanged) {
        keep(known.holds);
        if (told.last)
            keep(told.last->tells);
        flush.reason = m_timing;
        flush.detail = {m_timingName};
        return flush;
    }
    MessageContent content;
    ToldSet heldFromNow;
    bool hasNew = false, hasUnwanted = false;
    QStringList suppressors;
    for (std::size_t i = 0; i < m_hashes.size(); ++i) {
        const quint64 hash = m_hashes[i];
        const bool isHeld = known.holds.has(hash);
        if (!m_question.instances[i].isFiring()) {
            if (known.compared.has(hash) && integration.tellsResolved)
                content.resolved.push_back(i);
            hasUnwanted |= isHeld && !integration.tellsResolved;
            if (isHeld && integration.tellsResolved)
                heldFromNow.add(hash, known.holds.isSure(hash));
            continue;
        }
        if (isHeld)
            heldFromNow.add(hash, known.holds.isSure(hash));
        if (!m_suppressedBy[i].isEmpty()) {
            if (isHeld)
                content.tells.add(hash, known.holds.isSure(hash));
            else
                suppressors += m_suppressedBy[i];
            continue;
        }
        content.firing.push_back(i);
        content.tells.add(hash, true);
        hasNew |= !known.compared.isSure(hash);
    }
    const bool isDue = !content.firing.empty() && known.toldAt + m_question.route.repeatInterval.count() <= m_question.instant + latestLook;
    if (hasNew || !content.resolved.empty() || isDue) {
        flush.reason = hasNew ? FlushReason::Fires : content.resolved.empty() ? FlushReason::Repeats : FlushReason::Resolved;
        write(flush, told, std::move(content), known);
        return flush;
    }
    suppressors.removeDuplicates();
    flush.reason = !suppressors.isEmpty() ? FlushReason::Suppressed : hasUnwanted ? FlushReason::NotWanted : FlushReason::Unchanged;
    flush.detail = suppressors;
    writeNothing(flush, told, known, heldFromNow);
    return flush;
}

/// For an integration that the group's route no longer asks: what it holds as firing is none of its business any more.
IntegrationFlush FlushDecision::takeBack(const Integration &integration, const ToldIntegration &told)
{
    IntegrationFlush flush{.integrationUid = integration.uid, .reason = FlushReason::Rerouted};
    if (told.isBusy()) {
        keep(told.told);
        keep(told.last->tells);
        flush.reason = FlushReason::Waits;
        return flush;
    }
    const Known known = knownTo(told);
    MessageContent content;
    for (std::size_t i = 0; i < m_hashes.size(); ++i) {
        if (known.compared.has(m_hashes[i]))
            content.resolved.push_back(i);
    }
    if (integration.tellsResolved && !content.resolved.empty())
        write(flush, told, std::move(content), known);
    else
        writeNothing(flush, told, known, {});
    return flush;
}

std::vector<std::size_t> FlushDecision::settled() const
{
    std::vector<std::size_t> places;
    for (std::size_t i = 0; i < m_hashes.size(); ++i) {
        if (m_question.instances[i].state == AlertState::Normal && !m_held.contains(m_hashes[i]))
            places.push_back(i);
    }
    return places;
}

qint64 nextSlot(const FlushQuestion &question)
{
    const qint64 interval = std::max<qint64>(question.route.groupInterval.count(), 1'000);
    const qint64 passed = std::max<qint64>(question.instant - question.gridFrom, -1);
    return question.gridFrom + (passed < 0 ? 0 : passed / interval + 1) * interval;
}

} // namespace

QLatin1StringView nameOf(MessageState state)
{
    return messageStates[static_cast<std::size_t>(state)];
}

MessageState messageStateOf(QStringView name)
{
    const auto found = std::ranges::find_if(messageStates, [name](QLatin1StringView each) { return each == name; });
    return found == messageStates.end() ? MessageState::Dead : static_cast<MessageState>(found - messageStates.begin());
}

QLatin1StringView nameOf(FlushReason reason)
{
    return flushReasons[static_cast<std::size_t>(reason)];
}

ToldSet ToldIntegration::held() const
{
    if (isTold())
        return last->tells;
    return last && last->doubts > 0 ? told.doubtedBy(last->tells) : told;
}

FlushAnswer decide(const FlushQuestion &question)
{
    FlushAnswer answer;
    FlushDecision decision(question);
    std::vector<ToldIntegration> told = question.told;
    if (const ContactPoint *point = question.config.find(question.route.receiver)) {
        for (const Integration &integration : point->integrations) {
            const auto known = std::ranges::find(told, integration.uid, &ToldIntegration::integrationUid);
            if (known == told.end()) {
                answer.integrations.push_back(
                    decision.decideFor(integration, {.integrationUid = integration.uid, .seq = question.gridFrom}));
                continue;
            }
            answer.integrations.push_back(decision.decideFor(integration, *known));
            told.erase(known);
        }
    }
    for (const ToldIntegration &other : told) {
        if (const Integration *integration = findIntegration(question.config, other.integrationUid).second) {
            IntegrationFlush flush = decision.takeBack(*integration, other);
            if (flush.message || flush.told || flush.supersedesLast || flush.reason == FlushReason::Waits)
                answer.integrations.push_back(std::move(flush));
        } else if (other.last && other.last->state == MessageState::Queued) {
            answer.removedIntegrations.append(other.integrationUid);
        }
    }
    answer.settled = decision.settled();
    answer.nextFlushAt = nextSlot(question);
    if (std::ranges::any_of(question.told, &ToldIntegration::isBusy))
        answer.nextFlushAt = std::min(answer.nextFlushAt, question.instant + flushAgainAfter);
    else if (answer.settled.size() == question.instances.size())
        answer.nextFlushAt = neverFlushed;
    return answer;
}

} // namespace mdash
