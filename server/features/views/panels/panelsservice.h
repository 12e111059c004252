#pragma once

#include "features/views/panels/modelcache.h"
#include "features/views/panels/viewcache.h"
#include "features/views/panels/viewoutline.h"
#include "features/views/panels/viewparts.h"
#include "features/views/panels/viewsubject.h"
#include "panels/links/spanlinks.h"
#include "platform/work/bodystream.h"

#include <QFuture>

#include <memory>
#include <variant>

namespace mdash {

struct OptionsRequest
{
    QString uid;
    std::string variable;
    std::string label;  // of an ad-hoc filter: its values are asked for; empty = the names of labels
    std::string search; // part of the text, without case; empty = all
    std::size_t page = 1;
    ViewRequest view; // chosen variables and time range
};

/// A part of the options of a variable.
struct OptionsPage
{
    std::vector<VariableOption> options;
    std::size_t total = 0; // that fit the search
    std::size_t page = 1;
};

/// The lines of a view: as they are computed, or all at once from the cache.
using ViewBody = std::variant<std::shared_ptr<BodyStream>, JoinedText>;

/// Shows dashboards (docs/architecture.md, How a panel travels). One per worker, on its thread.
class PanelsService
{
public:
    PanelsService(ViewParts parts, ModelCache &models, ViewCache &views) : m_parts(std::move(parts)), m_models(models), m_views(views) {}

    /// The stream of a stored dashboard's lines, which begins at once. Fails with NotFound or Forbidden as reading the dashboard does,
    /// with InvalidInput for a time or zone that is none, or a dashboard that cannot be read.
    [[nodiscard]] Result<std::shared_ptr<BodyStream>> view(const Principal &caller, const QString &uid, ViewRequest request);
    /// As view(), for dashboard JSON that is not stored. The caller must have been let to query.
    [[nodiscard]] Result<std::shared_ptr<BodyStream>> preview(const Principal &caller, std::string dashboard, ViewRequest request);
    /// One trace as a panel, also for callers who may not query: its ID comes from a saved panel, and cannot be guessed.
    [[nodiscard]] Result<std::shared_ptr<BodyStream>> trace(const Principal &caller, const std::string &sourceUid, const std::string &id,
                                                            ViewRequest request);
    /// Options of a variable that a page did not get at once; of an ad-hoc filter, labels and their values. Fails also with NotFound if
    /// there is no such variable.
    [[nodiscard]] QFuture<Result<OptionsPage>> options(const Principal &caller, const OptionsRequest &request);

    /// The links to logs and metrics that the data source @p sourceUid defines for one of its spans.
    [[nodiscard]] Result<view::Links> spanLinks(const Principal &caller, const std::string &sourceUid, const LinkedSpan &span);
    /// The data sources that dashboard JSON names and that are not here. Fails with InvalidInput if it cannot be read.
    [[nodiscard]] Result<std::vector<MissingSource>> missingSources(const Principal &caller, std::string_view dashboard);
    /// Fails with Forbidden unless the caller may edit the dashboard, with InvalidInput for a choice that is not offered.
    Result<void> chooseSources(const Principal &caller, const QString &uid, const std::vector<SourceChoice> &choices);

    struct Loaded
    {
        StoredDashboard stored;
        LoadedDashboardPtr dashboard;
    };
    /// The two halves of view(), for those who show a dashboard on other terms. The second asks for no right.
    [[nodiscard]] Result<Loaded> load(const Principal &caller, const QString &uid);
    [[nodiscard]] Result<std::shared_ptr<BodyStream>> view(const Principal &caller, Loaded loaded, ViewRequest request, ViewTerms terms);
    /// Stores the guessed substitutes for the dashboard's missing data sources as choices. Asks for no right.
    Result<void> keepGuessedSources(OrgId orgId, const Loaded &loaded);
    /// As view(), but shares what is computed with other viewers. `terms.onAnswers` is not called for cached panels, and must do the
    /// same for all visitors.
    [[nodiscard]] Result<ViewBody> sharedView(const Principal &caller, Loaded loaded, ViewRequest request, ViewTerms terms = {});
    /// Calls @p done on this thread when the view that writes @p lines is over.
    void await(const std::shared_ptr<BodyStream> &lines, OnViewOutline done) const
    {
        readViewOutline(lines, m_parts.post, std::move(done));
    }

private:
    std::vector<MissingSource> addStandInsOf(OrgId orgId, const Loaded &loaded, DataSourceList &sources, bool guesses = true);
    Result<LoadedDashboardPtr> modelFor(const Principal &caller, DashboardId id, int version, std::string_view json);
    struct Prepared
    {
        ViewSubject subject;
        DataSourceList sources;
        bool isPreview = false;
    };
    Result<Prepared> prepare(const Principal &caller, Loaded loaded, ViewRequest request, bool trusted, ViewTerms terms = {});
    Result<std::shared_ptr<BodyStream>> begin(Prepared view, ViewCacheAccess cache = {});

    const ViewParts m_parts;
    ModelCache &m_models;
    ViewCache &m_views;
};

} // namespace mdash
