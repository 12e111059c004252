#pragma once

#include "features/views/panels/annotations.h"
#include "features/views/panels/modelcache.h"
#include "features/views/panels/panelsources.h"
#include "features/views/panels/sharedrange.h"
#include "features/views/panels/viewrequest.h"
#include "panels/layout.h"
#include "panels/variables/builtins.h"
#include "platform/work/worklabel.h"

namespace mdash {

/// What sets snapshots, public dashboards and the views of members apart.
struct ViewTerms
{
    bool isForVisitor = false; // who is told nothing of variables
    bool asksSources = true;
    bool showsAnnotations = true;
    std::vector<AnnotationItem> annotations{}; // of a view that asks no sources
    /// Sees, and may change, what each panel is about to be drawn from. Called on several threads at once.
    std::function<void(const PanelInstance &, const Scope &, PanelPlan &, QueryResults &)> onAnswers{};
    bool needsEachPanel = false; // the view fails if onAnswers may have missed one
    std::optional<TimePoint> snapshotTakenAt{};
    std::optional<qint64> publishedAt{}; // database ms; of a public dashboard

    /// Whether this is a public dashboard or a snapshot, or becomes one.
    [[nodiscard]] bool isPublished() const { return isForVisitor || onAnswers; }
};

/// Who looks at what.
struct ViewSubject
{
    Principal caller;
    StoredDashboard stored;
    LoadedDashboardPtr dashboard;
    ViewRequest request;
    TimeRange range;
    QTimeZone zone = QTimeZone::utc();
    std::string rawFrom, rawTo;
    bool mayQuery = false; // may send query text, so that what he types is trusted
    QString orgName;       // if the dashboard names it
    std::vector<MissingSource> missingSources{};
    ViewTerms terms{};
    const DateFormats *dateFormats = nullptr; // null: the built-in ones

    /// Whether the range depends on the present time. A view that repeats a page's moment rounds its range as the page's view did.
    [[nodiscard]] bool isMoving() const
    {
        return !(request.now && request.reuse) && (rawFrom.starts_with("now") || rawTo.starts_with("now") || !request.rounded.empty());
    }
    [[nodiscard]] MovingEnds movingEnds() const
    {
        const auto isRounded = [this](const char *end) { return request.rounded.find(end) != std::string::npos; };
        return isMoving() ? MovingEnds{followsClock(rawFrom) || isRounded("from"), followsClock(rawTo) || isRounded("to")} : MovingEnds();
    }
    [[nodiscard]] bool isPublished() const { return terms.isPublished(); }
    /// Why a data source could not be reached. Not in views that are published, stored or mailed.
    [[nodiscard]] bool showsFailureReasons() const { return caller.isServerAdmin && !isPublished() && !request.isForRecipients; }
};

/// For the caller of the current Work. @p content is LoadedDashboard::contentHash, or empty before it is loaded.
[[nodiscard]] WorkLabelPtr labelOfView(OrgId orgId, const StoredDashboard &stored, std::string content, bool isPreview = false);
/// First day of the week of the dashboard, else of its reader, else Monday.
[[nodiscard]] Qt::DayOfWeek weekStartOf(const DashboardModel &model, const ViewRequest &request);

/// Whether neither the request nor the dashboard names a time zone.
[[nodiscard]] bool usesBrowserZone(const DashboardModel &model, const ViewRequest &request);

/// What the built-in names of a view stand for.
[[nodiscard]] BuiltInValues builtInsOf(const ViewSubject &subject);

/// The annotation queries that are on: as saved, or as the viewer has switched them. Visitors and hidden queries have no switch.
[[nodiscard]] std::vector<const AnnotationModel *> enabledAnnotationsOf(const ViewSubject &subject);

} // namespace mdash
