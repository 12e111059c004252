#pragma once

#include "features/views/panels/expiringcache.h"
#include "features/views/panels/viewlines.h"
#include "features/views/panels/viewsubject.h"

namespace mdash {

/// Everything of a view except its panels, its exact time range and its stored annotations.
struct CachedHead
{
    std::string beforeRange; // the start of the dashboard line; empty if the view has none
    SharedTextPtr afterRange; // the rest of it, and the variable lines
    Scope variables;
    std::vector<WantedPanel> panels; // for a request that lists none
    std::vector<AnnotationItem> annotations; // from data sources
    bool hasAnnotationQueries = false;
};

/// Computed views that viewers share; see README.md. One per node; thread-safe.
struct ViewCache
{
    void removeExpired(TimePoint now)
    {
        panels.removeExpired(now);
        heads.removeExpired(now);
    }

    ExpiringCache<EncodedPanel> panels{24u << 20};
    ExpiringCache<CachedHead> heads{8u << 20};
};

/// The entries of the cache that one request may read and write.
class ViewCacheAccess
{
public:
    /// Finds and stores nothing.
    ViewCacheAccess() = default;
    /// The caller must have been allowed to read the dashboard. @p now is when the request began.
    ViewCacheAccess(ViewCache &cache, const ViewSubject &subject, const DataSourceList &sources, TimePoint now);

    /// A request with `loadedRange` queries its variables over a range of its own. It shares panels once their values are known.
    void noteVariables(const VariableResolver &variables);
    [[nodiscard]] std::shared_ptr<const EncodedPanel> findPanel(const WantedPanel &wanted) const;
    /// @p inputsExpireAt is when the first of the query results and variable values behind it may no longer be reused.
    void putPanel(const WantedPanel &wanted, const EncodedPanel &panel, const PanelPlan &plan, TimePoint inputsExpireAt) const;
    void putHead(CachedHead head, TimePoint inputsExpireAt) const;
    /// All lines of the response, if every part of it is cached and it is small enough to be sent without back-pressure.
    [[nodiscard]] std::optional<JoinedText> findView(const ViewSubject &subject, PanelSources &sources) const;

private:
    [[nodiscard]] std::string keyOf(const WantedPanel &wanted) const;

    ViewCache *m_cache = nullptr;
    std::string m_key; // a hash of all that every line depends on
    std::string m_headKey; // empty if the head cannot be shared
    TimePoint m_now, m_expiresAt;
    bool m_isMoving = false;
    bool m_needsVariables = false; // m_key is incomplete
};

} // namespace mdash
