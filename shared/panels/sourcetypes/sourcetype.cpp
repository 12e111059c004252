#include "panels/sourcetypes/sourcetype.h"

#include "base/asciitext.h"
#include "panels/upgrade/jsontree.h"
#include "sourcetypesjson.h"

#include <algorithm>
#include <climits>

namespace mdash {
namespace {

/// @p type with the fields that its @p file declares for all of its types.
JsonTree completedSourceType(JsonTree type, const JsonTree &file)
{
    for (const JsonTree &setting : file["settings"].elements())
        type.at("settings").append(setting);
    for (const auto &[key, value] : file.members()) {
        if (key != "types")
            type.setDefault(key, value);
    }
    return type;
}

JsonTree::Array declaredSourceTypes()
{
    JsonTree::Array types;
    for (const std::string_view text : sourceTypeFiles) {
        const JsonTree file(JsonDocument::parse(text).value().root()); // the build checks the syntax
        for (const JsonTree &type : file["types"].elements())
            types.push_back(completedSourceType(type, file));
    }
    std::ranges::stable_sort(types, {}, [](const JsonTree &type) { return type["position"].integer(INT_MAX); });
    return types;
}

template<class Fits>
const SourceType &findSourceType(const std::vector<SourceType> &types, Fits fits)
{
    static const SourceType unknown;
    const auto found = std::ranges::find_if(types, fits);
    return found == types.end() ? unknown : *found;
}

} // namespace

const std::string &sourceTypesJson()
{
    static const std::string json = JsonTree::array(declaredSourceTypes()).json();
    return json;
}

const std::string &sourceTypeSummariesJson()
{
    static const std::string json = [] {
        const std::set<std::string> kept{"id", "aliases", "name", "title", "language", "capabilities"};
        JsonTree::Array types = declaredSourceTypes();
        for (JsonTree &type : types)
            std::erase_if(type.writableMembers(), [&](const auto &field) { return !kept.contains(field.first); });
        return JsonTree::array(std::move(types)).json();
    }();
    return json;
}

const std::vector<SourceType> &sourceTypes()
{
    static const std::vector<SourceType> types = readSourceTypes(JsonDocument::parse(sourceTypesJson()).value().root());
    return types;
}

const SourceType &sourceTypeOf(std::string_view id, const std::vector<SourceType> &types)
{
    return findSourceType(types, [id](const SourceType &type) { return std::ranges::count(type.ids, id) > 0; });
}

const SourceType &firstSourceType(QueryLanguage language)
{
    return findSourceType(sourceTypes(), [language](const SourceType &type) { return type.language == language; });
}

const SourceType &firstSourceType(SourceCapability capability)
{
    return findSourceType(sourceTypes(), [capability](const SourceType &type) { return type.has(capability); });
}

std::string sourceFamilyOf(std::string_view id)
{
    const std::string plain = lowered(id);
    const SourceType &type = sourceTypeOf(plain);
    return type.id.empty() ? plain : type.family;
}

} // namespace mdash
