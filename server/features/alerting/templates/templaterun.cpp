#include "features/alerting/templates/templaterun.h"

#include "base/commontexts.h"
#include "base/computation.h"
#include "base/utf8.h"
#include "features/alerting/templates/templatefunctions.h"
#include "features/alerting/templates/templatemembers.h"

#include <ctime>
#include <utility>

using namespace Qt::Literals::StringLiterals;

namespace mdash::tmpl {

namespace {

constexpr int maxCallDepth = 200, maxValueDepth = 32;
constexpr qint64 stepsBetweenTimeChecks = 2'000, microsOfStep = 5, maxMicros = 1'000'000;

[[noreturn]] void exceed(UserText message)
{
    throw Failure{.message = std::move(message), .isLimit = true};
}

void checkArgumentCount(const Function &function, std::size_t count)
{
    if (count < function.minimum || count > function.limit)
        throw Failure{withLabel(
            function.name, function.minimum < function.limit
                               ? userText("templates.tooFewArguments", u"expected at least %1 arguments, got %2"_s, function.minimum, count)
                               : userText("templates.wrongArgumentCount", u"expected %1 arguments, got %2"_s, function.minimum, count))};
}

} // namespace

tl::expected<std::string, Failure> Run::expand(const Template &source, const Value &dot, std::span<const Value> variables)
{
    m_own = &source.definitions;
    m_out = {};
    m_html = {};
    m_depth = 0;
    std::string text;
    try {
        enter(source.main, dot, variables);
        text = m_options.syntax == Syntax::Text ? m_out.bytes() : escapedOutput();
    } catch (const Failure &failure) {
        constexpr std::size_t maxMessageLength = 300;
        const QString shortened = fromUtf8(repairedUtf8(failure.message.toStdString().substr(0, maxMessageLength)));
        return tl::unexpected(Failure{keepIdIfUnchanged(failure.message, shortened), m_line, failure.isLimit, {}, m_file});
    }
    std::erase(text, '\0'); // databases reject NUL in text
    return repairedUtf8(text);
}

std::string Run::escapedOutput()
{
    constexpr int valuesBetweenTimeChecks = 100;
    SyntaxContext context(m_out, m_options.syntax, m_options.escapeInChat);
    for (int count = 1; context.advance(); ++count) {
        if (count % valuesBetweenTimeChecks == 0)
            checkTime();
    }
    m_isCut = m_isCut || context.written().size() > m_options.maxOutputLength;
    return context.written().substr(0, m_options.maxOutputLength);
}

void Run::spend(std::size_t steps)
{
    checkpoint();
    m_steps += static_cast<qint64>(steps);
    if (m_steps > m_options.steps)
        exceed(userText("templates.tooManySteps", u"execution takes more than %1 steps"_s, m_options.steps));
    if (m_steps - m_timeCheckedAt > stepsBetweenTimeChecks)
        checkTime();
}

void Run::checkTime()
{
    timespec used{};
    clock_gettime(CLOCK_THREAD_CPUTIME_ID, &used);
    const qint64 now = used.tv_sec * qint64{1'000'000} + used.tv_nsec / 1'000;
    m_timeCheckedAt = m_steps;
    if (!m_deadline)
        m_deadline = now + std::min(m_options.steps * microsOfStep, maxMicros);
    if (now > *m_deadline) {
        m_steps = m_options.steps;
        exceed(userText("templates.timeout", u"execution takes too long"_s));
    }
}

void Run::descend()
{
    if (++m_depth > maxCallDepth)
        exceed(userText("templates.callsTooDeep", u"template calls are nested more than %1 levels deep"_s, maxCallDepth));
}

const Definition &Run::definition(std::string_view name) const
{
    for (const Definitions *all : {m_own, m_options.definitions}) {
        if (!all)
            continue;
        if (const auto found = all->find(name); found != all->end())
            return *found->second;
    }
    throw Failure{userText("templates.undefinedTemplate", u"template \"%1\" is not defined"_s, std::string(name))};
}

Value Run::textOf(const Definition &definition, const Value &dot)
{
    HtmlContext outerPlace = m_options.isHtmlDocument ? std::exchange(m_html, m_html.after(m_out.bytes())) : HtmlContext();
    MarkedText outer = std::exchange(m_out, {});
    enter(definition, dot);
    m_html = std::move(outerPlace);
    Value text = std::exchange(m_out, std::move(outer)).value();
    text.isMarkup = true;
    return text;
}

void Run::enter(const Definition &definition, const Value &dot, std::span<const Value> variables)
{
    spend(definition.slotCount);
    Frame frame{definition, std::vector<Value>(std::max(definition.slotCount, 1 + variables.size()))};
    frame.variables.at(0) = dot;
    std::ranges::copy(variables, frame.variables.begin() + 1);
    std::string outer = std::exchange(m_file, definition.file);
    walk(definition.body, dot, frame);
    m_file = std::move(outer);
}

Run::Flow Run::walk(const std::vector<Statement> &statements, const Value &dot, Frame &frame)
{
    descend();
    Flow flow = Flow::Next;
    for (auto each = statements.begin(); each != statements.end() && flow == Flow::Next; ++each)
        flow = perform(*each, dot, frame);
    --m_depth;
    return flow;
}

Run::Flow Run::perform(const Statement &statement, const Value &dot, Frame &frame)
{
    m_line = statement.line;
    switch (statement.kind) {
    case Statement::Kind::Break: return Flow::Break;
    case Statement::Kind::Continue: return Flow::Continue;
    case Statement::Kind::Choice: return choose(statement, dot, frame);
    case Statement::Kind::Text:
        write(statement.text, originsOf(frame.definition.isBuiltIn ? Origin::BuiltIn : Origin::Author), frame.definition.isBuiltIn);
        break;
    case Statement::Kind::Template: enter(definition(statement.text), evaluate(statement.term, dot, frame)); break;
    default:
        if (const Value value = evaluate(statement.term, dot, frame); statement.term.kind != Term::Kind::Store)
            print(value, frame.definition.isBuiltIn);
    }
    return Flow::Next;
}

Run::Flow Run::choose(const Statement &choice, const Value &dot, Frame &frame)
{
    for (const Statement &branch : choice.body) {
        m_line = branch.line;
        const Value value = evaluate(branch.term, dot, frame);
        if (branch.kind == Statement::Kind::Range) {
            if (loop(branch, value, frame))
                break;
        } else if (branch.kind == Statement::Kind::Else || value.isTrue()) {
            return walk(branch.body, branch.kind == Statement::Kind::With ? value : dot, frame);
        }
    }
    return Flow::Next;
}

/// Returns false if there was nothing to iterate over.
bool Run::loop(const Statement &range, const Value &over, Frame &frame)
{
    const Collection *all = over.collection();
    const auto *times = over.as<qint64>();
    if (all ? all->isRecord() : !times && !over.isMissing())
        throw Failure{withLabel(u"range"_s,
                                userText("templates.notIterable", u"expected a list, a map or a whole number, got %1"_s, over.kindName()))};
    const qint64 count = all ? std::ssize(all->items) : times ? *times : 0;
    // Loops in user templates continue after the output is truncated, so that an endless loop is detected.
    for (qint64 i = 0; i < count && !(m_isCut && frame.definition.isBuiltIn); ++i) {
        const auto position = static_cast<std::size_t>(i);
        const Value item = all ? all->items[position] : Value{i};
        spendBytes(item.collection() ? 0 : item.weight());
        if (range.variables.size() == 2)
            frame.variables[range.variables.front()] = all && all->isMap() ? Value{all->keys[position]} : Value{i};
        if (!range.variables.empty())
            frame.variables[range.variables.back()] = item;
        if (walk(range.body, item, frame) == Flow::Break)
            break;
    }
    return count > 0;
}

void Run::print(const Value &value, bool isByBuiltIn)
{
    const bool isPlainText = isByBuiltIn && !m_options.escape;
    write(printed(value, m_options.printing), isPlainText ? originsOf(Origin::BuiltIn) : value.origins,
          !value.isMarkup && (isByBuiltIn || m_options.escapesValues));
}

void Run::write(std::string_view text, std::string_view origins, bool isEscaped)
{
    if (isEscaped && m_options.isHtmlDocument)
        return write(m_html.escaped(m_out.bytes(), text), originsOf(Origin::Author), false);
    if (isEscaped && m_options.escape)
        return write(m_options.escape(text), originsOf(Origin::Author), false);
    spendBytes(text.size());
    const std::size_t remaining = m_options.maxOutputLength - m_out.bytes().size();
    m_isCut = m_isCut || text.size() > remaining;
    m_out.append(text.substr(0, remaining), origins);
}

Value Run::evaluate(const Term &term, const Value &dot, Frame &frame)
{
    descend();
    Value value = subjectOf(term, dot, frame);
    if (!term.fields.empty())
        value = memberAt(*this, std::move(value), term.fields, evaluateAll(term.arguments, dot, frame));
    spendBytes(value.collection() ? 0 : value.weight()); // collections are shared, texts are copied
    --m_depth;
    return value;
}

Value Run::subjectOf(const Term &term, const Value &dot, Frame &frame)
{
    switch (term.kind) {
    case Term::Kind::Constant: return marked(term.constant, Origin::Author);
    case Term::Kind::Dot: return dot;
    case Term::Kind::Variable: return frame.variables[term.slot];
    case Term::Kind::Group: return evaluate(term.inner.front(), dot, frame);
    case Term::Kind::Store: return frame.variables[term.slot] = evaluate(term.inner.front(), dot, frame);
    case Term::Kind::Call: break;
    }
    return call(*term.function, term.fields.empty() ? std::span(term.arguments) : std::span<const Term>(), dot, frame);
}

std::vector<Value> Run::evaluateAll(std::span<const Term> terms, const Value &dot, Frame &frame)
{
    std::vector<Value> values;
    values.reserve(terms.size());
    for (const Term &term : terms)
        values.push_back(evaluate(term, dot, frame));
    return values;
}

Value Run::call(const Function &function, std::span<const Term> arguments, const Value &dot, Frame &frame)
{
    checkArgumentCount(function, arguments.size());
    if (!function.apply) { // `and` and `or` short-circuit
        for (const Term &term : arguments.first(arguments.size() - 1)) {
            if (Value value = evaluate(term, dot, frame); value.isTrue() == (function.name == "or"))
                return value;
        }
        return evaluate(arguments.back(), dot, frame);
    }
    const std::vector<Value> values = evaluateAll(arguments, dot, frame);
    Value result = function.apply({*this, function.name, values});
    const Collection *created = result.collection();
    if (result.weight() > maxValueLength || (created && created->depth > maxValueDepth))
        exceed(userText("templates.valueTooLarge", u"%1 produces a value larger than 4 MiB or deeper than 32 levels"_s,
                        std::string(function.name)));
    return result;
}

} // namespace mdash::tmpl
