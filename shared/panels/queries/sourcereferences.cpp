#include "panels/queries/sourcereferences.h"

#include "panels/upgrade/jsontree.h"

#include <algorithm>
#include <set>

namespace mdash {
namespace {

struct SourceReferenceWalk
{
    /// Sets @p name, which holds a uid or a name, to the @p field of its replacement.
    const DataSourceEntry *replaceName(JsonTree *name, std::string_view type, std::string DataSourceEntry::*field)
    {
        const SourceRef ref{std::string(name ? name->text() : ""), std::string(type)};
        const bool isVariable = ref.uid.find('$') != std::string::npos || ref.uid.find("[[") != std::string::npos;
        if (ref.uid.empty() || ref.uid == "default" || isVariable || ref.isMixed() || ref.isDashboard() || ref.isExpression() ||
            ref.isBuiltIn())
            return nullptr;
        const DataSourceEntry *source = replace(ref);
        if (!source || source->uid == ref.uid || source->*field == ref.uid)
            return nullptr;
        *name = source->*field;
        hasChanged = true;
        return source;
    }

    /// Replaces the selection of a data source variable.
    void replaceSelection(JsonTree *current, std::string_view type)
    {
        JsonTree *value = current ? current->find("value") : nullptr;
        if (!value || !value->isArray()) {
            if (const DataSourceEntry *source = replaceName(value, type, &DataSourceEntry::uid))
                current->set("text", source->name);
            return;
        }
        for (std::size_t i = 0; i < value->elements().size(); ++i) {
            const DataSourceEntry *source = replaceName(&value->writableElements()[i], type, &DataSourceEntry::uid);
            if (source && i < (*current)["text"].elements().size())
                current->at("text").writableElements()[i] = source->name;
        }
    }

    void visit(JsonTree &tree)
    {
        if (tree.isArray()) {
            for (JsonTree &element : tree.writableElements())
                visit(element);
        }
        if (!tree.isObject())
            return;
        if (JsonTree *source = tree.find("datasource"); source && source->has("uid"))
            replaceName(source->find("uid"), (*source)["type"].text(), &DataSourceEntry::uid);
        else if (source && source->isObject()) // schema v2 calls the uid `name`
            replaceName(source->find("name"), tree["group"].text(), &DataSourceEntry::uid);
        else
            replaceName(source, {}, &DataSourceEntry::name);
        replaceName(tree.find("datasourceUid"), {}, &DataSourceEntry::uid);
        if (tree["type"].text() == "datasource")
            replaceSelection(tree.find("current"), tree["query"].text());
        else if (tree["kind"].text() == "DatasourceVariable" && tree.has("spec"))
            replaceSelection(tree.at("spec").find("current"), tree["spec"]["pluginId"].text());
        for (auto &[key, value] : tree.writableMembers()) {
            if (key != "transformations") // their options are keyed by field names, which can be "datasource"
                visit(value);
        }
    }

    const SourceReplacement &replace;
    bool hasChanged = false;
};

} // namespace

std::string withReplacedSources(const JsonValue &json, const SourceReplacement &replace)
{
    JsonTree tree(json);
    SourceReferenceWalk walk{replace};
    walk.visit(tree);
    return walk.hasChanged ? tree.json() : json.json();
}

std::vector<SourceRef> sourceReferencesIn(const JsonValue &json)
{
    std::vector<SourceRef> references;
    std::set<std::string> seen;
    const SourceReplacement collect = [&](const SourceRef &ref) {
        if (seen.insert(ref.uid).second)
            references.push_back(ref);
        return nullptr;
    };
    JsonTree tree(json);
    SourceReferenceWalk{collect}.visit(tree);
    return references;
}

const DataSourceEntry *correspondingSource(const DataSourceEntry &foreign, const std::vector<DataSourceEntry> &sources)
{
    std::vector<const DataSourceEntry *> ofType;
    for (const DataSourceEntry &source : sources) {
        if (foreign.type.empty() || plainSourceType(source.type) == plainSourceType(foreign.type))
            ofType.push_back(&source);
    }
    for (const auto field : {&DataSourceEntry::uid, &DataSourceEntry::name}) {
        if (const auto found = std::ranges::find(ofType, foreign.*field, field); found != ofType.end())
            return *found;
    }
    return ofType.size() == 1 && !foreign.type.empty() ? ofType.front() : nullptr;
}

} // namespace mdash
