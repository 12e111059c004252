#pragma once

#include "features/alerting/templates/templatetime.h"
#include "frames/frame.h"

#include <memory>
#include <variant>
#include <vector>

namespace mdash::tmpl {

/// Ends reading or running a template. It is thrown within the engine only: callers get it as a result.
struct Failure
{
    std::string sentence;
    int line = 0;
    bool isLimit = false; // the template takes too much
    std::string action; // `{{ … }}` that cannot be read
    std::string file;

    /// With file and line.
    [[nodiscard]] std::string text() const;
};

struct Collection;
using CollectionPtr = std::shared_ptr<const Collection>;

/// What templates compute with. Without content it is missing, as an absent member of a map is.
struct Value
{
    std::variant<std::monostate, bool, qint64, double, std::string, Time, Duration, CollectionPtr> content;
    bool isMarkup = false; // is inserted without escaping
    std::string_view name{}; // of a month or weekday: a whole number that prints as this

    template<class T>
    [[nodiscard]] const T *as() const
    {
        return std::get_if<T>(&content);
    }
    [[nodiscard]] bool isMissing() const { return content.index() == 0; }
    /// Null if it is none.
    [[nodiscard]] const Collection *collection() const;
    /// Not false, 0, empty or missing.
    [[nodiscard]] bool isTrue() const;
    /// Of a number, a duration or a sample.
    [[nodiscard]] std::optional<double> number() const;
    /// Also of a text that holds one.
    [[nodiscard]] std::optional<double> numberInText() const;
    /// About the bytes that it has when it is printed.
    [[nodiscard]] std::size_t weight() const;
    /// For errors: "a text", "a list", …
    [[nodiscard]] std::string kindName() const;
};

/// Immutable, so there are no circles.
struct Collection
{
    enum class Kind {
        List,
        Pairs, // records with Name and Value
        Alerts,
        // with keys, sorted:
        Map,
        Numbers, // what is absent is 0
        Texts, // what is absent is empty
        AlertLabels, // likewise, and is printed as alertname=a, b=c
        RuleLabels, // is printed as a=b, c=d
        // with keys, of which an absent one is an error:
        Record,
        Pair, // Name and Value
        Sample, // Labels and Value, for which it stands
    };

    Kind kind = Kind::List;
    std::vector<std::string> keys;
    std::vector<Value> items;
    Value firing, resolved; // of Alerts, if they are sorted out already
    std::size_t weight = 0;
    int depth = 0;

    [[nodiscard]] bool isList() const { return kind < Kind::Map; }
    [[nodiscard]] bool isRecord() const { return kind >= Kind::Record; }
    [[nodiscard]] bool isMap() const { return !isList() && !isRecord(); }
    /// What a map gives for a key that is absent.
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
/// Or the nearest that can be negated and added to its like.
[[nodiscard]] Duration durationOfMillis(qint64 millis);
/// @p number without its fraction, or the nearest that can be negated and added to its like.
[[nodiscard]] qint64 wholeOf(double number);

} // namespace mdash::tmpl
