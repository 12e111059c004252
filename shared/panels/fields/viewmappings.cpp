#include "panels/fields/viewmappings.h"

#include "base/computation.h"
#include "frames/jsonnumber.h"
#include "frames/numbertext.h"

#include <algorithm>
#include <cmath>

namespace mdash {
namespace {

std::string shownText(const JsonValue &json)
{
    return json.isString() ? std::string(json.string()) : json.isNumber() ? plainText(json.number()) : json.json();
}

ValueMappings::Outcome outcomeOf(const JsonValue &result)
{
    ValueMappings::Outcome outcome;
    if (result["text"].exists() && !result["text"].isNull())
        outcome.text = shownText(result["text"]);
    outcome.colour = result["color"].string();
    return outcome;
}

/// NaN, which is in no range, for what does not start with a number.
double numericOf(const Reduced &value)
{
    const double *number = std::get_if<double>(&value);
    return number ? *number : leadingNumber(textOfValue(value));
}

} // namespace

ValueMappings ValueMappings::read(const JsonValue &mappings)
{
    ValueMappings read;
    for (const JsonValue &json : mappings.elements()) {
        if (auto mapping = json["type"].isNumber() ? readOld(json) : readOne(json))
            read.m_mappings.push_back(*std::move(mapping));
    }
    return read;
}

ValueMappings ValueMappings::followedBy(const ValueMappings &others) &&
{
    m_mappings.insert(m_mappings.end(), others.m_mappings.begin(), others.m_mappings.end());
    return std::move(*this);
}

std::optional<ValueMappings::Mapping> ValueMappings::readOne(const JsonValue &json)
{
    checkpoint();
    const std::string_view type = json["type"].string();
    const JsonValue options = json["options"];
    Mapping mapping;
    mapping.outcome = outcomeOf(options["result"]);
    if (type == "value") {
        for (const auto &[key, result] : options.members()) {
            mapping.order.emplace_back(key);
            mapping.values.emplace(key, outcomeOf(result));
        }
        std::ranges::stable_sort(mapping.order, {},
                                 [&](const std::string &key) { return options[key]["index"].number(); });
    } else if (type == "range") {
        mapping.kind = Kind::Range;
        mapping.from = numberIn(options["from"]);
        mapping.to = numberIn(options["to"]);
    } else if (type == "regex") {
        mapping.kind = Kind::Pattern;
        if (auto regex = Regex::fromDashboard(options["pattern"].string()))
            mapping.regex = *std::move(regex);
        else
            return std::nullopt;
    } else if (type == "special") {
        const std::string_view match = options["match"].string("null");
        mapping.kind = match == "nan"        ? Kind::Nan
                       : match == "null+nan" ? Kind::NullOrNan
                       : match == "true"     ? Kind::True
                       : match == "false"    ? Kind::False
                       : match == "empty"    ? Kind::Empty
                                             : Kind::Null;
        if (mapping.kind == Kind::Null && match != "null")
            return std::nullopt;
    } else {
        return std::nullopt;
    }
    return mapping;
}

/// `{"type":1,"value":"0","text":"Down"}` and `{"type":2,"from":"0","to":"5","text":"Low"}`.
std::optional<ValueMappings::Mapping> ValueMappings::readOld(const JsonValue &json)
{
    Mapping mapping;
    const Outcome outcome = outcomeOf(json);
    if (json["type"].integer() == 2) {
        mapping.kind = Kind::Range;
        mapping.from = numberIn(json["from"]);
        mapping.to = numberIn(json["to"]);
        mapping.outcome = outcome;
    } else if (shownText(json["value"]) == "null") {
        mapping.kind = Kind::Null;
        mapping.outcome = outcome;
    } else {
        mapping.order = {shownText(json["value"])};
        mapping.values.emplace(mapping.order.front(), outcome);
    }
    return mapping;
}

std::optional<ValueMappings::Outcome> ValueMappings::find(const Reduced &value) const
{
    for (const Mapping &mapping : m_mappings) {
        if (auto outcome = apply(mapping, value))
            return outcome;
    }
    return std::nullopt;
}

std::optional<ValueMappings::Outcome> ValueMappings::apply(const Mapping &mapping, const Reduced &value)
{
    checkpoint();
    const bool isNull = std::holds_alternative<std::monostate>(value);
    const double *number = std::get_if<double>(&value);
    const bool isNan = number && std::isnan(*number);
    const bool *truth = std::get_if<bool>(&value);
    const std::string *text = std::get_if<std::string>(&value);
    const auto outcomeIf = [&](bool fits) { return fits ? std::optional(mapping.outcome) : std::nullopt; };
    switch (mapping.kind) {
    case Kind::Null:
        return outcomeIf(isNull);
    case Kind::Nan:
        return outcomeIf(isNan);
    case Kind::NullOrNan:
        return outcomeIf(isNull || isNan);
    case Kind::True: return outcomeIf(truth ? *truth : text && *text == "true");
    case Kind::False: return outcomeIf(truth ? !*truth : text && *text == "false");
    case Kind::Empty:
        return outcomeIf(text && text->empty());
    case Kind::Value: {
        const auto found = isNull ? mapping.values.end() : mapping.values.find(textOfValue(value));
        return found == mapping.values.end() ? std::nullopt : std::optional(found->second);
    }
    case Kind::Range: {
        const double numeric = numericOf(value);
        return outcomeIf(numeric >= mapping.from.value_or(numeric) && numeric <= mapping.to.value_or(numeric));
    }
    case Kind::Pattern:
        break;
    }
    if (!text || !mapping.regex->matches(*text))
        return std::nullopt;
    Outcome outcome = mapping.outcome;
    if (outcome.text)
        outcome.text = mapping.regex->replace(*text, *outcome.text);
    return outcome;
}

std::map<std::string, std::string> ValueMappings::textsByValue() const
{
    std::map<std::string, std::string> texts;
    for (const Mapping &mapping : m_mappings) {
        for (const auto &[value, outcome] : mapping.values) {
            if (outcome.text)
                texts.emplace(value, *outcome.text);
        }
    }
    return texts;
}

} // namespace mdash
