#include "features/alerting/templates/templaterun.h"

#include "base/utf8.h"
#include "features/alerting/templates/templatefunctions.h"
#include "features/alerting/templates/templatemembers.h"

#include <ctime>
#include <utility>

namespace mdash::tmpl {

namespace {

constexpr int deepestRun = 200, deepestValue = 32;
constexpr qint64 stepsBetweenLooks = 2'000, microsOfStep = 5, mostMicros = 1'000'000;

[[noreturn]] void exceed(std::string sentence)
{
    throw Failure{.sentence = std::move(sentence), .isLimit = true};
}

void checkArgumentCount(const Function &function, std::size_t count)
{
    if (count < function.least || count > function.most)
        throw Failure{std::string(function.name) + ": expected " + (function.least < function.most ? "at least " : "") +
                      std::to_string(function.least) + " arguments, got " + std::to_string(count)};
}

} // namespace

tl::expected<std::string, Failure> Run::expand(const Template &source, const Value &dot, std::span<const Value> variables)
{
    m_own = &source.definitions;
    m_out.clear();
    m_html = {};
    m_depth = 0;
    try {
        enter(source.main, dot, variables);
    } catch (const Failure &failure) {
        constexpr std::size_t longestSentence = 300;
        return tl::unexpected(Failure{repairedUtf8(failure.sentence.substr(0, longestSentence)), m_line, failure.isLimit, {}, m_file});
    }
    std::erase(m_out, '\0'); // no database stores it in a text
    return repairedUtf8(m_out);
}

void Run::spend(std::size_t steps)
{
    m_steps += static_cast<qint64>(steps);
    if (m_steps > m_options.steps)
        exceed("it takes more than " + std::to_string(m_options.steps) + " steps");
    if (m_steps - m_timeCheckedAt > stepsBetweenLooks)
        checkTime();
}

void Run::checkTime()
{
    timespec used{};
    clock_gettime(CLOCK_THREAD_CPUTIME_ID, &used);
    const qint64 now = used.tv_sec * qint64{1'000'000} + used.tv_nsec / 1'000;
    m_timeCheckedAt = m_steps;
    if (!m_deadline)
        m_deadline = now + std::min(m_options.steps * microsOfStep, mostMicros);
    if (now > *m_deadline) {
        m_steps = m_options.steps;
        exceed("it takes too long");
    }
}

void Run::descend()
{
    if (++m_depth > deepestRun)
        exceed("templates call each other more than " + std::to_string(deepestRun) + " deep");
}

const Definition &Run::definition(std::string_view name) const
{
    for (const Definitions *all : {m_own, m_options.definitions}) {
        if (!all)
            continue;
        if (const auto found = all->find(name); found != all->end())
            return *found->second;
    }
    throw Failure{"there is no template \"" + std::string(name) + '"'};
}

std::string Run::textOf(const Definition &definition, const Value &dot)
{
    HtmlPlace outerPlace = m_options.isHtmlDocument ? std::exchange(m_html, m_html.after(m_out)) : HtmlPlace();
    std::string outer = std::exchange(m_out, {});
    enter(definition, dot);
    m_html = std::move(outerPlace);
    return std::exchange(m_out, std::move(outer));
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
    case Statement::Kind::Text: write(statement.text, frame.definition.isBuiltIn); break;
    case Statement::Kind::Template: enter(definition(statement.text), evaluate(statement.term, dot, frame)); break;
    default:
        if (const Value value = evaluate(statement.term, dot, frame); statement.term.kind != Term::Kind::Store)
            write(printed(value, m_options.printing), !value.isMarkup && (frame.definition.isBuiltIn || m_options.escapesValues));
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

/// False if there was nothing to go through.
bool Run::loop(const Statement &range, const Value &over, Frame &frame)
{
    const Collection *all = over.collection();
    const auto *times = over.as<qint64>();
    if (all ? all->isRecord() : !times && !over.isMissing())
        throw Failure{"range: expected a list, a map or a whole number, got " + over.kindName()};
    const qint64 count = all ? std::ssize(all->items) : times ? *times : 0;
    // People's loops go on beyond the cut, so that an endless one is found out.
    for (qint64 i = 0; i < count && !(m_isCut && frame.definition.isBuiltIn); ++i) {
        const auto place = static_cast<std::size_t>(i);
        const Value item = all ? all->items[place] : Value{i};
        spendBytes(item.collection() ? 0 : item.weight());
        if (range.variables.size() == 2)
            frame.variables[range.variables.front()] = all && all->isMap() ? Value{all->keys[place]} : Value{i};
        if (!range.variables.empty())
            frame.variables[range.variables.back()] = item;
        if (walk(range.body, item, frame) == Flow::Break)
            break;
    }
    return count > 0;
}

void Run::write(std::string_view text, bool isEscaped)
{
    if (isEscaped && m_options.isHtmlDocument)
        return write(m_html.escaped(m_out, text), false);
    if (isEscaped && m_options.escape)
        return write(m_options.escape(text), false);
    spendBytes(text.size());
    const std::size_t room = m_options.longestOutput - m_out.size();
    m_isCut = m_isCut || text.size() > room;
    m_out += text.substr(0, room);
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
    case Term::Kind::Constant: return term.constant;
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
    if (!function.apply) { // `and` and `or` stop at the argument that decides
        for (const Term &term : arguments.first(arguments.size() - 1)) {
            if (Value value = evaluate(term, dot, frame); value.isTrue() == (function.name == "or"))
                return value;
        }
        return evaluate(arguments.back(), dot, frame);
    }
    const std::vector<Value> values = evaluateAll(arguments, dot, frame);
    Value result = function.apply({*this, function.name, values});
    const Collection *made = result.collection();
    if (result.weight() > longestValue || (made && made->depth > deepestValue))
        exceed(std::string(function.name) + " makes a value of more than 4 MiB or 32 levels");
    return result;
}

} // namespace mdash::tmpl
