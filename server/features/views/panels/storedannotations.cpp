#include "features/views/panels/storedannotations.h"

#include "base/try.h"
#include "base/utf8.h"
#include "panels/fields/viewcolours.h"

namespace mdash {
namespace {

std::vector<AnnotationModel> storedAnnotationQueries(const ViewSubject &view)
{
    std::vector<AnnotationModel> queries;
    for (const AnnotationModel *each : enabledAnnotationsOf(view)) {
        if (readsStoredAnnotations(*each))
            queries.push_back(*each);
    }
    if (std::ranges::none_of(view.dashboard->model->annotations, &AnnotationModel::builtIn))
        queries.push_back({.name = "Annotations & Alerts", .colour = "blue", .builtIn = true});
    return queries;
}

/// Empty if the query selects nothing.
std::optional<AnnotationFilter> storedAnnotationFilter(const ViewSubject &view, const AnnotationModel &query, const Scope &scope)
{
    const JsonValue target = query.model["target"]["type"].exists() ? query.model["target"] : query.model;
    AnnotationFilter filter{.from = std::max<qint64>(view.range.from.time_since_epoch().count(), 1),
                            .to = view.range.to.time_since_epoch().count(),
                            .matchesAnyTag = target["matchAny"].boolean(),
                            .limit = std::clamp<qint64>(target["limit"].integer(100), 1, 2'000)};
    if (target["type"].string(query.builtIn ? "dashboard" : "tags") == "dashboard") {
        filter.dashboardId = view.stored.id.value;
        return view.stored.id.isSet() ? std::optional(filter) : std::nullopt;
    }
    for (const JsonValue &tag : target["tags"].elements()) {
        const QString text = fromUtf8(interpolate(tag.string(), scope, "pipe"));
        filter.tags << (text == tag.text() ? QStringList{text} : text.split(u'|'));
    }
    filter.tags = tidyAnnotationTags(filter.tags);
    return filter.tags.isEmpty() ? std::nullopt : std::optional(filter);
}

AnnotationItem itemOfAnnotation(const StoredAnnotation &annotation, const AnnotationModel &query)
{
    AnnotationItem item{.time = annotation.time,
                        .title = annotation.text.section(u'\n', 0, 0).toStdString(),
                        .text = annotation.text.section(u'\n', 1).toStdString(),
                        .colour = colourNamed(query.colour)};
    if (annotation.timeEnd > annotation.time)
        item.timeEnd = annotation.timeEnd;
    for (const QString &tag : annotation.tags)
        item.tags.push_back(tag.toStdString());
    return item;
}

} // namespace

Result<std::vector<AnnotationItem>> storedAnnotationsOf(AnnotationsService &annotations, const ViewSubject &view, const Scope &scope,
                                                        std::vector<Notice> &notices)
{
    const DashboardModelPtr &dashboard = view.dashboard->model;
    std::vector<AnnotationItem> items;
    std::set<std::pair<qint64, std::vector<qint64>>> shown; // several queries may find the same annotation
    for (const AnnotationModel &query : storedAnnotationQueries(view)) {
        auto filter = storedAnnotationFilter(view, query, scope);
        if (!filter)
            continue;
        const std::vector<qint64> panels = panelsOf(query, *dashboard);
        const qint64 limit = filter->limit;
        ++filter->limit; // to learn whether there are more
        std::vector<StoredAnnotation> found = TRY(annotations.shownOn(view.caller, view.stored.id, *filter));
        if (std::ssize(found) > limit) {
            found.resize(static_cast<std::size_t>(limit));
            notices.push_back(annotationsLimitedNotice(query, limit));
        }
        for (const StoredAnnotation &annotation : found) {
            const bool isOfPanel = filter->dashboardId != 0 && annotation.panelId != 0;
            if (isOfPanel && !panels.empty() && std::ranges::count(panels, annotation.panelId) == 0)
                continue;
            AnnotationItem item = itemOfAnnotation(annotation, query);
            item.panels = isOfPanel ? std::vector{annotation.panelId} : panels;
            if (shown.emplace(annotation.id, item.panels).second)
                items.push_back(std::move(item));
        }
    }
    std::ranges::stable_sort(items, {}, &AnnotationItem::time);
    return items;
}

} // namespace mdash
