#include "features/alerting/templates/alerttemplate.h"

#include "base/utf8.h"
#include "features/alerting/templates/templateparser.h"
#include "features/alerting/templates/templaterun.h"

#include <array>
#include <limits>

namespace mdash {

namespace {

/// Indexes into RuleVariables. A template's slots are higher by one, because $ is the first.
enum RuleVariable : std::size_t { OfLabels, OfValues, OfValue, OfExternalLabels, OfExternalUrl, RuleVariableCount };
using RuleVariables = std::array<tmpl::Value, RuleVariableCount>;

std::string &rootUrlOfRules()
{
    static std::string url;
    return url;
}

tl::expected<tmpl::Template, tmpl::Failure> parseRuleTemplate(std::string_view text)
{
    static const tmpl::ParseOptions options{.variables = {"$labels", "$values", "$value", "$externalLabels", "$externalURL"}};
    return tmpl::parse(text, options);
}

/// The result of the expression of a rule imported from Prometheus, otherwise null.
const AlertValue *prometheusResult(const AlertValues &values)
{
    const auto query = std::ranges::find(values, "query", &AlertValue::refId);
    return query != values.end() && std::ranges::find(values, "prometheus_math", &AlertValue::refId) != values.end() ? &*query : nullptr;
}

tmpl::RunOptions ruleRunOptions(bool isOfPrometheus)
{
    return {.steps = 20'000,
            .maxOutputLength = 64u << 10,
            .printing = {"[no value]", !isOfPrometheus},
            .rootUrl = isOfPrometheus ? trimmed(rootUrlOfRules(), "/") : rootUrlOfRules(),
            .isOfRule = true};
}

tmpl::Value numberOfResult(const AlertValue &result)
{
    return result.value ? tmpl::Value{*result.value} : tmpl::Value();
}

tmpl::Value valueOfQueries(const AlertValues &values, const std::vector<std::string> &queries)
{
    const auto isOfQuery = [&](const AlertValue &each) { return std::ranges::find(queries, each.refId) != queries.end(); };
    if (std::ranges::count_if(values, isOfQuery) != 1)
        return {writeAlertValues(values)};
    return {std::ranges::find_if(values, isOfQuery)->value.value_or(std::numeric_limits<double>::quiet_NaN())};
}

tmpl::Value resultsByRefId(const AlertValues &values)
{
    using Kind = tmpl::Collection::Kind;
    std::map<std::string, tmpl::Value> results;
    for (const AlertValue &each : values) {
        results.emplace(
            each.refId,
            tmpl::recordOf({{"Labels", tmpl::mapOf(each.labels, Kind::RuleLabels)}, {"Value", numberOfResult(each)}}, Kind::Sample));
    }
    return tmpl::mapOf(results);
}

tmpl::Value dotOfRule(const RuleVariables &all)
{
    return tmpl::recordOf({{"Labels", all[OfLabels]},
                           {"Values", all[OfValues]},
                           {"Value", all[OfValue]},
                           {"ExternalLabels", all[OfExternalLabels]},
                           {"ExternalURL", all[OfExternalUrl]}});
}

/// The dot counts as slot 0.
bool readsSlot(const tmpl::Term &term, std::size_t slot)
{
    const auto reads = [slot](const tmpl::Term &each) { return readsSlot(each, slot); };
    return ((term.kind == tmpl::Term::Kind::Dot || term.kind == tmpl::Term::Kind::Variable) && term.slot == slot) ||
           std::ranges::any_of(term.inner, reads) || std::ranges::any_of(term.arguments, reads);
}

bool readsSlot(const std::vector<tmpl::Statement> &body, std::size_t slot)
{
    return std::ranges::any_of(body,
                               [slot](const tmpl::Statement &each) { return readsSlot(each.term, slot) || readsSlot(each.body, slot); });
}

std::string expandedOneByOne(std::string_view text, tmpl::Run run, const tmpl::Value &dot, const RuleVariables &variables)
{
    constexpr int maxActions = 50;
    std::string out;
    for (int i = 0; i < maxActions && out.size() < run.options().maxOutputLength; ++i) {
        const std::size_t begin = text.find("{{"), end = text.find("}}", begin);
        if (end == std::string_view::npos)
            break;
        const std::string action(text.substr(begin, end + 2 - begin));
        const auto read = parseRuleTemplate(action);
        const bool isAlone = read && trimmed(action, "{}- ") != "."; // a bare dot belongs to a range or with
        out.append(text.substr(0, begin)).append(isAlone ? run.expand(*read, dot, variables).value_or(action) : action);
        text.remove_prefix(end + 2);
    }
    return out.append(text);
}

} // namespace

void AlertTemplate::setRootUrl(std::string url)
{
    rootUrlOfRules() = std::move(url);
}

AlertTemplate::AlertTemplate(std::string_view text, std::vector<std::string> queries) : m_text(text), m_queries(std::move(queries))
{
    constexpr std::size_t maxShownLength = 200;
    const std::size_t firstAction = text.find("{{");
    if (firstAction == std::string_view::npos)
        return;
    auto read = parseRuleTemplate(text);
    const auto tried = read.and_then([](const tmpl::Template &each) { return tmpl::Run(ruleRunOptions(false)).expand(each, {}); });
    if (!tried && tried.error().isLimit)
        m_unreadable = repairedUtf8(text.substr(firstAction, maxShownLength)) + " (" + tried.error().message.toStdString() + ')';
    else if (!read)
        m_unreadable = repairedUtf8(read.error().action.substr(0, maxShownLength));
    else
        m_template = std::make_shared<const tmpl::Template>(*std::move(read));
    m_wantsDot = !m_template || readsSlot(m_template->main.body, 0);
    m_wantsValues = m_wantsDot || readsSlot(m_template->main.body, OfValues + 1);
    m_wantsValueText = m_wantsDot || readsSlot(m_template->main.body, OfValue + 1);
}

std::string AlertTemplate::expand(const Labels &labels, const AlertValues &values) const
{
    if (!m_template && m_unreadable.empty())
        return m_text;
    static const tmpl::Value noLabels = tmpl::mapOf(Labels(), tmpl::Collection::Kind::Texts);
    const AlertValue *imported = prometheusResult(values);
    const tmpl::RunOptions options = ruleRunOptions(imported != nullptr);
    RuleVariables variables;
    variables[OfLabels] =
        imported ? tmpl::mapOf(imported->labels, tmpl::Collection::Kind::Texts) : tmpl::mapOf(labels, tmpl::Collection::Kind::RuleLabels);
    variables[OfExternalLabels] = noLabels;
    variables[OfExternalUrl] = {std::string(options.rootUrl)};
    if (m_wantsValues)
        variables[OfValues] = resultsByRefId(values);
    if (m_wantsValueText)
        variables[OfValue] = imported ? numberOfResult(*imported) : valueOfQueries(values, m_queries);
    const tmpl::Value dot = m_wantsDot ? dotOfRule(variables) : tmpl::Value();
    if (m_template) {
        tmpl::Run run(options);
        if (auto text = run.expand(*m_template, dot, variables))
            return run.isCut() ? *text + "…" : *std::move(text);
    }
    return expandedOneByOne(m_text, tmpl::Run(options), dot, variables);
}

} // namespace mdash
