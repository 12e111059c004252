#pragma once

#include "base/json.h"
#include "base/regex.h"
#include "frames/frame.h"

#include <optional>
#include <string>
#include <vector>

namespace mdash {

/// Decides which fields an override, or the filter of a transformation, is about:
/// byName, byRegexp, byNames, byType, byTypes, byFrameRefID, byValue, numeric, time, first, firstTimeField.
class FieldMatcher
{
public:
    /// Reads `{"id":"byName","options":"cpu"}`; nullopt if there is no id, or an unknown one, which also sets @p error.
    /// A regular expression that is wrong gives a matcher that matches nothing and sets @p error.
    [[nodiscard]] static std::optional<FieldMatcher> read(const JsonValue &json, UserText &error);
    /// As byNames.
    [[nodiscard]] static FieldMatcher ofNames(std::vector<std::string> names);

    /// @p name is the field's name as people see it, @p index its place in @p frame.
    [[nodiscard]] bool matches(const Frame &frame, std::size_t index, const std::string &name) const;

private:
    enum class Kind { Pattern, Names, NotNames, Type, RefId, Value, First, FirstTime, Nothing };

    void readValueTest(const JsonValue &options, UserText &error);
    [[nodiscard]] bool matchesName(const Frame &frame, const Field &field, const std::string &name) const;
    [[nodiscard]] bool matchesValue(const Column &column) const;

    Kind m_kind = Kind::Nothing;
    std::vector<std::string> m_names; // or types, or the refId
    std::optional<Regex> m_regex;
    std::string m_reducer;
    std::string m_operator;
    double m_value = 0;
};

/// Decides which queries are meant by `A`, `A|B` or `/pattern/`.
class RefIdMatcher
{
public:
    /// Fails if the pattern is wrong.
    [[nodiscard]] static Result<RefIdMatcher> read(std::string text);

    [[nodiscard]] bool matches(const std::string &refId) const;

private:
    std::string m_text;
    std::optional<Regex> m_regex;
};

/// Decides which frames a filter is about: byRefId, byName or byIndex. Without one of these it is about all.
class FrameMatcher
{
public:
    explicit FrameMatcher(const JsonValue &json);

    [[nodiscard]] bool matches(const std::string &name, const std::string &refId, std::size_t index) const;

private:
    JsonValue m_json;
    Result<Regex> m_pattern;
    Result<RefIdMatcher> m_refIds;
};

} // namespace mdash
