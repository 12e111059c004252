#include "panels/variables/variablechoice.h"

#include "panels/queries/labelfilters.h"

#include <algorithm>
#include <unordered_map>
#include <unordered_set>

namespace mdash {
namespace {

using Options = std::vector<VariableOption>;

const VariableOption *findOption(const Options &options, std::string_view text)
{
    for (const auto member : {&VariableOption::value, &VariableOption::text}) {
        const auto found = std::find_if(options.begin(), options.end(), [&](const auto &option) { return option.*member == text; });
        if (found != options.end())
            return &*found;
    }
    return nullptr;
}

VariableChoice allOf()
{
    return {{std::string(allChoice)}, {"All"}, true, true};
}

/// Gathers a choice, in a time that is linear also when thousands of thousands are chosen.
class ChoiceGathering
{
public:
    ChoiceGathering(const Options &options, std::size_t wanted) : m_options(options)
    {
        constexpr std::size_t worthAnIndex = 16;
        if (wanted < worthAnIndex)
            return;
        for (const auto member : {&VariableOption::value, &VariableOption::text}) {
            for (const VariableOption &option : options)
                m_index.emplace(option.*member, &option);
        }
    }

    [[nodiscard]] const VariableOption *find(std::string_view text) const
    {
        const auto found = m_index.find(text);
        return found != m_index.end() ? found->second : m_index.empty() ? findOption(m_options, text) : nullptr;
    }

    void append(VariableChoice &choice, const VariableOption &option)
    {
        if (!m_taken.insert(option.value).second)
            return;
        choice.values.push_back(option.value);
        choice.texts.push_back(option.text);
    }

private:
    const Options &m_options;
    std::unordered_map<std::string_view, const VariableOption *> m_index;
    std::unordered_set<std::string> m_taken;
};

bool asksForAll(const VariableModel &variable, const std::vector<std::string> &values, const Options &options)
{
    return variable.includeAll && std::any_of(values.begin(), values.end(), [&](const std::string &value) {
        return value == allChoice || ((value == "All" || (!value.empty() && value == variable.allValue)) && !findOption(options, value));
    });
}

/// What a viewer asked for; no values if nothing of it can be.
VariableChoice requestedChoice(const VariableModel &variable, const Options &options, const std::vector<std::string> &requested)
{
    if (asksForAll(variable, requested, options))
        return allOf();
    const bool fixed = variable.kind == VariableKind::DataSource || variable.kind == VariableKind::Switch;
    VariableChoice choice;
    ChoiceGathering gathering(options, requested.size());
    for (const std::string &value : requested) {
        const VariableOption *option = gathering.find(value);
        if (!option && (fixed || value == allChoice))
            continue;
        gathering.append(choice, option ? *option : VariableOption{value, value});
        choice.trusted = choice.trusted && option;
        if (!variable.multi)
            break;
    }
    return choice;
}

VariableChoice choiceAmong(const VariableModel &variable, const Options &options, const std::vector<std::string> &values)
{
    if (asksForAll(variable, values, options))
        return allOf();
    VariableChoice choice;
    ChoiceGathering gathering(options, values.size());
    for (const std::string &value : values) {
        if (const VariableOption *option = gathering.find(value))
            gathering.append(choice, *option);
        if (!variable.multi && !choice.values.empty())
            break;
    }
    if (!choice.values.empty())
        return choice;
    if (variable.includeAll)
        return allOf();
    if (options.empty())
        return {{""}, {"None"}, false, true};
    const VariableOption &usual = variable.kind == VariableKind::Switch ? options.back() : options.front(); // a switch is off
    return {{usual.value}, {usual.text}, false, true};
}

/// Of variables whose value is free: text boxes and constants.
VariableChoice freeChoice(const VariableModel &variable, const std::optional<std::vector<std::string>> &requested)
{
    const bool isConstant = variable.kind == VariableKind::Constant;
    if (!isConstant && requested && !requested->empty() && *requested != variable.currentValues)
        return {{requested->front()}, {requested->front()}, false, false};
    const bool fromQuery = isConstant || variable.currentValues.empty();
    const std::string &value = fromQuery ? variable.query : variable.currentValues.front();
    return {{value}, {value}, false, true};
}

/// Of ad-hoc filters: those that the viewer has, also if he has none any more. They never stand in a text, so who made them does not matter.
VariableChoice filterChoice(const VariableModel &variable, const std::optional<std::vector<std::string>> &requested)
{
    VariableChoice choice;
    for (const std::string &text : requested.value_or(variable.currentValues)) {
        const auto filter = readLabelFilter(text);
        if (!filter)
            continue;
        choice.values.push_back(writeLabelFilter(*filter));
        choice.texts.push_back(describeLabelFilter(*filter));
    }
    return choice;
}

/// Of a group-by variable: names of labels, also none. One that the dashboard does not offer counts as typed.
VariableChoice groupingChoice(const VariableModel &variable, const Options &options, const std::vector<std::string> &labels)
{
    constexpr std::size_t mostLabels = 100;
    VariableChoice choice;
    ChoiceGathering gathering(options, labels.size());
    for (const std::string &label : labels) {
        if (!isUtf8LabelName(label) || choice.values.size() == (variable.multi ? mostLabels : 1))
            continue;
        const VariableOption *option = gathering.find(label);
        gathering.append(choice, option ? *option : VariableOption{label, label});
        choice.trusted = choice.trusted && option;
    }
    choice.trusted = choice.trusted || labels == variable.currentValues;
    return choice;
}

} // namespace

VariableChoice choose(const VariableModel &variable, const Options &options, const std::optional<std::vector<std::string>> &requested)
{
    if (variable.kind == VariableKind::TextBox || variable.kind == VariableKind::Constant)
        return freeChoice(variable, requested);
    if (variable.kind == VariableKind::AdHoc)
        return filterChoice(variable, requested);
    if (variable.kind == VariableKind::GroupBy)
        return groupingChoice(variable, options, requested.value_or(variable.currentValues));
    if (requested && !requested->empty()) {
        VariableChoice choice = requestedChoice(variable, options, *requested);
        if (!choice.values.empty())
            return choice;
    }
    return choiceAmong(variable, options, variable.currentValues);
}

VariableChoice validChoice(const VariableModel &variable, const Options &options, const VariableChoice &choice)
{
    return choiceAmong(variable, options, choice.values);
}

ScopeValue scopeValueOf(const VariableModel &variable, const VariableChoice &choice, const Options &options)
{
    ScopeValue value{.values = choice.values, .texts = choice.texts};
    value.multi = variable.multi || variable.includeAll;
    value.isList = variable.multi || choice.all;
    value.trusted = choice.trusted;
    value.isQueried = variable.kind == VariableKind::Query;
    value.filters = variable.kind == VariableKind::AdHoc;
    value.linked = !variable.skipUrlSync && variable.kind != VariableKind::Constant;
    if (!choice.all)
        return value;
    value.all = true;
    value.values.clear();
    if (!variable.allValue.empty()) {
        value.values = {variable.allValue};
        value.verbatim = true;
        return value;
    }
    for (const VariableOption &option : options)
        value.values.push_back(option.value);
    return value;
}

} // namespace mdash
