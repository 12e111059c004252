#include "base/computation.h"
#include "base/try.h"
#include "base/utf8.h"
#include "frames/checkedless.h"
#include "frames/fieldnames.h"
#include "frames/transformcontext.h"

#include <algorithm>
#include <array>
#include <bit>
#include <cmath>
#include <numeric>

using namespace Qt::Literals::StringLiterals;

namespace mdash {
namespace {

using FitPoints = std::vector<std::pair<double, double>>;

/// Evaluates the least-squares polynomial through @p points at the positions @p at, which ascend from the smallest x to the largest. Uses
/// polynomials that are orthogonal on the points (Forsythe), because normal equations would lose all precision on epoch times.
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
        if (norm < 1e-12) // too few distinct x values for this degree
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

std::string polynomialName(int degree)
{
    static constexpr std::array names{"Linear", "Quadratic", "Cubic", "Quartic", "Quintic", "Sextic", "Septic", "Octic", "Nonic", "Decic"};
    return std::string(names.at(static_cast<std::size_t>(degree - 1))) + " polynomial";
}

Result<Frame> regressionOf(const Field &x, const Field &y, const std::string &name, const TransformContext &context)
{
    FitPoints points = finitePairs(x.values, y.values);
    std::ranges::sort(points, checkedLess);
    if (points.empty() || points.front().first == points.back().first)
        return fail(ErrorCode::InvalidInput,
                    userText("transformations.tooFewPoints", u"%1 needs values for at least two different x values"_s, name));
    const auto count = static_cast<int>(std::clamp(context.options["predictionCount"].number(100), 2.0, 10'000.0));
    const bool isLine = context.text("modelType") != "polynomial";
    const int degree = isLine ? 1 : static_cast<int>(std::clamp(context.options["degree"].number(2), 1.0, 10.0));
    const auto [minimum, greatest] = std::ranges::minmax(finitePairs(x.values, x.values)); // includes rows without y
    std::vector<double> at;
    for (int i = 0; i < count; ++i)
        at.push_back(std::lerp(minimum.first, greatest.first, i / (count - 1.0)));
    Field predicted = plainField(name, Column::numbers(fittedPolynomial(points, degree, at)));
    predicted.config.unit = y.config.unit;
    Field along = plainField(x.name, columnOf(std::vector<Reduced>(at.begin(), at.end()), x.type()));
    along.config.displayName = x.config.displayName;
    Frame fitted;
    fitted.name = (isLine ? std::string("Linear") : polynomialName(degree)) + " regression";
    fitted.fields = {std::move(along), std::move(predicted)};
    return fitted;
}

/// For every @p step points, returns the centre x and the mean y of a window of @p window points.
FitPoints windowMeans(const FitPoints &points, std::size_t window, std::size_t step = 1)
{
    FitPoints deps;
    double sum = 0;
    for (std::size_t last = 0; last < points.size(); ++last) {
        sum += points[last].second - (last >= window ? points[last - window].second : 0);
        if (last + 1 >= window && (last + 1 - window) % step == 0)
            deps.emplace_back((points[last + 1 - window].first + points[last].first) / 2, sum / static_cast<double>(window));
    }
    return deps;
}

std::vector<double> deviationsOfCurve(const FitPoints &points)
{
    const double sum = std::accumulate(points.begin(), points.end(), 0.0, [](double all, const auto &one) { return all + one.second; });
    std::vector<double> deviations;
    for (const auto &point : points)
        deviations.push_back(point.second - sum / static_cast<double>(points.size()));
    return deviations;
}

struct CurveShape
{
    double roughness = 0; // standard deviation of the differences between adjacent points
    double kurtosis = 0; // NaN for a constant series
};

CurveShape shapeOfCurve(const FitPoints &points)
{
    checkpoint();
    const auto count = static_cast<double>(points.size());
    const double meanStep = (points.back().second - points.front().second) / (count - 1);
    double steps = 0, second = 0, fourth = 0;
    for (std::size_t i = 1; i < points.size(); ++i)
        steps += std::pow(points[i].second - points[i - 1].second - meanStep, 2);
    for (const double deviation : deviationsOfCurve(points)) {
        second += deviation * deviation;
        fourth += deviation * deviation * (deviation * deviation);
    }
    return {std::sqrt(steps / (count - 1)), count * fourth / (second * second)};
}

/// Indexed by lag, up to a tenth of the curve's length. Wraps around at the next power of two, like Grafana's Fourier transform.
std::vector<double> autocorrelations(const FitPoints &points)
{
    std::vector<double> deviations = deviationsOfCurve(points);
    deviations.resize(std::bit_ceil(points.size() + 1));
    std::vector<double> sums((points.size() + 5) / 10);
    for (std::size_t lag = 0; lag < sums.size(); ++lag) {
        checkpoint();
        for (std::size_t i = 0; i < points.size(); ++i)
            sums[lag] += deviations[i] * deviations[(i + lag) % deviations.size()];
    }
    for (std::size_t lag = sums.size(); lag-- > 0;)
        sums[lag] /= sums[0];
    return sums;
}

struct CurvePeriods
{
    std::vector<std::size_t> lags;
    double strongest = 0;
};

/// Returns the peaks of @p correlations. If there are fewer than two, all lags are appended.
CurvePeriods periodsOfCurve(const std::vector<double> &correlations)
{
    CurvePeriods periods;
    for (std::size_t lag = 2; lag + 1 < correlations.size(); ++lag) {
        if (correlations[lag] > std::max({0.2, correlations[lag - 1], correlations[lag + 1]})) {
            periods.lags.push_back(lag);
            periods.strongest = std::max(periods.strongest, correlations[lag]);
        }
    }
    const bool isPeriodic = periods.lags.size() > 1;
    for (std::size_t lag = 2; !isPeriodic && lag < correlations.size(); ++lag)
        periods.lags.push_back(lag);
    return periods;
}

/// ASAP (Rong and Bailis): returns the window with the least roughness that preserves outliers. Tries the periods first, then bisects the
/// remaining range.
std::size_t smoothingWindow(const FitPoints &points)
{
    CurveShape best = shapeOfCurve(points);
    std::size_t chosen = 1;
    const auto keepsOutliers = [&](std::size_t window) {
        const CurveShape shape = shapeOfCurve(windowMeans(points, window));
        if (shape.kurtosis >= best.kurtosis && shape.roughness < best.roughness) {
            best.roughness = shape.roughness;
            chosen = window;
        }
        return shape.kurtosis >= best.kurtosis;
    };
    const std::vector<double> correlations = autocorrelations(points);
    const auto expectedRoughness = [&](std::size_t window) { return std::sqrt(1 - correlations[window]) / static_cast<double>(window); };
    const auto [lags, strongest] = periodsOfCurve(correlations);
    double minimum = 1;
    double greatest = static_cast<double>(points.size()) / 10;
    std::size_t maxLength = 0; // index of the longest period that preserves outliers
    for (std::size_t i = lags.size(); i-- > 0 && static_cast<double>(lags[i]) >= minimum;) {
        if (expectedRoughness(lags[i]) > expectedRoughness(chosen) || !keepsOutliers(lags[i]))
            continue;
        minimum = std::round(std::fmax(minimum, static_cast<double>(lags[i]) * std::sqrt((1 - strongest) / (1 - correlations[lags[i]]))));
        maxLength = std::max(maxLength, i);
    }
    if (maxLength > 0) {
        minimum = std::max(minimum, static_cast<double>(lags[maxLength] + 1));
        greatest = maxLength + 2 < lags.size() ? static_cast<double>(lags[maxLength + 1]) : greatest;
    }
    while (minimum <= greatest) {
        const double middle = std::round((minimum + greatest) / 2);
        if (keepsOutliers(static_cast<std::size_t>(middle)))
            minimum = middle + 1;
        else
            greatest = middle - 1;
    }
    return chosen;
}

/// Evaluates the smoothed curve of @p points at each of @p times. The points must not be empty. The curve is flat beyond its ends.
Column smoothedColumn(FitPoints points, const Column &times, std::size_t resolution)
{
    if (const std::size_t stride = points.size() / resolution; stride > 1)
        points = windowMeans(points, stride, stride);
    points = windowMeans(points, smoothingWindow(points));
    std::ranges::sort(points);
    Column column(FieldType::Number);
    for (std::size_t row = 0; row < times.size(); ++row) {
        const auto time = static_cast<double>(times.times()[row]);
        const auto next = std::ranges::lower_bound(points, time, {}, &FitPoints::value_type::first);
        if (times.isNull(row))
            column.appendNull();
        else if (next == points.begin() || next == points.end())
            column.append((next == points.end() ? points.back() : points.front()).second);
        else
            column.append(std::lerp(next[-1].second, next->second, (time - next[-1].first) / (next->first - next[-1].first)));
    }
    return column;
}

Frame smoothedFrame(const Frame &frame, const Field &time, std::size_t resolution)
{
    Frame smooth{"Smoothed", frame.refId, frame.meta, {time}};
    for (const Field &field : frame.fields) {
        if (field.type() == FieldType::Number) {
            FitPoints points = finitePairs(time.values, field.values);
            if (points.empty())
                continue;
            smooth.fields.emplace_back(field).values = smoothedColumn(std::move(points), time.values, resolution);
            smooth.fields.back().remembered = {};
        } else if (field.type() != FieldType::Time) {
            smooth.fields.push_back(field);
        }
    }
    return smooth;
}

/// Returns the field called @p name. If the name is empty, returns the first field of @p type other than @p taken.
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
        auto fitted = TRY(regressionOf(*x, *y, shown[i][static_cast<std::size_t>(y - frames[i].fields.data())], context));
        frames.push_back(std::move(fitted));
        return frames;
    }
    if (frames.empty())
        return frames;
    return fail(ErrorCode::InvalidInput,
                userText("transformations.fieldsNotFound", uR"(no frame has both xFieldName "%1" and yFieldName "%2")"_s, xName, yName));
}

Result<Frames> smoothing(Frames frames, const TransformContext &context)
{
    const auto resolution = static_cast<std::size_t>(std::clamp(context.options["resolution"].number(100), 1.0, 1000.0));
    for (std::size_t i = 0, count = frames.size(); i < count; ++i) {
        const auto time = firstFieldOf(frames[i], FieldType::Time);
        Frame smooth = time ? smoothedFrame(frames[i], frames[i].fields[*time], resolution) : Frame();
        if (firstFieldOf(smooth, FieldType::Number))
            frames.push_back(std::move(smooth));
    }
    return frames;
}

} // namespace mdash
