#pragma once

#include "features/views/panels/queryplanner.h"
#include "features/views/panels/runsources.h"
#include "features/views/panels/viewsubject.h"
#include "panels/links/exploretarget.h"

namespace mdash {

/// The links that data sources and correlations add to the panels of one request. Public dashboards and snapshots get none, because
/// links reveal settings and query text. The arguments must outlive it.
class RunLinks
{
public:
    RunLinks(PanelSources &sources, const ViewSubject &subject, const DataSourceList &list)
        : m_sources(sources), m_subject(subject), m_list(list)
    {}

    void addTo(QueryResults &results, const PanelModel &panel, const PanelPlan &plan, RunSources &queried);
    /// Empty if the caller may not write queries.
    [[nodiscard]] ExploreTargets exploreTargets() const;

private:
    [[nodiscard]] LinkRights rights() const;
    void addCorrelations(Frames &frames, const std::string &sourceUid);

    PanelSources &m_sources;
    const ViewSubject &m_subject;
    const DataSourceList &m_list;
    std::optional<Result<std::vector<CorrelationLink>>> m_correlations; // read on first use
};

/// Null unless @p uid is a data source of traces.
[[nodiscard]] const DataSourceEntry *findTraceSource(const DataSourceList &list, const std::string &uid);

/// Both arguments must outlive the result.
[[nodiscard]] ExploreTargets exploreTargetsIn(const DataSourceList &list, PanelSources &sources);

} // namespace mdash
