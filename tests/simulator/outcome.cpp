#include "simulator/outcome.h"

#include <QTextStream>

namespace mdash::simulator {
namespace {

const QStringList checkNames = u"firing resolution outage-firing outage-resolution duplicate key false-resolution silence access service "
                               "team-firing team-end team-recovery team-fallback team-acknowledgement"_s.split(u' ');

template<class Value>
Value countOf(const std::map<Check, Value> &counts, int check)
{
    const auto found = counts.find(static_cast<Check>(check));
    return found == counts.end() ? Value() : found->second;
}

} // namespace

QString Outcome::summary() const
{
    QString line = u"deliveries %1; applied/excused:"_s.arg(deliveriesHash % 0x10000, 4, 16, QChar(u'0'));
    const auto shown = checks.lower_bound(Check::TeamFiring) == checks.end() ? static_cast<int>(Check::TeamFiring) : checkNames.size();
    for (int check = 0; check < shown; ++check)
        line += u" %1 %2/%3"_s.arg(checkNames[check]).arg(countOf(checks, check).applied).arg(countOf(checks, check).excused);
    return line;
}

QString Outcome::pairsText() const
{
    QStringList names;
    for (const auto &[kind, phase] : pairs)
        names.append(faultNames.at(static_cast<int>(kind)) + u'/' + phaseNames.at(static_cast<int>(phase)));
    return names.join(u' ');
}

void Totals::add(const Outcome &outcome)
{
    ++m_runs;
    m_sum.pairs.insert(outcome.pairs.begin(), outcome.pairs.end());
    for (const auto &[check, count] : outcome.checks) {
        m_sum.checks[check].applied += count.applied;
        m_sum.checks[check].excused += count.excused;
        m_runsWith[check] += count.applied > count.excused ? 1 : 0;
    }
}

bool Totals::reportChecks(bool haveTeam) const
{
    constexpr int enoughRuns = 50;
    bool isAnyIdle = false;
    for (int check = 0; check < checkNames.size(); ++check) {
        if ((static_cast<Check>(check) >= Check::TeamFiring) != haveTeam)
            continue;
        const auto [applied, excused] = countOf(m_sum.checks, check);
        const int runs = countOf(m_runsWith, check);
        const bool isIdle = m_runs >= enoughRuns && (haveTeam ? 10 : 2) * runs < m_runs; // a team has few events of each kind
        isAnyIdle |= isIdle;
        QTextStream(stdout) << checkNames[check] << ": applied " << applied << " times, excused " << excused << " times, in force in "
                            << runs << " of " << m_runs << (isIdle ? " runs, which is a FAULT OF THE SIMULATOR\n" : " runs\n");
    }
    return !isAnyIdle;
}

bool Totals::reportPairs() const
{
    Outcome missing;
    for (int kind = 0; kind < faultNames.size(); ++kind) {
        for (int phase = 0; phase < phaseNames.size(); ++phase)
            missing.pairs.emplace(static_cast<Fault::Kind>(kind), static_cast<OutagePhase>(phase));
    }
    std::erase_if(missing.pairs, [this](const auto &pair) { return m_sum.pairs.contains(pair); });
    QTextStream(stdout) << m_sum.pairs.size() << " pairs of fault and phase were reached, and " << missing.pairs.size() << " were not "
                        << missing.pairsText() << '\n';
    return missing.pairs.empty();
}

} // namespace mdash::simulator
