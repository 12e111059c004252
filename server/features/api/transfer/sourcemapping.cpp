#include "features/api/transfer/sourcemapping.h"

#include "base/commontexts.h"
#include "panels/queries/sourcereferences.h"

using namespace Qt::Literals::StringLiterals;

namespace mdash {

Result<SourceMapping> SourceMapping::of(const std::vector<ExportedDataSource> &exported, DataSourceList local)
{
    SourceMapping mapping;
    for (const ExportedDataSource &source : exported) {
        const std::string chosen = source.mapTo.value_or("");
        if (!chosen.empty() &&
            std::ranges::count(source.type.empty() ? local.all() : local.ofType(source.type), chosen, &DataSourceEntry::uid) == 0)
            return fail(ErrorCode::InvalidInput,
                        userText("transfer.unknownMapTo",
                                 u"mapTo of \"%1\" is \"%2\": expected the uid of a data source of the same type"_s, source.uid, chosen));
        mapping.m_exported.insert_or_assign(source.uid, source); // a uid takes precedence over a name
        mapping.m_exported.emplace(source.name, source);
    }
    mapping.m_local = std::move(local);
    return mapping;
}

const DataSourceEntry *SourceMapping::replacementOf(const SourceRef &ref, UserTextList &notes) const
{
    const auto listed = m_exported.find(ref.uid);
    if (listed == m_exported.end() && m_local.find(ref))
        return nullptr;
    const ExportedDataSource foreign = listed == m_exported.end() ? ExportedDataSource{ref.uid, {}, ref.type} : listed->second;
    const std::string &name = foreign.name.empty() ? foreign.uid : foreign.name;
    const DataSourceEntry *source = foreign.mapTo ? m_local.find(foreign.mapTo->empty() ? ref : SourceRef{*foreign.mapTo, {}})
                                                  : correspondingSource({foreign.uid, name, foreign.type}, m_local.all());
    if (!source)
        notes.append(userText("transfer.sourceMissing", u"No data source for %1."_s, name));
    else if (!foreign.mapTo && source->uid != foreign.uid && source->name != name)
        notes.append(userText("transfer.sourceByType", u"%1 is replaced by %2, the only data source of its type."_s, name, source->name));
    return source;
}

std::string SourceMapping::apply(const JsonValue &json, UserTextList &notes) const
{
    std::string mapped = withReplacedSources(json, [&](const SourceRef &ref) { return replacementOf(ref, notes); });
    notes = withoutDuplicates(notes);
    return mapped;
}

} // namespace mdash
