#pragma once

#include "base/error.h"
#include "features/alerting/templates/htmlcontext.h"
#include "features/alerting/templates/syntaxcontext.h"
#include "features/alerting/templates/templateprint.h"
#include "features/alerting/templates/templatetree.h"

namespace mdash::tmpl {

struct RunOptions
{
    qint64 steps = 0; // one step per statement, call, loop iteration and 64 bytes processed
    std::size_t maxOutputLength = 0; // longer output is truncated
    PrintOptions printing;
    const Definitions *definitions = nullptr; // in addition to the template's own
    Escape escape = nullptr; // for all output of built-in templates, which is plain text
    bool escapesValues = false; // also escape values that other templates insert
    std::string_view rootUrl;
    bool isOfRule = false; // in rule templates, `now` is a number and `title` keeps capitals
    qint64 orgId = 0;
    bool isHtmlDocument = false; // escape by HTML context instead of with `escape`
    Syntax syntax = Syntax::Text; // inserted values are escaped for their place in it
    Escape escapeInChat = nullptr; // required for Syntax::Chat
};

/// Executes templates within one budget of steps, depth, CPU time and output.
class Run
{
public:
    explicit Run(const RunOptions &options) : m_options(options) {}

    /// The result is valid UTF-8. @p variables are the values of ParseOptions::variables.
    [[nodiscard]] tl::expected<std::string, Failure> expand(const Template &source, const Value &dot,
                                                            std::span<const Value> variables = {});
    [[nodiscard]] bool isCut() const { return m_isCut; }
    [[nodiscard]] qint64 steps() const { return m_steps; }

    // For use by template functions. These throw Failure.
    [[nodiscard]] const RunOptions &options() const { return m_options; }
    void spend(std::size_t steps);
    void spendBytes(std::size_t bytes) { spend(1 + bytes / 64); }
    /// For work whose cost is not reflected in steps.
    void checkTime();
    [[nodiscard]] const Definition &definition(std::string_view name) const;
    [[nodiscard]] Value textOf(const Definition &definition, const Value &dot);

private:
    enum class Flow { Next, Break, Continue };
    struct Frame
    {
        const Definition &definition;
        std::vector<Value> variables;
    };

    void descend();
    void enter(const Definition &definition, const Value &dot, std::span<const Value> variables = {});
    Flow walk(const std::vector<Statement> &statements, const Value &dot, Frame &frame);
    Flow perform(const Statement &statement, const Value &dot, Frame &frame);
    Flow choose(const Statement &choice, const Value &dot, Frame &frame);
    bool loop(const Statement &range, const Value &over, Frame &frame);
    void print(const Value &value, bool isByBuiltIn);
    void write(std::string_view text, std::string_view origins, bool isEscaped);
    std::string escapedOutput();
    Value evaluate(const Term &term, const Value &dot, Frame &frame);
    Value subjectOf(const Term &term, const Value &dot, Frame &frame);
    Value call(const Function &function, std::span<const Term> arguments, const Value &dot, Frame &frame);
    std::vector<Value> evaluateAll(std::span<const Term> terms, const Value &dot, Frame &frame);

    const RunOptions m_options;
    const Definitions *m_own = nullptr;
    MarkedText m_out;
    HtmlContext m_html; // tracks m_out
    bool m_isCut = false;
    qint64 m_steps = 0, m_timeCheckedAt = 0;
    std::optional<qint64> m_deadline; // µs of this thread's CPU time; short runs never read the clock
    int m_depth = 0, m_line = 0;
    std::string m_file;
};

} // namespace mdash::tmpl
