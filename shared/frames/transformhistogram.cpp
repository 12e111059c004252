#include "base/computation.h"
#include "base/try.h"
#include "frames/checkedless.h"
#include "frames/numbertext.h"
#include "frames/transformcontext.h"

#include <algorithm>
#include <cmath>
#include <limits>
#include <map>

namespace mdash {
namespace {

std::vector<double> finiteNumbers(const Column &column)
{
    std::vector<double> numbers;
    checkpoint();
    numbers.reserve(column.size());
    for (std::size_t row = 0; const double number : column.numbers()) {
        if (!column.isNull(row++) && std::isfinite(number))
            numbers.push_back(number);
    }
    return numbers;
}

/// Returns a round bucket width that gives about @p wanted buckets, with no empty bucket between the two closest values.
double roundSize(const std::vector<const Field *> &fields, double wanted)
{
    std::vector<double> sorted;
    for (const Field *field : fields)
        std::ranges::copy(finiteNumbers(field->values), std::back_inserter(sorted));
    std::ranges::sort(sorted, checkedLess);
    double nearest = std::numeric_limits<double>::infinity();
    for (std::size_t i = 1; i < sorted.size(); ++i) {
        if (sorted[i] > sorted[i - 1])
            nearest = std::min(nearest, sorted[i] - sorted[i - 1]);
    }
    const double minimum = sorted.empty() ? 0 : (sorted.back() - sorted.front()) / std::max(wanted, 1.0);
    if (!(minimum > 0) || !std::isfinite(minimum))
        return 1;
    const double exponent = std::max(std::floor(std::log10(std::max(minimum, nearest))), -9.0);
    const double power = std::pow(10, std::abs(exponent));
    for (const double step : {1.0, 2.0, 2.5, 4.0, 5.0}) {
        const double size = exponent < 0 ? step / power : step * power;
        if (size > minimum && size >= nearest && size != 2.5)
            return size;
    }
    return exponent < 0 ? 10 / power : 10 * power;
}

double bucketOf(double number, double size, double offset)
{
    constexpr double precision = 1e9;
    const double start = std::floor((number - offset) / size) * size + offset;
    return std::trunc(start) == start ? start : std::round(start * precision) / precision;
}

/// Bucket bounds have the unit of the counted fields, and as many decimals as the bucket size.
Field boundField(std::string name, std::vector<double> bounds, const std::vector<const Field *> &fields, double size)
{
    Field bound = plainField(std::move(name), Column::numbers(std::move(bounds)));
    const auto withUnit = std::ranges::find_if(fields, [](const Field *field) { return !field->config.unit.empty(); });
    if (withUnit != fields.end())
        bound.config.unit = (*withUnit)->config.unit;
    if (const std::string text = plainText(size); text.find('.') != std::string::npos && text.find('e') == std::string::npos)
        bound.config.decimals = static_cast<double>(text.size() - text.find('.') - 1);
    return bound;
}

/// Only non-empty buckets become rows.
Result<Frames> bucketsOf(const std::vector<const Field *> &fields, double size, double offset, bool combines)
{
    const std::size_t columns = combines ? 1 : fields.size();
    std::map<double, std::vector<double>> counts;
    for (std::size_t i = 0; i < fields.size(); ++i) {
        for (const double number : finiteNumbers(fields[i]->values)) {
            checkpoint();
            const auto [bucket, isNew] = counts.try_emplace(bucketOf(number, size, offset), columns, 0.0);
            bucket->second[combines ? 0 : i] += 1;
            if (isNew)
                TRY(checkSize(counts.size(), columns + 2));
        }
    }
    std::vector<double> from, to;
    for (const auto &[start, row] : counts) {
        from.push_back(start);
        to.push_back(start + size);
    }
    Frame result{{}, "histogram", {}, {boundField("xMin", from, fields, size), boundField("xMax", to, fields, size)}};
    for (std::size_t i = 0; i < columns; ++i) {
        Field field{combines ? "count" : fields[i]->name, fields[i]->labels, Column(FieldType::Number), fields[i]->config};
        field.config.unit = field.config.unit == "short" ? "short" : "";
        for (const auto &[start, row] : counts)
            field.values.append(row[i]);
        result.fields.push_back(std::move(field));
    }
    return onlyFrame(std::move(result));
}

} // namespace

Result<Frames> histogram(Frames frames, const TransformContext &context)
{
    std::vector<const Field *> fields;
    for (const Frame &frame : frames) {
        for (const Field &field : frame.fields) {
            if (field.type() == FieldType::Number)
                fields.push_back(&field);
        }
    }
    if (fields.empty())
        return Frames{};
    const auto size = TRY(context.number(context.options["bucketSize"], "bucketSize", 0));
    const auto count = TRY(context.number(context.options["bucketCount"], "bucketCount", 30));
    const auto offset = TRY(context.number(context.options["bucketOffset"], "bucketOffset", 0));
    return bucketsOf(fields, size > 0 && std::isfinite(size) ? size : roundSize(fields, count), std::isfinite(offset) ? offset : 0,
                     context.options["combine"].boolean());
}

} // namespace mdash
