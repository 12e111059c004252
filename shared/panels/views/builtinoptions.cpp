#include "panels/views/builtinoptions.h"

#include "viewjson.h"

#include <map>

namespace mdash {

const DeclaredOptions &declaredOptionsOf(std::string_view panelType)
{
    static const JsonDocument file = JsonDocument::parse(panelOptionsJson).value();
    static const auto byType = [] {
        std::map<std::string_view, DeclaredOptions> all;
        for (const auto &[type, declared] : file.root().members()) {
            for (const auto &[path, values] : declared["choices"].members())
                all[type].choices.push_back({type, path, values.string()});
            for (const auto &[path, values] : declared["unsupported"].members())
                all[type].unsupported.push_back({type, path, values.string()});
        }
        return all;
    }();
    static const DeclaredOptions none;
    const auto found = byType.find(panelType);
    return found == byType.end() ? none : found->second;
}

JsonValue heatmapSchemes()
{
    static const JsonDocument file = JsonDocument::parse(colourSchemesJson).value();
    return file.root();
}

} // namespace mdash
