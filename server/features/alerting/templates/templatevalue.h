#pragma once

#include "base/gotime.h"
#include "base/usertext.h"
#include "frames/frame.h"

#include <memory>
#include <variant>
#include <vector>

namespace mdash::tmpl {

/// Aborts parsing or running a template. Thrown only within the engine; callers receive it as a result.
struct Failure
{
    UserText message;
    int line = 0;
    bool isLimit = false; // the template exceeded a limit
    std::string action; // the `{{ … }}` that cannot be parsed
    std::string file;

    /// Includes the file and line.
    [[nodiscard]] UserText text() const;
};

struct Collection;
using CollectionPtr = std::shared_ptr<const Collection>;

/// A template value. A value without content is "missing", like an absent map entry.
struct Value
{
    std::variant<std::monostate, bool, qint64, double, std::string, Time, Duration, CollectionPtr> content;
    bool isMarkup = false; // inserted into HTML, or by a built-in template, without escaping
    std::string_view name{}; // for a month or weekday: the name that the integer prints as
    std::string origins{}; // the Origin of each byte, of which the last also applies to the remaining bytes; empty: Data

    template<class T>
    [[nodiscard]] const T *as() const
    {
        return std::get_if<T>(&content);
    }
    [[nodiscard]] bool isMissing() const { return content.index() == 0; }
    /// Null if the value is not a collection.
    [[nodiscard]] const Collection *collection() const;
    /// False for false, 0, empty and missing values.
    [[nodiscard]] bool isTrue() const;
    /// The value of a number, a duration or a sample.
    [[nodiscard]] std::optional<double> number() const;
    /// Also parses a string that contains a number.
    [[nodiscard]] std::optional<double> numberInText() const;
    /// The approximate printed size in bytes.
    [[nodiscard]] std::size_t weight() const;
    /// The name of the type, for error messages.
    [[nodiscard]] UserText kindName() const;
};

/// Immutable, so there are no cycles.
struct Collection
{
    enum class Kind {
        List,
        Pairs, // records with Name and Value
        Alerts,
        // with keys, sorted:
        Map,
        Numbers, // an absent key gives 0
        Texts, // an absent key gives an empty string
        AlertLabels, // likewise, and printed as alertname=a, b=c
        RuleLabels, // printed as a=b, c=d
        // with keys; an absent key is an error:
        Record,
        Pair, // Name and Value
        Sample, // Labels and Value; acts as its Value
    };

    Kind kind = Kind::List;
    std::vector<std::string> keys;
    std::vector<Value> items;
    Value firing, resolved; // for Alerts, if they are already partitioned
    std::size_t weight = 0;
    int depth = 0;

    [[nodiscard]] bool isList() const { return kind < Kind::Map; }
    [[nodiscard]] bool isRecord() const { return kind >= Kind::Record; }
    [[nodiscard]] bool isMap() const { return !isList() && !isRecord(); }
    /// The value that a map returns for an absent key.
    [[nodiscard]] Value zero() const;
    /// Null if it is absent.
    [[nodiscard]] const Value *find(std::string_view key) const;
};

/// Fills in weight and depth.
[[nodiscard]] Value valueOf(Collection collection);
[[nodiscard]] Value listOf(std::vector<Value> items, Collection::Kind kind = Collection::Kind::List);
[[nodiscard]] Value mapOf(const std::map<std::string, Value> &entries, Collection::Kind kind = Collection::Kind::Map);
[[nodiscard]] Value mapOf(const Labels &labels, Collection::Kind kind = Collection::Kind::AlertLabels);
[[nodiscard]] Value recordOf(std::initializer_list<std::pair<const char *, Value>> fields,
                             Collection::Kind kind = Collection::Kind::Record);
/// The entries of @p labels as Pair records, alertname first.
[[nodiscard]] std::vector<Value> sortedPairs(const Collection &labels);
/// Clamps the duration so that it can be negated or added to another without overflow.
[[nodiscard]] Duration durationOfMillis(qint64 millis);
/// Truncates @p number, and clamps it so that it can be negated or added to another without overflow.
[[nodiscard]] qint64 integerOf(double number);

} // namespace mdash::tmpl
