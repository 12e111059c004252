#include "features/views/panels/panelfilters.h"

#include "panels/variables/interpolate.h"

namespace mdash {

std::vector<LabelFilter> filtersFor(const PlanInput &input, const DataSourceEntry &source)
{
    std::vector<LabelFilter> filters;
    const auto add = [&filters](const std::vector<std::string> &texts) {
        for (const std::string &text : texts) {
            if (auto filter = readLabelFilter(text))
                filters.push_back(std::move(*filter));
        }
    };
    for (const VariableModel &variable : input.dashboard.variables) {
        if (variable.kind != VariableKind::AdHoc || (variable.section != 0 && !input.scope.find(variable.name)))
            continue;
        const std::string uid = interpolate(variable.datasource.uid, input.scope, "csv");
        const DataSourceEntry *own = input.sources.find({uid.substr(0, uid.find(',')), variable.datasource.type});
        if (!own || own->uid != source.uid)
            continue;
        add(variable.baseFilters);
        if (const auto chosen = input.scope.find(variable.name))
            add(chosen->values);
    }
    return filters;
}

bool takesFilters(const DataSourceEntry &source)
{
    const QueryLanguage language = queryLanguageOf(source.type);
    return language == QueryLanguage::PromQl || language == QueryLanguage::LogQl;
}

Result<std::string> withFilters(const std::string &model, const std::vector<LabelFilter> &filters, QueryLanguage language)
{
    const auto document = JsonDocument::parse(model);
    if (!document)
        return tl::unexpected(document.error());
    const auto expr = withLabelFilters(document->root()["expr"].string(), filters, language);
    if (!expr)
        return tl::unexpected(expr.error());
    std::string written;
    JsonWriter json(written);
    json.beginObject();
    for (const auto &[name, value] : document->root().members()) {
        if (name == "expr")
            json.member(name, *expr);
        else
            json.rawMember(name, value.json());
    }
    json.endObject();
    return written;
}

} // namespace mdash
