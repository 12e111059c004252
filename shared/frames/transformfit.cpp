#include "base/utf8.h"
#include "frames/fieldnames.h"
#include "frames/transformcontext.h"

#include <algorithm>
#include <cmath>
#include <numeric>

using namespace Qt::Literals::StringLiterals;

namespace mdash {
namespace {

using FitPoints = std::vector<std::pair<double, double>>;

/// The least squares polynomial through @p points at the places @p at, which ascend from their least x to their greatest. It is summed from
/// polynomials that are orthogonal on the points (Forsythe): normal equations would lose all digits on epoch times.
std::vector<double> fittedPolynomial(const FitPoints &points, int degree, const std::vector<double> &at)
{
    std::vector<double> x = at;
    for (const auto &point : points)
        x.push_back(point.first);
    for (double &one : x)
        one = (one - at.front()) / (at.back() - at.front()) * 4 - 2;
    std::vector<double> fitted(at.size());
    std::vector<double> basis(x.size(), 1);
    std::vector<double> before(x.size());
    double normBefore = 1;
    for (int power = 0; power <= degree; ++power) {
        double norm = 0, weight = 0, centre = 0;
        for (std::size_t i = at.size(); i < x.size(); ++i) {
            norm += basis[i] * basis[i];
            weight += basis[i] * points[i - at.size()].second;
            centre += basis[i] * basis[i] * x[i];
        }
        if (norm < 1e-12) // fewer different x than the degree needs
            break;
        for (std::size_t i = 0; i < at.size(); ++i)
            fitted[i] += weight / norm * basis[i];
        for (std::size_t i = 0; i < x.size(); ++i)
            before[i] = (x[i] - centre / norm) * basis[i] - norm / normBefore * before[i];
        std::swap(before, basis);
        normBefore = norm;
    }
    return fitted;
}

Result<Frame> regressionOf(const Field &x, const Field &y, const std::string &name, const TransformContext &context)
{
    FitPoints points = finitePairs(x.values, y.values);
    std::ranges::sort(points);
    if (points.empty() || points.front().first == points.back().first)
        return fail(ErrorCode::InvalidInput, u"%1 needs numbers at two different x or more"_s.arg(fromUtf8(name)));
    const auto count = static_cast<int>(std::clamp(context.options["predictionCount"].number(100), 2.0, 10'000.0));
    const bool isLine = context.text("modelType") != "polynomial";
    const int degree = isLine ? 1 : static_cast<int>(std::clamp(context.options["degree"].number(2), 1.0, 10.0));
    std::vector<double> at;
    for (int i = 0; i < count; ++i)
        at.push_back(std::lerp(points.front().first, points.back().first, i / (count - 1.0)));
    Field predicted = plainField(name + " predicted", Column::numbers(fittedPolynomial(points, degree, at)));
    predicted.config.displayNameFromDS = predicted.name;
    predicted.config.unit = y.config.unit;
    Field along = plainField(x.name, columnOf(std::vector<Reduced>(at.begin(), at.end()), x.type()));
    along.config.displayName = x.config.displayName;
    return Frame{{}, {}, {}, {std::move(along), std::move(predicted)}};
}

/// Means of @p window neighbours, which grows narrower at both ends.
std::vector<double> centredMeans(const std::vector<double> &values, std::size_t window)
{
    std::vector<double> sums(values.size() + 1);
    std::partial_sum(values.begin(), values.end(), sums.begin() + 1);
    std::vector<double> means;
    for (std::size_t i = 0; i < values.size(); ++i) {
        const std::size_t begin = i - std::min(i, window / 2);
        const std::size_t end = std::min(values.size(), i + window - window / 2);
        means.push_back((sums[end] - sums[begin]) / static_cast<double>(end - begin));
    }
    return means;
}

struct CurveShape
{
    double roughness = 0;
    double kurtosis = 0;
};

CurveShape shapeOfCurve(const std::vector<double> &values)
{
    const auto count = static_cast<double>(values.size());
    const double mean = std::accumulate(values.begin(), values.end(), 0.0) / count;
    double steps = 0, second = 0, fourth = 0;
    for (std::size_t i = 0; i < values.size(); ++i) {
        const double square = (values[i] - mean) * (values[i] - mean);
        const double step = i > 0 ? values[i] - values[i - 1] : 0;
        steps += step * step;
        second += square;
        fourth += square * square;
    }
    return {steps, second > 0 ? count * fourth / (second * second) : 0};
}

/// ASAP (Rong and Bailis): at @p resolution points, the window that is least rough while outliers stand out as before.
std::size_t smoothingWindow(const std::vector<double> &values, std::size_t resolution)
{
    const std::size_t stride = std::max<std::size_t>(values.size() / resolution, 1);
    const std::vector<double> means = centredMeans(values, stride);
    std::vector<double> coarse;
    for (std::size_t i = stride / 2; i < means.size(); i += stride)
        coarse.push_back(means[i]);
    CurveShape best = shapeOfCurve(coarse);
    std::size_t chosen = 1;
    for (std::size_t window = 2; window <= coarse.size() / 10; ++window) {
        const CurveShape shape = shapeOfCurve(centredMeans(coarse, window));
        if (shape.roughness < best.roughness && shape.kurtosis >= best.kurtosis) {
            best.roughness = shape.roughness;
            chosen = window;
        }
    }
    return chosen * stride;
}

/// Gaps stay gaps.
void smoothColumn(Column &column, std::size_t resolution)
{
    std::vector<std::size_t> rows;
    for (std::size_t row = 0; row < column.size(); ++row) {
        if (!column.isNull(row) && std::isfinite(column.numbers()[row]))
            rows.push_back(row);
    }
    if (rows.empty())
        return;
    const Column present = column.selected(rows);
    const std::vector<double> means = centredMeans(present.numbers(), smoothingWindow(present.numbers(), resolution));
    for (std::size_t i = 0; i < rows.size(); ++i)
        column.setNumber(rows[i], means[i]);
}

/// The field called @p name; without a name the first of a type but @p taken.
const Field *fieldToFit(const Frame &frame, const std::vector<std::string> &shown, const std::string &name, FieldType type,
                        const Field *taken)
{
    if (const auto found = fieldNamed(frame, shown, name))
        return &frame.fields[*found];
    const auto first = std::ranges::find_if(frame.fields, [&](const Field &field) { return field.type() == type && &field != taken; });
    return name.empty() && first != frame.fields.end() ? &*first : nullptr;
}

} // namespace

Result<Frames> regression(Frames frames, const TransformContext &context)
{
    const auto shown = fieldDisplayNames(frames);
    const std::string xName = context.text("xFieldName");
    const std::string yName = context.text("yFieldName");
    for (std::size_t i = 0; i < frames.size(); ++i) {
        const bool hasTime = std::ranges::count(frames[i].fields, FieldType::Time, &Field::type) > 0;
        const Field *x = fieldToFit(frames[i], shown[i], xName, hasTime ? FieldType::Time : FieldType::Number, nullptr);
        const Field *y = fieldToFit(frames[i], shown[i], yName, FieldType::Number, x);
        if (!x || !y)
            continue;
        auto fitted = regressionOf(*x, *y, shown[i][static_cast<std::size_t>(y - frames[i].fields.data())], context);
        if (!fitted)
            return tl::unexpected(fitted.error());
        fitted->name = frames[i].name; // another one would become part of every series' name
        frames.push_back(*std::move(fitted));
        return frames;
    }
    if (frames.empty())
        return frames;
    return fail(ErrorCode::InvalidInput,
                u"no frame has both xFieldName \"%1\" and yFieldName \"%2\""_s.arg(fromUtf8(xName), fromUtf8(yName)));
}

Result<Frames> smoothing(Frames frames, const TransformContext &context)
{
    const auto resolution = static_cast<std::size_t>(std::clamp(context.options["resolution"].number(100), 1.0, 1000.0));
    const auto shown = fieldDisplayNames(frames);
    for (std::size_t i = 0; i < shown.size(); ++i) {
        if (std::ranges::count(frames[i].fields, FieldType::Time, &Field::type) == 0)
            continue;
        Frame smooth = frames[i];
        for (std::size_t k = 0; k < smooth.fields.size(); ++k) {
            if (smooth.fields[k].type() != FieldType::Number)
                continue;
            smoothColumn(smooth.fields[k].values, resolution);
            smooth.fields[k].config.displayName = shown[i][k] + " (smoothed)";
        }
        frames.push_back(std::move(smooth));
    }
    return frames;
}

} // namespace mdash
