#include "features/views/panels/variablerun.h"

#include "features/datasources/queries/queryzone.h"
#include "model/failurereason.h"
#include "platform/work/measured.h"

#include <utility>

namespace mdash {
namespace {

constexpr Millis optionsKept = keptForViewers, lastOptionsKept = std::chrono::hours(1);

} // namespace

VariableRun::VariableRun(const ViewParts &parts, std::shared_ptr<RunSources> sources, OrgId orgId, DashboardModelPtr dashboard,
                         VariableContext context, MovingEnds moving, QTimeZone zone)
    : m_parts(parts), m_sources(std::move(sources)), m_orgId(orgId), m_zone(std::move(zone)),
      m_range(sharedRange(context.range, moving, optionsKept)), m_dashboard(std::move(dashboard)),
      m_resolver(m_dashboard, std::move(context))
{}

void VariableRun::begin(std::function<void()> onProgress)
{
    m_onProgress = std::move(onProgress);
    advance();
}

void VariableRun::cancel()
{
    m_onProgress = nullptr;
    m_tickets.clear();
}

void VariableRun::advance()
{
    std::vector<VariableQuestion> questions;
    measureInto(m_memory, [&] { questions = m_resolver.advance(); });
    for (const VariableQuestion &question : questions)
        ask(question, [self = shared_from_this(), index = question.index](const VariableAnswer &values) { self->onAnswer(index, values); });
    if (const auto tell = m_onProgress)
        tell();
}

void VariableRun::ask(const VariableQuestion &question, Done done)
{
    const auto source = m_sources->find(question.source.uid);
    if (!source) {
        m_parts.post([done = std::move(done), error = source.error()] { done(tl::unexpected(error)); });
        return;
    }
    const DataSourceSettings &settings = *source->settings;
    DataQuery asked; // only for its key
    asked.datasourceUid = settings.uid;
    asked.queryType = "variable";
    asked.model = withViewerZone(question.query, question.source.type, m_zone);
    const VariableModel &variable = m_dashboard->variables[question.index];
    const bool followsRange = variable.refresh == VariableModel::Refresh::OnTimeRange;
    const bool isKept = m_parts.lastOptions && !m_rangeText.empty() && (followsRange || m_loadedRange == m_range);
    const std::string keptAs = isKept ? m_rangeText + flightKey(m_orgId, settings, asked) : std::string();
    const TimePoint now = m_parts.clock.now();
    const auto last = isKept ? m_parts.lastOptions->find(keptAs, now) : nullptr;
    asked.range = followsRange ? m_range : m_loadedRange;
    const bool isShared = last && last->range == asked.range && now - last->at < optionsKept; // its flight still has it
    if (last && m_keptAge > Millis(0) && !isShared && now - last->at < m_keptAge + optionsKept) {
        m_hasOldOptions = true;
        m_parts.post([done = std::move(done), last] { done(*last->values); });
        return;
    }
    const auto start = [&](const VariableFlights::Unwanted &) {
        return source->backend->variableValues(settings, asked.model, asked.range);
    };
    const Millis keepFor = m_reuses ? keptForReuse : optionsKept;
    const auto onValues = [&parts = m_parts, keptAs = isShared ? std::string() : keptAs, now, range = asked.range,
                           done = std::move(done)](const VariableFlights::Shared &values) {
        if (!keptAs.empty() && *values)
            parts.lastOptions->put(keptAs, std::make_shared<LastOptions>(LastOptions{values, range, now}), sizeOf(*values),
                                   now + lastOptionsKept);
        parts.post([done, values] { done(*values); });
    };
    m_tickets.push_back(m_parts.variables.join(flightKey(m_orgId, settings, asked), keepFor, start, onValues));
}

void VariableRun::onAnswer(std::size_t index, const VariableAnswer &values)
{
    if (!m_onProgress)
        return;
    m_hasFailed |= !values;
    const auto withReason = [this](const Error &error) { return withFailureReason(error, m_showsFailureReasons); };
    measureInto(m_memory, [&] { m_resolver.answer(index, values.map_error(withReason)); });
    advance();
}

} // namespace mdash
