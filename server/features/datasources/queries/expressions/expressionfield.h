#pragma once

#include "base/json.h"

namespace mdash {

/// The problems in an expression's model. Each text is the first problem of its severity and starts with the field's path.
struct ExpressionProblems
{
    UserText fatal;
    /// An invalid value that schema release 2 replaced with a default. Stored rules keep that default. For all other models it is an error.
    UserText tolerated;
};

/// A value in an expression's model. Converts other JSON types where that is unambiguous, and records problems with the value's path.
class ExpressionField
{
public:
    using Choices = std::initializer_list<std::string_view>;
    enum class Severity { Fatal, Tolerated };

    /// The document of @p value, and @p problems, must outlive this object and the fields that it returns.
    ExpressionField(JsonValue value, ExpressionProblems &problems, QString path = {})
        : m_value(value), m_problems(problems), m_path(std::move(path))
    {}

    [[nodiscard]] const JsonValue &json() const { return m_value; }
    [[nodiscard]] ExpressionField operator[](std::string_view key) const;
    /// Records a fatal problem unless the value is an array or absent.
    [[nodiscard]] std::vector<ExpressionField> elements() const;
    /// Records a fatal problem if the value is absent or empty.
    [[nodiscard]] std::string text(const UserText &expected) const;
    /// Returns 0 on a problem.
    [[nodiscard]] double number(Severity severity) const;
    /// Returns an empty string on a problem.
    [[nodiscard]] std::string oneOf(Choices choices, Severity severity = Severity::Fatal) const;

    /// Records that the value does not match @p expected.
    void reject(const UserText &expected, Severity severity = Severity::Fatal) const;
    void record(const UserText &problem, Severity severity = Severity::Fatal) const;

private:
    JsonValue m_value;
    ExpressionProblems &m_problems;
    QString m_path;
};

} // namespace mdash
