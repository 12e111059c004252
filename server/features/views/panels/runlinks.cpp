#include "features/views/panels/runlinks.h"

namespace mdash {

void RunLinks::addTo(QueryResults &results, const PanelModel &panel, const PanelPlan &plan, RunSources &queried)
{
    if (m_subject.isPublished())
        return;
    for (const PlannedQuery &planned : plan.queries) {
        const auto result = results.find(planned.query.refId);
        const auto source = queried.find(planned.source.uid);
        if (result == results.end() || !source)
            continue;
        if (const auto settings = JsonDocument::parse(source->settings->jsonData))
            addSourceLinks(result->second.frames, settings->root(), rights());
        if (panel.type == "logs" || panel.type == "table")
            addCorrelations(result->second.frames, planned.source.uid);
    }
}

void RunLinks::addCorrelations(Frames &frames, const std::string &sourceUid)
{
    if (!m_correlations)
        m_correlations = m_sources.correlations(m_subject.caller);
    const auto &correlations = *m_correlations;
    if (!correlations)
        return noteMissingLinks(frames, correlations.error().detail);
    for (const CorrelationLink &correlation : *correlations) {
        if (correlation.sourceUid == sourceUid)
            addCorrelationLinks(frames, correlation, rights());
    }
}

LinkRights RunLinks::rights() const
{
    return {m_subject.mayQuery, [this](std::string_view uid) { return findTraceSource(m_list, std::string(uid)) != nullptr; }};
}

const DataSourceEntry *findTraceSource(const DataSourceList &list, const std::string &uid)
{
    const DataSourceEntry *source = uid.empty() ? nullptr : list.find({uid, {}});
    if (!source || source->uid != uid)
        return nullptr;
    const QueryLanguage language = queryLanguageOf(source->type);
    return language == QueryLanguage::TraceQl || language == QueryLanguage::SpanSearch ? source : nullptr;
}

ExploreTargets RunLinks::exploreTargets() const
{
    if (m_subject.isPublished() || !m_subject.mayQuery)
        return {};
    return exploreTargetsIn(m_list, m_sources);
}

ExploreTargets exploreTargetsIn(const DataSourceList &list, PanelSources &sources)
{
    return [&list, &sources](const std::string &uid) -> std::optional<ExploreTarget> {
        const DataSourceEntry *source = uid.empty() ? nullptr : list.find({uid, {}});
        if (!source)
            return std::nullopt;
        return ExploreTarget{source->uid, source->name, source->type, sources.backend(source->type) != nullptr};
    };
}

} // namespace mdash
