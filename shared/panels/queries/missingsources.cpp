#include "panels/queries/missingsources.h"

#include "base/utf8.h"
#include "panels/sourcetypes/sourcetype.h"

#include <QRegularExpression>

using namespace Qt::Literals::StringLiterals;

namespace mdash {
namespace {

/// A query that is valid in two languages has less weight than one that is valid in only one.
struct LanguageHint
{
    std::string type;
    int weight = 0;
};

LanguageHint hintFor(QueryLanguage language, int weight)
{
    return {firstSourceType(language).family, weight};
}

LanguageHint hintOfText(std::string_view query)
{
    static const QRegularExpression strings(uR"("(?:[^"\\]|\\.)*+"|`[^`]*+`|\$\{[^{}]*+\})"_s);
    static const QRegularExpression influx(uR"(^\s*show\s+(tag|field|measurements|retention|series)|\|>|\$timeFilter|^\s*import\s)"_s,
                                           QRegularExpression::CaseInsensitiveOption);
    static const QRegularExpression sql(uR"(^\s*(select|with)\s)"_s, QRegularExpression::CaseInsensitiveOption);
    static const QRegularExpression pipeline(uR"(\}\s*(\||!~|!=\s*"))"_s);
    static const QRegularExpression streams(uR"((^|\()\s*\{(?![^{}]*__name__)\s*\w)"_s);
    static const QRegularExpression metrics(uR"(\w\{|^\s*(query_result|metrics)\(|^\s*label_values\(\s*[\w:]+\s*,)"_s);
    constexpr std::size_t enough = 4'096;
    const QString text = fromUtf8(query.substr(0, enough)).replace(strings, u"\"\""_s);
    if (text.contains(influx) && !text.contains(pipeline))
        return hintFor(QueryLanguage::InfluxQl, 3);
    if (text.contains(pipeline))
        return hintFor(QueryLanguage::LogQl, 3);
    if (text.contains(sql))
        return {};
    if (text.contains(metrics))
        return hintFor(QueryLanguage::PromQl, 3);
    if (text.contains(streams))
        return hintFor(QueryLanguage::LogQl, 2);
    return text.trimmed().startsWith("label_"_L1) ? hintFor(QueryLanguage::PromQl, 1) : LanguageHint{};
}

LanguageHint hintOfQuery(const JsonValue &query)
{
    if (const std::string_view expression = query["expr"].string(); !expression.empty()) {
        const LanguageHint hint = hintOfText(expression);
        return hint.weight > 0 ? hint : hintFor(QueryLanguage::PromQl, 1);
    }
    if (query["bucketAggs"].exists())
        return hintFor(QueryLanguage::Lucene, 3);
    if (query["measurement"].isString() || query["resultFormat"].isString())
        return hintFor(QueryLanguage::InfluxQl, 3);
    if (query["scenarioId"].isString())
        return {firstSourceType(SourceCapability::Scenarios).family, 3};
    return query["target"].string().empty() ? hintOfText(query["query"].string()) : hintFor(QueryLanguage::Graphite, 2);
}

class SourceCensus
{
public:
    explicit SourceCensus(const DashboardModel &dashboard)
    {
        for (const VariableModel &variable : dashboard.variables) {
            if (variable.kind == VariableKind::Constant)
                m_constants.set(variable.name, ScopeValue::single(variable.query));
            else
                m_variables.insert(variable.name);
        }
    }

    void add(const PanelModel &panel)
    {
        for (const PanelModel &inner : panel.panels)
            add(inner);
        if (panel.isRow() || panel.type == "text" || panel.datasource.isDashboard())
            return;
        for (const Target &target : panel.targets)
            add(target.datasource, [&] { return hintOfQuery(target.model); }, panel.id);
    }

    void add(SourceRef ref, const std::function<LanguageHint()> &hintOf, qint64 panelId = 0)
    {
        const auto isVariable = [this](const std::string &name) { return m_variables.contains(name); };
        if (ref.isMixed() || ref.isDashboard() || ref.isExpression() || ref.isBuiltIn() ||
            std::ranges::any_of(referencedNames(ref.uid), isVariable))
            return;
        ref.uid = interpolate(ref.uid, m_constants);
        std::set<qint64> &panels = m_panels[{ref.uid, ref.type}];
        if (panelId > 0)
            panels.insert(panelId);
        LanguageHint &best = m_hints[ref.uid];
        if (statesType(ref) && !ref.uid.empty())
            best = {sourceFamilyOf(ref.type), 4};
        else if (!statesType(ref) && best.weight < 3)
            best = std::ranges::max(best, hintOf(), {}, &LanguageHint::weight);
    }

    [[nodiscard]] std::vector<NamedSource> result() const
    {
        std::vector<NamedSource> named;
        for (const auto &[key, panels] : m_panels) {
            const SourceRef ref{key.first, key.second};
            named.push_back({ref, statesType(ref) ? sourceFamilyOf(ref.type) : m_hints.at(ref.uid).type, panels});
        }
        return named;
    }

private:
    static bool statesType(const SourceRef &ref) { return !ref.type.empty() && ref.type != "datasource" && !ref.type.starts_with('$'); }

    Scope m_constants;
    std::set<std::string> m_variables;
    std::map<std::pair<std::string, std::string>, std::set<qint64>> m_panels; // by uid and type, as written in the dashboard
    std::map<std::string, LanguageHint> m_hints; // by uid
};

MissingSource withSubstitute(MissingSource missing, const DataSourceList &sources, const SubstituteRules &rules)
{
    const auto &choices = rules.choices;
    const auto hadName = [&](const DataSourceEntry &former) { return former.uid == missing.name || former.name == missing.name; };
    const bool guesses = rules.guesses && !missing.type.empty() && std::ranges::none_of(rules.former, hadName);
    std::ranges::copy_if(sources.all(), std::back_inserter(missing.candidates), [&](const DataSourceEntry &entry) {
        return missing.type.empty() ? entry.type != "datasource" : sourceFamilyOf(entry.type) == missing.type;
    });
    for (const DataSourceEntry &candidate : missing.candidates) {
        missing.isChosen = choices && std::ranges::any_of(*choices, [&](const SourceChoice &choice) {
                               return choice.name == missing.name && choice.type == missing.type && choice.uid == candidate.uid;
                           });
        const bool isObvious = guesses && (missing.candidates.size() == 1 || (candidate.isDefault && choices));
        if (missing.isChosen || isObvious)
            missing.uid = candidate.uid;
        if (missing.isChosen)
            break;
    }
    return missing;
}

} // namespace

std::vector<NamedSource> namedSources(const DashboardModel &dashboard)
{
    SourceCensus census(dashboard);
    for (const PanelModel &panel : dashboard.panels)
        census.add(panel);
    for (const VariableModel &variable : dashboard.variables) {
        if (variable.kind == VariableKind::Query || variable.kind == VariableKind::AdHoc)
            census.add(variable.datasource, [&] { return hintOfText(variable.query); });
    }
    for (const AnnotationModel &annotation : dashboard.annotations) {
        if (annotation.enabled && !annotation.builtIn)
            census.add(annotation.datasource, [&] { return hintOfQuery(annotation.model); });
    }
    return census.result();
}

std::vector<MissingSource> addSubstitutes(DataSourceList &sources, const std::vector<NamedSource> &named, const SubstituteRules &rules)
{
    std::map<std::pair<std::string, std::string>, std::vector<const NamedSource *>> lacking; // by name and type
    for (const NamedSource &each : named) {
        if (!sources.find(each.ref))
            lacking[{each.ref.uid, each.type}].push_back(&each);
    }
    std::vector<MissingSource> all;
    for (const auto &[key, formats] : lacking) {
        MissingSource &missing = all.emplace_back(withSubstitute({.name = key.first, .type = key.second}, sources, rules));
        std::set<qint64> panels;
        for (const NamedSource *each : formats) {
            panels.insert(each->panels.begin(), each->panels.end());
            sources.standIn(each->ref, missing.uid);
        }
        missing.panels = panels.size();
    }
    return all;
}

} // namespace mdash
