#pragma once

#include "base/json.h"

#include <optional>

namespace mdash {

/// Reads the fields of a query's model. A value of another JSON type is converted where that is unambiguous. Any other value fails the
/// query: done() returns the first such error. Null and the empty string, which editors store, mean "not set".
class ModelReader
{
public:
    explicit ModelReader(std::string_view refId) : m_refId(refId) {}

    // @p path names @p value in the error.
    std::string text(std::string_view path, const JsonValue &value);
    std::optional<double> number(std::string_view path, const JsonValue &value);
    bool flag(std::string_view path, const JsonValue &value);
    /// The entry of @p choices that equals @p value, ignoring case. Empty if the value is not set.
    std::string_view choice(std::string_view path, const JsonValue &value, std::initializer_list<std::string_view> choices);

    void reject(std::string_view path, const JsonValue &value, const UserText &expected);
    /// For members that would change the result, but are not implemented. False, an empty list and `none` count as not set.
    void refuseIfSet(const JsonValue &model, std::initializer_list<std::string_view> names);
    /// A whole number of at least 1, or @p fallback if the value is not set or 0.
    qint64 count(std::string_view path, const JsonValue &value, qint64 fallback);
    /// Fails with InvalidInput.
    [[nodiscard]] Result<void> done() const;

private:
    std::string m_refId;
    UserText m_problem;
};

/// Grafana leaves the `queryType` of its built-in data source in a query when another data source is chosen.
[[nodiscard]] inline bool isLeftoverQueryType(std::string_view type)
{
    return type == "randomWalk";
}

} // namespace mdash
