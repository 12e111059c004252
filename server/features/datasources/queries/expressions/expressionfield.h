#pragma once

#include "base/json.h"

namespace mdash {

/// A value in an expression's model. Converts other JSON types where that is unambiguous, and records the first problem with its path.
class ExpressionField
{
public:
    using Choices = std::initializer_list<std::string_view>;

    /// The document of @p value, and @p problem, must outlive this object and the fields that it returns.
    ExpressionField(JsonValue value, UserText &problem, QString path = {}) : m_value(value), m_problem(problem), m_path(std::move(path)) {}

    [[nodiscard]] const JsonValue &json() const { return m_value; }
    [[nodiscard]] ExpressionField operator[](std::string_view key) const;
    /// Records a problem unless the value is an array or absent.
    [[nodiscard]] std::vector<ExpressionField> elements() const;
    /// Records a problem if the value is absent or empty.
    [[nodiscard]] std::string text(const UserText &expected) const;
    /// Returns 0 on a problem.
    [[nodiscard]] double number() const;
    /// Returns an empty string on a problem.
    [[nodiscard]] std::string oneOf(Choices choices) const;

    /// Records that the value does not match @p expected.
    void reject(const UserText &expected) const;
    void record(const UserText &problem) const;

private:
    JsonValue m_value;
    UserText &m_problem;
    QString m_path;
};

} // namespace mdash
