#pragma once

#include "base/json.h"
#include "frames/frame.h"
#include "frames/jsonnumber.h"
#include "frames/valueformat.h"
#include "panels/fields/viewcontext.h"
#include "panels/fields/viewmappings.h"
#include "panels/panelview.h"

#include <limits>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

namespace mdash {

struct ThresholdStep
{
    double from = 0; // minus infinity for the first; NaN if it has no value
    view::Colour colour;
    std::string expression{}; // with variables; where it gives a number, that counts
};

/// Always begins with a step from minus infinity.
class ThresholdSteps
{
public:
    static constexpr const char *noStepColour = "#808080";

    ThresholdSteps(std::vector<ThresholdStep> steps = {});

    [[nodiscard]] std::size_t size() const { return m_steps.size(); }
    [[nodiscard]] const ThresholdStep &operator[](std::size_t index) const { return m_steps[index]; }
    [[nodiscard]] auto begin() const { return m_steps.begin(); }
    [[nodiscard]] auto end() const { return m_steps.end(); }
    /// Replaces the variables, after which the steps ascend.
    void resolve(const ViewContext &context);

private:
    std::vector<ThresholdStep> m_steps;
};

struct Thresholds
{
    bool percentage = false;
    ThresholdSteps steps;

    /// The colour of @p value; @p ratio, its place from min (0) to max (1) and beyond, decides for percentages.
    [[nodiscard]] const view::Colour &colourAt(double value, double ratio) const;
};

struct ColourMode
{
    std::string id; // fixed, thresholds, palette-classic, palette-classic-by-name, shades, continuous-…
    view::Colour fixed = "text";
    view::Colour gradientTo = "super-light-blue"; // of the least value; `fixed` is that of the greatest
    std::string seriesBy = "last"; // the value that gives a series its colour

    [[nodiscard]] bool byValue() const { return id == "thresholds" || id == "gradient" || id.starts_with("continuous-"); }
};

struct LinkRule;

/// A link before its macros are replaced.
struct LinkTemplate
{
    std::string title;
    std::string url;
    bool newTab = false;
    std::shared_ptr<const LinkRule> rule{}; // see readLinkRule()
};

/// The `custom` options of a field: the defaults' object with overrides on top. Values point into the dashboard's
/// document.
class CustomOptions
{
public:
    CustomOptions() = default;
    explicit CustomOptions(JsonValue base) : m_base(base) {}

    void set(std::string_view path, JsonValue value) { m_overrides.emplace_back(path, value); }
    /// @p path like `lineWidth` or `hideFrom.viz`; a value that does not exist if nobody set it.
    [[nodiscard]] JsonValue operator[](std::string_view path) const;

private:
    JsonValue m_base;
    std::vector<std::pair<std::string, JsonValue>> m_overrides;
};

/// What is known about how to show a field, after defaults and overrides.
struct FieldOptions
{
    std::string unit;
    std::optional<int> decimals;
    std::optional<double> min, max;
    bool ownRange = false;   // min and max of this field alone where none are set
    std::string displayName; // as set, before its macros are replaced
    std::string noValue;
    ColourMode colour;
    Thresholds thresholds;
    ValueMappings mappings;
    std::vector<LinkTemplate> links;
    CustomOptions custom;
};

/// A field with everything that is known about it.
struct PanelField
{
    Field field;
    std::string name;       // as people see it
    std::size_t series = 0; // number among the fields that are no times, over all frames
    FieldOptions options;
    double min = 0; // of the options, else of the values; min == max if there is nothing between
    double max = 0;

    [[nodiscard]] bool isNumber() const { return field.type() == FieldType::Number; }
    [[nodiscard]] bool isTime() const { return field.type() == FieldType::Time; }
    /// Only what is finite.
    [[nodiscard]] std::optional<double> numberAt(std::size_t row) const;
};

struct PanelFrame
{
    std::string name;
    std::string refId;
    FrameMeta meta;
    std::vector<PanelField> fields;

    [[nodiscard]] std::size_t rows() const { return fields.empty() ? 0 : fields.front().field.values.size(); }
    /// The first field of that type, or nullptr.
    [[nodiscard]] const PanelField *first(FieldType type) const;
    /// The field with that shown or own name, or nullptr.
    [[nodiscard]] const PanelField *named(std::string_view wanted) const;
    /// Without the panel's options, but with the names they give.
    [[nodiscard]] Frame plain() const;
};

using PanelFrames = std::vector<PanelFrame>;

/// What a panel type takes where its options say nothing.
struct FieldDefaults
{
    std::string_view colourMode = "thresholds";
    bool nested = false; // the frames are tables within a table
};

/// Puts defaults and overrides of @p fieldConfig (`{"defaults":{…},"overrides":[…]}`) on the fields of @p frames.
/// What cannot be understood is left out; a regular expression that is wrong adds to @p notices.
[[nodiscard]] PanelFrames resolveFieldOptions(Frames frames, const JsonValue &fieldConfig, const FieldDefaults &defaults,
                                              const ViewContext &context, std::vector<Notice> &notices);

} // namespace mdash
