#include "features/views/panels/variablerun.h"

#include "model/failurereason.h"

#include <utility>

namespace mdash {
namespace {

constexpr Millis optionsKept = keptForViewers;

} // namespace

VariableRun::VariableRun(const ViewParts &parts, std::shared_ptr<RunSources> sources, OrgId orgId, DashboardModelPtr dashboard,
                         VariableContext context, MovingEnds moving)
    : m_parts(parts), m_sources(std::move(sources)), m_orgId(orgId), m_range(sharedRange(context.range, moving, optionsKept)),
      m_dashboard(std::move(dashboard)), m_resolver(m_dashboard, std::move(context))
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
    for (const VariableQuestion &question : m_resolver.advance())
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
    asked.model = question.query;
    const VariableModel &variable = m_dashboard->variables[question.index];
    asked.range = variable.refresh == VariableModel::Refresh::OnTimeRange ? m_range : m_loadedRange;
    const auto start = [&](const VariableFlights::Unwanted &) {
        return source->backend->variableValues(settings, question.query, asked.range);
    };
    const Millis keepFor = m_reuses ? keptForReuse : optionsKept;
    m_tickets.push_back(m_parts.variables.join(flightKey(m_orgId, settings, asked), keepFor, start,
                                               [&post = m_parts.post, done = std::move(done)](const VariableFlights::Shared &values) {
                                                   post([done, values] { done(*values); });
                                               }));
}

void VariableRun::onAnswer(std::size_t index, const VariableAnswer &values)
{
    if (!m_onProgress)
        return;
    m_hasFailed |= !values;
    m_resolver.answer(index, values.map_error([this](const Error &error) { return withFailureReason(error, m_showsFailureReasons); }));
    advance();
}

} // namespace mdash
