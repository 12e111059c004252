#include "panels/queries/datasourcelist.h"

#include "base/utf8.h"
#include "panels/sourcetypes/sourcetype.h"

#include <algorithm>

using namespace Qt::Literals::StringLiterals;

namespace mdash {

DataSourceList::DataSourceList(std::vector<DataSourceEntry> entries) : m_entries(std::move(entries))
{
    std::stable_sort(m_entries.begin(), m_entries.end(), [](const auto &a, const auto &b) { return a.name < b.name; });
}

const DataSourceEntry *DataSourceList::find(const SourceRef &ref) const
{
    if (const auto found = m_standIns.find({ref.uid, ref.type}); found != m_standIns.end())
        return &m_entries[found->second];
    const bool isUnknownVariable = ref.uid.starts_with('$') || ref.uid.starts_with("[[");
    if (ref.uid.empty() || ref.uid == "default" || isUnknownVariable)
        return defaultOf(ref.type);
    for (const auto member : {&DataSourceEntry::uid, &DataSourceEntry::name}) {
        const auto found = std::find_if(m_entries.begin(), m_entries.end(), [&](const auto &entry) { return entry.*member == ref.uid; });
        if (found != m_entries.end())
            return &*found;
    }
    const auto renamed = std::ranges::find_if(m_entries, [&](const DataSourceEntry &entry) { return entry.wasNamed(ref.uid); });
    return renamed == m_entries.end() ? nullptr : &*renamed;
}

void DataSourceList::standIn(const SourceRef &ref, const std::string &uid)
{
    if (const auto found = std::ranges::find(m_entries, uid, &DataSourceEntry::uid); found != m_entries.end())
        m_standIns[{ref.uid, ref.type}] = static_cast<std::size_t>(found - m_entries.begin());
}

std::vector<DataSourceEntry> DataSourceList::ofType(std::string_view type) const
{
    std::vector<DataSourceEntry> found;
    const auto isOfType = [type](const auto &entry) { return plainSourceType(entry.type) == plainSourceType(type); };
    std::ranges::copy_if(m_entries, std::back_inserter(found), isOfType);
    std::ranges::copy_if(m_former, std::back_inserter(found), isOfType);
    if (m_frozenAt)
        std::ranges::stable_sort(found, {},
                                 [this](const DataSourceEntry &entry) { return std::pair(entry.createdAt > *m_frozenAt, entry.name); });
    return found;
}

void DataSourceList::freeze(std::vector<DataSourceEntry> former, std::int64_t time)
{
    m_former = std::move(former);
    m_frozenAt = time;
    for (DataSourceEntry &entry : m_entries) { // provisioning may have deleted it and created it again
        if (std::ranges::count(m_former, entry.name, &DataSourceEntry::name) > 0)
            entry.createdAt = 0;
    }
}

const DataSourceEntry *DataSourceList::defaultOf(std::string_view type) const
{
    for (const DataSourceEntry &entry : m_entries) {
        if (entry.isDefault && (type.empty() || plainSourceType(entry.type) == plainSourceType(type)))
            return &entry;
    }
    const std::vector<DataSourceEntry> candidates = type.empty() ? std::vector<DataSourceEntry>() : ofType(type);
    if (candidates.empty())
        return nullptr;
    const auto formerDefault = std::ranges::find_if(candidates, &DataSourceEntry::isDefault);
    const DataSourceEntry &chosen = formerDefault == candidates.end() ? candidates.front() : *formerDefault;
    const auto found =
        std::ranges::find_if(m_entries, [&](const DataSourceEntry &entry) { return entry.uid == chosen.uid || entry.name == chosen.name; });
    return found == m_entries.end() ? nullptr : &*found;
}

Error sourceNotFound(const SourceRef &ref)
{
    const std::string &named = ref.uid.empty() ? ref.type : ref.uid;
    return {ErrorCode::NotFound,
            named.empty() ? userText("datasources.notFound", u"Data source not found"_s)
                          : userText("panels.dataSourceNotFound", u"Data source not found: %1"_s, named),
            u"datasources.notFound"_s,
            {}};
}

std::string_view plainSourceType(std::string_view type)
{
    const std::string_view id = sourceTypeOf(type).id;
    return id.empty() ? type : id;
}

QueryLanguage queryLanguageOf(std::string_view type)
{
    return sourceTypeOf(type).language;
}

} // namespace mdash
