#pragma once

#include "base/json.h"

namespace mdash::jmespath {

enum class Type { Null, Boolean, Number, String, Array, Object };

struct Data;
/// Never a null pointer. Values share their parts.
using Value = std::shared_ptr<const Data>;
using Values = std::vector<Value>;

struct Data
{
    Type type = Type::Null;
    int depth = 0;
    std::size_t weight = 0; // roughly the bytes that a complete traversal reads, with shared parts counted each time
    double number = 0; // 0 or 1 for a boolean
    std::string text;
    Values items, keys; // an object has one key per item, in ascending order
};

[[nodiscard]] Value nullValue();
[[nodiscard]] Value booleanValue(bool truth);
[[nodiscard]] bool isTrue(const Value &value);
[[nodiscard]] bool areEqual(const Value &left, const Value &right);
[[nodiscard]] Value fieldOf(const Value &object, const std::string &name);
[[nodiscard]] std::string_view typeNameOf(const Value &value);
[[nodiscard]] std::string serialise(const Value &value);

/// Creates the values of one evaluation and counts its work. Each function fails with TooLarge at a limit.
class Budget
{
public:
    Result<void> step(std::size_t count = 1);
    /// Counts a traversal of @p value.
    Result<void> visit(const Value &value);
    Result<void> allocate(std::size_t bytes);

    Result<Value> number(double number);
    Result<Value> string(std::string_view text);
    Result<Value> array(Values items);
    /// Of equal keys, the last one counts.
    Result<Value> object(const Values &keys, const Values &items);
    Result<Value> read(const JsonValue &json);

private:
    Result<Value> create(Data data);

    std::size_t m_steps = 0, m_bytes = 0;
};

} // namespace mdash::jmespath
