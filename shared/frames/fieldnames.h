#pragma once

#include "frames/frame.h"

#include <string>
#include <vector>

namespace mdash {

/// The display names of all fields, by frame and field: what a panel or transformation set, else what the data source
/// set, else the frame's name if frames differ in it, the field's own name and its labels. If there is only one label, its
/// value stands for the labels. Fields of one frame with equal names are numbered.
[[nodiscard]] std::vector<std::vector<std::string>> fieldDisplayNames(const Frames &frames);

/// The names in @p frame, seen alone.
[[nodiscard]] std::vector<std::string> fieldDisplayNames(const Frame &frame);

/// The names by which transformations find fields. As in Grafana, a field keeps the name that it was first found by:
/// "zone 2" is still "zone 2" after "zone 1" was removed. The name is computed again after Field::remembered was cleared, and
/// when one frame has become several or the reverse.
[[nodiscard]] std::vector<std::vector<std::string>> rememberedNames(Frames &frames);
[[nodiscard]] std::vector<std::string> rememberedNames(Frame &frame);

/// `{a="1", b="2"}`; empty for no labels.
[[nodiscard]] std::string labelsText(const Labels &labels);

} // namespace mdash
