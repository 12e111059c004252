#include "features/signin/claims/jmespath.h"

#include "base/try.h"
#include "features/signin/claims/jmespathparser.h"

using namespace Qt::Literals::StringLiterals;

namespace mdash {
namespace jmespath {
namespace {

class Search
{
public:
    explicit Search(std::set<std::string> *absent) : m_absent(absent) {}

    Result<Value> run(const Expression &expression, const JsonValue &data)
    {
        m_root = TRY(m_budget.read(data));
        return evaluate(expression, m_root);
    }

private:
    Result<Value> evaluate(const Expression &node, const Value &current)
    {
        TRY(m_budget.step());
        switch (node.operation) {
        case Operation::Current: return current;
        case Operation::Literal: return node.constants[0];
        case Operation::Field: return field(current, node.constants[0]);
        case Operation::Pipe:
        case Operation::Or:
        case Operation::And: return chain(node, current);
        case Operation::Not:
            return evaluate(node.operands[0], current).map([](const Value &value) { return booleanValue(!isTrue(value)); });
        case Operation::Index:
        case Operation::Slice:
        case Operation::Flatten:
        case Operation::FieldValues:
        case Operation::Filter:
        case Operation::Project: return traverse(node, current);
        case Operation::List:
        case Operation::Object: return construct(node, current);
        case Operation::Call: return call(node, current);
        default: return compare(node, current);
        }
    }

    void noteAbsent(const std::string &name)
    {
        if (m_absent)
            m_absent->insert(name);
    }

    Result<Value> field(const Value &object, const Value &name)
    {
        TRY(m_budget.visit(name));
        const Value value = fieldOf(object, name->text);
        if (value->type == Type::Null)
            noteAbsent(name->text);
        return value;
    }

    Result<Value> chain(const Expression &node, const Value &current)
    {
        const bool isPipe = node.operation == Operation::Pipe;
        Value result = current;
        for (const Expression &operand : node.operands) {
            result = TRY(evaluate(operand, isPipe ? result : current));
            if (!isPipe && isTrue(result) == (node.operation == Operation::Or))
                break;
        }
        return result;
    }

    Result<Value> compare(const Expression &node, const Value &current)
    {
        const Value left = TRY(evaluate(node.operands[0], current));
        const Value right = TRY(evaluate(node.operands[1], current));
        TRY(m_budget.visit(left));
        if (node.operation == Operation::Equal || node.operation == Operation::NotEqual)
            return booleanValue(areEqual(left, right) == (node.operation == Operation::Equal));
        if (left->type != Type::Number || right->type != Type::Number)
            return nullValue();
        switch (node.operation) {
        case Operation::Less: return booleanValue(left->number < right->number);
        case Operation::LessOrEqual: return booleanValue(left->number <= right->number);
        case Operation::Greater: return booleanValue(left->number > right->number);
        default: return booleanValue(left->number >= right->number);
        }
    }

    Result<Value> traverse(const Expression &node, const Value &current)
    {
        const Operation operation = node.operation;
        const Result<Value> operand = evaluate(node.operands[0], current);
        // For these, go-jmespath turns a type error of the operand into null.
        const bool hidesErrors = operation == Operation::Flatten || operation == Operation::Filter || operation == Operation::FieldValues;
        if (!operand && hidesErrors && operand.error().code == ErrorCode::InvalidInput)
            return nullValue();
        const Value container = TRY(operand);
        if (container == m_root)
            noteAbsent("*");
        if (container->type != (operation == Operation::FieldValues ? Type::Object : Type::Array))
            return nullValue();
        switch (operation) {
        case Operation::Index: return element(container->items, *node.indexes[0]);
        case Operation::Slice: return slice(node, container->items);
        case Operation::Flatten: return flatten(container->items);
        case Operation::FieldValues: return m_budget.array(container->items);
        default: return filterOrProject(node, container->items);
        }
    }

    static Value element(const Values &items, qint64 index)
    {
        const qint64 position = index < 0 ? index + std::ssize(items) : index;
        return position >= 0 && position < std::ssize(items) ? items.begin()[position] : nullValue();
    }

    Result<Value> slice(const Expression &node, const Values &items)
    {
        const qint64 size = std::ssize(items);
        const qint64 step = std::clamp(node.indexes[2].value_or(1), -size - 1, size + 1);
        if (step == 0)
            return fail(ErrorCode::InvalidInput, userText("jmespath.zeroStep", u"the step of a slice cannot be 0"_s));
        const qint64 low = step > 0 ? 0 : -1, high = low + size;
        const auto bound = [&](std::optional<qint64> index, qint64 fallback) {
            return index ? std::clamp(*index < 0 ? *index + size : *index, low, high) : fallback;
        };
        const qint64 stop = bound(node.indexes[1], step > 0 ? high : low);
        Values selected;
        for (qint64 i = bound(node.indexes[0], step > 0 ? low : high); step > 0 ? i < stop : i > stop; i += step)
            selected.push_back(items.begin()[i]);
        return m_budget.array(std::move(selected));
    }

    Result<Value> flatten(const Values &items)
    {
        TRY(m_budget.step(items.size()));
        Values flat;
        for (const Value &item : items) {
            if (item->type == Type::Array)
                flat.insert(flat.end(), item->items.begin(), item->items.end());
            else
                flat.push_back(item);
        }
        return m_budget.array(std::move(flat));
    }

    Result<Value> filterOrProject(const Expression &node, const Values &items)
    {
        const bool isFilter = node.operation == Operation::Filter;
        Values kept;
        for (const Value &item : items) {
            const Value result = TRY(evaluate(node.operands[1], item));
            if (isFilter ? isTrue(result) : result->type != Type::Null)
                kept.push_back(isFilter ? item : result);
        }
        return m_budget.array(std::move(kept));
    }

    Result<Value> construct(const Expression &node, const Value &current)
    {
        if (current->type == Type::Null)
            return current;
        Values items;
        for (const Expression &operand : node.operands)
            items.emplace_back() = TRY(evaluate(operand, current));
        return node.operation == Operation::List ? m_budget.array(std::move(items)) : m_budget.object(node.constants, items);
    }

    Result<Value> call(const Expression &node, const Value &current)
    {
        Invocation invocation{m_budget, node.function->name, Values(node.operands.size(), nullValue())};
        for (std::size_t i = 0; i < node.operands.size(); ++i) {
            if (node.function->parameter(i) == Parameter::Expression)
                invocation.expression = [this, &operand = node.operands[i]](const Value &item) { return evaluate(operand, item); };
            else
                invocation.arguments[i] = TRY(evaluate(node.operands[i], current));
        }
        if (!isCallOf(node, "keys") && std::ranges::count(invocation.arguments, m_root) > 0)
            noteAbsent("*");
        const Value result = TRY(node.function->invoke(invocation));
        if (isCallOf(node, "contains") && isCallOf(node.operands[0], "keys") && !isTrue(result))
            noteAbsent(invocation.arguments[1]->text);
        return result;
    }

    static bool isCallOf(const Expression &node, std::string_view name) { return node.function && node.function->name == name; }

    Budget m_budget;
    Value m_root;
    std::set<std::string> *m_absent;
};

} // namespace
} // namespace jmespath

Result<JmesPath> JmesPath::parse(const QString &expression)
{
    auto root = TRY(jmespath::parseExpression(expression));
    return JmesPath(std::make_shared<const jmespath::Expression>(std::move(root)));
}

Result<JsonDocument> JmesPath::search(const JsonValue &data, std::set<std::string> *absent) const
{
    const jmespath::Value result = TRY(jmespath::Search(absent).run(*m_root, data));
    return JsonDocument::parse(jmespath::serialise(result));
}

} // namespace mdash
