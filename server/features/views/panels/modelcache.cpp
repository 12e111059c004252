#include "features/views/panels/modelcache.h"

#include "features/dashboards/library/libraryreferences.h"
#include "panels/queries/querytext.h"
#include "panels/variables/interpolate.h"
#include "platform/work/cpulimit.h"
#include "platform/work/worklabel.h"

#include <algorithm>
#include <atomic>

namespace mdash {
namespace {

std::atomic<qint64> lastDashboardSerial;

std::vector<std::string> namesOf(const PanelModel &panel)
{
    std::vector<std::string> names;
    const auto add = [&names](const std::vector<std::string> &more) {
        for (const std::string &name : more) {
            if (std::find(names.begin(), names.end(), name) == names.end())
                names.push_back(name);
        }
    };
    for (const std::string *text : {&panel.title, &panel.description, &panel.minInterval, &panel.timeFrom, &panel.timeShift,
                                    &panel.timeCompare, &panel.datasource.uid})
        add(referencedNames(*text));
    for (const Target &target : panel.targets) {
        add(referencedNames(target.datasource.uid));
        add(referencedNamesIn(target.model));
        if (target.datasource.isDashboard() || panel.datasource.isDashboard())
            add({"__all_variables"}); // of the panel whose result is shown here
    }
    for (const JsonValue &json : {panel.options, panel.fieldConfig})
        add(referencedNamesIn(json));
    for (const JsonValue &transformation : panel.transformations)
        add(referencedNamesIn(transformation));
    for (const LinkModel &link : panel.links) {
        for (const std::string *text : {&link.title, &link.url, &link.tooltip})
            add(referencedNames(*text));
        if (link.includeVariables)
            add({"__all_variables"});
    }
    return names;
}

/// The parser reserves 14 times its text. Beyond the first few pages of memory, only the part that it fills is resident.
std::size_t estimatedBytes(const LoadedDashboard &dashboard, std::size_t jsonBytes)
{
    constexpr std::size_t fixedBytes = 12u << 10, fullyResidentText = 4u << 10;
    return fixedBytes + 4 * jsonBytes + 10 * std::min(jsonBytes, fullyResidentText) + dashboard.names.size() * 2 * sizeof(PanelModel) +
           dashboard.model->variables.size() * sizeof(VariableModel);
}

} // namespace

LoadedDashboard::LoadedDashboard(DashboardModelPtr upgraded, std::string_view json)
    : serial(++lastDashboardSerial), contentHash(shortHashOf(json)), model(std::move(upgraded)),
      namesOrganisation(json.find("__org.name") != std::string_view::npos), sources(namedSources(*model)),
      libraryUids(libraryUidsIn(model->document.root()))
{
    const auto add = [this](const PanelModel &panel) {
        std::vector<std::string> &needed = names.emplace(&panel, namesOf(panel)).first->second;
        for (const VariableModel &variable : model->variables) {
            if (variable.kind == VariableKind::AdHoc && !panel.targets.empty())
                needed.push_back(variable.name); // no text names them
        }
    };
    for (const PanelModel &panel : model->panels) {
        add(panel);
        std::for_each(panel.panels.begin(), panel.panels.end(), add);
    }
}

Result<LoadedDashboardPtr> ModelCache::load(DashboardId id, int version, std::string_view json)
{
    return load(Key{id.value, id.isSet() ? version : 0, std::string()}, [json] { return Source{std::string(json)}; });
}

Result<LoadedDashboardPtr> ModelCache::load(const Key &key, const std::function<Result<Source>()> &source)
{
    const bool isKept = std::get<int>(key) != 0;
    if (isKept) {
        const std::lock_guard lock(m_mutex);
        if (const auto found = m_held.find(key); found != m_held.end()) {
            m_recent.splice(m_recent.begin(), m_recent, found->second.place);
            return found->second.dashboard;
        }
    }
    auto read = source();
    std::optional<Computation> forAllViewers; // goes on if this one leaves
    if (isKept)
        forAllViewers.emplace(Computation::Limits{.cpuTime = cpuTimeLimit});
    auto model = read.and_then([](const Source &parts) { return upgradeDashboard(parts.json, parts.library); });
    if (!model)
        return tl::unexpected(model.error());
    const std::string json = read->library.empty() ? std::move(read->json) : (*model)->document.root().json();
    auto loaded = std::make_shared<const LoadedDashboard>(std::move(*model), json);
    if (isKept)
        put(key, loaded, estimatedBytes(*loaded, json.size()));
    return loaded;
}

void ModelCache::noteShown(const Key &key, UserId reader)
{
    const std::lock_guard lock(m_mutex);
    const auto bare = m_held.find({std::get<qint64>(key), std::get<int>(key), std::string()}), shown = m_held.find(key);
    if (bare != m_held.end() && shown != m_held.end())
        bare->second.shown[reader.value] = shown->second.dashboard;
}

LoadedDashboardPtr ModelCache::lastShown(DashboardId id, int version, UserId reader)
{
    const std::lock_guard lock(m_mutex);
    const auto bare = m_held.find({id.value, version, std::string()});
    return bare == m_held.end() ? nullptr : bare->second.shown[reader.value].lock();
}

void ModelCache::clear()
{
    const std::lock_guard lock(m_mutex);
    m_held.clear();
    m_recent.clear();
    m_bytes = 0;
}

void ModelCache::put(const Key &key, const LoadedDashboardPtr &dashboard, std::size_t bytes)
{
    const std::lock_guard lock(m_mutex);
    if (bytes > m_maxBytes || m_held.contains(key))
        return;
    m_recent.push_front(key);
    m_held.emplace(key, Held{dashboard, bytes, m_recent.begin()});
    m_bytes += bytes;
    while (m_bytes > m_maxBytes) {
        const auto oldest = m_held.find(m_recent.back());
        m_bytes -= oldest->second.bytes;
        m_held.erase(oldest);
        m_recent.pop_back();
    }
}

} // namespace mdash
