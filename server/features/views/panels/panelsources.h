#pragma once

#include "features/datasources/queries/datasourcequery.h"
#include "features/views/panels/annotations.h"
#include "model/principal.h"
#include "panels/links/sourcelinks.h"
#include "panels/queries/missingsources.h"
#include "panels/upgrade/upgrade.h"

#include <memory>
#include <string>
#include <vector>

namespace mdash {

/// A dashboard as it is stored, and what the caller may do with it.
struct StoredDashboard
{
    DashboardId id;  // not set: not saved yet
    std::string uid;
    int version = 0;
    std::shared_ptr<const std::string> json;
    std::string folderUid, folderTitle;
    bool canEdit = false;
    bool isStarred = false;
    std::optional<std::chrono::milliseconds> staleFor{}; // it is from memory, as old as this
};

/// A dashboard that a list of links names.
struct NamedDashboard
{
    std::string uid;
    std::string title;
    std::string url; // without the sub path
};

/// Some library panels as they are now.
struct LibraryState
{
    std::string mark; // equal for the same panels in the same versions; empty for none
    std::function<Result<LibraryModels>()> models;
};

struct ViewSubject;

/// What views need of dashboards and data sources. One per worker, on its thread.
class PanelSources
{
public:
    virtual ~PanelSources() = default;
    /// Fails with NotFound, or Forbidden if @p caller may not view it.
    [[nodiscard]] virtual Result<StoredDashboard> dashboard(const Principal &caller, const QString &uid) = 0;
    /// Dashboards with one of @p tags that @p caller may view, by title.
    [[nodiscard]] virtual Result<std::vector<NamedDashboard>> dashboardsTagged(const Principal &caller, const std::vector<std::string> &tags) = 0;
    [[nodiscard]] virtual Result<DataSourceList> dataSources(OrgId orgId) = 0;
    [[nodiscard]] virtual Result<std::vector<SourceChoice>> sourceChoices(DashboardId id) = 0;
    /// As they were before they were deleted or renamed.
    [[nodiscard]] virtual Result<std::vector<FormerSource>> formerSources(OrgId orgId) = 0;
    virtual Result<void> keepSourceChoices(OrgId orgId, DashboardId id, const std::vector<SourceChoice> &choices) = 0;
    /// Of those among @p uids that @p caller may see.
    [[nodiscard]] virtual Result<LibraryState> library(const Principal &caller, const QStringList &uids) = 0;
    /// What the dashboard's annotation queries of the built-in source find; nothing while the database does not answer.
    /// Adds to @p notices for each query that finds more than its limit.
    [[nodiscard]] virtual Result<std::vector<AnnotationItem>> storedAnnotations(const ViewSubject &subject, const Scope &scope,
                                                                                std::vector<Notice> &notices) = 0;
    /// Those of the organisation. None in a view that is served from memory, which says so itself.
    [[nodiscard]] virtual Result<std::vector<CorrelationLink>> correlations(const Principal &caller) = 0;
    /// Empty while the database does not answer.
    [[nodiscard]] virtual QString organisationName(OrgId orgId) = 0;
    /// Fails with NotFound.
    [[nodiscard]] virtual Result<std::shared_ptr<const DataSourceSettings>> settings(OrgId orgId, const std::string &uid) = 0;
    /// Who asks data sources of @p type; nullptr if nobody can.
    [[nodiscard]] virtual DataSourceBackend *backend(std::string_view type) = 0;
};

} // namespace mdash
