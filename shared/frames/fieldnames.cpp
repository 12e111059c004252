#include "frames/fieldnames.h"

#include "base/computation.h"

#include <algorithm>
#include <map>
#include <optional>
#include <span>
#include <string_view>

namespace mdash {
namespace {

constexpr std::string_view valueName = "Value";

/// The only label that fields have, if there is only one.
std::optional<std::string> singleLabel(std::span<const Frame> frames)
{
    std::optional<std::string> single;
    for (const Frame &frame : frames) {
        for (const Field &field : frame.fields) {
            if (!field.labels)
                continue;
            for (const auto &[name, value] : *field.labels) {
                if (single && *single != name)
                    return std::nullopt;
                single = name;
            }
        }
    }
    return single;
}

void appendWord(std::string &text, std::string_view word)
{
    if (word.empty())
        return;
    if (!text.empty())
        text += ' ';
    text += word;
}

/// What the other frames contribute to a name.
struct Naming
{
    std::optional<std::string> singleLabel;
    bool frameNamesDiffer = false;
};

Naming namingAmong(std::span<const Frame> frames)
{
    return {singleLabel(frames), std::ranges::adjacent_find(frames, std::ranges::not_equal_to(), &Frame::name) != frames.end()};
}

std::string labelsPart(const Field &field, const Naming &naming)
{
    if (!field.labels || !naming.singleLabel)
        return field.labels ? labelsText(*field.labels) : std::string();
    const auto found = field.labels->find(*naming.singleLabel);
    return found == field.labels->end() ? std::string() : found->second;
}

std::string composedName(const Field &field, const Frame &frame, const Naming &naming)
{
    const std::string labels = labelsPart(field, naming);
    std::string name;
    if (naming.frameNamesDiffer || (labels.empty() && field.name == valueName))
        name = frame.name;
    if (field.name != valueName)
        appendWord(name, field.name);
    appendWord(name, labels);
    return name.empty() ? std::string(valueName) : name;
}

std::vector<std::string> namesIn(const Frame &frame, const Naming &naming)
{
    std::map<std::string_view, std::pair<std::size_t, std::size_t>> counts; // by own name: all, and those so far
    for (const Field &field : frame.fields)
        ++counts[field.name].first;
    std::vector<std::string> names;
    names.reserve(frame.fields.size());
    for (const Field &field : frame.fields) {
        checkpoint();
        auto &[all, number] = counts[field.name];
        ++number;
        if (!field.config.displayName.empty())
            names.push_back(field.config.displayName);
        else if (!field.config.displayNameFromDS.empty())
            names.push_back(field.config.displayNameFromDS);
        else if (field.type() == FieldType::Time && !field.labels)
            names.push_back(field.name.empty() ? "Time" : field.name);
        else if (names.emplace_back(composedName(field, frame, naming)) == field.name && all > 1)
            names.back() += ' ' + std::to_string(number);
    }
    return names;
}

void rememberIn(Frame &frame, std::vector<std::string> &names, bool amongFrames)
{
    for (std::size_t i = 0; i < names.size(); ++i) {
        checkpoint();
        RememberedName &remembered = frame.fields[i].remembered;
        if (remembered.text.empty() || remembered.amongFrames != amongFrames)
            remembered = {names[i], amongFrames};
        else
            names[i] = remembered.text;
    }
}

} // namespace

std::string labelsText(const Labels &labels)
{
    if (labels.empty())
        return {};
    std::string text = "{";
    for (const auto &[name, value] : labels) {
        if (text.size() > 1)
            text += ", ";
        text.append(name).append("=\"").append(value).append("\"");
    }
    return text + '}';
}

std::vector<std::vector<std::string>> fieldDisplayNames(const Frames &frames)
{
    const Naming naming = namingAmong(frames);
    std::vector<std::vector<std::string>> names;
    names.reserve(frames.size());
    for (const Frame &frame : frames)
        names.push_back(namesIn(frame, naming));
    return names;
}

std::vector<std::string> fieldDisplayNames(const Frame &frame)
{
    return namesIn(frame, namingAmong({&frame, 1}));
}

std::vector<std::vector<std::string>> rememberedNames(Frames &frames)
{
    std::vector<std::vector<std::string>> names = fieldDisplayNames(frames);
    for (std::size_t i = 0; i < frames.size(); ++i)
        rememberIn(frames[i], names[i], frames.size() > 1);
    return names;
}

std::vector<std::string> rememberedNames(Frame &frame)
{
    std::vector<std::string> names = fieldDisplayNames(frame);
    rememberIn(frame, names, false);
    return names;
}

} // namespace mdash
