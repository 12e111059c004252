#include "features/dashboards/search/panelsearch.h"

#include "base/try.h"
#include "platform/work/workers.h"

#include <QDeadlineTimer>
#include <QPromise>

#include <span>

namespace mdash {
namespace {

struct PanelSearchRun
{
    Result<PanelTitles> titlesOf(const SearchHit &hit) const
    {
        if (hit.isFolder)
            return PanelTitles();
        if (auto cached = parts.caches.dashboards.find(hit.id, hit.version))
            return *std::move(cached);
        const auto text = TRY(parts.dashboards.data(DashboardId{hit.id}, hit.version));
        if (!text) // deleted meanwhile
            return PanelTitles();
        const JsonDocument json = TRY(JsonDocument::parse(*text));
        PanelTitles titles = panelTitlesIn(json.root());
        parts.caches.dashboards.insert(hit.id, hit.version, titles);
        return titles;
    }

    Result<PanelTitles> titlesOf(const LibraryVersion &element) const
    {
        if (auto cached = parts.caches.library.find(element.id, element.version))
            return *std::move(cached);
        PanelTitles titles;
        const auto models = TRY(parts.library.models(caller.orgId, {element}));
        for (const auto &[uid, model] : models) {
            const JsonDocument json = TRY(JsonDocument::parse(model));
            titles.append({0, json.root()["title"].text(), QString::fromStdString(uid)});
            parts.caches.library.insert(element.id, element.version, titles);
        }
        return titles;
    }

    Result<void> readLibraryTitles(const std::vector<PanelTitles> &dashboards)
    {
        constexpr qsizetype uidsPerStatement = 500;
        QStringList uids;
        for (const PanelTitles &titles : dashboards) {
            for (const PanelTitle &panel : titles) {
                if (!panel.libraryUid.isEmpty() && libraryTitles.try_emplace(panel.libraryUid).second)
                    uids.append(panel.libraryUid);
            }
        }
        for (qsizetype first = 0; first < uids.size(); first += uidsPerStatement) {
            const auto readable = TRY(parts.library.versions(caller, uids.mid(first, uidsPerStatement)));
            for (const LibraryVersion &element : readable) {
                const PanelTitles titles = TRY(titlesOf(element));
                for (const PanelTitle &panel : titles)
                    libraryTitles[panel.libraryUid] = panel.title;
            }
        }
        return {};
    }

    void consider(SearchHit hit, const PanelTitles &titles)
    {
        for (const PanelTitle &panel : titles) {
            const QString &title = panel.libraryUid.isEmpty() ? panel.title : libraryTitles[panel.libraryUid];
            if (title.contains(query.text, Qt::CaseInsensitive))
                hit.panels.push_back({panel.id, title});
        }
        if ((!hit.panels.empty() || hit.title.contains(query.text, Qt::CaseInsensitive)) && query.offset-- <= 0)
            hits.push_back(std::move(hit));
    }

    [[nodiscard]] bool isDone() const
    {
        return next == candidates->size() || std::ssize(hits) >= query.limit || (isUnwanted && *isUnwanted);
    }

    Result<void> searchBriefly()
    {
        constexpr std::size_t largestBatch = 2'000;
        if (!candidates)
            return tl::unexpected(candidates.error());
        const QDeadlineTimer deadline(std::chrono::milliseconds(30));
        std::vector<PanelTitles> batch;
        for (const SearchHit &hit : std::span(*candidates).subspan(next)) {
            PanelTitles titles = TRY(titlesOf(hit));
            batch.push_back(std::move(titles));
            if (batch.size() == largestBatch || deadline.hasExpired())
                break;
        }
        TRY(readLibraryTitles(batch));
        for (std::size_t i = 0; i < batch.size() && !isDone(); ++i)
            consider(std::move((*candidates)[next++]), batch[i]);
        return {};
    }

    const PanelSearch &parts;
    Principal caller;
    SearchQuery query;
    std::shared_ptr<const std::atomic<bool>> isUnwanted;
    Result<std::vector<SearchHit>> candidates;
    std::size_t next = 0;
    std::vector<SearchHit> hits{};
    std::map<QString, QString> libraryTitles{}; // by uid; empty if the caller may not read the panel
    QPromise<Result<std::vector<SearchHit>>> promise{};
};

void continuePanelSearch(const std::shared_ptr<PanelSearchRun> &run)
{
    const Result<void> searched = run->searchBriefly();
    if (searched && !run->isDone())
        return run->parts.afterWaitingRequests([run, &worker = run->parts.worker] { worker.post([run] { continuePanelSearch(run); }); });
    run->promise.addResult(searched.map([&] { return std::move(run->hits); }));
    run->promise.finish();
}

} // namespace

QFuture<Result<std::vector<SearchHit>>> PanelSearch::search(const Principal &caller, const SearchQuery &query,
                                                            std::shared_ptr<const std::atomic<bool>> isUnwanted) const
{
    SearchQuery anyTitle = query;
    anyTitle.text.clear();
    anyTitle.offset = 0;
    anyTitle.limit = std::numeric_limits<qint64>::max();
    const auto run =
        std::make_shared<PanelSearchRun>(PanelSearchRun{*this, caller, query, std::move(isUnwanted), content.search(caller, anyTitle)});
    run->promise.start();
    continuePanelSearch(run);
    return run->promise.future();
}

} // namespace mdash
