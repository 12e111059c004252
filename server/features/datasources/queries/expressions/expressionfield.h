#pragma once

#include "base/json.h"

namespace mdash {

/// What is wrong with the model of an expression. Each text is the first of its kind and begins with the path of the field.
struct ExpressionProblems
{
    QString fatal;
    /// A value that schema release 2 replaced by a default. Stored rules keep that default; for all other models it is an error.
    QString tolerated;
};

/// One value in the model of an expression. It converts other JSON types where that is unambiguous, and notes problems with its path.
class ExpressionField
{
public:
    using Choices = std::initializer_list<std::string_view>;
    enum class Severity { Fatal, Tolerated };

    /// The document of @p value and @p problems must outlive the reader and those that it returns.
    ExpressionField(JsonValue value, ExpressionProblems &problems, QString path = {})
        : m_value(value), m_problems(problems), m_path(std::move(path))
    {}

    [[nodiscard]] const JsonValue &json() const { return m_value; }
    [[nodiscard]] ExpressionField operator[](std::string_view key) const;
    /// A fatal problem unless it is a list or absent.
    [[nodiscard]] std::vector<ExpressionField> elements() const;
    /// A fatal problem if it is absent or empty.
    [[nodiscard]] std::string text(const QString &expected) const;
    /// 0 after a problem.
    [[nodiscard]] double number(Severity severity) const;
    /// Empty after a problem.
    [[nodiscard]] std::string oneOf(Choices choices, Severity severity = Severity::Fatal) const;

    /// Notes that the value is not what @p expected says.
    void refuse(const QString &expected, Severity severity = Severity::Fatal) const;
    void note(const QString &problem, Severity severity = Severity::Fatal) const;

private:
    JsonValue m_value;
    ExpressionProblems &m_problems;
    QString m_path;
};

} // namespace mdash
