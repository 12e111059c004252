#include "features/signin/claims/jmespathparser.h"

#include "base/try.h"
#include "features/signin/claims/jmespathlexer.h"

#include <QScopeGuard>

using namespace Qt::Literals::StringLiterals;

namespace mdash::jmespath {
namespace {

constexpr int maxNesting = 64;

/// How tightly an operator binds. A projection applies to all that follows it, up to an operator below Wildcard.
enum class Binding { None, Pipe, Or, And, Comparison, Flatten, Wildcard, Filter, Dot, Not, Bracket };

struct Infix
{
    QStringView symbol;
    Binding binding = Binding::None;
    Operation operation = Operation::Current;
};

Infix infixOf(const Lexeme &lexeme)
{
    static constexpr Infix infixes[] = {
        {u"|", Binding::Pipe, Operation::Pipe},
        {u"||", Binding::Or, Operation::Or},
        {u"&&", Binding::And, Operation::And},
        {u"==", Binding::Comparison, Operation::Equal},
        {u"!=", Binding::Comparison, Operation::NotEqual},
        {u"<", Binding::Comparison, Operation::Less},
        {u"<=", Binding::Comparison, Operation::LessOrEqual},
        {u">", Binding::Comparison, Operation::Greater},
        {u">=", Binding::Comparison, Operation::GreaterOrEqual},
        {u"[]", Binding::Flatten},
        {u"[?", Binding::Filter},
        {u".", Binding::Dot},
        {u"[", Binding::Bracket},
    };
    const auto found = std::ranges::find(infixes, lexeme.source, &Infix::symbol);
    return found == std::end(infixes) ? Infix{} : *found;
}

void addOperand(Expression &parent, Expression operand)
{
    parent.depth = std::max(parent.depth, operand.depth + 1);
    parent.operands.push_back(std::move(operand));
}

Expression unary(Operation operation, Expression operand)
{
    Expression result{operation};
    addOperand(result, std::move(operand));
    return result;
}

/// Keeps chains flat, so that a long list of alternatives does not count as nesting.
Expression binary(Operation operation, Expression left, Expression right)
{
    const bool isChain =
        left.operation == operation && (operation == Operation::Pipe || operation == Operation::Or || operation == Operation::And);
    Expression result = isChain ? std::move(left) : unary(operation, std::move(left));
    addOperand(result, std::move(right));
    return result;
}

class ExpressionParser
{
public:
    explicit ExpressionParser(std::vector<Lexeme> lexemes) : m_lexemes(std::move(lexemes)) {}

    Result<Expression> whole()
    {
        Expression result = TRY(expression(Binding::None));
        if (peek().kind != Lexeme::Kind::End)
            return expectedAt(peek(), userText("jmespath.expectedOperator", u"an operator"_s));
        return result;
    }

private:
    const Lexeme &peek(std::size_t ahead = 0) const { return m_lexemes[std::min(m_next + ahead, m_lexemes.size() - 1)]; }
    const Lexeme &take() { return m_lexemes[m_next++]; }
    bool isAt(QStringView symbol, std::size_t ahead = 0) const { return peek(ahead).source == symbol; }
    bool isAtName() const { return peek().kind == Lexeme::Kind::Name || peek().kind == Lexeme::Kind::QuotedName; }

    bool skip(QStringView symbol)
    {
        const bool isThere = isAt(symbol);
        m_next += isThere ? 1 : 0;
        return isThere;
    }

    Result<void> require(QStringView symbol) { return skip(symbol) ? Result<void>() : expectedAt(peek(), symbol.toString()); }
    tl::unexpected<Error> missingName() const { return expectedAt(peek(), userText("jmespath.expectedName", u"a field name"_s)); }

    Result<void> checkNesting(int levels) const
    {
        if (levels > maxNesting)
            return fail(ErrorCode::InvalidInput,
                        userText("jmespath.nested", u"position %1: the expression is nested more than %2 levels deep"_s,
                                 peek().position + 1, maxNesting));
        return {};
    }

    Result<Expression> expression(Binding context)
    {
        const auto leave = qScopeGuard([this] { --m_nesting; });
        TRY(checkNesting(++m_nesting));
        Result<Expression> left = operand();
        while (left && infixOf(peek()).binding > context) {
            TRY(checkNesting(left->depth));
            left = continuation(std::move(*left));
        }
        return left;
    }

    Result<Expression> enclosed(QStringView closing)
    {
        Expression inner = TRY(expression(Binding::None));
        TRY(require(closing));
        return inner;
    }

    Result<Expression> operand()
    {
        if (peek().kind == Lexeme::Kind::Name && isAt(u"(", 1))
            return call();
        if (isAtName())
            return Expression{.operation = Operation::Field, .constants = {take().value}};
        if (peek().kind == Lexeme::Kind::Literal)
            return Expression{.operation = Operation::Literal, .constants = {take().value}};
        const bool isSubscript = peek(1).kind == Lexeme::Kind::Integer || isAt(u":", 1) || (isAt(u"*", 1) && isAt(u"]", 2));
        if (isAt(u"[]") || isAt(u"[?") || (isAt(u"[") && isSubscript))
            return continuation({});
        if (skip(u"@"))
            return Expression{};
        if (skip(u"*"))
            return projection(unary(Operation::FieldValues, {}), Binding::Wildcard);
        if (skip(u"["))
            return list();
        if (skip(u"{"))
            return object();
        if (skip(u"("))
            return enclosed(u")");
        if (!skip(u"!"))
            return expectedAt(peek(), userText("jmespath.expectedOperand", u"a field name, a literal or a function"_s));
        Expression negated = TRY(expression(Binding::Not));
        return unary(Operation::Not, std::move(negated));
    }

    Result<Expression> continuation(Expression left)
    {
        const Infix infix = infixOf(take());
        if (infix.binding == Binding::Bracket)
            return subscript(std::move(left));
        if (infix.binding == Binding::Flatten)
            return projection(unary(Operation::Flatten, std::move(left)), infix.binding);
        if (infix.binding == Binding::Filter) {
            Expression condition = TRY(enclosed(u"]"));
            return projection(binary(Operation::Filter, std::move(left), std::move(condition)), infix.binding);
        }
        const bool isDot = infix.binding == Binding::Dot;
        if (isDot && skip(u"*"))
            return projection(unary(Operation::FieldValues, std::move(left)), infix.binding);
        Expression right = TRY(isDot ? afterDot(infix.binding) : expression(infix.binding));
        return binary(isDot ? Operation::Pipe : infix.operation, std::move(left), std::move(right));
    }

    Result<Expression> afterDot(Binding context)
    {
        if (skip(u"["))
            return list();
        if (skip(u"{"))
            return object();
        return isAtName() || isAt(u"*") ? expression(context) : missingName();
    }

    Result<Expression> projection(Expression array, Binding context)
    {
        Expression each;
        if (infixOf(peek()).binding > Binding::Wildcard)
            each = TRY(skip(u".") ? afterDot(context) : expression(context));
        return binary(Operation::Project, std::move(array), std::move(each));
    }

    Result<Expression> subscript(Expression array)
    {
        if (skip(u"*")) {
            TRY(require(u"]"));
            return projection(std::move(array), Binding::Wildcard);
        }
        if (peek().kind != Lexeme::Kind::Integer && !isAt(u":"))
            return expectedAt(peek(), userText("jmespath.expectedSubscript", u"an index, a slice or *"_s));
        Expression result = unary(Operation::Index, std::move(array));
        std::size_t parts = 0;
        do {
            if (peek().kind == Lexeme::Kind::Integer)
                result.indexes[parts] = take().integer;
        } while (++parts < result.indexes.size() && skip(u":"));
        TRY(require(u"]"));
        if (parts == 1)
            return result;
        result.operation = Operation::Slice;
        return projection(std::move(result), Binding::Wildcard);
    }

    Result<void> readOperandOf(Expression &parent)
    {
        Expression next = TRY(expression(Binding::None));
        addOperand(parent, std::move(next));
        return {};
    }

    Result<Expression> list()
    {
        Expression result{Operation::List};
        do {
            TRY(readOperandOf(result));
        } while (skip(u","));
        TRY(require(u"]"));
        return result;
    }

    // go-jmespath does not require the commas in objects and calls, so working configurations may lack them.
    Result<Expression> object()
    {
        Expression result{Operation::Object};
        do {
            if (!isAtName())
                return missingName();
            result.constants.push_back(take().value);
            TRY(require(u":"));
            TRY(readOperandOf(result));
        } while (skip(u",") || isAtName());
        TRY(require(u"}"));
        return result;
    }

    Result<Expression> call()
    {
        const Lexeme &name = take();
        Expression result{.operation = Operation::Call, .function = findBuiltin(name.value->text)};
        if (!result.function)
            return expectedAt(name, userText("jmespath.expectedFunction", u"the name of a JMESPath function"_s));
        TRY(require(u"("));
        const Builtin &function = *result.function;
        while (result.operands.size() < function.parameters.size() || (function.isVariadic && !isAt(u")"))) {
            if (function.parameter(result.operands.size()) == Parameter::Expression)
                TRY(require(u"&"));
            TRY(readOperandOf(result));
            skip(u",");
        }
        TRY(require(u")"));
        return result;
    }

    const std::vector<Lexeme> m_lexemes;
    std::size_t m_next = 0;
    int m_nesting = 0;
};

} // namespace

Result<Expression> parseExpression(QStringView text)
{
    auto lexemes = TRY(splitExpression(text));
    return ExpressionParser(std::move(lexemes)).whole();
}

} // namespace mdash::jmespath
