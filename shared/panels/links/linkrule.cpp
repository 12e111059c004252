#include "panels/links/linkrule.h"

#include "base/asciitext.h"
#include "base/percentencoding.h"
#include "base/try.h"
#include "panels/links/linkvariables.h"
#include "panels/queries/datasourcelist.h"
#include "panels/queries/querytext.h"
#include "panels/upgrade/jsontree.h"

#include <QUrl>

using namespace Qt::Literals::StringLiterals;

namespace mdash {

struct LinkRule
{
    std::optional<std::string> targetUid; // absent: the link leads to its URL
    JsonTree query; // a query model, or only its text
    std::string text; // the URL and the query
    std::vector<LinkTransformation> transformations;
    bool isCorrelation = false; // the row's values then win over dashboard variables, and `text` must have no unknown variable
    std::vector<std::string> names; // of the variables that the link uses, without macros
    std::string spanId; // that the trace view selects
    UserText problem;
};

namespace {

/// Names that are built in, or that a data source replaces, such as `$1` in label_replace().
bool isLinkMacro(const std::string &name)
{
    return (name.starts_with("__") && name != "__targetField") || name == "timeFilter" ||
           name.find_first_not_of("0123456789") == std::string::npos;
}

/// Explore takes the text of any language as `expr`.
std::string linkedQueryModel(const JsonTree &query, QueryLanguage language)
{
    if (query.isObject())
        return query.json();
    if (language == QueryLanguage::TraceQl || language == QueryLanguage::SpanSearch)
        return JsonTree::object({{"query", query.text()}}).json();
    if (language != QueryLanguage::Lucene)
        return JsonTree::object({{"expr", query.text()}}).json();
    return JsonTree::object({{"query", query.text()}, {"metrics", JsonTree::array({JsonTree::object({{"id", "1"}, {"type", "logs"}})})}})
        .json();
}

/// Anyone who can write a log line chooses the row's values, and the query runs with the rights of whoever follows the link. So a
/// value is treated like one that a viewer typed, unless it is a single word.
Result<std::string> linkedQuery(const JsonTree &query, QueryLanguage language, const Scope &row, const ViewContext &context)
{
    bool hasMacro = false; // Explore would expand it, after the escaping
    Scope scope(&row);
    for (const char *name : {"__interval", "__range"}) // Explore has its own
        scope.set(name, ScopeValue{.values = {'$' + std::string(name)}, .verbatim = true});
    scope.setLookup([&](std::string_view name, std::string_view path) -> std::optional<ScopeValue> {
        const auto found = row.find(name, path);
        if (!found || found->values.size() != 1 || (context.scope && found == context.scope->find(name, path)))
            return std::nullopt;
        ScopeValue value = *found;
        const std::string &text = value.values.front();
        for (const char *start : {"$__", "${", "[[__", "$timeFilter"})
            hasMacro |= text.find(start) != std::string::npos;
        value.trusted = std::ranges::all_of(text, [](char c) { return isWord(c); });
        // Escaped in regular expressions too.
        value.multi = language == QueryLanguage::PromQl || language == QueryLanguage::LogQl || language == QueryLanguage::LogsQl;
        return value;
    });
    auto model = interpolateJson(linkedQueryModel(query, language), scope, language);
    if (!model || hasMacro)
        return fail(ErrorCode::Unprocessable,
                    userText("links.unsafeValue", u"This value cannot be inserted safely into the link's query."_s));
    return model;
}

Result<std::string> exploreLinkUrl(const LinkRule &rule, const std::optional<ExploreTarget> &target, const Scope &row,
                                   const ViewContext &context)
{
    if (!target)
        return fail(ErrorCode::NotFound,
                    userText("links.targetNotFound", u"The link's data source \"%1\" was not found."_s, *rule.targetUid));
    if (!target->canBeQueried)
        return fail(ErrorCode::NotImplemented,
                    userText("panels.dataSourceUnsupported", u"This version cannot query data sources of type %1."_s, target->type));
    const std::string query = TRY(linkedQuery(rule.query, queryLanguageOf(target->type), row, context));
    const std::string source = JsonTree::object({{"uid", target->uid}, {"type", target->type}}).json();
    std::string panes;
    JsonWriter json(panes);
    json.beginObject().key("a").beginObject().member("datasource", target->uid);
    json.key("queries").beginArray().raw(withMembersOfObject(query, {{"datasource", source}})).endArray();
    if (!rule.spanId.empty())
        json.key("panelsState")
            .beginObject()
            .key("trace")
            .beginObject()
            .member("spanId", interpolate(rule.spanId, row))
            .endObject()
            .endObject();
    json.key("range").beginObject().member("from", std::to_string(context.range.from.time_since_epoch().count()));
    json.member("to", std::to_string(context.range.to.time_since_epoch().count())).endObject().endObject().endObject();
    return context.withValues("/explore?orgId=${__org.id}&schemaVersion=1&panes=") + percentEncode(panes);
}

/// False if a correlation lacks one.
bool setLinkVariables(Scope &scope, const LinkRule &rule, const RowMacros &macros)
{
    if (rule.names.empty())
        return true;
    for (auto &[name, value] : linkVariables(macros, rule.transformations)) {
        const bool isUsed = std::ranges::count(rule.names, name.substr(0, name.find('.'))) > 0;
        if (isUsed && (rule.isCorrelation || !scope.find(name)))
            scope.set(name, ScopeValue::single(std::move(value)));
    }
    if (!rule.isCorrelation)
        return true;
    const std::string unresolved = interpolate(rule.text, scope, "percentencode");
    return std::ranges::all_of(referencedNames(unresolved), isLinkMacro);
}

} // namespace

std::shared_ptr<const LinkRule> readLinkRule(const JsonValue &link)
{
    const JsonValue target = link["internal"];
    if (!target.isObject() && !link["origin"].isString())
        return nullptr;
    auto rule = std::make_shared<LinkRule>();
    if (target.isObject())
        rule->targetUid = target["datasourceUid"].string();
    rule->query = JsonTree(target["query"]);
    rule->spanId = target["panelsState"]["trace"]["spanId"].string();
    rule->isCorrelation = link["origin"].string() == "Correlations";
    rule->text = std::string(link["url"].string()) + ' ' + rule->query.json();
    rule->names = referencedNamesIn(link);
    std::erase_if(rule->names, isLinkMacro);
    for (const JsonValue &json : link["meta"]["transformations"].elements()) {
        if (auto step = readLinkTransformation(json))
            rule->transformations.push_back(*std::move(step));
        else
            rule->problem = step.error().detail;
    }
    return rule;
}

std::optional<view::Link> resolveLinkRule(const LinkTemplate &link, const RowMacros &macros, const Scope &row, const ViewContext &context)
{
    const LinkRule &rule = *link.rule;
    if ((rule.targetUid && !context.exploreTargets) || (macros.row && rawCellText(macros.field, *macros.row).empty()))
        return std::nullopt;
    if (!rule.problem.isEmpty())
        return view::Link{.text = link.title, .problem = rule.problem};
    Scope scope(&row);
    if (!setLinkVariables(scope, rule, macros))
        return std::nullopt;
    view::Link shown{.text = interpolate(link.title, scope, "text"), .newTab = link.newTab};
    std::string destination;
    if (rule.targetUid) {
        const auto target = context.exploreTargets(context.withValues(*rule.targetUid));
        const auto url = exploreLinkUrl(rule, target, scope, context);
        shown.url = url.value_or("");
        shown.problem = url ? UserText() : url.error().detail;
        destination = target ? target->name : *rule.targetUid;
    } else if (const auto url = safeUrl(interpolateUrl(link.url, scope))) {
        shown.url = *url;
        destination = QUrl(QString::fromStdString(*url)).host().toStdString();
    } else {
        return std::nullopt;
    }
    if (shown.text.empty())
        shown.text = destination.empty() ? macros.field.name : destination;
    return shown;
}

view::Links linksOfRow(const PanelFrame &frame, std::size_t row, const ViewContext &context)
{
    view::Links links;
    for (const PanelField &field : frame.fields) {
        if (field.field.values.isNull(row))
            continue;
        for (view::Link &link : linksFor({frame, field, row, std::nullopt}, context)) {
            link.field = field.field.name;
            if (std::ranges::none_of(links, [&link](const view::Link &other) { return other.url == link.url && other.text == link.text; }))
                links.push_back(std::move(link));
        }
    }
    return links;
}

view::Link linkToExplore(const std::string &sourceUid, const std::string &query, const Scope &values, const ViewContext &context)
{
    const auto target = context.exploreTargets(sourceUid);
    const auto url = exploreLinkUrl({.targetUid = sourceUid, .query = query}, target, values, context);
    return {.text = target ? target->name : sourceUid, .url = url.value_or(""), .problem = url ? UserText() : url.error().detail};
}

} // namespace mdash
