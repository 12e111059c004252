#pragma once

#include "base/id.h"
#include "panels/dashboardmodel.h"
#include "panels/queries/missingsources.h"
#include "panels/upgrade/upgrade.h"

#include <QStringList>

#include <functional>

#include <list>
#include <map>
#include <mutex>
#include <string>
#include <tuple>
#include <unordered_map>
#include <utility>
#include <vector>

namespace mdash {

/// An upgraded dashboard with what is worth finding out once.
struct LoadedDashboard
{
    LoadedDashboard(DashboardModelPtr upgraded, std::string_view json);

    qint64 serial; // unique in this process
    std::string contentHash; // with its library panels; equal on all nodes
    DashboardModelPtr model;
    bool namesOrganisation; // `${__org.name}` stands in it
    std::vector<NamedSource> sources;
    QStringList libraryUids;
    std::unordered_map<const PanelModel *, std::vector<std::string>> names; // that each panel's texts and queries refer to
};
using LoadedDashboardPtr = std::shared_ptr<const LoadedDashboard>;

/// The dashboards that were viewed last, upgraded. A version never changes, so nothing here is old. One per node; thread-safe.
class ModelCache
{
public:
    explicit ModelCache(std::size_t maxBytes = 24u << 20) : m_maxBytes(maxBytes) {}

    /// The dashboard @p id in @p version, whose stored JSON is @p json. Not kept if the id is not set. By id, for a uid may be
    /// given again to another dashboard. Fails as upgradeDashboard() does.
    [[nodiscard]] Result<LoadedDashboardPtr> load(DashboardId id, int version, std::string_view json);

    /// Id, version, and what else the model is made of. With version 0 it is not kept.
    using Key = std::tuple<qint64, int, std::string>;
    struct Source
    {
        std::string json;
        LibraryModels library{};
    };
    /// Calls @p source only if the model is not here.
    [[nodiscard]] Result<LoadedDashboardPtr> load(const Key &key, const std::function<Result<Source>()> &source);

    /// For when the database is away and cannot say which library panels somebody may see.
    void noteShown(const Key &key, UserId reader);
    /// Null if it is not here any more.
    [[nodiscard]] LoadedDashboardPtr lastShown(DashboardId id, int version, UserId reader);
    /// As DashboardBodies::clear().
    void clear();

private:
    struct Held
    {
        LoadedDashboardPtr dashboard;
        std::size_t bytes = 0;
        std::list<Key>::iterator place; // in m_recent
        std::map<qint64, std::weak_ptr<const LoadedDashboard>> shown{}; // the same with library panels, by reader
    };
    void put(const Key &key, const LoadedDashboardPtr &dashboard, std::size_t bytes);

    const std::size_t m_maxBytes;
    std::mutex m_mutex; // guards the rest
    std::map<Key, Held> m_held;
    std::list<Key> m_recent; // most recent first
    std::size_t m_bytes = 0;
};

} // namespace mdash
