#include "panels/variables/variableresolver.h"

#include "base/duration.h"
#include "base/queryinterval.h"
#include "base/try.h"
#include "panels/queries/labelfilters.h"
#include "panels/queries/namedvalue.h"
#include "panels/queries/querytext.h"
#include "panels/variables/properties.h"

#include <algorithm>

using namespace Qt::Literals::StringLiterals;

namespace mdash {
namespace {

std::vector<std::string> namesIn(const VariableModel &variable, const VariableContext &context)
{
    std::vector<std::string> names;
    const auto add = [&names](std::string_view text) {
        for (std::string &name : referencedNames(text))
            names.push_back(std::move(name));
    };
    add(variable.regex);
    add(variable.datasource.uid);
    add(variable.allValue);
    if (variable.kind == VariableKind::Query || variable.kind == VariableKind::Custom)
        add(variable.queryJson);
    if (variable.kind == VariableKind::AdHoc) {
        const auto requested = context.requested.find(variable.key);
        std::ranges::for_each(requested == context.requested.end() ? variable.currentValues : requested->second, add);
        std::ranges::for_each(variable.baseFilters, add);
    }
    return names;
}

/// What the dashboard keeps of a variable, for when its source cannot be asked.
std::vector<VariableOption> savedOptions(const VariableModel &variable)
{
    std::vector<VariableOption> options = variable.options;
    for (std::size_t i = 0; i < variable.currentValues.size(); ++i) {
        const std::string &value = variable.currentValues[i];
        options.push_back({i < variable.currentTexts.size() ? variable.currentTexts[i] : value, value});
    }
    std::erase_if(options, [](const VariableOption &option) { return option.value == allChoice; });
    return options;
}

/// Whether it is a data source variable that asks for something that the default data source is not: a pattern, or another language.
bool excludesDefaultSource(const VariableModel &variable, const DataSourceList &sources)
{
    if (variable.kind != VariableKind::DataSource)
        return false;
    const DataSourceEntry *fallback = sources.find({});
    const QueryLanguage wanted = queryLanguageOf(variable.query);
    return !variable.regex.empty() || (fallback && wanted != QueryLanguage::None && wanted != queryLanguageOf(fallback->type));
}

} // namespace

VariableResolver::VariableResolver(DashboardModelPtr dashboard, VariableContext context)
    : m_dashboard(std::move(dashboard)), m_context(std::move(context)), m_resolved(m_dashboard->variables.size())
{
    m_scopes.try_emplace(0, m_context.builtIns);
    for (const PanelModel &panel : m_dashboard->panels) {
        if (m_dashboard->hasSections && panel.isRow() && m_scopes.contains(panel.section)) {
            m_scopes.try_emplace(panel.id, &scope(panel.section));
            m_outerSections.emplace(panel.id, panel.section);
        }
    }
    for (std::size_t i = 0; i < m_resolved.size(); ++i)
        m_indexes.try_emplace({m_dashboard->variables[i].section, m_dashboard->variables[i].name}, i);
    for (std::size_t i = 0; i < m_resolved.size(); ++i) {
        const VariableModel &variable = m_dashboard->variables[i];
        std::vector<std::size_t> needed;
        for (const std::string &name : namesIn(variable, m_context)) {
            if (const auto index = meantBy(name, name == variable.name ? outerOf(variable.section) : variable.section);
                index && *index != i)
                needed.push_back(*index);
        }
        m_dependencies.push_back(std::move(needed));
    }
    findCircles();
}

/// Marks the variables of a circle as failed: what remains when those without open needs are taken away, again and again,
/// from both ends.
void VariableResolver::findCircles()
{
    const std::size_t count = m_resolved.size();
    std::vector<bool> open(count, true);
    for (bool changed = true; changed;) {
        changed = false;
        std::vector<bool> needed(count, false);
        for (std::size_t i = 0; i < count; ++i) {
            for (const std::size_t other : m_dependencies[i])
                needed[other] = needed[other] || open[i];
        }
        for (std::size_t i = 0; i < count; ++i) {
            const auto isOpen = [&open](std::size_t other) { return open[other]; };
            if (open[i] && (!needed[i] || std::none_of(m_dependencies[i].begin(), m_dependencies[i].end(), isOpen))) {
                open[i] = false;
                changed = true;
            }
        }
    }
    for (std::size_t i = 0; i < count; ++i) {
        if (open[i])
            settle(i, fail(ErrorCode::InvalidInput, userText("variables.circularReference", u"The variable has a circular dependency"_s)));
    }
}

qint64 VariableResolver::outerOf(qint64 section) const
{
    const auto found = m_outerSections.find(section);
    return found == m_outerSections.end() ? 0 : found->second;
}

const Scope &VariableResolver::scope(qint64 section) const
{
    return m_scopes.at(m_scopes.contains(section) ? section : 0);
}

std::optional<std::size_t> VariableResolver::meantBy(std::string_view name, qint64 section) const
{
    if (const auto found = m_indexes.find({section, name}); found != m_indexes.end())
        return found->second;
    return section == 0 ? std::nullopt : meantBy(name, outerOf(section));
}

std::optional<std::size_t> VariableResolver::indexOf(std::string_view key) const
{
    const auto &variables = m_dashboard->variables;
    const auto found = std::find_if(variables.begin(), variables.end(), [key](const auto &variable) { return variable.key == key; });
    return found == variables.end() ? std::nullopt : std::optional(static_cast<std::size_t>(found - variables.begin()));
}

std::optional<std::vector<ScopeValue>> VariableResolver::repeatValues(std::string_view name, qint64 section) const
{
    const auto index = meantBy(name, section);
    if (!index || !m_resolved[*index].isDone())
        return std::nullopt;
    const ResolvedVariable &resolved = m_resolved[*index];
    const VariableModel &variable = m_dashboard->variables[*index];
    std::vector<ScopeValue> values;
    const auto add = [&](const std::string &text, const std::string &value, const std::string &properties) {
        ScopeValue one = ScopeValue::single(value);
        one.texts = {text};
        one.multi = variable.multi || variable.includeAll;
        one.trusted = resolved.choice.trusted || m_context.mayQuery;
        one.properties.assign(properties.empty() ? 0 : 1, properties);
        values.push_back(std::move(one));
    };
    if (resolved.choice.all) {
        for (const VariableOption &option : resolved.options)
            add(option.text, option.value, option.properties);
    } else {
        std::vector<std::string> properties = propertiesOfValues(resolved.choice.values, resolved.options);
        properties.resize(resolved.choice.values.size());
        for (std::size_t i = 0; i < properties.size(); ++i)
            add(resolved.choice.texts.at(i), resolved.choice.values[i], properties[i]);
    }
    return values;
}

bool VariableResolver::isDone() const
{
    return std::all_of(m_resolved.begin(), m_resolved.end(), [](const auto &variable) { return variable.isDone(); });
}

bool VariableResolver::isDone(const std::vector<std::string> &names, qint64 section) const
{
    return std::all_of(names.begin(), names.end(), [&](const std::string &name) {
        const auto index = meantBy(name, section);
        return !index || m_resolved[*index].isDone();
    });
}

bool VariableResolver::dependenciesDone(std::size_t index) const
{
    const auto &needed = m_dependencies[index];
    return std::all_of(needed.begin(), needed.end(), [this](std::size_t other) { return m_resolved[other].isDone(); });
}

std::vector<VariableQuestion> VariableResolver::advance()
{
    std::vector<VariableQuestion> questions;
    for (bool changed = true; changed;) {
        changed = false;
        for (std::size_t i = 0; i < m_resolved.size(); ++i) {
            if (m_resolved[i].state != ResolvedVariable::State::Waiting || !dependenciesDone(i))
                continue;
            start(i, questions);
            changed = true;
        }
    }
    return questions;
}

void VariableResolver::start(std::size_t index, std::vector<VariableQuestion> &questions)
{
    const VariableModel &variable = m_dashboard->variables[index];
    switch (variable.kind) {
    case VariableKind::Custom:
        if (variable.hasJsonValues || (variable.query.empty() && m_dashboard->isV2))
            settle(index, variable.options);
        else
            settle(index, customOptions(interpolate(variable.query, scope(variable.section))));
        return;
    case VariableKind::Switch:
    case VariableKind::GroupBy:
        if (variable.options.empty())
            break;
        settle(index, variable.options);
        return;
    case VariableKind::Interval:
        settle(index, intervalOptions(variable));
        return;
    case VariableKind::DataSource:
        settle(index, dataSourceOptions(m_context.sources, variable.query, interpolate(variable.regex, scope(variable.section), "regex"),
                                        variable.currentValues));
        return;
    case VariableKind::Constant:
    case VariableKind::TextBox:
    case VariableKind::AdHoc:
        settle(index, std::vector<VariableOption>());
        return;
    case VariableKind::Unknown:
        settle(index, fail(ErrorCode::NotImplemented,
                           userText("variables.unsupportedType", u"Variables of type %1 are not supported"_s, variable.typeName)));
        return;
    case VariableKind::Query:
        break;
    }
    auto question = variable.kind == VariableKind::GroupBy ? filterQuestion(index, {}) : questionOf(index);
    if (!question) {
        settle(index, tl::unexpected(question.error()));
        return;
    }
    m_resolved[index].state = ResolvedVariable::State::Asked;
    questions.push_back(std::move(*question));
}

Result<DataSourceEntry> VariableResolver::sourceOf(const VariableModel &variable) const
{
    const auto uid = interpolateChoice(variable.datasource.uid, scope(variable.section));
    if (!uid)
        return tl::unexpected(uid.error());
    const SourceRef wanted{*uid, variable.datasource.type};
    if (const DataSourceEntry *source = m_context.sources.find(wanted))
        return *source;
    return tl::unexpected(sourceNotFound(wanted));
}

Result<VariableQuestion> VariableResolver::filterQuestion(std::size_t index, const std::string &label) const
{
    if (!label.empty() && !isUtf8LabelName(label))
        return fail(ErrorCode::InvalidInput, userText("variables.invalidLabel", u"label is \"%1\": expected a label name"_s,
                                                      QString::fromStdString(label).left(100)));
    return sourceOf(m_dashboard->variables[index]).map([&](DataSourceEntry source) {
        VariableQuestion question{index, std::move(source), {}};
        JsonWriter(question.query).value(label.empty() ? "label_names()" : "label_values(" + labelInQuery(label) + ")");
        return question;
    });
}

Result<VariableQuestion> VariableResolver::questionOf(std::size_t index) const
{
    const VariableModel &variable = m_dashboard->variables[index];
    auto source = sourceOf(variable);
    if (!source)
        return tl::unexpected(source.error());
    const QueryLanguage written = queryLanguageOf(variable.datasource.type);
    if (written != QueryLanguage::None && written != queryLanguageOf(source->type)) {
        return fail(ErrorCode::NotImplemented,
                    userText("panels.dataSourceTypeMismatch",
                             u"The query is for data sources of type %1, but its data source is of type %2."_s, variable.datasource.type,
                             source->type),
                    u"panels.unsupportedSource"_s);
    }
    TRY(checkProperties(std::string_view(variable.query), scope(variable.section)));
    auto query = interpolateJson(variable.queryJson, scope(variable.section), queryLanguageOf(source->type));
    if (!query)
        return tl::unexpected(query.error());
    return VariableQuestion{index, std::move(*source), std::move(*query)};
}

void VariableResolver::answer(std::size_t index, const Result<std::vector<std::string>> &values)
{
    const VariableModel &variable = m_dashboard->variables[index];
    auto options = values ? queryOptions(*values, interpolate(variable.regex, scope(variable.section), "regex"), variable.sort,
                                         variable.regexAppliesToText)
                          : tl::unexpected(values.error());
    if (options && variable.kind == VariableKind::GroupBy)
        std::erase_if(*options, [](const VariableOption &option) { return option.value == "__name__"; });
    m_resolved[index].isCut = values && std::ranges::count(*values, cutValuesMark) > 0;
    settle(index, std::move(options));
}

/// Whether the choice may have words in it that a viewer typed into another variable: those of a definition, of the text for All,
/// and of a query that can answer with what it was asked. Names and values of labels are stored ones.
bool VariableResolver::repeatsTyped(const VariableModel &variable, const VariableChoice &choice) const
{
    if (choice.all && !typedName(variable.allValue, scope(variable.section)).empty())
        return true;
    const auto asksFor = [&variable](std::string_view function) { return variable.queryJson.find(function) != std::string::npos; };
    const QueryLanguage language = queryLanguageOf(sourceOf(variable).value_or(DataSourceEntry()).type);
    const bool hasLabels = language == QueryLanguage::PromQl || language == QueryLanguage::LogQl;
    const bool isStored =
        variable.kind == VariableKind::Query && hasLabels && (asksFor("label_values(") || asksFor("label_names(") || asksFor("metrics("));
    const bool isMade = variable.kind == VariableKind::Custom || variable.kind == VariableKind::Query;
    return isMade && !isStored && !typedName(variable.queryJson, scope(variable.section)).empty();
}

/// What the viewer asked for, and of a data source what is saved, where other words stand for an option: `default` for the
/// default source, `$__auto` for an automatic interval.
std::optional<std::vector<std::string>> VariableResolver::requestedOf(const VariableModel &variable) const
{
    std::optional<std::vector<std::string>> values;
    if (const auto requested = m_context.requested.find(variable.key); requested != m_context.requested.end())
        values = requested->second;
    else if (variable.kind == VariableKind::DataSource)
        values = variable.currentValues;
    const auto replace = [&values](const std::string &word, const std::string &value) {
        if (values)
            std::replace(values->begin(), values->end(), word, value);
    };
    if (variable.kind == VariableKind::Interval)
        replace("$__auto", "$__auto_interval_" + variable.name);
    const DataSourceEntry *source = variable.kind == VariableKind::DataSource ? m_context.sources.find({"default", variable.query}) : nullptr;
    if (source)
        replace("default", source->uid);
    if (variable.kind == VariableKind::DataSource && values) {
        for (std::string &value : *values) {
            if (const DataSourceEntry *meant = m_context.sources.find({value, {}}); meant && meant->wasNamed(value))
                value = meant->uid;
        }
    }
    return values;
}

/// A value that is not an option stays only until a variable that it depends on changes, or until it refreshes with the time range.
void VariableResolver::revalidate(std::size_t index)
{
    const VariableModel &variable = m_dashboard->variables[index];
    ResolvedVariable &resolved = m_resolved[index];
    resolved.hasChanged = std::ranges::count(m_context.changed, variable.key) > 0;
    const bool isQuery = variable.kind == VariableKind::Query;
    const bool followsTime =
        isQuery && m_context.hasTimeChanged && variable.refresh == VariableModel::Refresh::OnTimeRange && !resolved.hasChanged;
    if (!followsTime && std::ranges::none_of(m_dependencies[index], [this](std::size_t other) { return m_resolved[other].hasChanged; }))
        return;
    if (resolved.state == ResolvedVariable::State::Ready && (isQuery || variable.kind == VariableKind::Custom)) {
        VariableChoice valid = validChoice(variable, resolved.options, resolved.choice);
        resolved.isReset = valid.values != resolved.choice.values;
        resolved.choice = std::move(valid);
    }
    resolved.hasChanged = resolved.hasChanged || resolved.choice.all || requestedOf(variable) != resolved.choice.values;
}

/// Gives the variable its options and its value. Without options by an error, the saved value stays in use.
void VariableResolver::settle(std::size_t index, Result<std::vector<VariableOption>> options)
{
    const VariableModel &variable = m_dashboard->variables[index];
    ResolvedVariable &resolved = m_resolved[index];
    resolved.state = options ? ResolvedVariable::State::Ready : ResolvedVariable::State::Failed;
    if (options)
        resolved.options = std::move(*options);
    else
        resolved.error = options.error().detail;
    resolved.options = withStaticOptions(std::move(resolved.options), variable);
    const std::vector<VariableOption> known = options ? resolved.options : withStaticOptions(savedOptions(variable), variable);
    resolved.choice = choose(variable, known, requestedOf(variable));
    revalidate(index);
    resolved.choice.trusted = resolved.choice.trusted && !repeatsTyped(variable, resolved.choice);
    ScopeValue value = scopeValueOf(variable, resolved.choice, known);
    value.properties = propertiesOfValues(value.values, known);
    value.trusted = value.trusted || m_context.mayQuery;
    // What stands in place of an option is the text of one, not a regular expression that fits many.
    value.multi = value.multi || (!value.trusted && variable.kind != VariableKind::TextBox);
    if (value.verbatim)
        value.values = {interpolate(variable.allValue, scope(variable.section))};
    if (variable.kind == VariableKind::Interval && !value.values.empty() && value.values.front().starts_with("$__auto")) {
        value.inUrl = value.values.front();
        value.values = {automaticInterval(variable)};
    }
    if (known.empty() && excludesDefaultSource(variable, m_context.sources)) {
        // An empty value would select the default data source, so queries get a name that they fail to find.
        value.values = {variable.name + " (" + (variable.regex.empty() ? variable.query : variable.regex) + ")"};
        resolved.state = ResolvedVariable::State::Failed;
        if (options)
            resolved.error = sourceNotFound({value.values.front(), {}}).detail;
    }
    m_scopes[variable.section].set(variable.name, std::move(value));
}

std::string VariableResolver::automaticInterval(const VariableModel &variable) const
{
    const Millis least = parseMinInterval(variable.autoMin).value_or(Millis(10'000));
    return formatInterval(calculateInterval(m_context.range, variable.autoCount, least));
}

} // namespace mdash
