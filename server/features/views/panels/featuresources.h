#pragma once

#include "features/dashboards/annotations/annotationsservice.h"
#include "features/dashboards/dashboards/dashboardsservice.h"
#include "features/dashboards/library/libraryservice.h"
#include "features/dashboards/search/searchservice.h"
#include "features/datasources/correlations/correlationsservice.h"
#include "features/datasources/datasources/datasourcesservice.h"
#include "features/datasources/queries/querybackends.h"
#include "features/identity/organisations/organisationsservice.h"
#include "features/views/panels/panelsources.h"
#include "features/views/panels/seensources.h"
#include "features/views/panels/sourcechoicesstore.h"

namespace mdash {

/// Dashboards and data sources as their features keep them; while the database does not answer, as they were seen last. One per
/// worker.
class FeatureSources final : public PanelSources
{
public:
    /// @p subUrl: the path under which the node is served, without a slash at its end. @p home: JSON of the dashboard `~home`.
    FeatureSources(Database &database, DashboardsService &dashboards, SearchService &search, DataSourcesService &dataSources,
                   OrganisationsService &organisations, SeenSources &seen, const QueryBackends &backends, QString subUrl,
                   const std::string &home, AnnotationsService &annotations, LibraryService &library, CorrelationsService &correlations)
        : m_choices(database), m_dashboards(dashboards), m_search(search), m_dataSources(dataSources), m_organisations(organisations),
          m_seen(seen), m_backends(backends), m_subUrl(std::move(subUrl)), m_home(home), m_annotations(annotations), m_library(library),
          m_correlations(correlations)
    {
    }

    Result<StoredDashboard> dashboard(const Principal &caller, const QString &uid) override;
    Result<std::vector<NamedDashboard>> dashboardsTagged(const Principal &caller, const std::vector<std::string> &tags) override;
    Result<DataSourceList> dataSources(OrgId orgId) override;
    Result<std::vector<SourceChoice>> sourceChoices(DashboardId id) override;
    Result<std::vector<FormerSource>> formerSources(OrgId orgId) override;
    Result<void> keepSourceChoices(OrgId orgId, DashboardId id, const std::vector<SourceChoice> &choices) override;
    Result<LibraryState> library(const Principal &caller, const QStringList &uids) override;
    Result<std::vector<AnnotationItem>> storedAnnotations(const ViewSubject &subject, const Scope &scope,
                                                          std::vector<Notice> &notices) override;
    Result<std::vector<CorrelationLink>> correlations(const Principal &caller) override;
    QString organisationName(OrgId orgId) override;
    Result<std::shared_ptr<const DataSourceSettings>> settings(OrgId orgId, const std::string &uid) override;
    DataSourceBackend *backend(std::string_view type) override { return m_backends.find(type); }

private:
    SourceChoicesStore m_choices;
    DashboardsService &m_dashboards;
    SearchService &m_search;
    DataSourcesService &m_dataSources;
    OrganisationsService &m_organisations;
    SeenSources &m_seen;
    const QueryBackends &m_backends;
    QString m_subUrl;
    const std::string &m_home;
    AnnotationsService &m_annotations;
    LibraryService &m_library;
    CorrelationsService &m_correlations;
};

} // namespace mdash
