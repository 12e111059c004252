#pragma once

#include "features/views/panels/answers.h"
#include "features/views/panels/runsources.h"
#include "features/views/panels/sharedrange.h"
#include "features/views/panels/viewparts.h"
#include "panels/variables/variableresolver.h"

#include <functional>
#include <memory>
#include <vector>

namespace mdash {

/// Resolves the variables of a dashboard by asking their data sources, independent ones at once. Equal questions of several
/// viewers are one. Lives on one worker's thread and holds itself alive while it waits.
class VariableRun final : public std::enable_shared_from_this<VariableRun>
{
public:
    VariableRun(const ViewParts &parts, std::shared_ptr<RunSources> sources, OrgId orgId, DashboardModelPtr dashboard,
                VariableContext context, MovingEnds moving, QTimeZone zone);

    /// Answers may be as old as `keptForReuse`.
    void reuseAnswers() { m_reuses = true; }
    /// Variables that refresh only on dashboard load are queried over @p range.
    void setLoadedRange(const TimeRange &range) { m_loadedRange = range; }
    /// The page has options that are @p age old, for a range that was chosen as @p rangeText. The last answers serve unless they are older.
    void keepOptions(std::string rangeText, Millis age) { std::tie(m_rangeText, m_keptAge) = std::pair(std::move(rangeText), age); }
    void showFailureReasons(bool shows) { m_showsFailureReasons = shows; }
    /// Calls @p onProgress now and each time that more is known, until every variable is done.
    void begin(std::function<void()> onProgress);
    /// Asks and tells no more; what nobody else waits for is cancelled.
    void cancel();
    using Done = std::function<void(const VariableAnswer &)>;
    /// @p done gets the answer later on this thread, unless cancel() comes before.
    void ask(const VariableQuestion &question, Done done);
    [[nodiscard]] const VariableResolver &resolver() const { return m_resolver; }
    /// Of the variables, and of what else the request keeps until its end.
    [[nodiscard]] const MemoryCharge &memory() const { return m_memory; }
    /// Until when the values so far may be reused; in the past if a query has failed, or old options were kept.
    [[nodiscard]] TimePoint expiresAt() const
    {
        return m_hasFailed || m_hasOldOptions ? TimePoint() : VariableFlights::expiryOf(m_tickets);
    }

private:
    void advance();
    void onAnswer(std::size_t index, const VariableAnswer &values);

    const ViewParts &m_parts;
    const std::shared_ptr<RunSources> m_sources;
    const OrgId m_orgId;
    const QTimeZone m_zone;
    const TimeRange m_range;
    TimeRange m_loadedRange = m_range;
    const DashboardModelPtr m_dashboard;
    bool m_reuses = false;
    bool m_hasFailed = false, m_hasOldOptions = false;
    std::string m_rangeText; // empty if no options are kept
    Millis m_keptAge{0};
    bool m_showsFailureReasons = false;
    const MemoryCharge m_memory{MemoryBudget(MemoryBudget::Owner::Request)};
    VariableResolver m_resolver;
    std::function<void()> m_onProgress;
    std::vector<VariableFlights::Ticket> m_tickets;
};

} // namespace mdash
