#include "features/dashboards/search/paneltitles.h"

#include "features/dashboards/content/slug.h"

namespace mdash {
namespace {

void collectPanelTitles(const JsonValue &owner, PanelTitles &titles)
{
    const auto add = [&](const JsonValue &panel) {
        const QString uid = panel["libraryPanel"]["uid"].text();
        if (uid.isEmpty() || !problemWithUid(uid))
            titles.append({panel["id"].integer(), uid.isEmpty() ? panel["title"].text() : QString(), uid});
    };
    for (const JsonValue &row : owner["rows"].elements())
        collectPanelTitles(row, titles);
    for (const JsonValue &panel : owner["panels"].elements()) {
        if (panel["type"].string() == "row")
            collectPanelTitles(panel, titles);
        else
            add(panel);
    }
    for (const JsonMember &element : owner["elements"].members())
        add(element.value["spec"]);
}

} // namespace

PanelTitles panelTitlesIn(const JsonValue &dashboard)
{
    PanelTitles titles;
    collectPanelTitles(dashboard["spec"].isObject() ? dashboard["spec"] : dashboard, titles);
    titles.squeeze();
    return titles;
}

std::optional<PanelTitles> PanelTitleCache::find(qint64 id, qint64 version)
{
    const std::scoped_lock lock(m_mutex);
    const auto *found = m_versions.object(id);
    return found && found->first == version ? std::optional(found->second) : std::nullopt;
}

void PanelTitleCache::insert(qint64 id, qint64 version, const PanelTitles &titles)
{
    constexpr qsizetype overhead = 96;
    qsizetype bytes = overhead;
    for (const PanelTitle &each : titles)
        bytes += overhead + 2 * (each.title.size() + each.libraryUid.size());
    const std::scoped_lock lock(m_mutex);
    m_versions.insert(id, new std::pair(version, titles), bytes);
}

void PanelTitleCache::clear()
{
    const std::scoped_lock lock(m_mutex);
    m_versions.clear();
}

} // namespace mdash
