#include "panels/links/linkvariables.h"

#include "base/utf8.h"
#include "frames/numbertext.h"

using namespace Qt::Literals::StringLiterals;

namespace mdash {
namespace {

/// As in Grafana, the last match counts.
void addRegexVariables(std::string_view text, const LinkTransformation &step, const std::string &fieldName, Labels &variables)
{
    const std::vector<RegexMatch> matches = step.pattern->matchAll(text);
    if (matches.empty())
        return;
    const RegexMatch &last = matches.back();
    for (const std::string &name : step.groups)
        variables[name] = last.group(step.pattern->groupNamed(name).value_or(0));
    if (step.groups.empty())
        variables[step.variable.empty() ? fieldName : step.variable] = last.group(last.group(1).empty() ? 0 : 1);
}

} // namespace

Result<LinkTransformation> readLinkTransformation(const JsonValue &json)
{
    LinkTransformation step{std::string(json["field"].string()), std::string(json["mapValue"].string()), {}, {}};
    if (json["type"].string() == "logfmt")
        return step;
    if (json["type"].string() != "regex")
        return fail(ErrorCode::InvalidInput,
                    userText("links.transformationType", u"The link has a transformation of type %1: expected logfmt or regex."_s,
                             json["type"].json()));
    static const Regex namedGroup = Regex::compile(R"(\(\?P?<(\w+)>)").value();
    for (const RegexMatch &match : namedGroup.matchAll(json["expression"].string()))
        step.groups.emplace_back(match.group(1));
    return Regex::compile(json["expression"].string(), "i").map([&step](Regex regex) {
        step.pattern = std::move(regex);
        return step;
    });
}

std::string rawCellText(const PanelField &field, std::size_t row)
{
    return textOfValue(valueAt(field.field.values, row));
}

Labels linkVariables(const RowMacros &macros, const std::vector<LinkTransformation> &transformations)
{
    Labels variables;
    if (!macros.row)
        return variables;
    for (const PanelField &field : macros.frame.fields) {
        if (std::string text = rawCellText(field, *macros.row); !text.empty())
            variables[field.field.name] = std::move(text);
    }
    if (const auto labels = variables.find("labels"); labels != variables.end()) {
        const auto document = JsonDocument::parse(labels->second);
        for (const auto &[name, value] : (document ? document->root() : JsonValue()).members())
            variables.emplace(name, value.string());
    }
    variables["__targetField"] = rawCellText(macros.field, *macros.row);
    for (const LinkTransformation &step : transformations) {
        const PanelField *field = step.field.empty() ? &macros.field : macros.frame.named(step.field);
        const std::string text = field ? rawCellText(*field, *macros.row) : std::string();
        if (step.pattern)
            addRegexVariables(text, step, macros.field.field.name, variables);
        else
            addLogfmtVariables(text, variables);
    }
    return variables;
}

bool addLogfmtVariables(std::string_view text, Labels &variables)
{
    static const Regex pair = Regex::compile(R"re((?<!\S)([^\s="]+)=(?:"((?:[^"\\]+|\\.)*+)"|(\S*)))re", "g").value();
    static const Regex escape = Regex::compile(R"(\\(.))", "g").value();
    for (const RegexMatch &match : pair.matchAll(text))
        variables[std::string(match.group(1))] = escape.replace(match.group(2), "$1").append(match.group(3));
    return trimmed(pair.replace(text, "")).empty();
}

} // namespace mdash
